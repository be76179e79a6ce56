import { NewConnections } from '../cluster/brokerAddresses';
import { updateControllerSearches } from '../cluster/kraft/controllerSearch';
import { brokersWithMultipleDirs, createReplicas } from '../cluster/replicaDirs';
import { removeTopicOffsets } from '../coordinators/groups';
import { reloadCoordinator } from '../coordinators/reload';
import { beginLargeCopies } from '../log/largeCopies';
import { replicate, resetFollowerOffsets } from '../log/replication';
import { noLeader, type Partition } from '../model/cluster';
import { type FaultReaders, readFault } from '../model/faults';
import { ignoredAccessRules, ignoredClientWork, ignoredRecords } from '../model/ignoredRecords';
import { canCatchUp, isBroker } from '../model/liveness';
import { type ClusterRecord, type RecordReaders, readRecord } from '../model/records';
import type { Turn } from '../model/turn';

// Followers do not fetch in a loop. They fetch at the end of a turn. A live broker with a replica outside an ISR then
// gets a due event without a delay (`brokersToCatchUp`), which lets the replica rejoin. Throttled replicas rejoin
// later.

/** `leader`: a leader was elected. `isr`: the leader changed the ISR. `other`: any other change by the controller. */
type Change = 'leader' | 'isr' | 'other';

/** Above this number of changes, listing all logs once is faster than reading the logs of each changed partition. */
const listAllLogsThreshold = 5000;

const typesThatAffectCopies: ReadonlySet<ClusterRecord['type']> = new Set([
  'PartitionChangeRecord',
  'RemoveTopicRecord',
  'ConfigRecord',
  'FaultRecord',
  'NodeProcessRecord',
  'RegisterBrokerRecord',
  'UnregisterBrokerRecord',
  'BrokerRegistrationChangeRecord',
  'ControllerChangeRecord',
]);

interface ChangedLog {
  readonly partition: Partition;
  readonly changes: Set<Change>;
  /** The ISR before the first of these changes. */
  readonly isrBefore: readonly number[];
}

/**
 * Collects what brokers must do after the records of a turn: create replicas, remove the offsets of deleted topics, and
 * let followers fetch or truncate. Call `note` for each record, and `settle` at the end of the turn.
 */
export class PendingBrokerWork {
  // The topic id, partition number, kind and earlier ISR of each change. These are parallel arrays, because a hundred
  // thousand objects would need too much memory.
  private readonly changedTopics: string[] = [];
  private readonly changedPartitions: number[] = [];
  private readonly changes: Change[] = [];
  private readonly earlierIsrs: (readonly number[])[] = [];
  /** Brokers that started or whose registration changed. */
  private readonly changedBrokers = new Set<number>();
  /** Brokers whose followers fetch again, so that they can return to the ISR. */
  private readonly recoveredBrokers = new Set<number>();
  /** Brokers whose time to catch up has ended. */
  private readonly caughtUpBrokers = new Set<number>();
  private readonly removedTopics = new Set<string>();
  private readonly topicsToCreate = new Set<string>();
  /** The fault `stepwise` (followers fetch one at a time) has ended, so the followers of all partitions fetch. */
  private replicatesAll = false;
  /** Changes that make brokers open new connections. A wrong advertised address affects only new connections. */
  private readonly connections = new NewConnections();
  /**
   * A cut, a delay or a wrong address has ended, so all followers are checked. Any of them may have waited for its
   * leader, or for an ISR change that its leader could not make.
   */
  private isLinkRepaired = false;
  /** A record may have changed what throttled followers copy, or how fast. */
  affectsThrottledCopies = false;

  /** @param before the partition's state before the record, if the record changes a partition */
  note(record: ClusterRecord, before?: Partition): void {
    readRecord(PendingBrokerWork.readers, record, this, before);
    this.affectsThrottledCopies ||= typesThatAffectCopies.has(record.type);
  }

  private static readonly readers: RecordReaders<[PendingBrokerWork, Partition | undefined], void> = {
    RegisterNodeRecord: 'nothing',
    UnregisterNodeRecord: (_, pending) => {
      pending.connections.isReconfigured = true;
    },
    NodeProcessRecord: ({ id, process }, pending) => {
      if (process === 'running') pending.changedBrokers.add(id);
    },
    RegisterBrokerRecord: ({ brokerId }, pending) => {
      pending.connections.started.add(brokerId);
      pending.changedBrokers.add(brokerId);
    },
    UnregisterBrokerRecord: 'nothing',
    BrokerRegistrationChangeRecord: ({ brokerId }, pending) => {
      pending.changedBrokers.add(brokerId);
    },
    ControllerChangeRecord: (_, pending) => {
      pending.connections.hasNewController = true;
    },
    RemoveTopicRecord: ({ name }, pending) => {
      pending.removedTopics.add(name);
    },
    PartitionRecord: ({ topicId, leader }, pending) => {
      pending.connections.leaders.add(leader);
      pending.topicsToCreate.add(topicId);
    },
    PartitionChangeRecord: ({ topicId, partitionId, replicas, leader, leaderEpoch }, pending, before) => {
      const isByLeader = !replicas && leader === undefined && before?.leaderEpoch === leaderEpoch;
      if (leader !== undefined && leader !== noLeader) pending.changes.push('leader');
      else pending.changes.push(isByLeader ? 'isr' : 'other');
      if (leader !== undefined) pending.connections.leaders.add(leader);
      pending.changedTopics.push(topicId);
      pending.changedPartitions.push(partitionId);
      pending.earlierIsrs.push(before!.isr);
      if (replicas) pending.topicsToCreate.add(topicId);
    },
    ConfigRecord: ({ resourceType }, pending) => {
      pending.connections.isReconfigured ||= resourceType === 'broker';
    },
    FaultRecord: (record, pending) => {
      // A record with `sinceMs: null` ends the fault.
      if (record.sinceMs === null) readFault(pending.onFaultEnd, record);
    },
    ...ignoredClientWork,
    ...ignoredAccessRules,
    ...ignoredRecords('BrokerCatchUpRecord', 'ThrottledFetchRecord', 'RegisterControllerRecord', 'ClearElrRecord'),
    ...ignoredRecords('FeatureLevelRecord', 'LeaderImbalanceRecord', 'TopicRecord', 'TopicDeletionRecord'),
    ...ignoredRecords('ReplicaLogsRecord', 'AssignReplicasToDirsRecord', 'FormatDirectoryRecord', 'VotersRecord'),
    ...ignoredRecords('LogDirsLostRecord', 'ProducerIdsRecord', 'ForwardedRequestRecord', 'ScheduledActionRecord'),
    ...ignoredRecords('ProducerIdRecord', 'ZnodeRecord', 'NodeConfigRecord', 'MigrationRecord'),
    ...ignoredRecords('ControllerFencedRecord'),
  };

  /** Collects the followers that fetch again after the end of a fault. */
  private readonly onFaultEnd: FaultReaders<[], void> = {
    'wrong-address': () => {
      this.isLinkRepaired = true;
    },
    'slow-follower': ({ broker }) => {
      this.recoveredBrokers.add(broker);
    },
    'catch-up-time': 'nothing',
    load: 'nothing',
    'open-write': 'nothing',
    'catching-up': ({ broker }) => {
      this.recoveredBrokers.add(broker);
      this.caughtUpBrokers.add(broker);
    },
    'copy-rate': 'nothing',
    copying: 'nothing',
    'lose-ack': 'nothing',
    stepwise: () => {
      this.replicatesAll = true;
    },
    'failed-dir': 'nothing',
    'full-disk': 'nothing',
    'offline-dir': 'nothing',
    'unreported-dir': 'nothing',
    'pending-shutdown': 'nothing',
    'unfound-controller': () => {
      this.isLinkRepaired = true;
    },
    'zookeeper-emptied': 'nothing',
    'zookeeper-down': () => {
      this.isLinkRepaired = true;
    },
    cut: () => {
      this.isLinkRepaired = true;
    },
    delay: () => {
      this.isLinkRepaired = true;
    },
  };

  /** Does the collected work. The affected followers fetch, unless a throttle or a fault holds them back. */
  settle(turn: Turn): void {
    const { hasNewController } = this.connections;
    if (hasNewController || this.changedBrokers.size > 0 || this.isLinkRepaired)
      updateControllerSearches(turn, hasNewController);
    this.connections.updateAddressFaults(turn);
    if (this.isLinkRepaired) for (const { id } of turn.nodes().filter(isBroker)) this.recoveredBrokers.add(id);
    for (const broker of this.recoveredBrokers) turn.brokersToCatchUp.add(broker);
    for (const topic of this.removedTopics) removeTopicOffsets(turn, topic);
    if (this.topicsToCreate.size > 0 || this.changedBrokers.size > 0)
      // For a changed broker, the replicas of all topics are checked (`undefined`).
      for (const broker of brokersWithMultipleDirs(turn))
        createReplicas(turn, broker, this.changedBrokers.has(broker.id) ? undefined : this.topicsToCreate);
    const hasChanges = this.changes.length + this.changedBrokers.size + this.recoveredBrokers.size > 0;
    if ((!hasChanges && !this.replicatesAll) || turn.hasNoLogs()) return;
    const changed = [...this.changedLogs(turn)];
    const ofBrokers = [...this.changedBrokers, ...this.recoveredBrokers].flatMap((id) => turn.partitionsWithLogsOn(id));
    const others = [...(this.replicatesAll ? turn.partitionsHoldingRecords() : []), ...ofBrokers];
    beginLargeCopies(turn, [...changed.map(({ partition }) => partition), ...others], this.caughtUpBrokers);
    for (const { partition, changes, isrBefore } of changed) {
      if (changes.has('leader')) resetFollowerOffsets(turn, partition);
      const isOnlyIsr = changes.size === 1 && changes.has('isr');
      // In some releases, the high watermark moves only with the next write after the ISR has shrunk (KAFKA-13091).
      if (!isOnlyIsr || turn.profile.raisesHighWatermarkOnShrink) replicate(turn, partition, { isrBefore });
      if (changes.has('leader')) reloadCoordinator(turn, partition);
    }
    for (const partition of others) replicate(turn, partition);
  }

  /** The changed partitions with the kinds of change. If there are many changes, it omits partitions without logs. */
  private changedLogs(turn: Turn): Iterable<ChangedLog> {
    const withLogs = this.changes.length > listAllLogsThreshold ? turn.partitionIdsWithLogs() : undefined;
    const found = new Map<string, ChangedLog>();
    this.changedTopics.forEach((topicId, index) => {
      const partitionId = this.changedPartitions[index]!;
      const name = `${topicId}-${partitionId}`;
      if (withLogs && !withLogs.has(name)) return;
      const partition = found.get(name)?.partition ?? turn.partitionById(topicId, partitionId);
      if (!partition) return;
      const entry = found.get(name) ?? { partition, changes: new Set(), isrBefore: this.earlierIsrs[index]! };
      entry.changes.add(this.changes[index]!);
      found.set(name, entry);
    });
    return found.values();
  }
}

/** Lets the live brokers in `turn.brokersToCatchUp` start to catch up. Call it after `PendingBrokerWork.settle`. */
export function startCatchUps(turn: Turn): void {
  for (const brokerId of turn.brokersToCatchUp) {
    const node = turn.node(brokerId);
    // `catchUpSinceMs` is null if the broker is not catching up yet.
    if (node && canCatchUp(node) && node.catchUpSinceMs === null)
      turn.emit({ type: 'BrokerCatchUpRecord', brokerId, sinceMs: turn.nowMs });
  }
}
