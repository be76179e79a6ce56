import { preparedMeta } from '../../sim/model/preparedRecords';
import type { UndoRedoCommand, UndoRedoResult } from '../../sim/model/store';
import { BeforeImages } from './beforeImages';
import { dropFailuresSinceUndo } from './failedActions';
import { historyTables } from './fileLayout';
import { wholeRecord } from './historyRows';
import { type CommandStart, historyTableNames, metaRows } from './latestCommands';
import type { Replay } from './replay';
import { RowRestorer } from './rowRestorer';
import type { StateView } from './stateView';

interface CommandRow {
  readonly id: number;
  /** The command's arguments, as JSON. */
  readonly words: string;
  /**
   * 1 if the command changed something. `kafka-lab clock advance` is such a command. 0 if the command only read the
   * cluster, even if time passed meanwhile.
   */
  readonly changes: number;
  /** The state before the command: a CommandStart as JSON. */
  readonly start: string;
}

interface UndoneRow extends CommandRow {
  /** Table `meta` after the command, as JSON. */
  readonly finish: string;
}

/**
 * Undoes the latest commands that changed something, and everything since. The tables, the history, the clock and the
 * random generator return to the state before the first of them. Call it in a transaction. If there are too few
 * commands, it changes nothing.
 * @param count the number of commands
 * @returns the kind 'taken' (success) with the undone commands, or 'too-few' with the number of available commands
 */
export function undoCommands(view: StateView, count: number): UndoRedoResult {
  const rows = undoableRows(view);
  const selected = firstChanges(rows, count);
  if (!selected) return tooFew(rows);
  // Failed node starts and failed leader elections are stored for the nodes' log files. If there are already undone
  // commands, delete the failures since the last undo or redo. Otherwise these failures would appear between the
  // commands that a redo restores.
  dropFailuresSinceUndo(view);
  let metaAfter: CommandStart['meta'] = metaRows(view);
  for (const row of selected) {
    view.sql('INSERT INTO undone_command SELECT *, ? FROM command WHERE id = ?').run(JSON.stringify(metaAfter), row.id);
    metaAfter = startOf(row).meta;
  }
  const { id } = selected.at(-1)!;
  const { meta, next: firstRowIds, topicKey: lastTopicRowId } = startOf(selected.at(-1)!);
  // Commands only add rows to these tables. `historyTables[table]` is the column that numbers the rows.
  for (const table of historyTableNames) {
    const fromClause = `FROM ${table} WHERE ${historyTables[table]} >= ?`;
    view.sql(`INSERT INTO undone_${table} SELECT * ${fromClause}`).run(firstRowIds[table]);
    view.sql(`DELETE ${fromClause}`).run(firstRowIds[table]);
  }
  const restorer = new RowRestorer(view);
  const newestImages = view.sql('SELECT id, images FROM before_image WHERE command >= ? ORDER BY id DESC LIMIT 1');
  const remove = view.sql('DELETE FROM before_image WHERE id = ?');
  for (let row = newestImages.get(id); row !== undefined; row = newestImages.get(id)) {
    const { id: image, images: text } = row as { id: number; images: string };
    restorer.restoreAll(text);
    remove.run(image);
  }
  view.sql('DELETE FROM command WHERE id >= ?').run(id);
  view.sql("UPDATE sqlite_sequence SET seq = ? WHERE name = 'topic'").run(lastTopicRowId);
  setMeta(view, meta);
  return { kind: 'taken', commands: changesOf(selected) };
}

/** Table `meta` as it would be after an undo of one command, of two commands, and so on. */
export function metaAfterUndos(view: StateView): readonly CommandStart['meta'][] {
  return undoableRows(view)
    .filter((row) => row.changes === 1)
    .map((row) => startOf(row).meta);
}

/** The latest commands, newest first, without those that prepared a lab. */
function undoableRows(view: StateView): readonly CommandRow[] {
  const all = view.sql('SELECT id, words, changes, start FROM command ORDER BY id DESC').all() as CommandRow[];
  return all.filter((row) => startOf(row).meta[preparedMeta] === view.meta(preparedMeta));
}

/**
 * Redoes `count` undone commands, oldest first. It returns the same kinds as `undoCommands`. A new change of the
 * cluster empties the `undone_` tables, so after it there is nothing to redo.
 */
export function redoCommands(view: StateView, replay: Replay, count: number): UndoRedoResult {
  const rows = view
    .sql('SELECT id, words, changes, start, finish FROM undone_command ORDER BY id')
    .all() as UndoneRow[];
  const changingRows = rows.filter((row) => row.changes === 1);
  if (changingRows.length < count) return tooFew(rows);
  dropFailuresSinceUndo(view);
  // A command that only read the cluster (`changes` is 0) is redone together with the change before it.
  const selected = rows.filter(({ id }) => id < (changingRows[count]?.id ?? Number.POSITIVE_INFINITY));
  for (const [index, row] of selected.entries()) redoCommand(view, replay, row, rows[index + 1]);
  setMeta(view, JSON.parse(selected.at(-1)!.finish) as CommandStart['meta']);
  return { kind: 'taken', commands: changesOf(selected) };
}

function redoCommand(view: StateView, replay: Replay, row: UndoneRow, nextRow: UndoneRow | undefined): void {
  const { next: firstRowIds } = startOf(row);
  const endRowIds = nextRow && startOf(nextRow).next;
  for (const table of historyTableNames) {
    const fromClause = `FROM undone_${table} WHERE ${historyTables[table]} < ?`;
    const endRowId = endRowIds?.[table] ?? Number.MAX_SAFE_INTEGER;
    view.sql(`INSERT INTO ${table} SELECT * ${fromClause}`).run(endRowId);
    view.sql(`DELETE ${fromClause}`).run(endRowId);
  }
  const images = new BeforeImages(view);
  const records = view.sql('SELECT data FROM record WHERE offset >= ? ORDER BY offset');
  for (const { data } of records.all(firstRowIds.record) as { data: string }[]) {
    const record = wholeRecord(JSON.parse(data));
    images.saveRowsOf(record);
    replay.apply(record);
  }
  view.sql('INSERT INTO command SELECT id, words, changes, start, bytes FROM undone_command WHERE id = ?').run(row.id);
  const imagesText = images.drain();
  view.sql('INSERT INTO before_image (command, images) VALUES (?, ?)').run(row.id, imagesText);
  view.sql('DELETE FROM undone_command WHERE id = ?').run(row.id);
}

/** The first rows, up to and including the `count`-th command that changed something; undefined if there are fewer. */
function firstChanges(rows: readonly CommandRow[], count: number): readonly CommandRow[] | undefined {
  let changes = 0;
  const last = rows.findIndex((row) => row.changes === 1 && ++changes === count);
  return last < 0 ? undefined : rows.slice(0, last + 1);
}

function tooFew(rows: readonly CommandRow[]): UndoRedoResult {
  return { kind: 'too-few', available: rows.filter((row) => row.changes === 1).length };
}

/** The arguments and start times of those commands that changed something. */
function changesOf(rows: readonly CommandRow[]): readonly UndoRedoCommand[] {
  return rows
    .filter((row) => row.changes === 1)
    .map((row) => ({ words: JSON.parse(row.words) as string[], startMs: Number(startOf(row).meta.nowMs) }));
}

function startOf({ start }: CommandRow): CommandStart {
  return JSON.parse(start) as CommandStart;
}

function setMeta(view: StateView, meta: CommandStart['meta']): void {
  view.sql('DELETE FROM meta').run();
  for (const [name, value] of Object.entries(meta))
    view.sql('INSERT INTO meta (name, value) VALUES (?, ?)').run(name, value);
}
