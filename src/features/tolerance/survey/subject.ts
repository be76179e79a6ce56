import type { NumberSetting } from '../../../base/profiles/settingValues';
import { parsePartitionName, partitionText } from '../../../base/protocol/topicPartition';
import { countPhrase, type Phrase } from '../../../base/text/phrase';
import { isBeingReassigned, type Partition } from '../../../sim/model/cluster';
import { brokerSetting } from '../../../sim/model/effectiveConfig';
import { findUndeletedPartition } from '../../../sim/model/findPartition';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { isBroker } from '../../../sim/model/liveness';
import { isInternalTopic, offsetsTopic, transactionsTopic } from '../../../sim/model/topicNames';
import type { ClusterView } from '../../../sim/model/turn';
import { CliRefusal } from '../../command/context';
import { replicaCount } from '../model/shape';
import { namesPhrase } from '../script/story';
import { maxMembers } from '../search/seenStates';
import type { AwaitedAcks } from '../terms';
import { comingPartitions } from './comingTopics';
import { type Doubt, doubtsAbout } from './doubts';
import { type GivenRacks, Places } from './places';
import { type ShapeGroup, ShapeSurvey } from './survey';

export interface Subject {
  readonly groups: readonly ShapeGroup[];
  /** The partitions of `__consumer_offsets`, which every group needs for its commits. */
  readonly offsetsGroups: readonly ShapeGroup[];
  /** The same partitions, if the question is about all topics and they do not exist yet. */
  readonly comingGroups: readonly ShapeGroup[];
  readonly brokerCount: number;
  readonly controllersText: Phrase;
  readonly doubts: readonly Doubt[];
  readonly notes: readonly Phrase[];
}

export interface SubjectOptions extends GivenRacks {
  readonly acks: AwaitedAcks;
  /** Asks about all placements of the named topic with this many replicas, and not about its partitions. */
  readonly comingReplicaCount?: number;
}

/** The name of the topic that a producer will create in a cluster without topics. */
const firstTopic = 'first-topic';

/**
 * @param name a topic or a partition. Default: all partitions
 * @throws CliRefusal if there is no such partition, or the cluster has two kinds of controllers
 */
export function readSubject(view: ClusterView, name: string | undefined, options: SubjectOptions): Subject {
  const { phase } = view.migration();
  if (phase !== 'not-started' && phase !== 'finalised')
    throw new CliRefusal(['The search does not know the rules of a migration. Finish it first: kafka-lab migrate']);
  const places = new Places(view, options);
  const brokers = view.nodes().filter(isBroker);
  const setting = (key: NumberSetting): number => brokerSetting(view, brokers[0], key);
  const [survey, offsetsSurvey] = [new ShapeSurvey(view, options.acks, places), new ShapeSurvey(view, -1, places)];
  const addComing = (to: ShapeSurvey, topic: string, count: number): boolean => {
    const partitions = comingPartitions(view, places, topic, count);
    for (const partition of partitions) to.add(partition, topic);
    return partitions.length > 0;
  };
  const doubts = [...doubtsAbout(view, places, name === undefined)];
  const notes: Phrase[] = [];
  if (options.comingReplicaCount === undefined) doubts.push(...addPartitions(survey, partitionsNamed(view, name)));
  else addComing(survey, name!, options.comingReplicaCount);

  const isCopy = knowledgeOf(view) !== undefined;
  const offsetsCount = setting('offsets.topic.replication.factor');
  if (view.topic(offsetsTopic)) addPartitions(offsetsSurvey, partitionsNamed(view, offsetsTopic));
  else if (!isCopy) addComing(offsetsSurvey, offsetsTopic, offsetsCount);
  if (offsetsSurvey.groups.length === 0)
    doubts.push({
      text: isCopy
        ? ['The copy lacks {0}, so commits are not counted.', offsetsTopic]
        : ['Groups cannot work now, because {0} needs {1} running brokers.', offsetsTopic, offsetsCount],
      affects: (_, goal) => goal === 'read',
    });

  const hasTopic = view.topics().some((topic) => !topic.deleting && !isInternalTopic(topic.name));
  if (name === undefined && !isCopy && !hasTopic) {
    const config = 'default.replication.factor';
    if (addComing(survey, firstTopic, setting(config)))
      notes.push(['There is no topic yet. {0} stands for the first one that a producer creates.', firstTopic]);
    else
      doubts.push({ text: ['A producer cannot create a topic now, because {0} needs more running brokers.', config] });
  }
  const groups = survey.groups.filter(fitsSearch);
  if (survey.groups.length === 0)
    throw new CliRefusal(['The cluster has no topic. Ask about settings: kafka-lab tolerance --replication-factor 3']);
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
  if (name === undefined && !isCopy) notes.push(...transactionNotes(view, groups, setting));
  const offsetsGroups = offsetsSurvey.groups.filter(fitsSearch);
  const comingGroups = name === undefined && !view.topic(offsetsTopic) ? offsetsGroups : [];
  return {
    groups,
    offsetsGroups,
    comingGroups,
    brokerCount: brokers.length,
    controllersText: places.votersText,
    doubts,
    notes,
  };
}

function fitsSearch({ shape }: ShapeGroup): boolean {
  return shape.members.length <= maxMembers;
}

/** Returns a doubt if some of the partitions move. */
function addPartitions(survey: ShapeSurvey, partitions: Iterable<Partition>): readonly Doubt[] {
  let movingCount = 0;
  for (const partition of partitions) {
    if (isBeingReassigned(partition)) movingCount++;
    if (partition.replicas.length > 0) survey.add(partition, partitionText(partition));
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
  if (!partition) throw new CliRefusal(['There is no topic or partition {0}. See: kafka-lab status', name]);
  yield partition;
}

/** Names a topic for transactions that does not exist yet, if it will take fewer crashes than every other topic. */
function transactionNotes(
  view: ClusterView,
  groups: readonly ShapeGroup[],
  setting: (name: NumberSetting) => number,
): readonly Phrase[] {
  if (view.topic(transactionsTopic)) return [];
  const crashesToStop = (count: number, minIsr: number): number => count - Math.min(count, minIsr) + 1;
  const count = setting('transaction.state.log.replication.factor');
  const crashCount = crashesToStop(count, setting('transaction.state.log.min.isr'));
  const isStronger = ({ shape }: ShapeGroup): boolean =>
    crashesToStop(replicaCount(shape), shape.minInsyncReplicas) > crashCount;
  if (crashCount > 1 || !groups.every(isStronger)) return [];
  return [
    [
      'One crash can stop transactions, because {0} will have {1}.',
      transactionsTopic,
      count === 1 ? ['1 replica'] : ['{0} replicas', count],
    ],
  ];
}
