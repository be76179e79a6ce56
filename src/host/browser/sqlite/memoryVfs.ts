import type { SystemError } from '../../interfaces/files';
import { FileEntry } from '../../memory/entries';
import type { MemoryFiles } from '../../memory/memoryFiles';
import { HeldLocks } from './fileLocks';
import { resultCodes } from './resultCodes';
import type { Callback, Pointer, SqliteModule } from './sqliteModule';

/** The flags of sqlite3_open_v2 and of a VFS's xOpen. */
export const openFlags = { readOnly: 1, readWrite: 2, create: 4, writeAheadLog: 0x80000 } as const;
const slotFlags = { unlock: 1, exclusive: 8 } as const;
const hasMovedControl = 20;
const powersafeOverwrite = 0x1000;
const sectorBytes = 4096;
const maxPathBytes = 4096;
/** The two copies of the header in the index of a write-ahead log. */
const indexHeaderBytes = 96;
/** The places of 32-bit words in one copy of that header (https://sqlite.org/walformat.html). */
const headerWords = { padding: 1, checksum: 10, length: 12 } as const;
/** SQLite holds this lock while it builds the index again. */
const recoverySlot = 1 << 2;
const unixEpochInJulianMs = 210_866_760_000_000;
const { OK, BUSY } = resultCodes;

/** What all connections to one file share. */
interface SharedFile {
  readonly locks: Set<HeldLocks>;
  /** The index of the write-ahead log. On a computer it is the file `-shm`. */
  readonly indexRegions: Pointer[];
  readonly indexUsers: Set<Handle>;
  /** Another tab has replaced or removed the file. */
  isSuperseded: boolean;
}

/** A file that SQLite has open. */
interface Handle {
  readonly file: FileEntry;
  readonly path: string;
  readonly shared: SharedFile;
  readonly locks: HeldLocks;
  /** Another tab has changed the file during this connection's transaction. */
  hasLostSnapshot: boolean;
  /** For a write-ahead log: the same connection's database. */
  readonly database: Handle | undefined;
  /** SQLite keeps the names of a database and of its journals in one piece of memory, in this order. */
  readonly name: Pointer;
}

/** SQLite's access to `MemoryFiles` (a VFS), with locks and write-ahead logs as on a computer. */
export class MemoryVfs {
  private readonly handles = new Map<Pointer, Handle>();
  private readonly sharedFiles = new Map<FileEntry, SharedFile>();
  private readonly methods: Pointer;
  private recoveryCount = 0;

  /** Registers itself as the default. */
  constructor(
    private readonly sqlite: SqliteModule,
    private readonly files: MemoryFiles,
  ) {
    this.methods = this.newMethods();
    sqlite.c.sqlite3_vfs_register(this.newVfs(), 1);
  }

  isOpen(file: FileEntry): boolean {
    return this.sharedFiles.has(file);
  }

  /**
   * Call this after a database or its write-ahead log got new content from outside. SQLite then finds an invalid index,
   * and builds it again as after a crash. With `numberRecovery`, that also empties the caches of all connections, and
   * changes their data_version.
   */
  noteOutsideChange(database: FileEntry): void {
    const shared = this.sharedFiles.get(database);
    const [firstRegion] = shared?.indexRegions ?? [];
    if (!shared || firstRegion === undefined) return;
    this.sqlite.bytes.fill(0, firstRegion, firstRegion + indexHeaderBytes);
    for (const handle of shared.indexUsers) handle.hasLostSnapshot ||= handle.locks.hasSlots;
  }

  /** Call this if a database was replaced or removed from outside. Its connections then fail. */
  noteOutsideRemoval(database: FileEntry): void {
    const shared = this.sharedFiles.get(database);
    if (shared) shared.isSuperseded = true;
    this.noteOutsideChange(database);
  }

  /**
   * A connection keeps its cache while the index has the header that it saw last. But a rebuilt index of an empty log
   * always has the same header, whatever another tab has merged into the database. So each one gets a new number.
   */
  private numberRecovery({ indexRegions: [firstRegion] }: SharedFile): void {
    const words = new Uint32Array(this.sqlite.bytes.buffer, firstRegion!, 2 * headerWords.length);
    words[headerWords.padding] = ++this.recoveryCount;
    let [first, second] = [0, 0];
    for (let at = 0; at < headerWords.checksum; at += 2) {
      first = (first + words[at]! + second) >>> 0;
      second = (second + words[at + 1]! + first) >>> 0;
    }
    words.set([first, second], headerWords.checksum);
    words.copyWithin(headerWords.length, 0, headerWords.length);
  }

  /** The structure sqlite3_vfs. */
  private newVfs(): Pointer {
    const { sqlite, files } = this;
    const [version, fileStructureBytes, unused] = [2, 4, 0];
    const xOpen = callback('iiiii', (_: Pointer, path: Pointer, pointer: Pointer, flags: number, outFlags: Pointer) =>
      this.open(path, pointer, flags, outFlags),
    );
    const xDelete = callback('iii', (_: Pointer, path: Pointer) =>
      attempt(resultCodes.IOERR_DELETE, () => files.removeIfExists(sqlite.textAt(path))),
    );
    const xAccess = callback('iiii', (_: Pointer, name: Pointer, _flags: number, result: Pointer) => {
      const path = sqlite.textAt(name);
      // SQLite expects that an empty journal counts as missing.
      return this.answer(result, files.exists(path) && files.status(path).size > 0);
    });
    const xFullPathname = callback('iiii', (_: Pointer, name: Pointer, room: number, result: Pointer) => {
      const given = sqlite.textAt(name);
      const path = files.exists(given) ? files.realPath(given) : given;
      if (path.length * 3 >= room) return resultCodes.CANTOPEN;
      sqlite.bytes[result + sqlite.writeText(path, result)] = 0;
      return OK;
    });
    const xRandomness = callback('iii', (_: Pointer, length: number, result: Pointer) => {
      sqlite.bytes.set(crypto.getRandomValues(new Uint8Array(length)), result);
      return length;
    });
    // No other connection can release a lock while this thread sleeps.
    const xSleep = callback('ii', (_: Pointer, microseconds: number) => microseconds);
    const xGetLastError = callback('iii', () => 0);
    const xCurrentTimeInt64 = callback('ii', (_: Pointer, result: Pointer) => {
      sqlite.view.setBigInt64(result, BigInt(Date.now() + unixEpochInJulianMs), true);
      return OK;
    });
    return sqlite.newStructure([
      ...[version, fileStructureBytes, maxPathBytes, unused, sqlite.newText('kafka-lab'), unused],
      ...[xOpen, xDelete, xAccess, xFullPathname, unused, unused, unused, unused],
      ...[xRandomness, xSleep, unused, xGetLastError, xCurrentTimeInt64],
    ]);
  }

  /** The structure sqlite3_io_methods. */
  private newMethods(): Pointer {
    const { sqlite } = this;
    const at = (pointer: Pointer) => this.handles.get(pointer)!;
    const version = 2;
    const xClose = callback('i', (pointer: Pointer) => this.close(pointer));
    const xRead = callback('iiij', (pointer: Pointer, into: Pointer, length: number, position: bigint) => {
      if (isOutdated(at(pointer))) return resultCodes.BUSY_SNAPSHOT;
      const piece = at(pointer).file.view(Number(position), length);
      sqlite.bytes.set(piece, into);
      if (piece.length === length) return OK;
      sqlite.bytes.fill(0, into + piece.length, into + length);
      return resultCodes.IOERR_SHORT_READ;
    });
    const xWrite = callback('iiij', (pointer: Pointer, from: Pointer, length: number, position: bigint) => {
      if (isOutdated(at(pointer))) return resultCodes.BUSY_SNAPSHOT;
      const bytes = sqlite.bytes.subarray(from, from + length);
      return attempt(resultCodes.FULL, () => at(pointer).file.write(bytes, Number(position)));
    });
    const xTruncate = callback('ij', (pointer: Pointer, size: bigint) =>
      attempt(resultCodes.FULL, () => {
        if (at(pointer).file.size !== Number(size)) at(pointer).file.resize(Number(size));
      }),
    );
    const xSync = callback('ii', () => OK);
    const xFileSize = callback('ii', (pointer: Pointer, result: Pointer) => {
      sqlite.view.setBigInt64(result, BigInt(at(pointer).file.size), true);
      return OK;
    });
    const xLock = callback('ii', (pointer: Pointer, level: number) => {
      if (at(pointer).shared.isSuperseded) return resultCodes.READONLY_DBMOVED;
      return at(pointer).locks.raiseTo(level) ? OK : BUSY;
    });
    const xUnlock = callback('ii', (pointer: Pointer, level: number) => {
      at(pointer).locks.level = Math.min(at(pointer).locks.level, level);
      return OK;
    });
    const xCheckReservedLock = callback('ii', (pointer: Pointer, result: Pointer) =>
      this.answer(result, at(pointer).locks.isAnyWriting),
    );
    const xFileControl = callback('iii', (pointer: Pointer, operation: number, result: Pointer) =>
      operation === hasMovedControl ? this.answer(result, this.hasMoved(at(pointer))) : resultCodes.NOTFOUND,
    );
    const xSectorSize = callback('i', () => sectorBytes);
    const xDeviceCharacteristics = callback('i', () => powersafeOverwrite);
    const xShmMap = callback(
      'iiiii',
      (pointer: Pointer, region: number, length: number, mayAdd: number, result: Pointer) =>
        this.mapIndex(at(pointer), region, mayAdd ? length : 0, result),
    );
    const xShmLock = callback('iiii', (pointer: Pointer, first: number, count: number, flags: number) => {
      const slots = ((1 << count) - 1) << first;
      const endsRecovery = slots & recoverySlot && flags === (slotFlags.unlock | slotFlags.exclusive);
      if (endsRecovery) this.numberRecovery(at(pointer).shared);
      return lockIndex(at(pointer), slots, flags);
    });
    const xShmBarrier: Callback = { parameters: 'i', run: () => undefined, returnsNothing: true };
    const xShmUnmap = callback('ii', (pointer: Pointer) => this.unmapIndex(at(pointer)));
    return sqlite.newStructure([
      ...[version, xClose, xRead, xWrite, xTruncate, xSync, xFileSize, xLock, xUnlock, xCheckReservedLock],
      ...[xFileControl, xSectorSize, xDeviceCharacteristics, xShmMap, xShmLock, xShmBarrier, xShmUnmap],
    ]);
  }

  /** @param name 0 for a temporary file */
  private open(name: Pointer, pointer: Pointer, flags: number, outFlags: Pointer): number {
    const path = name === 0 ? undefined : this.sqlite.textAt(name);
    const database = flags & openFlags.writeAheadLog ? this.databaseOf(name) : undefined;
    this.sqlite.setInt32(pointer, 0);
    return attempt(resultCodes.CANTOPEN, () => {
      const mayCreate = path !== undefined && flags & openFlags.create && !this.files.exists(path);
      const file =
        path === undefined ? new FileEntry(0o600) : this.files.fileAt(path, mayCreate ? 'changeOrCreate' : 'read');
      const shared: SharedFile = this.sharedFiles.get(file) ?? {
        locks: new Set(),
        indexRegions: [],
        indexUsers: new Set(),
        isSuperseded: false,
      };
      const locks = new HeldLocks(shared.locks);
      shared.locks.add(locks);
      this.sharedFiles.set(file, shared);
      this.handles.set(pointer, { file, path: path ?? '', shared, locks, hasLostSnapshot: false, database, name });
      this.sqlite.setInt32(pointer, this.methods);
      if (outFlags !== 0) this.sqlite.setInt32(outFlags, file.isReadOnly ? openFlags.readOnly : flags);
    });
  }

  /** The WebAssembly does not export sqlite3_database_file_object, so this finds the nearest name before the log's. */
  private databaseOf(logName: Pointer): Handle | undefined {
    const logPath = this.sqlite.textAt(logName);
    const before = [...this.handles.values()].filter(({ name, path }) => name < logName && `${path}-wal` === logPath);
    return before.sort((a, b) => a.name - b.name).at(-1);
  }

  private close(pointer: Pointer): number {
    const handle = this.handles.get(pointer)!;
    this.unmapIndex(handle);
    this.handles.delete(pointer);
    handle.shared.locks.delete(handle.locks);
    if (handle.shared.locks.size === 0) this.sharedFiles.delete(handle.file);
    return OK;
  }

  private hasMoved({ file, path }: Handle): boolean {
    return !this.files.exists(path) || this.files.status(path).ino !== file.ino;
  }

  /** @param newLength the length of the region if it is missing; 0 if a missing region must not be added */
  private mapIndex(handle: Handle, region: number, newLength: number, result: Pointer): number {
    const { indexRegions, indexUsers } = handle.shared;
    indexUsers.add(handle);
    while (newLength > 0 && indexRegions.length <= region) {
      const pointer = this.sqlite.c.sqlite3_malloc(newLength);
      if (pointer === 0) return resultCodes.NOMEM;
      this.sqlite.bytes.fill(0, pointer, pointer + newLength);
      indexRegions.push(pointer);
    }
    this.sqlite.setInt32(result, indexRegions[region] ?? 0);
    return OK;
  }

  private unmapIndex(handle: Handle): number {
    const { indexRegions, indexUsers } = handle.shared;
    handle.locks.unlockSlots(~0);
    indexUsers.delete(handle);
    if (indexUsers.size > 0) return OK;
    for (const region of indexRegions.splice(0)) this.sqlite.c.sqlite3_free(region);
    return OK;
  }

  private answer(result: Pointer, isTrue: boolean): number {
    this.sqlite.setInt32(result, Number(isTrue));
    return OK;
  }
}

function isOutdated(handle: Handle): boolean {
  return (handle.database ?? handle).hasLostSnapshot;
}

function lockIndex(handle: Handle, slots: number, flags: number): number {
  if (flags & slotFlags.unlock) {
    handle.locks.unlockSlots(slots);
    handle.hasLostSnapshot &&= handle.locks.hasSlots;
    return OK;
  }
  if (handle.shared.isSuperseded) return resultCodes.READONLY_DBMOVED;
  if (handle.hasLostSnapshot) return resultCodes.BUSY_SNAPSHOT;
  return handle.locks.lockSlots(slots, (flags & slotFlags.exclusive) !== 0) ? OK : BUSY;
}

function callback(parameters: string, run: (...values: never[]) => number): Callback {
  return { parameters, run };
}

/** An exception must not pass through SQLite, which could not clean up. */
function attempt(failureCode: number, action: () => void): number {
  try {
    action();
    return OK;
  } catch (error) {
    return (error as SystemError).syscall === undefined ? resultCodes.IOERR : failureCode;
  }
}
