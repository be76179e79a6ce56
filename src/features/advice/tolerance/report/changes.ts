import { byRules } from '../../../../base/orderedRules';
import type { Profile } from '../../../../base/profiles/profile';
import { profiles } from '../../../../base/profiles/profiles';
import type { Phrase } from '../../../../base/text/phrase';
import { elrVersion } from '../../../../sim/cluster/kraft/features';
import { offsetsTopic } from '../../../../sim/model/topicNames';
import { usesKraft } from '../model/shape';
import { namesPhrase } from '../script/story';
import type { Blueprint, PartitionSet } from '../survey/blueprint';
import { firstTopic } from '../survey/comingTopics';
import type { Settings } from '../survey/survey';
import { isRackKind } from '../terms';
import { brokersInThreeRacks, moreVoters, type NodeChange, racksOf, spreadVoters, withBrokers } from './nodeChanges';
import type { Question, Selection } from './questions';

/** Something that an operator can do, and the cluster afterwards. */
export interface Change extends NodeChange {
  /** The partitions that it changes, unless it is for the whole cluster. */
  readonly sets?: readonly PartitionSet[];
}

/** A number to raise. */
export interface Weakness extends Question {
  readonly blueprint: Blueprint;
  /** The partitions that keep the number low. */
  readonly weak: readonly PartitionSet[];
  /** The number is too low, so that more than the usual layout is worth its price. */
  readonly isUrgent: boolean;
}

const usualReplicaCount = 3;
const usualMinIsr = 2;
/** With more, the searches for an advice would take too long. */
const largerReplicaCounts = [4, 5];

const offlineCost: Phrase = ['the partition stays offline until a complete replica returns'];

/** The changes to try, in an engineer's order: first what differs from the usual layout, then what goes beyond it. */
export function* changesFor(weakness: Weakness, asked: Selection): Iterable<Change> {
  const { blueprint, weak, kind, goal, isUrgent } = weakness;
  if (goal !== 'stop') yield* acksAll(weakness);
  if (goal === 'lose') yield* saferSettings(weakness);
  if (isRackKind(kind)) yield* reassignment(weakness);
  if (goal !== 'lose' && isUrgent) yield* lowerMinIsr(weakness);
  yield* moreReplicas(weakness, usualReplicaCount);
  if (isRackKind(kind) && isUrgent) yield* spreadVoters(blueprint);
  if (goal === 'lose') {
    if (asked.kind === 'power')
      yield* topicSetting(blueprint, weak, { flushMessages: 1 }, 'flush.messages=1', [
        ['each write waits for the disks'],
      ]);
    const allowsSingleCopy = weak.some(({ settings }) => settings.minInsyncReplicas < usualMinIsr);
    if (isUrgent || allowsSingleCopy || asked.goal === 'lose') yield* eligibleLeaders(weakness);
  }
  if (!isUrgent) return;
  const larger = [
    ...largerReplicaCounts.flatMap((count) => [...moreReplicas(weakness, count)]),
    ...(isRackKind(kind) ? brokersInThreeRacks(blueprint) : []),
    ...moreVoters(blueprint),
  ];
  yield* larger.sort(byRules((change) => change.blueprint.brokerIds.length));
}

function withSets(
  blueprint: Blueprint,
  sets: readonly PartitionSet[],
  edit: (set: PartitionSet) => Partial<PartitionSet>,
): Blueprint {
  const chosen = new Set(sets);
  return { ...blueprint, sets: blueprint.sets.map((set) => (chosen.has(set) ? { ...set, ...edit(set) } : set)) };
}

function withSettings(blueprint: Blueprint, sets: readonly PartitionSet[], values: Partial<Settings>): Blueprint {
  return withSets(blueprint, sets, ({ settings }) => ({ settings: { ...settings, ...values } }));
}

function wholeTopics(blueprint: Blueprint, sets: readonly PartitionSet[]): readonly PartitionSet[] {
  const topics = new Set(sets.map(({ topic }) => topic));
  return blueprint.sets.filter(({ topic }) => topics.has(topic));
}

/** Adds the topics to a text. The topic that the options describe needs no name. */
function forTopics(text: Phrase, sets: readonly PartitionSet[]): Phrase {
  if (sets.every(({ exists, topic }) => !exists && topic !== offsetsTopic && topic !== firstTopic)) return text;
  const topics = [...new Set(sets.map(({ topic }) => topic))];
  return ['{0} (for {1})', text, namesPhrase(topics.sort(byRules((topic) => topic !== offsetsTopic)))];
}

function* topicSetting(
  blueprint: Blueprint,
  chosen: readonly PartitionSet[],
  values: Partial<Settings>,
  text: string,
  costs: readonly Phrase[],
): Iterable<Change> {
  const sets = wholeTopics(blueprint, chosen);
  if (sets.length > 0)
    yield { blueprint: withSettings(blueprint, sets, values), text: forTopics(text, sets), costs, sets };
}

function* acksAll({ blueprint, weak }: Weakness): Iterable<Change> {
  if (!weak.some(({ settings }) => settings.acks === 1)) return;
  yield {
    blueprint: withSettings(blueprint, blueprint.sets, { acks: -1 }),
    text: 'acks=all',
    costs: [['each write waits for the slowest replica in the ISR']],
  };
}

function* saferSettings({ blueprint, weak, isUrgent }: Weakness): Iterable<Change> {
  const unclean = weak.filter(({ settings }) => settings.allowsUnclean);
  yield* topicSetting(blueprint, unclean, { allowsUnclean: false }, 'unclean.leader.election.enable=false', [
    offlineCost,
  ]);
  for (const value of isUrgent ? [usualMinIsr, usualMinIsr + 1] : [usualMinIsr]) {
    const lower = weak.filter(
      ({ settings, replicaCount }) => settings.minInsyncReplicas < value && value < replicaCount,
    );
    yield* topicSetting(blueprint, lower, { minInsyncReplicas: value }, `min.insync.replicas=${value}`, []);
  }
}

/** Never to 1, which would let a single copy acknowledge a record. */
function* lowerMinIsr({ blueprint, weak }: Weakness): Iterable<Change> {
  for (const value of [usualMinIsr + 1, usualMinIsr]) {
    const higher = weak.filter(
      ({ settings, replicaCount }) => value < Math.min(settings.minInsyncReplicas, replicaCount),
    );
    yield* topicSetting(blueprint, higher, { minInsyncReplicas: value }, `min.insync.replicas=${value}`, [
      ['a record can be on fewer replicas'],
    ]);
  }
}

function* reassignment({ blueprint, weak }: Weakness): Iterable<Change> {
  const rackCount = new Set(racksOf(blueprint, blueprint.brokerIds)).size;
  const sets = weak.filter(({ placement, replicaCount }) => {
    const racks = racksOf(blueprint, placement?.replicas ?? []);
    return racks.some((rack) => racks.filter((each) => each === rack).length > Math.ceil(replicaCount / rackCount));
  });
  if (sets.length === 0) return;
  yield {
    blueprint: withSets(blueprint, sets, () => ({ placement: undefined })),
    text: ['reassign {0} evenly over the racks', namesPhrase([...new Set(sets.flatMap(({ names }) => names))])],
    costs: [['the moved replicas must be copied']],
    sets,
  };
}

function* moreReplicas({ blueprint, weak, goal, isUrgent }: Weakness, count: number): Iterable<Change> {
  const smaller = wholeTopics(
    blueprint,
    weak.filter(({ replicaCount }) => replicaCount < count),
  );
  const grown = withBrokers(blueprint, count);
  const changeOf = (sets: readonly PartitionSet[], text: Phrase, values: Partial<Settings>): Change => ({
    blueprint: withSets(grown.blueprint, sets, ({ settings }) => ({
      replicaCount: count,
      placement: undefined,
      settings: { ...settings, ...values },
    })),
    text: forTopics(text, sets),
    costs: [...grown.costs, ['more disks and more traffic']],
    sets,
  });
  const own = smaller.filter(({ topic }) => topic !== offsetsTopic);
  if (own.length > 0) {
    const isDefault = own.every(({ topic, exists }) => topic === firstTopic && !exists);
    const sentence = isDefault
      ? 'default.replication.factor={0} with min.insync.replicas={1}'
      : '{0} replicas with min.insync.replicas={1}';
    const highestMinIsr = goal === 'lose' && isUrgent ? count - 1 : usualMinIsr;
    for (let minIsr = usualMinIsr; minIsr <= highestMinIsr; minIsr++)
      yield changeOf(own, [sentence, count, minIsr], { minInsyncReplicas: minIsr });
  } else if (smaller.length > 0) {
    // Kafka reads this setting only when it creates the topic.
    yield changeOf(
      smaller,
      smaller[0]!.exists ? ['{0} replicas', count] : `offsets.topic.replication.factor=${count}`,
      {},
    );
  }
}

function* eligibleLeaders({ blueprint, weak }: Weakness): Iterable<Change> {
  const { settings } = weak[0]!;
  if (settings.hasElr || weak.some(({ replicaCount }) => replicaCount < usualReplicaCount)) return;
  const { id, toolVersion, defaults } = Object.values(profiles).find(startsWithElr)!;
  const lower = wholeTopics(
    blueprint,
    weak.filter((set) => set.settings.minInsyncReplicas < usualMinIsr),
  );
  const raised = withSettings(blueprint, lower, { minInsyncReplicas: usualMinIsr });
  const sessionMs = usesKraft(settings) ? settings.sessionMs : Number(defaults['broker.session.timeout.ms']);
  yield {
    blueprint: withSettings(raised, raised.sets, { profile: id, hasElr: true, sessionMs }),
    text:
      lower.length > 0
        ? forTopics(['the ELR of Kafka {0} or later, with min.insync.replicas={1}', toolVersion, usualMinIsr], lower)
        : ['the ELR of Kafka {0} or later', toolVersion],
    costs: usesKraft(settings) ? [offlineCost] : [['a migration to KRaft'], offlineCost],
  };
}

/** Whether a new cluster of this release has eligible leader replicas. */
export function startsWithElr({ features }: Profile): boolean {
  return (features[elrVersion]?.initial ?? 0) > 0;
}
