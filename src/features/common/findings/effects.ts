import { coordinatorPartition } from '../../../base/jvm/murmur2';
import { partitionText } from '../../../base/protocol/topicPartition';
import { countPhrase, firstNames, joinPhrases, type Phrase } from '../../../base/text/phrase';
import { unelectableVoters, voters } from '../../../sim/cluster/kraft/quorum';
import type { Partition } from '../../../sim/model/cluster';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { isLinked } from '../../../sim/model/linkedNodes';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { offsetsTopic, transactionsTopic } from '../../../sim/model/topicNames';
import { zooKeeperNotes } from '../../../sim/story/zooKeeperFailure';
import { explainCommand } from '../command/hints/suggestedCommand';
import { replicaObstacle } from '../obstacles/replicaObstacles';
import { storedGroups } from './groups';
import { creationProblems, impossibleTopics, internalTopics, storesState } from './internalTopics';
import { reassignmentOf } from './reassignments';
import { replacedBrokers } from './replacedBrokers';

/** What a problem of the cluster does to applications. `--format json` prints these fields. */
export interface Effect {
  readonly kind:
    | 'no-majority'
    | 'no-voter-list'
    | 'no-zookeeper'
    | 'no-commits'
    | 'no-transactions'
    | 'waiting-move'
    | 'changed-id';
  /** The voters that are missing, or the affected groups, transactional ids, partitions or broker. */
  readonly names: readonly string[];
  readonly text: Phrase;
}

const maxNamed = 5;

/** The first few names, and the number of the others. */
export function nameList(names: readonly string[]): Phrase {
  return firstNames(names, maxNamed);
}

/** The effects of all problems that the table of partitions does not show. */
export function clusterEffects(view: StoredCluster): readonly Effect[] {
  const internal = internalTopics.flatMap((name) => view.topic(name) ?? []);
  const moving = [...view.reassigningPartitions()].flat().slice(0, maxNamed);
  return [
    ...lostMajority(view),
    ...missingVoterLists(view),
    ...replacedBrokers(view).map(
      ({ old, text }): Effect => ({
        kind: 'changed-id',
        names: [String(old.id)],
        text: ["A broker's id has changed: {0}.", text],
      }),
    ),
    ...internalTopics.flatMap((topic) => creationEffects(view, topic)),
    ...internal.flatMap((topic) => coordinatorEffects(view, view.partitions(topic))),
    ...moving.flatMap((partition) => moveEffects(view, partition)),
  ];
}

/** An impossible topic has its own field in the overview. */
function creationEffects(view: StoredCluster, topic: string): readonly Effect[] {
  if (impossibleTopics(view).some((each) => each.topic === topic)) return [];
  const kind = topic === offsetsTopic ? 'no-commits' : 'no-transactions';
  return creationProblems(view, topic).map((text) => ({ kind, names: [], text }));
}

/** Empty if the partition does not move, or if its move needs only time. */
function moveEffects(view: StoredCluster, partition: Partition): readonly Effect[] {
  const name = partitionText(partition);
  const reasons = reassignmentOf(partition) && joinPhrases(moveObstacles(view, partition));
  return reasons
    ? [{ kind: 'waiting-move', names: [name], text: ['The reassignment of {0} waits: {1}.', name, reasons] }]
    : [];
}

/** Whether an effect is one of `metadataOutage`. */
export function stopsDecisions(kind: Effect['kind']): boolean {
  return kind === 'no-majority' || kind === 'no-voter-list' || kind === 'no-zookeeper';
}

/** Empty if the quorum or ZooKeeper can store decisions. */
export function metadataOutage(view: StoredCluster): readonly Effect[] {
  return [
    ...lostMajority(view),
    ...missingVoterLists(view),
    ...zooKeeperNotes(view).map((text): Effect => ({ kind: 'no-zookeeper', names: [], text })),
  ];
}

/** Empty if a majority of the voters can follow one of them, or if the cluster has no quorum. */
export function lostMajority(view: StoredCluster): readonly Effect[] {
  if (!view.controller.quorum.brokersUseKraft || view.controller.isAvailable(view) || knowledgeOf(view)) return [];
  const all = voters(view);
  const running = all.filter(({ process }) => process === 'running');
  const [largest = []] = running
    .map((leader) => running.filter(({ id }) => isLinked(view, id, leader.id)))
    .sort((one, other) => other.length - one.length);
  const needed = Math.floor(all.length / 2) + 1;
  if (all.length === 0 || largest.length >= needed) return [];
  const names = all.filter((voter) => !largest.includes(voter)).map(({ id }) => String(id));
  const states = all.flatMap((voter): Phrase[] => {
    const state = { running: '{0} is cut off', paused: '{0} is paused' } as const;
    return largest.includes(voter)
      ? []
      : [[state[voter.process as keyof typeof state] ?? '{0} is not running', ['node {0}', voter.id]]];
  });
  const text: Phrase = [
    'The quorum has no majority: it needs {0} of {1} voters, but {2}. No leader, ISR or topic can change.',
    needed,
    all.length,
    joinPhrases(states, '{0}, {1}')!,
  ];
  return [{ kind: 'no-majority', names, text }];
}

function missingVoterLists(view: StoredCluster): readonly Effect[] {
  const names = unelectableVoters(view).map(({ id }) => String(id));
  const text: Phrase = [
    'No controller can be elected, because these lack controller.quorum.voters: {0}. A static quorum needs it.',
    names.join(', '),
  ];
  return names.length > 0 ? [{ kind: 'no-voter-list', names, text }] : [];
}

/** What partitions of one topic do to the groups or transactions that they store. Empty for a user's topic. */
export function coordinatorEffects(view: StoredCluster, partitions: readonly Partition[]): readonly Effect[] {
  const topic = partitions[0]?.topic;
  if (topic !== offsetsTopic && topic !== transactionsTopic) return [];
  const blocked = partitions.filter((each) => !storesState(view, each));
  if (blocked.length === 0) return [];
  const numbers = new Set(blocked.map(({ partition }) => partition));
  // Another partition can have another leader, another cause and another fix than that of the first name.
  const withCommand = (text: Phrase, partition: number): Phrase =>
    partitions.length > 1 ? ['{0} See: {1}', text, explainCommand(partitionText({ topic, partition }))] : text;
  if (topic === offsetsTopic) {
    const groups = storedGroups(view).filter(({ partition }) => numbers.has(partition.partition));
    if (groups.length === 0) return [];
    const names = groups.map(({ group }) => group.id);
    const text: Phrase = ['Groups whose commits fail or wait: {0}.', nameList(names)];
    return [{ kind: 'no-commits', names, text: withCommand(text, groups[0]!.partition.partition) }];
  }
  const count = view.partitionCount(view.topic(topic)!);
  const names = view
    .transactions()
    .map(({ transactionalId }) => transactionalId)
    .filter((id) => numbers.has(coordinatorPartition(id, count)));
  const fact: Phrase = [
    'Transactions cannot start or end while their state cannot be written. That affects {0} of {1}.',
    countPhrase(blocked.length, 'partition'),
    topic,
  ];
  const text =
    names.length > 0
      ? withCommand(
          ['{0} Transactional ids there: {1}.', fact, nameList(names)],
          coordinatorPartition(names[0]!, count),
        )
      : withCommand(fact, blocked[0]!.partition);
  return [{ kind: 'no-transactions', names, text }];
}

/** Why a reassignment cannot end. Empty if it needs only time. */
export function moveObstacles(view: StoredCluster, partition: Partition): readonly Phrase[] {
  const { notInSync } = reassignmentOf(partition)!;
  if (notInSync.length > 0)
    return notInSync.map((id) => replicaObstacle(view, partition, id)?.text).filter((text) => text !== undefined);
  if (!view.controller.isAvailable(view)) return [['no controller is active that could end it']];
  // With KRaft, the change that brings the last replica into the ISR also ends the move.
  return [['its new replicas are in sync, but the controller looks again only after an ISR change or a restart']];
}
