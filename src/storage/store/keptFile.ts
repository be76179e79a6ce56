import { unlessFailed } from '../../base/unlessFailed';
import { currentHost } from '../../host/host';
import type { Connection } from '../../host/interfaces/databases';
import { type ConnectionKeeper, connectionKeepers, type LentConnection, realNameOf } from './connection';
import { closeConnection, openDatabase, tryToMergeJournal } from './database';

/** A test suite that forgets `close` must not run out of files. Each connection has three. */
const maxIdleFiles = 8;

/** The files with an idle connection. The first one has been idle longest. */
const idleFiles = new Set<KeptFile>();

/** Closes the connections that no command uses now. The next command opens its file again. */
export function closeIdleFiles(): void {
  for (const file of idleFiles) file.closeIdle();
}

/**
 * Keeps a temporary cluster's file open from one command to the next, because opening it takes half the time of a short
 * command. Only the connection and its statements remain. Each command gets a new store, with empty caches.
 *
 * Between commands the file has all changes, so it can be copied or measured as if it were closed. But another process
 * cannot replace it, and Windows cannot remove it. Call `release` or `close` before that.
 */
export class KeptFile implements ConnectionKeeper {
  /** A command may run on a simulated computer, which has other paths. */
  private readonly host = currentHost();
  private readonly name: string;
  private idle: { readonly db: Connection; readonly fileState: string } | undefined;
  /** The connections that commands use now. Each tool of a pipeline needs its own. */
  private readonly lent = new Set<Connection>();
  /** Those of them that were in use at a `release`. */
  private readonly released = new WeakSet<Connection>();

  /** @param path an absolute path. The file need not exist yet */
  constructor(private readonly path: string) {
    this.name = realNameOf(path);
  }

  /** From now until `close`, all commands of this process share the connection. */
  keep(): void {
    connectionKeepers.set(this.name, this);
  }

  close(): void {
    connectionKeepers.delete(this.name);
    this.release();
  }

  release(): void {
    for (const db of this.lent) this.released.add(db);
    this.closeIdle();
  }

  /** Releases the file if the path is that of the file, of a journal, or of a folder above them. */
  readonly releaseAt = (path: string): void => {
    const { join, sep } = this.host.paths;
    if (path.startsWith(this.path) || this.path.startsWith(join(path, sep))) this.release();
  };

  lend(path: string): LentConnection {
    if (this.idle?.fileState !== this.fileState()) this.closeIdle();
    const db = this.idle?.db ?? openTemporary(path);
    const fileId = this.fileId();
    this.idle = undefined;
    idleFiles.delete(this);
    this.lent.add(db);
    let isReturned = false;
    const giveBack = () => {
      if (!isReturned) this.takeBack(db, fileId);
      isReturned = true;
    };
    return { db, giveBack };
  }

  private takeBack(db: Connection, fileId: string | undefined): void {
    this.lent.delete(db);
    this.closeIdle();
    const isUsable = !this.released.has(db) && fileId === this.fileId() && isIdle(db);
    // SQLite, too, merges the journal only when the last connection closes.
    if (isUsable && (this.lent.size > 0 || tryToMergeJournal(db))) this.idle = { db, fileState: this.fileState() };
    else closeConnection(db);
    if (this.idle) idleFiles.add(this);
    if (idleFiles.size > maxIdleFiles) idleFiles.values().next().value!.closeIdle();
  }

  closeIdle(): void {
    idleFiles.delete(this);
    if (this.idle) closeConnection(this.idle.db);
    this.idle = undefined;
  }

  private fileId(): string | undefined {
    const stats = unlessFailed(() => this.host.files.status(this.path));
    return stats && `${stats.dev}:${stats.ino}:${stats.mode}`;
  }

  /** SQLite notices the commits of others, but not a file that was deleted or overwritten. */
  private fileState(): string {
    return `${this.fileId()} ${this.host.files.changeMark(this.path)}`;
  }
}

function openTemporary(path: string): Connection {
  const db = openDatabase(path);
  // A temporary cluster need not survive a power failure, so a merge need not wait for the disk.
  db.pragma('synchronous = OFF');
  return db;
}

/** Whether the connection is open, and has no unfinished transaction or read. */
function isIdle(db: Connection): boolean {
  return unlessFailed(() => !db.exec('').inTransaction) ?? false;
}
