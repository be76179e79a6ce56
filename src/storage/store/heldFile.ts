import { diskFullError, withSqliteErrors } from '../../host/files/fileErrors';
import { Statements } from './connection';
import { closeConnection, enlargeCache, openDatabase } from './database';
import { SqliteStore } from './sqliteStore';
import type { Transactions } from './transactions';

/**
 * A cluster's file with one open transaction of SQLite, which all its stores share. The file gets the changes of all
 * their commands at `commit`, or none of them. Other processes can read the earlier state meanwhile.
 */
export class HeldFile {
  readonly statements: Statements;
  /** The number of write transactions that its stores have ended. */
  version = 0;

  /** @throws ClusterFileError */
  constructor(readonly path: string) {
    const db = openDatabase(path);
    this.statements = new Statements(db);
    try {
      enlargeCache(db);
      // Savepoints would otherwise need a temporary file.
      db.pragma('temp_store = MEMORY');
      withSqliteErrors(path, () => db.exec('BEGIN IMMEDIATE'));
    } catch (error) {
      this.close();
      throw error;
    }
    this.statements.reads.isCurrent = true;
  }

  openStore(): SqliteStore {
    return new SqliteStore(this.statements.db, this.path, { transactions: new InnerTransactions(this) });
  }

  /** @throws ClusterFileError */
  commit(): void {
    this.requireTransaction();
    withSqliteErrors(this.path, () => this.statements.db.exec('COMMIT'));
  }

  /** Without a `commit` before it, the changes are discarded. */
  close(): void {
    closeConnection(this.statements.db);
  }

  /** SQLite ends a transaction by itself if it cannot write. A later change must then not be stored alone. */
  requireTransaction(): void {
    if (!this.statements.db.inTransaction) throw diskFullError(this.path);
  }
}

/** A write is a savepoint, and a read needs nothing. */
class InnerTransactions implements Transactions {
  private access: 'read' | 'write' | undefined;
  private seenVersion = -1;
  private ownWrites = 0;

  constructor(private readonly file: HeldFile) {}

  get isOpen(): boolean {
    return this.access !== undefined;
  }

  get version(): number {
    return this.file.version - this.ownWrites;
  }

  begin(access: 'read' | 'write'): boolean {
    this.file.requireTransaction();
    if (access === 'write') this.file.statements.sql('SAVEPOINT request').run();
    this.access = access;
    const isOutdated = this.version !== this.seenVersion;
    this.seenVersion = this.version;
    return isOutdated;
  }

  commit(): void {
    if (this.access === 'write') {
      this.file.statements.sql('RELEASE request').run();
      this.file.version++;
      this.ownWrites++;
    }
    this.access = undefined;
  }

  rollBack(): void {
    const { db, reads } = this.file.statements;
    const hasSavepoint = this.access === 'write' && db.inTransaction;
    this.access = undefined;
    reads.clear();
    if (hasSavepoint) db.exec('ROLLBACK TO request; RELEASE request');
  }
}
