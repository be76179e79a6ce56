import { batchesOf, leaderLog } from '../log/read';
import type { Partition } from '../model/cluster';
import type { ClusterView } from '../model/turn';
import { intactRecords } from '../protocol/intactRecords';
import { partitionText, type TopicPartition } from '../protocol/topicPartition';
import { ConsumerGroup } from './consumerGroup';
import { hasCoordinatorRuntime, readableEndOf } from './coordinatorWrites';
import { type CommittedOffset, decodeGroupRecord, type GroupMetadataValue, type GroupRecord } from './groupRecords';

/** A group as its coordinator has it. It comes from the coordinator's log, so it is lost if the log is lost. */
export interface Group {
  readonly id: string;
  readonly metadata: GroupMetadataValue | undefined;
  readonly offsets: ReadonlyMap<string, TopicPartition & CommittedOffset>;
  /** Partitions whose new offsets wait for the end of a transaction or for replication. */
  readonly pending: ReadonlySet<string>;
  /** The state of a consumer protocol group (KIP-848). Such a group has no `metadata`. */
  readonly consumer: ConsumerGroup | undefined;
}

interface LoadedGroup extends Group {
  metadata: GroupMetadataValue | undefined;
  readonly offsets: Map<string, TopicPartition & CommittedOffset>;
  readonly pending: Set<string>;
  consumer: ConsumerGroup | undefined;
}

/**
 * The groups in a partition of __consumer_offsets, in the order of their first records. Offsets in a transaction appear
 * once its commit marker is there.
 * @param endOffset where to stop reading; default: the log's end
 * @param log the replica's log to read; default: the leader's
 */
export function groupsIn(
  view: ClusterView,
  partition: Partition,
  endOffset?: number,
  log = leaderLog(view, partition),
): ReadonlyMap<string, Group> {
  const groups = new Map<string, LoadedGroup>();
  const open = new Map<number, GroupRecord[]>();
  for (const batch of batchesOf(view, partition, log, log.startOffset, endOffset ?? log.endOffset)) {
    const { producerId, control, isTransactional } = batch;
    if (control !== 'none') {
      if (control === 'commit') for (const record of open.get(producerId) ?? []) load(view, groups, record);
      open.delete(producerId);
      continue;
    }
    for (const { key, value } of intactRecords(batch)) {
      const record = key && decodeGroupRecord(key, value);
      if (!record) continue;
      if (!isTransactional) load(view, groups, record);
      else open.set(producerId, [...(open.get(producerId) ?? []), record]);
    }
  }
  for (const record of [...open.values()].flat())
    if (record.kind === 'offset') groupOf(groups, record.group).pending.add(partitionText(record));
  return groups;
}

/**
 * Like `groupsIn`, but as the coordinator's responses show the groups (OffsetFetch, DescribeGroups, ListGroups):
 * without unreplicated records. Offsets that are written but not replicated are pending.
 */
export function readableGroupsIn(view: ClusterView, partition: Partition): ReadonlyMap<string, Group> {
  const log = leaderLog(view, partition);
  const endOffset = readableEndOf(view, partition);
  if (endOffset >= log.endOffset) return groupsIn(view, partition);
  const groups = new Map(groupsIn(view, partition, endOffset));
  // The later coordinator never shows unreplicated records.
  if (hasCoordinatorRuntime(view)) return groups;
  for (const batch of batchesOf(view, partition, log, endOffset))
    for (const { key, value } of batch.control === 'none' ? intactRecords(batch) : []) {
      const record = key && decodeGroupRecord(key, value);
      if (record?.kind !== 'offset' || !record.value) continue;
      const group = groups.get(record.group) ?? newGroup(record.group);
      groups.set(group.id, { ...group, pending: new Set([...group.pending, partitionText(record)]) });
    }
  return groups;
}

function newGroup(id: string): LoadedGroup {
  return { id, metadata: undefined, offsets: new Map(), pending: new Set<string>(), consumer: undefined };
}

function groupOf(groups: Map<string, LoadedGroup>, id: string): LoadedGroup {
  const known = groups.get(id);
  if (known) return known;
  const group = newGroup(id);
  groups.set(id, group);
  return group;
}

function load(view: ClusterView, groups: Map<string, LoadedGroup>, record: GroupRecord): void {
  const group = groupOf(groups, record.group);
  if (record.kind === 'group') group.metadata = record.value ?? undefined;
  else if (record.kind === 'offset') {
    const { topic, partition, value } = record;
    if (value) group.offsets.set(partitionText(record), { topic, partition, ...value });
    else group.offsets.delete(partitionText(record));
  } else if (record.kind === 'epoch' && !record.value) group.consumer = undefined;
  else if (group.consumer || record.value) (group.consumer ??= new ConsumerGroup()).apply(record);
  const isGone = view.profile.emptyGroups === 'go' || record.kind !== 'offset';
  if (isGone && !group.metadata && !group.consumer && group.offsets.size === 0) groups.delete(record.group);
}
