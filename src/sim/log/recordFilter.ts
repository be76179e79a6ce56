import { toText } from '../../base/bytes';
import { compress } from '../../base/protocol/compression';
import { CorruptBatchError } from '../../base/protocol/recordBatch';
import { BatchBuilder, decodeRecords, type LogRecord } from '../../base/protocol/records';
import { datedMs, noTimestamp } from '../../base/protocol/timestamp';
import type { Partition } from '../model/cluster';
import type { CleanedBatch, ReplicaLog, StoredBatch } from '../model/log';
import type { ClusterView } from '../model/turn';
import { type ProducerState, producersAt } from './producers';
import { checksumOf } from './storedBatch';

/** The inputs of one run of the log cleaner. */
interface FilterOptions {
  /** The last offset of each key (its bytes as latin1 text) in the part of the log that was not compacted yet. */
  readonly lastOffsets: ReadonlyMap<string, number>;
  /** The first offset that this run leaves unchanged. */
  readonly endOffset: number;
  readonly deleteRetentionMs: number;
  /** Only for releases without KIP-534: whether the batch's segment is old enough to lose its tombstones. */
  readonly isInOldSegment: (batch: StoredBatch) => boolean;
  readonly isAborted: (batch: StoredBatch) => boolean;
}

/**
 * Decides which records log compaction keeps (Cleaner.cleanInto, MemoryRecords.filterTo). Call `filter` with the
 * batches in offset order, because the filter tracks open transactions.
 *
 * A marker is the batch that commits or aborts a transaction. A batch's delete horizon (KIP-534) is the time at which
 * its tombstones, or the marker, may be removed.
 */
export class RecordFilter {
  private readonly producers: ReadonlyMap<number, ProducerState>;
  /** Ids of the producers that have a transactional batch since their last marker. Aborted batches do not count. */
  private readonly inTransaction = new Set<number>();

  constructor(
    private readonly view: ClusterView,
    partition: Partition,
    log: ReplicaLog,
    private readonly options: FilterOptions,
  ) {
    const producers = producersAt(view, partition, log, log.endOffset);
    this.producers = new Map(producers.map((producer) => [producer.producerId, producer]));
  }

  /** The cleaned form of a batch; undefined if it stays unchanged. */
  filter(batch: StoredBatch): CleanedBatch | undefined {
    const isObsolete = this.isObsolete(batch);
    const isMarker = batch.control !== 'none';
    const isDiscarded = isObsolete && (!isMarker || this.isPastHorizon(batch));
    const keptRecords: LogRecord[] = [];
    // An obsolete marker is treated like a tombstone: it stays for delete.retention.ms.
    let hasTombstone = isMarker && isObsolete;
    try {
      for (const record of decodeRecords(batch)) {
        if (isDiscarded || !(isMarker || this.isKept(batch, record))) continue;
        keptRecords.push(record);
        hasTombstone ||= record.value === null;
      }
    } catch (error) {
      if (error instanceof CorruptBatchError) return undefined;
      throw error;
    }
    if (keptRecords.length === 0) return this.withoutRecords(batch);
    const { hasDeleteHorizon } = this.view.profile;
    const getsHorizon = hasDeleteHorizon && hasTombstone && batch.deleteHorizonMs === null;
    if (keptRecords.length === batch.recordCount && !getsHorizon) return undefined;
    const deleteHorizonMs = getsHorizon ? this.view.nowMs + this.options.deleteRetentionMs : batch.deleteHorizonMs;
    const noSizeLimit = Number.MAX_SAFE_INTEGER;
    const builder = new BatchBuilder(noSizeLimit, deleteHorizonMs ?? undefined);
    for (const { timestampMs, key, value, headers, offset } of keptRecords)
      builder.add(datedMs(timestampMs), key, value, headers, offset - batch.baseOffset);
    const { recordCount, baseTimestampMs, maxTimestampMs } = builder;
    return withChecksum(batch, {
      recordCount,
      baseTimestampMs,
      maxTimestampMs,
      deleteHorizonMs,
      records: compress(batch.compression, builder.records()),
    });
  }

  /**
   * Handles a batch whose records are all removed. The header stays if this is the last batch of its producer or of the
   * compacted range. Otherwise the whole batch is removed, which is stored as a record count of -1.
   */
  private withoutRecords(batch: StoredBatch): CleanedBatch | undefined {
    const producer = this.producers.get(batch.producerId);
    // `lastBatch` is the producer's last data batch in its current epoch. Without one, a marker of that epoch counts.
    const isLastOfProducer =
      producer !== undefined &&
      (producer.lastBatch
        ? producer.lastBatch.lastOffset === batch.lastOffset
        : batch.control !== 'none' && producer.producerEpoch === batch.producerEpoch);
    // Only releases with a delete horizon (KIP-534) keep the last batch of the range.
    const isLast = this.view.profile.hasDeleteHorizon && batch.lastOffset + 1 === this.options.endOffset;
    const keepsHeader = isLastOfProducer || isLast;
    if (keepsHeader && batch.recordCount === 0) return undefined;
    const { maxTimestampMs } = batch;
    return withChecksum(batch, {
      recordCount: keepsHeader ? 0 : -1,
      baseTimestampMs: noTimestamp,
      maxTimestampMs,
      deleteHorizonMs: null,
      records: new Uint8Array(),
    });
  }

  /**
   * CleanedTransactionMetadata: whether the batch has aborted records, or is the marker of a transaction without
   * remaining records.
   */
  private isObsolete(batch: StoredBatch): boolean {
    if (batch.control !== 'none') {
      const transactionHasRecords = this.inTransaction.delete(batch.producerId);
      return !transactionHasRecords;
    }
    if (!batch.isTransactional) return false;
    if (this.options.isAborted(batch)) return true;
    this.inTransaction.add(batch.producerId);
    return false;
  }

  private isKept(batch: StoredBatch, { key, value, offset }: LogRecord): boolean {
    if (offset >= this.options.endOffset) return true;
    if (!key) return false;
    const last = this.options.lastOffsets.get(toText(key, 'latin1')) ?? -1;
    return offset >= last && (value !== null || !this.isPastHorizon(batch));
  }

  /** Whether the batch's tombstones and markers have been kept for delete.retention.ms, so they may be removed. */
  private isPastHorizon(batch: StoredBatch): boolean {
    const { deleteHorizonMs } = batch;
    return this.view.profile.hasDeleteHorizon
      ? deleteHorizonMs !== null && deleteHorizonMs <= this.view.nowMs
      : this.options.isInOldSegment(batch);
  }
}

function withChecksum(
  batch: StoredBatch,
  cleaned: Omit<CleanedBatch, 'leaderEpoch' | 'baseOffset' | 'checksum'>,
): CleanedBatch {
  const { leaderEpoch, baseOffset } = batch;
  return { leaderEpoch, baseOffset, ...cleaned, checksum: checksumOf({ ...batch, ...cleaned }) };
}
