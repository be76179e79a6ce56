import { firstNames, type Phrase } from '../../../../base/text/phrase';
import { effectiveConfigs } from '../../../../sim/cluster/configs/brokerConfigState';
import type { ConfigTexts } from '../../../../sim/cluster/configs/configValue';
import { topicDefaults } from '../../../../sim/cluster/configs/topicDefaults';
import { brokerConfigState, catalogOf } from '../../../../sim/cluster/nodeConfigs';
import type { Partition } from '../../../../sim/model/cluster';
import { isBroker } from '../../../../sim/model/liveness';
import type { ClusterView } from '../../../../sim/model/turn';
import type { Doubt } from './doubts';

// A topic takes each setting that it lacks from the broker of the replica, and failures can make any replica the
// leader. The search ends long before a shorter retention deletes records, or a larger record is refused. So any
// difference counts, also in a setting that we simulate.

const maxNamedSettings = 5;

/** For each broker, the settings that it gives to a topic without its own. Undefined if all brokers agree. */
function differingDefaults(view: ClusterView): ReadonlyMap<number, ConfigTexts> | undefined {
  const defaults = view
    .nodes()
    .filter(isBroker)
    .map((node) => [node.id, topicDefaults(catalogOf(view), effectiveConfigs(brokerConfigState(view, node)))] as const);
  const variants = new Set(defaults.map(([, values]) => JSON.stringify([...values])));
  return variants.size > 1 ? new Map(defaults) : undefined;
}

/** One doubt for each broker that has other settings for a partition than its leader. */
export function doubtsAboutLeaders(view: ClusterView, partitions: Iterable<Partition>): readonly Doubt[] {
  const defaults = differingDefaults(view);
  if (!defaults) return [];
  const doubts = new Map<number, Doubt>();
  const compared = new Set<string>();
  for (const { topic, replicas, leader } of partitions) {
    for (const broker of replicas) {
      const key = `${topic} ${broker} ${leader}`;
      if (doubts.has(broker) || compared.has(key)) continue;
      compared.add(key);
      const [own, ofLeader, overrides] = [defaults.get(broker), defaults.get(leader), view.configs('topic', topic)];
      const differing = [...(own ?? [])]
        .filter(([name, value]) => ofLeader && !overrides.has(name) && ofLeader.get(name) !== value)
        .map(([name, value]) => `${name}=${value}`);
      if (differing.length === 0) continue;
      const fact: Phrase = [
        'Broker {0} can become the leader of {1}, and has other settings for it than broker {2}: {3}.',
        broker,
        topic,
        leader,
        firstNames(differing.sort(), maxNamedSettings),
      ];
      doubts.set(broker, { text: ['{0} {1}', fact, ['Make the brokers agree, or give the topic its own value.']] });
    }
  }
  return [...doubts.values()];
}
