// `kafka-lab replication catch-up` stands for a busy cluster. For that time after a started broker has joined, its
// replicas outside the ISR get no records and stay outside. Its leaders and its replicas in the ISR work as usual.

import type { Partition } from './cluster';
import { copyEndMs } from './copyRate';
import type { ClusterView } from './turn';

/** The longest time to catch up, ms. */
export const maxCatchUpTimeMs = 3_600_000;

/** The cluster time (ms) from which a started broker's time to catch up counts. Undefined if that time is over. */
export function catchUpStartMs(view: ClusterView, brokerId: number): number | undefined {
  return view.catchUpTimeMs() > 0 ? view.faultSinceMs('catching-up', String(brokerId)) : undefined;
}

/** The cluster time (ms) at which a broker will have caught up. Undefined if it has, or if it is frozen. */
export function catchUpEndMs(view: ClusterView, brokerId: number): number | undefined {
  const startMs = catchUpStartMs(view, brokerId);
  if (startMs === undefined || view.node(brokerId)?.process !== 'running') return undefined;
  return Math.max(startMs + view.catchUpTimeMs(), view.nowMs);
}

/** Whether a replica must wait until its broker's time to catch up is over. */
export function isCatchingUp(view: ClusterView, { isr }: Pick<Partition, 'isr'>, brokerId: number): boolean {
  return !isr.includes(brokerId) && catchUpStartMs(view, brokerId) !== undefined;
}

export function hasReplicaOutsideIsr(view: ClusterView, brokerId: number): boolean {
  for (const page of view.partitionsOnBroker(brokerId, 'out-of-sync')) if (page.length > 0) return true;
  return false;
}

/**
 * The earliest cluster time (ms) at which a broker is in sync, after its time to catch up or after a large copy.
 * Undefined if it has neither, or if elections or moves have left it nothing to copy.
 */
export function catchingUpUntilMs(view: ClusterView, brokerId: number): number | undefined {
  const endMs = catchUpEndMs(view, brokerId) ?? copyEndMs(view, brokerId);
  return endMs !== undefined && hasReplicaOutsideIsr(view, brokerId) ? endMs : undefined;
}

/** A copy that chases a producer needs several waits, and may never end. */
const maxCopyWaits = 100;

/** The waits (ms) after which a broker has caught up. They end early if producers write faster than it copies. */
export function* catchUpWaits(read: <T>(action: (view: ClusterView) => T) => T, brokerId: number): Iterable<number> {
  const timeUntil = (endOf: typeof copyEndMs) => read((view) => (endOf(view, brokerId) ?? view.nowMs) - view.nowMs);
  const catchUpMs = timeUntil(catchUpEndMs);
  if (catchUpMs > 0) yield catchUpMs;
  let lastMs = Number.POSITIVE_INFINITY;
  for (let count = 0; count < maxCopyWaits; count++) {
    const leftMs = timeUntil(copyEndMs);
    if (leftMs <= 0 || leftMs > Math.max(lastMs, 1000)) return;
    yield leftMs;
    lastMs = leftMs;
  }
}
