import { failure, noError } from '../../../base/protocol/errors';
import type { DescribedGroup } from '../../../base/protocol/messages/groups';
import { errorForFailedWrite, runsNewCoordinator } from '../../coordinators/coordinatorWrites';
import type { Group } from '../../coordinators/groupLoader';
import { classicGroupState, subscriptionOf } from '../../coordinators/groupMemory';
import { deleteGroup, groupStateOf, groupsOf, readableGroup } from '../../coordinators/groups';
import { coordinatorProblem } from '../../coordinators/requestChecks';
import type { ClusterView } from '../../model/turn';
import type { Handler } from '../handler';
import { answerWhenAllReplicated } from './replicatedAnswer';

/**
 * ListGroups: the groups that this broker coordinates. `group.consumer` is set if a group uses the consumer protocol
 * (KIP-848), and not the classic one.
 */
export const listGroupsHandler: Handler<'ListGroups'> = {
  answeredBy: 'receiving-node-read-only',
  answer: (view, { statesFilter, typesFilter }, { connection }) => ({
    errorCode: 'NONE',
    groups: groupsOf(view, connection.nodeId)
      .map((group) => ({
        groupId: group.id,
        protocolType: group.consumer ? 'consumer' : protocolTypeOf(view, group),
        groupState: groupStateOf(view, group),
        groupType: group.consumer ? 'consumer' : 'classic',
      }))
      .filter(({ groupState }) => matchesFilter(statesFilter, groupState))
      .filter(({ groupType }) => matchesFilter(typesFilter, groupType)),
  }),
};

/** The protocol type of a classic group: "consumer", "connect", ...; '' if no member has joined. */
function protocolTypeOf(view: ClusterView, { id, metadata }: Pick<Group, 'id' | 'metadata'>): string {
  return classicGroupState(view, id)?.protocolType ?? metadata?.protocolType ?? '';
}

function matchesFilter(filter: readonly string[], name: string): boolean {
  return filter.length === 0 || filter.some((each) => each.toLowerCase() === name.toLowerCase());
}

/** From this version on a missing group is an error. Before, it was described as Dead (KIP-1043). */
const firstVersionWithNotFound = 6;

/** DescribeGroups: groups of the classic protocol, with their members. */
export const describeGroupsHandler: Handler<'DescribeGroups'> = {
  answeredBy: 'receiving-node-read-only',
  answer: (view, { groups }, { connection, header }) => ({
    groups: groups.map((id) => describe(view, id, connection.nodeId, header.apiVersion)),
  }),
};

function describe(view: ClusterView, groupId: string, nodeId: number, apiVersion: number): DescribedGroup {
  const problem = coordinatorProblem(view, groupId, nodeId, /* allowsEmptyId */ true);
  const emptyGroup = { groupId, protocolType: '', protocolData: '', members: [] };
  if (problem !== 'NONE') return { ...emptyGroup, groupState: '', ...failure(problem) };
  const deadGroup = { ...emptyGroup, groupState: 'Dead' };
  // `group` comes from the replicated records of __consumer_offsets. `state` comes from the coordinator's memory.
  const group = readableGroup(view, groupId);
  if (group?.consumer) {
    const message = `Group ${groupId} is not a classic group.`;
    return { ...deadGroup, ...(apiVersion < firstVersionWithNotFound ? noError : notFound(message)) };
  }
  const state = classicGroupState(view, groupId);
  if (!group && !state)
    return {
      ...deadGroup,
      ...(apiVersion < firstVersionWithNotFound ? noError : notFound(`Group ${groupId} not found.`)),
    };
  // Only a stable group reports its assignor and assignments (GroupMetadata.summary).
  const isStable = state?.phase === 'Stable';
  const assignments = new Map(group?.metadata?.members.map((member) => [member.memberId, member.assignment]));
  return {
    errorCode: 'NONE',
    errorMessage: null,
    groupId,
    groupState: groupStateOf(view, group ?? { id: groupId, metadata: undefined, consumer: undefined }),
    protocolType: protocolTypeOf(view, { id: groupId, metadata: group?.metadata }),
    protocolData: isStable ? (state.protocol ?? '') : '',
    members: (state?.members ?? []).map((member) => ({
      memberId: member.memberId,
      groupInstanceId: member.groupInstanceId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      memberMetadata: isStable ? subscriptionOf(member, state?.protocol ?? null) : new Uint8Array(),
      memberAssignment: (isStable && assignments.get(member.memberId)) || new Uint8Array(),
    })),
  };
}

const notFound = (message: string) => failure('GROUP_ID_NOT_FOUND', message);

/** DeleteGroups, with a result for each group. */
export const deleteGroupsHandler: Handler<'DeleteGroups'> = {
  answeredBy: 'receiving-node',
  answer: (turn, { groupsNames }, { connection }) => {
    const results = [...new Set(groupsNames)].map((groupId) => {
      const problem = coordinatorProblem(turn, groupId, connection.nodeId, /* allowsEmptyId */ true);
      const errorCode = problem === 'NONE' ? errorForFailedWrite(turn, deleteGroup(turn, groupId).errorCode) : problem;
      return { groupId, errorCode };
    });
    const deleted = results.flatMap(({ groupId, errorCode }) => (errorCode === 'NONE' ? groupId : []));
    // Only the new group coordinator (CoordinatorRuntime) waits until the deletions are replicated.
    return answerWhenAllReplicated(turn, runsNewCoordinator(turn) ? deleted : [], (writeErrorOf, view) => ({
      results: results.map(({ groupId, errorCode }) => ({
        groupId,
        errorCode: errorCode === 'NONE' ? errorForFailedWrite(view, writeErrorOf(groupId)) : errorCode,
      })),
    }));
  },
};
