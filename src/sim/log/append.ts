import { hasOldEffect } from '../../base/oldEffects';
import { settingIn } from '../../base/profiles/settingValues';
import { codecNumber, compress, decompress } from '../../base/protocol/compression';
import { type Failure, failure, isFailure } from '../../base/protocol/errors';
import type { Acks } from '../../base/protocol/fields';
import { batchSize } from '../../base/protocol/recordBatch';
import { asTimestamp, datedMs, type Timestamp } from '../../base/protocol/timestamp';
import { noLeader, type Partition } from '../model/cluster';
import { brokerSetting } from '../model/effectiveConfig';
import { topicConfigsKnownTo } from '../model/knownConfigs';
import { emptyLog, type ReplicaLog, type StoredBatch } from '../model/log';
import { LogConfig } from '../model/logConfig';
import type { AppendNotes } from '../model/records';
import type { ClusterView, Turn } from '../model/turn';
import { extendLineage } from '../rules/lineage';
import { truncationReason } from '../rules/truncation';
import { refusalBeforeAppend } from '../rules/writes';
import { storeAcknowledgement, type WritePosition, writeStatus } from './confirmation';
import { stayOneBatchBehind } from './fastLoads';
import { sameLog } from './logChanges';
import { checkProducer } from './producerChecks';
import { leaderLog } from './read';
import { effectiveMinIsr, replicate } from './replication';
import { nextBatchPosition } from './segments';
import { checksumOf } from './storedBatch';
import { type InvalidRecords, validateRecords } from './validate';

/** A batch as the producer sends it, without a position in the log. */
export interface ProducedBatch {
  readonly recordCount: number;
  readonly baseTimestampMs: Timestamp;
  readonly maxTimestampMs: Timestamp;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly isTransactional: boolean;
  /** 'none' for a batch with data. Otherwise the batch is a transaction's commit or abort marker. */
  readonly control: StoredBatch['control'];
  readonly records: Uint8Array;
  /** The id of the compression codec. Missing or 0 if the records are not compressed. */
  readonly compression?: number;
  /** The producer's checksum. Missing for batches that the leader creates itself. */
  readonly checksum?: number;
  readonly notes?: AppendNotes;
  /** See `RequestHeader`. */
  readonly wallMs?: number | undefined;
  /** See `Network.beginFastLoad`. */
  readonly isOfFastLoad?: boolean | undefined;
}

export interface AppendResult {
  readonly position: WritePosition;
  /** The timestamp (ms) for the producer's response. Set for LogAppendTime and for a duplicate batch. */
  readonly logAppendTimeMs?: number;
  /** `waiting`: the write has acks=all, and more replicas must fetch the batch first. */
  readonly status: 'written' | 'waiting';
}

/**
 * A leader appends a batch (ReplicaManager.appendRecords, Partition.appendRecordsToLeader), and the followers fetch it
 * (see `replicate`). The caller must check that the leader is alive. An error leaves the log unchanged, unless it comes
 * from `writeStatus`, such as NOT_ENOUGH_REPLICAS_AFTER_APPEND.
 * @param acks the producer's setting: 0, 1, or -1 for acks=all
 * @param skipAcknowledge if true, this function does not store the write as acknowledged. This is for a producer that
 * gets no success response now, or for a caller that stores the acknowledgement itself.
 */
export function appendBatch(
  turn: Turn,
  partition: Partition,
  acks: Acks,
  batch: ProducedBatch,
  skipAcknowledge = false,
): AppendResult | Failure | InvalidRecords {
  const refusal = refusalBeforeAppend(partition, acks, effectiveMinIsr(turn, partition));
  if (refusal) return refusal;
  const content = acceptedContent(turn, partition, batch);
  if (isFailure(content)) return content;
  // The result is an error, or the earlier copy of a duplicate batch, or undefined for a valid new batch.
  const producerCheck = checkProducer(turn, partition, batch);
  if (producerCheck && isFailure(producerCheck)) return producerCheck;
  const duplicate = producerCheck;
  const isAcknowledgedNow = acks === 1 && !skipAcknowledge;
  const outrunsFollowers = batch.isOfFastLoad && acks !== -1 && partition.isr.length > 1;
  if (outrunsFollowers) stayOneBatchBehind(turn, partition);
  const stored = duplicate ?? append(turn, partition, acks, content, isAcknowledgedNow);
  // Followers also fetch after a duplicate, which can raise the high watermark.
  if (!outrunsFollowers) replicate(turn, partition, duplicate ? {} : { writtenFrom: stored.baseOffset });
  const { leaderEpoch, baseOffset, lastOffset } = stored;
  const { topicId, partition: partitionId, leader } = partition;
  const position = { topicId, partition: partitionId, leader, leaderEpoch, baseOffset, endOffset: lastOffset + 1 };
  // For a duplicate Kafka reports the timestamp of the first copy, also if the topic uses CreateTime.
  const appendTime = duplicate || stored.hasAppendTime ? { logAppendTimeMs: datedMs(stored.maxTimestampMs) } : {};
  const written = { position, ...appendTime, status: 'written' } as const;
  if (acks !== -1) return written;
  const outcome = writeStatus(turn, position);
  if (outcome !== 'confirmed') return outcome === 'waiting' ? { ...written, status: 'waiting' } : outcome;
  if (!skipAcknowledge) storeAcknowledgement(turn, position);
  return written;
}

/** A broker that does not know yet that it was replaced: the partition as it knows it, and its log as the leader. */
export interface FormerLeader {
  readonly partition: Partition;
  readonly log: ReplicaLog;
}

/**
 * A former leader appends a batch with acks=1, acknowledges it, and truncates it as a follower. Afterwards all logs are
 * as before. Returns the batch's base offset, or undefined if the topic does not accept the batch.
 */
export function appendAndTruncate(turn: Turn, former: FormerLeader, batch: ProducedBatch): number | undefined {
  const { partition } = former;
  const content = acceptedContent(turn, partition, batch);
  if (isFailure(content)) return undefined;
  const { topicId, partition: partitionId, leader: broker } = partition;
  const change = { type: 'ReplicaLogsRecord', topicId, partitionId } as const;
  const presentLog = turn.replicaLogs(partition).get(broker) ?? emptyLog(broker);
  const oldLog = withLaterBatches(turn, former);
  if (!sameLog(oldLog, presentLog)) turn.emit({ ...change, logs: [oldLog] });
  const { baseOffset, lastOffset } = append(turn, partition, /* acks */ 1, content, /* acknowledged */ true);
  const truncation = { broker, fromOffset: baseOffset, endOffset: lastOffset + 1 };
  const logs = turn.replicaLogs(partition);
  const { leader } = turn.partitionById(topicId, partitionId)!;
  const reasons = [truncationReason(logs.get(leader) ?? emptyLog(leader), logs.get(broker)!, baseOffset, () => broker)];
  turn.emit({ ...change, logs: [presentLog], truncations: [truncation], ...(leader !== noLeader && { reasons }) });
  return baseOffset;
}

/** A former leader's log with the batches that it has appended since, because an epoch uses each offset only once. */
function withLaterBatches(view: ClusterView, { partition, log }: FormerLeader): ReplicaLog {
  const { topicKey, partition: partitionId, leaderEpoch: epoch } = partition;
  const later = { startOffset: log.endOffset, endOffset: Number.MAX_SAFE_INTEGER };
  const last = view.batchPositionAt('last', { topicKey, partition: partitionId, epoch, ...later });
  if (!last) return log;
  return { ...log, endOffset: last.lastOffset + 1, lineage: extendLineage(log.lineage, epoch, log.endOffset) };
}

/** The batch as the leader stores it. It must fit the topic's limits both as it arrives and in the topic's codec. */
function acceptedContent(
  view: ClusterView,
  partition: Partition,
  batch: ProducedBatch,
): ProducedBatch | Failure | InvalidRecords {
  if (batchSize(batch) > maxMessageBytes(view, partition)) return failure('MESSAGE_TOO_LARGE');
  const invalid = batch.control === 'none' ? validateRecords(view, partition, batch) : undefined;
  if (invalid) return invalid;
  const content = recompressed(new LogConfig(view, partition.topic, partition.leader), batch);
  const measured = hasOldEffect(view, 'sizeLimitsIgnoreTopicCodec') ? batch : content;
  return sizeFailure(view, partition, batchSize(measured)) ?? content;
}

/** The largest batch that the leader accepts: the topic's max.message.bytes, or else the leader's message.max.bytes. */
export function maxMessageBytes(view: ClusterView, { topic, leader }: Pick<Partition, 'topic' | 'leader'>): number {
  const topicLimit = settingIn(topicConfigsKnownTo(view, view.node(leader), topic), 'max.message.bytes');
  return topicLimit ?? brokerSetting(view, view.node(leader), 'message.max.bytes');
}

/** The leader compresses the batch again if the topic's compression.type differs from the producer's codec. */
function recompressed(config: LogConfig, batch: ProducedBatch): ProducedBatch {
  const topicCodec = config.value('compression.type');
  const { compression: producerCodec = 0, checksum, records, ...header } = batch;
  const type = topicCodec === 'uncompressed' ? 'none' : topicCodec;
  if (topicCodec === 'producer') return batch;
  const compression = codecNumber(type);
  if (compression === producerCodec || batch.control !== 'none') return batch;
  return { ...header, compression, records: compress(compression, decompress(producerCodec, records)) };
}

function append(
  turn: Turn,
  partition: Partition,
  acks: Acks,
  content: ProducedBatch,
  acknowledged: boolean,
): StoredBatch {
  const log = leaderLog(turn, partition);
  const config = new LogConfig(turn, partition.topic, partition.leader);
  const { recordCount, records, checksum } = content;
  const hasAppendTime = config.value('message.timestamp.type') === 'LogAppendTime';
  const maxTimestampMs = hasAppendTime ? asTimestamp(turn.nowMs) : content.maxTimestampMs;
  const bytes = batchSize({ records });
  const { segment, position } = nextBatchPosition(turn, partition, log, { bytes, maxTimestampMs });
  // Each field is named, because V8 is slow to spread an object and add fields to it.
  const stored = {
    records,
    recordCount,
    producerId: content.producerId,
    producerEpoch: content.producerEpoch,
    baseSequence: content.baseSequence,
    isTransactional: content.isTransactional,
    control: content.control,
    baseTimestampMs: content.baseTimestampMs,
    maxTimestampMs,
    hasAppendTime,
    compression: content.compression ?? 0,
    deleteHorizonMs: null,
    leaderEpoch: partition.leaderEpoch,
    baseOffset: log.endOffset,
    lastOffset: log.endOffset + recordCount - 1,
    segment,
    position,
    acks,
    checksum: 0,
  };
  // The producer's checksum is only valid if the leader has not changed the timestamps.
  stored.checksum = (!hasAppendTime && checksum) || checksumOf(stored);
  turn.storeBatch(partition, stored);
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
    ...content.notes,
  });
  return stored;
}

/** The error for a batch that is too big for the topic's settings. It must fit into one segment (UnifiedLog.append). */
export function sizeFailure(view: ClusterView, partition: Partition, bytes: number): Failure | undefined {
  if (bytes > maxMessageBytes(view, partition)) return failure('MESSAGE_TOO_LARGE');
  const segmentBytes = new LogConfig(view, partition.topic, partition.leader).number('segment.bytes');
  return bytes > segmentBytes ? failure('RECORD_LIST_TOO_LARGE') : undefined;
}
