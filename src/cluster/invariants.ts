import { noLeader, type Partition } from '../model/cluster';
import { aliveBrokerIds } from '../model/liveness';
import { nothing } from '../model/nothing';
import {
  type ClusterRecord,
  type PartitionChangeRecord,
  type PartitionRecord,
  type RecordReaders,
  readRecord,
} from '../model/records';
import type { ClusterView } from '../model/turn';

/** Conditions that hold in every cluster after every step. */
export const invariants = {
  isrOfReplicas: 'The ISR is a part of the replicas',
  isrNotEmpty: 'Without ELR the ISR is never empty once the partition had a leader',
  leaderInIsr: 'A leader is in the ISR',
  leaderAlive: 'A leader is alive as far as the cluster knows',
  elrApart: 'The ELR is apart from the ISR',
  replicasDiffer: 'Replicas of a partition are on different brokers',
  leaderEpochGrows: 'Leader epochs never fall, and grow with every new leader',
  partitionEpochGrows: 'Partition epochs grow by one with every change',
  controllerEpochGrows: 'Controller epochs never fall, and grow with every new controller',
} as const;

/** Names of the invariants. */
export type InvariantName = keyof typeof invariants;

/** A violated invariant. */
export interface Violation {
  readonly invariant: InvariantName;
  /** The partition or node, such as "orders-0". */
  readonly where: string;
  readonly found: string;
}

/** The facts that a partition's state is checked against. */
export interface InvariantFacts {
  readonly hasElr: boolean;
  readonly mayLackReplicas: boolean;
  readonly alive: ReadonlySet<number>;
  /** A controller is active and can replace dead leaders. */
  readonly hasController: boolean;
}

/** Checks the invariants of one partition's present state. */
export function partitionViolations(partition: Partition, facts: InvariantFacts): Violation[] {
  const { replicas, isr, elr, leader, leaderEpoch } = partition;
  const violations: Violation[] = [];
  const demand = (invariant: InvariantName, holds: boolean, found: () => string) => {
    if (!holds) violations.push({ invariant, where: `${partition.topic}-${partition.partition}`, found: found() });
  };
  demand(
    'replicasDiffer',
    (facts.mayLackReplicas || replicas.length > 0) && areDifferent(replicas),
    () => `replicas ${replicas}`,
  );
  demand(
    'isrOfReplicas',
    isr.every((id) => replicas.includes(id)) && areDifferent(isr),
    () => `ISR ${isr}, replicas ${replicas}`,
  );
  demand(
    'isrNotEmpty',
    facts.hasElr || isr.length > 0 || (leader === noLeader && leaderEpoch <= 0),
    () => `no ISR in leader epoch ${leaderEpoch}`,
  );
  demand('leaderInIsr', leader === noLeader || isr.includes(leader), () => `leader ${leader}, ISR ${isr}`);
  demand(
    'leaderAlive',
    leader === noLeader || !facts.hasController || facts.alive.has(leader),
    () => `leader ${leader}`,
  );
  // A replica that a reassignment removed may still be in the ELR, because PartitionChangeBuilder does not check that.
  demand('elrApart', !elr.some((id) => isr.includes(id)), () => `ELR ${elr}, ISR ${isr}`);
  return violations;
}

function areDifferent(ids: readonly number[]): boolean {
  return ids.every((id, index) => ids.indexOf(id) === index);
}

/**
 * Checks the invariants of a whole cluster's present state. Topics that wait for deletion are skipped, because their
 * controller ignores them too.
 */
export function* clusterViolations(view: ClusterView): Iterable<Violation> {
  const facts: InvariantFacts = {
    hasElr: view.profile.hasElr,
    mayLackReplicas: view.controller.partitions.mayLackReplicas,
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
  /** The number of brokers in its ELR and LastKnownElr. */
  readonly eligible: number;
  readonly lastEligible: number;
}

interface WatchedTopic {
  readonly name: string;
  /** By partition number. */
  readonly partitions: Epochs[];
}

/** Checks that epochs grow as they must. Pass it all records of a cluster, in order. */
export class EpochWatch {
  private readonly topics = new Map<string, WatchedTopic>();
  private controllerEpoch = 0;
  private controllerId = noLeader;

  /** The violations by a record. */
  see(record: ClusterRecord): readonly Violation[] {
    return readRecord(this.readers, record) ?? allWell;
  }

  private readonly readers: RecordReaders<[], readonly Violation[]> = {
    ...nothing('RegisterNodeRecord', 'UnregisterNodeRecord', 'NodeProcessRecord', 'RegisterBrokerRecord'),
    ...nothing('UnregisterBrokerRecord', 'BrokerRegistrationChangeRecord', 'BrokerCatchUpRecord'),
    ...nothing('ThrottledFetchRecord'),
    ControllerChangeRecord: ({ controllerId, epoch }) => this.seeController(controllerId, epoch),
    RegisterControllerRecord: 'nothing',
    ClearElrRecord: ({ topicName }) => {
      for (const { name, partitions } of this.topics.values())
        if (topicName === '' || topicName === name) clearElr(partitions);
      return allWell;
    },
    FeatureLevelRecord: 'nothing',
    LeaderImbalanceRecord: 'nothing',
    TopicRecord: ({ topicId, name }) => {
      this.topics.set(topicId, { name, partitions: [] });
      return allWell;
    },
    TopicDeletionRecord: 'nothing',
    RemoveTopicRecord: ({ topicId }) => {
      this.topics.delete(topicId);
      return allWell;
    },
    PartitionRecord: (record) => {
      const { leader, leaderEpoch, partitionEpoch } = record;
      const epochs = { leader, leaderEpoch, partitionEpoch, eligible: 0, lastEligible: 0 };
      this.topicOf(record).partitions[record.partitionId] = epochs;
      return allWell;
    },
    PartitionChangeRecord: (record) => this.seeChange(record),
    ...nothing('ConfigRecord', 'AppendRecord', 'AcknowledgeRecord', 'RefusedWriteRecord', 'ConsumerRedirectRecord'),
    ...nothing('ReplicaLogsRecord', 'TransactionStateRecord', 'GroupMetadataRecord', 'GroupHeartbeatRecord'),
    ...nothing('AssignReplicasToDirsRecord', 'FormatDirectoryRecord', 'VotersRecord', 'LogDirsLostRecord'),
    ...nothing('FaultRecord', 'ProducerIdsRecord', 'ProducerIdRecord', 'ZnodeRecord', 'NodeConfigRecord'),
    ...nothing('MigrationRecord', 'ControllerFencedRecord', 'ClientQuotaRecord', 'UserScramCredentialRecord'),
    ...nothing('RemoveUserScramCredentialRecord', 'AccessControlEntryRecord', 'RemoveAccessControlEntryRecord'),
  };

  private seeController(id: number, epoch: number): readonly Violation[] {
    const isNew = id !== noLeader && id !== this.controllerId;
    const grew = isNew ? epoch > this.controllerEpoch : epoch >= this.controllerEpoch;
    const found = `epoch ${epoch} after ${this.controllerEpoch}`;
    Object.assign(this, { controllerEpoch: epoch, controllerId: id });
    return grew ? allWell : [{ invariant: 'controllerEpochGrows', where: `controller ${id}`, found }];
  }

  private seeChange(record: PartitionChangeRecord): readonly Violation[] {
    const { name, partitions } = this.topicOf(record);
    const before = partitions[record.partitionId];
    const after: Epochs = {
      leader: record.leader ?? before?.leader ?? noLeader,
      leaderEpoch: record.leaderEpoch,
      partitionEpoch: record.partitionEpoch,
      eligible: record.elr?.length ?? before?.eligible ?? 0,
      lastEligible: record.lastKnownElr?.length ?? before?.lastEligible ?? 0,
    };
    partitions[record.partitionId] = after;
    if (!before) return allWell;
    // With ZooKeeper the assignment is in the topic's znode. A change of only the assignment does not change the
    // partition's znode and its version.
    const changesTopicOnly =
      record.replicas !== undefined &&
      record.leader === undefined &&
      record.isr === undefined &&
      after.partitionEpoch === before.partitionEpoch;
    if (changesTopicOnly && after.leaderEpoch === before.leaderEpoch) return allWell;
    return stepViolations(before, after, `${name}-${record.partitionId}`);
  }

  private topicOf({ topicId }: PartitionRecord | PartitionChangeRecord): WatchedTopic {
    let topic = this.topics.get(topicId);
    if (!topic) this.topics.set(topicId, (topic = { name: topicId, partitions: [] }));
    return topic;
  }
}

const allWell: readonly Violation[] = [];

/** ClearElrRecord only changes partitions that have eligible replicas. */
function clearElr(partitions: Epochs[]): void {
  for (const [number, epochs] of partitions.entries())
    if (epochs.eligible + epochs.lastEligible > 0)
      partitions[number] = { ...epochs, partitionEpoch: epochs.partitionEpoch + 1, eligible: 0, lastEligible: 0 };
}

function stepViolations(before: Epochs, after: Epochs, where: string): readonly Violation[] {
  const violations: Violation[] = [];
  const leaderGrew =
    after.leader === before.leader ? after.leaderEpoch >= before.leaderEpoch : after.leaderEpoch > before.leaderEpoch;
  if (!leaderGrew)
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
