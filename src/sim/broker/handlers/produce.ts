import { hasOldEffect } from '../../../base/oldEffects';
import { codecNumber } from '../../../base/protocol/compression';
import { type ErrorCode, type Failure, failure, isFailure, noError } from '../../../base/protocol/errors';
import { type Acks, zeroUuid } from '../../../base/protocol/fields';
import type { PartitionProduceResponse } from '../../../base/protocol/messages/records';
import type { RequestHeader } from '../../../base/protocol/network';
import { groupByTopic } from '../../../base/protocol/perTopic';
import { CorruptBatchError, decodeBatches, type RecordBatch } from '../../../base/protocol/recordBatch';
import { datedMs } from '../../../base/protocol/timestamp';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import type { PartitionErrorLookup, TransactionSupport } from '../../coordinators/joinTransaction';
import { transactionVersion } from '../../coordinators/transactionLog';
import { appendAndTruncate, appendBatch, type ProducedBatch } from '../../log/append';
import { storeAcknowledgement, type WritePosition } from '../../log/confirmation';
import { rememberedProducer } from '../../log/producerChecks';
import { leaderLog } from '../../log/read';
import type { RecordError } from '../../log/validate';
import { findPartition } from '../../model/findPartition';
import type { AppendNotes } from '../../model/records';
import { isInternalTopic } from '../../model/topicNames';
import type { Turn } from '../../model/turn';
import { answerWhenConfirmedByIsr } from '../delayedAnswer';
import type { BrokerConnection, Handler, Outcome } from '../handler';
import { partitionIfLeader } from '../localPartition';
import { storeDrop, storeRefusal } from '../refusedBatches';
import { type SentBatch, SentBatches } from '../sentBatches';
import { whenAddedToTransaction } from '../transactionAnswers';
import { noteUnreadWrite, replacedWhileFrozen } from '../wakingLeader';

/** The result for one partition of a request. */
interface WriteResult extends Failure {
  readonly topic: string;
  readonly partition: number;
  readonly baseOffset: number;
  readonly logAppendTimeMs?: number;
  readonly logStartOffset?: number;
  /** The position of the records, if in-sync replicas still have to fetch them. */
  readonly waiting?: WritePosition;
  readonly recordErrors?: readonly RecordError[];
}

/**
 * Produce (KafkaApis.handleProduceRequest, ReplicaManager.appendRecords, DelayedProduce). With acks=-1 (all) the answer
 * waits until the ISR has the records, at most timeoutMs.
 */
export const produceHandler: Handler<'Produce'> = {
  answeredBy: 'receiving-node', // The broker answers the request itself, and does not forward it to the controller.
  answer: (turn, { acks, timeoutMs, topicData, transactionalId = null }, call) => {
    const { connection, header, sentBatches = new SentBatches() } = call;
    const { nodeId } = connection;
    const txnSupport = transactionSupport(header.apiVersion);
    const isUnknownId = (topic: string, topicId = zeroUuid) =>
      header.apiVersion >= firstVersionWithTopicIds && topicId !== zeroUuid && turn.topic(topic)?.topicId !== topicId;
    const batches = topicData.flatMap(({ name: topic = '', topicId, partitionData }) =>
      partitionData.map(({ index, records }) => ({
        topicPartition: { topic, partition: index },
        batch: isUnknownId(topic, topicId)
          ? ('UNKNOWN_TOPIC_ID' as const)
          : decodeSingleBatch(records, header.apiVersion),
        sent: sentBatches.noteAttempt(records),
      })),
    );
    const writeAll = (currentTurn: Turn, problemOf: PartitionErrorLookup): Outcome<'Produce'> => {
      let isAnswerLost = false;
      const writer = { connection, header, problemOf, txnSupport, timeoutMs, sentBatches };
      const writes = batches.map(({ topicPartition, batch, sent }) => {
        const losesAnswer = consumeLoseAckFault(currentTurn, topicPartition.topic, topicPartition.partition);
        isAnswerLost ||= losesAnswer && acks !== 0;
        const result = write(currentTurn, writer, topicPartition, acks, { batch, sent }, losesAnswer);
        if (acks === 0 && result.errorCode !== 'NONE') {
          const reason = result.errorCode === 'NOT_LEADER_OR_FOLLOWER' ? 'not-leader' : 'refused';
          const partition = findPartition(currentTurn, topicPartition);
          storeDrop(currentTurn, partition, { batch, sent }, { broker: nodeId, reason }, result.errorCode);
        }
        return result;
      });
      // The fault 'lose-ack' closes the connection after the write, unless the producer expects no answer (acks=0).
      return isAnswerLost ? 'disconnect' : answerWhenConfirmed(currentTurn, writes, timeoutMs);
    };
    // The error that is passed to `writeAll` applies only to transactional batches. Other batches are written.
    if (transactionalId === null) return writeAll(turn, () => failure('TRANSACTIONAL_ID_AUTHORIZATION_FAILED'));
    const txnBatches = batches.flatMap(({ topicPartition, batch }) => {
      const partition = partitionIfLeader(turn, nodeId, topicPartition);
      return typeof batch === 'string' || !batch.isTransactional || typeof partition === 'string'
        ? []
        : { partition, batch };
    });
    const producer = txnBatches[0]?.batch;
    if (
      !producer ||
      txnBatches.some(
        ({ batch }) => batch.producerId !== producer.producerId || batch.producerEpoch !== producer.producerEpoch,
      )
    )
      return writeAll(turn, () => failure('INVALID_PRODUCER_ID_MAPPING'));
    const partitions = txnBatches.map(({ partition }) => partition);
    return whenAddedToTransaction(turn, { transactionalId, producer, partitions, clientSupport: txnSupport }, writeAll);
  },
  // With acks=0 the producer assumes that the records are written, so the history must show that they were not.
  onUnreadRequest: (turn, { acks, topicData }, { connection, sentBatches = new SentBatches() }, reason) => {
    for (const { name = '', partitionData } of topicData)
      for (const { index, records } of partitionData) {
        const sent = sentBatches.noteAttempt(records);
        const partition = findPartition(turn, { topic: name, partition: index });
        // Without its followers, a replaced leader confirms no write with acks=all.
        if (partition && acks === 1 && reason === 'frozen') noteUnreadWrite(turn, connection, partition);
        if (acks !== 0 || reason === 'closed') continue;
        const drop = { broker: connection.nodeId, reason };
        storeDrop(turn, partition, { batch: decodeSingleBatch(records), sent }, drop, 'NETWORK_EXCEPTION');
      }
  },
};

/**
 * What the client's version of Produce supports (KIP-890).
 * - 'is-added': the leader adds the partition to the transaction, so the client sends no AddPartitionsToTxn.
 * - 'knows-abortable': the client adds the partition. It knows the error TRANSACTION_ABORTABLE.
 * - 'earlier': the client adds the partition. It does not know that error.
 */
function transactionSupport(apiVersion: number): TransactionSupport {
  if (apiVersion >= 12) return 'is-added';
  return apiVersion >= 11 ? 'knows-abortable' : 'earlier';
}

interface WriteContext {
  readonly connection: BrokerConnection;
  readonly header: RequestHeader;
  /** Returns the error for a partition's transactional batch; undefined if it may be written. */
  readonly problemOf: PartitionErrorLookup;
  readonly txnSupport: TransactionSupport;
  /** How long the broker may wait for the in-sync replicas, ms. */
  readonly timeoutMs: number;
  readonly sentBatches: SentBatches;
}

/** Only this client id (AdminUtils.AdminClientId) may write to internal topics. They hold the coordinators' state. */
const adminClientId = '__admin_client';

/** Whether a fault drops the answer to this write (kafka-lab fault lose-ack). The fault happens only once. */
function consumeLoseAckFault(turn: Turn, topic: string, partition: number): boolean {
  const topicPartition = `${topic}-${partition}`;
  if (turn.faultSinceMs('lose-ack', topicPartition) === undefined) return false;
  // The fault ends because it was triggered.
  turn.emit({ type: 'FaultRecord', kind: 'lose-ack', target: topicPartition, sinceMs: null, struck: true });
  return true;
}

function write(
  turn: Turn,
  { connection, header, problemOf, txnSupport, timeoutMs, sentBatches }: WriteContext,
  topicPartition: TopicPartition,
  acks: Acks,
  { batch, sent }: { readonly batch: RecordBatch | ErrorCode; readonly sent: SentBatch },
  losesAnswer: boolean,
): WriteResult {
  const { clientId, createdMs = turn.nowMs } = header;
  const refused = (problem: Failure): WriteResult => ({ ...topicPartition, ...problem, baseOffset: -1 });
  if (typeof batch === 'string') return refused(failure(batch));
  if (isInternalTopic(topicPartition.topic) && clientId !== adminClientId && findPartition(turn, topicPartition))
    return refused(failure('INVALID_TOPIC_EXCEPTION'));
  const partition = partitionIfLeader(turn, connection.nodeId, topicPartition);
  const readyMs = hasOldEffect(turn, 'wokenLeaderUsesTimestamps') ? datedMs(batch.baseTimestampMs) : createdMs;
  const former = replacedWhileFrozen(turn, connection, topicPartition, readyMs);
  if (typeof partition === 'string') {
    const isAccepted = former && acks === 1 && hasValidHeader(batch) && batch.producerId < 0 && !losesAnswer;
    const baseOffset = isAccepted ? appendAndTruncate(turn, former, producedBatch(batch, header)) : undefined;
    return baseOffset === undefined ? refused(failure(partition)) : { ...topicPartition, ...noError, baseOffset };
  }
  const problem = batch.isTransactional && problemOf(topicPartition);
  if (problem) return refused(problem);
  const log = leaderLog(turn, partition);
  const { endOffset, startOffset: logStartOffset } = log;
  if (!hasValidHeader(batch)) return { ...refused(failure('INVALID_RECORD')), logStartOffset };
  // In transaction version 2 each transaction starts at sequence 0. A higher sequence from an unknown producer means
  // that records are missing.
  const hasSequenceGap =
    txnSupport === 'is-added' &&
    batch.isTransactional &&
    batch.baseSequence > 0 &&
    transactionVersion(turn) >= 2 &&
    !rememberedProducer(turn, partition, batch.producerId);
  if (hasSequenceGap) return { ...refused(failure('OUT_OF_ORDER_SEQUENCE_NUMBER')), logStartOffset };
  // With a timeout of 0, the broker answers before a follower can fetch the new records.
  const cannotWait = acks === -1 && timeoutMs <= 0 && partition.isr.length > 1;
  const skipAcknowledge = losesAnswer || cannotWait; // Do not store the write as acknowledged yet.
  const retryEffect = sentBatches.effectOf(sent, partition.topicId, partition.partition, log);
  const notes = {
    ...(retryEffect && { retryEffect }),
    ...(sent.isStoredAsDropped && { droppedChecksum: batch.checksum }),
  };
  const outcome = appendBatch(turn, partition, acks, producedBatch(batch, header, notes), skipAcknowledge);
  if (isFailure(outcome)) {
    if (acks !== 0) storeRefusal(turn, partition, acks, batch, outcome.errorCode);
    return { ...refused(outcome), ...(!outcome.errorCode.endsWith('TOO_LARGE') && { logStartOffset }) };
  }
  const { status, position: written, ...appendTime } = outcome;
  const { baseOffset } = written;
  // Sockets share `sentBatches`, and a real client's retry cannot be recognized.
  if (!connection.isSocket) sentBatches.noteWrite(sent, written);
  // V8 is slow to add fields to an object that begins with a spread.
  const answer = { baseOffset, logStartOffset, ...topicPartition, ...noError, ...appendTime };
  const isNewBatch = baseOffset >= endOffset; // `endOffset` is the end of the log before the append.
  if (cannotWait && isNewBatch) return { ...answer, ...failure('REQUEST_TIMED_OUT') };
  // If `cannotWait` is true here, the batch is a retry. Its status is 'written' if the ISR has fetched it by now.
  if (cannotWait && status === 'written' && !losesAnswer) storeAcknowledgement(turn, written);
  return status === 'waiting' ? { ...answer, waiting: written } : answer;
}

function answerWhenConfirmed(turn: Turn, writes: readonly WriteResult[], timeoutMs: number): Outcome<'Produce'> {
  const waiting = writes.filter((write) => write.waiting !== undefined);
  return answerWhenConfirmedByIsr(
    turn,
    waiting.map((write) => write.waiting!),
    timeoutMs,
    (_, outcomes) => {
      const byWrite = new Map(waiting.map((write, index) => [write, outcomes[index]]));
      return { responses: responses(writes.map((write) => ({ ...write, ...byWrite.get(write) }))) };
    },
  );
}

function responses(writes: readonly WriteResult[]) {
  return groupByTopic(
    writes,
    ({ partition, baseOffset, errorCode, errorMessage, recordErrors, ...write }): PartitionProduceResponse => ({
      index: partition,
      errorCode,
      baseOffset,
      errorMessage,
      ...(write.logAppendTimeMs !== undefined && { logAppendTimeMs: write.logAppendTimeMs }),
      ...(write.logStartOffset !== undefined && { logStartOffset: write.logStartOffset }),
      ...(recordErrors && { recordErrors }),
    }),
  ).map(([name, partitionResponses]) => ({ name, partitionResponses }));
}

/** From this version of Produce on, a request names a topic by its id. A deleted topic returns with another one. */
const firstVersionWithTopicIds = 13;

/** From this version of Produce on, clients may use zstd (KIP-110). */
const firstVersionWithZstd = 7;

/**
 * Decodes the batch for one partition, or returns the error code. A request must have exactly one batch for each
 * partition (ProduceRequest.validateRecords).
 * @param apiVersion the version of the Produce request. The default allows all codecs
 */
function decodeSingleBatch(records: Uint8Array | null, apiVersion = firstVersionWithZstd): RecordBatch | ErrorCode {
  try {
    const [batch, second] = decodeBatches(records ?? new Uint8Array());
    if (!batch || second) return 'INVALID_RECORD';
    const isCodecTooNew = apiVersion < firstVersionWithZstd && batch.compression === codecNumber('zstd');
    return isCodecTooNew ? 'UNSUPPORTED_COMPRESSION_TYPE' : batch;
  } catch (error) {
    if (error instanceof CorruptBatchError) return 'CORRUPT_MESSAGE';
    throw error;
  }
}

/** Whether a client may send a batch with this header (LogValidator.validateBatch). */
function hasValidHeader(batch: RecordBatch): boolean {
  const { baseOffset, lastOffset, recordCount, isControl, producerId, baseSequence } = batch;
  const hasValidOffsets = baseOffset === 0 && recordCount > 0 && lastOffset + 1 === recordCount;
  return hasValidOffsets && !isControl && (producerId < 0 || baseSequence >= 0);
}

/** The fields of a client's batch that the log keeps. */
function producedBatch(batch: RecordBatch, header: RequestHeader, notes: AppendNotes = {}): ProducedBatch {
  const { recordCount, baseTimestampMs, maxTimestampMs, producerId, producerEpoch, baseSequence } = batch;
  const { compression, records, checksum, isTransactional } = batch;
  return {
    checksum,
    recordCount,
    baseTimestampMs,
    maxTimestampMs,
    producerId,
    producerEpoch,
    baseSequence,
    isTransactional,
    // The batch has data. It is not a transaction's commit or abort marker.
    control: 'none',
    compression,
    records,
    notes,
    wallMs: header.wallMs,
    isOfFastLoad: header.isOfFastLoad,
  };
}
