import { equalBytes, toText } from '../../base/bytes';
import { useAndClose } from '../../base/useAndClose';
import {
  ClusterFileError,
  DamagedFileError,
  diskFullError,
  withFileErrors,
  withSqliteErrors,
} from '../../host/files/fileErrors';
import { currentHost, fileSystem } from '../../host/host';
import type { Connection } from '../../host/interfaces/databases';
import type { OpenFile, SystemError } from '../../host/interfaces/files';
import { applicationIdIn, firstBytesOf, headerBytes, journalMode, pathExists, versionIn } from './clusterFile';
import { memoryDatabase } from './database';
import { applicationId, schemaVersion } from './fileLayout';
import { migrate } from './migrations';
import { schema } from './schema';

/** Permissions of the copy, whatever the umask. */
const fileMode = 0o644;
const chunkBytes = 1 << 20;
/**
 * The seal is a checksum of the file. It shows whether the file was changed after `copyInto` wrote it. The seal is in
 * bytes of the header that SQLite does not use. `copyFile` checks the seal, and writes zeros in its place in the copy.
 */
const sealOffset = 72;
const sealBytes = 20;

/**
 * Writes a consistent copy of a database into an empty file. Other processes can read and write the database meanwhile.
 * The copy is a single file, without a write-ahead log (`-wal`).
 * @param name the copy's final path, for messages
 */
export function copyInto(db: Connection, path: string, name = path): void {
  copyUnsealed(db, path, name);
  withFileErrors(name, 'written', () =>
    withFile(path, 'change', (file) => {
      const digest = currentHost().algorithms.hash('sha256');
      for (const piece of chunksWithoutSeal(file)) digest.update(piece);
      file.write(digest.digest().subarray(0, sealBytes), sealOffset);
      file.sync();
    }),
  );
}

/** Like `copyInto`, but the copy is not sealed, and may not have reached the disk. */
export function copyUnsealed(db: Connection, path: string, name = path): void {
  // SQLite would not say why it cannot create the file.
  withFileErrors(name, 'written', () => fileSystem().write(path, '', { mode: fileMode, ifExists: 'append' }));
  try {
    db.prepare('VACUUM INTO ?').run(currentHost().databases.nameInSql?.(path) ?? path);
  } catch (error) {
    throw /^SQLITE_(?:FULL|IOERR_(?:WRITE|FSYNC))$/.test((error as SystemError).code ?? '')
      ? diskFullError(name)
      : error;
  }
}

/** A file's bytes, with zeros instead of its seal. */
function* chunksWithoutSeal(file: OpenFile): Iterable<Uint8Array> {
  const bytes = new Uint8Array(chunkBytes);
  for (let at = 0; ; ) {
    const length = file.read(bytes, at);
    if (length === 0) return;
    if (at === 0) bytes.fill(0, sealOffset, sealOffset + sealBytes);
    yield bytes.subarray(0, length);
    at += length;
  }
}

/** Facts about the source file of `copyFile`. */
export interface CopyResult {
  readonly digest: string;
  /** The seal is correct, so the file is unchanged since `copyInto` wrote it. */
  readonly isSealed: boolean;
}

/**
 * Copies a cluster's file from an untrusted source. Call `prepareCopy` before the copy is used. Until then the copy
 * does not use a write-ahead log, so that checking it creates no further files.
 * @param from a cluster's file that no process has open
 * @param to a path that does not exist
 * @throws ClusterFileError when the file is missing, unreadable, incomplete, from a newer release, or has no cluster
 */
export function copyFile(from: string, to: string): CopyResult {
  return withFileErrors(from, 'read', () => {
    requireFile(from);
    return withFile(from, 'read', (source) => {
      const header = firstBytesOf(source, headerBytes);
      requireHeader(from, header);
      if (pathExists(`${from}-wal`) && fileSystem().status(`${from}-wal`).size > 0)
        throw new ClusterFileError([
          '{0}. {1}',
          ['{0} is in use, or its last command was killed: a part of it is in {0}-wal', from],
          ['Let a kafka-lab command finish there, or ask for a file that kafka-lab export has written'],
        ]);
      const digest = currentHost().algorithms.hash('sha256');
      withFileErrors(to, 'written', () =>
        withFile(to, 'create', (target) => {
          target.setMode(fileMode);
          for (const piece of chunksWithoutSeal(source)) {
            digest.update(piece);
            target.write(piece);
          }
          target.write(journalMode.rollbackJournal, journalMode.offset);
        }),
      );
      const hash = digest.digest();
      const seal = header.subarray(sealOffset, sealOffset + sealBytes);
      return { digest: toText(hash, 'hex'), isSealed: equalBytes(seal, hash.subarray(0, sealBytes)) };
    });
  });
}

/**
 * Checks a new copy, migrates it to the current schema, and runs `action` on it. Afterwards the copy is a normal
 * cluster file.
 * @param from the path of the original, for messages
 * @throws ClusterFileError when the copy is damaged
 */
export function prepareCopy(path: string, from: string, action: (db: Connection) => void): void {
  try {
    withSqliteErrors(path, () => {
      useAndClose(currentHost().databases.open(path), (db) => {
        db.exec('PRAGMA trusted_schema = OFF; PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF');
        if (!hasOnlyTables(db)) throw damagedCopyError(from);
        migrate(db);
        if (!hasCurrentSchema(db)) throw damagedCopyError(from);
        action(db);
      });
    });
  } catch (error) {
    throw error instanceof DamagedFileError ? damagedCopyError(from) : error;
  }
  withFileErrors(path, 'written', () =>
    withFile(path, 'change', (file) => {
      file.write(journalMode.writeAheadLog, journalMode.offset);
      file.sync();
    }),
  );
}

/** The bytes of a saved cluster in the current layout. An older layout may contain passwords. */
export function inCurrentLayout(saved: Uint8Array): Uint8Array {
  if (applicationIdIn(saved) !== applicationId || versionIn(saved) >= schemaVersion) return saved;
  const bytes = Uint8Array.from(saved).fill(0, sealOffset, sealOffset + sealBytes);
  // A database in memory cannot use a write-ahead log.
  bytes.set(journalMode.rollbackJournal, journalMode.offset);
  return useAndClose(currentHost().databases.inMemory(bytes), (db) => {
    migrate(db);
    return db.serialize();
  });
}

/** The error for a copy whose content is not a valid cluster. */
export function damagedCopyError(path: string): ClusterFileError {
  return new ClusterFileError(['{0} is damaged, or was changed by hand. kafka-lab does not use it', path], path);
}

function requireFile(path: string): void {
  const stats = fileSystem().statusIfExists(path);
  if (!stats) throw new ClusterFileError(['There is no file {0}', path]);
  if (!stats.isFile()) throw new ClusterFileError(['{0} is not a regular file, so it cannot contain a cluster', path]);
}

function requireHeader(path: string, header: Uint8Array): void {
  if (applicationIdIn(header) !== applicationId)
    throw new ClusterFileError(['{0} is not a cluster of kafka-lab, or it is badly damaged', path], path);
  const version = versionIn(header);
  if (version > schemaVersion)
    throw new ClusterFileError([
      '{0} was made by a newer kafka-lab (file version {1}, this one knows {2}): update kafka-lab',
      path,
      version,
      schemaVersion,
    ]);
  if (version < 1) throw damagedCopyError(path);
}

/** The file has no triggers, views or virtual tables, which could run code. */
function hasOnlyTables(db: Connection): boolean {
  const others = `SELECT 1 FROM sqlite_schema WHERE type NOT IN ('table', 'index') OR sql LIKE 'CREATE VIRTUAL%'`;
  return db.prepare(others).get() === undefined;
}

/** Every table has the same columns as in a new file. */
function hasCurrentSchema(db: Connection): boolean {
  return useAndClose(memoryDatabase(), (fresh) => {
    fresh.exec(schema);
    return JSON.stringify(layoutOf(db)) === JSON.stringify(layoutOf(fresh));
  });
}

function layoutOf(db: Connection): unknown {
  const tables = db.prepare("SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY name").pluck().all();
  return (tables as string[])
    .filter((name) => !name.startsWith('sqlite_stat'))
    .map((name) => [name, db.pragma(`table_xinfo("${name}")`)]);
}

function withFile<T>(path: string, purpose: 'read' | 'change' | 'create', action: (file: OpenFile) => T): T {
  return useAndClose(fileSystem().open(path, purpose, fileMode), action);
}
