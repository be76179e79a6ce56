import { decodeRecords, type LogRecord } from '../../base/protocol/records';
import type { Topic } from '../../sim/model/cluster';
import type { LedgerBatch, OffsetRange } from '../../sim/model/ledger';
import type { RetryEffect } from '../../sim/model/records';
import { offsetsTopic } from '../../sim/model/topicNames';
import { isSealed } from './batchRecipe';
import { type BatchRow, batchFromRow } from './rows';
import type { StateView } from './stateView';

type LedgerRow = BatchRow & { partition: number; record: number; acknowledged: number };

/**
 * All batches that were ever written to a topic, sorted by partition, leader epoch and offset. The caller must not
 * write to the database until the iteration has ended, because SQLite would refuse the write.
 */
export function* ledgerRows(view: StateView, topic: Pick<Topic, 'key'>, only?: OffsetRange): Iterable<LedgerRow> {
  const inRange = only ? 'AND b.partition = ? AND b.last_offset >= ? AND b.base_offset < ?' : '';
  const values = only ? [topic.key, only.partition, only.from, only.to] : [topic.key];
  const rows = view
    .sql(
      `SELECT b.partition, b.record, a.base_offset IS NOT NULL, b.leader_epoch, b.base_offset, b.last_offset,
       b.base_timestamp_ms, b.max_timestamp_ms, b.producer_id, b.producer_epoch, b.base_sequence, b.transactional,
       b.control, b.acks, b.records, b.checksum, b.compression, b.segment, b.position FROM batch b
       LEFT JOIN acknowledged a ON a.topic = b.topic AND a.partition = b.partition AND a.leader_epoch = b.leader_epoch
       AND a.base_offset = b.base_offset
       WHERE b.topic = ? ${inRange} ORDER BY b.partition, b.leader_epoch, b.base_offset`,
    )
    .raw()
    .iterate(...values) as Iterable<unknown[]>;
  // The driver makes objects much more slowly than arrays.
  for (const row of rows) {
    yield {
      partition: row[0],
      record: row[1],
      acknowledged: row[2],
      leader_epoch: row[3],
      base_offset: row[4],
      last_offset: row[5],
      base_timestamp_ms: row[6],
      max_timestamp_ms: row[7],
      producer_id: row[8],
      producer_epoch: row[9],
      base_sequence: row[10],
      transactional: row[11],
      control: row[12],
      acks: row[13],
      records: row[14],
      checksum: row[15],
      compression: row[16],
      segment: row[17],
      position: row[18],
    } as LedgerRow;
  }
}

export function ledgerBatch(row: LedgerRow): LedgerBatch {
  // `record` is the offset of the batch's AppendRecord in the cluster's history.
  const { partition, record, acknowledged } = row;
  return Object.assign(batchFromRow(row), { partition, record, isAcknowledged: acknowledged === 1 });
}

/** A batch without its records, if it has an intact recipe. */
export function sealedHeader(row: LedgerRow): LedgerBatch | undefined {
  if (typeof row.records !== 'string') return undefined;
  const header = ledgerBatch({ ...row, records: null });
  return isSealed(header, row.records) ? header : undefined;
}

/** The values of an optional field in a topic's AppendRecords, each after its record's offset in the history. */
export function appendNotes<T>(view: StateView, topic: Topic, field: 'retryEffect' | 'droppedChecksum'): [number, T][] {
  return view
    .sql(`SELECT r.offset, r.data ->> $field FROM batch b JOIN record r ON r.offset = b.record
      WHERE b.topic = $topic AND instr(r.data, $field)`)
    .raw()
    .all({ field, topic: topic.key }) as [number, T][];
}

/** See `Ledger.retryEffects`. */
export function retryEffects(view: StateView, topic: Topic): ReadonlyMap<number, RetryEffect> {
  return new Map(appendNotes(view, topic, 'retryEffect'));
}

/** The records that the expiry of offsets wrote to __consumer_offsets. */
export function expiryTombstones(view: StateView): readonly LogRecord[] {
  const rows = view
    .sql(`SELECT b.* FROM batch b JOIN record r ON r.offset = b.record JOIN cause c ON c.id = r.cause
      WHERE b.topic = ? AND instr(c.data, '"rule":"offset-retention"') ORDER BY b.id`)
    .all(view.topic(offsetsTopic)?.key ?? -1) as BatchRow[];
  return rows.flatMap((row) => [...decodeRecords(batchFromRow(row))]);
}
