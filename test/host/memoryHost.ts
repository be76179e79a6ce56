import { posix } from 'node:path';
import Database from 'better-sqlite3';
import { parseDirectCall } from '../../src/features/labs/directCall';
import type { Host } from '../../src/host/host';
import type { Connection, Databases, Statement } from '../../src/host/interfaces/databases';
import type { FileStatus, FileSystem, OpenFile, WriteOptions } from '../../src/host/interfaces/files';
import type { CommandState } from '../../src/host/interfaces/processes';
import type { Shell } from '../../src/host/interfaces/shell';
import { nodeAlgorithms } from '../../src/host/node/nodeAlgorithms';

// A host that never touches the disk or another process. Like a browser, it gives out no Buffer, and it runs one
// command at a time.

interface Entry {
  readonly kind: 'file' | 'folder' | 'link';
  readonly ino: number;
  /** For a link: its target. */
  bytes: Uint8Array;
  changes: number;
}

function fail(code: string, path: string): never {
  throw Object.assign(new Error(`${code}: ${path}`), { code, syscall: 'memory' });
}

function missing(): never {
  throw new Error('The host in memory does not have this');
}

const encode = (content: string | Uint8Array) =>
  typeof content === 'string' ? new TextEncoder().encode(content) : new Uint8Array(content);

/** Its links can be read, but are not followed. */
class MemoryFiles implements FileSystem {
  readonly canRemoveOpenFiles = true;
  readonly showsTrueModes = false;
  private readonly entries = new Map<string, Entry>([['/', { kind: 'folder', ino: 0, bytes: encode(''), changes: 0 }]]);
  private lastIno = 0;

  constructor(private readonly workingFolder: string) {}

  private absolute = (path: string) => posix.resolve(this.workingFolder, path);
  private find = (path: string) => this.entries.get(this.absolute(path));
  entry = (path: string) => this.find(path) ?? fail('ENOENT', path);

  private add(path: string, kind: Entry['kind'], content = ''): Entry {
    if (this.find(path)) fail('EEXIST', path);
    if (this.entry(posix.dirname(path)).kind !== 'folder') fail('ENOTDIR', path);
    const entry = { kind, ino: ++this.lastIno, bytes: encode(content), changes: 0 };
    this.entries.set(this.absolute(path), entry);
    return entry;
  }

  status(path: string): FileStatus {
    const { kind, ino, bytes } = this.entry(path);
    return {
      isFile: () => kind === 'file',
      isDirectory: () => kind === 'folder',
      isSymbolicLink: () => kind === 'link',
      size: bytes.length,
      ino,
      ...{ dev: 0, mtimeMs: 0, mode: 0, uid: 0, gid: 0 },
    };
  }

  statusIfExists = (path: string) => (this.exists(path) ? this.status(path) : undefined);
  entryIfExists = this.statusIfExists;
  exists = (path: string) => this.find(path) !== undefined;
  changeMark = (path: string) => (this.exists(path) ? `${this.entry(path).ino} ${this.entry(path).changes}` : '');
  requireAccess = (path: string) => void this.entry(path);
  read = (path: string) => (this.entry(path).kind === 'folder' ? fail('EISDIR', path) : encode(this.entry(path).bytes));
  readText = (path: string) => new TextDecoder().decode(this.read(path));
  copy = (from: string, to: string) => this.write(to, this.read(from));
  makeLink = (target: string, path: string) => void this.add(path, 'link', target);
  readLink = this.readText;
  realPath = this.absolute;
  watch = missing;

  write(path: string, content: string | Uint8Array, { ifExists }: WriteOptions = {}): void {
    const file = this.open(path, this.exists(path) && ifExists !== 'fail' ? 'change' : 'create');
    const entry = this.entry(path);
    if (ifExists !== 'append') entry.bytes = encode('');
    file.write(encode(content), entry.bytes.length);
  }

  open(path: string, purpose: 'read' | 'change' | 'create'): OpenFile {
    const entry = purpose === 'create' ? this.add(path, 'file') : this.entry(path);
    let next = 0;
    return {
      read: (into, position) => {
        const piece = entry.bytes.subarray(position ?? next).subarray(0, into.length);
        into.set(piece);
        if (position === undefined) next += piece.length;
        return piece.length;
      },
      write: (bytes, position) => {
        const longer = new Uint8Array(Math.max(entry.bytes.length, (position ?? next) + bytes.length));
        longer.set(entry.bytes);
        longer.set(bytes, position ?? next);
        if (position === undefined) next += bytes.length;
        entry.bytes = longer;
        entry.changes++;
      },
      setMode: () => undefined,
      sync: () => undefined,
      close: () => undefined,
    };
  }

  rename(from: string, to: string): void {
    this.entries.set(this.absolute(to), this.entry(from));
    this.remove(from);
  }

  placeNew = (draft: string, path: string) => (this.exists(path) ? fail('EEXIST', path) : this.rename(draft, path));
  remove = (path: string) => (this.exists(path) ? this.removeIfExists(path) : fail('ENOENT', path));
  removeIfExists = (path: string) => void this.entries.delete(this.absolute(path));
  removeEmptyFolder = (path: string) => (this.list(path).length > 0 ? fail('ENOTEMPTY', path) : this.remove(path));

  removeTree(path: string): void {
    if (!this.exists(path)) return;
    for (const name of [...this.list(path, { recursive: true }), '.']) this.remove(posix.join(path, name));
  }

  list(folder: string, options?: { recursive: true }): string[] {
    this.entry(folder);
    const prefix = posix.join(this.absolute(folder), '/');
    const below = [...this.entries.keys()].filter((path) => path.startsWith(prefix) && path !== prefix);
    return below.map((path) => path.slice(prefix.length)).filter((name) => options || !name.includes('/'));
  }

  makeFolder(path: string, options?: { recursive?: true }): void {
    if (options?.recursive && this.exists(path)) return;
    if (options?.recursive) this.makeFolder(posix.dirname(path), options);
    this.add(path, 'folder');
  }

  makeUniqueFolder(prefix: string): string {
    const path = prefix + String(this.lastIno).padStart(6, '0');
    this.makeFolder(path);
    return path;
  }
}

/** Replaces the Buffers in a result of better-sqlite3. */
function withoutBuffers(value: unknown): unknown {
  if (value instanceof Uint8Array) return new Uint8Array(value);
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(withoutBuffers);
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, withoutBuffers(each)]));
}

/** A file is loaded for its first connection, and written back after its last one. They share one database. */
function memoryDatabases(files: MemoryFiles): Databases {
  const opened = new Map<Entry, { db: Database.Database; users: number }>();
  // Bytes 18 and 19 turn the write-ahead log off, because a database in memory cannot have one.
  const load = (bytes: Uint8Array) => new Database(Buffer.from(bytes).fill(1, 18, 20));

  const statement = (db: Database.Database, sql: string): Statement => {
    const prepared = db.prepare(sql);
    return {
      run: (...parameters) => {
        if (sql !== 'VACUUM INTO ?') return prepared.run(...parameters);
        files.write(String(parameters[0]), db.serialize());
        return { changes: 0, lastInsertRowid: 0 };
      },
      get: (...parameters) => withoutBuffers(prepared.get(...parameters)),
      all: (...parameters) => prepared.all(...parameters).map(withoutBuffers),
      *iterate(...parameters) {
        for (const row of prepared.iterate(...parameters)) yield withoutBuffers(row);
      },
      pluck() {
        prepared.pluck();
        return this;
      },
      raw() {
        prepared.raw();
        return this;
      },
      columns: () => prepared.columns(),
    };
  };
  const connection = (db: Database.Database, close: () => void): Connection => ({
    prepare: (sql) => statement(db, sql),
    exec(sql) {
      db.exec(sql);
      return this;
    },
    pragma: (text, options) => db.pragma(text, options),
    serialize: () => new Uint8Array(db.serialize()),
    get inTransaction() {
      return db.inTransaction;
    },
    close,
  });
  return {
    inMemory: (file) => {
      const db = file ? load(file) : new Database(':memory:');
      return connection(db, () => db.close());
    },
    open: (path) => {
      const entry = files.entry(path);
      const shared = opened.get(entry) ?? { db: load(entry.bytes), users: 0 };
      opened.set(entry, shared);
      shared.users++;
      return connection(shared.db, () => {
        if (--shared.users > 0) return;
        entry.bytes = new Uint8Array(shared.db.serialize());
        entry.changes++;
        shared.db.close();
        opened.delete(entry);
      });
    },
  };
}

/** It knows only a call of a tool, and `echo` or `printf` into a tool or a file. */
const simpleShell = (files: FileSystem): Shell => ({
  startForLab: (shellFolder, _tools, runTool) => ({
    run: async (command) => {
      const folder = posix.join(shellFolder, 'work');
      const call = parseDirectCall(command);
      if (!call) throw new Error(`This command needs a real shell: ${command}`);
      if ('file' in call) {
        files.write(posix.join(folder, call.file), call.text);
        return { output: '', exitCode: 0 };
      }
      const { texts, exitCode } = await runTool({ ...call, folder, home: '', input: encode(call.input) });
      return { output: texts.map(({ text }) => text).join(''), exitCode };
    },
    close: () => undefined,
  }),
  runScript: missing,
  withPromptShell: missing,
  needsMoreInput: missing,
});

/** @param packageFiles the contents of the package's files, by their paths in the package */
export function memoryHost(folder: string, packageFiles: ReadonlyMap<string, Uint8Array>): Host {
  const files = new MemoryFiles(folder);
  for (const each of [folder, '/tmp']) files.makeFolder(each, { recursive: true });
  for (const [name, bytes] of packageFiles) {
    files.makeFolder(posix.dirname(`/package/${name}`), { recursive: true });
    files.write(`/package/${name}`, bytes);
  }
  const innerCommands: CommandState[] = [];
  return {
    isInstalled: false,
    packageFolder: '/package',
    files,
    paths: posix,
    databases: memoryDatabases(files),
    shell: simpleShell(files),
    algorithms: nodeAlgorithms,
    user: { id: undefined, name: 'learner', homeFolder: folder, tempFolder: '/tmp' },
    processes: {
      ownId: 1,
      exists: (id) => id === 1,
      isRunning: (identity) => identity === 'memory',
      ownCommand: { folder, environment: {}, identity: 'memory', ownsProcess: false, sleep: missing },
      innerCommand: () => innerCommands.at(-1),
      runWithState: (state, action) => {
        innerCommands.push(state);
        return (action() as Promise<unknown>).finally(() => innerCommands.pop()) as ReturnType<typeof action>;
      },
      sleepSync: missing,
      handleSignals: missing,
      beforeSignalEnd: missing,
      limitHeapGrowth: () => undefined,
    },
    get terminal() {
      return missing();
    },
    get programs() {
      return missing();
    },
  };
}
