import type { NumberSetting } from '../../../../base/profiles/settingValues';
import type { Phrase } from '../../../../base/text/phrase';
import type { Partition } from '../../../../sim/model/cluster';
import { brokerSetting } from '../../../../sim/model/effectiveConfig';
import { knowledgeOf } from '../../../../sim/model/knowledge';
import { isBroker } from '../../../../sim/model/liveness';
import { offsetsTopic, transactionsTopic } from '../../../../sim/model/topicNames';
import type { ClusterView } from '../../../../sim/model/turn';
import { replicaCount } from '../model/shape';
import { isRackKind } from '../terms';
import type { PartitionSet } from './blueprint';
import type { Condition } from './condition';
import type { Doubt } from './doubts';
import { fitsSearch, PartitionReader } from './partitionReader';
import type { Places } from './places';
import type { ShapeGroup } from './survey';

/** Something that clients need besides the replicas of their partitions. */
export interface Dependency {
  readonly name: 'controllers' | 'zookeeper' | typeof offsetsTopic | typeof transactionsTopic;
  /** Why the table does not count its failures. Undefined if it does. */
  readonly whyNotCounted?: Phrase | undefined;
  /** Partitions that count for writes and losses, if they are weaker than the asked ones. */
  readonly neededByWrites?: readonly ShapeGroup[];
  /** Partitions that must take writes, or else reads stop. */
  readonly neededByReads?: readonly ShapeGroup[];
  readonly sets?: readonly PartitionSet[];
  readonly doubts?: readonly Doubt[];
  readonly notes?: readonly Phrase[];
}

/** Settings, compose files and copies all become a cluster first, so this is the same for each of them. */
export interface AskedCluster {
  readonly view: ClusterView;
  readonly places: Places;
  readonly condition: Condition;
  /** A topic or a partition. Undefined for all topics. */
  readonly name: string | undefined;
  /** The partitions of that name. Empty for all topics. */
  readonly namedPartitions: readonly Partition[];
  readonly groups: readonly ShapeGroup[];
}

export function dependenciesOf(asked: AskedCluster): readonly Dependency[] {
  return [voters(asked), groupOffsets(asked), transactionStates(asked)];
}

export function whyNotCounted(dependencies: readonly Dependency[], name: Dependency['name']): Phrase | undefined {
  return dependencies.find((each) => each.name === name)?.whyNotCounted;
}

function settingOf(view: ClusterView, name: NumberSetting): number {
  return brokerSetting(view, view.nodes().find(isBroker), name);
}

/** The reader has no partitions if the topic does not exist. */
function readInternalTopic({ view, places, condition }: AskedCluster, name: string): PartitionReader {
  const reader = new PartitionReader(view, -1, places, condition);
  const topic = view.topic(name);
  for (const partition of topic ? view.partitions(topic) : []) if (partition.replicas.length > 0) reader.add(partition);
  return reader;
}

/** Without a majority of the KRaft controllers or of ZooKeeper's servers, no failed leader is replaced. */
function voters({ view, places }: AskedCluster): Dependency {
  const { brokersUseKraft } = view.controller.quorum;
  const { failuresToLoseMajority: voterCount = 0, combinedIds, votersText } = places;
  const doubt: Doubt = {
    text: [
      !brokersUseKraft && places.separateIds.length === 0
        ? 'The search leaves out that {0} failures are enough if they hit ZooKeeper and one broker.'
        : 'The search leaves out that {0} failures are enough if they hit the voters and one broker.',
      voterCount + 1,
    ],
    affects: (kind, goal, failureCount) => !isRackKind(kind) && goal !== 'lose' && failureCount > voterCount,
    isQuiet: true,
  };
  return {
    name: brokersUseKraft ? 'controllers' : 'zookeeper',
    whyNotCounted: combinedIds.length > 0 ? undefined : votersText,
    doubts: voterCount > 0 ? [doubt] : [],
  };
}

/** Every group needs this topic for its commits, so it counts before it exists. */
function groupOffsets(asked: AskedCluster): Dependency {
  const { view, name } = asked;
  const [exists, isCopy] = [view.topic(offsetsTopic) !== undefined, knowledgeOf(view) !== undefined];
  const replicas = settingOf(view, 'offsets.topic.replication.factor');
  const reader = readInternalTopic(asked, offsetsTopic);
  if (!exists && !isCopy) reader.addComing(offsetsTopic, replicas);
  const sets = reader.sets({ isAsked: name === undefined || name === offsetsTopic });
  if (reader.groups.length === 0) {
    const text: Phrase = isCopy
      ? ['The imported cluster lacks {0}, so commits are not counted.', offsetsTopic]
      : ['Groups cannot work now, because {0} needs {1} running brokers.', offsetsTopic, replicas];
    return { name: offsetsTopic, sets, whyNotCounted: text, doubts: [{ text, affects: (_, goal) => goal === 'read' }] };
  }
  const groups = reader.groups.filter(fitsSearch);
  return {
    name: offsetsTopic,
    sets,
    neededByReads: groups,
    neededByWrites: name === undefined && !exists ? groups : [],
  };
}

/** A transactional producer cannot write without its coordinator. Its id may belong to any partition of this topic. */
function transactionStates(asked: AskedCluster): Dependency {
  const { view, namedPartitions, groups } = asked;
  const name = transactionsTopic;
  if (view.topic(name) && namedPartitions.every(({ topic }) => topic === name)) return { name };
  const hasTransactions = (each: Partition): boolean => view.transactionalBatches(each).length > 0;
  if (view.topic(name) && namedPartitions.some(hasTransactions)) {
    const reader = readInternalTopic(asked, name);
    return { name, neededByWrites: reader.groups.filter(fitsSearch), sets: reader.sets({ isAsked: false }) };
  }
  const isAboutOwnCluster = asked.name === undefined && !knowledgeOf(view);
  return {
    name,
    whyNotCounted: ['{0} is not counted, because no transactional write is known.', name],
    notes: isAboutOwnCluster ? notesAboutComingTransactions(view, groups) : [],
  };
}

/** Names a topic for transactions that does not exist yet, if it will take fewer crashes than every other topic. */
function notesAboutComingTransactions(view: ClusterView, groups: readonly ShapeGroup[]): readonly Phrase[] {
  const crashesToStop = (count: number, minIsr: number): number => count - Math.min(count, minIsr) + 1;
  const count = settingOf(view, 'transaction.state.log.replication.factor');
  const crashCount = crashesToStop(count, settingOf(view, 'transaction.state.log.min.isr'));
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
