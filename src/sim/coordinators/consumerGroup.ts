import { toBytes } from '../../base/bytes';
import { crc32c } from '../../base/protocol/crc32c';
import { groupBy } from '../../base/protocol/perTopic';
import type { ConsumerGroupRecord, ConsumerRecordValues, TopicPartitions } from './consumerGroupRecords';

/** A partition of a member, with the epoch in which the member got it. */
export interface OwnedPartition {
  readonly topicId: string;
  readonly partition: number;
  readonly epoch: number;
}

/**
 * org.apache.kafka.coordinator.group.modern.MemberState, with the numbers used in records. `unrevoked`: the member must
 * still give up partitions. `unreleased`: the member waits for partitions that other members still own.
 */
export const memberStates = { stable: 0, unrevoked: 1, unreleased: 2 } as const;

/** A member of a group of the consumer protocol. */
export interface ConsumerMember {
  readonly memberId: string;
  /** The member's client, subscription and settings. */
  readonly metadata: ConsumerRecordValues['member'];
  readonly epoch: number;
  readonly previousEpoch: number;
  readonly state: number; // a value of `memberStates`
  readonly assigned: readonly OwnedPartition[];
  /** Partitions that the member must release before its next epoch. */
  readonly revoking: readonly OwnedPartition[];
}

/** A member before its first heartbeat. -1 means that the member has no such value yet. */
export function newMember(memberId: string): ConsumerMember {
  const metadata = {
    instanceId: null,
    rackId: null,
    clientId: '',
    clientHost: '',
    subscribedTopicNames: [],
    subscribedTopicRegex: null,
    rebalanceTimeoutMs: -1,
    serverAssignor: null,
  };
  return { memberId, metadata, epoch: 0, previousEpoch: -1, state: memberStates.stable, assigned: [], revoking: [] };
}

export function isSamePartition(
  a: Pick<OwnedPartition, 'topicId' | 'partition'>,
  b: Pick<OwnedPartition, 'topicId' | 'partition'>,
): boolean {
  return a.topicId === b.topicId && a.partition === b.partition;
}

function byTopicId<P extends Pick<OwnedPartition, 'topicId' | 'partition'>>(
  partitions: readonly P[],
): readonly { readonly topicId: string; readonly partitions: readonly P[] }[] {
  return [...groupBy(partitions, ({ topicId }) => topicId)].map(([topicId, topicPartitions]) => ({
    topicId,
    partitions: topicPartitions.sort((a, b) => a.partition - b.partition),
  }));
}

/** Like `byTopicId`, with only the partition numbers. */
export function partitionNumbersByTopicId(
  partitions: readonly OwnedPartition[],
): readonly { readonly topicId: string; readonly partitions: readonly number[] }[] {
  return byTopicId(partitions).map(({ topicId, partitions: topicPartitions }) => ({
    topicId,
    partitions: topicPartitions.map(({ partition }) => partition),
  }));
}

/**
 * The state of a group of the consumer protocol (KIP-848), built from its records
 * (org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroup).
 */
export class ConsumerGroup {
  epoch: number;
  /** Hash of the topics that the members read. A new value means that the group needs a new assignment. */
  metadataHash = 0;
  /** Epoch of the target assignment. */
  assignmentEpoch = 0;
  readonly members = new Map<string, ConsumerMember>();
  /** The target assignment by member. */
  readonly targets = new Map<string, readonly OwnedPartition[]>();
  /** The matching topics for each regular expression to which members subscribe. */
  readonly patterns = new Map<string, ConsumerRecordValues['regex']>();

  /** @param epoch the initial group epoch. Since KIP-1263 it is 1, and the first member raises it to 2 */
  constructor(epoch = 0) {
    this.epoch = epoch;
  }

  /** Applies a record of __consumer_offsets. A null value is a tombstone. consumerGroupRecords.ts defines the kinds. */
  apply(record: ConsumerGroupRecord): void {
    // `id` is a member's id. In a `regex` record it is the regular expression.
    const { value, member: id } = record;
    const member = id === null ? undefined : (this.members.get(id) ?? newMember(id));
    switch (record.kind) {
      case 'epoch':
        this.epoch = record.value?.epoch ?? 0;
        this.metadataHash = record.value?.metadataHash ?? this.metadataHash;
        return;
      case 'regex':
        if (record.value) this.patterns.set(id ?? '', record.value);
        else this.patterns.delete(id ?? '');
        return;
      case 'topics': // The metadata of the subscribed topics. Only its hash is kept.
        this.metadataHash = hashOfTopics(record.value?.topics ?? []);
        return;
      case 'targetEpoch':
        this.assignmentEpoch = record.value?.assignmentEpoch ?? 0;
        return;
      case 'member':
        if (value === null || !member) this.members.delete(id ?? '');
        else this.members.set(member.memberId, { ...member, metadata: value as ConsumerRecordValues['member'] });
        return;
      case 'target':
        if (record.value) this.targets.set(id ?? '', flattenPartitions(record.value.topicPartitions));
        else this.targets.delete(id ?? '');
        return;
      case 'current':
        if (member && this.members.has(member.memberId))
          this.members.set(member.memberId, { ...member, ...fromCurrentAssignment(record.value) });
        return;
    }
  }

  topicsOf({ subscribedTopicNames, subscribedTopicRegex }: ConsumerMember['metadata']): readonly string[] {
    return [...new Set([...subscribedTopicNames, ...(this.patterns.get(subscribedTopicRegex ?? '')?.topics ?? [])])];
  }

  get topicNames(): ReadonlySet<string> {
    return new Set([...this.members.values()].flatMap(({ metadata }) => this.topicsOf(metadata)));
  }

  staticMember(instanceId: string | null): ConsumerMember | undefined {
    if (instanceId === null) return undefined;
    return [...this.members.values()].find(({ metadata }) => metadata.instanceId === instanceId);
  }

  isOwned(partition: Pick<OwnedPartition, 'topicId' | 'partition'>): boolean {
    const matches = (each: OwnedPartition) => isSamePartition(each, partition);
    return [...this.members.values()].some(
      ({ assigned, revoking }) => assigned.some(matches) || revoking.some(matches),
    );
  }

  /** The assignor that most members prefer (computePreferredServerAssignor); undefined if no member requests one. */
  get preferredAssignor(): string | undefined {
    const votes = new Map<string, number>();
    for (const { metadata } of this.members.values())
      if (metadata.serverAssignor) votes.set(metadata.serverAssignor, (votes.get(metadata.serverAssignor) ?? 0) + 1);
    return [...votes].sort((a, b) => b[1] - a[1])[0]?.[0];
  }

  /** ConsumerGroup.maybeUpdateGroupState */
  get state(): 'Empty' | 'Assigning' | 'Reconciling' | 'Stable' {
    if (this.members.size === 0) return 'Empty';
    if (this.epoch > this.assignmentEpoch) return 'Assigning';
    return [...this.members.values()].every((member) => this.isReconciled(member)) ? 'Stable' : 'Reconciling';
  }

  /** Whether the member has reached its target assignment: it has no partitions to give up or to wait for. */
  isReconciled({ state, epoch }: ConsumerMember): boolean {
    return state === memberStates.stable && epoch === this.assignmentEpoch;
  }
}

export function currentAssignmentValue({
  epoch,
  previousEpoch,
  state,
  assigned,
  revoking,
}: ConsumerMember): ConsumerRecordValues['current'] {
  const grouped = (partitions: readonly OwnedPartition[]) =>
    byTopicId(partitions).map(({ topicId, partitions: topicPartitions }) => ({
      topicId,
      partitions: topicPartitions.map(({ partition }) => partition),
      assignmentEpochs: topicPartitions.map((each) => each.epoch),
    }));
  return {
    memberEpoch: epoch,
    previousMemberEpoch: previousEpoch,
    state,
    assignedPartitions: grouped(assigned),
    partitionsPendingRevocation: grouped(revoking),
  };
}

function fromCurrentAssignment(value: ConsumerRecordValues['current'] | null): Partial<ConsumerMember> {
  // A tombstone means that the member is being removed. -1 is Kafka's LEAVE_GROUP_MEMBER_EPOCH.
  if (!value) return { epoch: -1, previousEpoch: -1, state: memberStates.stable, assigned: [], revoking: [] };
  return {
    epoch: value.memberEpoch,
    previousEpoch: value.previousMemberEpoch,
    state: value.state,
    assigned: flattenPartitions(value.assignedPartitions),
    revoking: flattenPartitions(value.partitionsPendingRevocation),
  };
}

function flattenPartitions(topics: readonly TopicPartitions[]): readonly OwnedPartition[] {
  return topics.flatMap(({ topicId, partitions, assignmentEpochs }) =>
    partitions.map((partition, index) => ({ topicId, partition, epoch: assignmentEpochs?.[index] ?? 0 })),
  );
}

/** Tombstones that remove a member from its group (GroupMetadataManager.removeMember). */
export function memberTombstones(group: string, member: string): readonly ConsumerGroupRecord[] {
  return (['current', 'target', 'member'] as const).map((kind) => ({ kind, group, member, value: null }));
}

/** Tombstones that remove a group and all its members (ConsumerGroup.createGroupTombstoneRecords). */
export function consumerTombstones(
  group: string,
  { members, patterns }: ConsumerGroup,
): readonly ConsumerGroupRecord[] {
  const forEachMember = (kind: 'current' | 'target' | 'member') =>
    [...members.keys()].map((member) => ({ kind, group, member, value: null }));
  const forGroup = (kind: 'targetEpoch' | 'topics' | 'epoch') => ({ kind, group, member: null, value: null });
  return [
    ...forEachMember('current'),
    ...forEachMember('target'),
    forGroup('targetEpoch'),
    ...forEachMember('member'),
    ...[...patterns.keys()].map((member) => ({ kind: 'regex' as const, group, member, value: null })),
    forGroup('topics'),
    forGroup('epoch'),
  ];
}

/**
 * A hash that changes when a topic's id or partition count changes. The value differs from Kafka's hash, which
 * depends on random topic ids anyway.
 */
export function hashOfTopics(topics: ConsumerRecordValues['topics']['topics']): number {
  return topics.length === 0 ? 0 : crc32c([toBytes(JSON.stringify(topics))]);
}
