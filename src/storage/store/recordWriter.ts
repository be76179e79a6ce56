import type { RecordType } from '../../sim/model/records';
import type { Statements } from './connection';

/** How many rows one statement adds. The overhead of one call to SQLite is as large as the work for one row. */
const rowsPerInsert = 20;
const columnCount = 5;
// With OR FAIL, SQLite keeps no journal for the statement. After a failure, the whole transaction is rolled back.
const insertOne = 'INSERT OR FAIL INTO record (offset, time_ms, type, data, cause) VALUES (?, ?, ?, ?, ?)';
const insertMany = insertOne + ', (?, ?, ?, ?, ?)'.repeat(rowsPerInsert - 1);

/** Buffers records and adds them to the history in groups. Call `flush` before reading the history. */
export class RecordWriter {
  /** Values of the rows that are not in the table yet. */
  private buffered: (string | number)[] = [];

  constructor(private readonly statements: Statements) {}

  /** @param timeMs cluster time @param cause id of its row in table `cause` */
  add(offset: number, timeMs: number, type: RecordType, data: string, cause: number): void {
    this.buffered.push(offset, timeMs, type, data, cause);
    if (this.buffered.length < rowsPerInsert * columnCount) return;
    this.statements.sql(insertMany).run(...this.buffered);
    this.buffered = [];
  }

  flush(): void {
    const { buffered } = this;
    if (buffered.length === 0) return;
    this.buffered = [];
    const insert = this.statements.sql(insertOne);
    for (let at = 0; at < buffered.length; at += columnCount) insert.run(buffered.slice(at, at + columnCount));
  }

  /** Drops the buffered rows after a rollback. */
  drop(): void {
    this.buffered = [];
  }
}
