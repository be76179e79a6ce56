import { type Definitions, errorFields, list, type ValuesOf } from '../definition';

// For the notation of field types, such as 'int32@3+=-1', see ../definition.ts.
const coordinator = { key: 'string', nodeId: 'int32', host: 'string', port: 'int32', ...errorFields } as const;
export type Coordinator = ValuesOf<typeof coordinator>;

const joinGroupRequestProtocol = { name: 'string', metadata: 'bytes' } as const;
export type JoinGroupRequestProtocol = ValuesOf<typeof joinGroupRequestProtocol>;

const joinGroupResponseMember = { memberId: 'string', groupInstanceId: 'string@5+?=null', metadata: 'bytes' } as const;
export type JoinGroupResponseMember = ValuesOf<typeof joinGroupResponseMember>;

const memberIdentity = { memberId: 'string', groupInstanceId: 'string?=null', reason: 'string@5+?=null' } as const;
export type MemberIdentity = ValuesOf<typeof memberIdentity>;

const syncGroupRequestAssignment = { memberId: 'string', assignment: 'bytes' } as const;
export type SyncGroupRequestAssignment = ValuesOf<typeof syncGroupRequestAssignment>;

const describedGroup = {
  errorCode: 'error',
  errorMessage: 'string!@6+?=null',
  groupId: 'string',
  groupState: 'string',
  protocolType: 'string',
  protocolData: 'string',
  members: list({
    memberId: 'string',
    groupInstanceId: 'string@4+?=null',
    clientId: 'string',
    clientHost: 'string',
    memberMetadata: 'bytes',
    memberAssignment: 'bytes',
  }),
  authorizedOperations: 'int32@3+=-2147483648',
} as const;
export type DescribedGroup = ValuesOf<typeof describedGroup>;

/** Coordinators, and groups of the classic protocol. */
export const groupMessages = {
  /** The request's `key` and `coordinatorKeys` are group ids or transactional ids. */
  FindCoordinator: {
    key: 10,
    flexibleFrom: 3,
    request: { key: 'string@0-3', keyType: 'coordinatorType!@1+', coordinatorKeys: '[]string!@4+' },
    response: {
      throttleTimeMs: 'int32@1+',
      errorCode: 'error@0-3',
      errorMessage: 'string@1-3?',
      nodeId: 'int32@0-3',
      host: 'string@0-3',
      port: 'int32@0-3',
      coordinators: list(coordinator).with('!@4+'),
    },
  },
  /** A member joins or rejoins. The coordinator answers when all members have joined, or after rebalanceTimeoutMs. */
  JoinGroup: {
    key: 11,
    flexibleFrom: 6,
    request: {
      groupId: 'string',
      sessionTimeoutMs: 'int32',
      rebalanceTimeoutMs: 'int32@1+=-1',
      memberId: 'string',
      groupInstanceId: 'string@5+?=null',
      protocolType: 'string',
      protocols: list(joinGroupRequestProtocol),
      reason: 'string@8+?=null',
    },
    /** Only the group's leader gets the members with their metadata. The others get an empty list. */
    response: {
      throttleTimeMs: 'int32@2+',
      errorCode: 'error',
      generationId: 'int32=-1',
      protocolType: 'string@7+?=null',
      protocolName: 'string?7+',
      leader: 'string',
      skipAssignment: 'bool@9+',
      memberId: 'string',
      members: list(joinGroupResponseMember),
    },
  },
  Heartbeat: {
    key: 12,
    flexibleFrom: 4,
    request: { groupId: 'string', generationId: 'int32', memberId: 'string', groupInstanceId: 'string@3+?=null' },
    /** After REBALANCE_IN_PROGRESS the member must rejoin. */
    response: { throttleTimeMs: 'int32@1+', errorCode: 'error' },
  },
  LeaveGroup: {
    key: 13,
    flexibleFrom: 4,
    request: { groupId: 'string', memberId: 'string@0-2', members: list(memberIdentity).with('!@3+') },
    response: {
      throttleTimeMs: 'int32@1+',
      errorCode: 'error',
      members: list({ memberId: 'string', groupInstanceId: 'string?', errorCode: 'error' }).with('!@3+'),
    },
  },
  /**
   * The group's leader sends the assignments, and the other members ask for theirs. The coordinator answers all members
   * after the leader has sent the assignments.
   */
  SyncGroup: {
    key: 14,
    flexibleFrom: 4,
    request: {
      groupId: 'string',
      generationId: 'int32',
      memberId: 'string',
      groupInstanceId: 'string@3+?=null',
      protocolType: 'string@5+?=null',
      protocolName: 'string@5+?=null',
      assignments: list(syncGroupRequestAssignment),
    },
    response: {
      throttleTimeMs: 'int32@1+',
      errorCode: 'error',
      protocolType: 'string@5+?=null',
      protocolName: 'string@5+?=null',
      assignment: 'bytes',
    },
  },
  /** Only for groups of the classic protocol. */
  DescribeGroups: {
    key: 15,
    flexibleFrom: 5,
    request: { groups: '[]string', includeAuthorizedOperations: 'bool@3+' },
    response: { throttleTimeMs: 'int32@1+', groups: list(describedGroup) },
  },
  ListGroups: {
    key: 16,
    flexibleFrom: 3,
    request: { statesFilter: '[]string!@4+', typesFilter: '[]string!@5+' },
    response: {
      throttleTimeMs: 'int32@1+',
      errorCode: 'error',
      groups: list({ groupId: 'string', protocolType: 'string', groupState: 'string@4+', groupType: 'string@5+' }),
    },
  },
  DeleteGroups: {
    key: 42,
    flexibleFrom: 2,
    request: { groupsNames: '[]string' },
    response: {
      throttleTimeMs: 'int32',
      results: list({ groupId: 'string', errorCode: 'error', errorMessage: 'string@3+?=null' }),
    },
  },
} as const satisfies Definitions;

export type JoinGroupRequest = ValuesOf<typeof groupMessages.JoinGroup.request>;
export type JoinGroupResponse = ValuesOf<typeof groupMessages.JoinGroup.response>;
export type HeartbeatRequest = ValuesOf<typeof groupMessages.Heartbeat.request>;
export type SyncGroupRequest = ValuesOf<typeof groupMessages.SyncGroup.request>;
export type SyncGroupResponse = ValuesOf<typeof groupMessages.SyncGroup.response>;
