import { rememberedProducer } from '../log/producerChecks';
import type { Partition } from '../model/cluster';
import { brokerConfig } from '../model/effectiveConfig';
import type { ClusterView, Turn } from '../model/turn';
import { type ErrorCode, type Failure, failure } from '../protocol/errors';
import type { ProducerIdentity } from '../protocol/fields';
import { coordinatorOf } from './internalTopics';
import { addPartitions, verifyPartitions } from './producerRequests';
import { transactionVersion } from './transactionLog';
import { AfterReplication, isFailure } from './transactionStates';

/**
 * What a client's API version allows in transactions (KIP-890). `is-added`: the leader itself adds the partition to the
 * transaction. Otherwise the leader only asks the coordinator whether the partition belongs to it. `earlier` clients do
 * not know TRANSACTION_ABORTABLE.
 */
export type JoiningClient = 'is-added' | 'knows-abortable' | 'earlier';

/**
 * Before a transactional write, the leader checks that the partition belongs to the producer's transaction
 * (ReplicaManager.maybeSendPartitionsToTransactionCoordinator). Releases before KIP-890 do not check it. Returns why
 * the producer may not write.
 */
export function joinTransaction(
  turn: Turn,
  transactionalId: string,
  producer: ProducerIdentity,
  partition: Partition,
  client: JoiningClient,
): Failure | undefined {
  const adds = client === 'is-added' && transactionVersion(turn) >= 2;
  const isAsked = isVerified(turn, partition.leader) || adds;
  if (!isAsked) return undefined;
  const known = rememberedProducer(turn, partition, producer.producerId);
  if (known && producer.producerEpoch < known.producerEpoch) return failure('INVALID_PRODUCER_EPOCH');
  if (known?.isInTransaction && known.producerEpoch === producer.producerEpoch) return undefined;
  const coordinator = coordinatorOf(turn, 'transaction', transactionalId);
  if (!coordinator) return asWritersKnowIt('COORDINATOR_NOT_AVAILABLE', client);
  const { leader } = coordinator;
  const outcome = adds
    ? addPartitions(turn, leader, transactionalId, producer, [partition], 2)
    : verifyPartitions(turn, leader, transactionalId, producer, [partition])[0];
  // The producer must retry, because the coordinator's replicas have not confirmed the partition yet.
  if (outcome instanceof AfterReplication) return asWritersKnowIt('COORDINATOR_NOT_AVAILABLE', client);
  return isFailure(outcome) ? asWritersKnowIt(outcome.errorCode, client) : undefined;
}

/**
 * Converts errors to those that producers expect of a write (AddPartitionsToTxnManager,
 * ReplicaManager.handleProduceAppend).
 */
function asWritersKnowIt(errorCode: ErrorCode, client: JoiningClient): Failure {
  const unverified = `Unable to verify the partition has been added to the transaction. Underlying error: ${errorCode}`;
  switch (errorCode) {
    case 'PRODUCER_FENCED':
      return failure('INVALID_PRODUCER_EPOCH');
    case 'TRANSACTION_ABORTABLE':
      return client === 'earlier'
        ? failure('INVALID_TXN_STATE', 'Partition was not added to the transaction')
        : failure(errorCode);
    case 'CONCURRENT_TRANSACTIONS':
      return client === 'is-added' ? failure(errorCode) : failure('NOT_ENOUGH_REPLICAS', unverified);
    case 'COORDINATOR_LOAD_IN_PROGRESS':
    case 'COORDINATOR_NOT_AVAILABLE':
    case 'NOT_COORDINATOR':
      return failure('NOT_ENOUGH_REPLICAS', unverified);
    default:
      return failure(errorCode);
  }
}

/** transaction.partition.verification.enable. Releases before KIP-890 do not have it. */
function isVerified(view: ClusterView, brokerId: number): boolean {
  const name = 'transaction.partition.verification.enable';
  return name in view.profile.defaults && brokerConfig(view, view.node(brokerId), name) === 'true';
}
