import { firstNames, type Phrase } from '../../../../base/text/phrase';
import { effectiveConfigs } from '../../../../sim/cluster/configs/brokerConfigState';
import type { ConfigTexts } from '../../../../sim/cluster/configs/configValue';
import { topicDefaults } from '../../../../sim/cluster/configs/topicDefaults';
import { brokerConfigState, catalogOf } from '../../../../sim/cluster/nodeConfigs';
import { isBroker } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { ClusterView } from '../../../../sim/model/turn';
import type { Unknown } from './copyDoubts';

// A topic takes each setting that it lacks from the broker of the replica. A trial ends long before a shorter retention
// deletes records, or a larger record is refused. So any difference counts, also in a setting that we simulate.

/** A broker becomes a replica or the leader of a partition. */
export interface GainedRole {
  readonly topic: string;
  readonly broker: number;
  /** The leader before the failure or the plan. The topic has worked with its settings. */
  readonly earlierLeader: number;
}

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

/** One entry for each broker that gains a role in a topic for which it has other settings. */
export function differingSettingUnknowns(view: ClusterView, roles: Iterable<GainedRole>): readonly Unknown[] {
  const defaults = differingDefaults(view);
  if (!defaults) return [];
  const texts = new Map<number, Phrase>();
  const compared = new Set<string>();
  for (const { topic, broker, earlierLeader } of roles) {
    const key = `${topic} ${broker} ${earlierLeader}`;
    if (texts.has(broker) || compared.has(key)) continue;
    compared.add(key);
    const [own, proved, overrides] = [defaults.get(broker), defaults.get(earlierLeader), view.configs('topic', topic)];
    const differing = [...(own ?? [])]
      .filter(([name, value]) => proved && !overrides.has(name) && proved.get(name) !== value)
      .map(([name, value]) => `${name}=${value}`);
    if (differing.length === 0) continue;
    const fact: Phrase = [
      'Broker {0} can become the leader of {1}, and has other settings for it than broker {2}: {3}.',
      broker,
      topic,
      earlierLeader,
      firstNames(differing.sort(), maxNamedSettings),
    ];
    texts.set(broker, ['{0} {1}', fact, ['Make the brokers agree, or give the topic its own value.']]);
  }
  return [...texts.values()].map((text) => ({ fact: 'brokerSettings', text, commands: [] }));
}

/** Notes the leaders. The result finds `differingSettingUnknowns` for the brokers that were elected since. */
export function watchElections(view: StoredCluster): (later: StoredCluster) => readonly Unknown[] {
  if (!differingDefaults(view)) return () => [];
  const firstOffset = view.past.nextOffset();
  const earlier = new Map(
    view.topics().map((topic) => {
      const leaders = new Map(view.partitions(topic).map(({ partition, leader }) => [partition, leader]));
      return [topic.topicId, { topic: topic.name, leaders }];
    }),
  );
  function* elected(later: StoredCluster): Iterable<GainedRole> {
    for (const { record } of later.past.records({ firstOffset, type: 'PartitionChangeRecord' })) {
      if (record.type !== 'PartitionChangeRecord' || record.leader === undefined) continue;
      const known = earlier.get(record.topicId);
      const earlierLeader = known?.leaders.get(record.partitionId);
      if (known && earlierLeader !== undefined) yield { topic: known.topic, broker: record.leader, earlierLeader };
    }
  }
  return (later) => differingSettingUnknowns(later, elected(later));
}
