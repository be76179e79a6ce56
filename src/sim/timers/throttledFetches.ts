import { hasOldEffect } from '../../base/oldEffects';
import { joinIsrs } from '../cluster/isr';
import { replicate } from '../log/replication';
import { throttledFetchMs } from '../log/throttleDeadline';
import { fetchThrottled, hasThrottledCopy, lagsWithoutThrottle } from '../log/throttledCopies';
import type { ClusterNode } from '../model/cluster';
import { copyingSinceMs } from '../model/copyRate';
import { canCatchUp } from '../model/liveness';
import {
  isAtFullSpeed,
  type NextFetch,
  nextFetchOf,
  type QuotaUsage,
  quotaUsageOf,
  storeQuotaUsage,
  throttledBrokerIds,
} from '../model/quotaUsage';
import type { ClusterView, DueEvent, Turn } from '../model/turn';
import { causeBroker } from './eventCauses';

/** Marks a broker as throttled if a throttle keeps one of its replicas from catching up at once. */
export function beginThrottledFetches(turn: Turn, brokerId: number): void {
  const isThrottled = hasOldEffect(turn, 'throttleIsOneDeadline')
    ? throttledFetchMs(turn, brokerId) !== null
    : hasThrottledCopy(turn, brokerId);
  if (isThrottled) turn.emit({ type: 'ThrottledFetchRecord', brokerId, sinceMs: turn.nowMs });
}

/** Lets the throttled brokers fetch now, so that a change of the cluster applies from now on, and not to the past. */
export function wakeThrottledBrokers(turn: Turn): void {
  const usage = quotaUsageOf(turn);
  if (!usage) return;
  const nextFetches = new Map<number, NextFetch>();
  for (const id of throttledBrokerIds(turn)) {
    if (nextFetchOf(usage, id).kind === 'first') continue;
    const isThrottleDeleted = copyingSinceMs(turn, id) === undefined && lagsWithoutThrottle(turn, id);
    nextFetches.set(id, { kind: 'planned', atMs: turn.nowMs, isThrottleDeleted });
  }
  storeQuotaUsage(turn, { ...usage, nextFetches });
}

/** The next fetch of a throttled broker. Its replicas that have caught up then join the ISR. */
export function* throttledFetch(
  view: ClusterView,
  node: ClusterNode,
  usage: QuotaUsage | undefined,
): Iterable<DueEvent> {
  const { id } = node;
  const next = nextFetchOf(usage, id);
  const throttled = !(next.kind === 'planned' && next.isThrottleDeleted);
  const hasOtherDelay = view.catchUpTimeMs() > 0 || copyingSinceMs(view, id) !== undefined;
  const isIdle = hasOtherDelay && !usage?.transfers.some((each) => each.follower === id && !isAtFullSpeed(each.quotas));
  const idle = isIdle ? ({ isThrottleIdle: true } as const) : {};
  const cause = { kind: 'due', rule: 'caught-up', throttled, ...idle, ...causeBroker(id) } as const;
  const canJoin = canCatchUp(node) && view.controller.isAvailable(view);
  if (hasOldEffect(view, 'throttleIsOneDeadline')) {
    if (!canJoin) return;
    const atMs = Math.max(node.throttledSinceMs! + (throttledFetchMs(view, id) ?? 0), view.nowMs);
    yield { atMs, cause, run: (turn) => fetchEverything(turn, id) };
    return;
  }
  if (next.kind === 'unplanned') return;
  const run = (turn: Turn): void => {
    const partitions = fetchThrottled(turn, id);
    if (canJoin) joinIsrs(turn, id, partitions);
    else if (partitions.length > 0) turn.brokersToCatchUp.add(id);
  };
  yield { atMs: next.kind === 'first' ? view.nowMs : Math.max(next.atMs, view.nowMs), cause, run };
}

function fetchEverything(turn: Turn, brokerId: number): void {
  turn.emit({ type: 'ThrottledFetchRecord', brokerId, sinceMs: null });
  for (const partition of turn.partitionsWithLogsOn(brokerId))
    if (!partition.isr.includes(brokerId)) replicate(turn, partition, { dueFollowerId: brokerId });
  joinIsrs(turn, brokerId);
}
