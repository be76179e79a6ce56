import type { Connection } from '../../src/host/interfaces/databases';

/** The tables for undo and redo, `step`, which keeps undone rows, and SQLite's internal tables. */
const undoTables = /^(?:command|step|before_image|undone_\w+|sqlite_\w+)$/;

/**
 * The rows of each table in the cluster's file, as JSON. Leaves out `undoTables`, and the real time of the last write
 * (`wallMs`).
 */
export function dumpOf(db: Connection): Readonly<Record<string, string>> {
  const names = db
    .prepare("SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY name")
    .pluck()
    .all() as string[];
  return Object.fromEntries(
    names
      .filter((name) => !undoTables.test(name))
      .map((name) => {
        const keys = (db.pragma(`table_info("${name}")`) as { name: string; pk: number }[])
          .filter(({ pk }) => pk > 0)
          .map((column) => column.name);
        return [
          name,
          JSON.stringify(
            db
              .prepare(
                `SELECT * FROM "${name}" ${name === 'meta' ? "WHERE name <> 'wallMs'" : ''} ORDER BY ${keys.join()}`,
              )
              .all(),
          ),
        ];
      }),
  );
}
