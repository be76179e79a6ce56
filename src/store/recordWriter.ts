import type { ClusterRecord } from '../model/records';
import type { Statements } from './connection';

/** How many rows one statement adds. Calling SQLite costs as much as adding a row. */
const rowsPerInsert = 20;
const columns = 5;
const insertOne = 'INSERT INTO record (offset, time_ms, type, data, cause) VALUES (?, ?, ?, ?, ?)';
const insertMany = insertOne + ', (?, ?, ?, ?, ?)'.repeat(rowsPerInsert - 1);

/** Adds records to the history in groups. Call `flush` before reading the history during a turn. */
export class RecordWriter {
  /** Values of the rows that are not in the table yet. */
  private waiting: (string | number)[] = [];

  constructor(private readonly file: Statements) {}

  /** @param timeMs cluster time @param cause id of its row in table `cause` */
  add(offset: number, timeMs: number, record: ClusterRecord, cause: number): void {
    this.waiting.push(offset, timeMs, record.type, JSON.stringify(record), cause);
    if (this.waiting.length < rowsPerInsert * columns) return;
    this.file.sql(insertMany).run(this.waiting);
    this.waiting = [];
  }

  /** Writes the waiting rows to the table. */
  flush(): void {
    const { waiting } = this;
    if (waiting.length === 0) return;
    this.waiting = [];
    const insert = this.file.sql(insertOne);
    for (let at = 0; at < waiting.length; at += columns) insert.run(waiting.slice(at, at + columns));
  }

  /** Drops the waiting rows after a rollback. */
  drop(): void {
    this.waiting = [];
  }
}
