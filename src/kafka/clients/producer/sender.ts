import type { JavaException } from '../../../base/jvm/exception';
import { compress } from '../../../base/protocol/compression';
import { type Failure, failure, noError } from '../../../base/protocol/errors';
import type { ProducerIdentity } from '../../../base/protocol/fields';
import type { Response } from '../../../base/protocol/messages';
import type { InFlight } from '../../../base/protocol/network';
import { encodeBatch } from '../../../base/protocol/recordBatch';
import type { BatchBuilder } from '../../../base/protocol/records';
import type { Waiting } from '../../../base/waiting';
import { maxDurationMs } from '../../../sim/model/time';
import { exponentialBackoffMs } from '../backoff';
import { type ClientContext, logWithPrefix } from '../bootstrap';
import type { ClusterMetadata } from '../clusterMetadata';
import { exceptionOf } from '../exceptions';
import { boundedPauseMs, RetryDeadline } from '../retryDeadline';
import { type ClientVersion, clientVersions } from '../versions';
import { countTimeout, type Delivery, expireBatch, requeueBehindSent, splitDelivery } from './delivery';
import type { ProducerMetadata } from './producerMetadata';
import type { ProducerSettings } from './producerSettings';
import { finishBatch, type ReadyBatch } from './readyBatch';
import {
  type BatchResult,
  disconnectError,
  exceptionByRecordIndex,
  retriableErrors,
  sequenceGapErrors,
  staleLeaderErrors,
} from './refusedBatch';

const senderLogger = 'org.apache.kafka.clients.producer.internals.Sender';

/**
 * org.apache.kafka.clients.producer.internals.Sender: sends the batches of each partition, `maxInFlight` at a time. A
 * batch is finished when it is written, cannot be retried, or expires.
 */
export class Sender {
  /** The next sequence number of each partition. The keys of both maps look like "orders-0". */
  private readonly sequences = new Map<string, number>();
  private readonly queues = new Map<string, Delivery[]>();
  // Requests with acks=0 that a frozen broker (SIGSTOP) has not read. The broker reads them when it resumes. If it dies
  // instead, the producer gets no error.
  private unreadRequests: InFlight<BatchResult>[] = [];
  /** The producer writes so often that a real one would have a request in flight whenever its leader goes away. */
  isAlwaysSending = false;

  /**
   * @param getIdentity returns the producer id and epoch; 'none' without idempotence; undefined if there is no id yet
   * @param bumpEpoch gives an idempotent producer its next epoch
   */
  constructor(
    private readonly metadata: ProducerMetadata,
    private readonly settings: ProducerSettings,
    private readonly getIdentity: () => Waiting<ProducerIdentity | 'none' | undefined>,
    private readonly bumpEpoch: () => void,
  ) {}

  /** After a new producer id or epoch, sequence numbers start at 0 again. */
  resetSequences(): void {
    this.sequences.clear();
  }

  get isIdle(): boolean {
    return this.queues.size === 0;
  }

  get unfinishedCount(): number {
    return [...this.queues.values()].reduce((sum, queue) => sum + queue.length, 0);
  }

  get isAwaitingAnswer(): boolean {
    return [...this.queues.values()].some(([first]) => first?.request !== undefined);
  }

  /** Whether a new batch of this partition would have to wait for earlier ones. */
  isBusy(queueKey: string): boolean {
    const queue = this.queues.get(queueKey);
    return queue !== undefined && (queue.length >= this.settings.maxInFlight || !queue.at(-1)!.request);
  }

  /** Adds a batch without sending it. */
  add(batch: ReadyBatch): void {
    const queueKey = `${batch.topic}-${batch.partition}`;
    const deadlineMs = batch.createdMs + this.settings.deliveryTimeoutMs;
    const delivery = { batch, deadlineMs, attempts: 0, notBeforeMs: 0 };
    const queue = this.queues.get(queueKey);
    if (queue) queue.push(delivery);
    else this.queues.set(queueKey, [delivery]);
  }

  /** Fails all unfinished batches with this exception. */
  discard(thrown: JavaException): void {
    const deliveries = [...this.queues.values()].flat();
    this.queues.clear();
    for (const { batch } of deliveries) finishBatch(batch, () => thrown);
  }

  /** Does everything that is possible now, without waiting. */
  *runWithoutWaiting(): Waiting<void> {
    if (this.unreadRequests.length > 0)
      yield* this.metadata.cluster.clientContext.environment.network.poll(this.unreadRequests, /* limitMs */ 0);
    this.unreadRequests = this.unreadRequests.filter(({ state }) => state === 'waiting');
    for (const [queueKey, queue] of this.queues) {
      while (queue[0]) {
        if (yield* this.tryComplete(queue[0])) queue.shift();
        else if (!requeueBehindSent(queue)) break;
      }
      if (queue.length === 0) this.queues.delete(queueKey);
      else yield* this.sendAhead(queue);
    }
  }

  /** Sends further batches while the first one waits for its answer. */
  private *sendAhead(queue: readonly Delivery[]): Waiting<void> {
    if (!queue[0]!.request) return;
    const { ownMs } = this.metadata.cluster.clientContext.environment.clock;
    for (const delivery of queue.slice(1, this.settings.maxInFlight))
      if (!delivery.request && (ownMs < delivery.notBeforeMs || !(yield* this.send(delivery)))) return;
  }

  /** Runs until all batches are finished. Waiting moves the clock. */
  *finishAll(): Waiting<void> {
    yield* this.runUntil(() => this.isIdle, Number.POSITIVE_INFINITY);
  }

  /** Runs until `isDone` is true, or until the time `untilMs` of `ClientClock.ownMs`. Waiting moves the clock. */
  *runUntil(isDone: () => boolean, untilMs: number): Waiting<void> {
    yield* this.runWithoutWaiting();
    if (isDone()) return;
    const { clock } = this.metadata.cluster.clientContext.environment;
    const deadline = new RetryDeadline(clock, maxDurationMs);
    while (!isDone() && clock.ownMs < untilMs) {
      yield* deadline.pauseUntilChange(Math.min(this.timeUntilNextWorkMs(), untilMs - clock.ownMs));
      yield* this.runWithoutWaiting();
    }
  }

  /** Moves the clock and retries until no batch is in its retry backoff. */
  *waitForBackoff(): Waiting<void> {
    const { clock } = this.metadata.cluster.clientContext.environment;
    for (let backoffMs = this.remainingBackoffMs(); backoffMs > 0; backoffMs = this.remainingBackoffMs()) {
      yield* clock.sleep(backoffMs);
      yield* this.runWithoutWaiting();
    }
  }

  private remainingBackoffMs(): number {
    const { ownMs } = this.metadata.cluster.clientContext.environment.clock;
    return Math.max(0, ...[...this.queues.values()].map(([first]) => first!.notBeforeMs - ownMs));
  }

  /** The time until there is work again if nothing in the cluster changes, ms. */
  timeUntilNextWorkMs(): number {
    const { ownMs } = this.metadata.cluster.clientContext.environment.clock;
    const next = [...this.queues.values()].map(([first]) => {
      const { request, notBeforeMs, deadlineMs } = first!;
      if (request) return Math.min(request.untilMs, deadlineMs);
      return notBeforeMs > ownMs ? notBeforeMs : deadlineMs;
    });
    return Math.max(1, Math.min(...next) - ownMs);
  }

  /** Handles a batch as far as possible now. Returns whether it is finished, written or not. */
  private *tryComplete(delivery: Delivery): Waiting<boolean> {
    const { clock, profile } = this.metadata.cluster.clientContext.environment;
    const isExpired = () => clock.ownMs >= delivery.deadlineMs;
    for (;;) {
      if (!delivery.request) {
        if (clock.ownMs < delivery.notBeforeMs) return false;
        if (delivery.neverFits || (delivery.lastFailure && isExpired())) return this.expire(delivery);
        if (!(yield* this.send(delivery))) return isExpired() && this.expire(delivery);
      }
      const { answer } = delivery.request!;
      const result = yield* this.outcomeOf(delivery);
      if (result === 'waiting') return isExpired() && this.expire(delivery);
      if (result === 'not-sent') continue;
      if (this.settings.acks === 0) answer.countAsSent?.();
      if (result.errorCode === 'NONE' || this.settings.acks === 0) {
        // With acks=0 the producer does not learn the offset, so it reports -1.
        finishBatch(delivery.batch, /* no error */ undefined, this.settings.acks === 0 ? -1 : result.baseOffset);
        return true;
      }
      if (result.errorCode === 'MESSAGE_TOO_LARGE' && delivery.batch.builder.recordCount > 1) {
        this.split(delivery, result);
        return true;
      }
      if (this.retryOrGiveUp(delivery, result)) {
        finishBatch(delivery.batch, exceptionByRecordIndex(result, profile.toolVersion));
        const { topic, partition } = delivery.batch;
        warnOfStaleMetadata(this.metadata.cluster.clientContext, result, `${topic}-${partition}`);
        return true;
      }
    }
  }

  /**
   * Fails a batch after delivery.timeout.ms, and returns true (finished). If the batch was sent, the leader's next
   * sequence number is unknown. So an idempotent producer begins a new epoch
   * (TransactionManager.maybeResolveSequences).
   */
  private expire(delivery: Delivery): true {
    const { isIdempotent, transactionalId } = this.settings;
    const { topic, partition } = delivery.batch;
    if (delivery.bytes && isIdempotent && transactionalId === undefined) this.startNewEpoch(`${topic}-${partition}`);
    expireBatch(this.metadata.cluster.clientContext.environment, delivery);
    return true;
  }

  /** Replaces a batch that was too large by its parts, which reuse its sequence numbers. */
  private split(delivery: Delivery, result: BatchResult): void {
    const { topic, partition, builder } = delivery.batch;
    const queueKey = `${topic}-${partition}`;
    const { cluster } = this.metadata;
    warnOfSplit(cluster, result, queueKey, this.settings.retries - delivery.attempts);
    const { halvesSplitBatches } = clientVersions[cluster.clientContext.environment.profile.toolVersion];
    const sequence = this.sequences.get(queueKey);
    if (sequence !== undefined) this.sequences.set(queueKey, sequence - builder.recordCount);
    // The batch itself is still first in the queue. The caller removes it.
    this.queues.get(queueKey)!.splice(1, 0, ...splitDelivery(delivery, this.settings.batchSize, halvesSplitBatches));
  }

  /** Sends a batch to its partition's leader. Returns false if there is no leader or no producer id yet. */
  private *send(delivery: Delivery): Waiting<boolean> {
    const { topic, partition, firstRecordMs } = delivery.batch;
    const { acks, requestTimeoutMs, transactionalId = null } = this.settings;
    const { cluster } = this.metadata;
    const leader = yield* this.metadata.leaderOf(topic, partition);
    // A retry sends the same bytes again, so it needs no producer id.
    const identity = leader && !delivery.bytes ? yield* this.getIdentity() : 'none';
    if (!leader || !identity) return false;
    delivery.bytes ??= this.encode(delivery.batch, identity === 'none' ? undefined : identity);
    const topicData = [
      { name: topic, ...this.metadata.idOf(topic), partitionData: [{ index: partition, records: delivery.bytes }] },
    ];
    const request = { transactionalId, acks, timeoutMs: requestTimeoutMs, topicData };
    const answer = yield* cluster.send(
      leader.connection,
      'Produce',
      request,
      requestTimeoutMs,
      batchResultOf,
      firstRecordMs,
    );
    const untilMs = cluster.clientContext.environment.clock.ownMs + requestTimeoutMs;
    delivery.request = { answer, leader, untilMs };
    return true;
  }

  /** The result of the sent batch. With `producerTimesOutFirst`, a late REQUEST_TIMED_OUT counts as no answer. */
  private *outcomeOf(delivery: Delivery): Waiting<BatchResult | 'waiting' | 'not-sent'> {
    const { topic, partition } = delivery.batch;
    const { answer, leader, untilMs } = delivery.request!;
    const { network, clock } = this.metadata.cluster.clientContext.environment;
    const endedBeforePoll = answer.state !== 'waiting';
    if (!endedBeforePoll) yield* network.poll([answer], /* limitMs */ 0);
    if (answer.state === 'waiting' && this.settings.acks === 0) {
      this.unreadRequests.push(answer);
      delete delivery.request;
      return noError;
    }
    if (answer.state === 'waiting' && clock.ownMs < untilMs) return 'waiting';
    delete delivery.request;
    const isTooLate =
      this.versions.producerTimesOutFirst && clock.ownMs >= untilMs && answer.value?.errorCode === 'REQUEST_TIMED_OUT';
    // The producer closes the connection after a timeout, which fails the later requests too.
    if (answer.state === 'waiting' || isTooLate)
      for (const later of this.queues.get(`${topic}-${partition}`)!)
        if (later.request?.leader.connection === leader.connection) later.request.untilMs = clock.ownMs;
    const result = (!isTooLate && answer.value) || disconnectError(this.versions, answer.state, leader.nodeId);
    // A broker's own REQUEST_TIMED_OUT is no reason to ask another one. But a request behind it times out on the
    // client.
    const delaysOthers = result.errorCode === 'REQUEST_TIMED_OUT' && this.unfinishedCount > 1;
    if (answer.state === 'waiting' || isTooLate || delaysOthers) this.metadata.noteTimeout(leader.nodeId);
    if (staleLeaderErrors.has(result.errorCode)) this.metadata.forgetLeader(topic, partition);
    const wasClosedBefore = endedBeforePoll && answer.state === 'disconnected';
    if (!wasClosedBefore) return result;
    // A real client notices a closed connection before it sends, so this is not an attempt.
    if (!this.isAlwaysSending) return (yield* this.metadata.cluster.connectTo(leader.nodeId)) ? result : 'not-sent';
    // A broker that stops gives up its leadership first, and refuses the requests in flight.
    const successor = yield* this.metadata.leaderOf(topic, partition);
    return successor && successor.nodeId !== leader.nodeId ? failure('NOT_LEADER_OR_FOLLOWER') : result;
  }

  /** Stores the error and the time of the next attempt. Returns true if the batch cannot be retried. */
  private retryOrGiveUp(delivery: Delivery, result: Failure): boolean {
    const { clock } = this.metadata.cluster.clientContext.environment;
    const { retries, retryBackoffMs, retryBackoffMaxMs, isIdempotent, transactionalId } = this.settings;
    const { topic, partition } = delivery.batch;
    const retriesLeft = retries - delivery.attempts - 1;
    const leftMs = delivery.deadlineMs - clock.ownMs;
    const hasGap = isIdempotent && transactionalId === undefined && sequenceGapErrors.has(result.errorCode);
    if ((!hasGap && !retriableErrors.has(result.errorCode)) || retriesLeft < 0 || leftMs <= 0) return true;
    if (hasGap) this.startNewEpoch(`${topic}-${partition}`);
    warnOfRetry(this.metadata.cluster, result, `${topic}-${partition}`, retriesLeft);
    delivery.attempts++;
    delivery.lastFailure = result;
    const backoffMs = exponentialBackoffMs(retryBackoffMs, retryBackoffMaxMs, delivery.attempts - 1);
    // The pause is at least `backoffMs`. After many attempts it grows further, up to `leftMs`.
    const pauseMs = boundedPauseMs(backoffMs, delivery.attempts, leftMs);
    delivery.notBeforeMs = clock.ownMs + Math.max(pauseMs, countTimeout(delivery, clock.ownMs));
    return false;
  }

  /** In a new epoch, sequence numbers begin at 0. So the partition's unfinished batches must be encoded again. */
  private startNewEpoch(queueKey: string): void {
    this.bumpEpoch();
    this.resetSequences();
    for (const delivery of this.queues.get(queueKey) ?? []) delete delivery.bytes;
  }

  private get versions(): ClientVersion {
    return clientVersions[this.metadata.cluster.clientContext.environment.profile.toolVersion];
  }

  private encode({ topic, partition, builder }: ReadyBatch, identity: ProducerIdentity | undefined): Uint8Array {
    const queueKey = `${topic}-${partition}`;
    const baseSequence = identity ? (this.sequences.get(queueKey) ?? 0) : -1;
    if (identity) this.sequences.set(queueKey, (baseSequence + builder.recordCount) % 2 ** 31);
    return encodeProducerBatch(builder, identity, baseSequence, this.settings);
  }
}

function batchResultOf({ responses }: Response<'Produce'>) {
  const { errorCode, errorMessage = null, recordErrors, baseOffset } = responses[0]!.partitionResponses[0]!;
  return { errorCode, errorMessage, baseOffset, ...(recordErrors && { recordErrors }) };
}

/**
 * Encodes a batch as its producer sends it. The leader sets the real base offset and leader epoch later.
 * @param identity undefined if the producer is not idempotent; then baseSequence is -1
 */
function encodeProducerBatch(
  builder: BatchBuilder,
  identity: ProducerIdentity | undefined,
  baseSequence: number,
  { transactionalId, compression }: Pick<ProducerSettings, 'transactionalId' | 'compression'>,
): Uint8Array {
  const { recordCount } = builder;
  return encodeBatch({
    baseOffset: 0,
    lastOffset: recordCount - 1,
    leaderEpoch: -1,
    compression,
    isTransactional: transactionalId !== undefined,
    isControl: false,
    baseTimestampMs: builder.baseTimestampMs,
    maxTimestampMs: builder.maxTimestampMs,
    producerId: identity?.producerId ?? -1,
    producerEpoch: identity?.producerEpoch ?? -1,
    baseSequence,
    recordCount,
    records: compress(compression, builder.records()),
  });
}

/**
 * Logs that the producer will retry a batch (Sender.completeBatch).
 * @param partitionName the partition, such as "t-0"
 * @param retriesLeft the number of remaining retries
 */
function warnOfRetry(
  { correlationId, clientContext: client }: ClusterMetadata,
  failed: Failure,
  partitionName: string,
  retriesLeft: number,
): void {
  const warn = (message: string) => logWithPrefix(client, 'WARN', message, senderLogger);
  const { errorCode, errorMessage } = failed;
  const details = errorMessage === null ? '' : `. Error Message: ${errorMessage}`;
  warn(
    `Got error produce response with correlation id ${correlationId} on topic-partition ${partitionName}, retrying ` +
      `(${retriesLeft} attempts left). Error: ${errorCode}${details}`,
  );
  warnOfStaleMetadata(client, failed, partitionName);
}

/** Logs a warning if the error shows that the metadata is stale. Kafka logs it after the last attempt too. */
function warnOfStaleMetadata(client: ClientContext, failed: Failure, partitionName: string): void {
  const warn = (message: string) => logWithPrefix(client, 'WARN', message, senderLogger);
  const { errorCode } = failed;
  if (errorCode === 'UNKNOWN_TOPIC_OR_PARTITION') {
    warn(
      `Received unknown topic or partition error in produce request on partition ${partitionName}. The ` +
        `topic-partition may not exist or the user may not have Describe access to it`,
    );
  } else if (['NOT_LEADER_OR_FOLLOWER', 'NETWORK_EXCEPTION', 'UNKNOWN_TOPIC_ID'].includes(errorCode)) {
    const { exception, message } = exceptionOf(failed);
    const { metadataErrorSuffix } = clientVersions[client.environment.profile.toolVersion];
    warn(
      `Received invalid metadata error in produce request on partition ${partitionName} due to ${exception}: ` +
        `${message}${metadataErrorSuffix} Going to request metadata update now`,
    );
  }
}

/** Like `warnOfRetry`, for a batch that is too large and will be split. A split does not use up a retry. */
function warnOfSplit(
  { correlationId, clientContext: client }: ClusterMetadata,
  { errorCode }: Failure,
  partitionName: string,
  retriesLeft: number,
): void {
  const message =
    `Got error produce response in correlation id ${correlationId} on topic-partition ${partitionName}, splitting ` +
    `and retrying (${retriesLeft} attempts left). Error: ${errorCode}`;
  logWithPrefix(client, 'WARN', message, senderLogger);
}
