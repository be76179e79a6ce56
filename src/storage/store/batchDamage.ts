import { CorruptBatchError, requireIntact } from '../../base/protocol/recordBatch';
import { decodeRecords } from '../../base/protocol/records';
import { asRecordBatch } from '../../sim/log/storedBatch';
import type { ReplicaLog, StoredBatch } from '../../sim/model/log';
import type { BatchDamage } from '../../sim/model/storedCluster';
import { epochRanges } from '../../sim/rules/lineage';
import { cleanedCopies } from './removals';
import { type BatchRow, batchFromRow } from './rows';
import type { StateView } from './stateView';

/** Finds damaged batches among all that were ever written, and gaps in the replicas' logs. */
export function* batchDamage(view: StateView): Iterable<BatchDamage> {
  const wasCompacted = view.sql('SELECT EXISTS (SELECT 1 FROM cleaned_batch)').pluck().get() === 1;
  // Nothing may throw between `iterate` and the loop: SQLite cannot close a file with an unfinished read.
  const rows = view
    .sql('SELECT b.*, t.name AS topicName FROM batch b LEFT JOIN topic t ON t.key = b.topic ORDER BY b.id')
    .iterate() as Iterable<BatchRow & { topic: number; partition: number; topicName: string | null; bytes: number }>;
  for (const row of rows) {
    const batch = batchFromRow(row);
    const copies = wasCompacted ? cleanedCopies(view, { topicKey: row.topic, partition: row.partition }, batch) : [];
    const topic = row.topicName ?? `(deleted topic ${row.topic})`;
    const where = `${topic}-${row.partition} at offset ${row.base_offset}`;
    const damage = damageOf({ ...batch, bytes: row.bytes });
    if (damage !== undefined) yield { where, found: damage };
    for (const copy of copies) {
      // A copy is the batch after one log compaction. `recordCount` is negative if that compaction removed the batch.
      const copyDamage = copy.recordCount < 0 ? undefined : damageOf(copy);
      if (copyDamage !== undefined) yield { where, found: `as compaction left it: ${copyDamage}` };
    }
  }
  for (const partition of view.partitionsHoldingRecords())
    for (const log of view.replicaLogs(partition).values()) {
      const missing = missingRecords(view, partition, log);
      const where = `${partition.topic}-${partition.partition} on broker ${log.broker}`;
      if (missing !== 0) yield { where, found: `${missing} of ${log.endOffset} records are not there` };
    }
}

function damageOf(batch: StoredBatch & { readonly bytes: number }): string | undefined {
  if (batch.bytes !== batch.records.length) return `${batch.records.length} bytes instead of ${batch.bytes}`;
  try {
    requireIntact(asRecordBatch(batch));
    // The offsets of the records must increase, and must be within the batch's range.
    let last = batch.baseOffset - 1;
    for (const { offset } of decodeRecords(batch)) {
      if (offset <= last || offset > batch.lastOffset) return `offset ${offset} is out of order`;
      last = offset;
    }
    return undefined;
  } catch (error) {
    if (error instanceof CorruptBatchError) return error.message;
    throw error;
  }
}

/**
 * The number of records of a log that are missing in the file. Even records that retention has deleted must be in the
 * file. Offsets before the log's first leader epoch do not count, because a copy of a real cluster (`init --like`) has
 * no records for them.
 */
function missingRecords(
  view: StateView,
  { topicKey, partition }: { readonly topicKey: number; readonly partition: number },
  log: ReplicaLog,
): number {
  const count = view.sql(
    'SELECT coalesce(sum(last_offset - base_offset + 1), 0) AS n FROM batch WHERE topic = ? AND partition = ? AND ' +
      'leader_epoch = ? AND base_offset >= ? AND base_offset < ?',
  );
  let storedCount = 0;
  for (const { epoch, startOffset, endOffset } of epochRanges(log))
    storedCount += (count.get(topicKey, partition, epoch, startOffset, endOffset) as { n: number }).n;
  const firstOffset = log.lineage[0]?.startOffset ?? log.endOffset;
  return log.endOffset - firstOffset - storedCount;
}
