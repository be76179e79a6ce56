import { groupBy } from '../../base/protocol/perTopic';
import type { Partition } from '../model/cluster';
import { copyingSinceMs, endCopying } from '../model/copyRate';
import {
  isAtFullSpeed,
  nextFetchOf,
  type QuotaUsage,
  quotaUsageOf,
  type RunningTransfer,
  storeQuotaUsage,
  throttledBrokerIds,
} from '../model/quotaUsage';
import type { ClusterView, Turn } from '../model/turn';
import { maxWindowMs, minWindowMs, pauseBetweenFetchesMs, progressWithin, sharedRates } from '../rules/throttle';
import { isUsedUp } from './emptyAnswers';
import { beginLargeCopies } from './largeCopies';
import { differsFromLeader, missingBytes } from './partialCopy';
import { receivesRecords, replicate } from './replication';
import { quotasOf, throttlesOf } from './replicationThrottle';
import { type FetchResult, fetchTransfer } from './transferFetch';
import { type ThrottledReplica, transferName, writesSince } from './transfers';

// Throttled followers earn credit as time passes, and spend it on whole batches. They fetch only in timers whose times
// follow from the cluster's state. So one jump of the clock writes the same history as many small ones.

function outOfSyncPartitions(view: ClusterView, follower: number): readonly Partition[] {
  return view.hasNoLogs() ? [] : [...view.partitionsOnBroker(follower, 'out-of-sync')].flat();
}

function waitsForQuota(view: ClusterView, partition: Partition, follower: number): boolean {
  const quotas = quotasOf(view, partition, follower);
  if (quotas.length === 0 || !differsFromLeader(view, partition, follower)) return false;
  // `beginLargeCopies` finds an interrupted copy again.
  return quotas.some(({ side }) => side !== 'machine') || receivesRecords(view, partition, follower);
}

/** Whether a broker has a replica outside the ISR that must copy under a throttle. */
export function hasThrottledCopy(view: ClusterView, follower: number): boolean {
  return outOfSyncPartitions(view, follower).some((partition) => waitsForQuota(view, partition, follower));
}

/**
 * Lets a broker fetch what its quotas have allowed so far, and plans its next fetch.
 * @param hasJustFetched the logs were copied from a real cluster in the middle of a move, so no first fetch is due
 * @returns the partitions whose ISR the broker may join now
 */
export function fetchThrottled(turn: Turn, follower: number, { hasJustFetched = false } = {}): readonly Partition[] {
  const usage = withEarnedCredit(turn);
  const partitions = outOfSyncPartitions(turn, follower);
  // A throttle may have been removed or raised.
  if (!hasJustFetched) beginLargeCopies(turn, partitions);
  const throttled = partitions.filter((partition) => waitsForQuota(turn, partition, follower));
  const results = fetchTransfers(turn, usage, follower, throttled, hasJustFetched);
  const finished = new Set(results.flatMap((each) => each.finished));
  const grown = new Set(results.flatMap((each) => each.grown));
  const waiting = new Set(throttled.filter((partition) => !finished.has(partition)));

  if (waiting.size === 0) turn.emit({ type: 'ThrottledFetchRecord', brokerId: follower, sinceMs: null });
  if (!hasJustFetched)
    for (const partition of partitions)
      if (!waiting.has(partition)) replicate(turn, partition, { dueFollowerId: follower });
  const running = results.flatMap((each) => each.running ?? []);
  if (!running.some(({ quotas }) => isAtFullSpeed(quotas))) endCopying(turn, follower);
  planNextFetches(turn, afterFetchOf(turn, usage, follower, running));
  return partitions.filter((partition) => grown.has(partition) || !waiting.has(partition));
}

/** Lets each of a broker's transfers fetch once. */
function fetchTransfers(
  turn: Turn,
  usage: QuotaUsage,
  follower: number,
  partitions: readonly Partition[],
  hasJustFetched: boolean,
): readonly FetchResult[] {
  const groups = groupBy(fetchingReplicas(turn, partitions, follower), transferName);
  const isFirstFetch = nextFetchOf(usage, follower).kind === 'first';
  // A file of layout 14 or earlier has only the time at which the copy began.
  const throttledSinceMs = turn.node(follower)!.throttledSinceMs!;
  const fullSpeedSinceMs = copyingSinceMs(turn, follower) ?? throttledSinceMs;
  const totalBytes = bytesOf([...groups.values()].flat());
  const uncountedMsOf = (replicas: readonly ThrottledReplica[]): number =>
    isAtFullSpeed(replicas[0]!.quotas)
      ? ((turn.nowMs - fullSpeedSinceMs) * bytesOf(replicas)) / Math.max(1, totalBytes)
      : (turn.nowMs - throttledSinceMs) / groups.size;
  return [...groups].flatMap(([name, replicas]) => {
    if (getsNothing(turn, replicas)) return [];
    const earlier = isFirstFetch ? undefined : usage.transfers.find((each) => each.name === name);
    const uncountedMs = isFirstFetch ? uncountedMsOf(replicas) : 0;
    return fetchTransfer(turn, replicas, { earlier, uncountedMs, hasJustFetched });
  });
}

function bytesOf(replicas: readonly ThrottledReplica[]): number {
  return replicas.reduce((sum, each) => sum + each.missingBytes, 0);
}

/** Replaces the transfers of a broker that has just fetched, and drops those of brokers without a throttle. */
function afterFetchOf(
  view: ClusterView,
  usage: QuotaUsage,
  follower: number,
  running: readonly RunningTransfer[],
): QuotaUsage {
  const otherIds = new Set(throttledBrokerIds(view).filter((id) => id !== follower));
  return {
    ...usage,
    transfers: [...usage.transfers.filter((each) => otherIds.has(each.follower)), ...running],
    nextFetches: new Map(usage.nextFetches).set(follower, { kind: 'unplanned' }),
  };
}

/** @param replicas those of one transfer */
function getsNothing(view: ClusterView, replicas: readonly ThrottledReplica[]): boolean {
  return replicas.some((each) => each.missingBytes > 0) && replicas[0]!.quotas.some((quota) => isUsedUp(view, quota));
}

export function lagsWithoutThrottle(view: ClusterView, follower: number): boolean {
  let lags = false;
  for (const page of view.hasNoLogs() ? [] : view.partitionsOnBroker(follower, 'out-of-sync')) {
    if (page.some((partition) => throttlesOf(view, partition, follower).length > 0)) return false;
    lags ||= page.length > 0;
  }
  return lags;
}

function fetchingReplicas(
  view: ClusterView,
  partitions: readonly Partition[],
  follower: number,
): readonly ThrottledReplica[] {
  return partitions
    .filter((each) => receivesRecords(view, each, follower))
    .map((partition) => ({
      partition,
      follower,
      quotas: quotasOf(view, partition, follower),
      missingBytes: missingBytes(view, partition, follower),
    }));
}

/** Adds what the transfers have earned since the last count, at the rates that they had then. */
function withEarnedCredit(turn: Turn): QuotaUsage {
  const now = { countedMs: turn.nowMs, countedOffset: turn.nextOffset() };
  const usage = quotaUsageOf(turn) ?? { ...now, hasWrites: false, transfers: [], nextFetches: new Map() };
  if (usage.countedMs >= turn.nowMs) return usage;
  const { addedBytes, inSync } = writesSince(turn, usage.countedMs, usage.countedOffset);
  const grown = usage.transfers.map((each) => ({
    ...each,
    missingBytes: each.missingBytes + (addedBytes.get(each.name) ?? 0),
  }));
  const { bytes } = progressWithin(grown, turn.nowMs - usage.countedMs, inSync);
  const transfers = grown.map((each) => ({ ...each, creditBytes: each.creditBytes + bytes.get(each)! }));
  return { ...usage, ...now, transfers, hasWrites: addedBytes.size + inSync.size > 0 };
}

/** The brokers share quotas, so the last one that fetches at this moment plans the next time for all. */
function planNextFetches(turn: Turn, usage: QuotaUsage): void {
  const { transfers, hasWrites } = usage;
  const nextFetches = new Map(usage.nextFetches);
  const isDue = (id: number): boolean => {
    const next = nextFetchOf(usage, id);
    return next.kind === 'first' || (next.kind === 'planned' && next.atMs <= turn.nowMs);
  };
  if (transfers.length > 0 && !throttledBrokerIds(turn).some(isDue)) {
    const replicaCount = transfers.reduce((sum, each) => sum + each.replicaCount, 0);
    const startMs = transfers.reduce((latest, each) => Math.max(latest, each.startMs), 0);
    const pauseMs = pauseBetweenFetchesMs(transfers, replicaCount, turn.nowMs - startMs);
    // A follower that chases a producer would otherwise fetch after ever shorter pauses.
    const atMs = turn.nowMs + Math.max(pauseMs, hasWrites ? minWindowMs : 0);
    for (const { follower } of transfers) nextFetches.set(follower, { kind: 'planned', atMs });
  }
  storeQuotaUsage(turn, { ...usage, nextFetches });
}

/**
 * Compares the recent writes with a throttled replica's share of its quotas, both in bytes/s and for all partitions
 * that the follower copies from this leader. Undefined if the copy is faster than the writes.
 */
export function writesAboveThrottle(
  view: ClusterView,
  partition: Partition,
  follower: number,
): { readonly writeRate: number; readonly copyRate: number } | undefined {
  const transfers: readonly RunningTransfer[] = quotaUsageOf(view)?.transfers ?? [];
  const name = transferName({ partition, follower, quotas: quotasOf(view, partition, follower) });
  const transfer = transfers.find((each) => each.name === name);
  // The writes up to the start of the copy say nothing about what the producers do now.
  const sinceMs = Math.max(view.nowMs - maxWindowMs, (view.node(follower)?.throttledSinceMs ?? view.nowMs) + 1);
  if (!transfer || view.nowMs - sinceMs < minWindowMs) return undefined;
  const { addedBytes, inSync } = writesSince(view, sinceMs);
  const writeRate = Math.round(((addedBytes.get(name) ?? 0) / (view.nowMs - sinceMs)) * 1000);
  const copyRate = Math.round(sharedRates(transfers, inSync).get(transfer)!);
  return writeRate > 0 && writeRate >= copyRate ? { writeRate, copyRate } : undefined;
}
