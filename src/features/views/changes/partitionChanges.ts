import { brokerIdList } from '../../../base/protocol/fields';
import { andMore, type Phrase, somePartitions } from '../../../base/text/phrase';
import { requiredIsrSize } from '../../../sim/log/replication';
import { noLeader, type Partition } from '../../../sim/model/cluster';
import { healthOf, type PartitionHealth } from '../../../sim/model/partitionHealth';
import type { TopicOutline } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import type { ClusterView } from '../../../sim/model/turn';

/** A report has a sentence for each of this many changed partitions. It counts more. */
export const maxNamedPartitions = 3;
/** A row has no room for more names. */
const maxListedPartitions = 10;
/** The room for names in a row of 80 columns, beside the start of its sentence and the number of the others. */
const maxListColumns = 38;

/** A topic at one moment. */
export interface TopicState extends TopicOutline {
  /** For each text in `states`, the size of the ISR that acks=all needed at that moment. */
  readonly minIsrs: ReadonlyMap<string, number>;
  /** See `ClusterState.goneIds`. */
  readonly goneIds: readonly number[];
}

type Placement = Pick<Partition, 'leader' | 'replicas' | 'isr' | 'addingReplicas'>;

/** What `kafka-topics --describe` shows of a partition, and what follows from it. */
export interface PartitionState extends Placement, PartitionHealth {
  readonly minIsr: number;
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
export function partitionChanges(before: readonly TopicState[], after: readonly TopicState[]): PartitionChanges {
  const earlier = new Map(before.map((outline) => [outline.name, outline]));
  const groups = after.flatMap((outline) => groupsOf(earlier.get(outline.name) ?? outline, outline));
  return {
    ofUsers: groups.filter(({ topic }) => !isInternalTopic(topic)),
    internal: groups.filter(({ topic }) => isInternalTopic(topic)),
  };
}

function groupsOf(before: TopicState, after: TopicState): readonly PartitionGroup[] {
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
      const state = partitionState(placementIn(after, text), after.minIsrs.get(text)!);
      const earlierState = partitionState(
        placementIn(before, earlierText),
        before.minIsrs.get(earlierText) ?? state.minIsr,
      );
      group = { topic, numbers: [], count: 0, before: earlierState, after: state };
      byStates.set(text, byEarlier.set(earlierText, group));
    }
    if (++group.count <= maxListedPartitions) group.numbers.push(Number(numbers[index]));
  }
  return [...byStates.values()].flatMap((byEarlier) => [...byEarlier.values()]);
}

/** Without a controller, as after the stop of the last broker, a broker that is gone stays listed as the leader. */
function placementIn({ goneIds }: TopicState, text: string): Placement {
  const placement = placementOf(text);
  return goneIds.includes(placement.leader) ? { ...placement, leader: noLeader } : placement;
}

export function topicStateOf(view: ClusterView, outline: TopicOutline, goneIds: readonly number[]): TopicState {
  const minIsrs = new Map<string, number>();
  for (const text of new Set(outline.states.split(';'))) {
    const { leader, replicas } = placementOf(text);
    minIsrs.set(text, requiredIsrSize(view, outline.name, leader, replicas.length));
  }
  return { ...outline, minIsrs, goneIds };
}

/** @param text a part of `TopicOutline.states` */
export function placementOf(text: string): Placement {
  const [leaderText, replicasText = '', isrText = '', addingText = ''] = text.split(' ');
  return {
    leader: Number(leaderText),
    replicas: brokerIdList(replicasText),
    isr: brokerIdList(isrText),
    addingReplicas: brokerIdList(addingText),
  };
}

export function partitionState(placement: Placement, minIsr: number): PartitionState {
  return { ...placement, minIsr, ...healthOf(placement, placement.leader !== noLeader, minIsr) };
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
  if (after.hasNoLeader) return !before.hasNoLeader;
  return (
    hasNewLeader(group) || hasNewIsr(group) || hasNewReplicas(group) || before.refusesWrites !== after.refusesWrites
  );
}

/** Whether too many partitions have changed for a sentence about each. */
export function isCounted(groups: readonly PartitionGroup[]): boolean {
  return countOf(groups.filter(hasChanged)) > maxNamedPartitions;
}

export type Problem = keyof PartitionHealth;

/** The partitions that have a problem now. */
export function having(groups: readonly PartitionGroup[], problem: Problem): readonly PartitionGroup[] {
  return groups.filter(({ after }) => after[problem]);
}

export function hasSpread(groups: readonly PartitionGroup[], problem: Problem): boolean {
  return groups.some(({ before, after }) => after[problem] && !before[problem]);
}

/** The higher, the worse. 0 if only the ISR or the replicas have changed. */
export function troubleOf(group: PartitionGroup): number {
  return 4 * Number(group.after.hasNoLeader) + 2 * Number(group.after.refusesWrites) + Number(hasNewLeader(group));
}

export function countOf(groups: readonly PartitionGroup[]): number {
  return groups.reduce((sum, { count }) => sum + count, 0);
}

/** The name of the first partition. `groups` must not be empty. */
export function firstNameOf([first]: readonly PartitionGroup[]): string {
  return `${first!.topic}-${first!.numbers[0]}`;
}

/** The names of the first few partitions. */
export function namesOf({ topic, numbers }: PartitionGroup): readonly string[] {
  return numbers.map((number) => `${topic}-${number}`);
}

export function someOf(groups: readonly PartitionGroup[]): Phrase {
  return somePartitions(countOf(groups), firstNameOf(groups));
}

/** "orders-0, orders-3", or as many names as a row holds, and the number of the others. */
export function nameRow(groups: readonly PartitionGroup[]): Phrase {
  const names = groups
    .slice(0, maxListedPartitions)
    .flatMap(({ topic, numbers }) => numbers.map((number) => ({ topic, number })))
    .sort(
      (one, other) => Number(one.topic > other.topic) - Number(one.topic < other.topic) || one.number - other.number,
    )
    .map(({ topic, number }) => `${topic}-${number}`);
  while (names.length > 1 && names.join(', ').length > maxListColumns) names.pop();
  return andMore(names.join(', '), countOf(groups) - names.length);
}
