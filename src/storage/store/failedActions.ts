import type { FailedAction, FailedActionEntry } from '../../sim/model/failedActions';
import type { StateView } from './stateView';

/** Stores an action that has just failed. It happened before the record at `nextOffset`. */
export function insertFailedAction(view: StateView, action: FailedAction, nextOffset: number): void {
  // A client repeats a refused request many times a second.
  const last = () => view.sql('SELECT next_offset || data FROM failed_action ORDER BY id DESC LIMIT 1').pluck().get();
  if (action.kind === 'append' && last() === nextOffset + JSON.stringify(action)) return;
  view
    .sql('INSERT INTO failed_action (next_offset, time_ms, data) VALUES (?, ?, ?)')
    .run(nextOffset, view.nowMs, JSON.stringify(action));
}

/** @param maxCount by default -1, which is no limit for SQLite */
export function failedActions(view: StateView, firstId: number, maxCount = -1): FailedActionEntry[] {
  const rows = view
    .sql('SELECT id, next_offset, time_ms, data FROM failed_action WHERE id >= ? ORDER BY id LIMIT ?')
    .raw()
    .all(firstId, maxCount) as [number, number, number, string][];
  return rows.map(([id, nextOffset, timeMs, data]) => ({ id, nextOffset, timeMs, action: JSON.parse(data) }));
}

/**
 * Deletes the actions that failed after the last undo or redo. A failed action does not prevent a later redo, but it
 * must not appear between the commands that the redo restores. In the JSON column `start`, `$.next.failed_action` is
 * the next free id of the table `failed_action` at the time when the undone command began. The undo has removed all
 * rows from that id on, so any such row is newer.
 */
export function dropFailuresSinceUndo(view: StateView): void {
  view
    .sql("DELETE FROM failed_action WHERE id >= (SELECT min(start ->> '$.next.failed_action') FROM undone_command)")
    .run();
}

/** Whether a stored action is damaged: it is not JSON, or it is no start and has no partitions. */
export function hasUnreadableFailure(view: StateView): boolean {
  const isUnknown = "data ->> 'kind' IS NOT 'start' AND json_type(data, '$.partitions') IS NOT 'array'";
  return view.sql(`SELECT 1 FROM failed_action WHERE iif(json_valid(data), ${isUnknown}, 1)`).get() !== undefined;
}
