import { succeeds } from '../../../base/unlessFailed';
import { resultCodes, sqliteError } from './resultCodes';

// SQLite's WebAssembly is used without its JavaScript. That code is as large as SQLite itself, starts slowly, and has
// a file system that we do not need.

/** An address in SQLite's memory. */
export type Pointer = number;

/** The functions of SQLite's C interface that kafka-lab calls. */
export interface SqliteFunctions {
  sqlite3_malloc(bytes: number): Pointer;
  sqlite3_free(pointer: Pointer): void;
  sqlite3_vfs_register(vfs: Pointer, isDefault: number): number;
  sqlite3_open_v2(path: Pointer, db: Pointer, flags: number, vfs: Pointer): number;
  sqlite3_close_v2(db: Pointer): number;
  sqlite3_extended_result_codes(db: Pointer, isOn: number): number;
  sqlite3_errmsg(db: Pointer): Pointer;
  sqlite3_exec(db: Pointer, sql: Pointer, callback: 0, argument: 0, message: 0): number;
  sqlite3_get_autocommit(db: Pointer): number;
  sqlite3_changes(db: Pointer): number;
  sqlite3_total_changes(db: Pointer): number;
  sqlite3_last_insert_rowid(db: Pointer): bigint;
  sqlite3_serialize(db: Pointer, schema: Pointer, size: Pointer, flags: number): Pointer;
  sqlite3_deserialize(db: Pointer, schema: Pointer, data: Pointer, size: bigint, room: bigint, flags: number): number;
  sqlite3_prepare_v2(db: Pointer, sql: Pointer, bytes: number, statement: Pointer, tail: Pointer): number;
  sqlite3_finalize(statement: Pointer): number;
  sqlite3_step(statement: Pointer): number;
  sqlite3_reset(statement: Pointer): number;
  sqlite3_stmt_readonly(statement: Pointer): number;
  sqlite3_bind_parameter_count(statement: Pointer): number;
  sqlite3_bind_parameter_name(statement: Pointer, index: number): Pointer;
  sqlite3_bind_null(statement: Pointer, index: number): number;
  sqlite3_bind_double(statement: Pointer, index: number, value: number): number;
  sqlite3_bind_int64(statement: Pointer, index: number, value: bigint): number;
  sqlite3_bind_text(statement: Pointer, index: number, text: Pointer, bytes: number, destructor: Pointer): number;
  sqlite3_bind_blob(statement: Pointer, index: number, blob: Pointer, bytes: number, destructor: Pointer): number;
  sqlite3_column_count(statement: Pointer): number;
  sqlite3_column_name(statement: Pointer, column: number): Pointer;
  sqlite3_column_value(statement: Pointer, column: number): Pointer;
  sqlite3_value_type(value: Pointer): number;
  sqlite3_value_double(value: Pointer): number;
  sqlite3_value_text(value: Pointer): Pointer;
  sqlite3_value_blob(value: Pointer): Pointer;
  sqlite3_value_bytes(value: Pointer): number;
}

/** A function that SQLite calls. It returns an int. */
export interface Callback {
  /** One letter for each parameter: `i` for an int or a pointer, and `j` for a 64-bit integer. */
  readonly parameters: string;
  readonly run: (...values: never[]) => unknown;
  readonly returnsNothing?: true;
}

interface Memory {
  readonly buffer: ArrayBuffer;
  grow(pages: number): number;
}

interface Exports extends SqliteFunctions {
  __wasm_call_ctors(): void;
  readonly __indirect_function_table: { grow(count: number): number; set(index: number, value: unknown): void };
}

/** Node's types lack this global object. */
declare const WebAssembly: {
  Memory: new (limits: { initial: number; maximum: number }) => Memory;
  Module: new (bytes: Uint8Array) => object;
  Instance: new (module: object, imports: object) => { readonly exports: Record<string, unknown> };
  instantiate(bytes: Uint8Array, imports: object): Promise<{ readonly instance: { readonly exports: unknown } }>;
};

/** The limits of the memory are those with which SQLite was compiled. */
const pageBytes = 65_536;
const initialPages = 128;
const maxPages = 32_768;
/** Up to this length, a loop converts an ASCII text faster than TextDecoder and TextEncoder do. */
const shortText = 32;

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** A running SQLite, with access to its memory. */
export class SqliteModule {
  private readonly memory = new WebAssembly.Memory({ initial: initialPages, maximum: maxPages });
  /** The views are replaced when the memory grows. Do not keep one across a call of SQLite. */
  bytes = new Uint8Array(this.memory.buffer);
  view = new DataView(this.memory.buffer);
  c!: Exports;
  /** Room for two results that a function returns through pointers. */
  results: Pointer = 0;
  private scratchStart: Pointer = 0;
  private scratchLength = -1;

  /** @param wasm the file sqlite3.wasm of the package `@sqlite.org/sqlite-wasm` */
  static async start(wasm: Uint8Array): Promise<SqliteModule> {
    const sqlite = new SqliteModule();
    const system = sqlite.systemFunctions();
    const { instance } = await WebAssembly.instantiate(wasm, { env: system, wasi_snapshot_preview1: system });
    sqlite.c = { ...(instance.exports as Exports) };
    sqlite.c.__wasm_call_ctors();
    sqlite.results = sqlite.allocate(16);
    return sqlite;
  }

  allocate(length: number): Pointer {
    const pointer = length < 2 ** 31 ? this.c.sqlite3_malloc(Math.max(length, 1)) : 0;
    if (pointer === 0) throw sqliteError(resultCodes.NOMEM, 'out of memory');
    return pointer;
  }

  /** Room that is valid until the next call of this method. */
  scratch(length: number): Pointer {
    if (length > this.scratchLength) {
      const larger = this.allocate(length + pageBytes);
      this.c.sqlite3_free(this.scratchStart);
      [this.scratchStart, this.scratchLength] = [larger, length + pageBytes];
    }
    return this.scratchStart;
  }

  int32At(pointer: Pointer): number {
    return this.view.getInt32(pointer, true);
  }

  setInt32(pointer: Pointer, value: number): void {
    this.view.setInt32(pointer, value, true);
  }

  /** Without a length, the text ends at the first zero. */
  textAt(start: Pointer, length = this.bytes.indexOf(0, start) - start): string {
    const { bytes } = this;
    if (length <= shortText) {
      const codes = new Array<number>(length);
      let allBits = 0;
      for (let index = 0; index < length; index++) {
        codes[index] = bytes[start + index]!;
        allBits |= bytes[start + index]!;
      }
      if (allBits < 0x80) return String.fromCharCode(...codes);
    }
    return decoder.decode(bytes.subarray(start, start + length));
  }

  /** Writes UTF-8 without a final zero, and returns its length. It needs room for three bytes for each character. */
  writeText(text: string, start: Pointer): number {
    const { bytes } = this;
    if (text.length <= shortText) {
      let index = 0;
      for (; index < text.length && text.charCodeAt(index) < 0x80; index++)
        bytes[start + index] = text.charCodeAt(index);
      if (index === text.length) return index;
    }
    return encoder.encodeInto(text, bytes.subarray(start, start + text.length * 3)).written;
  }

  /** A text that ends with a zero. The caller frees it. */
  newText(text: string): Pointer {
    const pointer = this.allocate(text.length * 3 + 1);
    this.bytes[pointer + this.writeText(text, pointer)] = 0;
    return pointer;
  }

  withText<T>(text: string, action: (pointer: Pointer) => T): T {
    const pointer = this.newText(text);
    try {
      return action(pointer);
    } finally {
      this.c.sqlite3_free(pointer);
    }
  }

  /** A C structure whose fields have four bytes each. It is never freed. */
  newStructure(fields: readonly (number | Callback)[]): Pointer {
    const structure = this.allocate(fields.length * 4);
    for (const [index, field] of fields.entries()) {
      this.setInt32(structure + index * 4, typeof field === 'number' ? field : this.functionPointer(field));
    }
    return structure;
  }

  private functionPointer(callback: Callback): Pointer {
    const module = new WebAssembly.Module(exportingModule(callback));
    const table = this.c.__indirect_function_table;
    const pointer = table.grow(1);
    table.set(pointer, new WebAssembly.Instance(module, { f: { f: callback.run } }).exports.f);
    return pointer;
  }

  /** SQLite's own file system is never used, so all of its system calls fail. */
  private systemFunctions(): object {
    const provided: Readonly<Record<string, unknown>> = {
      memory: this.memory,
      emscripten_date_now: Date.now,
      emscripten_get_heap_max: () => maxPages * pageBytes,
      emscripten_resize_heap: (length: number) => this.growTo(length >>> 0),
      environ_sizes_get: (count: Pointer, length: Pointer) => {
        this.setInt32(count, 0);
        this.setInt32(length, 0);
        return 0;
      },
      environ_get: () => 0,
    };
    const notImplemented = () => -52;
    return new Proxy(provided, { get: (_, name: string) => provided[name] ?? notImplemented });
  }

  private growTo(length: number): boolean {
    const pages = this.bytes.length / pageBytes;
    const wantedPages = Math.max(Math.ceil(length / pageBytes), Math.min(Math.ceil(pages * 1.5), maxPages));
    if (!succeeds(() => this.memory.grow(wantedPages - pages))) return false;
    this.bytes = new Uint8Array(this.memory.buffer);
    this.view = new DataView(this.memory.buffer);
    return true;
  }
}

/** A function pointer needs a WebAssembly function. This module imports `f.f`, and exports it as `f`. */
function exportingModule({ parameters, returnsNothing }: Callback): Uint8Array {
  const [int32, int64, functionType, functionKind] = [0x7f, 0x7e, 0x60, 0];
  const withLength = (bytes: readonly number[]) => [bytes.length, ...bytes];
  const sectionWithOne = (id: number, item: readonly number[]) => [id, ...withLength([1, ...item])];
  const name = withLength([...encoder.encode('f')]);
  const parameterTypes = withLength([...parameters].map((letter) => (letter === 'j' ? int64 : int32)));
  const header = [...encoder.encode('\0asm'), 1, 0, 0, 0];
  const types = sectionWithOne(1, [functionType, ...parameterTypes, ...withLength(returnsNothing ? [] : [int32])]);
  const imports = sectionWithOne(2, [...name, ...name, functionKind, 0]);
  const exports = sectionWithOne(7, [...name, functionKind, 0]);
  return Uint8Array.from([...header, ...types, ...imports, ...exports]);
}
