import { releaseOf } from '../../base/oldEffects';
import type { Profile, ProfileId } from '../../base/profiles/profile';
import { profiles } from '../../base/profiles/profiles';
import { ClusterGoneError, damagedFileError, withSqliteErrors } from '../../host/files/fileErrors';
import { fileSystem } from '../../host/host';
import type { Connection } from '../../host/interfaces/databases';
import { controllerOf } from '../../sim/cluster/controllers';
import type { MigrationPhase } from '../../sim/model/records';
import type { Appender, ClusterStore, UndoRedoResult } from '../../sim/model/store';
import { journalMode } from './clusterFile';
import { connectionKeepers, type LentConnection, realNameOf, Statements } from './connection';
import { closeConnection, memoryDatabase, mergeJournal, openDatabase, watchForRemoval } from './database';
import { LatestCommands } from './latestCommands';
import { Replay } from './replay';
import { schema } from './schema';
import { SqliteAppender } from './sqliteAppender';
import { StoredView } from './storedView';
import { FileTransactions, type Transactions } from './transactions';
import { redoCommands, undoCommands } from './undoRedo';

/** Opens a cluster's file (see openDatabase). @throws ClusterFileError */
export function openStore(path: string): SqliteStore {
  const { db, giveBack } = connect(path);
  try {
    return new SqliteStore(db, path, { giveBack, isGone: watchForRemoval(path) });
  } catch (error) {
    giveBack();
    throw error;
  }
}

function connect(path: string): LentConnection {
  // A box refuses to name a file outside, and `openDatabase` has the better message for that.
  const mayBeKept = connectionKeepers.size > 0 && fileSystem().exists(path);
  const keeper = mayBeKept ? connectionKeepers.get(realNameOf(path)) : undefined;
  if (keeper) return keeper.lend(path);
  const db = openDatabase(path);
  return { db, giveBack: () => closeConnection(db) };
}

/** Creates a store in memory, lets `fill` write its first records, and returns the bytes for the file at `path`. */
export function newStoreBytes(
  path: string,
  meta: Readonly<Record<string, string>>,
  fill: (store: ClusterStore) => void,
): Uint8Array {
  const db = memoryDatabase();
  db.exec(`BEGIN IMMEDIATE; ${schema}`);
  const insert = db.prepare('INSERT INTO meta (name, value) VALUES (?, ?)');
  for (const [name, value] of Object.entries(meta)) insert.run(name, value);
  db.exec('COMMIT');
  const store = new SqliteStore(db, path);
  fill(store);
  const bytes = db.serialize();
  // Changes SQLite's header, so that the file will use a write-ahead log.
  bytes.set(journalMode.writeAheadLog, journalMode.offset);
  store.close();
  return bytes;
}

interface StoreOptions {
  /** `close` calls it. Default: it closes the connection. */
  readonly giveBack?: () => void;
  /** Whether the file has left its path. Default: it never does. */
  readonly isGone?: () => boolean;
  /** Those of a HeldFile, which also closes the connection. Default: each one is a transaction of SQLite. */
  readonly transactions?: Transactions;
}

/** A cluster in an SQLite database. Several processes may use its file at the same time. */
export class SqliteStore implements ClusterStore {
  readonly view: StoredView;
  private createdReplay: Replay | undefined;
  /** The data with which `undo` takes back the latest commands. */
  private readonly commands: LatestCommands;
  private readonly transactions: Transactions;
  private mayBeGone = false;

  /** @param path the file's name in error messages */
  constructor(
    readonly db: Connection,
    private readonly path: string,
    private readonly options: StoreOptions = {},
  ) {
    const identityQuery = `SELECT (SELECT value FROM meta WHERE name = 'profile'),
      (SELECT value FROM meta WHERE name = 'clusterId'), (SELECT phase FROM migration)`;
    const [id, clusterId, phase] = this.withReadableErrors(() => new Statements(db).sql(identityQuery).raw().get()) as [
      ProfileId,
      string | null,
      MigrationPhase | null,
    ];
    const profile = profiles[id] as Profile | undefined;
    if (profile === undefined) throw this.damagedError();
    this.view = new StoredView(db, profile, controllerOf(profile, phase ?? undefined), clusterId ?? '');
    this.commands = new LatestCommands(this.view);
    this.transactions = options.transactions ?? new FileTransactions(this.view);
  }

  /** It is created on first use, so that a command that only reads does not load its modules. */
  private get replay(): Replay {
    this.createdReplay ??= new Replay(this.view);
    return this.createdReplay;
  }

  get inTransaction(): boolean {
    return this.transactions.isOpen;
  }

  get isHeld(): boolean {
    return this.options.transactions !== undefined;
  }

  get dataVersion(): number {
    this.requireFile();
    return this.transactions.version;
  }

  withReadableErrors<T>(action: () => T): T {
    return withSqliteErrors(this.path, action);
  }

  damagedError(): Error {
    return damagedFileError(this.path);
  }

  goneError(): ClusterGoneError | undefined {
    return !this.mayBeGone && this.options.isGone?.() ? new ClusterGoneError(this.path) : undefined;
  }

  allowRemoval(): void {
    this.mayBeGone = true;
  }

  /** Begins a transaction. Returns true for the first one, and if another process has committed since the last one. */
  begin(access: 'read' | 'write'): boolean {
    this.requireFile();
    const isOutdated = this.transactions.begin(access);
    if (isOutdated) this.dropCaches();
    return isOutdated;
  }

  commit(): void {
    this.transactions.commit();
  }

  rollBack(): void {
    this.transactions.rollBack();
    // Forgets the records that are not written yet, and the row of this process's command, which may be gone now.
    this.view.newRecords.drop();
    this.commands.forgetOwnCommand();
    this.dropCaches();
  }

  appender(): Appender {
    return new SqliteAppender(this.view, this.replay, this.commands);
  }

  setMeta(name: string, value: string | undefined): void {
    if (value === undefined) this.view.sql('DELETE FROM meta WHERE name = ?').run(name);
    else this.view.writeMeta(name, value);
  }

  metaValuesWithPrefix(prefix: string): readonly string[] {
    return this.view.sql('SELECT value FROM meta WHERE instr(name, ?) = 1').pluck().all(prefix) as string[];
  }

  putStretch(id: number, json: string): void {
    const insert = "INSERT OR REPLACE INTO step (id, data) VALUES (?, json_set(?, '$.release', ?))";
    this.view.sql(insert).run(id, json, releaseOf(this.view));
  }

  hasStretch(id: number, json: string): boolean {
    const query = "SELECT 1 FROM step WHERE id = ? AND json_remove(data, '$.release') = json(?)";
    return this.view.sql(query).get(id, json) !== undefined;
  }

  firstStretches(count: number): readonly string[] {
    return this.view.sql('SELECT data FROM step WHERE id < ? ORDER BY id').pluck().all(count) as string[];
  }

  isNextToUndo(): boolean {
    return this.commands.isNextToUndo();
  }

  undo(count: number): UndoRedoResult {
    const result = undoCommands(this.view, count);
    this.view.reads.clear();
    this.dropCaches();
    return result;
  }

  redo(count: number): UndoRedoResult {
    const result = redoCommands(this.view, this.replay, count);
    this.view.reads.clear();
    this.dropCaches();
    return result;
  }

  /** Shrinks the file, and deletes the data for undo. While SQLite rewrites the file, it needs twice the disk space. */
  compact(): void {
    this.withReadableErrors(() => {
      this.db.exec('BEGIN IMMEDIATE');
      this.commands.clear();
      this.db.exec('COMMIT; VACUUM');
      mergeJournal(this.db);
    });
  }

  /** The last process that closes a file merges the journal (SQLite's write-ahead log) into it. */
  close(): void {
    if (this.isHeld) return;
    if (this.options.giveBack) this.options.giveBack();
    else closeConnection(this.db);
  }

  /** SQLite would go on with a deleted file, which no other command can see. */
  private requireFile(): void {
    const error = this.goneError();
    if (error) throw error;
  }

  private dropCaches(): void {
    this.view.clearCache();
    this.createdReplay?.clearCache();
  }
}
