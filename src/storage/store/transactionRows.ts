import type { TransactionExtraState, TransactionMetadata, TransactionState } from '../../sim/model/transactions';
import type { Statements } from './connection';

export interface TransactionRow {
  readonly id: string;
  readonly producer_id: number;
  readonly producer_epoch: number;
  readonly timeout_ms: number;
  readonly state: TransactionState;
  readonly start_ms: number;
  readonly partitions: string;
  /**
   * The other fields that the coordinator has in memory (a TransactionExtraState), as JSON from the table `txn_memory`.
   * Null for a row from schema version 5 or older.
   */
  readonly memory: string | null;
}

/** The query for rows of transactions. The caller adds conditions. */
export const selectTransactions =
  'SELECT txn.*, txn_memory.data AS memory FROM txn LEFT JOIN txn_memory ON txn_memory.id = txn.id';

export function transactionFromRow(row: TransactionRow): TransactionMetadata {
  return {
    transactionalId: row.id,
    producerId: row.producer_id,
    producerEpoch: row.producer_epoch,
    timeoutMs: row.timeout_ms,
    state: row.state,
    startMs: row.start_ms,
    partitions: JSON.parse(row.partitions) as TransactionMetadata['partitions'],
    ...(row.memory !== null && { memory: JSON.parse(row.memory) as TransactionExtraState }),
  };
}

/** Writes a transaction's rows, or deletes them if the coordinator has removed it (state Dead). */
export function writeTransaction(file: Pick<Statements, 'sql'>, transaction: TransactionMetadata): void {
  const { transactionalId, producerId, producerEpoch, timeoutMs, state, startMs, partitions, memory } = transaction;
  if (state === 'Dead') file.sql('DELETE FROM txn WHERE id = ?').run(transactionalId);
  else
    file
      .sql(`INSERT OR REPLACE INTO txn (id, producer_id, producer_epoch, timeout_ms, state, start_ms, partitions)
        VALUES (?, ?, ?, ?, ?, ?, ?)`)
      .run(transactionalId, producerId, producerEpoch, timeoutMs, state, startMs, JSON.stringify(partitions));
  // The column `waits` is 1 if the coordinator has written a next state (`pending`) that is not replicated yet.
  if (state === 'Dead' || !memory) file.sql('DELETE FROM txn_memory WHERE id = ?').run(transactionalId);
  else
    file
      .sql('INSERT OR REPLACE INTO txn_memory (id, updated_ms, waits, data) VALUES (?, ?, ?, ?)')
      .run(transactionalId, memory.updatedMs, memory.pending ? 1 : 0, JSON.stringify(memory));
}
