import { rememberedProducer } from '../log/producerChecks';
import type { Partition } from '../model/cluster';
import { brokerConfig } from '../model/effectiveConfig';
import { isLinked } from '../model/linkedNodes';
import type { ClusterView, Turn } from '../model/turn';
import { type ErrorCode, type Failure, failure } from '../protocol/errors';
import type { ProducerIdentity } from '../protocol/fields';
import { partitionText, type TopicPartition } from '../protocol/topicPartition';
import { coordinatorOf } from './internalTopics';
import { addPartitions, verifyPartitions } from './producerRequests';
import { transactionVersion } from './transactionLog';
import { AfterReplication, type Answer, followed, isFailure } from './transactionStates';

/**
 * What a client's API version allows in transactions (KIP-890). `is-added`: the leader itself adds the partition to the
 * transaction. Otherwise the leader only asks the coordinator whether the partition belongs to it. `earlier` clients do
 * not know TRANSACTION_ABORTABLE.
 */
export type JoiningClient = 'is-added' | 'knows-abortable' | 'earlier';

/** A producer's write to partitions of one leader. */
export interface TransactionalWrite {
  readonly transactionalId: string;
  readonly producer: ProducerIdentity;
  readonly partitions: readonly Partition[];
  readonly client: JoiningClient;
}

/** Why the producer may not write to a partition; undefined if it may. */
export type JoinProblems = (place: TopicPartition) => Failure | undefined;

/**
 * Before a transactional write, the leader checks that the partitions belong to the producer's transaction
 * (ReplicaManager.maybeSendPartitionsToTransactionCoordinator). Releases before KIP-890 do not check it. If the leader
 * adds the partitions, it waits until the coordinator's replicas have them.
 */
export function joinTransaction(turn: Turn, write: TransactionalWrite): Answer<JoinProblems> {
  const { producer, partitions, client } = write;
  const adds = client === 'is-added' && transactionVersion(turn) >= 2;
  const problems = new Map<string, Failure>();
  const unknown = partitions.filter((partition) => {
    if (!isVerified(turn, partition.leader) && !adds) return false;
    const known = rememberedProducer(turn, partition, producer.producerId);
    if (!known || producer.producerEpoch > known.producerEpoch) return true;
    if (producer.producerEpoch === known.producerEpoch) return !known.isInTransaction;
    problems.set(partitionText(partition), failure('INVALID_PRODUCER_EPOCH'));
    return false;
  });
  const problemsAfter = (outcome: Verdicts | Failure): JoinProblems => {
    for (const [index, partition] of unknown.entries()) {
      const failed = isFailure(outcome) ? outcome : outcome[index];
      if (failed) problems.set(partitionText(partition), asWritersKnowIt(failed.errorCode, client));
    }
    // A broker that became leader while it waited has not asked about that partition.
    const led = new Set(partitions.map(partitionText));
    return (place) =>
      led.has(partitionText(place)) ? problems.get(partitionText(place)) : failure('NOT_LEADER_OR_FOLLOWER');
  };
  const asked = { ...write, partitions: unknown };
  const answer = unknown.length === 0 ? [] : askCoordinator(turn, asked, adds);
  if (!(answer instanceof AfterReplication)) return problemsAfter(answer);
  return new AfterReplication(answer.isReady, answer.untilMs, (later) => problemsAfter(answer.finish(later)));
}

/** The coordinator's error for each partition. */
type Verdicts = readonly (Failure | undefined)[];

function askCoordinator(turn: Turn, write: TransactionalWrite, adds: boolean): Answer<Verdicts> {
  const { transactionalId, producer, partitions } = write;
  const nodeId = coordinatorOf(turn, 'transaction', transactionalId)?.leader;
  if (nodeId === undefined) return failure('COORDINATOR_NOT_AVAILABLE');
  if (!isLinked(turn, partitions[0]!.leader, nodeId)) return failure('NETWORK_EXCEPTION');
  const places = partitions.map(({ topic, partition }) => ({ topic, partition }));
  if (!adds) return verifyPartitions(turn, nodeId, transactionalId, producer, places);
  return followed(addPartitions(turn, nodeId, transactionalId, producer, places, 2), () => []);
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
    case 'NETWORK_EXCEPTION':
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
