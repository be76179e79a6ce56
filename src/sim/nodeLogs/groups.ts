import { coordinatorPartition } from '../../base/jvm/murmur2';
import { decodeRecords } from '../../base/protocol/records';
import { decodeGroupRecord, type GroupRecord } from '../coordinators/groupRecords';
import { batchesOf } from '../log/read';
import { bytesOfLog } from '../log/segments';
import type { GroupMetadata, JoiningMember } from '../model/groups';
import type { AppendRecord, RecordOf } from '../model/records';
import { offsetsTopic, transactionsTopic } from '../model/topicNames';
import { mutableMapOrder } from './collections';
import type { LoggedCluster } from './loggedCluster';
import type { Values } from './passageValues';
import type { LoggedNode, LoggedPartition, LoggedTopic, Replica } from './state';

/** A broker has applied new states of these replicas. It loads or unloads their groups and transactions. */
export function logCoordinatorChanges(cluster: LoggedCluster, replicas: readonly Replica[]): void {
  for (const replica of replicas) {
    const { topic } = replica.topicPartition;
    if (topic !== offsetsTopic && topic !== transactionsTopic) continue;
    const wasCoordinator = replica.isCoordinator;
    replica.isCoordinator = replica.appliedState?.leader === replica.node.id;
    if (wasCoordinator && replica.isCoordinator) continue;
    if (topic === transactionsTopic) cluster.writeForReplica(replica, 'transaction-coordinator');
    else if (cluster.wouldLog(replica.node, 'coordinator-moves')) loadOrUnloadGroups(cluster, replica, wasCoordinator);
  }
}

/** Logs the start ('coordinator-moves'), each group ('group-moves') and the end ('coordinator-moved') of the change. */
function loadOrUnloadGroups(cluster: LoggedCluster, replica: Replica, wasCoordinator: boolean): void {
  cluster.writeForReplica(replica, 'coordinator-moves', { wasCoordinator });
  const records = wasCoordinator || replica.isCoordinator ? groupRecords(cluster, replica) : [];
  const groups = new Map<string, { readonly group: string; readonly generation: number; readonly count: number }>();
  for (const record of records) {
    if (record.kind !== 'group') continue;
    const { group } = record;
    if (!record.value) {
      groups.delete(group);
      continue;
    }
    const { generation, protocol, members } = record.value;
    groups.set(group, { group, generation, count: members.length });
    if (!replica.isCoordinator) continue;
    for (const member of members)
      cluster.writeForReplica(replica, 'member-loaded', { ...member, group, generation, protocol });
  }
  for (const group of groups.values()) cluster.writeForReplica(replica, 'group-moves', group);
  const counts = { recordCount: records.length, offsetCount: countOffsets(records), groupCount: groups.size };
  const bytes = records.length === 0 ? 0 : bytesOfLog(cluster.view, replica.topicPartition, replica.log);
  cluster.writeForReplica(replica, 'coordinator-moved', { ...counts, wasCoordinator, bytes });
}

/** The number of committed offsets after these records, for one topic or for all. */
function countOffsets(records: readonly GroupRecord[], topic?: string): number {
  const offsets = new Set<string>();
  for (const record of records) {
    if (record.kind !== 'offset') continue;
    if (topic !== undefined && record.topic !== topic) continue;
    const key = `${record.group} ${record.topic} ${record.partition}`;
    if (record.value) offsets.add(key);
    else offsets.delete(key);
  }
  return offsets.size;
}

/** A broker has learned that a topic is deleted. It removes the offsets that its groups have for the topic. */
export function logDeletedOffsets(cluster: LoggedCluster, node: LoggedNode, topic: LoggedTopic): void {
  if (!cluster.wouldLog(node, 'offsets-deleted') && !cluster.wouldLog(node, 'shard-offsets-deleted')) return;
  let total = 0;
  for (const partition of cluster.topicNamed(offsetsTopic)?.partitions ?? []) {
    const replica = node.localReplicas.get(partition);
    if (!replica?.isCoordinator) continue;
    const count = countOffsets(groupRecords(cluster, replica), topic.topic);
    // Since 4.0, Kafka logs a count for each partition of __consumer_offsets (a shard). Earlier releases log the total.
    cluster.writeForReplica(replica, 'shard-offsets-deleted', { count, deleted: topic });
    total += count;
  }
  cluster.write(node, 'offsets-deleted', {
    count: total,
    // With ZooKeeper, Kafka lists the partitions in the order of a Scala mutable.Map.
    partitions: node.isKraft ? topic.partitions : mutableMapOrder(topic.partitions),
  });
}

function groupRecords(
  cluster: LoggedCluster,
  { topicPartition, log }: Replica,
  fromOffset?: number,
): readonly GroupRecord[] {
  return [...batchesOf(cluster.view, topicPartition, log, fromOffset)]
    .filter(({ control }) => control === 'none')
    .flatMap((batch) => [...decodeRecords(batch)])
    .flatMap(({ key, value }) => (key && decodeGroupRecord(key, value)) ?? []);
}

/**
 * Logs the group events that appear only as new records in __consumer_offsets. Records of the kind 'group' belong to
 * the classic protocol. The kinds 'epoch' and 'member' belong to the consumer protocol (KIP-848).
 */
export function logGroupRecords(append: AppendRecord, cluster: LoggedCluster): void {
  const partition = cluster.partitionOf(append);
  const replica = partition?.topic === offsetsTopic && cluster.nodes.get(append.leader)?.localReplicas.get(partition);
  if (!replica || !cluster.wouldLog(replica.node, 'group-assigned')) return;
  const records = groupRecords(cluster, replica, append.baseOffset);
  for (const record of records) {
    if (record.kind === 'group' && record.value) logAssignment(cluster, replica, record.group, record.value);
    else if (record.kind === 'epoch' && record.value) {
      const { epoch, metadataHash = 0 } = record.value;
      cluster.writeForReplica(replica, 'group-epoch', { group: record.group, epoch, metadataHash });
    } else if (record.kind === 'group' || record.kind === 'epoch') logTombstone(cluster, replica, record, records);
    else if (record.kind === 'member') logConsumer(cluster, replica, record);
  }
}

type GroupRecordOf<Kind> = Extract<GroupRecord, { readonly kind: Kind }>;

interface Assignment extends Pick<GroupMetadata, 'generation' | 'leader'> {
  readonly members: readonly Pick<JoiningMember, 'groupInstanceId'>[];
}

function logAssignment(cluster: LoggedCluster, replica: Replica, group: string, assignment: Assignment): void {
  const metadata = cluster.groups.get(group);
  if (metadata?.phase !== 'CompletingRebalance' || metadata.written) return;
  cluster.writeForReplica(replica, 'group-assigned', assignmentValues(group, assignment));
}

function assignmentValues(group: string, { generation, leader, members }: Assignment): Values<'group-assigned'> {
  const staticCount = members.filter(({ groupInstanceId }) => groupInstanceId !== null).length;
  return { group, generation, leader, count: members.length, staticCount };
}

/**
 * A tombstone does not always mean that a user deleted the group. A group also gets one if it changes its protocol, or
 * if the last topic for which it has offsets is deleted.
 */
function logTombstone(
  cluster: LoggedCluster,
  replica: Replica,
  { kind, group }: GroupRecordOf<'group' | 'epoch'>,
  appended: readonly GroupRecord[],
): void {
  const isCleanup = cluster.causingTimer !== undefined || cluster.isRemovingTopic;
  if (!isCleanup && appended.every(({ value }) => !value)) {
    const offsetCount = appended.filter((record) => record.kind === 'offset').length;
    cluster.writeForReplica(replica, 'group-deleted', { group, offsetCount });
  } else if (isCleanup && kind === 'group') {
    const generation = lastGeneration(groupRecords(cluster, replica), group);
    cluster.writeForReplica(replica, 'group-dead', { group, generation });
  }
}

function logConsumer(
  cluster: LoggedCluster,
  replica: Replica,
  { group, member, value }: GroupRecordOf<'member'>,
): void {
  if (!value) {
    cluster.writeForReplica(replica, 'consumer-leaves', {
      group,
      member,
      hasFailed: cluster.causingTimer !== undefined,
    });
  } else if (!cluster.groups.get(group)?.members.some(({ memberId }) => memberId === member)) {
    cluster.writeForReplica(replica, 'consumer-joins', { group, member });
  }
}

function lastGeneration(records: readonly GroupRecord[], group: string): number {
  let generation = 0;
  for (const record of records) {
    if (record.kind === 'group' && record.group === group && record.value) generation = record.value.generation;
  }
  return generation;
}

/** The partition of an internal topic whose leader coordinates this group or transactional id. */
export function coordinatorPartitionOf(cluster: LoggedCluster, topic: string, id: string): LoggedPartition | undefined {
  const { partitions = [], topicId = '' } = cluster.topicNamed(topic) ?? {};
  const counts = cluster.view.partitionCounts({ name: topic, topicId }).map(({ count }) => count);
  const partitionFor = (count = counts[0]!) => partitions[coordinatorPartition(id, count)];
  const isExpectedByLeader = (each: LoggedPartition | undefined) =>
    each && each === partitionFor(cluster.nodes.get(each.state.leader)?.processMemory.countsAtStart.get(topicId));
  return counts.map((count) => partitionFor(count)).find(isExpectedByLeader) ?? partitionFor(partitions.length);
}

/** The values that all lines about a classic group get. */
interface GroupValues extends Pick<LoggedPartition, 'name' | 'partition'> {
  readonly group: string;
  readonly phase: string;
  readonly generation: number;
}

/** Logs the difference between two states of a classic group. */
export function logGroup({ group, metadata: after }: RecordOf<'GroupMetadataRecord'>, cluster: LoggedCluster): void {
  const before = cluster.groups.get(group);
  if (after) cluster.groups.set(group, after);
  else cluster.groups.delete(group);
  // 'Heard' is not a state of Kafka. It marks a group of the new consumer protocol, which `logGroupRecords` logs.
  // The timer 'group-loaded' means that a new coordinator has loaded the group. `logCoordinatorChanges` logs that.
  if (!after || after.phase === 'Heard' || before?.phase === 'Heard' || cluster.causingTimer === 'group-loaded') return;
  const phase = before?.written && before.phase === 'CompletingRebalance' ? 'Stable' : (before?.phase ?? 'Empty');
  const offsetsPartition = coordinatorPartitionOf(cluster, offsetsTopic, group);
  const coordinator = offsetsPartition && cluster.nodes.get(offsetsPartition.state.leader);
  if (!coordinator) return;
  const { name, partition } = offsetsPartition;
  const values: GroupValues = { group, phase, generation: after.generation, name, partition };
  for (const { memberId } of membersExcept(after.pendingMembers, before?.pendingMembers)) {
    cluster.write(coordinator, 'member-gets-id', { ...values, memberId });
  }
  const { syncError } = after;
  if (syncError && before?.phase === 'CompletingRebalance') {
    // A refused write leaves no record for `logGroupRecords`.
    if (!before.written) cluster.write(coordinator, 'group-assigned', assignmentValues(group, before));
    cluster.write(coordinator, 'assignment-not-stored', { ...values, leader: before.leader, syncError });
  } else logMembers(cluster, coordinator, before?.members ?? [], after, values);
  if (before && after.generation > before.generation) {
    cluster.write(coordinator, 'generation-begins', { ...values, count: after.members.length });
  }
}

function logMembers(
  cluster: LoggedCluster,
  coordinator: LoggedNode,
  before: readonly JoiningMember[],
  after: GroupMetadata,
  values: GroupValues,
): void {
  const startsRebalance = after.phase === 'PreparingRebalance' && values.phase !== 'PreparingRebalance';
  // The timer 'members-missing' ends the wait for JoinGroup requests. Without a timer, a removed member was replaced or
  // left on purpose.
  const [newMember] = membersExcept(after.members, before);
  const removed = membersExcept(before, after.members);
  if (newMember && removed[0]) {
    cluster.write(coordinator, 'member-replaced', { ...values, ...newMember, oldMemberId: removed[0].memberId });
  } else if (newMember) {
    cluster.write(coordinator, 'member-joins', { ...values, ...newMember, startsRebalance });
  } else if (removed[0] && cluster.causingTimer === 'members-missing') {
    cluster.write(coordinator, 'members-missing', { ...values, removedMembers: removed });
  } else if (removed[0]) {
    const passage = cluster.causingTimer ? 'member-fails' : 'member-leaves';
    for (const member of removed) {
      cluster.write(coordinator, passage, {
        ...values,
        ...member,
        startsRebalance: startsRebalance && member === removed[0],
      });
    }
  } else if (startsRebalance) {
    const memberId = after.members.find(({ hasJoined }) => hasJoined)?.memberId;
    if (memberId === undefined) return;
    cluster.write(coordinator, 'member-rejoins', { ...values, memberId, isLeader: memberId === after.leader });
  }
}

function membersExcept<T extends { readonly memberId: string }>(
  all: readonly T[] = [],
  others: readonly T[] = [],
): T[] {
  return all.filter(({ memberId }) => !others.some((each) => each.memberId === memberId));
}
