import { brokerIdList } from '../../../base/protocol/fields';
import { requiredIsrSize } from '../../../sim/log/replication';
import { noLeader } from '../../../sim/model/cluster';
import type { TopicOutline } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import type { ClusterView } from '../../../sim/model/turn';

/** A report names this many changed partitions. It counts more. */
export const maxNamedPartitions = 3;

/** What `kafka-topics --describe` shows of a partition, and what follows from it. */
export interface PartitionState {
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly minIsr: number;
  readonly hasNoLeader: boolean;
  /** It has a leader, and too few replicas in sync for acks=all. */
  readonly refusesWrites: boolean;
  readonly isUnderReplicated: boolean;
  /** Its first replica is in sync, but another one leads. */
  readonly awaitsPreferredLeader: boolean;
}

/** The partitions of one topic that have made the same change, or none. A failover makes thousands of equal ones. */
export interface PartitionGroup {
  readonly topic: string;
  /** The numbers of the first few. */
  readonly numbers: number[];
  count: number;
  /** For a new partition, this is `after`. */
  readonly before: PartitionState;
  readonly after: PartitionState;
}

export interface PartitionChanges {
  readonly ofUsers: readonly PartitionGroup[];
  /** Those of Kafka's own topics, such as __consumer_offsets. */
  readonly internal: readonly PartitionGroup[];
}

/** All present partitions, each with its earlier state. */
export function partitionChanges(
  view: ClusterView,
  before: readonly TopicOutline[],
  after: readonly TopicOutline[],
): PartitionChanges {
  const earlier = new Map(before.map((outline) => [outline.name, outline]));
  const groups = after.flatMap((outline) => groupsOf(view, earlier.get(outline.name) ?? outline, outline));
  return {
    ofUsers: groups.filter(({ topic }) => !isInternalTopic(topic)),
    internal: groups.filter(({ topic }) => isInternalTopic(topic)),
  };
}

function groupsOf(view: ClusterView, before: TopicOutline, after: TopicOutline): readonly PartitionGroup[] {
  const { name: topic } = after;
  const [numbers, states] = [after.numbers.split(','), after.states.split(';')];
  // A topic only gets partitions at its end, and `undo` only takes them from there.
  const earlierStates = before.states === after.states ? states : before.states.split(';');
  const byStates = new Map<string, Map<string, PartitionGroup>>();
  for (let index = 0; index < states.length; index++) {
    const text = states[index]!;
    const earlierText = earlierStates[index] ?? text;
    const byEarlier = byStates.get(text) ?? new Map<string, PartitionGroup>();
    let group = byEarlier.get(earlierText);
    if (!group) {
      const state = stateOf(view, topic, text);
      const earlierState = earlierText === text ? state : stateOf(view, topic, earlierText);
      group = { topic, numbers: [], count: 0, before: earlierState, after: state };
      byStates.set(text, byEarlier.set(earlierText, group));
    }
    if (++group.count <= maxNamedPartitions) group.numbers.push(Number(numbers[index]));
  }
  return [...byStates.values()].flatMap((byEarlier) => [...byEarlier.values()]);
}

function stateOf(view: ClusterView, topic: string, text: string): PartitionState {
  const [leaderText, replicasText = '', isrText = ''] = text.split(' ');
  const [leader, replicas, isr] = [Number(leaderText), brokerIdList(replicasText), brokerIdList(isrText)];
  const hasNoLeader = leader === noLeader;
  const minIsr = requiredIsrSize(view, topic, leader, replicas.length);
  const [preferred = noLeader] = replicas;
  return {
    leader,
    replicas,
    isr,
    minIsr,
    hasNoLeader,
    refusesWrites: !hasNoLeader && isr.length < minIsr,
    isUnderReplicated: hasNoLeader || isr.length < replicas.length,
    awaitsPreferredLeader: !hasNoLeader && leader !== preferred && isr.includes(preferred),
  };
}

const isSameSet = (one: readonly number[], other: readonly number[]): boolean =>
  one.length === other.length && one.every((id) => other.includes(id));

export const hasNewLeader = ({ before, after }: PartitionGroup): boolean =>
  !after.hasNoLeader && after.leader !== before.leader;
export const hasNewIsr = ({ before, after }: PartitionGroup): boolean => !isSameSet(before.isr, after.isr);
export const hasNewReplicas = ({ before, after }: PartitionGroup): boolean =>
  !isSameSet(before.replicas, after.replicas);

/** The ISR of a partition that stays without a leader does not matter to a user. */
export function hasChanged(group: PartitionGroup): boolean {
  const { before, after } = group;
  return after.hasNoLeader ? !before.hasNoLeader : hasNewLeader(group) || hasNewIsr(group) || hasNewReplicas(group);
}

export function countOf(groups: readonly PartitionGroup[]): number {
  return groups.reduce((sum, { count }) => sum + count, 0);
}

/** The name of the first partition. `groups` must not be empty. */
export function firstNameOf([first]: readonly PartitionGroup[]): string {
  return `${first!.topic}-${first!.numbers[0]}`;
}
