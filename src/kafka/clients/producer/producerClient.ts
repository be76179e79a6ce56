import type { JavaException } from '../../../base/jvm/exception';
import type { ProducerIdentity } from '../../../base/protocol/fields';
import { type Header, serializedSize } from '../../../base/protocol/recordFields';
import { err, ok, type Result } from '../../../base/result';
import type { Waiting } from '../../../base/waiting';
import { warnOfStaticBackoff } from '../backoff';
import { resolveBootstrap, setupTimeoutOf } from '../bootstrap';
import { ClusterMetadata } from '../clusterMetadata';
import { missingClassError, type Properties, readText } from '../configDef';
import { type ClientEnvironment, logNow } from '../environment';
import { missingLoginError } from '../login';
import { clientVersions } from '../versions';
import { BufferPool } from './bufferPool';
import { PartitionChooser } from './partitionChoice';
import { type PartitionLeader, ProducerMetadata } from './producerMetadata';
import { defaultBufferMemory, inFlightSetting, type ProducerSettings, readProducerSettings } from './producerSettings';
import { finishBatch, newBatch, type ReadyBatch, type SendCallback } from './readyBatch';
import { Sender } from './sender';

/** Java's Short.MAX_VALUE, because an epoch has 16 bits. */
const maxEpoch = 32767;
/** Kafka has a request in flight at a failover with 100 records per second, and hardly ever with 1. */
const busyRecordsPerSecond = 20;

/** A record to write. If `partition` is missing, the producer chooses one by the key or at random. */
export interface ProducerRecord {
  readonly topic: string;
  readonly partition?: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers?: readonly Header[];
  readonly timestampMs?: number | undefined;
}

interface OpenBatch extends ReadyBatch {
  readonly callbacks: SendCallback[];
}

/** A record that needs a new batch. */
interface FirstRecord {
  readonly record: ProducerRecord;
  readonly partition: number;
  /** The cluster time (ms) at which the producer got the record. */
  readonly firstRecordMs: number;
  readonly callback: SendCallback;
  readonly bytes: number;
}

interface BlockedRecord extends FirstRecord {
  /** The end of max.block.ms (`ClientClock.ownMs`). */
  readonly untilMs: number;
}

/** The open transaction that new records belong to. */
export interface Transaction extends ProducerIdentity {
  /** Called before each batch is sent. Adds the partition to the transaction, unless it was already added. */
  readonly addPartition: (topic: string, partition: number) => Waiting<JavaException | undefined>;
  /** Called for each record that could not be written. */
  readonly onFailure: (thrown: JavaException) => void;
}

/**
 * org.apache.kafka.clients.producer.KafkaProducer with its accumulator. Records wait in one batch for each partition. A
 * batch is sent when it is full, by `flush`, or by `poll`.
 */
export class ProducerClient {
  private readonly openBatches = new Map<string, OpenBatch>();
  private lastNamed: { readonly topic: string; readonly partition: number; readonly name: string } | undefined;
  private readonly partitioner: PartitionChooser;
  private readonly sender: Sender;
  private readonly buffer: BufferPool;
  /** The record that waits for room in the buffer. */
  private blocked: BlockedRecord | undefined;
  private identity: ProducerIdentity | undefined;
  private transaction: Transaction | undefined;
  /**
   * Whether `send` waits until a full batch is written, by moving the cluster's clock. If false, it waits only when
   * buffer.memory is used up, and the caller must call `poll` from time to time, like a real producer's thread.
   */
  isBlocking = true;
  private isPaced = false;

  private constructor(
    readonly environment: ClientEnvironment,
    readonly settings: ProducerSettings,
    readonly metadata: ProducerMetadata,
  ) {
    this.sender = new Sender(
      metadata,
      settings,
      () => this.ensureIdentity(),
      /* bumpEpoch */ () => (this.identity = this.identity && nextEpoch(this.identity)),
    );
    const isEndless = environment.hasOldEffect?.('producerBufferIsEndless');
    this.buffer = new BufferPool(isEndless ? { ...settings, bufferMemory: Infinity } : settings);
    this.partitioner = new PartitionChooser(environment, settings);
  }

  /** Creates a producer. Returns the exception if the settings are invalid or no bootstrap address is usable. */
  static create(environment: ClientEnvironment, properties: Properties): Result<ProducerClient, JavaException> {
    const read = readProducerSettings(properties, environment.profile.toolVersion);
    if (!read.ok) return read;
    const hasOneRequest =
      !properties.has(inFlightSetting) && environment.hasOldEffect?.('producerDefaultsToOneRequest');
    const settings = hasOneRequest ? { ...read.value, maxInFlight: 1 } : read.value;
    warnOfStaticBackoff(environment, properties);
    const warn = (message: string, logger: string) =>
      logNow(environment, 'WARN', message, `org.apache.kafka.clients.producer.${logger}`);
    if (settings.idempotenceWarning !== undefined) warn(settings.idempotenceWarning, 'ProducerConfig');
    const classError = missingClassError(properties, 'producer');
    if (classError) return err(classError);
    const list = readText(properties, 'bootstrap.servers') ?? '';
    const addresses = resolveBootstrap(environment, list, 'Failed to construct kafka producer');
    if (!addresses.ok) return addresses;
    const loginError = missingLoginError(environment, properties, addresses.value, 'producer');
    if (loginError) return err(loginError);
    const { clientId, transactionalId, maxBlockMs, requestTimeoutMs } = settings;
    const transactional = transactionalId === undefined ? '' : `, transactionalId=${transactionalId}`;
    const logPrefix = `[Producer clientId=${clientId}${transactional}] `;
    if (settings.raisesDeliveryTimeout) {
      const warning =
        'delivery.timeout.ms should be equal to or larger than linger.ms + request.timeout.ms. ' +
        `Setting it to ${settings.deliveryTimeoutMs}.`;
      warn(logPrefix + warning, 'KafkaProducer');
    }
    const setupTimeoutMs = setupTimeoutOf(properties);
    const cluster = new ClusterMetadata({
      environment,
      addresses: addresses.value,
      clientId,
      logPrefix,
      setupTimeoutMs,
    });
    return ok(new ProducerClient(environment, settings, new ProducerMetadata(cluster, maxBlockMs, requestTimeoutMs)));
  }

  /**
   * Adds a record to its partition's batch. The callback gets errors, now or after the batch was sent. Returns the
   * exception that KafkaProducer.send would throw.
   */
  *send(record: ProducerRecord, onCompletion: SendCallback): Waiting<JavaException | undefined> {
    const callback = this.transaction ? reportingFailuresTo(this.transaction, onCompletion) : onCompletion;
    const partitions =
      this.metadata.knownPartitionsOf(record.topic) ??
      (yield* this.metadata.partitionsOf(record.topic, this.isPaced ? 0 : this.settings.maxBlockMs));
    if (!partitions.ok) return void callback(partitions.error);
    const size = serializedSize(record.key, record.value, record.headers);
    const sizeError = this.sizeError(size);
    if (sizeError) return void callback(sizeError);
    const { keepsRecordsSentBeforeInit } = clientVersions[this.environment.profile.toolVersion];
    const noTransactionError = this.noTransactionError(record, partitions.value);
    // Some releases add the record to a batch before they throw `noTransactionError`.
    const bytes = this.buffer.batchBytes(size);
    const thrown = (keepsRecordsSentBeforeInit ? undefined : noTransactionError) ?? this.buffer.limitError(bytes);
    if (thrown) return thrown;
    const adding = this.add(record, partitions.value, callback, bytes);
    if (adding) yield* adding;
    return noTransactionError;
  }

  /**
   * A transactional producer must begin a transaction first (TransactionManager.maybeAddPartition,
   * failIfNotReadyForSend).
   */
  private noTransactionError(
    record: ProducerRecord,
    partitions: readonly PartitionLeader[],
  ): JavaException | undefined {
    if (this.settings.transactionalId === undefined || this.transaction) return undefined;
    const partitionName = `${record.topic}-${this.partitioner.choose(record, partitions)}`;
    const { sendBeforeInitMessage } = clientVersions[this.environment.profile.toolVersion];
    return { exception: 'java.lang.IllegalStateException', message: sendBeforeInitMessage(partitionName) };
  }

  /** KafkaProducer.ensureValidRecordSize */
  private sizeError(size: number): JavaException | undefined {
    const { maxRequestSize, bufferMemory } = this.settings;
    if (size <= Math.min(maxRequestSize, bufferMemory)) return undefined;
    const limit =
      size > maxRequestSize
        ? `${maxRequestSize}, which is the value of the max.request.size configuration.`
        : 'the total memory buffer you have configured with the buffer.memory configuration.';
    return {
      exception: 'org.apache.kafka.common.errors.RecordTooLargeException',
      message: `The message is ${size} bytes when serialized which is larger than ${limit}`,
    };
  }

  /** The next records belong to this transaction. With a new producer epoch, sequence numbers start at 0 again. */
  useTransaction(transaction: Transaction, isNewEpoch: boolean): void {
    this.transaction = transaction;
    this.identity = transaction;
    if (isNewEpoch) this.sender.resetSequences();
  }

  /** Sends all batches and waits for the answers. */
  *flush(): Waiting<void> {
    for (const [partitionName, batch] of this.openBatches) yield* this.sendBatch(partitionName, batch);
    yield* this.sender.finishAll();
    if (!this.blocked) return;
    this.retryBlocked();
    yield* this.flush();
  }

  /**
   * Sends the batches that have waited linger.ms, and handles responses.
   * @param respectsLinger false sends all batches
   * @returns whether nothing is left to do
   */
  *poll(respectsLinger = true): Waiting<boolean> {
    if (this.isPaced) yield* this.sender.runWithoutWaiting();
    this.retryBlocked();
    const { ownMs } = this.environment.clock;
    for (const [partitionName, batch] of this.openBatches) {
      // A batch takes further records while it waits behind another one.
      if (this.isPaced && this.sender.isBusy(partitionName)) continue;
      if (!respectsLinger || ownMs - batch.createdMs >= this.settings.lingerMs)
        yield* this.sendBatch(partitionName, batch);
    }
    yield* this.sender.runWithoutWaiting();
    return this.openBatches.size === 0 && this.sender.isIdle && !this.blocked;
  }

  /** From now on `send` never waits, because the caller waits in real time for metadata and for buffer.memory. */
  paceAt(recordsPerSecond: number): void {
    this.isPaced = true;
    this.sender.isAlwaysSending = recordsPerSecond >= busyRecordsPerSecond;
  }

  /** Whether the last record waits for room in the buffer. Then call `poll`, and not `send`. */
  get isBlocked(): boolean {
    return this.blocked !== undefined;
  }

  /** The time until linger.ms or max.block.ms ends for a record, ms. Infinity if no record waits for that. */
  get timeUntilDueMs(): number {
    const { ownMs } = this.environment.clock;
    let dueMs = this.blocked?.untilMs ?? Number.POSITIVE_INFINITY;
    for (const { createdMs } of this.openBatches.values()) {
      const lingerEndMs = createdMs + this.settings.lingerMs;
      if (this.settings.lingers && lingerEndMs > ownMs) dueMs = Math.min(dueMs, lingerEndMs);
    }
    return dueMs - ownMs;
  }

  /** The time until `poll` has work again if nothing in the cluster changes, ms. Infinity if all is done. */
  get timeUntilNextWorkMs(): number {
    const { ownMs } = this.environment.clock;
    const lingerEnds = [...this.openBatches.values()].map(
      ({ createdMs }) => createdMs + this.settings.lingerMs - ownMs,
    );
    return Math.max(1, Math.min(...lingerEnds, this.timeUntilDueMs, this.sender.timeUntilNextWorkMs()));
  }

  get isAwaitingAnswer(): boolean {
    return this.sender.isAwaitingAnswer;
  }

  /** Moves the clock and retries until no batch is in its retry backoff. */
  *waitForBackoff(): Waiting<void> {
    yield* this.sender.waitForBackoff();
  }

  /** Drops all unsent records. Their callbacks get this exception (RecordAccumulator.abortUndrainedBatches). */
  discard(thrown: JavaException): void {
    const openBatches = [...this.openBatches.values()];
    this.openBatches.clear();
    this.sender.discard(thrown);
    for (const batch of openBatches) finishBatch(batch, () => thrown);
  }

  /** Returns undefined if the record fits into an open batch. A generator for each record would slow down a load. */
  private add(
    record: ProducerRecord,
    partitions: readonly PartitionLeader[],
    callback: SendCallback,
    bytes: number,
  ): Waiting<void> | undefined {
    const { topic, key, value, headers } = record;
    const { nowMs } = this.environment.clock;
    const isOpen = (chosen: number) => this.openBatches.has(this.nameOf(topic, chosen));
    const partition = this.partitioner.choose(record, partitions, isOpen);
    const open = this.openBatches.get(this.nameOf(topic, partition));
    if (!open?.builder.add(record.timestampMs ?? nowMs, key, value, headers))
      return this.addToNewBatch({ record, partition, firstRecordMs: nowMs, callback, bytes }, partitions);
    open.callbacks.push(callback);
    return undefined;
  }

  /** The key in `openBatches`. Most records go where the last one went, and a map finds a used text much faster. */
  private nameOf(topic: string, partition: number): string {
    if (this.lastNamed?.topic !== topic || this.lastNamed.partition !== partition)
      this.lastNamed = { topic, partition, name: `${topic}-${partition}` };
    return this.lastNamed.name;
  }

  private *addToNewBatch(first: FirstRecord, partitions: readonly PartitionLeader[]): Waiting<void> {
    const { record, partition, callback, bytes } = first;
    const partitionName = this.nameOf(record.topic, partition);
    const full = this.openBatches.get(partitionName);
    if (full) {
      yield* this.sendBatch(partitionName, full);
      if (this.partitioner.isSticky(record)) {
        this.partitioner.switchPartition(record.topic); // The sticky partition changes when its batch is full.
        const adding = this.add(record, partitions, callback, bytes);
        return adding && (yield* adding);
      }
    }
    if (this.waitsForEachBatch || this.buffer.hasRoomFor(bytes)) this.openBatch(first);
    else yield* this.waitForRoom(first);
  }

  /** Then the default buffer never fills. A smaller one is the user's choice, and must be able to fill. */
  private get waitsForEachBatch(): boolean {
    return this.isBlocking && !this.isPaced && this.settings.bufferMemory >= defaultBufferMemory;
  }

  private openBatch({
    record: { topic, key, value, headers, timestampMs },
    partition,
    firstRecordMs,
    callback,
    bytes,
  }: FirstRecord): void {
    const builder = newBatch(this.settings.batchSize, this.settings.compression);
    builder.add(timestampMs ?? firstRecordMs, key, value, headers);
    this.buffer.reserve(bytes);
    const releaseAndCall: SendCallback = (thrown, written) => {
      this.buffer.release(bytes);
      callback(thrown, written);
    };
    const createdMs = this.environment.clock.ownMs;
    this.openBatches.set(this.nameOf(topic, partition), {
      topic,
      partition,
      builder,
      callbacks: [releaseAndCall],
      createdMs,
      firstRecordMs,
    });
  }

  /** A full buffer ends the linger time of all batches (RecordAccumulator.ready). A paced tool waits by itself. */
  private *waitForRoom(first: FirstRecord): Waiting<void> {
    const untilMs = this.environment.clock.ownMs + this.settings.maxBlockMs;
    for (const [partitionName, batch] of this.openBatches) yield* this.sendBatch(partitionName, batch);
    if (!this.isPaced) yield* this.sender.runUntil(() => this.buffer.hasRoomFor(first.bytes), untilMs);
    this.blocked = { ...first, untilMs };
    this.retryBlocked();
  }

  private retryBlocked(): void {
    const { blocked, buffer } = this;
    const { clock, profile } = this.environment;
    if (!blocked || (!buffer.hasRoomFor(blocked.bytes) && clock.ownMs < blocked.untilMs)) return;
    this.blocked = undefined;
    if (buffer.hasRoomFor(blocked.bytes)) this.openBatch(blocked);
    else blocked.callback(buffer.exhaustedError(blocked.bytes, profile.toolVersion));
  }

  private *sendBatch(partitionName: string, batch: OpenBatch): Waiting<void> {
    this.openBatches.delete(partitionName);
    const addError = this.transaction && (yield* this.transaction.addPartition(batch.topic, batch.partition));
    if (addError) return finishBatch(batch, () => addError);
    this.sender.add(batch);
    if (this.waitsForEachBatch && this.sender.unfinishedCount >= this.settings.maxInFlight)
      yield* this.sender.finishAll();
    else yield* this.sender.runWithoutWaiting();
  }

  /** The producer id and epoch; 'none' without idempotence; undefined if there is no id yet. Requests it if needed. */
  private *ensureIdentity(): Waiting<ProducerIdentity | 'none' | undefined> {
    if (this.settings.isIdempotent && this.settings.transactionalId === undefined)
      this.identity ??= yield* this.initProducerId();
    return this.settings.isIdempotent ? this.identity : 'none';
  }

  private *initProducerId(): Waiting<ProducerIdentity | undefined> {
    const { cluster } = this.metadata;
    const connection = yield* cluster.connectToAnyNode();
    const request = { transactionalId: null, transactionTimeoutMs: -1 };
    const answer =
      connection &&
      (yield* cluster.sendAndWait(connection, 'InitProducerId', request, this.settings.requestTimeoutMs)).value;
    return answer?.errorCode === 'NONE'
      ? { producerId: answer.producerId ?? -1, producerEpoch: answer.producerEpoch }
      : undefined;
  }
}

function reportingFailuresTo(transaction: Transaction, onCompletion: SendCallback): SendCallback {
  return (thrown, written) => {
    if (thrown) transaction.onFailure(thrown);
    onCompletion(thrown, written);
  };
}

/**
 * The same producer id with the next epoch (TransactionManager.bumpIdempotentProducerEpoch). Undefined if the epoch is
 * already `maxEpoch`. The producer then needs a new id.
 */
function nextEpoch({ producerId, producerEpoch }: ProducerIdentity): ProducerIdentity | undefined {
  return producerEpoch === maxEpoch ? undefined : { producerId, producerEpoch: producerEpoch + 1 };
}
