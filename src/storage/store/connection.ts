import { SmallCache } from '../../base/smallCache';
import { currentHost } from '../../host/host';
import type { Connection, Statement } from '../../host/interfaces/databases';
import { countWork } from '../../host/process/workCount';
import { CachedReads } from './cachedReads';

interface ConnectionData {
  readonly prepared: Map<string, Statement>;
  readonly reads: CachedReads;
}

const dataOfConnections = new WeakMap<Connection, ConnectionData>();

export interface LentConnection {
  readonly db: Connection;
  /** Call it in place of `db.close`. */
  readonly giveBack: () => void;
}

/** What a store needs of a KeptFile. Most processes have none, and do not load its code. */
export interface ConnectionKeeper {
  /** @param path the file's path for the current command @throws ClusterFileError */
  lend(path: string): LentConnection;
  /** Closes the file now, or when the commands that use it end. A later command opens it again. */
  release(): void;
}

/** By the `realNameOf` their files. */
export const connectionKeepers = new Map<string, ConnectionKeeper>();

/** A name that is the same on each simulated computer that has the file. */
export function realNameOf(path: string): string {
  return currentHost().databases.nameInSql?.(path) ?? path;
}

export function releaseKeptFiles(): void {
  for (const keeper of connectionKeepers.values()) keeper.release();
}

/** Some texts depend on their input, and a connection can stay open for hours. */
const maxPrepared = 500;

const writtenTablePattern = /\b(?:INTO|UPDATE|DELETE\s+FROM)\s+(\w+)/;

/**
 * Prepares SQL statements on first use, because a short command needs only a few. All users of a connection share its
 * statements and its cached results.
 */
export class Statements {
  private readonly prepared: Map<string, Statement>;
  readonly reads: CachedReads;

  constructor(readonly db: Connection) {
    const data = dataOfConnections.get(db) ?? { prepared: new SmallCache(maxPrepared), reads: new CachedReads(db) };
    dataOfConnections.set(db, data);
    this.prepared = data.prepared;
    this.reads = data.reads;
  }

  /** @param updatesCache the statement writes, and its caller keeps `reads` up to date */
  sql(text: string, updatesCache = false): Statement {
    countWork();
    let statement = this.prepared.get(text);
    if (!statement) {
      statement = this.db.prepare(text);
      const table = updatesCache ? undefined : writtenTablePattern.exec(text)?.[1];
      if (table !== undefined) statement = new WritingStatement(statement, this.reads, table);
      this.prepared.set(text, statement);
    }
    return statement;
  }

  /** The result of a query that reads only this table. `key` names the query and its parameters. */
  cached<T>(table: string, key: string, read: () => T): T {
    countWork('cachedRead');
    return this.reads.get(table, key, read);
  }
}

/** Drops the cached results of its table each time that it runs. */
class WritingStatement implements Statement {
  constructor(
    private readonly statement: Statement,
    private readonly reads: CachedReads,
    private readonly table: string,
  ) {}

  private get writer(): Statement {
    this.reads.drop(this.table);
    return this.statement;
  }

  run(...parameters: unknown[]): ReturnType<Statement['run']> {
    return this.writer.run(...parameters);
  }

  get(...parameters: unknown[]): unknown {
    return this.writer.get(...parameters);
  }

  all(...parameters: unknown[]): unknown[] {
    return this.writer.all(...parameters);
  }

  iterate(...parameters: unknown[]): IterableIterator<unknown> {
    return this.writer.iterate(...parameters);
  }

  pluck(): this {
    this.statement.pluck();
    return this;
  }

  raw(): this {
    this.statement.raw();
    return this;
  }

  columns(): ReturnType<Statement['columns']> {
    return this.statement.columns();
  }
}
