import { stackTraceText } from '../../../base/jvm/exception';
import { type Failure, failure } from '../../../base/protocol/errors';
import type { ProducerState, TransactionState } from '../../../base/protocol/messages/transactions';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';
import type { CallOptions } from '../adminSettings';
import { logWithPrefix } from '../bootstrap';
import { CallFailed } from '../callFailures';
import { exceptionOf } from '../exceptions';
import { askCoordinator } from './coordinators';
import { askEachBroker } from './everyBroker';
import { askLeadersWithRetries, type LeaderAnswer, messageOf } from './leaders';
import { describeNodes } from './topics';

export interface ListedTransaction {
  readonly transactionalId: string;
  readonly coordinator: number;
  readonly producerId: number;
  readonly state: string;
}

/** Selects the transactions of a list (org.apache.kafka.clients.admin.ListTransactionsOptions). */
export interface ListTransactionsFilter {
  readonly producerIds?: readonly number[];
  /** Only transactions that have been open for longer than this, ms. Undefined or negative: all. */
  readonly durationMs?: number;
}

/** A transaction to abort on one partition (org.apache.kafka.clients.admin.AbortTransactionSpec). */
export interface AbortTransactionSpec extends TopicPartition {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly coordinatorEpoch: number;
}

/**
 * Admin.listTransactions. Each broker returns the transactions that it coordinates. If one does not answer, the whole
 * list fails.
 * @throws CallFailed
 */
export function* listTransactions(
  admin: AdminClient,
  { producerIds = [], durationMs = -1 }: ListTransactionsFilter = {},
): Waiting<readonly ListedTransaction[]> {
  const request = { stateFilters: [], producerIdFilters: producerIds, durationFilter: durationMs };
  // Since Kafka 4.3, the whole list fails if a broker leaves the cluster during the call.
  const answers = yield* askEachBroker(admin, yield* describeNodes(admin, 'listTransactions'), (options) =>
    admin.call('listTransactions', 'ListTransactions', request, { ...options, failsIfBrokerLeft: true }),
  );
  return answers.flatMap(({ broker, result }) => {
    if (!result.ok) throw new CallFailed(result.error);
    return result.value.transactionStates.map(({ transactionalId, producerId, transactionState }) => ({
      transactionalId,
      coordinator: broker.nodeId,
      producerId,
      state: transactionState,
    }));
  });
}

/**
 * Admin.describeTransactions of one id, with its coordinator's id. Returns the transaction or the error.
 * @throws CallFailed
 */
export function* describeTransaction(
  admin: AdminClient,
  transactionalId: string,
): Waiting<(Omit<TransactionState, 'errorCode'> & { readonly coordinator: number }) | Failure> {
  const request = { transactionalIds: [transactionalId] };
  return yield* askCoordinator(admin, 'describeTransactions', 'transaction', transactionalId, function* (options) {
    const [state] = (yield* admin.call('describeTransactions', 'DescribeTransactions', request, options))
      .transactionStates;
    if (state?.errorCode !== 'NONE') return failure(state?.errorCode ?? 'UNKNOWN_SERVER_ERROR');
    const { errorCode: _none, ...description } = state;
    return { ...description, coordinator: options.nodeId };
  });
}

/**
 * Admin.describeProducers of one partition, from its leader or the given broker. Returns the producers or the error.
 * @throws CallFailed
 */
export function* describeProducers(
  admin: AdminClient,
  topicPartition: TopicPartition,
  brokerId?: number,
): Waiting<readonly ProducerState[] | Failure> {
  const ask = function* (options: CallOptions) {
    const topics = [{ name: topicPartition.topic, partitionIndexes: [topicPartition.partition] }];
    const response = yield* admin.call('describeProducers', 'DescribeProducers', { topics }, options);
    return response.topics.flatMap(({ partitions }) => partitions);
  };
  const [answer]: readonly LeaderAnswer<{ activeProducers: readonly ProducerState[] }>[] =
    brokerId === undefined
      ? yield* askLeadersWithRetries(admin, 'describeProducers', [topicPartition], ask)
      : yield* ask({ nodeId: brokerId });
  if (answer?.errorCode === 'NONE' && answer.activeProducers) return answer.activeProducers;
  if (brokerId === undefined || answer!.errorCode !== 'NOT_LEADER_OR_FOLLOWER')
    return failure(answer!.errorCode, messageOf(answer!));
  const name = `${topicPartition.topic}-${topicPartition.partition}`;
  logNoReplica(admin, name, brokerId);
  return failure(
    answer!.errorCode,
    `Failed to describe active producers for partition ${name} on brokerId ${brokerId}`,
  );
}

/** Logs that the given broker has no replica of the partition (DescribeProducersHandler.handlePartitionError). */
function logNoReplica({ environment, identity }: AdminClient, partitionName: string, brokerId: number): void {
  const message =
    `Not leader error in \`DescribeProducers\` response for partition ${partitionName} ` +
    `for brokerId ${brokerId} set in options`;
  const logger = 'org.apache.kafka.clients.admin.internals.DescribeProducersHandler';
  logWithPrefix(identity, 'ERROR', message, logger);
  environment.log(stackTraceText(exceptionOf(failure('NOT_LEADER_OR_FOLLOWER'))));
}

/**
 * Admin.abortTransaction: the partition's leader writes an abort marker. On success the result has the error code NONE.
 * @throws CallFailed
 */
export function* abortTransaction(admin: AdminClient, spec: AbortTransactionSpec): Waiting<Failure> {
  const [answer] = yield* askLeadersWithRetries(admin, 'abortTransaction', [spec], function* (options) {
    const { topic, partition, producerId, producerEpoch, coordinatorEpoch } = spec;
    const topics = [{ name: topic, partitionIndexes: [partition] }];
    // `transactionResult` is false for an abort, and true for a commit.
    const marker = { producerId, producerEpoch, coordinatorEpoch, transactionResult: false, topics };
    const response = yield* admin.call('abortTransaction', 'WriteTxnMarkers', { markers: [marker] }, options);
    return response.markers.flatMap((written) => written.topics.flatMap(({ partitions }) => partitions));
  });
  return failure(answer!.errorCode, messageOf(answer!));
}

/**
 * Admin.fenceProducers of one id. The client sends InitProducerId like a new producer. That fences the old producer and
 * aborts its open transaction. On success the result has the error code NONE.
 * @throws CallFailed
 */
export function* fenceProducer(
  admin: AdminClient,
  transactionalId: string,
  transactionTimeoutMs: number,
): Waiting<Failure> {
  const request = { transactionalId, transactionTimeoutMs };
  return yield* askCoordinator(admin, 'fenceProducers', 'transaction', transactionalId, function* (options) {
    return failure((yield* admin.call('fenceProducers', 'InitProducerId', request, options)).errorCode);
  });
}
