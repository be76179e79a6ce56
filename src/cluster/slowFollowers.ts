import { commonEndOffset } from '../log/lineage';
import { batchesOf } from '../log/read';
import { isServed } from '../log/replication';
import type { Partition } from '../model/cluster';
import { brokerConfigMs } from '../model/effectiveConfig';
import { unlinkedSinceMs } from '../model/linkedNodes';
import { emptyLog } from '../model/log';
import type { ClusterView, Turn } from '../model/turn';
import { orderedIsr } from './isr';

/**
 * The next time (ms) at which leaders remove a slow follower from an ISR, because it has lagged for
 * replica.lag.time.max.ms. Null if there is none.
 */
export function nextLagShrinkMs(view: ClusterView, brokerId: number): number | null {
  const lagMs = brokerConfigMs(view, view.node(brokerId), 'replica.lag.time.max.ms');
  const sinces = laggingPartitions(view, brokerId).map(({ sinceMs }) => sinceMs);
  return sinces.length === 0 ? null : nextLookMs(Math.min(...sinces), lagMs);
}

/** Removes the follower from the ISRs in which it has lagged for too long (Partition.maybeShrinkIsr). */
export function dropSlowFollower(turn: Turn, brokerId: number): void {
  const lagMs = brokerConfigMs(turn, turn.node(brokerId), 'replica.lag.time.max.ms');
  const write = turn.controller.partitions.isrWriter(turn);
  for (const { partition, sinceMs } of laggingPartitions(turn, brokerId)) {
    if (nextLookMs(sinceMs, lagMs) <= turn.nowMs)
      write(
        partition,
        orderedIsr(
          turn,
          partition.isr.filter((id) => id !== brokerId),
        ),
      );
  }
}

/** Leaders check the lag after every half of the allowed time. */
function nextLookMs(sinceMs: number, lagMs: number): number {
  const periodMs = Math.max(1, Math.floor(lagMs / 2));
  return Math.ceil((sinceMs + lagMs) / periodMs) * periodMs;
}

/**
 * Partitions in whose ISR the follower lacks records, and since when. It is the time of the first missing record or of
 * the fault, whichever is later.
 */
function laggingPartitions(
  view: ClusterView,
  brokerId: number,
): { readonly partition: Partition; readonly sinceMs: number }[] {
  return view.partitionsWithLogsOn(brokerId).flatMap((partition) => {
    if (partition.leader === brokerId || !partition.isr.includes(brokerId) || !isServed(view, partition)) return [];
    // A leader that cannot reach its controller cannot change the ISR.
    if (view.node(partition.leader)?.controllerCutSinceMs !== undefined) return [];
    const faultMs = faultSinceMs(view, brokerId, partition.leader);
    if (faultMs === undefined) return [];
    const logs = view.replicaLogs(partition);
    const leader = logs.get(partition.leader);
    if (!leader) return [];
    const from = commonEndOffset(leader, logs.get(brokerId) ?? emptyLog(brokerId));
    for (const batch of batchesOf(view, partition, leader, from))
      return [{ partition, sinceMs: Math.max(faultMs, batch.maxTimestampMs) }];
    return [];
  });
}

/** The time (ms) since which a fault has kept a follower from fetching from its leader; undefined if there is none. */
function faultSinceMs(view: ClusterView, follower: number, leader: number): number | undefined {
  const slowMs = view.faultSinceMs('slow-follower', String(follower));
  const cutMs = unlinkedSinceMs(view, follower, leader);
  return slowMs === undefined || cutMs === undefined ? (slowMs ?? cutMs) : Math.min(slowMs, cutMs);
}
