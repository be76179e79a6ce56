import type { NumberSetting } from '../../../base/profiles/settingValues';
import { countPhrase, type Phrase } from '../../../base/text/phrase';
import { coordinatorAcks, runsNewCoordinator } from '../../../sim/coordinators/coordinatorWrites';
import { partitionCountAtStart } from '../../../sim/coordinators/internalTopics';
import { hasActiveLeader, isBelowMinIsr } from '../../../sim/log/replication';
import type { ClusterNode, Partition } from '../../../sim/model/cluster';
import { brokerSetting } from '../../../sim/model/effectiveConfig';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { isBroker, registeredBrokerIds, servingBrokerIds } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { offsetsTopic, transactionsTopic } from '../../../sim/model/topicNames';
import type { ClusterView } from '../../../sim/model/turn';
import { minIsrForWrites } from '../../../sim/rules/writes';
import { confirmsWrites } from '../obstacles/blockedWrites';

/** One of Kafka's own topics that the brokers cannot create, because it needs more replicas than there are brokers. */
export interface ImpossibleTopic {
  readonly topic: string;
  /** The setting that asks for the replicas. */
  readonly setting: string;
  readonly replicationFactor: number;
  /** The number of registered brokers. */
  readonly brokers: number;
}

/** The settings with which the brokers create each of Kafka's own topics. */
const creationSettingNames = {
  [offsetsTopic]: { setting: 'offsets.topic.replication.factor', minIsrSetting: 'min.insync.replicas' },
  [transactionsTopic]: {
    setting: 'transaction.state.log.replication.factor',
    minIsrSetting: 'transaction.state.log.min.isr',
  },
} as const;

export const internalTopics = [offsetsTopic, transactionsTopic] as const;

export type CreationSettings = ReturnType<typeof creationSettings>;

/** @param valueOf the default is the lowest value of the registered brokers */
export function creationSettings(
  view: ClusterView,
  topic: string,
  valueOf = (name: NumberSetting) => lowestValue(view, name),
) {
  const { setting, minIsrSetting } = creationSettingNames[topic as (typeof internalTopics)[number]];
  const replicationFactor = valueOf(setting);
  const needsOnlyLeader =
    topic === offsetsTopic && !runsNewCoordinator(view) && valueOf('offsets.commit.required.acks') === 1;
  const minIsr = needsOnlyLeader ? 1 : valueOf(minIsrSetting);
  return { topic, setting, replicationFactor, minIsrSetting, minIsr, isStrict: view.profile.strictMinIsr };
}

function lowestValue(view: ClusterView, name: NumberSetting): number {
  return Math.min(...[...registeredBrokerIds(view)].map((id) => brokerSetting(view, view.node(id), name)));
}

/** The settings that must change, so that so many brokers can create the topic and write to it. */
export function fittingSettings(settings: CreationSettings, brokerCount: number): Readonly<Record<string, string>> {
  const { setting, replicationFactor, minIsrSetting, minIsr, isStrict } = settings;
  const replicas = Math.min(
    brokerCount,
    Math.max(replicationFactor, minIsrForWrites(minIsr, replicationFactor, isStrict)),
  );
  return {
    ...(replicas !== replicationFactor && { [setting]: String(replicas) }),
    ...(minIsrForWrites(minIsr, replicas, isStrict) > replicas && { [minIsrSetting]: String(replicas) }),
  };
}

/** Says that the topic gets fewer replicas than a write needs. Undefined if it gets enough. */
export function fewReplicasText({
  topic,
  setting,
  replicationFactor,
  minIsrSetting,
  minIsr,
  isStrict,
}: CreationSettings): Phrase | undefined {
  if (minIsrForWrites(minIsr, replicationFactor, isStrict) <= replicationFactor) return undefined;
  const values = [`${setting}=${replicationFactor}`, `${minIsrSetting}=${minIsr}`] as const;
  return ['{0} Every write to {1} fails, because {2} is below {3}.', outageOf(topic), topic, ...values];
}

/** Why a topic of Kafka that does not exist yet will not work. Empty if it will. */
export function creationProblems(view: StoredCluster, topic: string): readonly Phrase[] {
  if (view.topic(topic) || knowledgeOf(view) || registeredBrokerIds(view).size === 0) return [];
  const impossible = impossibleTopics(view).find((each) => each.topic === topic);
  const text = impossible ? impossibleTopicText(impossible) : fewReplicasText(creationSettings(view, topic));
  return text ? [text] : [];
}

/** Whether a topic of Kafka that does not exist yet can get so many replicas on absent brokers that writes fail. */
export function mayStartBelowMinIsr(view: StoredCluster, topic: string): boolean {
  if (view.topic(topic) || knowledgeOf(view) || registeredBrokerIds(view).size === 0) return false;
  const { replicationFactor, minIsr, isStrict } = creationSettings(view, topic);
  const absentCount = registeredBrokerIds(view).size - servingBrokerIds(view).size;
  return minIsrForWrites(minIsr, replicationFactor, isStrict) > Math.max(1, replicationFactor - absentCount);
}

/** What clients cannot do without one of Kafka's own topics, or without one of its partitions. */
export function outageOf(topic: string, partition?: string): Phrase {
  if (partition === undefined)
    return [topic === offsetsTopic ? 'Consumer groups cannot read.' : 'Transactions cannot start.'];
  return [
    topic === offsetsTopic
      ? 'The groups in {0} cannot join or commit.'
      : 'The transactions in {0} cannot start or end.',
    partition,
  ];
}

/** Whether the coordinator that leads a partition of Kafka's own topics can complete a write. */
export function storesState(view: ClusterView, partition: Partition): boolean {
  return (
    hasActiveLeader(view, partition) && (commitsNeedOnlyLeader(view, partition) || confirmsWrites(view, partition))
  );
}

/** Whether this is a partition of the offsets topic, and its coordinator has offsets.commit.required.acks=1. */
export function commitsNeedOnlyLeader(view: ClusterView, partition: Partition): boolean {
  return partition.topic === offsetsTopic && !runsNewCoordinator(view) && coordinatorAcks(view, partition) === 1;
}

/** The internal topics that do not exist yet and cannot be created. */
export function impossibleTopics(view: StoredCluster): readonly ImpossibleTopic[] {
  const brokers = registeredBrokerIds(view).size;
  // The original of a copy may have these topics, or other settings.
  if (brokers === 0 || knowledgeOf(view)) return [];
  return internalTopics.flatMap((topic) => {
    const { setting, replicationFactor } = creationSettings(view, topic);
    return !view.topic(topic) && replicationFactor > brokers ? { topic, setting, replicationFactor, brokers } : [];
  });
}

/** Says what clients cannot do without the topic, and which setting causes it. */
export function impossibleTopicText({ topic, setting, replicationFactor, brokers }: ImpossibleTopic): Phrase {
  return [
    '{0} Kafka cannot create {1}: {2} is {3}, but the cluster has {4}.',
    outageOf(topic),
    topic,
    setting,
    replicationFactor,
    countPhrase(brokers, 'broker'),
  ];
}

/** Whether the coordinator that leads this partition of the offsets topic cannot complete a commit. */
export function refusesCommits(view: ClusterView, partition: Partition): boolean {
  const hasSmallIsr = hasActiveLeader(view, partition) && isBelowMinIsr(view, partition);
  return hasSmallIsr && !storesState(view, partition);
}

/** A state of one of Kafka's own topics that harms clients, although all their partitions may be healthy. */
export interface InternalTopicTrap {
  /** `cannot-commit`: some partitions have too small an ISR. `grown`: a user has added partitions. */
  readonly kind: 'cannot-commit' | 'grown';
  readonly topic: string;
  /** The number of partitions with a small ISR, or of all partitions. */
  readonly partitions: number;
}

/** @param hasVanishedGroup the growth of the offsets topic has already cost a group its offsets */
export function* internalTopicTraps(view: ClusterView, hasVanishedGroup: boolean): Iterable<InternalTopicTrap> {
  const offsets = view.topic(offsetsTopic);
  const refusing = offsets ? view.partitions(offsets).filter((each) => refusesCommits(view, each)).length : 0;
  if (refusing > 0) yield { kind: 'cannot-commit', topic: offsetsTopic, partitions: refusing };
  for (const topic of [offsets, view.topic(transactionsTopic)]) {
    if (!topic) continue;
    const partitions = view.partitionCount(topic);
    const hasOldCount = (node: ClusterNode) => isBroker(node) && partitionCountAtStart(view, node, topic) < partitions;
    if ((topic === offsets && hasVanishedGroup) || view.nodes().some(hasOldCount))
      yield { kind: 'grown', topic: topic.name, partitions };
  }
}

/** Says what the trap does to clients. */
export function trapText({ kind, topic, partitions }: InternalTopicTrap): Phrase {
  const count = countPhrase(partitions, 'partition');
  if (kind === 'cannot-commit')
    return ['Groups cannot commit in {0} of {1}: the ISR is smaller than min.insync.replicas.', count, topic];
  return [
    topic === offsetsTopic
      ? '{0} has grown to {1}. After a restart, brokers look for groups in other partitions, so their offsets vanish.'
      : '{0} has grown to {1}. After a restart, brokers look for transactions in other partitions, and forget them.',
    topic,
    count,
  ];
}
