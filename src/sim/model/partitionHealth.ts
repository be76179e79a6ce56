import type { Partition } from './cluster';

// What a partition's leader and ISR say about its health. A word of Kafka's has Kafka's meaning.

type Placement = Pick<Partition, 'leader' | 'replicas' | 'isr' | 'addingReplicas'>;

/**
 * As in `kafka-topics --under-replicated-partitions`. A replica that a reassignment adds does not count yet, and a
 * partition without a leader counts only if its ISR is too small.
 */
export function isUnderReplicated(partition: Omit<Placement, 'leader'>): boolean {
  return partition.isr.length < partition.replicas.length - partition.addingReplicas.length;
}

/** Unlike `isUnderReplicated`, this includes a replica that a move adds. */
export function hasReplicaOutOfSync({ replicas, isr }: Pick<Placement, 'replicas' | 'isr'>): boolean {
  return isr.length < replicas.length;
}

/** Whether an ISR has fewer replicas than the minimum that acks=all needs. */
export function isIsrTooSmall(isr: readonly number[], minIsr: number): boolean {
  return isr.length < minIsr;
}

export interface PartitionHealth {
  readonly hasNoLeader: boolean;
  /** As in `kafka-topics --under-min-isr-partitions`, which includes every partition without a leader. */
  readonly isUnderMinIsr: boolean;
  /** It has a leader, and is under its minimum ISR. */
  readonly refusesWrites: boolean;
  readonly isUnderReplicated: boolean;
  /** A replica is out of sync, or the last one is down. */
  readonly lacksReplicas: boolean;
  /** Its first replica is in sync, but another one leads. */
  readonly awaitsPreferredLeader: boolean;
}

/** @param hasLeader the listed leader counts. Without a controller, a dead broker stays listed */
export function healthOf(placement: Placement, hasLeader: boolean, minIsr: number): PartitionHealth {
  const { leader, replicas, isr } = placement;
  const isUnderMinIsr = !hasLeader || isIsrTooSmall(isr, minIsr);
  return {
    hasNoLeader: !hasLeader,
    isUnderMinIsr,
    refusesWrites: hasLeader && isUnderMinIsr,
    isUnderReplicated: isUnderReplicated(placement),
    lacksReplicas: !hasLeader || hasReplicaOutOfSync(placement),
    awaitsPreferredLeader: hasLeader && leader !== replicas[0] && isr.includes(replicas[0]!),
  };
}
