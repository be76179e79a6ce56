import type { Partition } from '../model/cluster';
import { brokerConfig } from '../model/effectiveConfig';
import { emptyLog, type StoredBatch } from '../model/log';
import { LogConfig } from '../model/logConfig';
import type { ClusterView, Turn } from '../model/turn';
import { codecNumber, compress, decompress } from '../protocol/compression';
import { type Failure, failure } from '../protocol/errors';
import type { Acks } from '../protocol/fields';
import { batchSize } from '../protocol/recordBatch';
import { acknowledge, confirmationOf, type WrittenPlace } from './confirmation';
import { checkProducer } from './producerChecks';
import { effectiveMinIsr, replicate } from './replication';
import { placeOfNext } from './segments';
import { checksumOf } from './storedBatch';
import { type InvalidRecords, validateRecords } from './validate';

/** A batch as the producer sends it, without a position in the log. */
export interface ProducedBatch {
  readonly recordCount: number;
  readonly baseTimestampMs: number;
  readonly maxTimestampMs: number;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly isTransactional: boolean;
  readonly control: StoredBatch['control'];
  readonly records: Uint8Array;
  /** The number of the codec. Missing if the records are not compressed. */
  readonly compression?: number;
  /** The producer's checksum. Missing for batches that the leader creates itself. */
  readonly checksum?: number;
}

/** The position of an appended batch. */
export interface Appended {
  readonly place: WrittenPlace;
  /** The time at which the leader wrote the batch, ms, if the records got that time. */
  readonly logAppendTimeMs?: number;
  /** `waiting`: with its acks, more replicas must fetch the batch first. */
  readonly status: 'written' | 'waiting';
}

/**
 * A leader appends a batch (ReplicaManager.appendRecords, Partition.appendRecordsToLeader), and the followers fetch it
 * at once. The caller must check that the leader is alive. An error leaves the log unchanged, except for
 * NOT_ENOUGH_REPLICAS_AFTER_APPEND.
 */
export function appendBatch(
  turn: Turn,
  partition: Partition,
  acks: Acks,
  batch: ProducedBatch,
  acknowledgementIsLost = false,
): Appended | Failure | InvalidRecords {
  if (acks === -1 && partition.isr.length < effectiveMinIsr(turn, partition)) return failure('NOT_ENOUGH_REPLICAS');
  if (batchSize(batch) > maxMessageBytes(turn, partition)) return failure('MESSAGE_TOO_LARGE');
  // UnifiedLog.append: a batch must fit into one segment.
  if (batchSize(batch) > new LogConfig(turn, partition.topic, partition.leader).number('segment.bytes'))
    return failure('RECORD_LIST_TOO_LARGE');
  const invalid = batch.control === 'none' ? validateRecords(turn, partition, batch) : undefined;
  if (invalid) return invalid;
  const known = checkProducer(turn, partition, batch);
  if (known && 'errorCode' in known) return known;
  // Even a batch that the log already has can raise the high watermark.
  if (known) replicate(turn, partition);
  const stored = known ?? append(turn, partition, acks, batch, acks === 1 && !acknowledgementIsLost);
  const { leaderEpoch, baseOffset, lastOffset } = stored;
  const { topicId, partition: number, leader } = partition;
  const place = { topicId, partition: number, leader, leaderEpoch, baseOffset, endOffset: lastOffset + 1 };
  // For a duplicate Kafka reports the timestamp of the first copy, whatever its type.
  const time = known || stored.hasAppendTime ? { logAppendTimeMs: stored.maxTimestampMs } : {};
  const written = { place, ...time, status: 'written' } as const;
  if (acks !== -1) return written;
  const outcome = confirmationOf(turn, place);
  if (outcome !== 'confirmed') return outcome === 'waiting' ? { ...written, status: 'waiting' } : outcome;
  if (!acknowledgementIsLost) acknowledge(turn, place);
  return written;
}

/**
 * The largest batch that the leader accepts for a topic, bytes: the topic's max.message.bytes, or the leader's own
 * message.max.bytes.
 */
function maxMessageBytes(view: ClusterView, { topic, leader }: Partition): number {
  const ofTopic = view.configs('topic', topic).get('max.message.bytes');
  return Number(ofTopic ?? brokerConfig(view, view.node(leader), 'message.max.bytes'));
}

/** The leader compresses the batch again if the topic's compression.type differs from the producer's codec. */
function recompressed(config: LogConfig, batch: ProducedBatch): ProducedBatch {
  const wanted = config.text('compression.type');
  const { compression: given = 0, checksum, records, ...header } = batch;
  const type = wanted === 'uncompressed' ? 'none' : wanted;
  if (wanted === 'producer') return batch;
  const compression = codecNumber(type);
  if (compression === given || batch.control !== 'none') return batch;
  return { ...header, compression, records: compress(compression, decompress(given, records)) };
}

function append(
  turn: Turn,
  partition: Partition,
  acks: Acks,
  batch: ProducedBatch,
  acknowledged: boolean,
): StoredBatch {
  const log = turn.replicaLogs(partition).get(partition.leader) ?? emptyLog(partition.leader);
  const config = new LogConfig(turn, partition.topic, partition.leader);
  const { checksum, ...header } = recompressed(config, batch);
  const { recordCount, records } = header;
  const hasAppendTime = config.text('message.timestamp.type') === 'LogAppendTime';
  const maxTimestampMs = hasAppendTime ? turn.nowMs : header.maxTimestampMs;
  const placed = {
    ...header,
    maxTimestampMs,
    hasAppendTime,
    compression: header.compression ?? 0,
    deleteHorizonMs: null,
    leaderEpoch: partition.leaderEpoch,
    baseOffset: log.endOffset,
    lastOffset: log.endOffset + recordCount - 1,
  };
  const place = placeOfNext(turn, partition, log, { bytes: batchSize({ records }), maxTimestampMs });
  const stored: StoredBatch = {
    ...placed,
    ...place,
    acks,
    checksum: (!hasAppendTime && checksum) || checksumOf(placed),
  };
  turn.keepBatch(partition, stored);
  turn.emit({
    type: 'AppendRecord',
    topicId: partition.topicId,
    partitionId: partition.partition,
    leader: partition.leader,
    leaderEpoch: stored.leaderEpoch,
    baseOffset: stored.baseOffset,
    lastOffset: stored.lastOffset,
    acks,
    acknowledged,
    ...(stored.producerId >= 0 && { producerId: stored.producerId }),
  });
  replicate(turn, partition);
  return stored;
}
