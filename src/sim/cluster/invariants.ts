import { noLeader, type Partition, type ProcessState } from '../model/cluster';
import { ignoredAccessRules, ignoredClientWork, ignoredRecords } from '../model/ignoredRecords';
import { aliveBrokerIds } from '../model/liveness';
import {
  type AppendRecord,
  type ClusterRecord,
  type PartitionChangeRecord,
  type PartitionRecord,
  type RecordReaders,
  readRecord,
} from '../model/records';
import type { ClusterView } from '../model/turn';

/** Conditions that must be true in every cluster after every turn. */
export const invariants = {
  isrSubsetOfReplicas: 'Every broker in the ISR is in the list of replicas',
  isrNotEmpty: 'If ELR is turned off, a partition that has had a leader never has an empty ISR',
  leaderInIsr: 'A leader is in the ISR',
  leaderAlive: 'A leader is alive as far as the cluster knows, and writes only while it runs',
  elrDisjointFromIsr: 'No replica is in both the ELR and the ISR',
  replicasDiffer: 'Replicas of a partition are on different brokers',
  leaderEpochGrows: 'A leader epoch never decreases. It increases with every new leader',
  partitionEpochGrows: 'Partition epochs grow by one with every change',
  controllerEpochGrows: 'The controller epoch never decreases. It increases with every new controller',
} as const;

export type InvariantName = keyof typeof invariants;

export interface Violation {
  readonly invariant: InvariantName;
  /** The partition or node, such as "orders-0". */
  readonly where: string;
  /** The state that violates the invariant. */
  readonly found: string;
}

/** What the checks of a partition need to know. */
export interface InvariantFacts {
  /** The release has eligible leader replicas (ELR, KIP-966). */
  readonly hasElr: boolean;
  /** An empty replica list is allowed (ZooKeeper mode). */
  readonly mayLackReplicas: boolean;
  readonly alive: ReadonlySet<number>;
  /** A controller is active and can replace dead leaders. */
  readonly hasController: boolean;
}

/** Checks the invariants of one partition's present state. */
export function partitionViolations(partition: Partition, facts: InvariantFacts): Violation[] {
  const { replicas, isr, elr, leader, leaderEpoch } = partition;
  const violations: Violation[] = [];
  const verify = (invariant: InvariantName, isMet: boolean, found: () => string) => {
    if (!isMet) violations.push({ invariant, where: `${partition.topic}-${partition.partition}`, found: found() });
  };
  verify(
    'replicasDiffer',
    (facts.mayLackReplicas || replicas.length > 0) && areDistinct(replicas),
    () => `replicas ${replicas}`,
  );
  // With ZooKeeper, the last member stays in the ISR even if a cancelled reassignment removes its replica.
  const keepsLastMember = facts.mayLackReplicas && leader === noLeader && isr.length === 1;
  verify(
    'isrSubsetOfReplicas',
    (keepsLastMember || isr.every((id) => replicas.includes(id))) && areDistinct(isr),
    () => `ISR ${isr}, replicas ${replicas}`,
  );
  verify(
    'isrNotEmpty',
    facts.hasElr || isr.length > 0 || (leader === noLeader && leaderEpoch <= 0),
    () => `no ISR in leader epoch ${leaderEpoch}`,
  );
  verify('leaderInIsr', leader === noLeader || isr.includes(leader), () => `leader ${leader}, ISR ${isr}`);
  verify(
    'leaderAlive',
    leader === noLeader || !facts.hasController || facts.alive.has(leader),
    () => `leader ${leader}`,
  );
  // We do not check that the ELR is a subset of the replicas. In Kafka a replica can stay in the ELR after a
  // reassignment has removed it (PartitionChangeBuilder).
  verify('elrDisjointFromIsr', !elr.some((id) => isr.includes(id)), () => `ELR ${elr}, ISR ${isr}`);
  return violations;
}

function areDistinct(ids: readonly number[]): boolean {
  return ids.every((id, index) => ids.indexOf(id) === index);
}

/**
 * Checks the invariants of a whole cluster's present state. Topics that wait for deletion are skipped, because the
 * controller ignores them too.
 */
export function* clusterViolations(view: ClusterView): Iterable<Violation> {
  const facts: InvariantFacts = {
    hasElr: view.profile.hasElr,
    mayLackReplicas: view.controller.partitions.allowsPartitionWithoutReplicas,
    alive: aliveBrokerIds(view),
    hasController: view.controller.isAvailable(view),
  };
  for (const topic of view.topics()) {
    if (topic.deleting) continue;
    for (const partition of view.partitions(topic)) yield* partitionViolations(partition, facts);
  }
}

interface Epochs {
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly elrSize: number;
  readonly lastKnownElrSize: number;
}

interface TrackedTopic {
  readonly name: string;
  /** By partition number. */
  readonly partitions: Epochs[];
}

/** Checks that epochs grow as they must, and that only a running broker writes. Pass it all records, in order. */
export class HistoryChecker {
  private readonly topics = new Map<string, TrackedTopic>();
  private readonly processes = new Map<number, ProcessState>();
  private controllerEpoch = 0;
  private controllerId = noLeader;

  check(record: ClusterRecord): readonly Violation[] {
    return readRecord(this.readers, record) ?? noViolations;
  }

  /** One entry for each record type. 'nothing' means that the record is ignored. */
  private readonly readers: RecordReaders<[], readonly Violation[]> = {
    ControllerChangeRecord: ({ controllerId, epoch }) => this.checkController(controllerId, epoch),
    RegisterControllerRecord: 'nothing',
    // An empty topic name means all topics.
    ClearElrRecord: ({ topicName }) => {
      for (const { name, partitions } of this.topics.values())
        if (topicName === '' || topicName === name) clearElr(partitions);
      return noViolations;
    },
    FeatureLevelRecord: 'nothing',
    LeaderImbalanceRecord: 'nothing',
    TopicRecord: ({ topicId, name }) => {
      this.topics.set(topicId, { name, partitions: [] });
      return noViolations;
    },
    TopicDeletionRecord: 'nothing',
    RemoveTopicRecord: ({ topicId }) => {
      this.topics.delete(topicId);
      return noViolations;
    },
    PartitionRecord: (record) => {
      const { leader, leaderEpoch, partitionEpoch } = record;
      const epochs = { leader, leaderEpoch, partitionEpoch, elrSize: 0, lastKnownElrSize: 0 };
      this.topicOf(record).partitions[record.partitionId] = epochs;
      return noViolations;
    },
    PartitionChangeRecord: (record) => this.checkChange(record),
    ...ignoredClientWork,
    AppendRecord: (record) => this.checkAppend(record),
    NodeProcessRecord: ({ id, process }) => {
      this.processes.set(id, process);
      return noViolations;
    },
    ...ignoredAccessRules,
    ...ignoredRecords('RegisterNodeRecord', 'UnregisterNodeRecord', 'RegisterBrokerRecord'),
    ...ignoredRecords('UnregisterBrokerRecord', 'BrokerRegistrationChangeRecord', 'BrokerCatchUpRecord'),
    ...ignoredRecords('ThrottledFetchRecord', 'ConfigRecord', 'ReplicaLogsRecord', 'AssignReplicasToDirsRecord'),
    ...ignoredRecords('FormatDirectoryRecord', 'VotersRecord', 'LogDirsLostRecord', 'FaultRecord', 'ProducerIdsRecord'),
    ...ignoredRecords('ForwardedRequestRecord', 'ScheduledActionRecord', 'ProducerIdRecord', 'ZnodeRecord'),
    ...ignoredRecords('NodeConfigRecord', 'MigrationRecord', 'ControllerFencedRecord'),
  };

  private checkAppend(record: AppendRecord): readonly Violation[] {
    const { leader, baseOffset, partitionId } = record;
    const process = this.processes.get(leader) ?? 'running';
    if (process === 'running') return noViolations;
    const where = `${this.topicOf(record).name}-${partitionId}`;
    return [{ invariant: 'leaderAlive', where, found: `broker ${leader} wrote offset ${baseOffset} while ${process}` }];
  }

  private checkController(id: number, epoch: number): readonly Violation[] {
    const isNew = id !== noLeader && id !== this.controllerId;
    const isEpochValid = isNew ? epoch > this.controllerEpoch : epoch >= this.controllerEpoch;
    const found = `epoch ${epoch} after ${this.controllerEpoch}`;
    this.controllerEpoch = epoch;
    this.controllerId = id;
    return isEpochValid ? noViolations : [{ invariant: 'controllerEpochGrows', where: `controller ${id}`, found }];
  }

  private checkChange(record: PartitionChangeRecord): readonly Violation[] {
    const { name, partitions } = this.topicOf(record);
    const before = partitions[record.partitionId];
    const after: Epochs = {
      leader: record.leader ?? before?.leader ?? noLeader,
      leaderEpoch: record.leaderEpoch,
      partitionEpoch: record.partitionEpoch,
      elrSize: record.elr?.length ?? before?.elrSize ?? 0,
      lastKnownElrSize: record.lastKnownElr?.length ?? before?.lastKnownElrSize ?? 0,
    };
    partitions[record.partitionId] = after;
    if (!before) return noViolations;
    // With ZooKeeper the assignment is in the topic's znode. A change of only the assignment does not change the
    // partition's znode. So the partition epoch, which is the version of that znode, stays the same.
    const changesTopicOnly =
      record.replicas !== undefined &&
      record.leader === undefined &&
      record.isr === undefined &&
      after.partitionEpoch === before.partitionEpoch;
    if (changesTopicOnly && after.leaderEpoch === before.leaderEpoch) return noViolations;
    return epochViolations(before, after, `${name}-${record.partitionId}`);
  }

  private topicOf({ topicId }: PartitionRecord | PartitionChangeRecord | AppendRecord): TrackedTopic {
    let topic = this.topics.get(topicId);
    if (!topic) {
      topic = { name: topicId, partitions: [] };
      this.topics.set(topicId, topic);
    }
    return topic;
  }
}

const noViolations: readonly Violation[] = [];

/** ClearElrRecord raises the partition epoch only if the ELR or the LastKnownElr is not empty. */
function clearElr(partitions: Epochs[]): void {
  for (const [id, epochs] of partitions.entries())
    if (epochs.elrSize + epochs.lastKnownElrSize > 0)
      partitions[id] = { ...epochs, partitionEpoch: epochs.partitionEpoch + 1, elrSize: 0, lastKnownElrSize: 0 };
}

function epochViolations(before: Epochs, after: Epochs, where: string): readonly Violation[] {
  const violations: Violation[] = [];
  const isLeaderEpochValid =
    after.leader === before.leader ? after.leaderEpoch >= before.leaderEpoch : after.leaderEpoch > before.leaderEpoch;
  if (!isLeaderEpochValid)
    violations.push({
      invariant: 'leaderEpochGrows',
      where,
      found: `epoch ${after.leaderEpoch} of leader ${after.leader} after ${before.leaderEpoch} of ${before.leader}`,
    });
  if (after.partitionEpoch !== before.partitionEpoch + 1)
    violations.push({
      invariant: 'partitionEpochGrows',
      where,
      found: `epoch ${after.partitionEpoch} after ${before.partitionEpoch}`,
    });
  return violations;
}
