import { firstIndexAfter } from '../../base/lists';
import { requireIntact } from '../../base/protocol/recordBatch';
import { decodeRecords } from '../../base/protocol/records';
import { asRecordBatch } from '../../sim/log/storedBatch';
import type { Partition } from '../../sim/model/cluster';
import type { HistoryEntry } from '../../sim/model/history';
import type { LossEvent } from '../../sim/model/ledger';
import type { Deletion, StoredBatch } from '../../sim/model/log';
import { epochRanges } from '../../sim/rules/lineage';
import type { Statements } from './connection';
import type { BatchPlace } from './losses';

/** A deletion, as far as it concerns the records of one leader epoch. */
interface EpochDeletion {
  /** The first offset of the epoch that it did not delete. */
  readonly endOffset: number;
  readonly event: LossEvent & Pick<Deletion, 'endOffset'>;
}

/** The records of a batch that remain after a cleaning, which is one run of log compaction. */
export interface RemainingRecords {
  /** Identifies the cleaning: the offset of its record in the cluster's history. */
  readonly cleaning: number;
  readonly offsets: ReadonlySet<number>;
}

/** A batch as a cleaning wrote it. */
export interface CleanedCopy extends StoredBatch {
  readonly cleaning: number;
  /** The size that `records` had when the cleaning stored them, bytes. */
  readonly bytes: number;
}

/** A batch after each cleaning that changed it, oldest first. */
export function cleanedCopies(
  file: Statements,
  { topicKey, partition }: Pick<Partition, 'topicKey' | 'partition'>,
  batch: StoredBatch,
): readonly CleanedCopy[] {
  // In a damaged file the column `records` may be text or null.
  const rows = file
    .sql(
      `SELECT cleaning, record_count AS recordCount, base_timestamp_ms AS baseTimestampMs, max_timestamp_ms AS
         maxTimestampMs, delete_horizon_ms AS deleteHorizonMs, bytes, checksum, coalesce(CAST(records AS BLOB), x'') AS
         records
       FROM cleaned_batch WHERE topic = ? AND partition = ? AND leader_epoch = ? AND base_offset = ? ORDER BY cleaning`,
    )
    .all(topicKey, partition, batch.leaderEpoch, batch.baseOffset) as CleanedCopy[];
  return rows.map((row) => ({ ...batch, ...row }));
}

/**
 * The offsets of a batch that remain after each cleaning, oldest first; empty if no cleaning changed it.
 * @throws CorruptBatchError when the remaining records differ from what was written
 */
export function remainingRecordsOf(
  file: Statements,
  partition: Pick<Partition, 'topicKey' | 'partition'>,
  batch: StoredBatch,
): readonly RemainingRecords[] {
  return cleanedCopies(file, partition, batch).map((copy) => {
    const offsets = new Set<number>();
    if (copy.recordCount > 0) {
      requireIntact(asRecordBatch(copy));
      for (const { offset } of decodeRecords(copy)) offsets.add(offset);
    }
    return { cleaning: copy.cleaning, offsets };
  });
}

/** Finds what removed a topic's records on purpose: retention, DeleteRecords or compaction. */
export class RemovalCauses {
  /** By partition and leader epoch. Each list has ascending end offsets. */
  private readonly deletions = new Map<string, EpochDeletion[]>();
  private readonly compactions = new Map<number, LossEvent>();

  constructor(private readonly topicId: string) {}

  get hasCompaction(): boolean {
    return this.compactions.size > 0;
  }

  /** The offset below which the records of this batch's leader epoch were deleted. */
  deletedBelow({ partition, leaderEpoch }: BatchPlace): number {
    return this.deletions.get(`${partition} ${leaderEpoch}`)?.at(-1)?.endOffset ?? 0;
  }

  /** The first deletion that removed this record, and not only another record with the same offset. */
  deletion({ partition, leaderEpoch }: BatchPlace, offset: number): LossEvent | undefined {
    const events = this.deletions.get(`${partition} ${leaderEpoch}`) ?? [];
    return events[firstIndexAfter(events, ({ endOffset }) => endOffset > offset)]?.event;
  }

  /** The cleaning that removed the record at `offset`: the first cleaning that did not keep it. */
  compaction(remaining: readonly RemainingRecords[], offset: number): LossEvent | undefined {
    const firstWithout = remaining.find(({ offsets }) => !offsets.has(offset));
    return firstWithout && this.compactions.get(firstWithout.cleaning);
  }

  apply({ record, offset, timeMs, cause }: HistoryEntry): void {
    if (record.type !== 'ReplicaLogsRecord' || record.topicId !== this.topicId) return;
    const { deletion, compaction, partitionId } = record;
    if (compaction) this.compactions.set(offset, { record: offset, timeMs, what: 'compaction', cause });
    if (!deletion) return;
    const { config, endOffset } = deletion;
    const what = config ? `${config.name}=${config.value}` : 'deletion of records';
    const event = { record: offset, timeMs, what, cause, endOffset };
    const log = record.logs.find(({ startOffset }) => startOffset === endOffset);
    for (const range of log ? epochRanges(log, deletion.fromOffset, endOffset) : []) {
      const key = `${partitionId} ${range.epoch}`;
      const events = this.deletions.get(key) ?? [];
      if (range.endOffset > (events.at(-1)?.endOffset ?? 0)) events.push({ endOffset: range.endOffset, event });
      this.deletions.set(key, events);
    }
  }
}
