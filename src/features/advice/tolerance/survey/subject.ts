import { parsePartitionName } from '../../../../base/protocol/topicPartition';
import { countPhrase, fixedCommand, type Phrase } from '../../../../base/text/phrase';
import { isBeingReassigned, type Partition } from '../../../../sim/model/cluster';
import { brokerSetting } from '../../../../sim/model/effectiveConfig';
import { findUndeletedPartition } from '../../../../sim/model/findPartition';
import { knowledgeOf } from '../../../../sim/model/knowledge';
import { isBroker } from '../../../../sim/model/liveness';
import { isInternalTopic, transactionsTopic } from '../../../../sim/model/topicNames';
import type { ClusterView } from '../../../../sim/model/turn';
import { zooKeeperFailureOf, zooKeeperProblem } from '../../../../sim/story/zooKeeperFailure';
import { CliRefusal } from '../../../common/command/context';
import { namesPhrase } from '../script/story';
import { maxMembers } from '../search/seenStates';
import type { AwaitedAcks } from '../terms';
import type { Blueprint } from './blueprint';
import { firstTopic } from './comingTopics';
import { conditionOf } from './condition';
import { type Dependency, dependenciesOf, whyNotCounted } from './dependencies';
import { type Doubt, doubtsAbout } from './doubts';
import { doubtsAboutLeaders } from './leaderSettings';
import { fitsSearch, PartitionReader } from './partitionReader';
import { type GivenRacks, Places } from './places';
import type { ShapeGroup } from './survey';

/** What the user asks about. */
export interface Subject {
  readonly groups: readonly ShapeGroup[];
  readonly dependencies: readonly Dependency[];
  /** The partitions of all dependencies. */
  readonly neededByWrites: readonly ShapeGroup[];
  readonly neededByReads: readonly ShapeGroup[];
  /** What a terminal adds, if other topics have transactions and it is unknown whether this one does. */
  readonly transactionsHint: Phrase | undefined;
  readonly blueprint: Blueprint;
  /** The cluster has a fault that the blueprint lacks. */
  readonly needsRepair: boolean;
  readonly controllersText: Phrase;
  readonly doubts: readonly Doubt[];
  /** It is a copy of a real cluster. */
  readonly notes: readonly Phrase[];
}

export interface SubjectOptions extends GivenRacks {
  readonly acks: AwaitedAcks;
  /** Asks about all placements of the named topic with this many replicas, and not about its partitions. */
  readonly comingReplicaCount?: number;
}

/**
 * @param name a topic or a partition. Default: all partitions
 * @throws CliRefusal if there is no such partition, or the cluster has two kinds of controllers
 */
export function readSubject(view: ClusterView, name: string | undefined, options: SubjectOptions): Subject {
  const failure = zooKeeperFailureOf(view);
  if (failure)
    throw new CliRefusal([
      '{0}, so one more failure can stop a partition. The search needs a working ZooKeeper.',
      zooKeeperProblem(failure),
    ]);
  const { phase } = view.migration();
  if (phase !== 'not-started' && phase !== 'finalised')
    throw new CliRefusal([
      'The search does not know the rules of a migration. Finish it first: {0}',
      fixedCommand`kafka-lab migrate`,
    ]);
  const places = new Places(view, options);
  const brokers = view.nodes().filter(isBroker);
  const condition = conditionOf(view, places);
  const survey = new PartitionReader(view, options.acks, places, condition);
  const doubts = [...doubtsAbout(view, places)];
  const notes: Phrase[] = [];
  const votersRack = places.decidingRackWithoutBrokers;
  if (votersRack !== undefined) notes.push(['The rack {0} has no broker, but elections stop if it fails.', votersRack]);
  if (options.comingReplicaCount === undefined) {
    doubts.push(...addPartitions(survey, partitionsNamed(view, name)));
    doubts.push(...doubtsAboutLeaders(view, partitionsNamed(view, name)));
  } else survey.addComing(name!, options.comingReplicaCount);

  const isCopy = knowledgeOf(view) !== undefined;
  const hasTopic = view.topics().some((topic) => !topic.deleting && !isInternalTopic(topic.name));
  if (name === undefined && !isCopy && !hasTopic) {
    const config = 'default.replication.factor';
    if (survey.addComing(firstTopic, brokerSetting(view, brokers[0], config)))
      notes.push(['There is no topic yet. {0} stands for the first one that a producer creates.', firstTopic]);
    else
      doubts.push({ text: ['A producer cannot create a topic now, because {0} needs more running brokers.', config] });
  }
  const groups = survey.groups.filter(fitsSearch);
  if (survey.groups.length === 0)
    throw new CliRefusal([
      'The cluster has no topic. Ask about settings: {0}',
      fixedCommand`kafka-lab tolerance --replication-factor 3`,
    ]);
  if (groups.length < survey.groups.length) {
    const names = namesPhrase(survey.groups.flatMap((group) => (fitsSearch(group) ? [] : group.names)));
    const text: Phrase = [
      'The search leaves out {0}, because it can follow only {1} replicas and voters.',
      names,
      maxMembers,
    ];
    if (groups.length === 0) throw new CliRefusal(text);
    doubts.push({ text });
  }
  const namedPartitions = name === undefined ? [] : [...partitionsNamed(view, name)];
  const dependencies = dependenciesOf({ view, places, condition, name, namedPartitions, groups });
  const neededByWrites = dependencies.flatMap((each) => each.neededByWrites ?? []);
  const neededByReads = dependencies.flatMap((each) => each.neededByReads ?? []);
  const sets = [...survey.sets({ isAsked: true }), ...dependencies.flatMap((each) => each.sets ?? [])];
  const { combinedIds, separateIds, hasRacks, racksById } = places;
  const brokerIds = brokers.map(({ id }) => id);
  const hasTrouble = [...groups, ...neededByWrites, ...neededByReads].some(({ shape }) =>
    shape.members.some(({ trouble }) => trouble),
  );
  return {
    groups,
    dependencies,
    neededByWrites,
    neededByReads,
    transactionsHint: view.topic(transactionsTopic) && whyNotCounted(dependencies, transactionsTopic),
    blueprint: { brokerIds, combinedIds, separateIds, hasRacks, racksById, sets },
    needsRepair: hasTrouble || condition.hasClusterTrouble || !brokerIds.every((id) => condition.reader.isServing(id)),
    controllersText: places.votersText,
    doubts: [...doubts, ...dependencies.flatMap((each) => each.doubts ?? [])],
    notes: [...notes, ...dependencies.flatMap((each) => each.notes ?? [])],
  };
}

/** Returns a doubt if some of the partitions move. */
function addPartitions(survey: PartitionReader, partitions: Iterable<Partition>): readonly Doubt[] {
  let movingCount = 0;
  for (const partition of partitions) {
    if (isBeingReassigned(partition)) movingCount++;
    if (partition.replicas.length > 0) survey.add(partition);
  }
  if (movingCount === 0) return [];
  return [{ text: ['A reassignment changes the numbers of {0} when it ends.', countPhrase(movingCount, 'partition')] }];
}

function* partitionsNamed(view: ClusterView, name: string | undefined): Iterable<Partition> {
  const topic = name === undefined ? undefined : view.topic(name);
  if (name === undefined || (topic && !topic.deleting)) {
    for (const each of topic ? [topic] : view.topics()) if (!each.deleting) yield* view.partitions(each);
    return;
  }
  const partitionName = parsePartitionName(name);
  const partition = partitionName && findUndeletedPartition(view, partitionName);
  if (!partition)
    throw new CliRefusal(['There is no topic or partition {0}. See: {1}', name, fixedCommand`kafka-lab status`]);
  yield partition;
}
