import { emptyLog } from '../../sim/model/log';
import { type ClusterRecord, type RecordReaders, readRecord, type ZnodeRecord } from '../../sim/model/records';
import { unusedConfigTypes } from '../../sim/model/unusedConfigs';
import type { Statements } from './connection';
import { brokerAndDirCondition, lostDirs } from './disksView';
import { LogTables } from './logTables';
import { PartitionTables } from './partitionTables';
import { lastProducerIdCounter, producerReaders } from './producerRows';
import { securityReaders } from './securityRows';
import type { StateView } from './stateView';
import { writeTransaction } from './transactionRows';

const noCatchUp = 'catch_up_since_ms = NULL, throttled_since_ms = NULL';

/** Applies the history's records to the state tables. `kafka-lab undo` reverts these changes (see RowRestorer). */
export class Replay {
  private readonly logs: LogTables;
  private readonly partitions: PartitionTables;

  /**
   * `isTemporary` makes a long replay into a throw-away database faster. The table `replica` then stays empty,
   * and partition changes are buffered, so you must call `flush` before you read.
   */
  constructor(
    private readonly view: StateView,
    { isTemporary = false } = {},
  ) {
    this.logs = new LogTables(view);
    this.partitions = new PartitionTables(view, isTemporary);
  }

  /** Clears cached values, because another process or a rollback has changed the file. */
  clearCache(): void {
    this.partitions.clearCache();
  }

  apply(record: ClusterRecord): void {
    readRecord(this.readers, record);
  }

  flush(): void {
    this.partitions.flush();
  }

  /** @param columns SQL that sets columns of the node's row, with a `?` for each value */
  private updateNode(id: number, columns: string, ...values: readonly (string | number | null)[]): void {
    this.view.invalidateNode(id);
    this.view.sql(`UPDATE node SET ${columns} WHERE id = ?`).run(...values, id);
  }

  /** A "reader" is the function that applies one record type. 'nothing' means that the type changes no state table. */
  private readonly readers: RecordReaders<[], void> = {
    RegisterNodeRecord: (record) => {
      this.view.invalidateNode(record.id);
      this.view
        .sql(`INSERT OR REPLACE INTO node (id, role, host, port, rack, process, process_since_ms, last_contact_ms,
          registered, fenced, broker_epoch, unclean_shutdown, properties, incarnation_registered, directory_id)
           VALUES (?, ?, ?, ?, ?, 'stopped', 0, 0, 0, 0, -1, 0, ?, 0, ?)`)
        .run(
          record.id,
          record.role,
          record.host,
          record.port,
          record.rack,
          JSON.stringify(record.properties),
          record.directoryId ?? '',
        );
    },
    UnregisterNodeRecord: (record) => {
      this.view.invalidateNode(record.id);
      this.view.sql('DELETE FROM node WHERE id = ?').run(record.id);
    },
    NodeProcessRecord: (record) => {
      this.view.invalidateNode(record.id);
      // A running process is in contact with the controller until its state changes, so this change is its last
      // contact. After a kill or a stop, the next process (Kafka's "incarnation") must register again.
      this.view
        .sql(
          `UPDATE node SET last_contact_ms = CASE WHEN process = 'running'
             AND (incarnation_registered OR role = 'controller') THEN $contact ELSE last_contact_ms END,
           unclean_shutdown = CASE WHEN $process = 'killed' OR $lacksMarker THEN 1 ELSE unclean_shutdown END,
           incarnation_registered = CASE WHEN $process IN ('killed', 'stopped') THEN 0
             ELSE incarnation_registered END, process = $process,
           process_since_ms = $since WHERE id = $id`,
        )
        .run({
          id: record.id,
          process: record.process,
          since: record.sinceMs,
          contact: record.lastContactMs ?? record.sinceMs,
          lacksMarker: Number(record.lacksCleanMarker ?? false),
        });
    },
    RegisterBrokerRecord: ({ brokerId, fenced, brokerEpoch }) => {
      // A broker takes a new block of producer ids when it starts.
      this.view.sql('DELETE FROM counter WHERE name = ?').run(lastProducerIdCounter(brokerId));
      const columns = 'registered = 1, fenced = ?, broker_epoch = ?, unclean_shutdown = 0, incarnation_registered = 1';
      this.updateNode(brokerId, columns, Number(fenced), brokerEpoch);
    },
    // `byHand`: a user deleted a running broker's znode. `fenced` then keeps this process from registering again.
    UnregisterBrokerRecord: ({ brokerId, byHand = false }) =>
      this.updateNode(brokerId, `registered = 0, fenced = ?, ${noCatchUp}`, Number(byHand)),
    BrokerRegistrationChangeRecord: ({ brokerId, fenced }) =>
      this.updateNode(brokerId, fenced ? `fenced = 1, ${noCatchUp}` : 'fenced = 0'),
    BrokerCatchUpRecord: ({ brokerId, sinceMs }) => this.updateNode(brokerId, 'catch_up_since_ms = ?', sinceMs),
    ThrottledFetchRecord: ({ brokerId, sinceMs }) => this.updateNode(brokerId, 'throttled_since_ms = ?', sinceMs),
    ControllerChangeRecord: (record) => {
      this.view.invalidateController();
      // `unlisted` counts the records that a real KRaft log has but the simulation does not store, such as NoOpRecords.
      // `lostSinceMs` is the time when the KRaft leader stopped or lost its majority.
      this.view
        .sql('UPDATE controller SET id = ?, epoch = ?, since_ms = ?, lost_since_ms = ?, unlisted = ?')
        .run(record.controllerId, record.epoch, record.sinceMs, record.lostSinceMs ?? null, record.unlisted ?? 0);
    },
    RegisterControllerRecord: 'nothing',
    ClearElrRecord: (record) => {
      this.partitions.clearElr(record.topicName);
    },
    FeatureLevelRecord: (record) => {
      if (record.featureLevel === 0) this.view.sql('DELETE FROM feature WHERE name = ?').run(record.name);
      else
        this.view
          .sql('INSERT OR REPLACE INTO feature (name, level) VALUES (?, ?)')
          .run(record.name, record.featureLevel);
    },
    LeaderImbalanceRecord: (record) => {
      this.view.sql('UPDATE controller SET imbalanced_since_ms = ?').run(record.sinceMs);
    },
    TopicRecord: (record) => {
      this.view.sql('INSERT INTO topic (name, topic_id) VALUES (?, ?)').run(record.name, record.topicId);
    },
    TopicDeletionRecord: (record) => {
      this.view.clearCache();
      // 'marked': the topic is marked for deletion. 'removed': a user removed that mark from ZooKeeper. 'missed': the
      // next controller found no mark, so the topic stays.
      const deleting = { marked: 1, removed: 2, missed: 0 }[record.mark ?? 'marked'];
      this.view.sql('UPDATE topic SET deleting = ? WHERE topic_id = ?').run(deleting, record.topicId);
    },
    RemoveTopicRecord: (record) => {
      this.partitions.removeTopic(record);
    },
    PartitionRecord: (record) => {
      this.partitions.addPartition(record);
    },
    PartitionChangeRecord: (record) => {
      this.partitions.changePartition(record);
    },
    ConfigRecord: ({ resourceType, resourceName, name, value, unused }) => {
      this.view.invalidateConfigs(name);
      const remove = this.view.sql('DELETE FROM config WHERE type = ? AND resource = ? AND name = ?');
      if (resourceType === 'broker') for (const type of unusedConfigTypes) remove.run(type, resourceName, name);
      if (value === null || unused === 'ignored') remove.run(resourceType, resourceName, name);
      if (value !== null)
        this.view
          .sql('INSERT OR REPLACE INTO config (type, resource, name, value) VALUES (?, ?, ?, ?)')
          .run(unused ? `${unused}-broker` : resourceType, resourceName, name, value);
    },
    ForwardedRequestRecord: ({ id, request }) => {
      if (request === null) this.view.sql('DELETE FROM forwarded_request WHERE id = ?').run(id);
      else
        this.view
          .sql('INSERT INTO forwarded_request (id, until_ms, data) VALUES (?, ?, ?)')
          .run(id, request.untilMs, JSON.stringify(request));
    },
    ScheduledActionRecord: ({ state, scheduled }) => {
      if (state === 'pending' || state === 'failed')
        this.view
          .sql('INSERT OR REPLACE INTO scheduled_action (id, at_ms, data) VALUES (?, ?, ?)')
          .run(scheduled.id, scheduled.atMs, JSON.stringify(scheduled));
      else this.view.sql('DELETE FROM scheduled_action WHERE id = ?').run(scheduled.id);
    },
    AppendRecord: (record) => {
      this.logs.append(this.partitions.topicKey(record.topicId), record);
    },
    AcknowledgeRecord: (record) => {
      this.logs.acknowledge(this.partitions.topicKey(record.topicId), record);
    },
    RefusedWriteRecord: ({ topicId, partitionId, checksum }) => {
      // The checksum of the refused batch lets a leader recognize a retry.
      const insert = this.view.sql('INSERT OR IGNORE INTO refused (topic, partition, checksum) VALUES (?, ?, ?)');
      insert.run(this.partitions.topicKey(topicId), partitionId, checksum);
    },
    ReplicaLogsRecord: (record) => {
      const topic = this.partitions.topicKey(record.topicId);
      // Older versions of kafka-lab stored no segment fields. `emptyLog` supplies their defaults.
      for (const log of record.logs) this.logs.setLog(topic, record.partitionId, { ...emptyLog(log.broker), ...log });
    },
    ...storageReaders(
      () => this.view,
      (topicId) => this.partitions.topicKey(topicId),
    ),
    FaultRecord: (record) => {
      this.view.invalidateFaults();
      if (record.sinceMs === null)
        this.view.sql('DELETE FROM fault WHERE kind = ? AND target = ?').run(record.kind, record.target);
      else
        this.view
          .sql('INSERT OR REPLACE INTO fault (kind, target, since_ms) VALUES (?, ?, ?)')
          .run(record.kind, record.target, record.sinceMs);
    },
    NodeConfigRecord: ({ id, properties, directoryId, port, host, rack }) => {
      this.view.logCache.clear();
      const columns = 'properties = ?, directory_id = coalesce(?, directory_id), port = coalesce(?, port)';
      this.updateNode(id, columns, JSON.stringify(properties), directoryId ?? null, port ?? null);
      if (host !== undefined) this.updateNode(id, 'host = ?', host);
      if (rack !== undefined) this.updateNode(id, 'rack = ?', rack);
    },
    MigrationRecord: (record) => {
      // The table has at most one row. Its key is the column `one`, which is always 1.
      this.view
        .sql('INSERT OR REPLACE INTO migration (one, phase, metadata_offset) VALUES (1, ?, ?)')
        .run(record.phase, record.metadataOffset);
    },
    ControllerFencedRecord: 'nothing',
    ConsumerRedirectRecord: 'nothing',
    ZnodeRecord: (record) => writeZnode(this.view, record),
    TransactionStateRecord: (record) => writeTransaction(this.view, record),
    GroupMetadataRecord: (record) => {
      if (record.metadata === null) this.view.sql('DELETE FROM group_metadata WHERE id = ?').run(record.group);
      else
        this.view
          .sql('INSERT OR REPLACE INTO group_metadata (id, data) VALUES (?, ?)')
          .run(record.group, JSON.stringify(record.metadata));
    },
    GroupHeartbeatRecord: ({ group, memberId, heardMs }) => {
      const metadata = this.view.groupMetadata(group);
      const members = metadata?.members.map((each) => (each.memberId === memberId ? { ...each, heardMs } : each));
      this.view
        .sql('UPDATE group_metadata SET data = ? WHERE id = ?')
        .run(JSON.stringify({ ...metadata, members }), group);
    },
    ...producerReaders(() => this.view),
    ...securityReaders(() => this.view),
  };
}

/** Applies a change to the table `znode` (znodes that users created) or `znode_acl` (ACLs of any znode). */
function writeZnode(file: Pick<Statements, 'sql'>, record: ZnodeRecord): void {
  const { path } = record;
  switch (record.change) {
    case 'create':
      file
        .sql('INSERT INTO znode (path, data, session, expires_ms) VALUES (?, ?, ?, ?)')
        .run(path, record.data, record.session?.id ?? null, record.session?.expiresMs ?? null);
      return;
    case 'set':
      file.sql('UPDATE znode SET data = ? WHERE path = ?').run(record.data, path);
      return;
    case 'renew': // Extends the session of an ephemeral znode.
      file.sql('UPDATE znode SET expires_ms = ? WHERE path = ?').run(record.expiresMs, path);
      return;
    case 'setAcl': {
      const { acl, version, czxid } = record;
      file
        .sql('INSERT OR REPLACE INTO znode_acl (path, data) VALUES (?, ?)')
        .run(path, JSON.stringify({ acl, version, czxid }));
      return;
    }
    case 'delete':
      for (const table of ['znode', 'znode_acl']) file.sql(`DELETE FROM ${table} WHERE path = ?`).run(path);
  }
}

/**
 * One function for each type of record about log directories and voters. It reads the record and updates the tables.
 * @param topicKey returns the integer by which the tables refer to a topic
 */
function storageReaders(
  getView: () => StateView,
  topicKey: (topicId: string) => number,
): Pick<
  RecordReaders<[], void>,
  'AssignReplicasToDirsRecord' | 'FormatDirectoryRecord' | 'VotersRecord' | 'LogDirsLostRecord'
> {
  return {
    AssignReplicasToDirsRecord: ({ brokerId, topicId, dir, partitions, future }) => {
      const topic = topicKey(topicId);
      // With `future`, the replicas are still being copied to `dir` (Kafka's future replicas).
      if (future) {
        const set = getView().sql('UPDATE replica_dir SET future = ? WHERE topic = ? AND partition = ? AND broker = ?');
        for (const partition of partitions) set.run(JSON.stringify({ dir, ...future }), topic, partition, brokerId);
        return;
      }
      const put = getView().sql(
        'INSERT OR REPLACE INTO replica_dir (topic, partition, broker, dir) VALUES (?, ?, ?, ?)',
      );
      for (const partition of partitions) put.run(topic, partition, brokerId, dir);
    },
    FormatDirectoryRecord: ({ type: _, ...formatted }) => {
      getView()
        .sql('INSERT OR REPLACE INTO formatted_dir (path, data) VALUES (?, ?)')
        .run(formatted.path, JSON.stringify(formatted));
    },
    VotersRecord: ({ voters }) => {
      getView().clearCache();
      // The table has a single row, whose key `one` is always 1.
      getView().sql('INSERT OR REPLACE INTO voters (one, data) VALUES (1, ?)').run(JSON.stringify(voters));
    },
    LogDirsLostRecord: ({ brokerId, dir, unformatted, lacksCleanMarker }) => {
      const view = getView();
      view.logCache.clear();
      // Without `dir`, the broker has lost all its directories.
      if (dir === undefined) view.sql('DELETE FROM log WHERE broker = ?').run(brokerId);
      else view.sql(`DELETE FROM log WHERE ${brokerAndDirCondition}`).run(brokerId, dir);
      view.sql('DELETE FROM replica_dir WHERE broker = ? AND dir = coalesce(?, dir)').run(brokerId, dir ?? null);
      // With `unformatted`, the new disks need `kafka-storage format`. The JSON value null marks such a directory.
      const formatSql = unformatted
        ? "INSERT OR REPLACE INTO formatted_dir (path, data) VALUES (?, 'null')"
        : 'DELETE FROM formatted_dir WHERE path = ?';
      for (const path of lostDirs(view.node(brokerId)!, dir)) view.sql(formatSql).run(path);
      // The file that proves a clean shutdown was on the lost disks. So the last shutdown now counts as unclean.
      if (dir === undefined || lacksCleanMarker)
        view.sql('UPDATE node SET unclean_shutdown = 1 WHERE id = ?').run(brokerId);
      view.invalidateNode(brokerId);
    },
  };
}
