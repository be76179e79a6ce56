import { type Failure, failure } from '../../base/protocol/errors';
import type { ClusterView, Turn } from '../model/turn';
import { type AppendedWrite, confirmationOf } from '../rules/writes';
import { effectiveMinIsr } from './replication';

// A write is *confirmed* when the in-sync replicas have it. The same code handles the writes of producers, offset
// commits, new generations of groups, transactions and their end markers.

/** The position of records that a leader wrote. */
export interface WritePosition extends AppendedWrite {
  readonly topicId: string;
  readonly partition: number;
  readonly baseOffset: number;
}

/** The state of a write with acks=all, as the broker that wrote it sees it now. */
export function writeStatus(view: ClusterView, position: WritePosition): 'waiting' | 'confirmed' | Failure {
  const current = view.partitionById(position.topicId, position.partition);
  // Use the leader's own metadata. If its link to the controller is cut, it may have missed an election.
  const partition = current && view.partitionKnownTo(position.leader, current);
  if (!partition) return failure('UNKNOWN_TOPIC_OR_PARTITION');
  const log = view.replicaLogs(partition).get(position.leader);
  return confirmationOf(position, partition, log, effectiveMinIsr(view, partition));
}

/** Stores in the history that the producer got a successful response for this write. */
export function storeAcknowledgement(turn: Turn, { topicId, partition, leaderEpoch, baseOffset }: WritePosition): void {
  turn.emit({ type: 'AcknowledgeRecord', topicId, partitionId: partition, leaderEpoch, baseOffset });
}
