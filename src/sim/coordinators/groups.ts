import { BufferUnderflow } from '../../base/protocol/binary';
import { decodeSubscription } from '../../base/protocol/consumerProtocol';
import { type ErrorCode, type Failure, failure, isFailure, noError } from '../../base/protocol/errors';
import type { ProducerIdentity } from '../../base/protocol/fields';
import { partitionText, type TopicPartition } from '../../base/protocol/topicPartition';
import { unlessThrown } from '../../base/unlessFailed';
import { hasActiveLeader } from '../log/replication';
import type { GroupMetadata } from '../model/groups';
import { offsetsTopic } from '../model/topicNames';
import type { ClusterView, Turn } from '../model/turn';
import { consumerTombstones } from './consumerGroup';
import { coordinatorAcks, runsNewCoordinator } from './coordinatorWrites';
import { type Group, newGroup } from './groupLoader';
import { classicGroupState, storeGroupState, subscriptionOf } from './groupMemory';
import { type CommittedOffset, encodeGroupRecord, type GroupMetadataValue, type GroupRecord } from './groupRecords';
import { appendToCoordinator, coordinatorPartitionOf } from './internalTopics';
import { groupsIn, readableGroupsIn } from './loadedGroups';

// A `Group` is read from __consumer_offsets. A classic group has `metadata`; a KIP-848 group has `consumer` instead.
// `view.groupMetadata` is different: it is the coordinator's memory. There, the phase 'Heard' marks a KIP-848 group,
// for which the memory only tracks when heartbeats were heard, and deadlines.

/** A group's state in ListGroups and DescribeGroups. Kafka has no state 'Heard'. */
export type GroupState = 'Empty' | 'Stable' | 'Assigning' | 'Reconciling' | Exclude<GroupMetadata['phase'], 'Heard'>;

/** All groups whose coordinator runs, with the coordinator's id. */
export function allGroups(view: ClusterView): { readonly group: Group; readonly coordinator: number }[] {
  const topic = view.topic(offsetsTopic);
  if (!topic) return [];
  return view
    .partitions(topic)
    .flatMap((partition) =>
      hasActiveLeader(view, partition)
        ? [...groupsIn(view, partition).values()].map((group) => ({ group, coordinator: partition.leader }))
        : [],
    );
}

/**
 * The groups that a broker coordinates and lists in its responses. This includes groups that exist only in memory,
 * because up to Kafka 3.9 a new group has no record before its first generation is complete.
 */
export function groupsOf(view: ClusterView, brokerId: number): readonly Pick<Group, 'id' | 'metadata' | 'consumer'>[] {
  const topic = view.topic(offsetsTopic);
  if (!topic) return [];
  const ownPartitions = view
    .partitions(topic)
    .filter((each) => each.leader === brokerId && hasActiveLeader(view, each));
  const groupsInLog = ownPartitions.flatMap((partition) => [...readableGroupsIn(view, partition).values()]);
  const idsInLog = new Set(groupsInLog.map(({ id }) => id));
  const memoryOnlyGroups = view
    .groupsInMemory()
    .filter(({ group }) => !idsInLog.has(group) && coordinatorPartitionOf(view, 'group', group)?.leader === brokerId)
    .map(({ group }) => ({ id: group, metadata: undefined, consumer: undefined }));
  return [...groupsInLog, ...memoryOnlyGroups];
}

/** A group by its id; undefined if it has no records in __consumer_offsets, or if it has no running coordinator. */
export function findGroup(view: ClusterView, groupId: string): Group | undefined {
  const partition = coordinatorPartitionOf(view, 'group', groupId);
  return partition && groupsIn(view, partition).get(groupId);
}

/** Like `findGroup`, but as the coordinator's responses show it: without unreplicated records. */
export function readableGroup(view: ClusterView, groupId: string): Group | undefined {
  const partition = coordinatorPartitionOf(view, 'group', groupId);
  return partition && readableGroupsIn(view, partition, /* onlyGroup */ groupId).get(groupId);
}

/** The group's state for ListGroups and DescribeGroups. */
export function groupStateOf(view: ClusterView, group: Pick<Group, 'id' | 'metadata' | 'consumer'>): GroupState {
  if (group.consumer) return group.consumer.state;
  const phase = classicGroupState(view, group.id)?.phase;
  if (phase && phase !== 'Heard') return phase;
  return group.metadata && group.metadata.members.length > 0 ? 'Stable' : 'Empty';
}

/** Writes a group's records as one batch. Returns the log's error, if there is one. */
export function writeRecords(
  turn: Turn,
  group: string,
  records: readonly GroupRecord[],
  producer?: ProducerIdentity,
): Failure {
  const partition = coordinatorPartitionOf(turn, 'group', group);
  if (!partition) return failure('NOT_LEADER_OR_FOLLOWER');
  if (records.length === 0) return noError;
  const isCommit = records.every(({ kind, value }) => kind === 'offset' && value !== null);
  // Kafka 4 (record format 'later') always writes sequence 0. Older releases write it only for offset commits.
  const baseSequence = isCommit || turn.profile.groupRecordFormat === 'later' ? 0 : -1;
  const written = appendToCoordinator(turn, partition, coordinatorAcks(turn, partition), {
    records: records.map(encodeGroupRecord),
    producer,
    baseSequence,
    // Kafka's new coordinator writes with acks=1, but the write counts as acknowledged only after it is replicated.
    isConfirmedLater: runsNewCoordinator(turn),
  });
  return isFailure(written) ? written : noError;
}

/** Writes a classic group's generation, with its members and their assignments. */
export function writeGroup(turn: Turn, group: string, metadata: GroupMetadataValue): Failure {
  return writeRecords(turn, group, [{ kind: 'group', group, value: metadata }]);
}

/** Writes a record without members for a new group. Only Kafka 4 (record format 'later') does this. */
export function writeGroupIfNew(turn: Turn, group: string): void {
  if (turn.profile.groupRecordFormat !== 'later' || findGroup(turn, group) || turn.groupMetadata(group)) return;
  const emptyValue = { protocolType: '', generation: 0, protocol: null, leader: null, members: [] };
  writeGroup(turn, group, { ...emptyValue, stateTimestampMs: turn.nowMs });
}

/** OffsetCommit, from any client. With `producer` (TxnOffsetCommit), offsets are valid once its transaction commits. */
export function commitOffsets(
  turn: Turn,
  group: string,
  offsets: readonly (TopicPartition & Omit<CommittedOffset, 'commitTimestampMs' | 'topicId'>)[],
  producer?: ProducerIdentity,
): Failure {
  return writeRecords(
    turn,
    group,
    offsets.map(({ topic, partition, ...committed }) => ({
      kind: 'offset',
      group,
      topic,
      partition,
      value: { ...committed, commitTimestampMs: turn.nowMs, topicId: topicIdOf(turn, topic) },
    })),
    producer,
  );
}

/** The topic id that the release writes with an offset. Null in older releases, and if the topic does not exist. */
function topicIdOf(view: ClusterView, topic: string): string | null {
  return view.profile.groupRecordFormat === 'later' ? (view.topic(topic)?.topicId ?? null) : null;
}

/** Writes tombstones for all records of an empty group (DeleteGroups). */
export function deleteGroup(turn: Turn, groupId: string): Failure {
  const group = findGroup(turn, groupId);
  const phase = group ? groupStateOf(turn, group) : classicGroupState(turn, groupId)?.phase;
  if (phase === undefined) return failure('GROUP_ID_NOT_FOUND');
  if (phase !== 'Empty') return failure('NON_EMPTY_GROUP');
  if (turn.groupMetadata(groupId)) storeGroupState(turn, groupId, null); // Removes it from the coordinator's memory.
  if (!group) return noError;
  return writeRecords(turn, groupId, [
    ...offsetTombstones(group, [...group.offsets.values()]),
    ...groupTombstone(turn, group),
  ]);
}

/**
 * Deletes committed offsets (OffsetDelete). Offsets of topics that a member reads remain. An active group keeps all
 * offsets if its topics are not known.
 * @returns an error of the group, or one for each partition
 */
export function deleteOffsets(
  turn: Turn,
  id: string,
  partitions: readonly TopicPartition[],
): Failure | readonly ErrorCode[] {
  const state = classicGroupState(turn, id);
  const group = findGroup(turn, id) ?? (state && newGroup(id));
  if (!group) return failure('GROUP_ID_NOT_FOUND');
  const isActive = groupStateOf(turn, group) !== 'Empty';
  if (isActive && (state?.protocolType ?? 'consumer') !== 'consumer') return failure('NON_EMPTY_GROUP');
  const subscribed = subscribedTopics(turn, group);
  const errors = partitions.map(({ topic, partition }): ErrorCode => {
    const found = turn.topic(topic);
    if (!found || !turn.partition(found, partition)) return 'UNKNOWN_TOPIC_OR_PARTITION';
    return isActive && (subscribed?.has(topic) ?? true) ? 'GROUP_SUBSCRIBED_TO_TOPIC' : 'NONE';
  });
  const deleted = partitions.filter(
    (each, index) =>
      errors[index] === 'NONE' &&
      (group.offsets.has(partitionText(each)) || group.pendingPartitions.has(partitionText(each))),
  );
  const writeResult = removeOffsetsAndCleanUp(turn, group, deleted);
  return writeResult.errorCode === 'NONE' ? errors : writeResult;
}

/** Removes the offsets of a deleted topic from groups that have a coordinator (handleDeletedPartitions). */
export function removeTopicOffsets(turn: Turn, topic: string): void {
  for (const { group } of allGroups(turn)) {
    const topicOffsets = [...group.offsets.values()].filter((committed) => committed.topic === topic);
    removeOffsetsAndCleanUp(turn, group, topicOffsets);
  }
}

/** Removes expired offsets. A group without members is removed together with its last offsets. */
export function expireOffsets(turn: Turn, group: Group, partitions: readonly TopicPartition[]): void {
  removeOffsets(turn, group, partitions, partitions.length === group.offsets.size);
}

/** Removes offsets. Up to Kafka 3.9, an empty group is removed with its last offsets (cleanupGroupMetadata). */
function removeOffsetsAndCleanUp(turn: Turn, group: Group, partitions: readonly TopicPartition[]): Failure {
  const removesEmptyGroup =
    turn.profile.emptyGroupDeletion === 'with-last-offsets' &&
    partitions.length >= group.offsets.size + group.pendingPartitions.size;
  return removeOffsets(turn, group, partitions, removesEmptyGroup);
}

function removeOffsets(
  turn: Turn,
  group: Group,
  partitions: readonly TopicPartition[],
  removesEmptyGroup: boolean,
): Failure {
  const removesGroup = removesEmptyGroup && groupStateOf(turn, group) === 'Empty';
  if (removesGroup && turn.groupMetadata(group.id)) storeGroupState(turn, group.id, null);
  return writeRecords(turn, group.id, [
    ...offsetTombstones(group, partitions),
    ...(removesGroup ? groupTombstone(turn, group) : []),
  ]);
}

/** Whether a group has neither members nor offsets, but its coordinator has not written its tombstone yet. */
export function isAbandoned(view: ClusterView, group: Group): boolean {
  const { offsets, pendingPartitions } = group; // Pending offsets wait for a transaction's end or for replication.
  if (offsets.size > 0 || pendingPartitions.size > 0 || groupStateOf(view, group) !== 'Empty') return false;
  return groupTombstone(view, group).length > 0;
}

/** The tombstone of a group. Older releases write none for a group that only had offsets. */
function groupTombstone(view: ClusterView, { id, metadata, consumer }: Group): readonly GroupRecord[] {
  if (consumer) return consumerTombstones(id, consumer);
  const needsTombstone = view.profile.groupRecordFormat === 'later' || (metadata?.generation ?? 0) > 0;
  return needsTombstone ? [{ kind: 'group', group: id, value: null }] : [];
}

/** Topics that a group's members read. Undefined if a classic member's subscription cannot be parsed. */
export function subscribedTopics(view: ClusterView, { id, consumer }: Group): ReadonlySet<string> | undefined {
  if (consumer) return consumer.topicNames;
  const { members = [], protocol = null } = classicGroupState(view, id) ?? {};
  const topics = members.map((member) => subscriptionTopics(subscriptionOf(member, protocol)));
  return topics.includes(undefined) ? undefined : new Set(topics.flatMap((names) => names ?? []));
}

/** The topics of a classic member's subscription; undefined if it is malformed. */
export function subscriptionTopics(subscription: Uint8Array): readonly string[] | undefined {
  return unlessThrown(BufferUnderflow, () => decodeSubscription(subscription).topics);
}

function offsetTombstones(group: Group, partitions: readonly TopicPartition[]): GroupRecord[] {
  return partitions.map(({ topic, partition }) => ({ kind: 'offset', group: group.id, topic, partition, value: null }));
}
