import { hasOldEffect } from '../../base/oldEffects';
import { isCatchingUp } from '../model/catchUp';
import { noLeader, type Partition } from '../model/cluster';
import { isCopying } from '../model/copyRate';
import { allowedLagMs, minInsyncReplicas } from '../model/effectiveConfig';
import { asKnownToLeader, knowsEpoch } from '../model/linkedNodes';
import { isConsideredAlive, isSameIncarnation } from '../model/liveness';
import { emptyLog, type ReplicaLog } from '../model/log';
import { isIsrTooSmall } from '../model/partitionHealth';
import { planFetchNow } from '../model/quotaUsage';
import type { WatermarkReason } from '../model/reasons';
import { isInternalTopic } from '../model/topicNames';
import type { ClusterView, Turn } from '../model/turn';
import { reachesBroker } from '../model/wrongAddresses';
import {
  fetchedOffsetAfterElection,
  isHighWatermarkHeld,
  nextHighWatermark,
  unknownOffset,
  watermarkReason,
} from '../rules/highWatermark';
import { mayJoinIsr } from '../rules/isr';
import { followLogStart, truncateAndFetch, truncateOnly } from '../rules/truncation';
import { minIsrForWrites } from '../rules/writes';
import { type LogChangeReason, sameLog, writeLogs } from './logChanges';
import { fetchesInSteps, throttlesOf } from './replicationThrottle';
import { firstSegmentBase } from './segments';
import { slowFetch } from './slowLinks';

/** Like `effectiveMinIsr`, for callers that have no `Partition`. */
export function requiredIsrSize(view: ClusterView, topic: string, leader: number, replicaCount: number): number {
  return minIsrForWrites(minInsyncReplicas(view, topic, leader), replicaCount, view.profile.strictMinIsr);
}

/** The number of in-sync replicas that the partition's leader requires for acks=all. */
export function effectiveMinIsr(view: ClusterView, partition: Partition): number {
  return requiredIsrSize(view, partition.topic, partition.leader, partition.replicas.length);
}

/** Whether the ISR is too small for a write with acks=all. */
export function isBelowMinIsr(view: ClusterView, partition: Partition): boolean {
  return isIsrTooSmall(partition.isr, effectiveMinIsr(view, partition));
}

/**
 * Whether the leader can answer. Its broker must run (the same condition as `isFetching`), its replica must be online,
 * and it must know that it leads.
 */
export function hasActiveLeader(view: ClusterView, partition: Partition): boolean {
  const { leader } = partition;
  if (leader === noLeader || !isFetching(view, leader) || view.isOffline(partition, leader)) return false;
  return knowsEpoch(view, partition, leader);
}

/**
 * Whether a broker fetches now. Its process must run and must not have restarted since it registered. A broker whose
 * link to the controller is cut continues to fetch, even after its session has expired.
 */
export function isFetching(view: ClusterView, brokerId: number): boolean {
  const node = view.node(brokerId);
  return (
    node !== undefined && isSameIncarnation(node) && (isConsideredAlive(node) || node.metadataCutSinceMs !== undefined)
  );
}

/** Writes what a new leader knows about the ends of its followers' logs. */
export function resetFollowerOffsets(turn: Turn, partition: Partition): void {
  const logs = turn.replicaLogs(partition);
  const leader = logs.get(partition.leader);
  if (!leader) return;
  const after = new Map(logs);
  // A log from `kafka-lab init --like` has offsets but no records. Its followers count as caught up at once, because
  // simulating their first fetches would be slow in a large cluster.
  const isCopied = leader.lineage.length === 0 && leader.endOffset > 0;
  for (const [id, log] of logs) {
    if (isCopied) after.set(id, { ...log, fetchedOffset: Math.min(log.endOffset, leader.endOffset) });
    else if (id !== partition.leader) after.set(id, { ...log, fetchedOffset: fetchedOffsetAfterElection(leader, log) });
  }
  writeLogs(turn, partition, logs, after);
}

/** Whether a replica is a follower that now gets records from its leader. */
export function isFetchingFrom(view: ClusterView, partition: Partition, brokerId: number): boolean {
  return followsLeader(view, partition, brokerId) && !isCatchingUp(view, partition, brokerId);
}

/** Whether records flow from the leader to this follower by themselves. */
export function receivesRecords(view: ClusterView, partition: Partition, brokerId: number): boolean {
  return hasActiveLeader(view, partition) && isFetchingFrom(view, partition, brokerId) && !isStepwise(view, partition);
}

function followsLeader(view: ClusterView, partition: Partition, brokerId: number): boolean {
  return (
    brokerId !== partition.leader &&
    isFetching(view, brokerId) &&
    !view.isOffline(partition, brokerId) &&
    reachesBroker(view, brokerId, partition.leader) &&
    knowsEpoch(view, partition, brokerId) &&
    view.faultSinceMs('slow-follower', String(brokerId)) === undefined
  );
}

/**
 * Whether a follower keeps fetching although it has to wait for its records. A follower's own throttle is no such case,
 * because it leaves the partition out of its fetches (ReplicaFetcherThread.shouldFollowerThrottle).
 */
export function getsEmptyFetches(view: ClusterView, partition: Partition, brokerId: number): boolean {
  if (partition.isr.includes(brokerId) || !followsLeader(view, partition, brokerId)) return false;
  if (isStepwise(view, partition) || hasOldEffect(view, 'logStartWaitsForRecords')) return false;
  if (isCatchingUp(view, partition, brokerId)) return true;
  const throttles = throttlesOf(view, partition, brokerId);
  return throttles.every(({ side }) => side === 'leader') && fetchesInSteps(view, partition, brokerId);
}

/** Whether followers fetch step by step (`kafka-lab replication stepwise`). It is stored as a fault with no target. */
export function isStepwise(view: ClusterView, partition: Pick<Partition, 'topic'>): boolean {
  return view.faultSinceMs('stepwise', '') !== undefined && !isInternalTopic(partition.topic);
}

/**
 * The replicas that must have a record before the high watermark passes it. Undefined if the high watermark must stay
 * where it is.
 */
function awaitedReplicas(view: ClusterView, partition: Partition): readonly number[] | undefined {
  const known = hasOldEffect(view, 'cutOffLeaderKnowsNewIsr') ? partition : asKnownToLeader(view, partition);
  const isHeld = isHighWatermarkHeld(known, {
    minIsr: effectiveMinIsr(view, partition),
    strictMinIsr: view.profile.strictMinIsr,
    sharesEpoch: (id) => knowsEpoch(view, partition, id),
  });
  return isHeld ? undefined : known.isr;
}

/** Writes the result of one fetch: the follower's new log, and the leader's new high watermark. */
export function recordFetch(turn: Turn, partition: Partition, follower: ReplicaLog): void {
  const before = turn.replicaLogs(partition);
  const leader = before.get(partition.leader) ?? emptyLog(partition.leader);
  const logs = new Map(before).set(follower.broker, follower);
  const awaited = awaitedReplicas(turn, partition);
  if (awaited) logs.set(leader.broker, { ...leader, highWatermark: nextHighWatermark(leader, awaited, logs) });
  writeLogs(turn, partition, before, logs, {}, awaited && endOfWait(turn, partition, before, logs, awaited, {}));
}

/** Why the high watermark has moved between two states of the logs, if records had to wait for that. */
function endOfWait(
  view: ClusterView,
  partition: Partition,
  before: ReadonlyMap<number, ReplicaLog>,
  after: ReadonlyMap<number, ReplicaLog>,
  isr: readonly number[],
  { isrBefore = isr, writtenFrom }: FetchOccasion,
): WatermarkReason | undefined {
  const leader = before.get(partition.leader);
  const waitingEnd = writtenFrom ?? leader?.endOffset ?? 0;
  if (!leader || waitingEnd <= leader.highWatermark) return undefined;
  const { strictMinIsr, raisesHighWatermarkOnShrink } = view.profile;
  const needsWrite = writtenFrom !== undefined && !raisesHighWatermarkOnShrink;
  return watermarkReason(after.get(partition.leader)!.highWatermark, isr, {
    leader,
    logs: before,
    waitingEnd,
    isrBefore,
    minIsr: strictMinIsr ? effectiveMinIsr(view, partition) : 0,
    leftEarlier: needsWrite ? partition.replicas.filter((id) => !isr.includes(id)) : [],
  });
}

/** Whether a follower reaches its leader and has enough of its log to join the ISR. */
export function isCaughtUp(view: ClusterView, partition: Partition, brokerId: number): boolean {
  if (isCatchingUp(view, partition, brokerId)) return false;
  if (!reachesBroker(view, brokerId, partition.leader) || !knowsEpoch(view, partition, brokerId)) return false;
  const logs = view.replicaLogs(partition);
  if (!logs.has(partition.leader) && (!logs.has(brokerId) || hasOldEffect(view, 'emptyLeaderAdmitsAnyLog')))
    return true;
  const leader = logs.get(partition.leader) ?? emptyLog(partition.leader);
  const follower = logs.get(brokerId) ?? emptyLog(brokerId);
  const isFetching = isFetchingFrom(view, partition, brokerId);
  // A follower must not join if it would leave the ISR again at once. So its delay counts as if it had joined, if it
  // does not fetch or has not confirmed a record for too long.
  const asMember = slowFetch(view, { ...partition, isr: [brokerId] }, leader, follower);
  const isOverdue = asMember && view.nowMs - asMember.caughtUpMs > allowedLagMs(view, partition.leader);
  const slow = !isFetching || isOverdue ? asMember : slowFetch(view, partition, leader, follower);
  return mayJoinIsr({
    leader,
    follower,
    leaderEpoch: partition.leaderEpoch,
    isFetching,
    slowLink: slow && { lagMs: view.nowMs - slow.caughtUpMs, allowedLagMs: allowedLagMs(view, partition.leader) },
  });
}

/** What has just happened to a partition whose followers fetch. */
export interface FetchOccasion {
  /** A follower whose delay (a quota, or the first fetch from a new leader) is over now. */
  readonly dueFollowerId?: number;
  /** The ISR has changed, and was this one before. */
  readonly isrBefore?: readonly number[];
  /** The leader has written the records from this offset on, so these have not waited. */
  readonly writtenFrom?: number;
}

/**
 * Lets the followers of a partition fetch until they have the whole log, and raises the high watermark. Emits one
 * record with the changed logs. A follower fetches later if a quota or a slow link delays it, if its first fetch
 * from a new leader is not due yet, or if replication is stepwise.
 */
export function replicate(turn: Turn, partition: Partition, occasion: FetchOccasion = {}): void {
  if (!hasActiveLeader(turn, partition)) return;
  const before = turn.replicaLogs(partition);
  if (before.size === 0) return;
  const leaderLog = before.get(partition.leader) ?? emptyLog(partition.leader);
  replicateFrom(turn, partition, before, leaderLog, /* reason */ {}, occasion);
}

/**
 * Like `replicate`, after a change of the leader's own log.
 * @param before the replicas' logs before that change
 * @param reason the deletion or compaction that caused the change
 */
export function replicateFrom(
  turn: Turn,
  partition: Partition,
  before: ReadonlyMap<number, ReplicaLog>,
  newLeaderLog: ReplicaLog,
  reason: LogChangeReason = {},
  occasion: FetchOccasion = {},
): void {
  const { dueFollowerId } = occasion;
  const logs = new Map(before);
  // Only the copying takes time. A follower truncates with its first fetch.
  for (const [id, log] of before)
    if ((isCatchingUp(turn, partition, id) || isCopying(turn, partition, id)) && followsLeader(turn, partition, id))
      logs.set(id, truncateOnly(newLeaderLog, log));
  for (const id of partition.replicas) {
    const log = logs.get(id) ?? emptyLog(id);
    if (log.startOffset >= newLeaderLog.startOffset || !getsEmptyFetches(turn, partition, id)) continue;
    const deletedUpTo = firstSegmentBase(turn, partition, newLeaderLog);
    logs.set(id, followLogStart(newLeaderLog, truncateOnly(newLeaderLog, log), deletedUpTo));
    // With nothing left to copy, a throttled follower needs no quota to join the ISR.
    const isLogEmpty = newLeaderLog.startOffset === newLeaderLog.endOffset;
    if (isLogEmpty && !hasOldEffect(turn, 'followerWaitsForDeletedRecords')) planFetchNow(turn, id);
  }
  const awaited = awaitedReplicas(turn, partition);
  const mustWait = (id: number) =>
    id !== dueFollowerId && (awaitsFirstFetch(partition, logs.get(id)) || fetchesInSteps(turn, partition, id));
  const followers = isStepwise(turn, partition)
    ? []
    : partition.replicas.filter((id) => isFetchingFrom(turn, partition, id) && !mustWait(id));
  const oldFirstSegment = before.get(partition.leader)?.firstSegment;
  const firstSegmentsDiffer = followers.some(
    (id) => (logs.get(id)?.firstSegment ?? oldFirstSegment) !== oldFirstSegment,
  );
  // If the leader's replica was created after records were deleted, its log starts in the middle of a segment of the
  // followers. They delete only whole segments, so they keep that one.
  const deletedUpTo = firstSegmentsDiffer ? firstSegmentBase(turn, partition, newLeaderLog) : newLeaderLog.firstSegment;
  let leader = newLeaderLog;
  for (let hasChanged = true; hasChanged; ) {
    hasChanged = false;
    for (const id of followers) {
      const follower = logs.get(id) ?? emptyLog(id);
      if (id !== dueFollowerId && (slowFetch(turn, partition, leader, follower)?.atMs ?? 0) > turn.nowMs) continue;
      const fetched = logAfterFetch(turn, leader, follower, deletedUpTo);
      if (!sameLog(fetched, follower)) hasChanged = true;
      logs.set(id, fetched);
    }
    const highWatermark = awaited ? nextHighWatermark(leader, awaited, logs) : leader.highWatermark;
    if (highWatermark !== leader.highWatermark) hasChanged = true;
    leader = { ...leader, highWatermark };
  }
  logs.set(partition.leader, leader);
  writeLogs(
    turn,
    partition,
    before,
    logs,
    reason,
    awaited && endOfWait(turn, partition, before, logs, awaited, occasion),
  );
}

/** The result of `truncateAndFetch` in the release whose rules the cluster follows. */
export function logAfterFetch(view: ClusterView, ...logs: Parameters<typeof truncateAndFetch>): ReplicaLog {
  const [{ startOffset }] = logs;
  const log = truncateAndFetch(...logs);
  if (log.startOffset <= startOffset) return log;
  if (hasOldEffect(view, 'followerLowersLogStart')) return { ...log, startOffset };
  if (!hasOldEffect(view, 'followerLowersStartInSegment')) return log;
  return { ...log, startOffset: Math.max(startOffset, log.firstSegment) };
}

/** Whether an in-sync follower has not fetched from its new leader yet. A due event lets it fetch. */
function awaitsFirstFetch({ isr }: Partition, log: ReplicaLog | undefined): boolean {
  return log !== undefined && log.fetchedOffset === unknownOffset && isr.includes(log.broker);
}
