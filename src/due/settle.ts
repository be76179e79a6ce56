import { NewConnections } from '../cluster/brokerAddresses';
import { brokersWithDirs, makeReplicas } from '../cluster/replicaDirs';
import { forgetTopic } from '../coordinators/groups';
import { forgetFollowers, replicate } from '../log/replication';
import { noLeader, type Partition } from '../model/cluster';
import { type FaultReaders, readFault } from '../model/faults';
import { isBroker } from '../model/liveness';
import { nothing } from '../model/nothing';
import { type ClusterRecord, type RecordReaders, readRecord } from '../model/records';
import type { Turn } from '../model/turn';

/** The partition got a leader, its leader changed the ISR, or the controller changed something else. */
type Change = 'leader' | 'isr' | 'other';

const manyChanges = 5000;

interface ChangedLog {
  readonly topicId: string;
  readonly partitionId: number;
  readonly changes: Set<Change>;
}

/** Collects, during a turn, the partitions whose followers may have to fetch or truncate at its end. */
export class Unsettled {
  /**
   * Changed partitions by topic id, number and kind of change. Keeping a hundred thousand records would need too much
   * memory.
   */
  private readonly changedTopics: string[] = [];
  private readonly changedPartitions: number[] = [];
  private readonly changes: Change[] = [];
  private readonly brokers = new Set<number>();
  /** Brokers whose followers fetch again, so that they can return to the ISR. */
  private readonly recovered = new Set<number>();
  private readonly removed = new Set<string>();
  /** Topics with replicas that brokers have to create. */
  private readonly placed = new Set<string>();
  private all = false;
  private readonly connections = new NewConnections();
  /** Any follower may have waited: for its leader, or for a leader that could not change the ISR. */
  private isLinkRepaired = false;

  /**
   * Notes which followers must fetch because of a record.
   * @param before the changed partition before the record
   */
  note(record: ClusterRecord, before?: Partition): void {
    readRecord(Unsettled.readers, record, this, before);
  }

  private static readonly readers: RecordReaders<[Unsettled, Partition | undefined], void> = {
    RegisterNodeRecord: 'nothing',
    UnregisterNodeRecord: (_, noted) => {
      noted.connections.isReconfigured = true;
    },
    NodeProcessRecord: ({ id, process }, noted) => {
      if (process === 'running') noted.brokers.add(id);
    },
    RegisterBrokerRecord: ({ brokerId }, noted) => {
      noted.connections.started.add(brokerId);
      noted.brokers.add(brokerId);
    },
    UnregisterBrokerRecord: 'nothing',
    BrokerRegistrationChangeRecord: ({ brokerId }, noted) => {
      noted.brokers.add(brokerId);
    },
    ...nothing('BrokerCatchUpRecord', 'ThrottledFetchRecord', 'RegisterControllerRecord'),
    ControllerChangeRecord: (_, noted) => {
      noted.connections.hasNewController = true;
    },
    ...nothing('ClearElrRecord', 'FeatureLevelRecord', 'LeaderImbalanceRecord', 'TopicRecord', 'TopicDeletionRecord'),
    RemoveTopicRecord: ({ name }, noted) => {
      noted.removed.add(name);
    },
    PartitionRecord: ({ topicId, leader }, noted) => {
      noted.connections.leaders.add(leader);
      noted.placed.add(topicId);
    },
    PartitionChangeRecord: ({ topicId, partitionId, replicas, leader, leaderEpoch }, noted, before) => {
      const isByLeader = !replicas && leader === undefined && before?.leaderEpoch === leaderEpoch;
      noted.changes.push(leader !== undefined && leader !== noLeader ? 'leader' : isByLeader ? 'isr' : 'other');
      if (leader !== undefined) noted.connections.leaders.add(leader);
      noted.changedTopics.push(topicId);
      noted.changedPartitions.push(partitionId);
      if (replicas) noted.placed.add(topicId);
    },
    ConfigRecord: ({ resourceType }, noted) => {
      noted.connections.isReconfigured ||= resourceType === 'broker';
    },
    ...nothing('AppendRecord', 'AcknowledgeRecord', 'RefusedWriteRecord', 'ConsumerRedirectRecord'),
    ...nothing('ReplicaLogsRecord', 'TransactionStateRecord', 'GroupMetadataRecord', 'GroupHeartbeatRecord'),
    ...nothing('AssignReplicasToDirsRecord', 'FormatDirectoryRecord', 'VotersRecord', 'LogDirsLostRecord'),
    FaultRecord: (record, noted) => {
      if (record.sinceMs === null) readFault(noted.endsOfFaults, record);
    },
    ...nothing('ProducerIdsRecord', 'ProducerIdRecord', 'ZnodeRecord', 'NodeConfigRecord', 'MigrationRecord'),
    ...nothing('ControllerFencedRecord', 'ClientQuotaRecord', 'UserScramCredentialRecord'),
    ...nothing('RemoveUserScramCredentialRecord', 'AccessControlEntryRecord', 'RemoveAccessControlEntryRecord'),
  };

  /** Notes which followers fetch again after the end of a fault. */
  private readonly endsOfFaults: FaultReaders<[], void> = {
    'wrong-address': () => {
      this.isLinkRepaired = true;
    },
    'slow-follower': ({ broker }) => {
      this.recovered.add(broker);
    },
    'lose-ack': 'nothing',
    stepwise: () => {
      this.all = true;
    },
    'failed-dir': 'nothing',
    'full-disk': 'nothing',
    'offline-dir': 'nothing',
    cut: () => {
      this.isLinkRepaired = true;
    },
    delay: () => {
      this.isLinkRepaired = true;
    },
  };

  /** Lets the followers fetch. Afterwards every live follower has all records of its leader. */
  settle(turn: Turn): void {
    this.connections.settle(turn);
    if (this.isLinkRepaired) for (const { id } of turn.nodes().filter(isBroker)) this.recovered.add(id);
    for (const broker of this.recovered) turn.laggards.add(broker);
    for (const topic of this.removed) forgetTopic(turn, topic);
    if (this.placed.size > 0 || this.brokers.size > 0)
      for (const broker of brokersWithDirs(turn))
        makeReplicas(turn, broker, this.brokers.has(broker.id) ? undefined : this.placed);
    if (
      (this.changedTopics.length === 0 && this.brokers.size === 0 && this.recovered.size === 0 && !this.all) ||
      turn.hasNoLogs()
    )
      return;
    for (const { topicId, partitionId, changes } of this.changedLogs(turn)) {
      const partition = turn.partitionById(topicId, partitionId);
      if (!partition) continue;
      if (changes.has('leader')) forgetFollowers(turn, partition);
      const isOnlyIsr = changes.size === 1 && changes.has('isr');
      if (!isOnlyIsr || turn.profile.raisesHighWatermarkOnShrink) replicate(turn, partition);
    }
    if (this.all) for (const partition of turn.partitionsHoldingRecords()) replicate(turn, partition);
    for (const broker of [...this.brokers, ...this.recovered])
      for (const partition of turn.partitionsWithLogsOn(broker)) replicate(turn, partition);
  }

  /** Changed partitions that may have records, with the kinds of change. */
  private changedLogs(turn: Turn): Iterable<ChangedLog> {
    // Listing all logs is only faster than looking at each partition if many have changed.
    const withLogs = this.changes.length > manyChanges ? turn.partitionsWithLogs() : undefined;
    const found = new Map<string, ChangedLog>();
    this.changedTopics.forEach((topicId, index) => {
      const partitionId = this.changedPartitions[index]!;
      const name = `${topicId}-${partitionId}`;
      if (withLogs && !withLogs.has(name)) return;
      const known = found.get(name) ?? { topicId, partitionId, changes: new Set() };
      known.changes.add(this.changes[index]!);
      found.set(name, known);
    });
    return found.values();
  }
}
