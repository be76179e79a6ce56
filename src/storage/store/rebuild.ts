import { unlessFailed } from '../../base/unlessFailed';
import type { Connection } from '../../host/interfaces/databases';
import type { HistoryEntry } from '../../sim/model/history';
import { EventRebuilder } from '../../sim/story/eventRebuilder';
import { memoryDatabase } from './database';
import { EventWriter } from './eventRows';
import { hasUnreadableFailure } from './failedActions';
import { history } from './history';
import { Replay } from './replay';
import { schema } from './schema';
import { StateView } from './stateView';

/**
 * Tables that are not derived from records: the history, the batches, the failed actions, the clock, the random
 * generator, the steps of commands, and the data for undo and redo.
 */
const notReplayedPattern =
  /^(?:meta|cause|record|batch|cleaned_batch|failed_action|step|command|before_image|undone_\w+)$/;
/**
 * This table lists the partitions of each broker. The replay below leaves it empty to save time (`isTemporary`). So
 * the file's table `replica` is compared with the file's table `partition`, not with the replay.
 */
const replicaTable = 'replica';

/**
 * Replays all records into an empty database and returns the names of tables that differ from the file's.
 * @param onRecord receives each record, so that the caller need not read a long history again
 */
export function tablesThatDifferFromReplay(
  view: StateView,
  onRecord: (entry: HistoryEntry) => void = () => undefined,
): string[] {
  const fresh = memoryDatabase();
  try {
    fresh.exec(schema);
    dropIndexes(fresh);
    const copy = new StateView(fresh, view.profile, view.controller, view.clusterId);
    const replay = new Replay(copy, { isTemporary: true });
    const events = new EventWriter(copy);
    const rebuilder = new EventRebuilder(events.addEvent, (cause) => events.finish(cause));
    fresh.exec('BEGIN');
    for (const entry of history(view)) {
      onRecord(entry);
      const { record, offset, cause } = entry;
      rebuilder.addRecord(record, offset, cause.id);
      replay.apply(record);
    }
    replay.flush();
    rebuilder.finish();
    fresh.exec('COMMIT');
    return stateTables(view.db).filter((table) =>
      table === replicaTable ? !replicasMatchPartitions(view.db) : !haveSameRows(view.db, fresh, table),
    );
  } finally {
    fresh.close();
  }
}

/** SQLite's check stops after this many problems. */
const maxProblems = 100;

/** Messages about the number of errors that SQLite's check finds, missing tables, or a damaged `failed_action` row. */
export function fileProblems(view: StateView): string[] {
  const rows = view.db.pragma(`quick_check(${maxProblems})`) as { quick_check: string }[];
  const problemCount = rows.filter((row) => row.quick_check !== 'ok').length;
  const fresh = memoryDatabase();
  fresh.exec(schema);
  const found = new Set(tablesOf(view.db));
  // Early files of layout 10 have no table `step`, and do not use it.
  const missing = tablesOf(fresh).filter((table) => !found.has(table) && table !== 'step');
  fresh.close();
  return [
    ...(problemCount === 0
      ? []
      : [`damaged in ${problemCount < maxProblems ? problemCount : `${maxProblems} or more`} places`]),
    ...missing.map((table) => `there is no table ${table}`),
    ...(problemCount + missing.length === 0 && hasUnreadableFailure(view)
      ? ['a row of table failed_action is damaged']
      : []),
  ];
}

/**
 * Whether the cluster's file is damaged. That is the case if SQLite's check fails, if the records cannot be read, or if
 * a replay of the records gives a different state.
 */
export function isDamaged(view: StateView): boolean {
  return unlessFailed(() => fileProblems(view).length > 0 || tablesThatDifferFromReplay(view).length > 0) ?? true;
}

/** Drops indexes, because replaying finds its rows by primary key. */
function dropIndexes(db: Connection): void {
  const names = db.prepare("SELECT name FROM sqlite_schema WHERE type = 'index' AND sql IS NOT NULL").pluck().all();
  for (const name of names as string[]) db.exec(`DROP INDEX "${name}"`);
}

function stateTables(db: Connection): string[] {
  return tablesOf(db).filter((name) => !notReplayedPattern.test(name));
}

function tablesOf(db: Connection): string[] {
  const rows = db
    .prepare(
      "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\' ORDER BY name",
    )
    .all() as { name: string }[];
  return rows.map(({ name }) => name);
}

/** Whether table `replica` has exactly the replicas of table `partition`. */
function replicasMatchPartitions(db: Connection): boolean {
  // `hasExtraRow` is 1 if a row of `replica` has no matching replica in `partition`.
  const { rows, replicas, hasExtraRow } = db
    .prepare(
      `SELECT (SELECT count(*) FROM replica) AS rows,
         (SELECT coalesce(sum(length(replicas) - length(replace(replicas, ',', '')) + (replicas <> '')), 0)
           FROM partition) AS replicas,
         EXISTS (SELECT 1 FROM replica r LEFT JOIN partition p ON p.topic = r.topic AND p.partition = r.partition
           WHERE p.topic IS NULL OR instr(',' || p.replicas || ',', ',' || r.broker || ',') = 0) AS hasExtraRow`,
    )
    .get() as { rows: number; replicas: number; hasExtraRow: number };
  return rows === replicas && hasExtraRow === 0;
}

/**
 * What is compared of the columns that have sentences, which another release may word differently. An event is known
 * by its kind, its offsets and the values in its phrases. The first element of a phrase is its sentence.
 */
const withoutSentences: Readonly<Record<string, string>> = {
  'event.shape': "''",
  'event.told': `iif(json_valid(told),
    (SELECT quote(group_concat(atom)) FROM json_tree(told) WHERE NOT (key = 0 AND type = 'text')), 'damaged')`,
};

/** How many rows are compared in one step, as one text that SQLite builds. */
const pageSize = 2000;

/** Compares two tables page by page, in the order of the primary key, so that neither is in memory as a whole. */
function haveSameRows(actual: Connection, expected: Connection, table: string): boolean {
  const columns = actual.pragma(`table_info("${table}")`) as { name: string; pk: number; notnull: number }[];
  const keys = columns.filter(({ pk }) => pk > 0).sort((a, b) => a.pk - b.pk);
  const key = keys.map(({ name }) => `"${name}"`).join();
  // Columns that cannot be null need no quoting, which is faster.
  const row = columns
    .map(
      ({ name, notnull }) => withoutSentences[`${table}.${name}`] ?? (notnull === 1 ? `"${name}"` : `quote("${name}")`),
    )
    .join(" || '|' || ");
  const afterKeySql = `(${key}) > (${keys.map(() => '?').join()})`;
  const pageSql = (condition: string) =>
    `SELECT group_concat(r, char(10)) FROM (SELECT ${row} AS r FROM "${table}" ${condition} ORDER BY ${key} LIMIT ` +
    `${pageSize})`;
  const lastKeySql = (condition: string) =>
    `SELECT ${key} FROM "${table}" ${condition} ORDER BY ${key} LIMIT 1 OFFSET ${pageSize - 1}`;
  // `from` is the primary key of the previous page's last row. It is undefined for the first page.
  const readPage = (db: Connection, from: readonly unknown[] | undefined) =>
    db
      .prepare(pageSql(from ? `WHERE ${afterKeySql}` : ''))
      .pluck()
      .get(...(from ?? [])) as string | null;
  for (let from: readonly unknown[] | undefined; ; ) {
    const text = readPage(actual, from);
    if (text !== readPage(expected, from)) return false;
    if (text === null) return true;
    const next = actual
      .prepare(lastKeySql(from ? `WHERE ${afterKeySql}` : ''))
      .raw()
      .get(...(from ?? [])) as unknown[] | undefined;
    if (!next) return true;
    from = next;
  }
}
