import { groupBy } from '../../../base/protocol/perTopic';
import { partitionText, type TopicPartition } from '../../../base/protocol/topicPartition';
import type { ClusterNode, Partition } from '../../../sim/model/cluster';
import type { StoredCluster, TopicOutline } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import type { ClusterView } from '../../../sim/model/turn';
import type { PartitionEffect, TroubleEffect } from '../../common/findings/partitionEffect';
import { partitionEffects } from '../../common/findings/partitionEffect';
import { usersEffects } from './reach';

/** Partitions of one topic with the same replicas, leader, ISR and effect. */
export interface AlikePartitions extends Pick<Partition, 'topic' | 'leader' | 'replicas' | 'isr'> {
  readonly numbers: readonly number[];
  readonly effect: PartitionEffect;
}

/** Selects the partitions that the user has asked about. */
export interface Scope {
  readonly hasTopic: (name: string) => boolean;
  readonly partition?: number | undefined;
}

export const usersTopics: Scope = { hasTopic: (name) => !isInternalTopic(name) };

export function scopeOfPartition({ topic, partition }: TopicPartition): Scope {
  return { hasTopic: (name) => name === topic, partition };
}

/** Describes all partitions, except those of a topic that is being deleted. */
export function describePartitions(view: StoredCluster, effectOf = usersEffects(view)): readonly AlikePartitions[] {
  const described: AlikePartitions[] = [];
  const sharesEffects = hasOnlyListedState(view);
  const outlines = new Map(view.topicOutlines().map((outline) => [outline.name, outline]));
  for (const topic of view.topics()) {
    const outline = outlines.get(topic.name);
    if (topic.deleting || !outline) continue;
    const alike = sharesEffects
      ? numbersByState(outline).map((numbers) => ({ numbers, partition: view.partition(topic, numbers[0]!)! }))
      : view.partitions(topic).map((partition) => ({ numbers: [partition.partition], partition }));
    for (const { numbers, partition } of alike) {
      const { leader, replicas, isr } = partition;
      described.push({ topic: topic.name, numbers, leader, replicas, isr, effect: effectOf(partition) });
    }
  }
  return described;
}

/** Whether the effect follows from what an outline lists. Then a large topic needs only a few of its partitions. */
function hasOnlyListedState(view: ClusterView): boolean {
  const [moving = []] = view.reassigningPartitions();
  const hasOwnState = ({ id, metadataCutSinceMs }: ClusterNode): boolean =>
    metadataCutSinceMs !== undefined || view.failedDirs(id).size > 0;
  return moving.length === 0 && !view.nodes().some(hasOwnState);
}

function numbersByState(outline: TopicOutline): readonly (readonly number[])[] {
  const numbers = outline.numbers.split(',');
  const byState = new Map<string, number[]>();
  for (const [index, state] of outline.states.split(';').entries()) {
    const known = byState.get(state);
    if (known) known.push(Number(numbers[index]));
    else byState.set(state, [Number(numbers[index])]);
  }
  return [...byState.values()];
}

export function inScope<Some extends Pick<AlikePartitions, 'topic' | 'numbers'>>(
  all: readonly Some[],
  { hasTopic, partition }: Scope,
): readonly Some[] {
  const ofTopics = all.filter(({ topic }) => hasTopic(topic));
  if (partition === undefined) return ofTopics;
  return ofTopics
    .filter(({ numbers }) => numbers.includes(partition))
    .map((each) => ({ ...each, numbers: [partition] }));
}

export type SomePartitions = readonly Pick<AlikePartitions, 'topic' | 'numbers'>[];

export const partitionCount = (some: SomePartitions): number =>
  some.reduce((sum, { numbers }) => sum + numbers.length, 0);

export const partitionNames = (some: SomePartitions): readonly string[] =>
  some.flatMap(({ topic, numbers }) => numbers.map((partition) => partitionText({ topic, partition })));

/** The key is a name such as "pay-0". */
export function effectsByName(described: readonly AlikePartitions[]): ReadonlyMap<string, PartitionEffect> {
  const effects = new Map<string, PartitionEffect>();
  for (const { topic, numbers, effect } of described)
    for (const number of numbers) effects.set(`${topic}-${number}`, effect);
  return effects;
}

/** All partitions with one effect. */
export interface EffectGroup {
  readonly effect: TroubleEffect;
  readonly partitions: readonly AlikePartitions[];
}

/** The worst comes first. Healthy partitions are in no group. */
export function effectGroups(described: readonly AlikePartitions[]): readonly EffectGroup[] {
  const byEffect = groupBy(described, ({ effect }) => effect);
  const groups: EffectGroup[] = [];
  for (const effect of partitionEffects) {
    const partitions = byEffect.get(effect);
    if (partitions && effect !== 'healthy') groups.push({ effect, partitions });
  }
  return groups;
}

/** The groups of those of Kafka's own topics that the scope does not select. */
export function internalGroups(described: readonly AlikePartitions[], scope: Scope): readonly EffectGroup[] {
  return effectGroups(described.filter(({ topic }) => isInternalTopic(topic) && !scope.hasTopic(topic)));
}
