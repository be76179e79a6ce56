import type { Knowledge } from '../../../sim/model/knowledge';
import { hostKind, listenersIn } from '../../../sim/model/listeners';
import { configuredVoterAddresses } from './plan';
import type { SavedBroker, SavedCluster } from './savedCluster';

// A copy has its own addresses. Only those of the original tell which controllers fail together with a broker's rack.

/** Kafka advertises the machine's own name for a listener without a host. */
const ownName = '';

/** The separate controllers whose host in controller.quorum.voters is that of a broker. */
export function controllersBesideBrokers(cluster: SavedCluster): Pick<Knowledge, 'controllersBeside'> {
  const separate = configuredVoterAddresses(cluster).filter(({ id }) => !cluster.brokers.has(id));
  const entries = [...cluster.brokers]
    .map(([brokerId, broker]) => {
      const hosts = hostsOf(broker);
      const beside = separate.filter((voter) => hosts.some((host) => isSameMachine(host, voter.host)));
      return [brokerId, beside.map(({ id }) => id)] as const;
    })
    .filter(([, ids]) => ids.length > 0);
  return entries.length > 0 ? { controllersBeside: Object.fromEntries(entries) } : {};
}

/** The names of a broker's machine. Every machine is its own localhost, so that is none. */
function hostsOf({ host = ownName, staticConfigs = new Map(), dynamicConfigs }: SavedBroker): readonly string[] {
  const lines = [...staticConfigs, ...dynamicConfigs].filter(([, value]) => value !== '');
  const { bound, advertised } = listenersIn(Object.fromEntries(lines), ownName);
  const hosts = [host, ...[...bound, ...advertised].map((listener) => listener.host)];
  return hosts.filter((each) => !['loopback', 'any'].includes(hostKind(each)));
}

/** One file may have the full name of a machine, and another one only its first part. */
function isSameMachine(one: string, other: string): boolean {
  const [shorter = '', longer = ''] = [one, other]
    .map((host) => host.toLowerCase())
    .sort((a, b) => a.length - b.length);
  return shorter === longer || longer.startsWith(`${shorter}.`);
}
