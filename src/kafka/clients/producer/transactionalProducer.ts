import type { JavaException } from '../../../base/jvm/exception';
import { type Failure, failure } from '../../../base/protocol/errors';
import type { ProducerIdentity } from '../../../base/protocol/fields';
import type { ApiName, Request, Response } from '../../../base/protocol/messages';
import { err, ok, type Result } from '../../../base/result';
import type { Waiting } from '../../../base/waiting';
import type { ConnectedNode } from '../clusterMetadata';
import { exceptionOf, timeoutException } from '../exceptions';
import { RetryDeadline } from '../retryDeadline';
import { clientVersions } from '../versions';
import type { ProducerClient } from './producerClient';

const transactionAborted: JavaException = {
  exception: 'org.apache.kafka.common.errors.TransactionAbortedException',
  message: 'Failing batch since transaction was aborted',
};

const retriableErrors: ReadonlySet<string> = new Set([
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'CONCURRENT_TRANSACTIONS',
  'NOT_COORDINATOR',
]);
const kafkaException = 'org.apache.kafka.common.KafkaException';
/** After these errors the producer cannot know whether the leader has the batch, so it needs a new epoch. */
const epochBumpErrors = /\.(OutOfOrderSequence|UnknownProducerId|Timeout)Exception$/;

/**
 * The transactional part of a producer (org.apache.kafka.clients.producer.internals.TransactionManager). `init` and
 * `end` return their exception, or undefined if they succeed.
 */
export class TransactionalProducer {
  private identity: ProducerIdentity | undefined;
  private coordinator: ConnectedNode | undefined;
  private readonly addedPartitions = new Set<string>();
  /** The error of a failed write in the open transaction. If it is set, the transaction can only be aborted. */
  private failure: JavaException | undefined;

  constructor(
    private readonly producer: ProducerClient,
    private readonly transactionalId: string,
  ) {}

  /** The producer id and epoch; undefined before `init`. */
  get producerIdentity(): ProducerIdentity | undefined {
    return this.identity;
  }

  /** KafkaProducer.initTransactions. Pass the `previous` id and epoch to continue after an error (KIP-360). */
  *init(previous?: ProducerIdentity): Waiting<JavaException | undefined> {
    const { transactionalId } = this;
    const { transactionTimeoutMs } = this.producer.settings;
    const request = { transactionalId, transactionTimeoutMs, ...previous };
    const answer = yield* this.askWithRetries(
      'InitProducerId',
      request,
      /* stepName */ 'InitProducerId',
      ({ errorCode }) => errorCode,
    );
    if (!answer.ok) return answer.error;
    const { producerId = -1, producerEpoch } = answer.value;
    this.useIdentity({ producerId, producerEpoch });
    return undefined;
  }

  /** Continues with the id and epoch of an earlier producer, without InitProducerId. */
  resumeAs(identity: ProducerIdentity): void {
    this.useIdentity(identity);
  }

  /** commitTransaction and abortTransaction. A commit first sends all waiting records, an abort drops them. */
  *end(outcome: 'commit' | 'abort'): Waiting<JavaException | undefined> {
    if (outcome === 'commit') yield* this.producer.flush();
    else this.producer.discard(this.failure ?? transactionAborted);
    if (outcome === 'commit' && this.failure)
      return {
        exception: kafkaException,
        message: `Cannot execute transactional method because we are in an error state`,
        cause: this.failure,
      };
    const needsNewEpoch = this.failure !== undefined && epochBumpErrors.test(this.failure.exception);
    this.failure = undefined;
    if (this.addedPartitions.size === 0 || !this.identity) return undefined;
    const { transactionalId, identity } = this;
    const request = { transactionalId, ...identity, committed: outcome === 'commit' };
    const answer = yield* this.askWithRetries(
      'EndTxn',
      request,
      `EndTxn(${outcome === 'commit'})`,
      ({ errorCode }) => errorCode,
    );
    if (!answer.ok) return answer.error;
    // Before transaction version 2 (KIP-890) the response has no producer id, and the identity does not change.
    const { producerId = -1, producerEpoch = -1 } = answer.value;
    if (needsNewEpoch && producerId < 0) return yield* this.init(identity);
    this.useIdentity(producerId < 0 ? identity : { producerId, producerEpoch });
    return undefined;
  }

  private useIdentity(identity: ProducerIdentity): void {
    const isNewEpoch =
      identity.producerEpoch !== this.identity?.producerEpoch || identity.producerId !== this.identity.producerId;
    this.identity = identity;
    this.addedPartitions.clear();
    const addPartition = (topic: string, partition: number) => this.addPartition(topic, partition);
    const onFailure = (thrown: JavaException) => {
      this.failure ??= thrown;
    };
    this.producer.useTransaction({ ...identity, addPartition, onFailure }, isNewEpoch);
  }

  private *addPartition(topic: string, partition: number): Waiting<JavaException | undefined> {
    const partitionName = `${topic}-${partition}`;
    if (this.addedPartitions.has(partitionName) || !this.identity) return undefined;
    const { producerId, producerEpoch } = this.identity;
    const transaction = {
      transactionalId: this.transactionalId,
      producerId,
      producerEpoch,
      topics: [{ name: topic, partitions: [partition] }],
    };
    const answer = yield* this.askWithRetries(
      'AddPartitionsToTxn',
      { transactions: [transaction] },
      /* stepName */ 'AddPartitionsToTxn',
      ({ resultsByTransaction: [result] }) => result?.topicResults[0]?.resultsByPartition[0]?.partitionErrorCode,
    );
    if (!answer.ok) {
      this.failure = answer.error;
      return answer.error;
    }
    this.addedPartitions.add(partitionName);
    return undefined;
  }

  /**
   * Sends a request to the coordinator. Retries for at most max.block.ms while the coordinator is not ready.
   * @param stepName the request's name in the timeout message
   */
  private *askWithRetries<A extends ApiName>(
    apiKey: A,
    request: Request<A>,
    stepName: string,
    errorOf: (response: Response<A>) => Failure['errorCode'] | undefined,
  ): Waiting<Result<Response<A>, JavaException>> {
    const { environment, settings } = this.producer;
    const deadline = new RetryDeadline(environment.clock, settings.maxBlockMs);
    for (;;) {
      const sinceMs = environment.clock.nowMs;
      const answer = yield* this.ask(apiKey, request);
      const errorCode = answer ? (errorOf(answer) ?? 'NONE') : 'COORDINATOR_NOT_AVAILABLE';
      if (answer && errorCode === 'NONE') return ok(answer);
      if (!retriableErrors.has(errorCode)) return err(exceptionOf(failure(errorCode)));
      this.coordinator = undefined;
      yield* deadline.pauseIfTimedOut(sinceMs);
      const hasTimeToRetry = yield* deadline.waitForNextAttempt(settings.retryBackoffMs);
      if (hasTimeToRetry) continue;
      const { transactionTimeout } = clientVersions[environment.profile.toolVersion];
      return err(timeoutException(transactionTimeout(settings.maxBlockMs, stepName)));
    }
  }

  /** Undefined if no coordinator answers. */
  private *ask<A extends ApiName>(apiKey: A, request: Request<A>): Waiting<Response<A> | undefined> {
    this.coordinator ??= yield* this.findCoordinator();
    if (!this.coordinator) return undefined;
    const { cluster } = this.producer.metadata;
    const { requestTimeoutMs } = this.producer.settings;
    return (yield* cluster.sendAndWait(this.coordinator.connection, apiKey, request, requestTimeoutMs)).value;
  }

  private *findCoordinator(): Waiting<ConnectedNode | undefined> {
    const { cluster } = this.producer.metadata;
    const { requestTimeoutMs } = this.producer.settings;
    const connection = yield* cluster.connectToAnyNode();
    if (!connection) return undefined;
    const request = { keyType: 'transaction', coordinatorKeys: [this.transactionalId] } as const;
    const [found] =
      (yield* cluster.sendAndWait(connection, 'FindCoordinator', request, requestTimeoutMs)).value?.coordinators ?? [];
    if (found?.errorCode !== 'NONE') return undefined;
    const coordinatorConnection = cluster.connectToCoordinator(found);
    return coordinatorConnection && { nodeId: found.nodeId, connection: coordinatorConnection };
  }
}
