import type { Phrase } from '../../../base/text/phrase';
import { configuredId } from '../../../sim/cluster/configs/checkNodeFile';
import type { ClusterNode } from '../../../sim/model/cluster';
import { containerOfNode } from '../../../sim/model/containers';
import { hasProcess, isBroker } from '../../../sim/model/liveness';
import type { ClusterView } from '../../../sim/model/turn';

/** A broker whose place another one has taken, with another id. */
export interface ReplacedBroker {
  readonly old: ClusterNode;
  readonly successor: ClusterNode;
  /** The settings that give the successor the old id. */
  readonly settings: Readonly<Record<string, string>>;
  readonly text: Phrase;
  readonly advice: Phrase;
}

/** A successor has started later at the same port. It is on the same computer, or has replaced the old container. */
export function replacedBrokers(view: ClusterView): readonly ReplacedBroker[] {
  const brokers = view.nodes().filter(isBroker);
  const taken = new Set<ClusterNode>();
  return brokers.flatMap((old): ReplacedBroker[] => {
    if (hasProcess(old) || containerOfNode(view, old.id)) return [];
    const likeness = ({ properties }: ClusterNode) =>
      Object.keys(properties).filter((name) => properties[name] === old.properties[name]).length;
    const [successor] = brokers
      .filter((each) => hasProcess(each) && each.port === old.port && each.processSinceMs >= old.processSinceMs)
      .filter((each) => !taken.has(each) && (containerOfNode(view, each.id) || each.container === old.container))
      .sort((one, other) => likeness(other) - likeness(one));
    const [hosted = []] = successor ? view.partitionsOnBroker(old.id) : [];
    if (!successor || hosted.length === 0) return [];
    taken.add(successor);
    const setting = 'node.id' in successor.properties ? 'node.id' : 'broker.id';
    // Kafka accepts a broker.id only up to reserved.broker.max.id. ZooKeeper generates the ids above it.
    const isGenerated = configuredId(old.properties) < 0;
    const settings = { [setting]: String(old.id), ...(isGenerated && { 'reserved.broker.max.id': String(old.id) }) };
    const text: Phrase = [
      'broker {0} came back with the new id {1}, but its partitions belong to the old id',
      old.id,
      successor.id,
    ];
    const lines = Object.entries(settings).map((entry) => entry.join('='));
    return [{ old, successor, settings, text, advice: ['Give the broker its old id again: {0}', lines.join(', ')] }];
  });
}
