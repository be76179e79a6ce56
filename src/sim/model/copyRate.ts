// A replica outside the ISR copies its leader's log at a finite rate. The replicas of one broker share that rate.

import type { Partition } from './cluster';
import { isAtFullSpeed, nextFetchOf, quotaUsageOf } from './quotaUsage';
import { faultRecord } from './records';
import type { ClusterView, Turn } from './turn';

/** The row of `meta` with a cluster's first rate. A cluster from before 2.0.0 lacks it, and has an unlimited rate. */
export const copyRateMeta = 'copyRate';

/** Bytes/s. */
export const defaultCopyRate = 100_000_000;

/** Bytes/s. Undefined if it is unlimited. */
export function copyRateOf(view: ClusterView): number | undefined {
  const rate = view.chosenCopyRate() ?? Number(view.meta(copyRateMeta));
  return Number.isFinite(rate) ? rate : undefined;
}

/** The cluster time (ms) since which a broker has been copying at the rate. Undefined if it lacks little. */
export function copyingSinceMs(view: ClusterView, brokerId: number): number | undefined {
  const hasFetchTimer = typeof view.node(brokerId)?.throttledSinceMs === 'number';
  return hasFetchTimer ? view.faultSinceMs('copying', String(brokerId)) : undefined;
}

/** The earliest cluster time (ms) at which a broker ends its copies at full speed. Undefined if it has none. */
export function copyEndMs(view: ClusterView, brokerId: number): number | undefined {
  if (copyingSinceMs(view, brokerId) === undefined) return undefined;
  const usage = quotaUsageOf(view);
  const next = nextFetchOf(usage, brokerId);
  const rate = copyRateOf(view);
  if (!usage || next.kind !== 'planned' || rate === undefined) return view.nowMs;
  const bytes = usage.transfers
    .filter(({ follower, quotas }) => follower === brokerId && isAtFullSpeed(quotas))
    .reduce((sum, { missingBytes, creditBytes }) => sum + missingBytes - creditBytes, 0);
  return Math.max(usage.countedMs + Math.ceil((1000 * bytes) / rate), next.atMs, view.nowMs);
}

/** The broker has all that it can get at full speed, or its process has ended. */
export function endCopying(turn: Turn, broker: number): void {
  if (turn.faultSinceMs('copying', String(broker)) !== undefined)
    turn.emit(faultRecord({ kind: 'copying', broker }, null));
}

/** Whether a replica gets its records no faster than the cluster's rate allows. */
export function isCopying(view: ClusterView, { isr }: Pick<Partition, 'isr'>, brokerId: number): boolean {
  return !isr.includes(brokerId) && copyingSinceMs(view, brokerId) !== undefined;
}
