import type { Partition } from '../model/cluster';
import { type CleanedBatch, emptyLog, type ReplicaLog } from '../model/log';
import { LogConfig } from '../model/logConfig';
import type { ClusterView, Turn } from '../model/turn';
import { intactRecords } from '../protocol/intactRecords';
import { batchesOf, EndMarkers, readableEnd, transactionalBatches } from './read';
import { RecordFilter } from './recordFilter';
import { replicateFrom } from './replication';
import { activeSegment, type Segment, segmentsOf } from './segments';

/** The segments of a log from the cleaner's view (LogCleanerManager.cleanableOffsets, LogToClean). */
interface CleanableRange {
  readonly firstDirtyOffset: number;
  readonly cleanBytes: number;
  /** Closed segments after `firstDirtyOffset` that consumers can read completely. */
  readonly dirty: readonly Segment[];
}

function cleanableRange(view: ClusterView, partition: Partition, log: ReplicaLog): CleanableRange {
  const firstDirtyOffset = firstDirty(log);
  const stableEnd = readableEnd(view, partition, 'read_committed');
  let cleanBytes = 0;
  const dirty: Segment[] = [];
  for (const segment of segmentsOf(view, partition, log)) {
    if (segment.baseOffset < firstDirtyOffset) cleanBytes += segment.bytes;
    if (!segment.isActive && segment.endOffset > firstDirtyOffset && segment.endOffset <= stableEnd)
      dirty.push(segment);
  }
  return { firstDirtyOffset, cleanBytes, dirty };
}

/** The end of the last cleaning. If the log no longer has that offset, the log's start. */
function firstDirty({ cleaned, startOffset, endOffset }: ReplicaLog): number {
  return cleaned && cleaned.endOffset >= startOffset && cleaned.endOffset <= endOffset
    ? cleaned.endOffset
    : startOffset;
}

/**
 * The time (ms) from which the cleaner may clean a partition's log. Enough of the log must be dirty, or have been dirty
 * for too long, and the records must be old enough. Infinity if there is no such time.
 */
export function cleanableMs(view: ClusterView, partition: Partition, log: ReplicaLog, config: LogConfig): number {
  if (activeSegment(view, partition, log).baseOffset <= firstDirty(log)) return Number.POSITIVE_INFINITY;
  const minLagMs = config.number('min.compaction.lag.ms');
  const minRatio = config.number('min.cleanable.dirty.ratio');
  const { cleanBytes, dirty } = cleanableRange(view, partition, log);
  let readyMs = 0;
  let dirtyBytes = 0;
  let ratioReachedMs = Number.POSITIVE_INFINITY;
  for (const { bytes, maxTimestampMs } of dirty) {
    // A later segment can become old enough only after the ones before it.
    if (minLagMs > 0) readyMs = Math.max(readyMs, maxTimestampMs + minLagMs);
    dirtyBytes += bytes;
    if (dirtyBytes / (cleanBytes + dirtyBytes) <= minRatio) continue;
    ratioReachedMs = readyMs;
    break;
  }
  const [first] = dirty;
  if (!first) return ratioReachedMs;
  const oldestMs = Math.min(...dirty.map(({ firstTimestampMs }) => firstTimestampMs).filter((ms) => ms > 0));
  const maxLagReachedMs = oldestMs + config.number('max.compaction.lag.ms') + 1;
  return Math.min(ratioReachedMs, Math.max(maxLagReachedMs, minLagMs > 0 ? first.maxTimestampMs + minLagMs : 0));
}

/**
 * Compacts a partition's log (Cleaner.clean). The last record of each key before the active segment remains. Tombstones
 * remain for delete.retention.ms. Small segments are merged. Followers do the same as their leader.
 */
export function clean(turn: Turn, partition: Partition): void {
  const before = turn.replicaLogs(partition);
  const log = before.get(partition.leader) ?? emptyLog(partition.leader);
  const config = new LogConfig(turn, partition.topic, partition.leader);
  const { firstDirtyOffset, dirty } = cleanableRange(turn, partition, log);
  const minLagMs = config.number('min.compaction.lag.ms');
  const firstTooNew = minLagMs > 0 ? dirty.findIndex((each) => each.maxTimestampMs > turn.nowMs - minLagMs) : -1;
  const endOffset = (firstTooNew === -1 ? dirty : dirty.slice(0, firstTooNew)).at(-1)?.endOffset;
  if (endOffset === undefined) return;
  const markers = new EndMarkers(transactionalBatches(turn, partition, log));
  const filter = new RecordFilter(turn, partition, log, {
    lastOffsets: lastOffsets(turn, partition, log, firstDirtyOffset, endOffset, markers),
    endOffset,
    deleteRetentionMs: config.number('delete.retention.ms'),
    tombstonesUntilMs: tombstoneCutoffMs(turn, partition, log, firstDirtyOffset, config),
    isAborted: (batch) => markers.isAborted(batch),
  });
  // This log has diverged from a cleaned one, so it may still have records that the cleaning removed.
  const hasDiverged = turn.lastCleaning(partition) > (log.cleaned?.cleaning ?? -1);
  let records = 0;
  const changes: CleanedBatch[] = [];
  for (const batch of batchesOf(turn, partition, log, log.firstSegment)) {
    if (batch.baseOffset >= endOffset && !hasDiverged) break;
    const cleanedBatch = batch.baseOffset < endOffset ? filter.filter(batch) : undefined;
    if (cleanedBatch) records += batch.recordCount - Math.max(0, cleanedBatch.recordCount);
    if (cleanedBatch ?? hasDiverged) changes.push(cleanedBatch ?? batch);
  }
  for (const change of changes) turn.keepCleanedBatch(partition, change);
  const segments = groupedSegments(turn, partition, log, endOffset, config.number('segment.bytes'));
  const cleaned = { cleaning: turn.nextOffset(), endOffset, segments };
  replicateFrom(
    turn,
    partition,
    before,
    { ...log, cleaned },
    records > 0 ? { compaction: { records, endOffset } } : {},
  );
}

/** The last offset of each key in the dirty part (Cleaner.buildOffsetMap), without aborted records. */
function lastOffsets(
  view: ClusterView,
  partition: Partition,
  log: ReplicaLog,
  fromOffset: number,
  endOffset: number,
  markers: EndMarkers,
): ReadonlyMap<string, number> {
  const last = new Map<string, number>();
  for (const batch of batchesOf(view, partition, log, fromOffset, endOffset)) {
    if (batch.control !== 'none' || markers.isAborted(batch)) continue;
    for (const { key, offset } of intactRecords(batch))
      if (key && offset >= fromOffset) last.set(Buffer.from(key).toString('latin1'), offset);
  }
  return last;
}

/** Before KIP-534, segments newer than this timestamp (ms) keep their tombstones. */
function tombstoneCutoffMs(
  view: ClusterView,
  partition: Partition,
  log: ReplicaLog,
  firstDirtyOffset: number,
  config: LogConfig,
): number {
  let cleanMs = 0;
  for (const { baseOffset, maxTimestampMs } of segmentsOf(view, partition, log)) {
    if (baseOffset >= firstDirtyOffset) break;
    cleanMs = maxTimestampMs - config.number('delete.retention.ms');
  }
  return cleanMs;
}

/** Base offsets of the segments that remain below an offset (Cleaner.groupSegmentsBySize). */
function groupedSegments(
  view: ClusterView,
  partition: Partition,
  log: ReplicaLog,
  endOffset: number,
  maxBytes: number,
): readonly number[] {
  const bases: number[] = [];
  let bytes = 0;
  for (const segment of segmentsOf(view, partition, log)) {
    if (segment.baseOffset >= endOffset) break;
    if (bases.length === 0 || bytes + segment.bytes > maxBytes) {
      bases.push(segment.baseOffset);
      bytes = 0;
    }
    bytes += segment.bytes;
  }
  return bases;
}
