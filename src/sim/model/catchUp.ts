// `kafka-lab replication catch-up` stands for a busy cluster. For that time after a started broker has joined, its
// replicas outside the ISR get no records and stay outside. Its leaders and its replicas in the ISR work as usual.

import type { Partition } from './cluster';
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

/** Like `catchUpEndMs`, but undefined if elections or moves have left the broker nothing to copy. */
export function catchingUpUntilMs(view: ClusterView, brokerId: number): number | undefined {
  const endMs = catchUpEndMs(view, brokerId);
  return endMs !== undefined && hasReplicaOutsideIsr(view, brokerId) ? endMs : undefined;
}
