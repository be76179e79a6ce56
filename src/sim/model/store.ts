import type { Cause } from './causes';
import type { Partition } from './cluster';
import type { FailureStorage } from './failedActions';
import type { BatchStorage } from './logView';
import type { ClusterRecord } from './records';
import type { StoredCluster } from './storedCluster';

/** The storage of one cluster, as `storage/sessions` uses it. `storage/store/sqliteStore` implements it. */
export interface ClusterStore {
  /** The caller sets `nowMs` before it reads. */
  readonly view: StoredCluster & { nowMs: number };
  readonly inTransaction: boolean;
  /** No other process can change the cluster until this store is closed. */
  readonly isHeld: boolean;
  /** This number changes when another process commits. */
  readonly dataVersion: number;
  /** Runs an action, and turns the errors of the storage into messages for the user. */
  withReadableErrors<T>(action: () => T): T;
  /** The error that tells the user that the stored data is invalid. */
  damagedError(): Error;
  /** The error that tells the user that the file was deleted or replaced. Undefined while it is in its place. */
  goneError(): Error | undefined;
  /** Lets the store go on after its file was deleted. For a temporary copy, which no other command uses. */
  allowRemoval(): void;
  /** Begins a transaction. Returns whether another process has committed since the last one began. */
  begin(access: 'read' | 'write'): boolean;
  commit(): void;
  rollBack(): void;
  appender(): Appender;
  /** Writes a named value that no record contains, such as the clock. `view.meta` reads it. Undefined deletes it. */
  setMeta(name: string, value: string | undefined): void;
  /** The values of `view.meta` whose names begin with a prefix. */
  metaValuesWithPrefix(prefix: string): readonly string[];
  /** Stores the JSON of a command's stretch, and adds its `release`. It replaces an undone stretch with the same id. */
  putStretch(id: number, json: string): void;
  hasStretch(id: number, json: string): boolean;
  /** The JSON of the stretches with the ids 0 to `count` - 1. */
  firstStretches(count: number): readonly string[];
  /**
   * Undoes the latest commands in the open write transaction. If the result is 'too-few', the caller must roll back.
   */
  undo(count: number): UndoRedoResult;
  redo(count: number): UndoRedoResult;
  /** Whether `undo(1)` would take back the command that uses this store. */
  isNextToUndo(): boolean;
  /** Frees unused space, including the data for undo and redo. Call it outside a transaction. */
  compact(): void;
  close(): void;
}

/** Adds the records of one write transaction to the history and applies them to the state. */
export interface Appender extends BatchStorage, FailureStorage {
  readonly nextOffset: number;
  /** @param before the partition that a PartitionChangeRecord changes */
  append(cause: Cause, record: ClusterRecord, before?: Partition): void;
  /** Writes the buffered records and the entries for `kafka-lab events`. Call it after each cause's last record. */
  finishCause(): void;
  /** Runs an action and rolls back the records that it appended. */
  dryRun<T>(action: () => T): T;
  /**
   * Marks the point to which undo returns. Earlier records of the transaction belong to the previous command.
   * @param words the command as typed; undefined if no command asked for the change
   * @param meta the values of `view.meta` at this point that are not written yet
   */
  beginCommand(words: readonly string[] | undefined, meta: Readonly<Record<string, string>>): void;
  /** Stores the data for undo. Call this last in the transaction. */
  finishCommand(effect: CommandEffect): void;
}

export interface CommandEffect {
  /** The transaction changed something, possibly only the clock. */
  readonly hasEffect: boolean;
  /** The command itself changed the cluster. False if it only read the cluster, even if time passed meanwhile. */
  readonly isChange: boolean;
  /** The transaction added records to the history. */
  readonly hasRecords: boolean;
}

export interface UndoRedoCommand {
  /** The arguments as the user typed them. */
  readonly words: readonly string[];
  /** Cluster time at which it began, ms. */
  readonly startMs: number;
}

/**
 * `taken`: success, with the commands in the order in which they were undone or redone. `too-few`: fewer commands are
 * available than the caller asked for.
 */
export type UndoRedoResult =
  | { readonly kind: 'taken'; readonly commands: readonly UndoRedoCommand[] }
  | { readonly kind: 'too-few'; readonly available: number };
