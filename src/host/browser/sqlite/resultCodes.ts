/** SQLite's result codes: all primary ones, and the extended ones that can occur here. */
export const resultCodes = {
  OK: 0,
  ERROR: 1,
  INTERNAL: 2,
  PERM: 3,
  ABORT: 4,
  BUSY: 5,
  LOCKED: 6,
  NOMEM: 7,
  READONLY: 8,
  INTERRUPT: 9,
  IOERR: 10,
  CORRUPT: 11,
  NOTFOUND: 12,
  FULL: 13,
  CANTOPEN: 14,
  PROTOCOL: 15,
  SCHEMA: 17,
  TOOBIG: 18,
  CONSTRAINT: 19,
  MISMATCH: 20,
  MISUSE: 21,
  RANGE: 25,
  NOTADB: 26,
  ROW: 100,
  DONE: 101,
  BUSY_RECOVERY: 261,
  CONSTRAINT_CHECK: 275,
  ABORT_ROLLBACK: 516,
  BUSY_SNAPSHOT: 517,
  IOERR_SHORT_READ: 522,
  CORRUPT_INDEX: 779,
  CONSTRAINT_FOREIGNKEY: 787,
  READONLY_DBMOVED: 1032,
  CONSTRAINT_NOTNULL: 1299,
  CONSTRAINT_PRIMARYKEY: 1555,
  CONSTRAINT_UNIQUE: 2067,
  IOERR_DELETE: 2570,
  CONSTRAINT_DATATYPE: 3091,
} as const;

/** An error with the name of the result code in `code`, as better-sqlite3 throws it. */
export function sqliteError(resultCode: number, message: string): Error {
  const nameOf = (wanted: number) => Object.entries(resultCodes).find(([, value]) => value === wanted)?.[0];
  const name = nameOf(resultCode) ?? nameOf(resultCode & 0xff) ?? 'ERROR';
  return Object.assign(new Error(message), { name: 'SqliteError', code: `SQLITE_${name}` });
}
