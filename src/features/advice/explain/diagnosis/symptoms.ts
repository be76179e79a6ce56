import { coordinatorPartition } from '../../../../base/jvm/murmur2';
import { partitionText } from '../../../../base/protocol/topicPartition';
import { countPhrase, fixedCommand, nodePhrase, type Phrase } from '../../../../base/text/phrase';
import { hasActiveLeader } from '../../../../sim/log/replication';
import { quotasOf } from '../../../../sim/log/replicationThrottle';
import { writesAboveThrottle } from '../../../../sim/log/throttledCopies';
import { noLeader, type Partition } from '../../../../sim/model/cluster';
import { projectOf } from '../../../../sim/model/containers';
import { findPartition } from '../../../../sim/model/findPartition';
import { isBroker, registeredBrokerIds } from '../../../../sim/model/liveness';
import { isAtFullSpeed } from '../../../../sim/model/quotaUsage';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import { isZooKeeperStopped } from '../../../../sim/model/zooKeeperState';
import { nameList } from '../../../common/findings/effects';
import { creationProblems, outageOf } from '../../../common/findings/internalTopics';
import { type OffsetProblem, offsetProblems } from '../../../common/findings/offsetProblems';
import type { PartitionEffect } from '../../../common/findings/partitionEffect';
import { effectAtLeader, fails } from '../../../common/findings/partitionEffect';
import { reassignmentOf, reassignmentText } from '../../../common/findings/reassignments';
import { replacedBrokers } from '../../../common/findings/replacedBrokers';
import { leadsInOldEpoch } from '../../../common/findings/staleLeaders';
import { nodeProblem } from '../../../common/obstacles/nodeObstacles';
import { partitionNames } from '../../../views/description/description';
import type { Forecast } from '../../../views/description/forecast';
import { isHarmful } from '../../../views/description/forecast';
import { unreachableBroker, usersEffects } from '../../../views/description/reach';
import { effectSentence } from '../../../views/description/wording';
import { deletionText } from '../cluster/topicOrigin';
import { retentionOf } from '../partition/retention';
import { failedStarts } from './failedStarts';
import { isOutage, type Trouble, troubleOf } from './troubles';

/** Something that fails. `requestPath.ts` says what stands in its way. */
export interface Symptom {
  readonly kind:
    | keyof typeof partitionFacts
    | 'no-internal-topic'
    | 'few-brokers'
    | 'no-broker'
    | 'no-controller'
    | 'unreachable'
    | 'absent-node'
    | 'group-offset';
  /** What `kafka-lab explain` takes to show more, such as "orders-0". Empty for the whole cluster. */
  readonly subject: string;
  readonly partition?: Partition;
  /** All partitions with the same cause, if the symptom stands for them. */
  readonly troubles?: readonly Trouble[];
  /** The internal topic that is missing, or the node that does not answer. */
  readonly topic?: string;
  readonly broker?: number;
  /** The broker that cannot connect to `broker`. The default is the user's clients. */
  readonly from?: number | undefined;
  /** The leader has refused the request, so the way to it is open. */
  readonly hasReachedLeader?: boolean;
  /** The offsets of one group that are not in their logs. */
  readonly offsets?: readonly OffsetProblem[];
  /** Describes the symptom in the cluster or in a copy. Empty if it is not there. */
  readonly factsIn: (view: StoredCluster) => readonly Phrase[];
}

/** Empty if a write with acks=all is confirmed. */
function failureFacts(effect: PartitionEffect, partition: Partition): readonly Phrase[] {
  return effect !== 'healthy' && fails(effect) ? [effectSentence(effect, partitionText(partition))] : [];
}

/** What becomes of a write that arrives at a working leader. Empty if it is confirmed. */
const refusalFacts = (view: StoredCluster, partition: Partition): readonly Phrase[] =>
  failureFacts(effectAtLeader(view, partition), partition);

const partitionFacts = {
  deletion: (view, { topic }) => (view.topic(topic)!.deleting ? [deletionText(topic)] : []),
  'no-leader'(view, partition): readonly Phrase[] {
    if (hasActiveLeader(view, partition)) return [];
    return leadsInOldEpoch(view, partition)
      ? [['Broker {0} leads {1}, but has missed its new leader epoch.', partition.leader, partitionText(partition)]]
      : failureFacts(usersEffects(view)(partition), partition);
  },
  'no-writes'(view, partition): readonly Phrase[] {
    if (!hasActiveLeader(view, partition)) return partitionFacts['no-leader'](view, partition);
    return failureFacts(usersEffects(view)(partition), partition);
  },
  'waiting-move'(_, partition) {
    const move = reassignmentOf(partition);
    return move ? [reassignmentText(move)] : [];
  },
  'small-isr'(_, partition): readonly Phrase[] {
    const wanted = partition.replicas.filter((id) => !partition.addingReplicas.includes(id));
    const isInSync = wanted.every((id) => partition.isr.includes(id));
    return isInSync ? [] : [effectSentence('under-replicated', partitionText(partition))];
  },
} satisfies Record<string, (view: StoredCluster, partition: Partition) => readonly Phrase[]>;

/** The symptom of the first of these partitions whose leader refuses or holds a write that has reached it. */
export function refusalSymptom(view: StoredCluster, partitions: readonly Partition[]): readonly Symptom[] {
  const partition = partitions.find((each) => hasActiveLeader(view, each) && refusalFacts(view, each).length > 0);
  if (!partition) return [];
  const factsIn = (cluster: StoredCluster): readonly Phrase[] => {
    const now = findPartition(cluster, partition)!;
    const facts = hasActiveLeader(cluster, now)
      ? refusalFacts(cluster, now)
      : partitionFacts['no-leader'](cluster, now);
    return withOutage(partition, facts);
  };
  return [{ kind: 'no-writes', subject: partitionText(partition), partition, hasReachedLeader: true, factsIn }];
}

/** A failing partition of Kafka's own topics stops a coordinator. */
function withOutage(partition: Partition, facts: readonly Phrase[]): readonly Phrase[] {
  const stopsCoordinator = isInternalTopic(partition.topic) && facts.length > 0;
  return stopsCoordinator ? [outageOf(partition.topic, partitionText(partition)), ...facts] : facts;
}

/** The throttled replicas that the producers leave behind. A trial cannot see that, because a copy has no producers. */
export function endlessCopies(view: StoredCluster, partition: Partition): readonly Phrase[] {
  const notes: Phrase[] = [];
  for (const id of partition.replicas) {
    const hasQuota = !partition.isr.includes(id) && typeof view.node(id)?.throttledSinceMs === 'number';
    const rates = hasQuota && writesAboveThrottle(view, partition, id);
    if (!rates) continue;
    const sentence = isAtFullSpeed(quotasOf(view, partition, id))
      ? 'While producers write {1} bytes/s and it copies only {2}, broker {0} never catches up.'
      : 'While producers write {1} bytes/s and the throttle allows only {2}, broker {0} never catches up.';
    notes.push([sentence, id, rates.writeRate, rates.copyRate]);
  }
  return notes;
}

export type PartitionSymptomKind = keyof typeof partitionFacts;

/** The most serious one comes first. */
export const partitionSymptomKinds = Object.keys(partitionFacts) as readonly PartitionSymptomKind[];

/** The first of these kinds that one of the partitions has. The result has at most one entry. */
export function partitionSymptom(
  view: StoredCluster,
  partitions: readonly Partition[],
  kinds = partitionSymptomKinds,
): readonly Symptom[] {
  // Healthy partitions with the same leader fail together, so one of them is enough.
  const leaders = new Set<number>();
  const suspicious = partitions.filter((each) => {
    const isNewLeader = !leaders.has(each.leader) && leaders.add(each.leader);
    return isNewLeader || troubleOf(view, each) !== undefined;
  });
  for (const kind of kinds) {
    const partition = suspicious.find((each) => partitionFacts[kind](view, each).length > 0);
    if (!partition) continue;
    const factsIn = (cluster: StoredCluster) => {
      const now = findPartition(cluster, partition);
      const facts = now ? partitionFacts[kind](cluster, now) : [];
      return isOutage(kind) ? withOutage(partition, facts) : facts;
    };
    return [{ kind, subject: partitionText(partition), partition, factsIn }];
  }
  return [];
}

/** What stops groups or transactions. @param key a group's id or a transactional id. The default is any */
export function coordinatorSymptom(view: StoredCluster, name: string, key?: string): readonly Symptom[] {
  const topic = view.topic(name);
  if (!topic) {
    // Without a registered broker, no setting is to blame any more. But the clients still fail.
    const factsIn = (cluster: StoredCluster): readonly Phrase[] =>
      registeredBrokerIds(cluster).size === 0 ? [outageOf(name)] : creationProblems(cluster, name);
    return creationProblems(view, name).length > 0
      ? [{ kind: 'no-internal-topic', subject: '', topic: name, factsIn }]
      : [];
  }
  const all = view.partitions(topic);
  const partitions = key === undefined ? all : [all[coordinatorPartition(key, all.length)]!];
  return partitionSymptom(view, partitions, ['no-leader', 'no-writes']);
}

/** Empty if the cluster has a broker. Also empty if a failed start or a compose file says more. */
export function noBrokerYet(view: StoredCluster): readonly Phrase[] {
  if (view.nodes().some(isBroker) || projectOf(view) || failedStarts(view).length > 0) return [];
  return isZooKeeperStopped(view)
    ? [['No broker has started yet. Start ZooKeeper with zookeeper-server-start, then run kafka-server-start.']]
    : [['No broker has started yet. Start one with: {0}', fixedCommand`kafka-server-start FILE`]];
}

export function noBrokerSymptom(view: StoredCluster): readonly Symptom[] {
  return present(view, { kind: 'no-broker', subject: '', factsIn: noBrokerYet });
}

/** Empty if a controller is active. */
export function controllerSymptom(view: StoredCluster): readonly Symptom[] {
  const factsIn = (cluster: StoredCluster): readonly Phrase[] =>
    cluster.controller.isAvailable(cluster)
      ? []
      : [['No controller is active, and only a controller can elect leaders.']];
  return present(view, { kind: 'no-controller', subject: '', factsIn });
}

/** Empty if the controller can place so many replicas. */
export function placementSymptom(view: StoredCluster, replicas: number): readonly Symptom[] {
  const factsIn = (cluster: StoredCluster): readonly Phrase[] => {
    const { size } = registeredBrokerIds(cluster);
    return size < replicas
      ? [['{0} replicas need as many brokers, but the cluster has {1}.', replicas, countPhrase(size, 'broker')]]
      : [];
  };
  return present(view, { kind: 'few-brokers', subject: '', factsIn });
}

/** Empty if the user's clients reach the broker. @param from a broker that connects instead */
export function brokerSymptom(view: StoredCluster, broker: number, from?: number): readonly Symptom[] {
  const factsIn = (cluster: StoredCluster) => unreachableBroker(cluster, broker, from);
  return present(view, { kind: 'unreachable', subject: `broker ${broker}`, broker, from, factsIn });
}

/** One symptom for each node that is absent, or that the user's clients do not reach. */
export function nodeSymptoms(view: StoredCluster): readonly Symptom[] {
  const replacedIds = replacedBrokers(view).map(({ old }) => old.id);
  return view
    .nodes()
    .filter(({ id }) => !replacedIds.includes(id))
    .flatMap((node) => {
      const unreachable = isBroker(node) && node.process === 'running' ? brokerSymptom(view, node.id) : [];
      return unreachable.length > 0 ? unreachable : absenceSymptom(view, node.id);
    });
}

/** Empty if the node takes part in the cluster. Also empty if a user's file has failed, which no trial can start. */
export function absenceSymptom(view: StoredCluster, id: number): readonly Symptom[] {
  const node = view.node(id);
  if (!node || failedStarts(view).some(({ nodeId, attempt }) => nodeId === id && attempt)) return [];
  const factsIn = (cluster: StoredCluster): readonly Phrase[] =>
    nodeProblem(cluster, id) ? [['The cluster lacks {0}.', nodePhrase(node.role, id)]] : [];
  return present(view, { kind: 'absent-node', subject: isBroker(node) ? `broker ${id}` : '', broker: id, factsIn });
}

/** For partitions that are healthy, but will fail: the first broker of theirs that has a trouble. */
export function comingSymptom(
  view: StoredCluster,
  forecast: Forecast,
  partitions: readonly Partition[],
): readonly Symptom[] {
  const harmed = new Set(partitionNames(forecast.changes.filter(isHarmful)));
  const ids = partitions.filter((each) => harmed.has(partitionText(each))).flatMap(({ replicas }) => replicas);
  return [...new Set(ids)].flatMap((id) => absenceSymptom(view, id)).slice(0, 1);
}

/** The partitions that a fix of the symptom must mend. */
export function namedPartitions({ subject, troubles = [] }: Symptom): ReadonlySet<string> {
  return new Set([subject, ...troubles.map(({ partition }) => partition)]);
}

/** Whether a group has a committed offset that the log does not have, or has given to another record. */
const isOutsideLog = ({ kind }: OffsetProblem): boolean => kind !== 'expired' && kind !== 'lost';

/** The symptom of the first group that has such an offset among these problems. */
export function offsetSymptom(view: StoredCluster, problems: readonly OffsetProblem[]): readonly Symptom[] {
  const first = problems.find(isOutsideLog);
  if (!first) return [];
  const offsetsIn = (cluster: StoredCluster) =>
    offsetProblems(cluster).filter((each) => each.group === first.group && isOutsideLog(each));
  const factsIn = (cluster: StoredCluster): readonly Phrase[] => {
    const all = offsetsIn(cluster);
    const shown = all.find((each) => partitionText(each) === partitionText(first)) ?? all[0];
    if (!shown) return [];
    const others = all.filter((each) => each !== shown).map(partitionText);
    const facts = offsetFacts(cluster, shown);
    return others.length > 0 ? [...facts, ['Also: {0}', nameList(others)]] : facts;
  };
  return [{ kind: 'group-offset', subject: first.group, offsets: offsetsIn(view), factsIn }];
}

/** The sentences of `status`, and what has deleted the records. */
export function offsetFacts(view: StoredCluster, problem: OffsetProblem): readonly Phrase[] {
  if (problem.kind !== 'deleted') return problem.sentences;
  return [...problem.sentences, ...retentionOf(view, findPartition(view, problem)!).sentences.slice(0, 1)];
}

const present = (view: StoredCluster, symptom: Symptom) => (symptom.factsIn(view).length > 0 ? [symptom] : []);

/** The partitions of the users' topics, except those that are being deleted. */
export function usablePartitions(view: StoredCluster): readonly Partition[] {
  return view.topics().flatMap((each) => (isInternalTopic(each.name) || each.deleting ? [] : view.partitions(each)));
}

/** Why only some records fail while a partition has no leader. Empty if no other partition accepts them. */
export function keyedWrites(view: StoredCluster, partition: Partition): readonly Phrase[] {
  if (partition.leader !== noLeader || isInternalTopic(partition.topic)) return [];
  if (!view.partitions(view.topic(partition.topic)!).some((each) => hasActiveLeader(view, each))) return [];
  const sentence =
    'Records whose key belongs to {0} fail. Records without a key go to the partitions that have a leader.';
  return [[sentence, partitionText(partition)]];
}
