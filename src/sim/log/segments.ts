import { toBytes } from '../../base/bytes';
import { murmur2 } from '../../base/jvm/murmur2';
import { hasOldEffect } from '../../base/oldEffects';
import { datedMs, isDated, noTimestamp, type Timestamp } from '../../base/protocol/timestamp';
import type { Partition } from '../model/cluster';
import { originalBytes, type ReplicaLog } from '../model/log';
import { LogConfig } from '../model/logConfig';
import type { BatchPosition } from '../model/logView';
import type { ClusterView } from '../model/turn';
import { epochRanges } from '../rules/lineage';
import { segmentCreatedMs } from './writeTimes';

type PartitionKey = Pick<Partition, 'topicKey' | 'partition'>;

/** One segment of a log (org.apache.kafka.storage.internals.log.LogSegment). */
export interface Segment {
  /** The segment's first offset, which is also the name of its files. */
  readonly baseOffset: number;
  /** The start of the next segment, or the log's end. */
  readonly endOffset: number;
  readonly bytes: number;
  /** The greatest timestamp in the first batch, ms; -1 if there is none. */
  readonly firstTimestampMs: Timestamp;
  /** The greatest timestamp in all batches, ms; -1 if there is none. */
  readonly maxTimestampMs: Timestamp;
  readonly isActive: boolean;
}

/** Base offset of a batch's segment in this log. Compaction merges segments, so `log.cleaned` has the merged ones. */
function segmentOf(log: ReplicaLog, { baseOffset, segment }: BatchPosition): number {
  const cleaned = log.cleaned;
  const base =
    cleaned && baseOffset < cleaned.endOffset
      ? (cleaned.segments.findLast((each) => each <= baseOffset) ?? log.firstSegment)
      : segment;
  // A follower's log may have begun in the middle of a segment. Its first file starts there.
  return Math.max(base, log.firstSegment);
}

/**
 * The positions of the batches in a log's files, in order. The batches are read as they were after the log's last
 * compaction, which `log.cleaned.cleaning` identifies.
 */
export function* batchPositions(
  view: ClusterView,
  key: PartitionKey,
  log: ReplicaLog,
  fromOffset: number,
): Iterable<BatchPosition> {
  const { topicKey, partition } = key;
  for (const range of epochRanges(log, fromOffset))
    yield* view.batchPositions({ topicKey, partition, cleaning: log.cleaned?.cleaning, ...range });
}

/**
 * The base offset of the segment into which the leader wrote this log's first batch. It can be lower than
 * `log.firstSegment`: a replica that was created after records were deleted starts in the middle of that segment.
 */
export function firstSegmentBase(view: ClusterView, key: PartitionKey, log: ReplicaLog): number {
  if (log.firstSegment === 0) return 0;
  for (const { segment } of batchPositions(view, key, log, log.firstSegment))
    return Math.min(segment, log.firstSegment);
  return log.firstSegment;
}

/**
 * A log's segments, oldest first; at least one. They are read during the iteration, so a caller that needs only the
 * oldest can stop early.
 */
export function* segmentsOf(view: ClusterView, key: PartitionKey, log: ReplicaLog): Iterable<Segment> {
  let current = emptySegment(log.firstSegment);
  for (const batch of batchPositions(view, key, log, log.firstSegment)) {
    const base = segmentOf(log, batch);
    if (base > current.baseOffset) {
      yield { ...current, endOffset: base, isActive: false };
      current = emptySegment(base);
    }
    if (current.bytes === 0) current.firstTimestampMs = batch.maxTimestampMs;
    if (batch.maxTimestampMs > current.maxTimestampMs) current.maxTimestampMs = batch.maxTimestampMs;
    current.bytes += batch.bytes;
  }
  yield { ...current, endOffset: log.endOffset, isActive: true };
}

function emptySegment(baseOffset: number) {
  return { baseOffset, bytes: 0, firstTimestampMs: noTimestamp, maxTimestampMs: noTimestamp };
}

/** The log's last segment. */
export function activeSegment(
  view: ClusterView,
  key: PartitionKey,
  log: ReplicaLog,
): Pick<Segment, 'baseOffset' | 'bytes' | 'firstTimestampMs'> {
  const { topicKey, partition } = key;
  const batchAt = (edge: 'first' | 'last', fromOffset: number) => {
    const ranges = epochRanges(log, fromOffset);
    const range = ranges.at(edge === 'first' ? 0 : -1);
    return range && view.batchPositionAt(edge, { topicKey, partition, ...range });
  };
  const last = batchAt('last', log.firstSegment);
  if (!last) return emptySegment(log.firstSegment);
  const baseOffset = segmentOf(log, last);
  const firstTimestampMs = batchAt('first', baseOffset)?.maxTimestampMs ?? noTimestamp;
  return { baseOffset, bytes: last.position + last.bytes, firstTimestampMs };
}

/** The size of a log's segments. If the cluster was copied from a real one, the real log's size is added. */
export function bytesOfLog(view: ClusterView, key: PartitionKey, log: ReplicaLog): number {
  return originalBytes(log) + bytesFrom(view, key, log, log.firstSegment);
}

/** The size of a log's stored batches that begin at this offset or later. */
export function bytesFrom(
  view: ClusterView,
  { topicKey, partition }: PartitionKey,
  log: ReplicaLog,
  offset: number,
): number {
  let bytes = 0;
  for (const range of epochRanges(log, offset))
    bytes += view.bytesOf({ topicKey, partition, cleaning: log.cleaned?.cleaning, ...range });
  return bytes;
}

/**
 * The position of the next batch. A new segment begins if the active one would become too large or is too old
 * (LogSegment.shouldRoll). Full indexes are not simulated, because a segment reaches its other limits first.
 * @returns the base offset of the segment, and the byte position in it
 * @param bytes size of the batch with its header
 */
export function nextBatchPosition(
  view: ClusterView,
  key: Partition,
  log: ReplicaLog,
  { bytes, maxTimestampMs }: { readonly bytes: number; readonly maxTimestampMs: Timestamp },
): Pick<BatchPosition, 'segment' | 'position'> {
  const config = new LogConfig(view, key.topic, key.leader);
  const active = activeSegment(view, key, log);
  const isFull = active.bytes > config.number('segment.bytes') - bytes;
  // LogSegment.timeWaitedForRoll
  const ageMs = () =>
    isDated(active.firstTimestampMs) || hasOldEffect(view, 'segmentsHaveNoFileTime')
      ? datedMs(maxTimestampMs) - datedMs(active.firstTimestampMs)
      : view.nowMs - segmentCreatedMs(view, key, log, active.baseOffset);
  const isOld = active.bytes > 0 && ageMs() > maxSegmentMs(config) - jitterMs(config, key, active);
  return isFull || isOld
    ? { segment: log.endOffset, position: 0 }
    : { segment: active.baseOffset, position: active.bytes };
}

/**
 * How much earlier than segment.ms a segment is rolled, ms (LogConfig.randomSegmentJitter). Kafka draws a random number
 * for each segment. We use a hash of the topic id, partition and base offset, so the number need not be stored.
 */
function jitterMs(
  config: LogConfig,
  { topicId, partition }: Partition,
  { baseOffset }: Pick<Segment, 'baseOffset'>,
): number {
  const maxJitterMs = Math.min(config.number('segment.jitter.ms'), config.number('segment.ms'));
  return maxJitterMs === 0 ? 0 : (murmur2(toBytes(`${topicId}-${partition}-${baseOffset}`)) & 0x7fffffff) % maxJitterMs;
}

/** The age (ms) at which a segment is rolled (LogConfig.maxSegmentMs). */
function maxSegmentMs(config: LogConfig): number {
  const segmentMs = config.number('segment.ms');
  return config.isCompacted ? Math.min(config.number('max.compaction.lag.ms'), segmentMs) : segmentMs;
}
