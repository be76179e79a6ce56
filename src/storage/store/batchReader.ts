import { batchOverheadBytes } from '../../base/protocol/recordBatch';
import { noTimestamp, type Timestamp } from '../../base/protocol/timestamp';
import type { Partition } from '../../sim/model/cluster';
import type { BatchHeader, ReplicaLog, StoredBatch } from '../../sim/model/log';
import type { BatchPosition, EntryRange, OldestSegment } from '../../sim/model/logView';
import { epochRanges } from '../../sim/rules/lineage';
import { DisksView } from './disksView';
import { type BatchRow, batchFromRow } from './rows';

type PartitionKey = Pick<Partition, 'topicKey' | 'partition'>;

/** How many batch positions the first, second and later queries read. Many callers need only the first few. */
const pageSizes = [4, 32, 256] as const;

/** After a batch up to this size, `batches` reads a page of batches. After a larger one it reads only one batch. */
const smallBatchBytes = 32_768;
const smallBatchPageSize = 16;

/** These limits keep the memory of cached batches small. */
const maxKeptBatchBytes = 4096;
const maxKeptProducerBatches = 20;

interface KeptBatch {
  batch?: StoredBatch;
}

/** Columns that compaction may change. Both tables have them: `batch` (alias b) and `cleaned_batch` (alias c). */
const cleanableColumns = ['base_timestamp_ms', 'max_timestamp_ms', 'bytes', 'checksum', 'records'] as const;
/** `segment` is the base offset of the batch's segment. `position` is the number of bytes before the batch in it. */
const fixedColumns =
  'b.leader_epoch, b.base_offset, b.last_offset, b.producer_id, b.producer_epoch, b.base_sequence, b.transactional, ' +
  'b.control, b.acks, b.compression, b.segment, b.position';
const headerColumns =
  'leader_epoch, base_offset, last_offset, base_timestamp_ms, max_timestamp_ms, producer_id, producer_epoch, ' +
  'base_sequence, transactional, control, acks';
const inRange = 'b.topic = ? AND b.partition = ? AND b.leader_epoch = ? AND b.base_offset >= ? AND b.base_offset < ?';

/**
 * Joins each batch with its latest compacted form. The SQL parameter is the last cleaning (run of log compaction) to
 * consider. `record_count` is -1 for a removed batch.
 */
const latestCleaning = `LEFT JOIN cleaned_batch c ON c.id = (SELECT x.id FROM cleaned_batch x WHERE x.topic = b.topic
  AND x.partition = b.partition AND x.leader_epoch = b.leader_epoch AND x.base_offset = b.base_offset
  AND x.cleaning <= ? ORDER BY x.cleaning DESC LIMIT 1)`;

/**
 * Reads a log's batches in their original form or after a cleaning. A cleaning is one run of log compaction. A cleaning
 * is identified by the offset of its record in the cluster's history. The interface LogView describes the methods.
 * The base class DisksView reads other tables of the cluster's file, and provides `sql`.
 */
export class BatchReader extends DisksView {
  /** Reads a few batches at a time, so that the caller may write in between or stop early. */
  *batches(range: EntryRange): Iterable<StoredBatch> {
    const { topicKey, partition, epoch, startOffset, endOffset, cleaning } = range;
    // Fetches and coordinators read the newest batch several times.
    const kept = this.cachedWithBatches<KeptBatch>(`last read ${topicKey} ${partition} ${epoch}`, () => ({}));
    if (cleaning === undefined && kept.batch?.baseOffset === startOffset && kept.batch.lastOffset === endOffset - 1) {
      yield kept.batch;
      return;
    }
    const first = this.sql(
      'SELECT base_offset FROM batch WHERE topic = ? AND partition = ? AND leader_epoch = ? AND base_offset <= ? AND ' +
        'last_offset >= ? ORDER BY base_offset DESC LIMIT 1',
    );
    let from =
      (first.get(topicKey, partition, epoch, startOffset, startOffset) as { base_offset: number } | undefined)
        ?.base_offset ?? startOffset;
    for (let limit = 1; ; ) {
      const rows = this.pageQuery(range, cleanableColumns, limit)(from, endOffset) as BatchRow[];
      const batches = rows.map(batchFromRow);
      const last = batches.at(-1);
      if (cleaning === undefined && last && last.records.length <= maxKeptBatchBytes) kept.batch = last;
      yield* batches;
      if (!last || batches.length < limit) return;
      const { baseOffset, lastOffset, records } = last;
      // In a damaged file a batch may end before it starts.
      from = Math.max(baseOffset, lastOffset) + 1;
      if (from >= endOffset) return;
      limit = records.length > smallBatchBytes ? 1 : smallBatchPageSize;
    }
  }

  *batchPositions(range: EntryRange): Iterable<BatchPosition> {
    let from = range.startOffset;
    for (let page = 0; ; page++) {
      const limit = pageSizes[Math.min(page, pageSizes.length - 1)]!;
      const rows = this.pageQuery(range, ['max_timestamp_ms', 'bytes'], limit)(from, range.endOffset) as PositionRow[];
      yield* rows.map(positionFromRow);
      if (rows.length < limit) return;
      from = rows.at(-1)!.base_offset + 1;
    }
  }

  batchPositionAt(
    edge: 'first' | 'last',
    { topicKey, partition, epoch, startOffset, endOffset }: EntryRange,
  ): BatchPosition | undefined {
    const row = this.sql(
      `SELECT base_offset, last_offset, max_timestamp_ms, bytes, segment, position FROM batch b WHERE ${inRange} ` +
        `ORDER BY base_offset ${edge === 'last' ? 'DESC' : ''} LIMIT 1`,
    ).get(topicKey, partition, epoch, startOffset, endOffset) as PositionRow | undefined;
    return row && positionFromRow(row);
  }

  bytesOf(range: EntryRange): number {
    const { topicKey, partition, epoch, startOffset, endOffset, cleaning } = range;
    const parameters = [topicKey, partition, epoch, startOffset, endOffset];
    const row =
      cleaning === undefined
        ? this.sql(
            `SELECT coalesce(sum(b.bytes + ${batchOverheadBytes}), 0) AS bytes FROM batch b WHERE ${inRange}`,
          ).get(parameters)
        : this.sql(
            `SELECT coalesce(sum(coalesce(c.bytes, b.bytes) + ${batchOverheadBytes}), 0) AS bytes FROM batch b ` +
              `${latestCleaning} WHERE ${inRange} AND coalesce(c.record_count, 0) >= 0`,
          ).get(cleaning, ...parameters);
    return (row as { bytes: number }).bytes;
  }

  oldestSegment({ topicKey, partition }: PartitionKey, log: ReplicaLog, countsDiverged: boolean): OldestSegment {
    const { firstSegment, endOffset } = log;
    // A follower's log may begin in the middle of a segment.
    const { base } = this.sql(
      'SELECT max(segment) AS base FROM batch WHERE topic = ? AND partition = ? AND segment <= ?',
    ).get(topicKey, partition, firstSegment) as { base: number | null };
    const { next } = this.sql(
      'SELECT min(segment) AS next FROM batch WHERE topic = ? AND partition = ? AND segment > ?',
    ).get(topicKey, partition, firstSegment) as { next: number | null };
    // The table also has the batches of replicas that have diverged from this log.
    const epochEnds = Object.fromEntries(epochRanges(log, firstSegment).map((each) => [each.epoch, each.endOffset]));
    const { newest } = this.sql(
      'SELECT max(max_timestamp_ms) AS newest FROM batch WHERE topic = ? AND partition = ? AND segment = ? ' +
        "AND (? OR base_offset < json_extract(?, '$.' || leader_epoch))",
    ).get(topicKey, partition, base, Number(countsDiverged), JSON.stringify(epochEnds)) as { newest: Timestamp | null };
    return { maxTimestampMs: newest ?? noTimestamp, nextSegment: next !== null && next < endOffset ? next : undefined };
  }

  /** The last cleaning that changed a batch of the partition; -1 if there was none. */
  lastCleaning({ topicKey, partition }: PartitionKey): number {
    const row = this.sql(
      'SELECT coalesce(max(cleaning), -1) AS cleaning FROM cleaned_batch WHERE topic = ? AND partition = ?',
    ).get(topicKey, partition);
    return (row as { cleaning: number }).cleaning;
  }

  cachedWithBatches<T>(key: string, create: () => T): T {
    // No table has this name, because a new batch changes no stored one. Only a rollback and undo remove batches.
    return this.cached('stored batches', key, create);
  }

  producerBatches({ topicKey, partition }: PartitionKey, producerId: number, limit: number): readonly StoredBatch[] {
    // A leader asks before each append, so only the batches since the last call are read.
    const empty = () => ({ lastId: -1, batches: [] as readonly StoredBatch[] });
    const key = `producer ${topicKey} ${partition} ${producerId} ${limit}`;
    const known = limit > maxKeptProducerBatches ? empty() : this.cachedWithBatches(key, empty);
    // `producer_id >= 0` lets SQLite use the partial index `batch_producer`.
    const rows = this.sql(
      `SELECT id, ${headerColumns}, compression, checksum, segment, position,
           CASE control WHEN 'none' THEN NULL ELSE records END AS records
         FROM batch WHERE producer_id = ? AND producer_id >= 0 AND topic = ? AND partition = ? AND id > ?
         ORDER BY id DESC LIMIT ${limit}`,
    ).all(producerId, topicKey, partition, known.lastId) as (BatchRow & { id: number })[];
    known.lastId = rows[0]?.id ?? known.lastId;
    known.batches = [...rows.map(batchFromRow), ...known.batches].slice(0, limit);
    return known.batches;
  }

  transactionalBatches({ topicKey, partition }: PartitionKey): readonly BatchHeader[] {
    const rows = this.sql(
      `SELECT ${headerColumns} FROM batch WHERE topic = ? AND partition = ? AND transactional = 1 ORDER BY base_offset`,
    ).all(topicKey, partition) as BatchRow[];
    return rows.map(batchFromRow);
  }

  writeTimeMs({ topicKey, partition }: PartitionKey, { leaderEpoch, baseOffset }: BatchHeader): number {
    const row = this.sql(
      `SELECT r.time_ms AS ms FROM batch b JOIN record r ON r.offset = b.record WHERE ${inRange}`,
    ).get(topicKey, partition, leaderEpoch, baseOffset, baseOffset + 1) as { ms: number } | undefined;
    return row?.ms ?? 0;
  }

  producerIds({ topicKey, partition }: PartitionKey): readonly number[] {
    const rows = this.sql(
      'SELECT DISTINCT producer_id AS id FROM batch WHERE topic = ? AND partition = ? AND producer_id >= 0 ORDER ' +
        'BY producer_id',
    ).all(topicKey, partition);
    return (rows as { id: number }[]).map(({ id }) => id);
  }

  /** Returns a function that reads the rows of at most `limit` batches that start between two offsets. */
  private pageQuery(
    { topicKey, partition, epoch, cleaning }: EntryRange,
    columns: readonly string[],
    limit: number,
  ): (from: number, endOffset: number) => unknown[] {
    if (cleaning === undefined) {
      const select = [fixedColumns, ...columns.map((name) => `b.${name}`)].join();
      const statement = this.sql(
        `SELECT ${select} FROM batch b WHERE ${inRange} ORDER BY b.base_offset LIMIT ${limit}`,
      );
      return (from, endOffset) => statement.all(topicKey, partition, epoch, from, endOffset);
    }
    const select = [fixedColumns, 'c.record_count, c.delete_horizon_ms', ...columns.map(latestValueSql)].join();
    const statement = this.sql(
      `SELECT ${select} FROM batch b ${latestCleaning} WHERE ${inRange} AND coalesce(c.record_count, 0) >= 0 ` +
        `ORDER BY b.base_offset LIMIT ${limit}`,
    );
    return (from, endOffset) => statement.all(cleaning, topicKey, partition, epoch, from, endOffset);
  }
}

function latestValueSql(column: string): string {
  return `coalesce(c.${column}, b.${column}) AS ${column}`;
}

interface PositionRow {
  readonly base_offset: number;
  readonly last_offset: number;
  readonly max_timestamp_ms: Timestamp;
  readonly bytes: number;
  readonly segment: number;
  readonly position: number;
}

function positionFromRow(row: PositionRow): BatchPosition {
  return {
    baseOffset: row.base_offset,
    lastOffset: row.last_offset,
    maxTimestampMs: row.max_timestamp_ms,
    bytes: row.bytes + batchOverheadBytes,
    segment: row.segment,
    position: row.position,
  };
}
