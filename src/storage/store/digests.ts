import { toText } from '../../base/bytes';
import { recordsBeforeDamage } from '../../base/protocol/records';
import { currentHost } from '../../host/host';
import { isInternalTopic } from '../../sim/model/topicNames';
import { causeDataSql, wholeRecord } from './historyRows';
import { type BatchRow, batchFromRow } from './rows';
import type { StateView } from './stateView';

/** A link has no SCRAM password, so its replay derives other keys. */
const recordsQuery = `SELECT time_ms, type, CASE type
      WHEN 'UserScramCredentialRecord' THEN json_remove(data, '$.storedKey', '$.serverKey')
      WHEN 'FormatDirectoryRecord' THEN json_remove(data, '$.bootstrap.credentials')
      ELSE data END
    FROM record ORDER BY offset`;

const historyQueries = [
  `SELECT time_ms, ${causeDataSql} FROM cause c ORDER BY id`,
  'SELECT checksum FROM batch ORDER BY id',
  'SELECT time_ms, data FROM failed_action ORDER BY id',
];

/** Links contain a digest of these rows. If their form changes, old links report another cluster. */
const stateQueries = [
  'SELECT id, role, host, port, rack, process, registered, fenced FROM node ORDER BY id',
  'SELECT id FROM controller',
  'SELECT name, level FROM feature ORDER BY name',
  'SELECT name, deleting FROM topic ORDER BY name',
  `SELECT name, partition, leader, replicas, isr, elr, adding, removing
    FROM partition JOIN topic ON key = topic ORDER BY name, partition`,
  'SELECT topic, partition, broker, dir, future FROM replica_dir ORDER BY topic, partition, broker',
  'SELECT id, state FROM txn ORDER BY id',
  'SELECT kind, target FROM fault ORDER BY kind, target',
  'SELECT type, resource, name, value FROM config ORDER BY type, resource, name',
  'SELECT entity, key, value FROM client_quota ORDER BY entity, key',
  'SELECT name, mechanism FROM scram_credential ORDER BY name, mechanism',
  'SELECT data FROM acl ORDER BY data',
  'SELECT path, data FROM znode ORDER BY path',
  'SELECT phase FROM migration',
];

/** A hash of the whole history, with all times. */
export function historyDigest(view: StateView): string {
  return digestOf(recordRows(view), rowsOf(view, historyQueries));
}

/** A hash of the nodes, topics, settings and faults, and of the records of users' topics. It ignores all times. */
export function stateDigest(view: StateView): string {
  return digestOf(rowsOf(view, stateQueries), userRecords(view));
}

function* recordRows(view: StateView): Iterable<unknown> {
  for (const [timeMs, type, data] of view.db.prepare(recordsQuery).raw().iterate() as Iterable<
    [number, string, string]
  >)
    yield [timeMs, type === 'ReplicaLogsRecord' ? JSON.stringify(wholeRecord(JSON.parse(data))) : data];
  yield 'end';
}

function* rowsOf(view: StateView, queries: readonly string[]): Iterable<unknown> {
  for (const query of queries) {
    yield* view.db.prepare(query).raw().iterate();
    yield 'end';
  }
}

function* userRecords(view: StateView): Iterable<unknown> {
  const topics = view.db.prepare('SELECT key, name FROM topic ORDER BY name').raw().all() as [number, string][];
  const logs = view.db.prepare(`SELECT partition, broker, start_offset, end_offset, high_watermark FROM log
    WHERE topic = ? AND end_offset > 0 ORDER BY partition, broker`);
  const batches = view.db.prepare('SELECT * FROM batch WHERE topic = ? ORDER BY partition, leader_epoch, base_offset');
  const textOf = (bytes: Uint8Array | null) => bytes && toText(bytes, 'base64');
  for (const [key, name] of topics) {
    if (isInternalTopic(name)) continue;
    yield* logs.raw().iterate(key);
    for (const row of batches.iterate(key) as Iterable<BatchRow>) {
      for (const record of recordsBeforeDamage(batchFromRow(row))) {
        yield [record.offset, textOf(record.key), textOf(record.value)];
      }
    }
  }
}

function digestOf(...parts: readonly Iterable<unknown>[]): string {
  const hash = currentHost().algorithms.hash('sha256');
  for (const part of parts) {
    for (const row of part) hash.update(`${JSON.stringify(row)}\n`);
  }
  return toText(hash.digest(), 'hex');
}
