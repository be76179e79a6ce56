import { includesText } from '../../base/bytes';
import type { Profile } from '../../base/profiles/profile';
import { recordsBeforeDamage } from '../../base/protocol/records';
import { partitionText, type TopicPartition } from '../../base/protocol/topicPartition';
import type { StoredBatch } from '../model/log';
import { ConsumerGroup } from './consumerGroup';
import { type CommittedOffset, decodeGroupRecord, type GroupMetadataValue, type GroupRecord } from './groupRecords';

/** A group that was loaded from the records of __consumer_offsets. If these records are lost, the group is lost. */
export interface Group {
  readonly id: string;
  /** The last stored generation of a classic group, with its members. */
  readonly metadata: GroupMetadataValue | undefined;
  readonly offsets: ReadonlyMap<string, TopicPartition & CommittedOffset>;
  /** Partitions (such as "orders-0") whose new offsets wait for the end of a transaction or for replication. */
  readonly pendingPartitions: ReadonlySet<string>;
  /** The state of a consumer protocol group (KIP-848). Such a group has no `metadata`. */
  readonly consumer: ConsumerGroup | undefined;
}

interface LoadedGroup extends Group {
  metadata: GroupMetadataValue | undefined;
  readonly offsets: Map<string, TopicPartition & CommittedOffset>;
  readonly pendingPartitions: Set<string>;
  consumer: ConsumerGroup | undefined;
}

/** Builds the groups of one partition of __consumer_offsets from its batches, in their order. */
export class GroupLoader {
  private readonly groups = new Map<string, LoadedGroup>();
  /** By partition and group: the base offset of the last commit that was applied while a transaction was open. */
  private readonly lastCommitOffsets = new Map<string, number>();
  private readonly openTransactions = new Map<
    number,
    { readonly record: GroupRecord; readonly baseOffset: number }[]
  >();
  private lastBaseOffset = -1;

  /** @param endOffset the offset from which the caller continues to read */
  constructor(
    private readonly profile: Profile,
    public endOffset: number,
  ) {}

  /** Ignores the batch that it got last, because a read may end in the middle of a batch. */
  apply(batch: StoredBatch, onlyGroup: string | undefined): void {
    const { openTransactions } = this;
    const { producerId, control, isTransactional, baseOffset } = batch;
    if (baseOffset === this.lastBaseOffset) return;
    this.lastBaseOffset = baseOffset;
    if (control !== 'none') {
      if (control === 'commit')
        for (const each of openTransactions.get(producerId) ?? []) this.applyInOrder(each.record, each.baseOffset);
      openTransactions.delete(producerId);
      return;
    }
    const isUncompressed = batch.compression === 0;
    if (onlyGroup !== undefined && isUncompressed && !includesText(batch.records, onlyGroup)) return;
    for (const { key, value } of recordsBeforeDamage(batch)) {
      const record = key && decodeGroupRecord(key, value);
      if (!record) continue;
      if (!isTransactional) this.applyInOrder(record, baseOffset);
      else if (openTransactions.has(producerId)) openTransactions.get(producerId)!.push({ record, baseOffset });
      else openTransactions.set(producerId, [{ record, baseOffset }]);
    }
  }

  /** Of two commits for a partition, the later one in the log wins, whatever the order of their markers. */
  private applyInOrder(record: GroupRecord, batchOffset: number): void {
    if (record.kind === 'offset' && this.openTransactions.size > 0) {
      const key = `${partitionText(record)} ${record.group}`;
      if ((this.lastCommitOffsets.get(key) ?? -1) > batchOffset) return;
      this.lastCommitOffsets.set(key, batchOffset);
    }
    applyRecord(this.profile, this.groups, record);
  }

  /** A loader that continues independently. Undefined if a group uses the consumer protocol. */
  copy(): GroupLoader | undefined {
    const copy = new GroupLoader(this.profile, this.endOffset);
    copy.lastBaseOffset = this.lastBaseOffset;
    for (const group of this.groups.values()) {
      if (group.consumer) return undefined;
      copy.groups.set(group.id, { ...newGroup(group.id), metadata: group.metadata, offsets: new Map(group.offsets) });
    }
    for (const [key, offset] of this.lastCommitOffsets) copy.lastCommitOffsets.set(key, offset);
    for (const [producerId, records] of this.openTransactions) copy.openTransactions.set(producerId, [...records]);
    return copy;
  }

  /** The groups, with the offsets of open transactions as pending. The loader is used up afterwards. */
  finish(): ReadonlyMap<string, Group> {
    for (const { record } of [...this.openTransactions.values()].flat())
      if (record.kind === 'offset')
        getOrCreateGroup(this.groups, record.group).pendingPartitions.add(partitionText(record));
    return this.groups;
  }
}

export function newGroup(id: string): LoadedGroup {
  return { id, metadata: undefined, offsets: new Map(), pendingPartitions: new Set<string>(), consumer: undefined };
}

function getOrCreateGroup(groups: Map<string, LoadedGroup>, id: string): LoadedGroup {
  const group = groups.get(id) ?? newGroup(id);
  groups.set(id, group);
  return group;
}

function applyRecord(profile: Profile, groups: Map<string, LoadedGroup>, record: GroupRecord): void {
  const group = getOrCreateGroup(groups, record.group);
  // A null value is a tombstone. Kinds other than 'group' and 'offset' belong to a consumer protocol group. The
  // tombstone of its 'epoch' record removes such a group.
  if (record.kind === 'group') group.metadata = record.value ?? undefined;
  else if (record.kind === 'offset') {
    const { topic, partition, value } = record;
    if (value) group.offsets.set(partitionText(record), { topic, partition, ...value });
    else group.offsets.delete(partitionText(record));
  } else if (record.kind === 'epoch' && !record.value) group.consumer = undefined;
  else if (group.consumer || record.value) {
    group.consumer ??= new ConsumerGroup();
    group.consumer.apply(record);
  }
  // Some releases remove an empty group together with its last offset. Later releases keep the group until a periodic
  // check writes the group's own tombstone.
  const removesIfEmpty = profile.emptyGroupDeletion === 'with-last-offsets' || record.kind !== 'offset';
  if (removesIfEmpty && !group.metadata && !group.consumer && group.offsets.size === 0) groups.delete(record.group);
}
