/** When a leader accepts a write, and when it confirms the write to the producer. */

import { type Failure, failure } from '../../base/protocol/errors';
import type { Acks } from '../../base/protocol/fields';
import type { Partition } from '../model/cluster';
import type { ReplicaLog } from '../model/log';
import { isIsrTooSmall } from '../model/partitionHealth';
import { epochAt } from './lineage';

/**
 * The number of in-sync replicas that acks=all needs (Partition.effectiveMinIsr).
 * @param strictMinIsr the release has the rule of KIP-966: the number is at most the number of replicas
 */
export function minIsrForWrites(minInsyncReplicas: number, replicaCount: number, strictMinIsr: boolean): number {
  return strictMinIsr ? Math.min(minInsyncReplicas, replicaCount) : minInsyncReplicas;
}

/** A leader refuses a write with acks=all (-1) if the ISR is too small (Partition.appendRecordsToLeader). */
export function refusalBeforeAppend({ isr }: Pick<Partition, 'isr'>, acks: Acks, minIsr: number): Failure | undefined {
  return acks === -1 && isIsrTooSmall(isr, minIsr) ? failure('NOT_ENOUGH_REPLICAS') : undefined;
}

/** Records that a leader has appended. */
export interface AppendedWrite {
  /** The broker id of the leader that wrote them. */
  readonly leader: number;
  readonly leaderEpoch: number;
  /** Offset after the last record. */
  readonly endOffset: number;
}

/**
 * The state of a write with acks=all (DelayedProduce.tryComplete, Partition.checkEnoughReplicasReachOffset). The write
 * is `confirmed` once the leader's high watermark has passed its last record, unless the ISR is too small then. It
 * fails once the broker learns that it is no longer the leader. A new leader epoch alone does not make it fail.
 * @param partition as the broker that wrote the records knows it
 * @param log that broker's log
 */
export function confirmationOf(
  write: AppendedWrite,
  partition: Pick<Partition, 'leader' | 'isr'>,
  log: ReplicaLog | undefined,
  minIsr: number,
): 'waiting' | 'confirmed' | Failure {
  if (partition.leader !== write.leader || !log) return failure('NOT_LEADER_OR_FOLLOWER');
  // Another broker led in between, and this broker truncated the records before it became leader again.
  if (epochAt(log, write.endOffset - 1) !== write.leaderEpoch) return failure('NOT_LEADER_OR_FOLLOWER');
  if (log.highWatermark < write.endOffset) return 'waiting';
  return isIsrTooSmall(partition.isr, minIsr) ? failure('NOT_ENOUGH_REPLICAS_AFTER_APPEND') : 'confirmed';
}
