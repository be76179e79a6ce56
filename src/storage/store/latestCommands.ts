import { replayedReleaseMeta } from '../../base/oldEffects';
import { storedWords } from '../../base/secrets/storedWords';
import type { CommandEffect } from '../../sim/model/store';
import type { BeforeImages } from './beforeImages';
import { historyTables } from './fileLayout';
import type { StateView } from './stateView';

// Undo restores the before-images of a command, removes its records from the history, and resets the clock and the
// random generator. So its cost depends only on the size of the change. Redo applies the removed records again.

/** Limits of undo: the number of commands, and the bytes of their before-images (see BeforeImages). */
const maxCommands = 100;
const maxBytes = 32 * 1024 * 1024;

/** For a statement that changes neither `id` nor `start`, so that the cached `lastCommandRow` stays true. */
const keepsLastRow = true;

export type HistoryTable = keyof typeof historyTables;
/** Tables of the history, to which commands only add rows. */
export const historyTableNames = Object.keys(historyTables) as readonly HistoryTable[];

/** The state at the beginning of a command. */
export interface CommandStart {
  /** All of table `meta`: the clock, the random generator, the profile. */
  readonly meta: Readonly<Record<string, string>>;
  /** For each table of the history, the id of the next row. The command's own rows start there. */
  readonly next: Readonly<Record<HistoryTable, number>>;
  /** The last key that table `topic` has assigned (its AUTOINCREMENT counter). */
  readonly topicKey: number;
}

/** A command that has no row in table `command` yet. */
export interface NewCommand {
  /** The command line as the user typed it, without passwords. */
  readonly words: readonly string[];
  /** The command's CommandStart, as JSON. */
  readonly start: string;
}

interface CommandKey {
  readonly id: number;
  readonly start: string;
}

/** Stores the latest commands and the table rows from before each of them, for undo. */
export class LatestCommands {
  /** The row of the command that this process runs. */
  private ownCommand: CommandKey | undefined;
  /** The before-images of a single command exceeded `maxBytes`. This process then stores nothing more for undo. */
  private isOverLimit = false;
  /** A command gets its row with its first effect. Its failed actions can come earlier, from this id on. */
  private firstFailure: { readonly id: number; readonly lastStart: string | undefined } | undefined;

  constructor(private readonly view: StateView) {}

  /** Call it after a rollback, because the row of this process's command may be gone. */
  forgetOwnCommand(): void {
    this.ownCommand = undefined;
  }

  /**
   * Captures the state at the beginning of a command. Returns undefined if this transaction only continues the latest
   * command. If another process has run a command since this one's last transaction, a new command begins.
   * @param words the command as typed
   * @param meta values of table `meta` that are not written yet
   */
  captureStart(words: readonly string[], meta: Readonly<Record<string, string>>): NewCommand | undefined {
    if (this.continuesLast()) return undefined;
    const next = Object.fromEntries(
      historyTableNames.map((table) => [table, this.lastRowId(table) + 1]),
    ) as CommandStart['next'];
    const lastStart = this.lastCommandRow()?.start;
    if (!this.firstFailure || this.firstFailure.lastStart !== lastStart)
      this.firstFailure = { id: next.failed_action, lastStart };
    const start = JSON.stringify({
      meta: { ...metaRows(this.view), ...meta },
      next: { ...next, failed_action: Math.min(next.failed_action, this.firstFailure.id) },
      topicKey: this.view.lastTopicKey(),
    } satisfies CommandStart);
    return { words: storedWords(words), start };
  }

  /** Adds the changes of due events (timers) to the previous command, so that its undo reverts them too. */
  saveDueChanges(images: BeforeImages): void {
    if (images.isEmpty) return;
    this.clearUndone();
    this.addImages(this.lastCommandRow()?.id, images.drain());
  }

  /**
   * Stores what undo needs for an SQLite transaction. `hasEffect`: the transaction changed something, possibly only the
   * clock. `hasRecords`: it added records to the history.
   * @param newCommand the result of `captureStart`
   */
  saveEffect(
    newCommand: NewCommand | undefined,
    { hasEffect, isChange, hasRecords }: CommandEffect,
    images: BeforeImages,
  ): void {
    if (!hasEffect) return;
    if (hasRecords || newCommand !== undefined) this.clearUndone();
    if (this.isOverLimit) return this.deleteAll();
    if (newCommand !== undefined) this.insertCommand(newCommand);
    const id = newCommand === undefined ? this.lastCommandRow()?.id : this.ownCommand?.id;
    // `isChange` is false if the command only read the cluster, even if time passed. Its column `changes` then stays 0,
    // and undo does not count the command.
    if (isChange && id !== undefined)
      this.view.sql('UPDATE command SET changes = 1 WHERE id = ? AND changes = 0', keepsLastRow).run(id);
    if (!images.isEmpty) this.addImages(id, images.drain());
  }

  /** Whether the latest command that changed something is this process's own. */
  isNextToUndo(): boolean {
    const next = this.view.sql('SELECT id, start FROM command WHERE changes = 1 ORDER BY id DESC LIMIT 1').get();
    return this.isOwn(next as CommandKey | undefined);
  }

  /** Makes undo and redo impossible from here on. */
  clear(): void {
    this.clearUndone();
    this.deleteAll();
  }

  /** Makes redo impossible from here on. */
  private clearUndone(): void {
    const isEmpty = () => this.view.sql('SELECT 1 FROM undone_command LIMIT 1').get() === undefined;
    if (this.view.cached('undone_command', 'none', isEmpty)) return;
    for (const table of ['command', ...historyTableNames]) this.view.sql(`DELETE FROM undone_${table}`).run();
  }

  private insertCommand({ words, start }: NewCommand): void {
    const inserted = this.view
      .sql('INSERT INTO command (words, changes, start, bytes) VALUES (?, 0, ?, 0)')
      .run(JSON.stringify(words), start);
    this.ownCommand = { id: Number(inserted.lastInsertRowid), start };
    this.deleteOld();
  }

  private continuesLast(): boolean {
    return this.isOwn(this.lastCommandRow());
  }

  private isOwn(row: CommandKey | undefined): boolean {
    // Compare `start` too, because SQLite reuses the id of a deleted row.
    return this.ownCommand !== undefined && row?.id === this.ownCommand.id && row.start === this.ownCommand.start;
  }

  private lastCommandRow(): CommandKey | undefined {
    const read = () => this.view.sql('SELECT id, start FROM command ORDER BY id DESC LIMIT 1').get();
    return this.view.cached('command', 'last', read) as CommandKey | undefined;
  }

  private lastRowId(table: HistoryTable): number {
    const column = historyTables[table];
    return (this.view.sql(`SELECT coalesce(max(${column}), -1) AS last FROM ${table}`).get() as { last: number }).last;
  }

  private addImages(command: number | undefined, images: string): void {
    if (command === undefined) return;
    this.view.sql('INSERT INTO before_image (command, images) VALUES (?, ?)').run(command, images);
    // RETURNING needs a temporary table, which takes longer than a second statement.
    this.view.sql('UPDATE command SET bytes = bytes + ? WHERE id = ?', keepsLastRow).run(images.length, command);
    const bytes = this.view.sql('SELECT bytes FROM command WHERE id = ?').pluck().get(command) as number;
    if (bytes <= maxBytes) return;
    this.isOverLimit = true;
    this.deleteAll();
  }

  private deleteAll(): void {
    this.deleteUpTo(Number.MAX_SAFE_INTEGER);
  }

  private deleteOld(): void {
    const rows = this.view.sql('SELECT id, bytes FROM command ORDER BY id DESC').all() as {
      id: number;
      bytes: number;
    }[];
    let bytes = 0;
    const tooOld = rows.find((row, index) => {
      bytes += row.bytes;
      return index >= maxCommands || bytes > maxBytes;
    });
    if (tooOld) this.deleteUpTo(tooOld.id);
  }

  private deleteUpTo(id: number): void {
    this.view.sql('DELETE FROM before_image WHERE command <= ?').run(id);
    this.view.sql('DELETE FROM command WHERE id <= ?').run(id);
  }
}

/** The rows of table `meta` that an undo restores, by name. It must not bring back the rules of an old release. */
export function metaRows(view: StateView): Record<string, string> {
  const rows = view.sql('SELECT name, value FROM meta WHERE name <> ?').all(replayedReleaseMeta) as {
    name: string;
    value: string;
  }[];
  return Object.fromEntries(rows.map(({ name, value }) => [name, value]));
}
