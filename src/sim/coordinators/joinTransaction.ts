import { type ErrorCode, type Failure, failure, isFailure } from '../../base/protocol/errors';
import type { ProducerIdentity } from '../../base/protocol/fields';
import { partitionText, type TopicPartition } from '../../base/protocol/topicPartition';
import { rememberedProducer } from '../log/producerChecks';
import type { Partition } from '../model/cluster';
import { brokerSetting } from '../model/effectiveConfig';
import { isLinked } from '../model/linkedNodes';
import type { ClusterView, Turn } from '../model/turn';
import { coordinatorPartitionOf } from './internalTopics';
import { addPartitions, verifyPartitions } from './producerRequests';
import { transactionVersion } from './transactionLog';
import { type Answer, mapAnswer, PendingResult } from './transactionStates';

/**
 * How much of KIP-890 a client's API version supports.
 * - `is-added`: the leader can add the partition to the transaction. The client then sends no AddPartitionsToTxn.
 * - `knows-abortable`: the leader only verifies that the partition is in the transaction.
 * - `earlier`: like `knows-abortable`, but the client does not know the error TRANSACTION_ABORTABLE.
 */
export type TransactionSupport = 'is-added' | 'knows-abortable' | 'earlier';

/** A producer's write to partitions of one leader. */
export interface TransactionalWrite {
  readonly transactionalId: string;
  readonly producer: ProducerIdentity;
  readonly partitions: readonly Partition[];
  readonly clientSupport: TransactionSupport;
}

/** Returns the error for a write to this partition, or undefined if the write is allowed. */
export type PartitionErrorLookup = (topicPartition: TopicPartition) => Failure | undefined;

/**
 * Before a transactional write, the leader checks that the partitions belong to the producer's transaction
 * (ReplicaManager.maybeSendPartitionsToTransactionCoordinator). Releases before KIP-890 do not check it. If the leader
 * adds the partitions, it waits until the coordinator's record of this change is replicated.
 */
export function ensureInTransaction(turn: Turn, write: TransactionalWrite): Answer<PartitionErrorLookup> {
  const { producer, partitions, clientSupport } = write;
  // The leader can add partitions only if the cluster's feature transaction.version is at least 2.
  const leaderAdds = clientSupport === 'is-added' && transactionVersion(turn) >= 2;
  const problems = new Map<string, Failure>();
  // The leader asks the coordinator, unless it already knows a transaction of this epoch or a newer producer epoch.
  const toVerify = partitions.filter((partition) => {
    if (!isVerificationEnabled(turn, partition.leader) && !leaderAdds) return false;
    const producerState = rememberedProducer(turn, partition, producer.producerId);
    if (!producerState || producer.producerEpoch > producerState.producerEpoch) return true;
    if (producer.producerEpoch === producerState.producerEpoch) return !producerState.isInTransaction;
    problems.set(partitionText(partition), failure('INVALID_PRODUCER_EPOCH'));
    return false;
  });
  const errorLookupFor = (outcome: PartitionErrors | Failure): PartitionErrorLookup => {
    for (const [index, partition] of toVerify.entries()) {
      const failed = isFailure(outcome) ? outcome : outcome[index];
      if (failed) problems.set(partitionText(partition), toProduceError(failed.errorCode, clientSupport));
    }
    // If the broker became leader of another partition while it waited, that partition was not checked.
    const checkedNames = new Set(partitions.map(partitionText));
    return (each) =>
      checkedNames.has(partitionText(each)) ? problems.get(partitionText(each)) : failure('NOT_LEADER_OR_FOLLOWER');
  };
  const request = { ...write, partitions: toVerify };
  const answer = toVerify.length === 0 ? [] : askCoordinator(turn, request, leaderAdds);
  if (!(answer instanceof PendingResult)) return errorLookupFor(answer);
  return new PendingResult(answer.isReady, answer.untilMs, (laterTurn) => errorLookupFor(answer.finish(laterTurn)));
}

/** The coordinator's error for each partition, in the order of the request. A missing entry means no error. */
type PartitionErrors = readonly (Failure | undefined)[];

function askCoordinator(turn: Turn, write: TransactionalWrite, leaderAdds: boolean): Answer<PartitionErrors> {
  const { transactionalId, producer, partitions } = write;
  const nodeId = coordinatorPartitionOf(turn, 'transaction', transactionalId)?.leader;
  if (nodeId === undefined) return failure('COORDINATOR_NOT_AVAILABLE');
  if (!isLinked(turn, partitions[0]!.leader, nodeId)) return failure('NETWORK_EXCEPTION');
  const topicPartitions = partitions.map(({ topic, partition }) => ({ topic, partition }));
  if (!leaderAdds) return verifyPartitions(turn, nodeId, transactionalId, producer, topicPartitions);
  const version = transactionVersion(turn);
  return mapAnswer(addPartitions(turn, nodeId, transactionalId, producer, topicPartitions, version), () => []);
}

/**
 * Converts the coordinator's error to an error for the Produce response (AddPartitionsToTxnManager,
 * ReplicaManager.handleProduceAppend).
 */
function toProduceError(errorCode: ErrorCode, clientSupport: TransactionSupport): Failure {
  const message = `Unable to verify the partition has been added to the transaction. Underlying error: ${errorCode}`;
  switch (errorCode) {
    case 'PRODUCER_FENCED':
      return failure('INVALID_PRODUCER_EPOCH');
    case 'TRANSACTION_ABORTABLE':
      return clientSupport === 'earlier'
        ? failure('INVALID_TXN_STATE', 'Partition was not added to the transaction')
        : failure(errorCode);
    case 'CONCURRENT_TRANSACTIONS':
      return clientSupport === 'is-added' ? failure(errorCode) : failure('NOT_ENOUGH_REPLICAS', message);
    case 'COORDINATOR_LOAD_IN_PROGRESS':
    case 'COORDINATOR_NOT_AVAILABLE':
    case 'NOT_COORDINATOR':
    case 'NETWORK_EXCEPTION':
      return failure('NOT_ENOUGH_REPLICAS', message);
    default:
      return failure(errorCode);
  }
}

/** transaction.partition.verification.enable. Releases before KIP-890 do not have it. */
function isVerificationEnabled(view: ClusterView, brokerId: number): boolean {
  const name = 'transaction.partition.verification.enable';
  return name in view.profile.defaults && brokerSetting(view, view.node(brokerId), name);
}
