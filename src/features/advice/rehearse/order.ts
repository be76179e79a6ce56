import { effectiveMinIsr } from '../../../sim/log/replication';
import { noLeader } from '../../../sim/model/cluster';
import type { ClusterView } from '../../../sim/model/turn';

/** A partition with replicas outside its ISR. */
interface ShrunkIsr {
  readonly isr: readonly number[];
  readonly outOfSync: readonly number[];
  readonly minIsr: number;
}

/**
 * Under-replicated partitions that have a leader, and whose ISR is at or below its minimum size. A restart can
 * interrupt them.
 */
export function shrunkPartitions(view: ClusterView): readonly ShrunkIsr[] {
  return view.topics().flatMap((topic) =>
    view.partitions(topic).flatMap((partition) => {
      const { leader, replicas, isr } = partition;
      if (leader === noLeader || isr.length === replicas.length) return [];
      const minIsr = effectiveMinIsr(view, partition);
      return isr.length > minIsr ? [] : [{ isr, outOfSync: replicas.filter((id) => !isr.includes(id)), minIsr }];
    }),
  );
}

/**
 * An order of restarts that interrupts few partitions. In the simulation, a lagging broker catches up and joins its
 * ISRs after a restart. So it should restart before the other replicas of those partitions. The active controller
 * restarts as late as possible, so that the controller role moves only once.
 *
 * Each step picks the broker whose restart does the least harm. A finished restart never shrinks an ISR, so this greedy
 * search finds an order without avoidable interruptions if one exists.
 */
export function safeOrder(
  shrunkIsrs: readonly ShrunkIsr[],
  brokers: readonly number[],
  controller: number,
): readonly number[] {
  const remaining = new Set(
    brokers.toSorted((one, other) => Number(one === controller) - Number(other === controller)),
  );
  const restarted = new Set<number>();
  while (remaining.size > 0) {
    const harm = new Map<number, number>();
    for (const { isr, outOfSync, minIsr } of shrunkIsrs) {
      const isrSize = isr.length + outOfSync.filter((id) => restarted.has(id)).length;
      // A stop makes the partition offline if the ISR size is 1, and blocks acks=all if the size is `minIsr`. The order
      // matters only in these two cases, and only if a lagging replica could restart first.
      if ((isrSize !== 1 && isrSize !== minIsr) || !outOfSync.some((id) => remaining.has(id))) continue;
      // One offline partition is worse than any number of partitions below min.insync.replicas.
      for (const id of isr) harm.set(id, (harm.get(id) ?? 0) + (isrSize === 1 ? shrunkIsrs.length : 1));
    }
    const next = [...remaining].reduce((best, id) => ((harm.get(id) ?? 0) < (harm.get(best) ?? 0) ? id : best));
    remaining.delete(next);
    restarted.add(next);
  }
  return [...restarted];
}
