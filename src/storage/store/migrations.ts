import { batchOverheadBytes, CorruptBatchError } from '../../base/protocol/recordBatch';
import { decodeRecords } from '../../base/protocol/records';
import { succeeds } from '../../base/unlessFailed';
import { currentHost } from '../../host/host';
import type { Connection } from '../../host/interfaces/databases';
import { savedBeforeMeta } from '../../sim/log/pageCaches';
import { checksumOf } from '../../sim/log/storedBatch';
import type { StoredBatch } from '../../sim/model/log';
import { EventRebuilder } from '../../sim/story/eventRebuilder';
import { Statements } from './connection';
import { EventWriter } from './eventRows';
import { schemaVersion } from './fileLayout';
import { history } from './history';
import { removeOldPasswords } from './oldPasswords';
import { type BatchRow, batchFromRow } from './rows';
import { batchTables, schema, undoTables } from './schema';

/**
 * Converts a file from one schema version to the next.
 * @param keepOldFile must be called if the migration has removed something that the user gave
 */
export type Migration = (db: Connection, keepOldFile: () => void) => void;

/** Up to this version, a file kept passwords. Its migration changes nothing when it runs again. */
const lastVersionWithPasswords = 10;

/**
 * The migration from each earlier version to the next, by the version that it starts from. The result equals a new
 * file's `schema`, including the order of columns. test/storage/store/migrations.full.test.ts checks this, and opens a
 * file of each version.
 */
const migrations: Readonly<Record<number, Migration>> = {
  1: (db) => {
    db.exec('CREATE TABLE group_rebalance (id TEXT PRIMARY KEY, data TEXT NOT NULL) WITHOUT ROWID');
    convertCausesToJson(db);
    addChecksums(db);
    db.exec(undoTables);
  },
  2: addSegments,
  3: (db) => {
    renameGroupMetadata(db);
    addNodesToCauses(db);
    db.exec('DROP TABLE IF EXISTS event; DROP TABLE IF EXISTS undone_event');
    addMissingTables(db);
    rebuildEvents(db);
  },
  4: (db) => {
    const columns = db.prepare('SELECT name FROM pragma_table_info(?)').pluck();
    // `future` is the log directory to which a replica is moving.
    if (!columns.all('replica_dir').includes('future')) db.exec('ALTER TABLE replica_dir ADD COLUMN future TEXT');
    if (columns.all('voters').includes('ids')) addVoterDirectories(db);
    addMissingTables(db);
  },
  5: addMissingTables,
  6: addMissingTables,
  7: (db) => {
    addMissingTables(db);
    // For undo, `start.next` of a command has the next free id of each table when the command began. The table
    // `failed_action` is new, so 0 is right for all commands.
    for (const table of ['command', 'undone_command'])
      db.exec(`UPDATE ${table} SET start = json_set(start, '$.next.failed_action', 0)`);
  },
  // Version 9 changed only the sentences of events. The next step creates the events again.
  8: () => undefined,
  9: (db) => {
    addMissingTables(db);
    rebuildEvents(db);
  },
  10: (db, keepOldFile) => {
    // Early files of layout 10 lack the table `step`.
    addMissingTables(db);
    const { hasRemoved, hasOutdatedEvents } = removeOldPasswords(db);
    if (hasOutdatedEvents) rebuildEvents(db);
    if (hasRemoved) keepOldFile();
  },
  11: addMissingTables,
  12: markRecordsAsSaved,
  // Version 14 has the same tables. Earlier releases cannot read its faults and actions of ZooKeeper.
  13: () => undefined,
  // Version 15 has the same tables. Earlier releases know neither its script clock nor its throttled copies.
  14: () => undefined,
  // Version 16 has the same tables. Earlier releases cannot read its recipes and its short rows of history.
  15: () => undefined,
  // Version 17 has the same tables. Earlier releases cannot read its time to catch up.
  16: () => undefined,
  // Version 18 has the same tables. Earlier releases cannot read its steady load.
  17: () => undefined,
  // Version 19 has the same tables. Earlier releases do not know its rate of copies.
  18: () => undefined,
  // Version 20 has the same tables. Earlier releases know neither its pending stops nor a broker without a controller.
  19: () => undefined,
  // Version 21 has the same tables. Its new records have reasons, and the old ones stay without.
  20: () => undefined,
};

/**
 * Migrates a file to the current version. If two processes open the file at the same time, the second one finds the
 * migration done.
 * @param keepOldFile is called before a removal is committed. A copy of a file needs none, because its original stays
 */
export function migrate(
  db: Connection,
  keepOldFile: () => void = () => undefined,
  steps: Readonly<Record<number, Migration>> = migrations,
): void {
  const version = () => db.pragma('user_version', { simple: true }) as number;
  if (version() >= schemaVersion) return;
  const runSteps = (first: number, last: number) => {
    for (let from = first; from <= last; from++) steps[from]?.(db, keepOldFile);
  };
  if (version() <= lastVersionWithPasswords) {
    // With a rollback journal, pages that are written early would lock out the connection of `keepOldFile`.
    db.pragma('cache_spill = OFF');
    inTransaction(db, () => {
      if (version() > lastVersionWithPasswords) return;
      runSteps(version(), lastVersionWithPasswords);
      db.pragma(`user_version = ${lastVersionWithPasswords}`);
    });
    db.pragma('cache_spill = ON');
    // The file keeps that version until this has succeeded. So after a full disk, the next command tries it again.
    eraseOldContent(db);
  }
  inTransaction(db, () => {
    if (version() >= schemaVersion) return;
    runSteps(Math.max(version(), lastVersionWithPasswords + 1), schemaVersion - 1);
    db.pragma(`user_version = ${schemaVersion}`);
  });
}

function inTransaction(db: Connection, action: () => void): void {
  db.exec('BEGIN IMMEDIATE');
  try {
    action();
    db.exec('COMMIT');
  } catch (error) {
    if (db.inTransaction) db.exec('ROLLBACK');
    throw error;
  }
}

/** Free pages and the write-ahead log still have what a migration has removed. */
function eraseOldContent(db: Connection): void {
  // VACUUM would otherwise need a temporary folder.
  db.exec('PRAGMA temp_store = MEMORY; VACUUM; PRAGMA temp_store = DEFAULT');
  db.pragma('wal_checkpoint(TRUNCATE)');
}

/** Version 1 stored causes as sentences. Later versions store JSON, in which the kind 'told' marks an old sentence. */
function convertCausesToJson(db: Connection): void {
  db.exec(`ALTER TABLE cause RENAME TO told_cause;
    CREATE TABLE cause (id INTEGER PRIMARY KEY, time_ms INTEGER NOT NULL, data TEXT NOT NULL);
    INSERT INTO cause (id, time_ms, data)
      SELECT id, time_ms, json_object('kind', 'told', 'by', kind, 'text', text) FROM told_cause;
    DROP TABLE told_cause;`);
}

/** Up to version 4 a voter was identified by its id. Since version 5 it also has a directory id. */
function addVoterDirectories(db: Connection): void {
  // DATA is a placeholder for the column `data` of each table below.
  const votersSql = `(SELECT json_group_array(json_object('id', node.id, 'directoryId', node.directory_id))
    FROM (SELECT value FROM json_each(DATA, '$.voters') ORDER BY value) JOIN node ON node.id = value)`;
  for (const table of ['record', 'undone_record'])
    db.exec(`UPDATE ${table} SET data = json_set(data, '$.voters', json(${votersSql.replace('DATA', `${table}.data`)}))
      WHERE type = 'VotersRecord'`);
  db.exec(`DROP TABLE voters`);
  addMissingTables(db);
  // The table `voters` has only one row. Its key `one` is always 1.
  db.exec(`INSERT INTO voters (one, data) SELECT 1, data -> '$.voters' FROM record WHERE type = 'VotersRecord'
    ORDER BY offset DESC LIMIT 1`);
}

/** Copies the broker's id out of version 1's sentences about timers ('due'), so that other code need not parse them. */
function addNodesToCauses(db: Connection): void {
  const causes = db.prepare("SELECT id, data ->> 'text' AS text FROM cause WHERE data ->> 'by' = 'due'").all();
  const update = db.prepare(`UPDATE cause SET data = json_set(data, '$.node', json_object('role', 'broker', 'id', ?))
    WHERE id = ?`);
  for (const { id, text } of causes as { id: number; text: string }[]) {
    const broker = /\bbroker (\d+)\b/.exec(text)?.[1];
    if (broker !== undefined) update.run(Number(broker), id);
  }
}

/**
 * Creates all events again from the history, because a version has changed their form or their sentences. Redo needs
 * the events of undone commands too, so their records are temporarily added to the history. Finally each command gets
 * the id of its first event.
 */
function rebuildEvents(db: Connection): void {
  db.exec('DELETE FROM event; DELETE FROM undone_event');
  db.exec('INSERT INTO cause SELECT * FROM undone_cause; INSERT INTO record SELECT * FROM undone_record');
  const file = new Statements(db);
  const events = new EventWriter(file);
  const rebuilder = new EventRebuilder(events.addEvent, (cause) => events.finish(cause));
  for (const { record, offset, cause } of history(file)) rebuilder.addRecord(record, offset, cause.id);
  rebuilder.finish();
  for (const table of ['command', 'undone_command'])
    db.exec(`UPDATE ${table} SET start = json_set(start, '$.next.event',
      (SELECT coalesce(max(id), -1) + 1 FROM event WHERE cause < start ->> '$.next.cause'))`);
  db.exec(`INSERT INTO undone_event SELECT * FROM event WHERE cause IN (SELECT id FROM undone_cause);
    DELETE FROM event WHERE cause IN (SELECT id FROM undone_cause);
    DELETE FROM record WHERE offset IN (SELECT offset FROM undone_record);
    DELETE FROM cause WHERE id IN (SELECT id FROM undone_cause);`);
}

/**
 * Adds the checksums that batches have since version 2. A batch that cannot be decoded keeps the default 0, so it is
 * reported as damaged.
 */
function addChecksums(db: Connection): void {
  db.exec('ALTER TABLE batch ADD COLUMN checksum INTEGER NOT NULL DEFAULT 0');
  const next = db.prepare('SELECT * FROM batch WHERE id > ? ORDER BY id LIMIT 1');
  const update = db.prepare('UPDATE batch SET checksum = ? WHERE id = ?');
  for (let id = 0; ; ) {
    const row = next.get(id) as (BatchRow & { readonly id: number }) | undefined;
    if (!row) return;
    id = row.id;
    const batch = batchFromRow(row);
    if (canBeDecoded(batch)) update.run(checksumOf(batch), id);
  }
}

function canBeDecoded(batch: StoredBatch): boolean {
  return succeeds(() => {
    for (const _ of decodeRecords(batch));
  }, CorruptBatchError);
}

/**
 * Adds the segments that logs have since version 3. All earlier batches become one segment. Undo of earlier commands is
 * no longer possible.
 */
function addSegments(db: Connection): void {
  const tables = db
    .prepare("SELECT name FROM sqlite_schema WHERE name LIKE 'undone\\_%' ESCAPE '\\' OR name IN (?, ?)")
    .pluck()
    .all('command', 'before_image') as string[];
  for (const table of tables) db.exec(`DROP TABLE ${table}`);
  // The INSERT fills three new columns: `segment` (0), `position` (the size of the earlier batches), `compression` (0).
  db.exec(`${undoTables}
    ALTER TABLE batch RENAME TO whole_log;
    DROP INDEX batch_place;
    DROP INDEX batch_producer;
    DROP INDEX batch_transactional;
    ${batchTables}
    INSERT INTO batch SELECT id, topic, partition, leader_epoch, base_offset, last_offset, record, base_timestamp_ms,
      max_timestamp_ms, producer_id, producer_epoch, base_sequence, transactional, control, acks, bytes, 0,
      sum(bytes + ${batchOverheadBytes}) OVER (PARTITION BY topic, partition ORDER BY base_offset, leader_epoch)
        - bytes - ${batchOverheadBytes}, 0, checksum, records FROM whole_log ORDER BY id;
    DROP TABLE whole_log;
    ALTER TABLE log ADD COLUMN first_segment INTEGER NOT NULL DEFAULT 0;
    ALTER TABLE log ADD COLUMN cleaned TEXT NOT NULL DEFAULT '';`);
}

/** Up to version 3 a group's state in the coordinator was called "rebalance". Since then it is "metadata". */
function renameGroupMetadata(db: Connection): void {
  db.exec('ALTER TABLE group_rebalance RENAME TO group_metadata');
  for (const table of ['record', 'undone_record'])
    db.exec(`UPDATE ${table} SET type = 'GroupMetadataRecord', data = json_object('type', 'GroupMetadataRecord',
      'group', data ->> '$.group', 'metadata', data -> '$.rebalance') WHERE type = 'GroupRebalanceRecord'`);
  db.exec(`UPDATE before_image SET images = replace(images, '"group_rebalance"', '"group_metadata"')`);
}

/**
 * Up to version 12, brokers had no page cache. So the records of such a file count as saved on the disks. Undo and redo
 * replace the table `meta`, so each of their copies of it needs the mark too.
 */
function markRecordsAsSaved(db: Connection): void {
  const firstRecord = "start ->> '$.next.record'";
  db.exec(`INSERT INTO meta SELECT '${savedBeforeMeta}', coalesce(max(offset), -1) + 1 FROM record`);
  for (const table of ['command', 'undone_command'])
    db.exec(`UPDATE ${table} SET start = json_set(start, '$.meta.${savedBeforeMeta}', '' || (${firstRecord}))`);
  db.exec(`UPDATE undone_command SET finish = json_set(finish, '$.${savedBeforeMeta}', '' || coalesce(
    (SELECT min(later.${firstRecord}) FROM undone_command later WHERE later.id > undone_command.id),
    (SELECT max(offset) + 1 FROM undone_record), ${firstRecord}))`);
}

/** Adds the tables and indexes that a new file has and this file lacks. */
function addMissingTables(db: Connection): void {
  const fresh = currentHost().databases.inMemory();
  fresh.exec(schema);
  const all = "SELECT name, sql FROM sqlite_schema WHERE sql IS NOT NULL AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\'";
  const has = db.prepare('SELECT 1 FROM sqlite_schema WHERE name = ?');
  for (const { name, sql } of fresh.prepare(all).all() as { name: string; sql: string }[])
    if (has.get(name) === undefined) db.exec(sql);
  fresh.close();
}
