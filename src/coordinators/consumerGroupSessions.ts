import type { GroupMetadata, JoiningMember } from '../model/groups';
import type { ClusterView, DueEvent, Turn } from '../model/turn';
import { type Failure, failure, noError } from '../protocol/errors';
import { type ConsumerGroup, type ConsumerMember, memberStates } from './consumerGroup';
import { ConsumerGroupChange, groupConfigMs } from './consumerGroupMembers';
import { keepHeard } from './groupMemory';
import { findGroup } from './groups';
import { writtenHeartbeats } from './heartbeat';
import { becomeClassic } from './protocolChange';
import { prepareRebalance } from './rebalance';

/*
 * How long a coordinator waits for the heartbeats of consumer protocol members (KIP-848), and for the partitions that
 * they must release.
 */

function sessionTimeoutMs(view: ClusterView, group: string, { about }: ConsumerMember): number {
  return about.classicMemberMetadata?.sessionTimeoutMs ?? groupConfigMs(view, group, 'consumer.session.timeout.ms');
}

/** Whether a member must release partitions within its rebalance timeout. A classic member must join again instead. */
const hasToRelease = ({ state, about }: ConsumerMember) =>
  state === memberStates.unrevoked && !about.classicMemberMetadata;

function heardMember(view: ClusterView, group: string, member: ConsumerMember, releaseUntilMs?: number): JoiningMember {
  const { memberId, about } = member;
  return {
    memberId,
    groupInstanceId: about.instanceId,
    clientId: about.clientId,
    clientHost: about.clientHost,
    sessionTimeoutMs: sessionTimeoutMs(view, group, member),
    rebalanceTimeoutMs: about.rebalanceTimeoutMs,
    protocols: [],
    hasJoined: true,
    heardMs: view.nowMs,
    ...(releaseUntilMs !== undefined && { releaseUntilMs }),
  };
}

/**
 * Notes a member's heartbeat. It is stored only from time to time, and when the member's time to release partitions
 * begins or ends.
 * @param isChanged whether the heartbeat changed the member's partitions (maybeReconcile)
 */
export function noteHeard(turn: Turn, group: string, member: ConsumerMember, isChanged: boolean): void {
  const known = turn.groupMetadata(group);
  const before = known?.members.find(({ memberId }) => memberId === member.memberId);
  const untilMs =
    isChanged || before?.releaseUntilMs === undefined
      ? turn.nowMs + member.about.rebalanceTimeoutMs
      : before.releaseUntilMs;
  const heard = heardMember(turn, group, member, hasToRelease(member) ? untilMs : undefined);
  const isNews =
    before?.sessionTimeoutMs !== heard.sessionTimeoutMs ||
    before.releaseUntilMs !== heard.releaseUntilMs ||
    turn.nowMs - before.heardMs >= heard.sessionTimeoutMs / writtenHeartbeats;
  if (!isNews) return;
  const others = known?.members.filter(({ memberId }) => memberId !== member.memberId) ?? [];
  keepHeard(turn, group, [...others, heard]);
}

/** A classic member in such a group must join again, within its rebalance timeout. */
export function noteMustJoin(turn: Turn, group: string, memberId: string): void {
  const members = turn.groupMetadata(group)?.members ?? [];
  const untilMs = (member: JoiningMember) => member.releaseUntilMs ?? turn.nowMs + member.rebalanceTimeoutMs;
  keepHeard(
    turn,
    group,
    members.map((each) =>
      each.memberId === memberId ? { ...each, heardMs: turn.nowMs, releaseUntilMs: untilMs(each) } : each,
    ),
  );
}

/** A new coordinator gives each member a full session and a full rebalance timeout (onLoaded). */
export function loadConsumerGroup(turn: Turn, id: string, group: ConsumerGroup): void {
  const releaseUntilMs = (member: ConsumerMember) =>
    hasToRelease(member) ? turn.nowMs + member.about.rebalanceTimeoutMs : undefined;
  keepHeard(
    turn,
    id,
    [...group.members.values()].map((member) => heardMember(turn, id, member, releaseUntilMs(member))),
  );
}

/** A member that does not release its partitions in time is fenced (scheduleConsumerGroupRebalanceTimeout). */
export function nextReleaseEvent(view: ClusterView, group: string, { members }: GroupMetadata): DueEvent | undefined {
  const waiting = members.flatMap(({ memberId, releaseUntilMs }) =>
    releaseUntilMs === undefined ? [] : [{ memberId, releaseUntilMs }],
  );
  const [first] = waiting.sort((a, b) => a.releaseUntilMs - b.releaseUntilMs);
  if (!first) return undefined;
  return {
    atMs: Math.max(first.releaseUntilMs, view.nowMs),
    cause: { kind: 'due', rule: 'partitions-unreleased', group },
    run: (turn) => void removeConsumerMember(turn, group, first.memberId),
  };
}

/**
 * Removes a member that leaves a group of the consumer protocol or is fenced (consumerGroupFenceMember). If only
 * classic members remain, they become a classic group, which they must join again.
 */
export function removeConsumerMember(turn: Turn, id: string, memberId: string): Failure {
  const group = findGroup(turn, id)?.consumer;
  const heard = turn.groupMetadata(id)?.members ?? [];
  const others = heard.filter((each) => each.memberId !== memberId);
  if (!group?.members.has(memberId)) {
    if (others.length < heard.length) keepHeard(turn, id, others);
    return failure('UNKNOWN_MEMBER_ID');
  }
  const classic = becomeClassic(turn, id, group, memberId);
  if (classic && 'errorCode' in classic) return classic;
  if (classic) {
    prepareRebalance(turn, id, classic);
    return noError;
  }
  keepHeard(turn, id, others);
  const change = new ConsumerGroupChange(turn, id, group);
  change.remove(memberId);
  return change.write();
}
