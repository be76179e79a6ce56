/** A prepared SQL statement. Its parameters are values in order, or one object with named values. */
export interface Statement {
  run(...parameters: unknown[]): { readonly changes: number; readonly lastInsertRowid: number | bigint };
  /** The first row; undefined if there is none. A row is an object with the names of the columns. */
  get(...parameters: unknown[]): unknown;
  all(...parameters: unknown[]): unknown[];
  iterate(...parameters: unknown[]): IterableIterator<unknown>;
  /** From now on, a row is only the value of its first column. */
  pluck(): this;
  /** From now on, a row is an array. */
  raw(): this;
  columns(): readonly { readonly name: string }[];
}

/** An open SQLite database. Its errors have SQLite's extended result code in `code`, such as SQLITE_BUSY. */
export interface Connection {
  prepare(sql: string): Statement;
  exec(sql: string): this;
  /** Returns the rows of a pragma. With `simple`, it returns only the first value. */
  pragma(text: string, options?: { readonly simple: true }): unknown;
  /** The bytes that a file with this database has. */
  serialize(): Uint8Array;
  readonly inTransaction: boolean;
  close(): void;
}

/** Opens SQLite databases. Their files are those of the host's `FileSystem`. */
export interface Databases {
  /** Opens a file that exists. `timeoutMs` is how long a statement waits for a lock (default: 5 s). */
  open(path: string, options?: { readonly timeoutMs?: number; readonly isReadOnly?: true }): Connection;
  /** A database in memory: empty, or a copy of a file that has no write-ahead log. */
  inMemory(file?: Uint8Array, options?: { readonly isReadOnly: true }): Connection;
  /** The form of a path for SQL statements that name a file. Default: the path itself. */
  nameInSql?(path: string): string;
  /** All connections are in one thread, so none can release a lock while a command blocks that thread. */
  readonly isWaitingUseless?: true;
}
