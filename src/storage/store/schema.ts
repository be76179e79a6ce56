import { applicationId, schemaVersion } from './fileLayout';

/**
 * Columns of the tables to which commands only add rows. Some columns hold offsets in the history:
 * - `event.first` and `event.last`: the offsets of the first and the last of the row's `count` events.
 * - `batch.record`: the offset at which the batch was appended.
 * - `failed_action.next_offset`: the offset of the first record after the action.
 */
const historyColumns = {
  cause: 'id INTEGER PRIMARY KEY, time_ms INTEGER NOT NULL, data TEXT NOT NULL',
  record:
    'offset INTEGER PRIMARY KEY, time_ms INTEGER NOT NULL, type TEXT NOT NULL, data TEXT NOT NULL, ' +
    'cause INTEGER NOT NULL',
  event: `id INTEGER PRIMARY KEY, cause INTEGER NOT NULL, topic TEXT NOT NULL, kind TEXT NOT NULL, shape TEXT NOT NULL,
    count INTEGER NOT NULL, first INTEGER NOT NULL, last INTEGER NOT NULL, node INTEGER, told TEXT NOT NULL`,
  batch: `id INTEGER PRIMARY KEY, topic INTEGER NOT NULL, partition INTEGER NOT NULL, leader_epoch INTEGER NOT NULL,
    base_offset INTEGER NOT NULL, last_offset INTEGER NOT NULL, record INTEGER NOT NULL,
    base_timestamp_ms INTEGER NOT NULL, max_timestamp_ms INTEGER NOT NULL, producer_id INTEGER NOT NULL,
    producer_epoch INTEGER NOT NULL,
    base_sequence INTEGER NOT NULL, transactional INTEGER NOT NULL, control TEXT NOT NULL, acks INTEGER NOT NULL,
    bytes INTEGER NOT NULL, segment INTEGER NOT NULL, position INTEGER NOT NULL, compression INTEGER NOT NULL,
    checksum INTEGER NOT NULL, records BLOB NOT NULL`,
  cleaned_batch: `id INTEGER PRIMARY KEY, cleaning INTEGER NOT NULL, topic INTEGER NOT NULL, partition INTEGER NOT NULL,
    leader_epoch INTEGER NOT NULL, base_offset INTEGER NOT NULL, record_count INTEGER NOT NULL,
    base_timestamp_ms INTEGER NOT NULL, max_timestamp_ms INTEGER NOT NULL, delete_horizon_ms INTEGER,
    bytes INTEGER NOT NULL, checksum INTEGER NOT NULL, records BLOB`,
  failed_action: 'id INTEGER PRIMARY KEY, next_offset INTEGER NOT NULL, time_ms INTEGER NOT NULL, data TEXT NOT NULL',
};

export const batchTables = `
CREATE TABLE batch (${historyColumns.batch});
CREATE UNIQUE INDEX batch_place ON batch (topic, partition, leader_epoch, base_offset);
CREATE INDEX batch_segment ON batch (topic, partition, segment, max_timestamp_ms);
CREATE INDEX batch_producer ON batch (producer_id, topic, partition) WHERE producer_id >= 0;
CREATE INDEX batch_transactional ON batch (topic, partition, base_offset) WHERE transactional = 1;
CREATE TABLE cleaned_batch (${historyColumns.cleaned_batch});
CREATE UNIQUE INDEX cleaned_batch_place ON cleaned_batch (topic, partition, leader_epoch, base_offset, cleaning);`;

/**
 * Columns of a command that can be undone. `words` has its arguments. `changes` is 1 if it changed something.
 * `start` is a CommandStart as JSON: the table `meta` and the tables' next row ids, from before the command.
 * `bytes` is the size of the command's before-images.
 */
const commandColumns =
  'id INTEGER PRIMARY KEY, words TEXT NOT NULL, changes INTEGER NOT NULL, start TEXT NOT NULL, bytes INTEGER NOT NULL';

/**
 * Tables for undo and redo: the latest commands, the rows from before each of them, and the undone history.
 * `undone_command.finish` is a copy of the table `meta` after the command.
 */
export const undoTables = `
CREATE TABLE command (${commandColumns});
CREATE TABLE before_image (id INTEGER PRIMARY KEY, command INTEGER NOT NULL, images TEXT NOT NULL);
CREATE INDEX before_image_command ON before_image (command);
CREATE TABLE undone_command (${commandColumns}, finish TEXT NOT NULL);
${Object.entries(historyColumns)
  .map(([table, columns]) => `CREATE TABLE undone_${table} (${columns});`)
  .join('\n')}`;

/** Users' credentials, and access control lists. */
const securityTables = `
CREATE TABLE scram_credential (name TEXT NOT NULL, mechanism TEXT NOT NULL, data TEXT NOT NULL,
  PRIMARY KEY (name, mechanism)) WITHOUT ROWID;
CREATE TABLE acl (id TEXT PRIMARY KEY, data TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE znode_acl (path TEXT PRIMARY KEY, data TEXT NOT NULL) WITHOUT ROWID;`;

/**
 * `replica_dir` has the directory of each replica on a broker with several directories. `future` is the target of a
 * running move. `voters` has the quorum's voters once they have changed.
 */
const storageTables = `
CREATE TABLE replica_dir (topic INTEGER NOT NULL, partition INTEGER NOT NULL, broker INTEGER NOT NULL,
  dir TEXT NOT NULL, future TEXT, PRIMARY KEY (topic, partition, broker)) WITHOUT ROWID;
CREATE INDEX future_replica ON replica_dir (broker) WHERE future IS NOT NULL;
CREATE TABLE formatted_dir (path TEXT PRIMARY KEY, data TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE voters (one INTEGER PRIMARY KEY CHECK (one = 1), data TEXT NOT NULL);`;

/** Checksums of the batches that leaders refused, to recognise a retry. The batches themselves are in the history. */
const refusedTable = `
CREATE TABLE refused (topic INTEGER NOT NULL, partition INTEGER NOT NULL, checksum INTEGER NOT NULL,
  PRIMARY KEY (topic, partition, checksum)) WITHOUT ROWID;`;

/** What the commands have read, so that a link can run them again (see storage/sessions/stretches). */
const stretchTable = 'CREATE TABLE IF NOT EXISTS step (id INTEGER PRIMARY KEY, data TEXT NOT NULL);';

/**
 * The tables of the cluster's file.
 * - `record` is the history. Most other tables are derived from it, and are updated in the same transaction.
 * - `batch` has the produced records (see AppendRecord). `cleaned_batch` has batches after log compaction (a cleaning).
 *   Neither can be derived from the history.
 * - `event` describes the history in sentences (column `told`). It is also the index of a topic's history. Similar
 *   events (equal `shape`) of one cause and topic share a row, but each event of a node has its own.
 * - `acknowledged` lists the batches whose producers got an acknowledgement.
 * - `failed_action` has the starts and elections that failed. Only the nodes' logs show them.
 * - `txn` has the transactions. `txn_memory` has their additional fields as JSON; `waits` is 1 while a new state of
 *   the transaction is not replicated yet.
 * - `controller.unlisted` counts the records of a real KRaft log that are not stored here, such as NoOpRecords.
 *   `controller.lost_since_ms` is the time at which the KRaft leader lost its majority or stopped.
 * - `meta` has values about the whole cluster, such as its clock. `counter` has the counters for producer ids.
 * - The index `partition_away` has the partitions that are not led by their preferred leader.
 * - `log.lineage` has the log's leader epochs with their first offsets. `log.cleaned` describes its last compaction.
 *   `log.fetched_offset` is -1 until the replica has fetched from the current leader (index `log_unheard`).
 * - A table with the key `one` has at most one row.
 * - Lists of broker ids are stored as the tools print them ("1,2,3"), so describing a big cluster only copies strings.
 */
export const schema = `
CREATE TABLE meta (name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE cause (${historyColumns.cause});
CREATE TABLE record (${historyColumns.record});
CREATE TABLE event (${historyColumns.event});
CREATE INDEX event_topic ON event (topic, id);
CREATE INDEX event_node ON event (node, id) WHERE kind = 'node';
CREATE TABLE failed_action (${historyColumns.failed_action});
CREATE TABLE node (
  id INTEGER PRIMARY KEY, role TEXT NOT NULL, host TEXT NOT NULL, port INTEGER NOT NULL, rack TEXT,
  process TEXT NOT NULL, process_since_ms INTEGER NOT NULL,
  last_contact_ms INTEGER NOT NULL, registered INTEGER NOT NULL, fenced INTEGER NOT NULL,
  broker_epoch INTEGER NOT NULL, unclean_shutdown INTEGER NOT NULL,
  catch_up_since_ms INTEGER, properties TEXT NOT NULL, incarnation_registered INTEGER NOT NULL,
  directory_id TEXT NOT NULL, throttled_since_ms INTEGER);
CREATE TABLE controller (one INTEGER PRIMARY KEY CHECK (one = 1), id INTEGER NOT NULL, epoch INTEGER NOT NULL,
  since_ms INTEGER NOT NULL, imbalanced_since_ms INTEGER,
  lost_since_ms INTEGER, unlisted INTEGER NOT NULL);
INSERT INTO controller (one, id, epoch, since_ms, unlisted) VALUES (1, -1, 0, 0, 0);
CREATE TABLE feature (name TEXT PRIMARY KEY, level INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE topic (key INTEGER PRIMARY KEY AUTOINCREMENT, name TEXT NOT NULL UNIQUE, topic_id TEXT NOT NULL UNIQUE,
  deleting INTEGER NOT NULL DEFAULT 0);
CREATE TABLE partition (
  topic INTEGER NOT NULL, partition INTEGER NOT NULL, leader INTEGER NOT NULL, replicas TEXT NOT NULL,
  isr TEXT NOT NULL, elr TEXT NOT NULL DEFAULT '',
  last_known_elr TEXT NOT NULL DEFAULT '', leader_epoch INTEGER NOT NULL, partition_epoch INTEGER NOT NULL,
  controller_epoch INTEGER NOT NULL, preferred INTEGER NOT NULL,
  adding TEXT NOT NULL DEFAULT '', removing TEXT NOT NULL DEFAULT '', recovering INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (topic, partition)) WITHOUT ROWID;
CREATE INDEX partition_without_leader ON partition (topic, partition) WHERE leader = -1;
CREATE INDEX partition_away ON partition (topic, partition) WHERE leader <> preferred;
CREATE INDEX partition_reassigning ON partition (topic, partition) WHERE adding || removing <> '';
CREATE TABLE replica (broker INTEGER NOT NULL, topic INTEGER NOT NULL, partition INTEGER NOT NULL,
  PRIMARY KEY (broker, topic, partition)) WITHOUT ROWID;
${storageTables}
${batchTables}
CREATE TABLE log (
  topic INTEGER NOT NULL, partition INTEGER NOT NULL, broker INTEGER NOT NULL, start_offset INTEGER NOT NULL,
  end_offset INTEGER NOT NULL, high_watermark INTEGER NOT NULL,
  fetched_offset INTEGER NOT NULL, lineage TEXT NOT NULL, first_segment INTEGER NOT NULL DEFAULT 0,
  cleaned TEXT NOT NULL DEFAULT '', PRIMARY KEY (topic, partition, broker)) WITHOUT ROWID;
CREATE INDEX log_unheard ON log (broker) WHERE fetched_offset < 0;
CREATE TABLE acknowledged (topic INTEGER NOT NULL, partition INTEGER NOT NULL, leader_epoch INTEGER NOT NULL,
  base_offset INTEGER NOT NULL, PRIMARY KEY (topic, partition, leader_epoch, base_offset)) WITHOUT ROWID;
${refusedTable}
CREATE TABLE txn (
  id TEXT PRIMARY KEY, producer_id INTEGER NOT NULL, producer_epoch INTEGER NOT NULL, timeout_ms INTEGER NOT NULL,
  state TEXT NOT NULL, start_ms INTEGER NOT NULL,
  partitions TEXT NOT NULL) WITHOUT ROWID;
CREATE INDEX txn_unfinished ON txn (id) WHERE state IN ('Ongoing', 'PrepareCommit', 'PrepareAbort');
CREATE TABLE txn_memory (id TEXT PRIMARY KEY, updated_ms INTEGER NOT NULL, waits INTEGER NOT NULL,
  data TEXT NOT NULL) WITHOUT ROWID;
CREATE INDEX txn_updated ON txn_memory (updated_ms);
CREATE INDEX txn_waiting ON txn_memory (id) WHERE waits = 1;
CREATE TABLE group_metadata (id TEXT PRIMARY KEY, data TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE forwarded_request (id INTEGER PRIMARY KEY, until_ms INTEGER NOT NULL, data TEXT NOT NULL);
CREATE TABLE scheduled_action (id INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL, data TEXT NOT NULL);
CREATE TABLE fault (kind TEXT NOT NULL, target TEXT NOT NULL, since_ms INTEGER NOT NULL, PRIMARY KEY (kind,
  target)) WITHOUT ROWID;
CREATE TABLE counter (name TEXT PRIMARY KEY, value INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE config (type TEXT NOT NULL, resource TEXT NOT NULL, name TEXT NOT NULL, value TEXT NOT NULL,
  PRIMARY KEY (type, resource, name)) WITHOUT ROWID;
CREATE TABLE client_quota (entity TEXT NOT NULL, key TEXT NOT NULL, value REAL NOT NULL, PRIMARY KEY (entity,
  key)) WITHOUT ROWID;
${securityTables}
PRAGMA application_id = ${applicationId};
CREATE TABLE migration (one INTEGER PRIMARY KEY CHECK (one = 1), phase TEXT NOT NULL, metadata_offset INTEGER NOT NULL);
CREATE TABLE znode (path TEXT PRIMARY KEY, data TEXT, session TEXT, expires_ms INTEGER) WITHOUT ROWID;
${stretchTable}
${undoTables}
PRAGMA user_version = ${schemaVersion};
`;
