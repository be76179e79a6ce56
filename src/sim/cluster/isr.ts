import { hasOldEffect } from '../../base/oldEffects';
import { datedMs } from '../../base/protocol/timestamp';
import { partitionText } from '../../base/protocol/topicPartition';
import { batchesOf } from '../log/read';
import { hasActiveLeader, isCaughtUp } from '../log/replication';
import { slowFetch } from '../log/slowLinks';
import { writtenAtMs } from '../log/writeTimes';
import { type ClusterNode, noLeader, type Partition } from '../model/cluster';
import { allowedLagMs } from '../model/effectiveConfig';
import type { Election } from '../model/elections';
import { knowsEpoch, unlinkedSinceMs } from '../model/linkedNodes';
import { heardBrokerIds, isHeartbeating } from '../model/liveness';
import { emptyLog } from '../model/log';
import type { ClusterView, Turn } from '../model/turn';
import { stalledSinceMs } from '../model/wrongAddresses';
import { hasFetchedWholeLog, isrInLeaderSetOrder, type Lag, nextIsrCheckMs, outOfSyncFromMs } from '../rules/isr';
import { commonEndOffset } from '../rules/lineage';

/**
 * A broker has fetched everything from its leaders, so each leader adds it to the ISR
 * (kafka.cluster.Partition.maybeExpandIsr). Leaders that are down or cannot reach the controller change nothing.
 * @param only limits the check to these partitions, in whose ISR the broker is not
 */
export function joinIsrs(turn: Turn, brokerId: number, only?: readonly Partition[]): void {
  const writeIsr = turn.controller.partitions.isrWriter(turn);
  const connectedBrokers = heardBrokerIds(turn);
  const reasons = [{ kind: 'caught-up', brokers: [brokerId] }] as const;
  for (const pageOfPartitions of only ? [only] : turn.partitionsOnBroker(brokerId, 'out-of-sync')) {
    for (const partition of pageOfPartitions) {
      if (partition.leader === noLeader || partition.leader === brokerId || !connectedBrokers.has(partition.leader))
        continue;
      const isInFailedDir = turn.isOffline(partition, brokerId);
      if (isInFailedDir) continue;
      if (!knowsEpoch(turn, partition, partition.leader) || !isCaughtUp(turn, partition, brokerId)) continue;
      writeIsr(partition, isrInLeaderSetOrder([...partition.isr, brokerId], turn.profile.isrOrder), reasons);
    }
  }
}

/** Leaders remove a follower that has not fetched for replica.lag.time.max.ms. */
export function leaveIsrs(turn: Turn, brokerId: number): void {
  shrinkIsrs(turn, brokerId, partitionsMissedBy(turn, brokerId));
}

/**
 * Removes a follower from the ISRs of these partitions. The same request of the leader also removes every other
 * follower that is out of sync (Partition.maybeShrinkIsr). That decides which of them stay in the ELR.
 */
function shrinkIsrs(turn: Turn, brokerId: number, partitions: readonly Partition[]): void {
  const writeIsr = turn.controller.partitions.isrWriter(turn);
  const overdueByFollower = new Map<number, ReadonlySet<string>>();
  const isOverdue = (id: number, name: string): boolean => {
    if (hasOldEffect(turn, 'isrShrinksOneByOne')) return false;
    if (!overdueByFollower.has(id)) overdueByFollower.set(id, new Set(overduePartitions(turn, id).map(partitionText)));
    return overdueByFollower.get(id)!.has(name);
  };
  // A follower can lag in one partition for two reasons.
  for (const [name, partition] of new Map(partitions.map((each) => [partitionText(each), each]))) {
    const isr = partition.isr.filter((id) => id === partition.leader || (id !== brokerId && !isOverdue(id, name)));
    const brokers = partition.isr.filter((id) => !isr.includes(id));
    const config = { name: 'replica.lag.time.max.ms', value: String(allowedLagMs(turn, partition.leader)) };
    writeIsr(partition, isrInLeaderSetOrder(isr, turn.profile.isrOrder), [{ kind: 'lagged', brokers, config }]);
  }
}

/** The partitions whose leaders find a follower out of sync now, for any reason. */
function overduePartitions(view: ClusterView, brokerId: number): readonly Partition[] {
  const follower = view.node(brokerId)!;
  // If only the link to the controller or ZooKeeper is cut, the broker still fetches.
  const isSilent = !isHeartbeating(follower) && follower.sessionCutSinceMs === undefined;
  return [
    ...(isSilent ? partitionsMissedBy(view, brokerId) : []),
    ...(view.faults().length > 0 ? partitionsLaggingOn(view, brokerId) : []),
  ];
}

/** The partitions whose leaders notice now that a dead or frozen follower is out of sync. */
function partitionsMissedBy(view: ClusterView, brokerId: number): readonly Partition[] {
  const follower = view.node(brokerId)!;
  const isDue = (leaderId: number): boolean => shrinkCheckMs(view, follower, leaderId, view.nowMs) === view.nowMs;
  const dueLeaders = new Set([...heardBrokerIds(view)].filter(isDue));
  const lackingRecords = view.partitionsWithLogsOn(brokerId).filter((partition) => {
    if (!isInSyncFollower(partition, brokerId) || !dueLeaders.has(partition.leader)) return false;
    const logs = view.replicaLogs(partition);
    return !hasFetchedWholeLog(logs.get(partition.leader), logs.get(brokerId));
  });
  const silentSinceMs = Math.max(follower.lastContactMs, follower.processSinceMs);
  const isOverdue = ({ leader, atMs: electedMs }: Election): boolean =>
    dueLeaders.has(leader) &&
    outOfSyncFromMs({ reason: 'never-fetched', electedMs }, allowedLagMs(view, leader)) <= view.nowMs;
  const neverFetched = electedPartitions(view, brokerId, silentSinceMs + 1, isOverdue);
  const missed = [...lackingRecords, ...neverFetched.map(([partition]) => partition)];
  return missed.filter((partition) => knowsEpoch(view, partition, partition.leader));
}

/** The partitions in which a running follower has lagged for too long. */
function partitionsLaggingOn(view: ClusterView, brokerId: number): readonly Partition[] {
  const due = shrinkTimes(view, brokerId).filter(({ atMs }) => atMs <= view.nowMs);
  return due.map(({ partition }) => partition);
}

export interface IsrCheck {
  /** Cluster time, ms. */
  readonly atMs: number;
  readonly leaderId: number;
}

/** The next check at which a leader may remove a follower that has stopped fetching. Undefined if no leader can. */
export function nextShrink(view: ClusterView, follower: ClusterNode): IsrCheck | undefined {
  const leaderIds = [...heardBrokerIds(view)];
  return earliestCheck(
    leaderIds.map((leaderId) => ({ leaderId, atMs: shrinkCheckMs(view, follower, leaderId, view.nowMs + 1) })),
  );
}

/** The first of these checks that ever happens. */
function earliestCheck(checks: readonly IsrCheck[]): IsrCheck | undefined {
  let first: IsrCheck | undefined;
  for (const check of checks) if (check.atMs < (first?.atMs ?? Number.POSITIVE_INFINITY)) first = check;
  return first;
}

function shrinkCheckMs(view: ClusterView, follower: ClusterNode, leaderId: number, notBeforeMs: number): number {
  const lagMs = allowedLagMs(view, leaderId);
  const overdueMs = outOfSyncFromMs({ reason: 'silent', sinceMs: follower.lastContactMs }, lagMs);
  return nextIsrCheckMs(Math.max(overdueMs, notBeforeMs), lagMs);
}

/**
 * The next check at which a leader removes this follower from an ISR, because it has lagged for the leader's
 * replica.lag.time.max.ms. Undefined if there is none.
 */
export function nextLagShrink(view: ClusterView, brokerId: number): IsrCheck | undefined {
  return earliestCheck(shrinkTimes(view, brokerId));
}

/** Like `nextLagShrink`, for the ISR of one partition. Returns the cluster time, ms. */
export function lagShrinkMs(view: ClusterView, partition: Partition, brokerId: number): number | undefined {
  return earliestCheck(shrinkTimes(view, brokerId, partition))?.atMs;
}

/** Removes the follower from the ISRs in which it has lagged for too long. */
export function dropSlowFollower(turn: Turn, brokerId: number): void {
  shrinkIsrs(turn, brokerId, partitionsLaggingOn(turn, brokerId));
}

/** The check at which the follower leaves each ISR, or the ISR of the partition `only`. */
function shrinkTimes(
  view: ClusterView,
  brokerId: number,
  only?: Partition,
): (IsrCheck & { readonly partition: Partition })[] {
  const checks = [];
  for (const [partition, lags] of lagsByPartition(view, brokerId, only)) {
    if (!hasActiveLeader(view, partition)) continue;
    // A leader that cannot reach its controller cannot change the ISR.
    if (view.node(partition.leader)?.controllerCutSinceMs !== undefined) continue;
    const lagMs = allowedLagMs(view, partition.leader);
    const overdueMs = Math.min(...Array.from(lags, (lag) => outOfSyncFromMs(lag, lagMs)));
    checks.push({ partition, leaderId: partition.leader, atMs: nextIsrCheckMs(overdueMs, lagMs) });
  }
  return checks;
}

/** The partitions in whose ISR a running follower may lag. A partition can appear twice. */
function* lagsByPartition(
  view: ClusterView,
  id: number,
  only: Partition | undefined,
): Iterable<readonly [Partition, Iterable<Lag>]> {
  for (const partition of only ? [only] : view.partitionsWithLogsOn(id))
    if (isInSyncFollower(partition, id)) yield [partition, lagsOf(view, partition, id)];
  const cuts = view.cuts();
  if (cuts.length === 0) return;
  const firstCutMs = Math.min(...cuts.map(({ sinceMs }) => sinceMs));
  // Only the partition shows whether the follower has missed its election, so the selection assumes that it has.
  const blocks = new Map(view.nodes().map((leader) => [leader.id, blockedFromLeaderMs(view, id, leader.id, true)]));
  const isWanted = (election: Election): boolean =>
    (!only || (election.topicId === only.topicId && election.partitionId === only.partition)) &&
    followsBlock(view, id, election, blocks.get(election.leader));
  for (const [partition, election] of electedPartitions(view, id, firstCutMs, isWanted))
    if (blockedSinceMs(view, partition, id) !== undefined)
      yield [partition, [{ reason: 'never-fetched', electedMs: election.atMs }]];
}

function isInSyncFollower({ leader, isr }: Partition, id: number): boolean {
  return leader !== id && isr.includes(id);
}

/**
 * The partitions that got their leader at or after `sinceMs`, and have had this follower in their ISR since then.
 * @param isWanted selects the elections before their partitions are read, because a failover can have very many
 */
function electedPartitions(
  view: ClusterView,
  id: number,
  sinceMs: number,
  isWanted: (election: Election) => boolean,
): readonly (readonly [Partition, Election])[] {
  return [...view.electionsSince(sinceMs)].flatMap((election) => {
    if (election.isr?.includes(id) === false || !isWanted(election)) return [];
    const partition = view.partitionById(election.topicId, election.partitionId);
    return partition && isInSyncFollower(partition, id) ? [[partition, election] as const] : [];
  });
}

/** Whether the follower's fetches were already blocked when the partition got its leader. */
function followsBlock(view: ClusterView, id: number, election: Election, blockedMs: number | undefined): boolean {
  const { atMs, followsCut, leader } = election;
  if (blockedMs !== atMs) return blockedMs !== undefined && blockedMs < atMs;
  // A wrong address takes effect with the election itself, because the follower then opens a new connection.
  return followsCut || stalledSinceMs(view, id, leader) === atMs;
}

/** The time (ms) since which a cut link, a wrong advertised address or a missed election stops a follower's fetches. */
function blockedSinceMs(view: ClusterView, partition: Partition, id: number): number | undefined {
  return blockedFromLeaderMs(view, id, partition.leader, !knowsEpoch(view, partition, id));
}

/** Like `blockedSinceMs`, without reading a partition. A follower that has missed an election does not fetch. */
function blockedFromLeaderMs(
  view: ClusterView,
  id: number,
  leader: number,
  hasMissedElection: boolean,
): number | undefined {
  const staleSinceMs = hasMissedElection ? view.node(id)?.metadataCutSinceMs : undefined;
  return unlinkedSinceMs(view, id, leader) ?? stalledSinceMs(view, id, leader) ?? staleSinceMs;
}

/** Each reason for which a running follower lacks a record. */
function* lagsOf(view: ClusterView, partition: Partition, id: number): Iterable<Lag> {
  const logs = view.replicaLogs(partition);
  const leader = logs.get(partition.leader);
  if (!leader) return;
  const follower = logs.get(id) ?? emptyLog(id);
  const commonEnd = commonEndOffset(leader, follower);
  const slowSinceMs = view.faultSinceMs('slow-follower', String(id));
  if (slowSinceMs !== undefined) {
    const [missingBatch] = batchesOf(view, partition, leader, commonEnd);
    if (missingBatch) {
      const writtenMs = hasOldEffect(view, 'isrCheckUsesTimestamps')
        ? datedMs(missingBatch.maxTimestampMs)
        : writtenAtMs(view, partition, leader, missingBatch.baseOffset);
      yield { reason: 'slow-follower', sinceMs: slowSinceMs, writtenMs };
    }
  }
  const cutMs = blockedSinceMs(view, partition, id);
  // The leader knows that the follower has all records before this offset.
  const confirmedOffset = Math.min(commonEnd, Math.max(follower.fetchedOffset, leader.highWatermark));
  if (cutMs !== undefined && confirmedOffset < leader.endOffset) {
    yield { reason: 'cut', sinceMs: cutMs, writtenMs: writtenAtMs(view, partition, leader, confirmedOffset) };
  }
  const slow = slowFetch(view, partition, leader, follower);
  if (slow) yield { reason: 'slow-link', caughtUpMs: slow.caughtUpMs, writtenMs: slow.writtenMs };
}
