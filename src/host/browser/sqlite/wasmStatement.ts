import type { Statement } from '../../interfaces/databases';
import { resultCodes } from './resultCodes';
import type { Pointer, SqliteFunctions, SqliteModule } from './sqliteModule';

const valueTypes = { integer: 1, float: 2, text: 3, blob: 4 } as const;
/** As a destructor, it makes SQLite copy the value. */
const transient = -1;

/** What a statement needs from its connection. */
export interface StatementOwner {
  readonly sqlite: SqliteModule;
  /** @throws TypeError after the connection was closed */
  readonly db: Pointer;
  readonly iterating: Set<WasmStatement>;
  /** @throws TypeError while rows are being iterated */
  requireIdle(): void;
  errorOf(resultCode: number): Error;
}

/** A prepared statement. It converts values and refuses wrong calls like better-sqlite3. */
export class WasmStatement implements Statement {
  private readonly sqlite: SqliteModule;
  private readonly c: SqliteFunctions;
  /** The names of the parameters without their prefix; undefined for `?`. */
  private readonly parameterNames: (string | undefined)[] = [];
  private readonly writes: boolean;
  private shape: 'object' | 'array' | 'value' = 'object';
  private columnNames: readonly string[] = [];

  constructor(
    private readonly owner: StatementOwner,
    readonly pointer: Pointer,
  ) {
    this.sqlite = owner.sqlite;
    this.c = owner.sqlite.c;
    this.writes = this.c.sqlite3_stmt_readonly(pointer) === 0;
    for (let index = 1; index <= this.c.sqlite3_bind_parameter_count(pointer); index++) {
      const name = this.c.sqlite3_bind_parameter_name(pointer, index);
      this.parameterNames.push(name === 0 ? undefined : this.sqlite.textAt(name + 1));
    }
  }

  run(...parameters: unknown[]): { changes: number; lastInsertRowid: number } {
    const { c } = this;
    const db = this.start(parameters);
    const totalBefore = c.sqlite3_total_changes(db);
    this.step();
    this.finish();
    return {
      changes: c.sqlite3_total_changes(db) === totalBefore ? 0 : c.sqlite3_changes(db),
      lastInsertRowid: Number(c.sqlite3_last_insert_rowid(db)),
    };
  }

  get(...parameters: unknown[]): unknown {
    this.start(parameters);
    const row = this.step() ? this.row(this.columnCount()) : undefined;
    this.finish();
    return row;
  }

  all(...parameters: unknown[]): unknown[] {
    this.start(parameters);
    const rows: unknown[] = [];
    let columnCount: number | undefined;
    while (this.step()) {
      columnCount ??= this.columnCount();
      rows.push(this.row(columnCount));
    }
    this.finish();
    return rows;
  }

  iterate(...parameters: unknown[]): IterableIterator<unknown> {
    this.start(parameters);
    const { iterating } = this.owner;
    iterating.add(this);
    let isDone = false;
    let columnCount: number | undefined;
    const end = (): IteratorResult<unknown> => {
      if (!isDone) {
        isDone = true;
        // Closing the connection has finished the statement.
        if (iterating.delete(this)) this.finish();
      }
      return { done: true, value: undefined };
    };
    const iterator: IterableIterator<unknown> = {
      [Symbol.iterator]: () => iterator,
      return: end,
      next: () => {
        try {
          if (!isDone) this.requireOpen();
          if (isDone || !this.step()) return end();
        } catch (error) {
          end();
          throw error;
        }
        columnCount ??= this.columnCount();
        return { done: false, value: this.row(columnCount) };
      },
    };
    return iterator;
  }

  pluck(): this {
    this.shape = 'value';
    return this;
  }

  raw(): this {
    this.shape = 'array';
    return this;
  }

  columns(): { name: string }[] {
    this.requireOpen();
    return Array.from({ length: this.c.sqlite3_column_count(this.pointer) }, (_, column) => ({
      name: this.sqlite.textAt(this.c.sqlite3_column_name(this.pointer, column)),
    }));
  }

  private requireOpen(): Pointer {
    return this.owner.db;
  }

  /** Binds the parameters, and returns the connection. */
  private start(parameters: readonly unknown[]): Pointer {
    const db = this.requireOpen();
    if (this.writes) this.owner.requireIdle();
    else if (this.owner.iterating.has(this)) throw new TypeError('This statement is busy executing a query');
    let values = parameters;
    let named: Readonly<Record<string, unknown>> | undefined;
    if (parameters.some(isCollection)) {
      named = parameters.find((each) => isCollection(each) && !Array.isArray(each)) as typeof named;
      values = parameters.filter((each) => named === undefined || each !== named).flat();
    }
    let next = 0;
    for (let index = 0; index < this.parameterNames.length; index++) {
      const name = this.parameterNames[index];
      if (name === undefined) {
        if (next === values.length) throw new RangeError('Too few parameter values were provided');
        this.bind(index + 1, values[next++]);
      } else if (named && Object.hasOwn(named, name)) this.bind(index + 1, named[name]);
      else throw new RangeError(`Missing named parameter "${name}"`);
    }
    if (next < values.length) throw new RangeError('Too many parameter values were provided');
    return db;
  }

  private bind(index: number, value: unknown): void {
    const { c, sqlite, pointer } = this;
    let resultCode: number;
    // better-sqlite3 binds whole numbers as floats too. That shows in divisions and in conversions to text.
    if (typeof value === 'number') resultCode = c.sqlite3_bind_double(pointer, index, value);
    else if (typeof value === 'string') {
      const text = sqlite.scratch(value.length * 3);
      resultCode = c.sqlite3_bind_text(pointer, index, text, sqlite.writeText(value, text), transient);
    } else if (value === null || value === undefined) resultCode = c.sqlite3_bind_null(pointer, index);
    else if (value instanceof Uint8Array) {
      const blob = sqlite.scratch(value.length);
      sqlite.bytes.set(value, blob);
      resultCode = c.sqlite3_bind_blob(pointer, index, blob, value.length, transient);
    } else if (typeof value === 'bigint') {
      if (BigInt.asIntN(64, value) !== value) throw new RangeError('The bound bigint is too big');
      resultCode = c.sqlite3_bind_int64(pointer, index, value);
    } else throw new TypeError('SQLite can only bind numbers, strings, bigints, bytes, and null');
    if (resultCode !== resultCodes.OK) throw this.owner.errorOf(resultCode);
  }

  /** Returns whether there is a row. */
  private step(): boolean {
    const resultCode = this.c.sqlite3_step(this.pointer);
    if (resultCode === resultCodes.ROW) return true;
    if (resultCode === resultCodes.DONE) return false;
    const error = this.owner.errorOf(resultCode);
    this.c.sqlite3_reset(this.pointer);
    throw error;
  }

  private finish(): void {
    const resultCode = this.c.sqlite3_reset(this.pointer);
    if (resultCode !== resultCodes.OK) throw this.owner.errorOf(resultCode);
  }

  /** Call it after the first step, in which SQLite prepares the statement again if the schema has changed. */
  private columnCount(): number {
    const count = this.c.sqlite3_column_count(this.pointer);
    if (this.shape === 'object' && count !== this.columnNames.length)
      this.columnNames = this.columns().map(({ name }) => name);
    return count;
  }

  private row(columnCount: number): unknown {
    if (this.shape === 'value') return this.value(0);
    if (this.shape === 'array') {
      const values: unknown[] = [];
      for (let column = 0; column < columnCount; column++) values.push(this.value(column));
      return values;
    }
    const row: Record<string, unknown> = {};
    for (let column = 0; column < columnCount; column++) row[this.columnNames[column]!] = this.value(column);
    return row;
  }

  private value(column: number): unknown {
    const { c, sqlite } = this;
    const value = c.sqlite3_column_value(this.pointer, column);
    const type = c.sqlite3_value_type(value);
    if (type === valueTypes.integer || type === valueTypes.float) return c.sqlite3_value_double(value);
    if (type !== valueTypes.text && type !== valueTypes.blob) return null;
    const start = type === valueTypes.text ? c.sqlite3_value_text(value) : c.sqlite3_value_blob(value);
    const length = c.sqlite3_value_bytes(value);
    return type === valueTypes.text ? sqlite.textAt(start, length) : sqlite.bytes.slice(start, start + length);
  }
}

/** Whether a parameter is an array of values, or an object with named values. */
function isCollection(parameter: unknown): boolean {
  return typeof parameter === 'object' && parameter !== null && !(parameter instanceof Uint8Array);
}
