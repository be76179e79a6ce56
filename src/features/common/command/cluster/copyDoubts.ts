import { partitionText } from '../../../../base/protocol/topicPartition';
import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { minInsyncReplicas } from '../../../../sim/model/effectiveConfig';
import { type FactKind, knowledgeOf } from '../../../../sim/model/knowledge';
import { isController } from '../../../../sim/model/liveness';
import { isIsrTooSmall } from '../../../../sim/model/partitionHealth';
import type { ClusterView } from '../../../../sim/model/turn';
import { commandsThatPrint, fewControllersText } from '../../../../sim/story/knowledgeText';

/** What no verdict on a real cluster covers. */
export const uncheckedOnCopyText: Phrase = [
  'Not checked: load, network, hardware, logins, clients, changes since the import.',
];

/** Something that a verdict depends on, and that a rehearsal or `tolerance` does not know. */
export interface Unknown {
  readonly fact:
    | FactKind
    | 'absentBrokers'
    | 'laggingBrokers'
    | 'quorumLag'
    | 'controllerAddresses'
    | 'brokerAddresses'
    | 'brokerSettings'
    | 'controllerMachines'
    | 'oldMetadata'
    | 'movingPartitions'
    | 'earlierRelease'
    | 'droppedSettings'
    | 'freeSpace'
    | 'hiddenCopy'
    | 'writeRate';
  readonly text: Phrase;
  /** The commands that print the fact on the real cluster. */
  readonly commands: readonly string[];
}

/**
 * The facts that every verdict depends on. The last active controller answers the other tools even after it has lost
 * its majority, so only `quorum` shows that leaders can be elected.
 */
export const basicFacts: readonly FactKind[] = [
  'wholeSource',
  'topics',
  'brokers',
  'settings',
  'minIsr',
  'reassignments',
  'quorum',
];

/** The brokers that an action concerns. */
export interface Concerned {
  /** It may stop this node. */
  readonly mayStop: (id: number) => boolean;
  /** It may leave this broker as a leader. */
  readonly mayLead: (id: number) => boolean;
}

/** What the settings of a real cluster leave in doubt, and the simulation of its copy cannot show. */
export function settingUnknowns(view: ClusterView, { mayStop, mayLead }: Concerned): readonly Unknown[] {
  const {
    fewControllers = [],
    unprovedAddresses = [],
    misleadingAddresses = [],
    mayLackMinIsrCap,
  } = knowledgeOf(view) ?? {};
  const unknowns: Unknown[] = [];
  const add = (fact: Unknown['fact'], text: Phrase) => unknowns.push({ fact, text, commands: [] });
  if (fewControllers.length > 0 && view.nodes().some((node) => isController(node) && mayStop(node.id)))
    add('controllerAddresses', fewControllersText(fewControllers));
  const unproved = unprovedAddresses.filter(mayLead);
  if (unproved.length > 0)
    add('brokerAddresses', [
      'No follower fetches from these brokers, and they advertise another port than they listen on: {0}',
      unproved.join(', '),
    ]);
  const misleading = misleadingAddresses.filter(mayLead);
  if (misleading.length > 0)
    add('brokerAddresses', [
      'These brokers advertise localhost among real names, or the address of another broker: {0}',
      misleading.join(', '),
    ]);
  const partition = mayLackMinIsrCap && view.profile.strictMinIsr && partitionBelowMinimum(view);
  if (partition)
    add('release', [
      '{0} has fewer replicas than min.insync.replicas. Before Kafka 3.7, it refuses writes with acks=all.',
      partition,
    ]);
  return unknowns;
}

function partitionBelowMinimum(view: ClusterView): string | undefined {
  for (const topic of view.topics()) {
    for (const partition of view.partitions(topic))
      if (isIsrTooSmall(partition.replicas, minInsyncReplicas(view, topic.name, partition.leader)))
        return partitionText(partition);
  }
  return undefined;
}

/** @param ids the nodes that lagged in the real cluster's metadata log */
export function laggingNodeUnknowns(ids: readonly number[]): readonly Unknown[] {
  if (ids.length === 0) return [];
  const text: Phrase = [
    'These nodes lag behind the KRaft leader, or have stopped fetching: {0}. They may fail to vote or drop out.',
    ids.join(', '),
  ];
  return [{ fact: 'quorumLag', text, commands: commandsThatPrint('quorum') }];
}

/** The reassignments of the real cluster, if they have finished in the simulation. */
export function finishedMoveUnknowns(view: ClusterView): readonly Unknown[] {
  const count = knowledgeOf(view)?.movingPartitions ?? 0;
  if (count === 0 || [...view.reassigningPartitions()].flat().length >= count) return [];
  const text: Phrase = [
    'The real cluster was reassigning {0}. It is unknown whether that has finished.',
    countPhrase(count, 'partition'),
  ];
  return [{ fact: 'movingPartitions', text, commands: commandsThatPrint('reassignments') }];
}
