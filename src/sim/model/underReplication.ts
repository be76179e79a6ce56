import type { Partition } from './cluster';

/**
 * As in `kafka-topics --under-replicated-partitions`. A replica that a reassignment adds does not count yet, and a
 * partition without a leader counts only if its ISR is too small.
 */
export function isUnderReplicated(partition: Pick<Partition, 'replicas' | 'isr' | 'addingReplicas'>): boolean {
  return partition.isr.length < partition.replicas.length - partition.addingReplicas.length;
}
