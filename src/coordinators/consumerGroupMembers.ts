import type { ClusterView, Turn } from '../model/turn';
import { crc32c } from '../protocol/crc32c';
import { type Failure, noError } from '../protocol/errors';
import {
  type ConsumerGroup,
  type ConsumerMember,
  currentValue,
  memberTombstones,
  newMember,
  numbersByTopicId,
  type OwnedPartition,
} from './consumerGroup';
import type { ConsumerRecordValues } from './consumerGroupRecords';
import type { GroupRecord } from './groupRecords';
import { writeRecords } from './groups';
import { coordinatorConfig } from './internalTopics';
import { reconcile } from './reconciliation';
import { serverAssignors } from './serverAssignors';

/** The fields of a member's heartbeat. Null means unchanged. */
export interface MemberHeartbeat {
  readonly memberId: string;
  /** 0 if the member joins. */
  readonly memberEpoch: number;
  readonly about: Partial<ConsumerRecordValues['member']> & { readonly clientId: string; readonly clientHost: string };
  readonly owned: readonly Pick<OwnedPartition, 'topicId' | 'partition'>[] | null;
}

/** A group's configuration, or the broker's default (GroupConfigManager). */
export function groupConfigMs(view: ClusterView, group: string, name: string): number {
  return Number(view.configs('group', group).get(name) ?? coordinatorConfig(view, group, `group.${name}`));
}

/** A change of one group. Each record takes effect for the next decision. All records are written as one batch. */
export class ConsumerGroupChange {
  private readonly records: GroupRecord[] = [];

  constructor(
    private readonly turn: Turn,
    private readonly id: string,
    readonly group: ConsumerGroup,
  ) {}

  /** Adds records that other code has created. */
  add(...records: readonly GroupRecord[]): void {
    for (const record of records) {
      this.records.push(record);
      if (record.kind !== 'group' && record.kind !== 'offset') this.group.apply(record);
    }
  }

  /**
   * Handles the heartbeat of a new or known member (GroupMetadataManager.consumerGroupHeartbeat). If necessary the
   * group gets a new target assignment. Then the member gets closer to its own target.
   */
  beat({ memberId, about, owned }: MemberHeartbeat): ConsumerMember {
    const { group, id } = this;
    const before = group.members.get(memberId) ?? newMember(memberId);
    const next = { ...before.about, ...about };
    const isNew = !group.members.has(memberId);
    if (isNew || JSON.stringify(next) !== JSON.stringify(before.about))
      this.add({ kind: 'member', group: id, member: memberId, value: next });
    const reads = (names: readonly string[]) => [...names].sort().join();
    const hasOtherTopics = reads(next.subscribedTopicNames) !== reads(before.about.subscribedTopicNames);
    this.shareOut(hasOtherTopics);
    const member = group.members.get(memberId)!;
    const topicIds = new Set(topicIdsOf(this.turn, next.subscribedTopicNames));
    const value = currentValue(reconcile(group, member, topicIds, owned));
    if (JSON.stringify(value) !== JSON.stringify(currentValue(member)))
      this.add({ kind: 'current', group: id, member: memberId, value });
    return group.members.get(memberId)!;
  }

  /** Removes a member. The next heartbeats of the others lead to a new assignment (consumerGroupFenceMembers). */
  remove(memberId: string): void {
    this.add(...memberTombstones(this.id, memberId));
    this.nextEpoch();
  }

  /** Writes all records. */
  write(): Failure {
    return this.records.length === 0 ? noError : writeRecords(this.turn, this.id, this.records);
  }

  private nextEpoch(): void {
    const { group, id } = this;
    const metadataHash = this.hashOfTopics();
    const isNews = metadataHash !== group.metadataHash;
    const hasHash = this.turn.profile.groupRecords === 'later';
    if (!hasHash && isNews) this.add({ kind: 'topics', group: id, member: null, value: { topics: this.topics() } });
    const value = { epoch: group.epoch + 1, ...(hasHash ? { metadataHash } : {}) };
    this.add({ kind: 'epoch', group: id, member: null, value });
  }

  /** Creates a new target assignment if the members or their topics have changed. */
  private shareOut(hasOtherTopics: boolean): void {
    const { turn, group, id } = this;
    if (hasOtherTopics || this.hashOfTopics() !== group.metadataHash) this.nextEpoch();
    if (group.assignmentEpoch >= group.epoch) return;
    const assign = serverAssignors[group.preferredAssignor ?? 'uniform'] ?? serverAssignors.uniform!;
    const members = [...group.members.values()].map(({ memberId, about }) => ({
      memberId,
      instanceId: about.instanceId,
      topicIds: topicIdsOf(turn, about.subscribedTopicNames),
      target: group.targets.get(memberId) ?? [],
    }));
    const counts = new Map(this.topics().map(({ topicId, numPartitions }) => [topicId, numPartitions]));
    for (const [member, partitions] of assign(members, counts)) {
      const before = group.targets.get(member);
      const topicPartitions = numbersByTopicId(partitions);
      if (before && JSON.stringify(numbersByTopicId(before)) === JSON.stringify(topicPartitions)) continue;
      this.add({ kind: 'target', group: id, member, value: { topicPartitions } });
    }
    const assignmentTimestamp = turn.profile.groupRecords === 'later' ? { assignmentTimestamp: turn.nowMs } : {};
    const value = { assignmentEpoch: group.epoch, ...assignmentTimestamp };
    this.add({ kind: 'targetEpoch', group: id, member: null, value });
  }

  /** Existing topics that at least one member reads. */
  private topics(): ConsumerRecordValues['topics']['topics'] {
    const names = new Set([...this.group.members.values()].flatMap(({ about }) => about.subscribedTopicNames));
    return [...names].sort().flatMap((topicName) => {
      const topic = this.turn.topic(topicName);
      if (!topic) return [];
      return [
        { topicId: topic.topicId, topicName, numPartitions: this.turn.partitionCount(topic), partitionMetadata: [] },
      ];
    });
  }

  /**
   * Changes with the topics' ids and sizes. Kafka's own hash differs (Utils.computeGroupHash), but its value depends on
   * random ids anyway.
   */
  private hashOfTopics(): number {
    const topics = this.topics();
    return topics.length === 0 ? 0 : crc32c([Buffer.from(JSON.stringify(topics))]);
  }
}

function topicIdsOf(view: ClusterView, names: readonly string[]): readonly string[] {
  return names.flatMap((name) => view.topic(name)?.topicId ?? []);
}
