import type { Statements } from './connection';
import { beginImmediate, enlargeCache } from './database';

/** How a store's transactions reach SQLite. They keep the connection's cached results true. */
export interface Transactions {
  readonly isOpen: boolean;
  /** A number that changes when another store commits a change. */
  readonly version: number;
  /** Returns true for the first transaction, and if another store has committed since the last one. */
  begin(access: 'read' | 'write'): boolean;
  commit(): void;
  rollBack(): void;
}

/** Each transaction is one of SQLite, so other processes see it after its commit. */
export class FileTransactions implements Transactions {
  private seenVersion = -1;
  private hasLargeCache = false;

  constructor(private readonly file: Statements) {}

  get isOpen(): boolean {
    return this.file.db.inTransaction;
  }

  get version(): number {
    return this.file.sql('PRAGMA data_version').pluck().get() as number;
  }

  begin(access: 'read' | 'write'): boolean {
    const { db, reads } = this.file;
    if (access === 'write' && !this.hasLargeCache) enlargeCache(db);
    this.hasLargeCache ||= access === 'write';
    if (access === 'write') beginImmediate(db);
    else db.exec('BEGIN');
    const { version } = this;
    // `isCurrent` is still set if SQLite has rolled the last transaction back by itself.
    const isOutdated = version !== this.seenVersion || reads.isCurrent;
    this.seenVersion = version;
    if (isOutdated) reads.clear();
    reads.isCurrent = true;
    return isOutdated;
  }

  commit(): void {
    this.file.db.exec('COMMIT');
    this.file.reads.isCurrent = false;
  }

  rollBack(): void {
    this.file.reads.isCurrent = false;
    this.file.reads.clear();
    this.file.db.exec('ROLLBACK');
  }
}
