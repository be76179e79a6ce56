import { coordinatorPartition } from '../../base/jvm/murmur2';
import { partitionText } from '../../base/protocol/topicPartition';
import { countPhrase, type Phrase } from '../../base/text/phrase';
import { effectiveMinIsr, hasActiveLeader } from '../../sim/log/replication';
import { noLeader, type Partition } from '../../sim/model/cluster';
import { findPartition } from '../../sim/model/findPartition';
import { isBroker, registeredBrokerIds, servingBrokerIds } from '../../sim/model/liveness';
import type { StoredCluster } from '../../sim/model/storedCluster';
import { isInternalTopic, offsetsTopic, transactionsTopic } from '../../sim/model/topicNames';
import { brokersPhrase } from '../../sim/story/basicEvents';
import {
  confirmsWrites,
  hangingFollowers,
  nodeProblem,
  presentObstacle,
  unmeetableSizeLimit,
} from '../command/obstacles';
import { metadataOutage, moveEffects } from '../overview/effects';
import { creationProblems, outageOf, storesState } from '../overview/internalTopics';
import { reassignmentOf, reassignmentText } from '../overview/reassignments';
import { unreachableBroker } from './broker';
import { copiedOutsideIsr } from './causes';
import { leaderCandidates } from './nextLeader';
import { deletionText } from './topicOrigin';

/** Something that fails. It names no cause, because only a trial can prove one. */
export interface Symptom {
  readonly kind: keyof typeof partitionFacts | 'no-internal-topic' | 'few-brokers' | 'no-controller' | 'unreachable';
  /** What `kafka-lab explain` takes to show more, such as "orders-0". Empty for the whole cluster. */
  readonly subject: string;
  readonly partition?: Partition;
  /** The internal topic that is missing, or the broker that does not answer. */
  readonly topic?: string;
  readonly broker?: number;
  /** Describes the symptom in the cluster or in a copy. Empty if it is not there. */
  readonly factsIn: (view: StoredCluster) => readonly Phrase[];
}

const partitionFacts = {
  deletion: (view, { topic }) => (view.topic(topic)!.deleting ? [deletionText] : []),
  'no-leader'(view, partition) {
    const { leader } = partition;
    const name = partitionText(partition);
    const notes = [...killedCandidates(view, partition), ...keyedWrites(view, partition)];
    if (leader === noLeader) return [['{0} has no leader.', name], ...whyNoneTakesOver(view, partition), ...notes];
    if (hasActiveLeader(view, partition)) return [];
    return [['Broker {0} leads {1}, but does not answer.', leader, name], ...unreachableBroker(view, leader), ...notes];
  },
  'no-writes'(view, partition): readonly Phrase[] {
    const { topic, leader, isr } = partition;
    const [name, minIsr] = [partitionText(partition), effectiveMinIsr(view, partition)];
    if (!hasActiveLeader(view, partition)) return partitionFacts['no-leader'](view, partition);
    const facts = [...unreachableBroker(view, leader)];
    if (unmeetableSizeLimit(view, partition) !== undefined)
      facts.push(['The leader of {0} refuses every record as too large.', name]);
    if ((isInternalTopic(topic) ? storesState : confirmsWrites)(view, partition)) return facts;
    const hanging = brokersPhrase(hangingFollowers(view, partition));
    if (isr.length >= minIsr)
      return [
        ...facts,
        ['Writes to {0} with acks=all wait. Still in the ISR, but not keeping up: {1}.', name, hanging],
      ];
    const sentence = 'The leader refuses acks=all: the ISR of {0} has {1}, but min.insync.replicas requires {2}.';
    return [...facts, [sentence, name, countPhrase(isr.length, 'broker'), minIsr]];
  },
  'waiting-move'(view, partition) {
    const move = reassignmentOf(partition);
    return move ? [reassignmentText(move), ...moveEffects(view, partition).map(({ text }) => text)] : [];
  },
  'small-isr': (view, partition) =>
    partition.replicas
      .filter((id) => !partition.isr.includes(id) && !partition.addingReplicas.includes(id))
      .map((id) => {
        const reason = presentObstacle(view, partition, id) ?? copiedOutsideIsr(view, partition, id);
        return [
          'The ISR of {0} lacks replica {1}: {2}.',
          partitionText(partition),
          id,
          reason ?? ['it is catching up'],
        ];
      }),
} satisfies Record<string, (view: StoredCluster, partition: Partition) => readonly Phrase[]>;

function whyNoneTakesOver(view: StoredCluster, partition: Partition): readonly Phrase[] {
  if (partition.replicas.length === 1) return [['It has only one replica, so no other broker can take over.']];
  const behind = partition.replicas.filter(
    (id) => servingBrokerIds(view).has(id) && !leaderCandidates(partition).includes(id),
  );
  return behind.length > 0 ? [['Alive, but not in sync: {0}.', brokersPhrase(behind)]] : [];
}

/** A trial finds no cause in a killed broker if its start does not help, because the controller waits for the ELR. */
export function killedCandidates(view: StoredCluster, partition: Partition): readonly Phrase[] {
  const stopped = partition.elr.filter((id) => view.node(id)?.process === 'stopped');
  if (stopped.length === 0 || hasActiveLeader(view, partition)) return [];
  const sentence = 'Note: {0}. After its restart it is not in the ELR, so a clean election waits for {1}.';
  return [...partition.isr, ...partition.elr]
    .filter((id) => view.node(id)?.process === 'killed')
    .map((id) => [sentence, nodeProblem(view, id)!, brokersPhrase(stopped)]);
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
    if (isNewLeader || unmeetableSizeLimit(view, each) !== undefined) return true;
    return each.isr.length < each.replicas.length || reassignmentOf(each) || !confirmsWrites(view, each);
  });
  for (const kind of kinds) {
    const partition = suspicious.find((each) => partitionFacts[kind](view, each).length > 0);
    if (!partition) continue;
    const stopsCoordinator = isInternalTopic(partition.topic) && (kind === 'no-leader' || kind === 'no-writes');
    const factsIn = (cluster: StoredCluster) => {
      const now = findPartition(cluster, partition);
      const facts = now ? partitionFacts[kind](cluster, now) : [];
      return stopsCoordinator && facts.length > 0
        ? [outageOf(partition.topic, partitionText(partition)), ...facts]
        : facts;
    };
    return [{ kind, subject: partitionText(partition), partition, factsIn }];
  }
  return [];
}

/** What stops groups or transactions. @param key a group's id or a transactional id. The default is any */
export function coordinatorSymptom(view: StoredCluster, name: string, key?: string): readonly Symptom[] {
  const topic = view.topic(name);
  const factsIn = (cluster: StoredCluster) => creationProblems(cluster, name);
  if (!topic) return present(view, { kind: 'no-internal-topic', subject: '', topic: name, factsIn });
  const all = view.partitions(topic);
  const partitions = key === undefined ? all : [all[coordinatorPartition(key, all.length)]!];
  return partitionSymptom(view, partitions, ['no-leader', 'no-writes']);
}

/** Empty if a controller is active. */
export function controllerSymptom(view: StoredCluster): readonly Symptom[] {
  const factsIn = (cluster: StoredCluster): readonly Phrase[] =>
    cluster.controller.isAvailable(cluster)
      ? []
      : [metadataOutage(cluster)[0]?.text ?? ['No controller is active, and only a controller can elect leaders.']];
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
  return present(view, { kind: 'unreachable', subject: `broker ${broker}`, broker, factsIn });
}

/** The worst symptom of the controller, of the users' partitions, of groups and of transactions. */
export function clusterSymptoms(view: StoredCluster): readonly Symptom[] {
  const deleting = view.topics().flatMap((each) => (each.deleting ? view.partitions(each) : []));
  const symptoms = [
    ...controllerSymptom(view),
    ...partitionSymptom(view, usablePartitions(view)),
    ...partitionSymptom(view, deleting, ['deletion']),
    ...coordinatorSymptom(view, offsetsTopic),
  ];
  const running = view.nodes().filter((node) => isBroker(node) && node.process === 'running');
  if (symptoms.length === 0) symptoms.push(...running.flatMap(({ id }) => brokerSymptom(view, id)).slice(0, 1));
  // Many clusters never use transactions.
  const needsTransactions = view.topic(transactionsTopic) || symptoms.length === 0;
  return [...symptoms, ...(needsTransactions ? coordinatorSymptom(view, transactionsTopic) : [])];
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
