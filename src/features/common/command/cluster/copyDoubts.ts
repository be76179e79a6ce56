import { partitionText } from '../../../../base/protocol/topicPartition';
import type { Phrase } from '../../../../base/text/phrase';
import { minInsyncReplicas } from '../../../../sim/model/effectiveConfig';
import { knowledgeOf } from '../../../../sim/model/knowledge';
import { isController } from '../../../../sim/model/liveness';
import { isIsrTooSmall } from '../../../../sim/model/partitionHealth';
import type { ClusterView } from '../../../../sim/model/turn';
import { fewControllersText } from '../../../../sim/story/knowledgeText';

/** What no verdict on a real cluster covers. */
export const uncheckedOnCopyText: Phrase = [
  'Not checked: load, network, hardware, logins, clients, changes since the import.',
];

export interface SettingUnknown {
  readonly fact: 'controllerAddresses' | 'brokerAddresses' | 'release';
  readonly text: Phrase;
  /** No command could end the doubt. */
  readonly commands: readonly [];
}

/** The brokers that an action concerns. */
export interface Concerned {
  /** It may stop this node. */
  readonly mayStop: (id: number) => boolean;
  /** It may leave this broker as a leader. */
  readonly mayLead: (id: number) => boolean;
}

/** What the settings of a real cluster leave in doubt, and the simulation of its copy cannot show. */
export function settingUnknowns(view: ClusterView, { mayStop, mayLead }: Concerned): readonly SettingUnknown[] {
  const {
    fewControllers = [],
    unprovedAddresses = [],
    misleadingAddresses = [],
    mayLackMinIsrCap,
  } = knowledgeOf(view) ?? {};
  const unknowns: SettingUnknown[] = [];
  const add = (fact: SettingUnknown['fact'], text: Phrase) => unknowns.push({ fact, text, commands: [] });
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
