import { noLeader, type Partition } from '../model/cluster';
import type { ClusterView, Turn } from '../model/turn';
import { type Failure, failure } from '../protocol/errors';
import { epochAt } from './lineage';
import { effectiveMinIsr } from './replication';

/** The position of records that a leader wrote. */
export interface WritePosition {
  readonly topicId: string;
  readonly partition: number;
  /** The broker id of the leader that wrote them. */
  readonly leader: number;
  /** The leader epoch in which the records were written. */
  readonly leaderEpoch: number;
  readonly baseOffset: number;
  /** Offset after the last record. */
  readonly endOffset: number;
}

/**
 * The state of a write with acks=all. It is `confirmed` once the high watermark of the leader that wrote it has passed
 * it (DelayedProduce.tryComplete, Partition.checkEnoughReplicasReachOffset). A new leader epoch alone changes nothing.
 */
export function confirmationOf(view: ClusterView, place: WritePosition): 'waiting' | 'confirmed' | Failure {
  const current = view.partitionById(place.topicId, place.partition);
  const partition = current && view.partitionKnownTo(place.leader, current);
  if (!partition) return failure('UNKNOWN_TOPIC_OR_PARTITION');
  return partition.leader === place.leader ? confirmationByLeader(view, partition, place) : notLeader;
}

const notLeader = failure('NOT_LEADER_OR_FOLLOWER');

function confirmationByLeader(view: ClusterView, partition: Partition, { leaderEpoch, endOffset }: WritePosition) {
  const log = partition.leader === noLeader ? undefined : view.replicaLogs(partition).get(partition.leader);
  // The broker was leader, lost the records to another leader, and is leader again.
  if (!log || epochAt(log, endOffset - 1) !== leaderEpoch) return notLeader;
  if (log.highWatermark < endOffset) return 'waiting';
  return partition.isr.length < effectiveMinIsr(view, partition)
    ? failure('NOT_ENOUGH_REPLICAS_AFTER_APPEND')
    : 'confirmed';
}

/** Stores that the client got the confirmation of its write. */
export function acknowledge(turn: Turn, { topicId, partition, leaderEpoch, baseOffset }: WritePosition): void {
  turn.emit({ type: 'AcknowledgeRecord', topicId, partitionId: partition, leaderEpoch, baseOffset });
}
