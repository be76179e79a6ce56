import type { Connection } from '../../interfaces/databases';
import { resultCodes, sqliteError } from './resultCodes';
import type { Pointer, SqliteModule } from './sqliteModule';
import { type StatementOwner, WasmStatement } from './wasmStatement';

const deserializeFlags = { freeOnClose: 1, resizable: 2, readOnly: 4 } as const;
/** The defaults of better-sqlite3 that differ in the WebAssembly build. With them, both write the same files. */
const defaults = ['page_size = 4096', 'foreign_keys = ON'];

/** An open database in SQLite's WebAssembly. It never waits for a lock. */
export class WasmConnection implements Connection, StatementOwner {
  readonly iterating = new Set<WasmStatement>();
  private pointer: Pointer;
  private readonly statements = new Set<Pointer>();
  /** A connection can stay open for hours, while each command prepares its own statements. */
  private readonly unusedStatements = new FinalizationRegistry<Pointer>((statement) => this.finalize(statement));

  constructor(
    readonly sqlite: SqliteModule,
    path: string,
    flags: number,
  ) {
    const { c, results } = sqlite;
    const resultCode = sqlite.withText(path, (name) => c.sqlite3_open_v2(name, results, flags, 0));
    this.pointer = sqlite.int32At(results);
    if (resultCode !== resultCodes.OK) {
      const error = this.errorOf(resultCode);
      this.close();
      throw error;
    }
    c.sqlite3_extended_result_codes(this.pointer, 1);
    for (const setting of defaults) this.pragma(setting);
  }

  get db(): Pointer {
    if (this.pointer === 0) throw new TypeError('The database connection is not open');
    return this.pointer;
  }

  get inTransaction(): boolean {
    return this.pointer !== 0 && this.sqlite.c.sqlite3_get_autocommit(this.pointer) === 0;
  }

  prepare(sql: string): WasmStatement {
    const statement = this.compile(sql);
    this.unusedStatements.register(statement, statement.pointer);
    return statement;
  }

  exec(sql: string): this {
    const { db, sqlite } = this;
    this.requireIdle();
    this.check(sqlite.withText(sql, (text) => sqlite.c.sqlite3_exec(db, text, 0, 0, 0)));
    return this;
  }

  pragma(text: string, options?: { readonly simple: true }): unknown {
    this.requireIdle();
    const statement = this.compile(`PRAGMA ${text}`);
    try {
      return options?.simple ? statement.pluck().get() : statement.all();
    } finally {
      this.finalize(statement.pointer);
    }
  }

  serialize(): Uint8Array {
    const { db, sqlite } = this;
    const start = sqlite.withText('main', (schema) => sqlite.c.sqlite3_serialize(db, schema, sqlite.results, 0));
    const length = Number(sqlite.view.getBigInt64(sqlite.results, true));
    if (start === 0 && length !== 0) throw sqliteError(resultCodes.NOMEM, 'out of memory');
    try {
      return sqlite.bytes.slice(start, start + length);
    } finally {
      sqlite.c.sqlite3_free(start);
    }
  }

  /** Replaces the database with a copy of a file. */
  load(file: Uint8Array, { isReadOnly }: { readonly isReadOnly: boolean }): void {
    const { db, sqlite } = this;
    const copy = sqlite.allocate(file.length);
    sqlite.bytes.set(file, copy);
    const size = BigInt(file.length);
    const flags = deserializeFlags.freeOnClose | (isReadOnly ? deserializeFlags.readOnly : deserializeFlags.resizable);
    this.check(sqlite.withText('main', (schema) => sqlite.c.sqlite3_deserialize(db, schema, copy, size, size, flags)));
  }

  /** It also ends unfinished reads. On a computer, the end of the process would release their locks. */
  close(): void {
    this.iterating.clear();
    for (const statement of this.statements) this.finalize(statement);
    this.sqlite.c.sqlite3_close_v2(this.pointer);
    this.pointer = 0;
  }

  requireIdle(): void {
    if (this.iterating.size > 0) throw new TypeError('This database connection is busy executing a query');
  }

  errorOf(resultCode: number): Error {
    return sqliteError(resultCode, this.sqlite.textAt(this.sqlite.c.sqlite3_errmsg(this.pointer)));
  }

  private check(resultCode: number): void {
    if (resultCode !== resultCodes.OK) throw this.errorOf(resultCode);
  }

  private compile(sql: string): WasmStatement {
    const { db, sqlite } = this;
    const { results } = sqlite;
    const rest = sqlite.withText(sql, (text) => {
      this.check(sqlite.c.sqlite3_prepare_v2(db, text, -1, results, results + 4));
      return sqlite.textAt(sqlite.int32At(results + 4));
    });
    const pointer = sqlite.int32At(results);
    if (pointer === 0 || /^[\s;]*\w/.test(rest)) {
      sqlite.c.sqlite3_finalize(pointer);
      throw new RangeError('The SQL text must contain exactly one statement');
    }
    this.statements.add(pointer);
    return new WasmStatement(this, pointer);
  }

  private finalize(statement: Pointer): void {
    if (this.statements.delete(statement)) this.sqlite.c.sqlite3_finalize(statement);
  }
}
