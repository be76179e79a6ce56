import type { Statement } from 'better-sqlite3';
import type { Partition } from '../model/cluster';
import { type ClusterRecord, type PartitionChangeRecord, type RecordReaders, readRecord } from '../model/records';
import { inDir, lostDirs } from './disksView';
import { type RowImage, type Value, whereKey } from './images';
import { lastProducerIdOf } from './producerRows';
import { idsFromText } from './rows';
import type { StateView } from './stateView';

/** How many images are joined into one text. */
const imagesPerText = 1000;

/** Collects the old rows of tables before records change them, so that undo can restore them (see RowRestorer). */
export class BeforeImages {
  private images: string[] = [];
  /** Joined texts. A hundred thousand separate strings would slow down the garbage collector. */
  private packed: string[] = [];
  private readonly topicKeys = new Map<string, number>();

  constructor(private readonly view: StateView) {}

  /**
   * Saves the rows that a record will change. Call it before the record is applied.
   * @param before the partition that a PartitionChangeRecord changes; without it, its row is read
   */
  saveRowsOf(record: ClusterRecord, before?: Partition): void {
    readRecord(this.readers, record, before);
  }

  get isEmpty(): boolean {
    return this.images.length === 0 && this.packed.length === 0;
  }

  /** The current position, for `rollBackTo`. */
  mark(): number {
    this.pack();
    return this.packed.length;
  }

  /** Drops the images after a mark, because their changes were rolled back. */
  rollBackTo(mark: number): void {
    this.images = [];
    this.packed.length = mark;
  }

  /** Returns all images as text and clears them. */
  drain(): string {
    this.pack();
    const text = `[${this.packed.join(',\n')}]`;
    this.packed = [];
    return text;
  }

  private readonly readers: RecordReaders<[before: Partition | undefined], void> = {
    RegisterNodeRecord: ({ id }) => this.row('node', id),
    UnregisterNodeRecord: ({ id }) => this.row('node', id),
    NodeProcessRecord: ({ id }) => this.row('node', id),
    RegisterBrokerRecord: ({ brokerId }) => {
      this.row('node', brokerId);
      this.row('counter', lastProducerIdOf(brokerId));
    },
    UnregisterBrokerRecord: ({ brokerId }) => this.row('node', brokerId),
    BrokerRegistrationChangeRecord: ({ brokerId }) => this.row('node', brokerId),
    BrokerCatchUpRecord: ({ brokerId }) => this.row('node', brokerId),
    ThrottledFetchRecord: ({ brokerId }) => this.row('node', brokerId),
    NodeConfigRecord: ({ id }) => this.row('node', id),
    ControllerChangeRecord: () => this.row('controller', 1),
    LeaderImbalanceRecord: () => this.row('controller', 1),
    RegisterControllerRecord: 'nothing',
    ControllerFencedRecord: 'nothing',
    ConsumerRedirectRecord: 'nothing',
    ClearElrRecord: ({ topicName }) => {
      const hasElr = "elr || last_known_elr <> ''";
      if (topicName === '') this.rows('partition', hasElr);
      else this.rows('partition', `${hasElr} AND topic = (SELECT key FROM topic WHERE name = ?)`, topicName);
    },
    FeatureLevelRecord: ({ name }) => this.row('feature', name),
    TopicRecord: () => {
      const { seq } = (this.view.sql("SELECT seq FROM sqlite_sequence WHERE name = 'topic'").get() ?? { seq: 0 }) as {
        seq: number;
      };
      this.row('topic', seq + 1);
    },
    TopicDeletionRecord: ({ topicId }) => this.rows('topic', 'topic_id = ?', topicId),
    RemoveTopicRecord: ({ topicId, name }) => {
      const topic = this.topicKey(topicId);
      this.rows('config', "type = 'topic' AND resource = ?", name);
      // RowRestorer reverses the order, so this one is restored last.
      this.push(`["placed",${topic}]`);
      for (const table of ['replica_dir', 'log', 'acknowledged', 'refused', 'partition'])
        this.rows(table, 'topic = ?', topic);
      this.row('topic', topic);
    },
    PartitionRecord: ({ topicId, partitionId, replicas }) => {
      this.push(`["added",${this.topicKey(topicId)},${partitionId},"${replicas.join()}"]`);
    },
    PartitionChangeRecord: (record, before) => {
      const { partitionId, replicas } = record;
      const topic = before?.topicKey ?? this.topicKey(record.topicId);
      if ((record.leader !== undefined || replicas) && !this.view.hasNoLogs())
        this.rows('log', 'topic = ? AND partition = ?', topic, partitionId);
      if (!before || replicas) {
        this.row('partition', topic, partitionId);
        if (replicas) this.replicasOf(topic, partitionId, replicas);
        return;
      }
      this.partition(record, topic, before);
    },
    ConfigRecord: ({ resourceType, resourceName, name }) => this.row('config', resourceType, resourceName, name),
    AppendRecord: (record) => {
      const topic = this.topicKey(record.topicId);
      this.row('log', topic, record.partitionId, record.leader);
      if (record.acknowledged)
        this.row('acknowledged', topic, record.partitionId, record.leaderEpoch, record.baseOffset);
    },
    AcknowledgeRecord: ({ topicId, partitionId, leaderEpoch, baseOffset }) =>
      this.row('acknowledged', this.topicKey(topicId), partitionId, leaderEpoch, baseOffset),
    RefusedWriteRecord: ({ topicId, partitionId, checksum }) =>
      this.row('refused', this.topicKey(topicId), partitionId, checksum),
    ReplicaLogsRecord: ({ topicId, partitionId, logs }) => {
      const topic = this.topicKey(topicId);
      for (const { broker } of logs) this.row('log', topic, partitionId, broker);
    },
    AssignReplicasToDirsRecord: ({ brokerId, topicId, partitions }) => {
      const topic = this.topicKey(topicId);
      for (const partition of partitions) this.row('replica_dir', topic, partition, brokerId);
    },
    FormatDirectoryRecord: ({ path }) => this.row('formatted_dir', path),
    VotersRecord: () => this.row('voters', 1),
    LogDirsLostRecord: ({ brokerId, dir }) => {
      if (dir === undefined) this.rows('log', 'broker = ?', brokerId);
      else this.rows('log', inDir, brokerId, dir);
      this.rows('replica_dir', 'broker = ? AND dir = coalesce(?, dir)', brokerId, dir ?? null);
      for (const path of lostDirs(this.view.node(brokerId)!, dir)) this.row('formatted_dir', path);
      this.row('node', brokerId);
    },
    FaultRecord: ({ kind, target }) => this.row('fault', kind, target),
    ProducerIdsRecord: () => this.row('counter', 'nextProducerId'),
    ProducerIdRecord: ({ brokerId }) => this.row('counter', lastProducerIdOf(brokerId)),
    MigrationRecord: () => this.row('migration', 1),
    ZnodeRecord: ({ path }) => ['znode', 'znode_acl'].forEach((table) => void this.row(table, path)),
    TransactionStateRecord: ({ transactionalId: id }) =>
      ['txn', 'txn_memory'].forEach((table) => void this.row(table, id)),
    GroupMetadataRecord: ({ group }) => this.row('group_metadata', group),
    GroupHeartbeatRecord: ({ group }) => this.row('group_metadata', group),
    ClientQuotaRecord: ({ entity, key }) => this.row('client_quota', JSON.stringify(entity), key),
    UserScramCredentialRecord: ({ name, mechanism }) => this.row('scram_credential', name, mechanism),
    RemoveUserScramCredentialRecord: ({ name, mechanism }) => this.row('scram_credential', name, mechanism),
    AccessControlEntryRecord: ({ id }) => this.row('acl', id),
    RemoveAccessControlEntryRecord: ({ id }) => this.row('acl', id),
  };

  /** The old values of the columns that a change sets. It runs no query, because a turn may have 100,000 changes. */
  private partition(record: PartitionChangeRecord, topic: number, before: Partition): void {
    let letters = '';
    let values = '';
    if (record.leader !== undefined) {
      letters += 'l';
      values += `,${before.leader}`;
    }
    if (record.isr) {
      letters += 'i';
      values += `,"${textOf(before.isr)}"`;
    }
    if (record.elr) {
      letters += 'e';
      values += `,"${textOf(before.elr)}"`;
    }
    if (record.lastKnownElr) {
      letters += 'k';
      values += `,"${textOf(before.lastKnownElr)}"`;
    }
    if (record.addingReplicas) {
      letters += 'a';
      values += `,"${textOf(before.addingReplicas)}"`;
    }
    if (record.removingReplicas) {
      letters += 'r';
      values += `,"${textOf(before.removingReplicas)}"`;
    }
    if (record.recovering !== undefined) {
      letters += 'c';
      values += `,${Number(before.recovering)}`;
    }
    const { leaderEpoch, partitionEpoch, controllerEpoch } = before;
    this.push(
      `["p",${topic},${record.partitionId},"${letters}",${leaderEpoch},${partitionEpoch},${controllerEpoch}${values}]`,
    );
  }

  /** Rows of table `replica` for the partition's brokers before and after the change. */
  private replicasOf(topic: number, partition: number, replicas: readonly number[]): void {
    const before = this.view
      .sql('SELECT replicas FROM partition WHERE topic = ? AND partition = ?')
      .get(topic, partition) as { replicas: string };
    for (const broker of new Set([...idsFromText(before.replicas), ...replicas]))
      this.row('replica', broker, topic, partition);
    this.rows('replica_dir', 'topic = ? AND partition = ?', topic, partition);
  }

  /** Saves the row with this key, or a marker if there is none. */
  private row(table: string, ...key: Value[]): void {
    const row = this.select(table, whereKey(table)).get(key) as Value[] | undefined;
    if (row) this.add('row', table, ...row);
    else this.add('none', table, ...key);
  }

  /** Saves all rows that meet a condition. */
  private rows(table: string, condition: string, ...parameters: Value[]): void {
    for (const row of this.select(table, condition).all(parameters) as Value[][]) this.add('row', table, ...row);
  }

  /** Uses a separate prepared statement, because `raw` makes it return rows without column names. */
  private select(table: string, condition: string): Statement {
    return this.view.sql(`SELECT * FROM ${table} AS image WHERE ${condition}`).raw();
  }

  private add(...image: RowImage): void {
    this.push(JSON.stringify(image));
  }

  private push(text: string): void {
    if (this.images.push(text) === imagesPerText) this.pack();
  }

  private pack(): void {
    if (this.images.length > 0) this.packed.push(this.images.join(',\n'));
    this.images = [];
  }

  private topicKey(topicId: string): number {
    let key = this.topicKeys.get(topicId);
    if (key === undefined) {
      key = (this.view.sql('SELECT key FROM topic WHERE topic_id = ?').get(topicId) as { key: number }).key;
      this.topicKeys.set(topicId, key);
    }
    return key;
  }
}

/** Texts of lists that were converted before. Even a big cluster has few different lists. */
const textCache = new WeakMap<readonly number[], string>();

function textOf(ids: readonly number[]): string {
  let text = textCache.get(ids);
  if (text === undefined) textCache.set(ids, (text = ids.join()));
  return text;
}
