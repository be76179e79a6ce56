import { groupBy } from '../../base/protocol/perTopic';
import type { Partition } from '../model/cluster';
import {
  type QuotaUsage,
  quotaUsageOf,
  type RunningTransfer,
  storeQuotaUsage,
  throttledBrokerIds,
} from '../model/quotaUsage';
import type { ClusterView, Turn } from '../model/turn';
import {
  allowedBytes,
  lowestRate,
  maxWindowMs,
  minWindowMs,
  pauseBetweenFetchesMs,
  progressWithin,
  sharedRates,
} from '../rules/throttle';
import { isUsedUp } from './emptyAnswers';
import { writeLogs } from './logChanges';
import { copyPart, differsFromLeader, missingBytes, nextBatchBytes } from './partialCopy';
import { hasActiveLeader, isFetchingFrom, isStepwise, replicate } from './replication';
import { quotasOf } from './replicationThrottle';
import { fetchLimits, type ThrottledReplica, transferName, transferOf, writesSince } from './transfers';

// Throttled followers earn credit as time passes, and spend it on whole batches. They fetch only in timers whose times
// follow from the cluster's state. So one jump of the clock writes the same history as many small ones.

/** One step gives the bytes of a transfer to about this many large replicas, because each needs a record. */
const replicasPerStep = 16;

function outOfSyncPartitions(view: ClusterView, follower: number): readonly Partition[] {
  return view.hasNoLogs() ? [] : [...view.partitionsOnBroker(follower, 'out-of-sync')].flat();
}

function waitsForQuota(view: ClusterView, partition: Partition, follower: number): boolean {
  return quotasOf(view, partition, follower).length > 0 && differsFromLeader(view, partition, follower);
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
  const waiting = new Set(partitions.filter((partition) => waitsForQuota(turn, partition, follower)));
  const groups = groupBy(fetchingReplicas(turn, waiting, follower), transferName);
  const isFirstFetch = !(follower in usage.nextFetchMs);
  // A file of layout 14 or earlier has only the time at which the copy began.
  const uncountedMs = isFirstFetch ? turn.nowMs - turn.node(follower)!.throttledSinceMs! : 0;
  const throttledIds = new Set(throttledBrokerIds(turn));
  const transfers = usage.transfers.filter((each) => each.follower !== follower && throttledIds.has(each.follower));
  const grown = new Set<Partition>();
  for (const [name, replicas] of groups) {
    if (getsNothing(turn, replicas)) continue;
    const earlier = isFirstFetch ? undefined : usage.transfers.find((each) => each.name === name);
    const queue = rotated(replicas, earlier?.nextReplica ?? 0);
    const fresh = transferOf(turn, queue, 0);
    const creditBytes = earlier?.creditBytes ?? progressWithin([fresh], uncountedMs / groups.size).bytes.get(fresh)!;
    const isStart = !earlier || lowestRate(fresh.quotas) > lowestRate(earlier.quotas);
    const mustWait = isStart ? hasJustFetched : earlier.startMs === turn.nowMs;
    const maxBytes = mustWait ? 0 : allowedBytes({ ...fresh, creditBytes }, isStart);
    const { rest, fetched, bytes } = fetchInTurns(turn, queue, maxBytes);
    const unfinished = new Set(rest.map(({ partition }) => partition));
    for (const { partition } of replicas) if (!unfinished.has(partition)) waiting.delete(partition);
    for (const partition of fetched) grown.add(partition);
    if (rest.length === 0) continue;
    transfers.push({
      ...transferOf(turn, rest, creditBytes - bytes),
      name,
      follower,
      replicaCount: rest.length,
      nextReplica: replicas
        .filter(({ partition }) => unfinished.has(partition))
        .findIndex(({ partition }) => partition === rest[0]!.partition),
      startMs: isStart ? turn.nowMs : earlier.startMs,
    });
  }
  if (waiting.size === 0) turn.emit({ type: 'ThrottledFetchRecord', brokerId: follower, sinceMs: null });
  if (!hasJustFetched)
    for (const partition of partitions) if (!waiting.has(partition)) replicate(turn, partition, follower);
  planNextFetches(turn, { ...usage, transfers, nextFetchMs: { ...usage.nextFetchMs, [follower]: null } });
  return partitions.filter((partition) => grown.has(partition) || !waiting.has(partition));
}

/** @param replicas those of one transfer */
function getsNothing(view: ClusterView, replicas: readonly ThrottledReplica[]): boolean {
  return replicas.some((each) => each.missingBytes > 0) && replicas[0]!.quotas.some((quota) => isUsedUp(view, quota));
}

export function lagsWithoutThrottle(view: ClusterView, follower: number): boolean {
  const partitions = outOfSyncPartitions(view, follower);
  return partitions.length > 0 && partitions.every((partition) => quotasOf(view, partition, follower).length === 0);
}

function fetchingReplicas(
  view: ClusterView,
  partitions: Iterable<Partition>,
  follower: number,
): readonly ThrottledReplica[] {
  return [...partitions]
    .filter((each) => hasActiveLeader(view, each) && isFetchingFrom(view, each, follower) && !isStepwise(view, each))
    .map((partition) => ({
      partition,
      follower,
      quotas: quotasOf(view, partition, follower),
      missingBytes: missingBytes(view, partition, follower),
    }));
}

function rotated<T>(items: readonly T[], firstIndex: number): readonly T[] {
  return [...items.slice(firstIndex), ...items.slice(0, firstIndex)];
}

/** Adds what the transfers have earned since the last count, at the rates that they had then. */
function withEarnedCredit(turn: Turn): QuotaUsage {
  const now = { countedMs: turn.nowMs, countedOffset: turn.nextOffset() };
  const usage = quotaUsageOf(turn) ?? { ...now, hasWrites: false, transfers: [], nextFetchMs: {} };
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

/**
 * The replicas of one transfer fetch one after the other, until `maxBytes` are used. The caller writes the logs of
 * those that get all their missing bytes.
 * @returns the unfinished replicas with the next one first, the partitions that got a part, and the used bytes
 */
function fetchInTurns(
  turn: Turn,
  replicas: readonly ThrottledReplica[],
  maxBytes: number,
): { readonly rest: readonly ThrottledReplica[]; readonly fetched: readonly Partition[]; readonly bytes: number } {
  const { follower } = replicas[0]!;
  if (replicas.reduce((sum, each) => sum + each.missingBytes, 0) <= maxBytes)
    return { rest: [], fetched: [], bytes: maxBytes };
  const equalPart = Math.ceil(maxBytes / Math.min(replicas.length, replicasPerStep));
  const partBytes = Math.max(fetchLimits(turn, follower).partitionBytes, equalPart);
  const rest = [...replicas];
  const fetched: Partition[] = [];
  let bytes = 0;
  while (rest.length > 0) {
    const replica = rest[0]!;
    const { partition } = replica;
    const freeBytes = Math.max(0, Math.floor(maxBytes - bytes));
    let newBytes = replica.missingBytes;
    if (newBytes > Math.min(partBytes, freeBytes)) {
      const limit = Math.min(Math.max(partBytes, nextBatchBytes(turn, partition, follower)), freeBytes);
      const part = copyPart(turn, partition, follower, limit);
      if (part.bytes === 0) break;
      writeLogs(turn, partition, turn.replicaLogs(partition), new Map([[follower, part.log]]));
      fetched.push(partition);
      newBytes = part.bytes;
    }
    bytes += newBytes;
    rest.shift();
    if (newBytes < replica.missingBytes) rest.push({ ...replica, missingBytes: replica.missingBytes - newBytes });
  }
  return { rest, fetched, bytes };
}

/** The brokers share quotas, so the last one that fetches at this moment plans the next time for all. */
function planNextFetches(turn: Turn, usage: QuotaUsage): void {
  const { transfers, hasWrites } = usage;
  const ids = throttledBrokerIds(turn);
  const nextFetchMs = Object.fromEntries(Object.entries(usage.nextFetchMs).filter(([id]) => ids.includes(Number(id))));
  const isDue = (id: number): boolean => nextFetchMs[id] !== null && (nextFetchMs[id] ?? turn.nowMs) <= turn.nowMs;
  if (transfers.length > 0 && !ids.some(isDue)) {
    const replicaCount = transfers.reduce((sum, each) => sum + each.replicaCount, 0);
    const startMs = transfers.reduce((latest, each) => Math.max(latest, each.startMs), 0);
    const pauseMs = pauseBetweenFetchesMs(transfers, replicaCount, turn.nowMs - startMs);
    // A follower that chases a producer would otherwise fetch after ever shorter pauses.
    for (const { follower } of transfers)
      nextFetchMs[follower] = turn.nowMs + Math.max(pauseMs, hasWrites ? minWindowMs : 0);
  }
  storeQuotaUsage(turn, { ...usage, nextFetchMs, freedIds: usage.freedIds?.filter((id) => ids.includes(id)) });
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
