import { partitionText } from '../../../../base/protocol/topicPartition';
import { type Partition, targetReplicas } from '../../../../sim/model/cluster';
import { servingBrokerIds } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { protectionOn, protections, weakens } from '../../../common/harm/protections';
import { sharedRackTest } from '../../../common/harm/sharedRack';

/** What keeps the records of one partition safe. */
interface Safeguards {
  readonly replicas: readonly number[];
  /** Two replicas are in one rack, although another rack with a serving broker has none. */
  readonly sharesRack: boolean;
  /** The values of `protections` on the first replica. */
  readonly settings: readonly string[];
}

export type AllSafeguards = ReadonlyMap<string, Safeguards>;

export function safeguardsIn(view: StoredCluster): AllSafeguards {
  const sharesRack = sharedRackTest(view, servingBrokerIds(view));
  const all = new Map<string, Safeguards>();
  for (const topic of view.topics().filter(({ deleting }) => !deleting)) {
    const byBroker = new Map<number, readonly string[]>();
    const safeguardsOf = (partition: Partition): Safeguards => {
      const replicas = targetReplicas(partition);
      const id = replicas[0]!;
      const settings = byBroker.get(id) ?? protections.map((name) => protectionOn(view, topic.name, id, name));
      byBroker.set(id, settings);
      return { replicas, sharesRack: sharesRack(replicas), settings };
    };
    for (const partition of view.partitions(topic)) all.set(partitionText(partition), safeguardsOf(partition));
  }
  return all;
}

/** The partitions that have fewer replicas, a weaker setting, or new replicas that share a rack. */
export function lessProtected(before: AllSafeguards, after: AllSafeguards): readonly string[] {
  const isWeaker = (old: Safeguards, now: Safeguards): boolean =>
    now.replicas.length < old.replicas.length ||
    (now.sharesRack && !old.sharesRack && now.replicas.some((id) => !old.replicas.includes(id))) ||
    protections.some((name, index) => weakens(name, old.settings[index]!, now.settings[index]!));
  return [...after].filter(([name, now]) => before.has(name) && isWeaker(before.get(name)!, now)).map(([name]) => name);
}
