import { fixedCommand } from '../../base/text/phrase';
import { succeeds, unlessFailed, unlessThrown } from '../../base/unlessFailed';
import { useAndClose } from '../../base/useAndClose';
import {
  ClusterFileError,
  DamagedFileError,
  damagedFileError,
  fileInUseError,
  fileLockedError,
  fileReplacedError,
  NoSharedMemoryError,
  TransientFileError,
  withFileErrors,
  withSqliteErrors,
} from '../../host/files/fileErrors';
import { replacementLockOf, tryToLock } from '../../host/files/processLock';
import { currentHost, fileSystem } from '../../host/host';
import type { Connection } from '../../host/interfaces/databases';
import type { FileLock, SystemError } from '../../host/interfaces/files';
import { journalMode, journalsOf, pathExists } from './clusterFile';
import { releaseKeptFiles } from './connection';
import { schemaVersion } from './fileLayout';
import { migrate } from './migrations';
import { keepOldFile } from './oldFile';

// Several commands can use a cluster at once. Each change uses BEGIN IMMEDIATE, so it holds the write lock while it
// reads, decides and writes. The last command that closes the file merges the journal into it.
// To replace or remove the file, a command takes an exclusive lock. Otherwise SQLite could apply the remaining journal
// of another process to the new file. Windows cannot replace an open file, and closing it ends SQLite's lock. So a
// command first takes the *replacement lock*, a file that every process checks after opening and before writing.

/** How long a command waits for another command's transaction, ms. */
const busyTimeoutMs = 60_000;
/** How long a command waits for exclusive use of a file, and the pause between two attempts, ms. */
const lockTimeoutMs = 10_000;
const retryMs = 20;
/** How many times a command tries to open a file that other processes keep replacing. */
const maxReplacements = 10;

/**
 * Opens a cluster's file, and migrates it if its schema is older. The caller must first check the file's header with
 * `requireCluster`.
 * @throws ClusterFileError when it is missing, damaged, made by a newer release, or not readable
 */
export function openDatabase(path: string): Connection {
  return withJournalFallback(path, (mayRetry) => {
    for (let attempt = 1; ; attempt++) {
      waitForReplacement(path);
      const fileId = fileIdAt(path);
      const db = currentHost().databases.open(path, { timeoutMs: busyTimeoutMs });
      let hasBestJournal: boolean;
      try {
        requireVersion(path, db.pragma('user_version', { simple: true }) as number);
        hasBestJournal = db.pragma('journal_mode', { simple: true }) === 'wal' || lacksSharedMemory(db);
        // With a write-ahead log, this connection now holds a lock. Until it closes, no process can replace the file.
        // The first attempt requires a write-ahead log. After `switchToWal` was tried, any journal mode is accepted.
        if (isStillInPlace(path, fileId) && (hasBestJournal || attempt > 1)) {
          if (mayRetry) requireWritable(db);
          setPragmas(db);
          return migrated(db, path);
        }
        if (attempt === maxReplacements) throw fileReplacedError(path);
      } catch (error) {
        db.close();
        throw error;
      }
      db.close();
      if (!hasBestJournal) switchToWal(path);
    }
  });
}

/** A row of the table `meta`. It keeps later commands from switching back to the write-ahead log. */
const noSharedMemoryRow = 'noSharedMemory';

/**
 * Runs an action that opens the file, and converts SQLite's errors. A write-ahead log needs a file that processes map
 * into shared memory. If the file system cannot do that, the cluster's file gets a rollback journal instead, and the
 * action runs again.
 */
export function withJournalFallback<T>(path: string, open: (mayRetry: boolean) => T): T {
  try {
    return withSqliteErrors(path, () => withSharingRetries(path, open));
  } catch (error) {
    if (!(error instanceof NoSharedMemoryError)) throw error;
  }
  withExclusiveLock(path, (db) => {
    if (!db) return;
    db.pragma('journal_mode = DELETE');
    db.prepare("INSERT OR REPLACE INTO meta (name, value) VALUES (?, '1')").run(noSharedMemoryRow);
    for (const journal of journalsOf(path)) if (journal.endsWith('-shm')) fileSystem().remove(journal);
  });
  return withSqliteErrors(path, () => withSharingRetries(path, open));
}

/** The pauses between the attempts of `withSharingRetries`, ms. */
const sharingPausesMs = [20, 50, 100, 200, 400, 800, 1600];

/**
 * On Windows, a virus scanner or a removal can hold a journal for a moment. SQLite does not wait for the `-shm` file.
 * It fails, or silently opens the cluster only for reading. So this function repeats `open` after such errors.
 */
function withSharingRetries<T>(path: string, open: (mayRetry: boolean) => T): T {
  if (fileSystem().canRemoveOpenFiles) return open(false);
  for (const pauseMs of sharingPausesMs) {
    try {
      return open(true);
    } catch (error) {
      if (!/^SQLITE_(?:CANTOPEN|READONLY)/.test((error as SystemError).code ?? '')) throw error;
    }
    if (isMarkedReadOnly(path)) break;
    currentHost().processes.sleepSync(pauseMs);
  }
  return open(false);
}

function isMarkedReadOnly(path: string): boolean {
  return !succeeds(() => fileSystem().requireAccess(path, 'write'));
}

/** Throws SQLITE_READONLY for a connection that cannot write. It changes nothing, and waits for no other writer. */
function requireWritable(db: Connection): void {
  db.pragma('busy_timeout = 0');
  try {
    db.exec('DELETE FROM meta WHERE 0');
  } catch (error) {
    if ((error as SystemError).code?.startsWith('SQLITE_READONLY')) throw error;
  }
  db.pragma(`busy_timeout = ${busyTimeoutMs}`);
}

function lacksSharedMemory(db: Connection): boolean {
  return db.prepare('SELECT 1 FROM meta WHERE name = ?').get(noSharedMemoryRow) !== undefined;
}

/** Migrates the file. If the file is read-only, closes it and returns a migrated, read-only copy in memory. */
function migrated(db: Connection, path: string): Connection {
  try {
    // Most commands need not load the migrations.
    if (db.pragma('user_version', { simple: true }) !== schemaVersion) migrate(db, () => keepOldFile(path));
    return db;
  } catch (error) {
    if ((error as { code?: unknown }).code !== 'SQLITE_READONLY') throw error;
  }
  const bytes = db.serialize();
  db.close();
  // A database in memory cannot use a write-ahead log.
  bytes.set(journalMode.rollbackJournal, journalMode.offset);
  const copy = currentHost().databases.inMemory(bytes);
  migrate(copy);
  const migratedBytes = copy.serialize();
  copy.close();
  return currentHost().databases.inMemory(migratedBytes, { isReadOnly: true });
}

export function memoryDatabase(): Connection {
  return currentHost().databases.inMemory();
}

function requireVersion(path: string, version: number): void {
  if (version > schemaVersion)
    throw new ClusterFileError([
      '{0}. {1}',
      ['{0} was made by a newer kafka-lab (file version {1}, this one knows {2})', path, version, schemaVersion],
      ['Update kafka-lab, or create a new cluster with: {0}', fixedCommand`kafka-lab init --force`],
    ]);
  if (version < 1) throw damagedFileError(path);
}

/**
 * Runs `action` while no other process has the cluster's file open. Other processes wait, and then open whatever is at
 * the path. Needs no free disk space. A damaged file cannot be locked, but no process uses it either.
 * @param action gets the open database, or undefined if the file is damaged
 * @param waitMs how long to wait for processes that have it open
 * @throws ClusterFileError when it is in use for too long, or not writable
 */
export function withExclusiveLock(
  path: string,
  action: (db: Connection | undefined) => void,
  waitMs = currentHost().databases.isWaitingUseless ? 0 : lockTimeoutMs,
): void {
  withFileErrors(path, 'written', () => fileSystem().requireAccess(path, 'write'));
  releaseKeptFiles();
  for (let waitedMs = 0; ; waitedMs += retryMs) {
    try {
      tryExclusiveLock(path, action);
      return;
    } catch (error) {
      if (waitedMs >= waitMs || !(error instanceof TransientFileError)) throw error;
      currentHost().processes.sleepSync(retryMs);
    }
  }
}

/**
 * Runs an action that removes or replaces the cluster's file. No other process uses the file or writes a journal from
 * the start of `prepare` to the end of `action`.
 * @param prepare gets the open database. It is not called if the file is damaged
 * @throws ClusterFileError when it is in use for too long, or not writable
 */
export function withRemovableFile(
  path: string,
  prepare: ((db: Connection) => void) | undefined,
  action: () => void,
): void {
  let lock: FileLock | undefined;
  try {
    withExclusiveLock(path, (db) => {
      // Some damage shows only after the lock was taken.
      if (db) unlessThrown(DamagedFileError, () => withSqliteErrors(path, () => prepare?.(db)));
      if (fileSystem().canRemoveOpenFiles) return action();
      // Windows needs the file closed, and that ends SQLite's lock. The replacement lock takes over before that.
      lock = tryToLock(replacementLockOf(path));
      if (!lock) throw fileReplacedError(path);
    });
    if (lock) action();
  } finally {
    lock?.release();
  }
}

/** Whether a process holds the replacement lock. Then no process may keep the file open, or write to it. */
function isBeingReplaced(path: string): boolean {
  if (fileSystem().canRemoveOpenFiles) return false;
  const lockPath = replacementLockOf(path);
  if (!withFileErrors(path, 'read', () => pathExists(lockPath))) return false;
  // The file of a lock can remain after a power failure.
  const lock = withFileErrors(path, 'written', () => tryToLock(lockPath));
  lock?.release();
  return !lock;
}

function waitForReplacement(path: string): void {
  for (let waitedMs = 0; isBeingReplaced(path); waitedMs += retryMs) {
    if (waitedMs >= busyTimeoutMs) throw fileLockedError(path);
    currentHost().processes.sleepSync(retryMs);
  }
}

/** Whether an opened file is at its path and stays there. The connection must already hold a lock. */
function isStillInPlace(path: string, fileId: string): boolean {
  return fileIdAt(path) === fileId && !isBeingReplaced(path);
}

function tryExclusiveLock(path: string, action: (db: Connection | undefined) => void): void {
  if (isBeingReplaced(path)) throw fileReplacedError(path);
  const fileId = fileIdAt(path);
  useAndClose(currentHost().databases.open(path, { timeoutMs: 0 }), (db) => {
    try {
      withSqliteErrors(path, () => {
        // In exclusive mode the lock outlives the transaction, and SQLite needs no shared-memory file.
        db.exec('PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE; COMMIT');
      });
    } catch (error) {
      if (error instanceof TransientFileError) throw fileInUseError(path);
      // SQLite finds the journal by its name, so a file that was just replaced can give any error.
      if (!isStillInPlace(path, fileId)) throw fileReplacedError(path);
      if (!(error instanceof DamagedFileError)) throw error;
      action(undefined);
      return;
    }
    if (!isStillInPlace(path, fileId)) throw fileReplacedError(path);
    withSqliteErrors(path, () => action(db));
  });
}

/**
 * Switches a file to the write-ahead log. If an old release of kafka-lab was killed during init, its file still uses a
 * rollback journal. In that mode readers and writers block each other.
 */
function switchToWal(path: string): void {
  // Another process may use the file, or it may be read-only. The file also works with a rollback journal.
  unlessThrown(ClusterFileError, () =>
    withExclusiveLock(path, (db) => db?.pragma('journal_mode = WAL'), /* waitMs */ 0),
  );
}

/** How many times a writer waits 1 ms for the lock, before SQLite waits in its own way. */
const quickAttempts = 200;

/** Takes the write lock. SQLite alone soon tries only every 100 ms, and misses the short gaps of a load tool. */
export function beginImmediate(db: Connection): void {
  for (let attempt = 0; attempt < quickAttempts && !currentHost().databases.isWaitingUseless; attempt++) {
    try {
      db.exec(`PRAGMA busy_timeout = 1; BEGIN IMMEDIATE; PRAGMA busy_timeout = ${busyTimeoutMs}`);
      return;
    } catch (error) {
      db.exec(`PRAGMA busy_timeout = ${busyTimeoutMs}`);
      if (!(error as SystemError).code?.startsWith('SQLITE_BUSY')) throw error;
    }
  }
  db.exec('BEGIN IMMEDIATE');
}

/** Moves all commits from the write-ahead log into the file itself. */
export function mergeJournal(db: Connection): void {
  db.pragma('wal_checkpoint(TRUNCATE)');
}

/** Like `mergeJournal`, but it waits for no other connection. Returns whether the write-ahead log is now empty. */
export function tryToMergeJournal(db: Connection): boolean {
  const merge = () => {
    db.exec('PRAGMA busy_timeout = 0');
    const [result] = db.pragma('wal_checkpoint(TRUNCATE)') as { readonly busy: number; readonly log: number }[];
    db.exec(`PRAGMA busy_timeout = ${busyTimeoutMs}`);
    return result?.busy === 0 && result.log === 0;
  };
  return unlessFailed(merge) ?? false;
}

/** Closes a connection, and discards its open transaction. */
export function closeConnection(db: Connection): void {
  // An unfinished read keeps the journal open. The next command merges it.
  unlessFailed(() => db.close());
}

/** Returns a function that tells whether the open file at this path was deleted or replaced since this call. */
export function watchForRemoval(path: string): () => boolean {
  const files = fileSystem();
  if (!files.canRemoveOpenFiles) return () => false;
  const opened = withFileErrors(path, 'read', () => files.status(path));
  return () => {
    const present = withFileErrors(path, 'read', () => files.statusIfExists(path));
    return present?.ino !== opened.ino || present.dev !== opened.dev;
  };
}

/** Identifies the file at a path, so that a replacement is noticed. */
function fileIdAt(path: string): string {
  const { dev, ino } = withFileErrors(path, 'read', () => fileSystem().status(path));
  // Windows never replaces an open file, and the numbers of some network drives change.
  return fileSystem().canRemoveOpenFiles ? `${dev}:${ino}` : '';
}

/**
 * The sizes of SQLite's page cache. A reader needs most pages only once. A change of many partitions needs the same
 * pages many times, so a writer gets a larger cache.
 */
const readCacheKiB = 8192;
const writeCacheKiB = 65_536;

/** Enlarges the page cache for a change to a big cluster. */
export function enlargeCache(db: Connection): void {
  db.pragma(`cache_size = -${writeCacheKiB}`);
}

function setPragmas(db: Connection): void {
  // With a write-ahead log, NORMAL keeps every commit if the process dies. Only a power failure may lose the last ones.
  db.pragma('synchronous = NORMAL');
  db.pragma(`cache_size = -${readCacheKiB}`);
}
