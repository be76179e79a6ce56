import { ignoredClientWork, ignoredRecords } from '../../model/ignoredRecords';
import { type LoggedRecord, type RecordOf, type RecordReaders, readRecord } from '../../model/records';
import type { ZnodeWrite } from '../../model/znode';
import { AclWrites } from './aclZnodes';
import { type ConfigChange, ConfigWrites } from './configWrites';
import { firstSession, zxidOf } from './zxids';

/**
 * Persistent paths that the first broker creates, with their zxids (KafkaZkClient.createTopLevelPaths). The
 * zxids have gaps, because a create that fails for a missing parent uses one too.
 */
export const initialPaths: readonly (readonly [path: string, zxid: number])[] = [
  ['/consumers', 0x2],
  ['/brokers', 0x4],
  ['/brokers/ids', 0x5],
  ['/brokers/topics', 0x6],
  ['/config', 0x8],
  ['/config/changes', 0x9],
  ['/admin', 0xb],
  ['/admin/delete_topics', 0xc],
  ['/brokers/seqid', 0xd],
  ['/isr_change_notification', 0xe],
  ['/latest_producer_id_block', 0xf],
  ['/log_dir_event_notification', 0x10],
  ['/config/topics', 0x11],
  ['/config/clients', 0x12],
  ['/config/users', 0x13],
  ['/config/brokers', 0x14],
  ['/config/ips', 0x15],
  ['/cluster', 0x17],
  ['/cluster/id', 0x18],
];

type Writes = Iterable<ZnodeWrite>;

/** Creates a ZooKeeper write with the time of the current record. `zxid` defaults to the record's own. */
type Write = (kind: ZnodeWrite['kind'], path: string, zxid?: number, session?: string) => ZnodeWrite;

/** The time and zxid of a record in the history. `cause` is the same for all records of one command or due event. */
interface RecordInfo {
  readonly cause: number;
  readonly timeMs: number;
  readonly zxid: number;
}

interface TopicState {
  readonly name: string;
  /** The cause of the topic's creation. */
  readonly cause: number;
  hasPartitions: boolean;
  /** The cause of the last change of its assignment. One request writes all its partitions together. */
  assignmentCause: number;
  /** Whether the controller is deleting the topic. The deletion continues if a user deletes the request's znode. */
  isDeleting: boolean;
}

/**
 * Converts the history's records to the writes that Kafka would make in ZooKeeper. Pass all records, in order. Each
 * record has one zxid. If a record needs more ZooKeeper transactions, they use the free zxids before and after it.
 */
export class ZnodeWriteConverter {
  private started = false;
  private brokersAreInKraft = false;
  private readonly topicsById = new Map<string, TopicState>();
  private readonly topicIdsByName = new Map<string, string>();
  private readonly sessionsByBroker = new Map<number, string>();
  private sessionCount = 0n;
  private controllerId: number | undefined;
  private hadController = false;
  private readonly configs = new ConfigWrites();
  private readonly acls = new AclWrites();

  /** @param authorizerPaths paths that an authorizer creates when the first broker starts */
  constructor(private readonly authorizerPaths: readonly string[] = []) {}

  *writes({ offset, timeMs: loggedMs, record, cause }: LoggedRecord): Writes {
    const timeMs = record.type === 'ControllerChangeRecord' ? record.sinceMs : loggedMs;
    const zxid = zxidOf(offset);
    const write: Write = (kind, path, writeZxid = zxid, session) => ({
      kind,
      path,
      zxid: writeZxid,
      timeMs,
      ...(session !== undefined && { session }),
    });
    if (!this.started) {
      this.started = true;
      for (const [path, writeZxid] of initialPaths) yield write('create', path, writeZxid);
      for (const path of this.authorizerPaths) yield write('create', path, initialPaths.at(-1)![1]);
    }
    yield* readRecord(this.readers, record, write, { cause, timeMs, zxid }) ?? [];
  }

  /** One entry for each type of record. 'nothing' and `ignoredRecords` mark the types that cause no write. */
  readonly readers: RecordReaders<[Write, RecordInfo], Writes> = {
    RegisterBrokerRecord: (record, write, info) => this.register(record, write, info),
    UnregisterBrokerRecord: (record, write) => this.unregister(record, write),
    ControllerChangeRecord: (record, write, info) => this.changeController(record, write, info),
    TopicRecord: (record, write, info) => this.createTopic(record, write, info),
    TopicDeletionRecord: (record, write) => this.markDeleted(record, write),
    RemoveTopicRecord: (record, write, info) => this.removeTopic(record, write, info),
    PartitionRecord: (record, write, info) => this.createPartition(record, write, info),
    PartitionChangeRecord: (record, write, info) => this.changePartition(record, write, info),
    ConfigRecord: (record, _, info) => this.configure(record, info),
    ProducerIdsRecord: (_, write) => [write('set', '/latest_producer_id_block')],
    ...ignoredClientWork,
    ...ignoredRecords('RegisterNodeRecord', 'UnregisterNodeRecord', 'NodeProcessRecord'),
    ...ignoredRecords('BrokerRegistrationChangeRecord', 'BrokerCatchUpRecord', 'ThrottledFetchRecord'),
    ...ignoredRecords('RegisterControllerRecord', 'ClearElrRecord', 'FeatureLevelRecord', 'LeaderImbalanceRecord'),
    ...ignoredRecords('ReplicaLogsRecord', 'AssignReplicasToDirsRecord', 'FormatDirectoryRecord', 'VotersRecord'),
    ...ignoredRecords('LogDirsLostRecord', 'FaultRecord', 'ProducerIdRecord', 'ForwardedRequestRecord'),
    ...ignoredRecords('ScheduledActionRecord'),
    ZnodeRecord: (record, write, info) => this.userChange(record, write, info),
    NodeConfigRecord: 'nothing',
    MigrationRecord: (record, write) => this.migrate(record, write),
    ControllerFencedRecord: 'nothing',
    ClientQuotaRecord: (record, _, info) => this.configure(record, info),
    UserScramCredentialRecord: (record, _, info) => this.configure(record, info),
    RemoveUserScramCredentialRecord: (record, _, info) => this.configure(record, info),
    AccessControlEntryRecord: (record, _, info) => this.acls.writes(record, info),
    RemoveAccessControlEntryRecord: (record, _, info) => this.acls.writes(record, info),
  };

  private *register(record: RecordOf<'RegisterBrokerRecord'>, write: Write, { zxid }: RecordInfo): Writes {
    if (this.brokersAreInKraft) return;
    const session = (firstSession + this.sessionCount++).toString(16);
    this.sessionsByBroker.set(record.brokerId, session);
    yield write('create', `/brokers/ids/${record.brokerId}`, zxid, session);
    // The registration writes the znode a second time, to learn its zxid (KafkaZkClient.CheckedEphemeral).
    yield write('set', `/brokers/ids/${record.brokerId}`);
  }

  private *unregister(record: RecordOf<'UnregisterBrokerRecord'>, write: Write): Writes {
    if (this.brokersAreInKraft) return;
    yield write('delete', `/brokers/ids/${record.brokerId}`);
    // `byHand`: a user deleted the broker's znode. The broker keeps its session, so /controller stays.
    if (this.controllerId === record.brokerId && !record.byHand) {
      this.controllerId = undefined;
      yield write('delete', '/controller');
    }
  }

  private *changeController(record: RecordOf<'ControllerChangeRecord'>, write: Write, { zxid }: RecordInfo): Writes {
    if (this.controllerId !== undefined) yield write('delete', '/controller', zxid - 1);
    this.controllerId = record.controllerId < 0 ? undefined : record.controllerId;
    if (this.controllerId === undefined) return;
    if (!this.hadController) yield write('create', '/controller_epoch', zxid - 1);
    yield write('create', '/controller', zxid, this.sessionsByBroker.get(record.controllerId));
    yield write('set', '/controller_epoch');
    if (!this.hadController) yield write('create', '/feature', zxid + 1);
    this.hadController = true;
  }

  private *createTopic(record: RecordOf<'TopicRecord'>, write: Write, { cause, zxid }: RecordInfo): Writes {
    const { name, topicId } = record;
    this.topicsById.set(topicId, { name, cause, hasPartitions: false, assignmentCause: cause, isDeleting: false });
    this.topicIdsByName.set(name, topicId);
    yield write('create', `/config/topics/${name}`, zxid - 1);
    yield write('create', `/brokers/topics/${name}`);
  }

  private *createPartition(record: RecordOf<'PartitionRecord'>, write: Write, { cause, zxid }: RecordInfo): Writes {
    const topic = this.topicsById.get(record.topicId);
    if (!topic) return;
    if (topic.assignmentCause !== cause) yield write('set', `/brokers/topics/${topic.name}`, zxid - 1);
    topic.assignmentCause = cause;
    // The partition epoch is -1 if no replica is alive. It becomes 0 when the partition gets its first leader.
    if (record.partitionEpoch >= 0) yield* this.createPartitionZnodes(topic, record.partitionId, write, zxid);
  }

  private *changePartition(record: RecordOf<'PartitionChangeRecord'>, write: Write, { zxid }: RecordInfo): Writes {
    const topic = this.topicsById.get(record.topicId);
    if (!topic) return;
    // The assignment is in the topic's znode. The rest is in the partition's znode.
    if (record.replicas ?? record.addingReplicas ?? record.removingReplicas)
      yield write('set', `/brokers/topics/${topic.name}`);
    else if (record.partitionEpoch === 0) yield* this.createPartitionZnodes(topic, record.partitionId, write, zxid);
    else yield write('set', `/brokers/topics/${topic.name}/partitions/${record.partitionId}/state`);
  }

  private *markDeleted(record: RecordOf<'TopicDeletionRecord'>, write: Write): Writes {
    const topic = this.topicsById.get(record.topicId);
    if (!topic) return;
    // Without `mark`, the record requests a deletion. 'removed' means that a user deleted the request's znode.
    // 'missed' means that a new controller did not find that znode, which cancels the deletion.
    topic.isDeleting = record.mark !== 'missed';
    if (record.mark !== 'missed') yield write(record.mark ? 'delete' : 'create', `/admin/delete_topics/${topic.name}`);
  }

  private *removeTopic(record: RecordOf<'RemoveTopicRecord'>, write: Write, { zxid }: RecordInfo): Writes {
    this.topicsById.delete(record.topicId);
    this.topicIdsByName.delete(record.name);
    yield write('delete', `/brokers/topics/${record.name}`, zxid - 1);
    yield write('delete', `/config/topics/${record.name}`);
    yield write('delete', `/admin/delete_topics/${record.name}`, zxid + 1);
  }

  private *configure(record: ConfigChange, { cause, timeMs, zxid }: RecordInfo): Writes {
    if (!this.isWrittenWithTopic(record, cause)) yield* this.configs.writes(record, cause, zxid, timeMs);
  }

  private *migrate(record: RecordOf<'MigrationRecord'>, write: Write): Writes {
    if (record.phase === 'not-started') yield write('delete', '/migration');
    else yield write(record.phase === 'controllers-provisioned' ? 'create' : 'set', '/migration');
    // Brokers in KRaft mode have no session in ZooKeeper.
    this.brokersAreInKraft = record.phase === 'brokers-in-kraft' || record.phase === 'finalised';
    if (this.brokersAreInKraft)
      for (const id of this.sessionsByBroker.keys()) yield write('delete', `/brokers/ids/${id}`);
  }

  private *userChange(record: RecordOf<'ZnodeRecord'>, write: Write, { zxid }: RecordInfo): Writes {
    if (record.change === 'create') yield write('create', record.path, zxid, record.session?.id);
    // `renew` only extends the znode's session. A `setAcl` with version 0 is part of the znode's creation.
    else if (record.change !== 'renew' && (record.change !== 'setAcl' || record.version > 0))
      yield write(record.change, record.path);
  }

  /** Kafka creates a partition's znodes when the partition gets its first leader. */
  private *createPartitionZnodes(topic: TopicState, partition: number, write: Write, zxid: number): Writes {
    const partitions = `/brokers/topics/${topic.name}/partitions`;
    if (!topic.hasPartitions) yield write('create', partitions, zxid - 1);
    topic.hasPartitions = true;
    yield write('create', `${partitions}/${partition}`, zxid - 1);
    yield write('create', `${partitions}/${partition}/state`);
  }

  /** Whether a record belongs to a topic's creation or deletion. Those already write the topic's configurations. */
  private isWrittenWithTopic(record: ConfigChange, cause: number): boolean {
    if (record.type !== 'ConfigRecord' || record.resourceType !== 'topic') return false;
    const topic = this.topicsById.get(this.topicIdsByName.get(record.resourceName) ?? '');
    return !topic || topic.cause === cause || topic.isDeleting;
  }
}
