// Every command reads these, so they are apart from the long SQL text of schema.ts.

/** A file with a newer schema version is refused. An older file is migrated when it is opened (see migrations.ts). */
export const schemaVersion = 21;

/** "KLAB": identifies a cluster's file among SQLite files. */
export const applicationId = 0x4b4c4142;

/** The tables to which commands only add rows, and the column that numbers these rows. */
export const historyTables = {
  record: 'offset',
  cause: 'id',
  event: 'id',
  batch: 'id',
  cleaned_batch: 'id',
  failed_action: 'id',
} as const;
