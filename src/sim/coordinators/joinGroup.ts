import { type Failure, failure } from '../../base/protocol/errors';
import type { GroupMetadata, JoiningMember } from '../model/groups';
import type { ClusterView, Turn } from '../model/turn';
import { errorForFailedWrite } from './coordinatorWrites';
import { classicGroupState, emptyGroup, generationRecord, storeGroupState } from './groupMemory';
import { findGroup, writeGroup } from './groups';
import { coordinatorSetting } from './internalTopics';
import { commonProtocol, removeMembers, startOrContinueRebalance } from './rebalance';
import { memberProblem } from './requestChecks';

/**
 * The fields of a member that come from its JoinGroup request. The coordinator sets the omitted fields. For example,
 * `releaseUntilMs` is the time by which the member must give up its revoked partitions (KIP-848).
 */
export type JoinRequestMember = Omit<JoiningMember, 'hasJoined' | 'isNew' | 'hasSynced' | 'heardMs' | 'releaseUntilMs'>;

/** A JoinGroup request that fails immediately, with the member id for the response. */
interface JoinRefusal extends Failure {
  readonly memberId: string;
}

/** An accepted JoinGroup request. The response is sent once `generation` has started, which may be immediately. */
export interface AcceptedJoin {
  readonly memberId: string;
  readonly generation: number;
  /**
   * Present only if a static member rejoined without a rebalance. It is the member id that the group's leader had
   * before this request, or null if the group had no leader.
   */
  readonly leaderBeforeStaticRejoin?: string | null;
}

/** A client's JoinGroup request. */
export interface JoinInput {
  /** The member that joins. Its memberId is '' if the client has no id yet. */
  readonly joiner: JoinRequestMember;
  readonly protocolType: string;
  readonly newMemberId: string;
  /** A new dynamic member first gets its id, and must join again with it (KIP-394). */
  readonly requiresMemberId: boolean;
}

/** A client joins a classic group, or joins again (GroupCoordinator.handleJoinGroup). */
export function joinGroup(turn: Turn, group: string, join: JoinInput): JoinRefusal | AcceptedJoin {
  const { joiner, protocolType } = join;
  const { memberId } = joiner;
  const isNew = memberId === '';
  const state = classicGroupState(turn, group) ?? emptyGroupFromLog(turn, group, isNew);
  if (!state) return { ...failure('UNKNOWN_MEMBER_ID'), memberId };
  if (!canAcceptMember(turn, group, state, memberId)) {
    // Remove the refused member, so that the other members do not wait for it.
    if (!isNew) removeMembers(turn, group, new Set([memberId]));
    return { ...failure('GROUP_MAX_SIZE_REACHED'), memberId: '' };
  }
  if (!supportsProtocols(state, protocolType, joiner)) return { ...failure('INCONSISTENT_GROUP_PROTOCOL'), memberId };
  return isNew ? joinAsNew(turn, group, state, join) : joinAgain(turn, group, state, join);
}

/** The state of a group that is not in memory. An unknown group is created only for a client without a member id. */
function emptyGroupFromLog(view: ClusterView, group: string, isNew: boolean): GroupMetadata | undefined {
  const found = findGroup(view, group);
  return found || isNew ? emptyGroup(found?.metadata) : undefined;
}

/** Checks group.max.size (acceptJoiningMember). */
function canAcceptMember(
  view: ClusterView,
  group: string,
  { phase, members }: GroupMetadata,
  memberId: string,
): boolean {
  const maxSize = coordinatorSetting(view, group, 'group.max.size');
  const existing = members.find((member) => member.memberId === memberId);
  if (phase === 'Empty') return true;
  if (phase !== 'PreparingRebalance') return existing !== undefined || members.length < maxSize;
  return existing?.hasJoined === true || members.filter(({ hasJoined }) => hasJoined).length < maxSize;
}

/** Whether the member has the group's type and offers an assignor that all members support (supportsProtocols). */
function supportsProtocols(state: GroupMetadata, protocolType: string, { protocols }: JoinRequestMember): boolean {
  if (state.phase === 'Empty') return protocolType !== '' && protocols.length > 0;
  // A group has no type if an older kafka-lab stored it. Such a group is always a consumer group.
  if (protocolType !== (state.protocolType ?? 'consumer')) return false;
  const supports = (member: JoiningMember, name: string) => member.protocols.some((other) => other.name === name);
  return protocols.some(({ name }) => state.members.every((member) => supports(member, name)));
}

/** Handles the request of a client without a member id (doNewMemberJoinGroup). */
function joinAsNew(turn: Turn, group: string, state: GroupMetadata, join: JoinInput): JoinRefusal | AcceptedJoin {
  const { joiner, newMemberId, requiresMemberId } = join;
  const { groupInstanceId, sessionTimeoutMs } = joiner;
  const joinerWithId = { ...joiner, memberId: newMemberId };
  const oldMember = state.members.find(
    (member) => groupInstanceId !== null && member.groupInstanceId === groupInstanceId,
  );
  if (oldMember) return replaceStaticMember(turn, group, state, oldMember, joinerWithId);
  if (groupInstanceId !== null || !requiresMemberId) return addMember(turn, group, state, join, joinerWithId);
  const pending = { memberId: newMemberId, sessionTimeoutMs, heardMs: turn.nowMs };
  storeGroupState(turn, group, { ...state, pendingMembers: [...(state.pendingMembers ?? []), pending] });
  return { ...failure('MEMBER_ID_REQUIRED'), memberId: newMemberId };
}

/** Handles the request of a client with a member id (doCurrentMemberJoinGroup). */
function joinAgain(turn: Turn, group: string, state: GroupMetadata, join: JoinInput): JoinRefusal | AcceptedJoin {
  const { joiner } = join;
  const { memberId, groupInstanceId } = joiner;
  if (state.pendingMembers?.some((pending) => pending.memberId === memberId))
    return groupInstanceId === null
      ? addMember(turn, group, state, join, joiner)
      : { ...failure('UNKNOWN_SERVER_ERROR'), memberId };
  const errorCode = memberProblem(turn, state, memberId, groupInstanceId, /* request type */ 'join');
  if (errorCode !== 'NONE') return { ...failure(errorCode), memberId };
  const member = state.members.find((each) => each.memberId === memberId)!;
  const { phase, leader, generation } = state;
  // If the protocols are unchanged, the member may be repeating its request after a lost response. That needs no new
  // rebalance.
  const hasSameProtocols = JSON.stringify(member.protocols) === JSON.stringify(joiner.protocols);
  const keepsGeneration = phase === 'CompletingRebalance' || (phase === 'Stable' && leader !== memberId);
  if (hasSameProtocols && keepsGeneration) return { memberId, generation };
  // In some releases, the timeouts in the request replace the member's old timeouts.
  const timeouts = turn.profile.rejoiningUpdatesTimeouts ? joiner : member;
  const { sessionTimeoutMs, rebalanceTimeoutMs } = timeouts;
  const { protocols } = joiner;
  const rejoined = { ...member, protocols, sessionTimeoutMs, rebalanceTimeoutMs, hasJoined: true, heardMs: turn.nowMs };
  return rebalanceWith(turn, group, state, rejoined);
}

function addMember(
  turn: Turn,
  group: string,
  state: GroupMetadata,
  join: JoinInput,
  joiner: JoinRequestMember,
): AcceptedJoin {
  const { memberId } = joiner;
  const { delay, members, pendingMembers = [] } = state;
  const updatedGroup: GroupMetadata = {
    ...state,
    ...(members.length === 0 && { protocolType: join.protocolType }),
    ...(delay && { delay: { ...delay, hasNewMember: true } }),
    leader: state.leader ?? memberId,
    pendingMembers: pendingMembers.filter((pending) => pending.memberId !== memberId),
  };
  return rebalanceWith(turn, group, updatedGroup, { ...joiner, hasJoined: true, isNew: true, heardMs: turn.nowMs });
}

/** Adds or updates the member, and starts a rebalance unless one is being prepared already. */
function rebalanceWith(turn: Turn, group: string, state: GroupMetadata, member: JoiningMember): AcceptedJoin {
  const { memberId } = member;
  const others = state.members.filter((each) => each.memberId !== memberId);
  startOrContinueRebalance(turn, group, { ...state, members: [...others, member] });
  return { memberId, generation: state.generation + 1 };
}

/**
 * A static member rejoins with a new id and replaces its old entry (KIP-345,
 * GroupCoordinator.updateStaticMemberAndRebalance). If the group is stable and keeps its assignor, there is no
 * rebalance, and the member keeps its partitions.
 */
function replaceStaticMember(
  turn: Turn,
  group: string,
  state: GroupMetadata,
  oldMember: JoiningMember,
  { memberId, protocols, ...request }: JoinRequestMember,
): AcceptedJoin | JoinRefusal {
  const { sessionTimeoutMs, rebalanceTimeoutMs } = turn.profile.rejoiningUpdatesTimeouts ? request : oldMember;
  const member = { ...oldMember, memberId, protocols, sessionTimeoutMs, rebalanceTimeoutMs, heardMs: turn.nowMs };
  const groupWith = (replacement: JoiningMember): GroupMetadata => ({
    ...state,
    leader: state.leader === oldMember.memberId ? memberId : state.leader,
    members: state.members.map((each) => (each === oldMember ? replacement : each)),
  });
  const updatedGroup = groupWith(member);
  if (state.phase === 'Stable' && commonProtocol(updatedGroup.members) === state.protocol) {
    const storedMembers = findGroup(turn, group)?.metadata?.members ?? [];
    const assignments = new Map(
      storedMembers.map((each) => [each.memberId === oldMember.memberId ? memberId : each.memberId, each.assignment]),
    );
    // Store the same generation in __consumer_offsets again, now with the new member id.
    const { errorCode } = writeGroup(turn, group, generationRecord(updatedGroup, assignments, turn.nowMs));
    if (errorCode !== 'NONE') return { ...failure(errorForFailedWrite(turn, errorCode)), memberId: '' };
    storeGroupState(turn, group, updatedGroup);
    return { memberId, generation: state.generation, leaderBeforeStaticRejoin: state.leader };
  }
  startOrContinueRebalance(turn, group, groupWith({ ...member, hasJoined: true }));
  return { memberId, generation: state.generation + 1 };
}
