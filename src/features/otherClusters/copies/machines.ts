import { groupBy } from '../../../base/protocol/perTopic';
import type { Knowledge } from '../../../sim/model/knowledge';
import { hostKind, listenersIn } from '../../../sim/model/listeners';
import type { SavedCluster } from './savedCluster';
import { propertiesByBroker } from './unprovedSettings';

// A copy has its own addresses. The original's tell which nodes share a machine, and which broker misleads its clients.

/** Kafka advertises the machine's own name for a listener without a host. */
const ownName = '';

type FactsOfMachines = Pick<
  Knowledge,
  | 'controllersBeside'
  | 'voterCountsBesideBrokers'
  | 'zooKeeperServerCount'
  | 'brokersSharingMachine'
  | 'misleadingAddresses'
>;

/** What the hosts in the brokers' settings show. */
export function factsOfMachines(cluster: SavedCluster): FactsOfMachines {
  const brokers = [...propertiesByBroker(cluster)].map(([id, properties]) => {
    const { bound, advertised, interBroker } = listenersIn(properties, properties['advertised.host.name'] ?? ownName);
    const hosts = [cluster.brokers.get(id)?.host ?? ownName, ...[...bound, ...advertised].map(({ host }) => host)];
    const replicationHost = advertised.find(({ name }) => name === interBroker)?.host ?? ownName;
    return { id, properties, advertised, replicationHost, hosts: hosts.filter(namesMachine) };
  });
  const addressesIn = (name: string) => brokers.flatMap(({ properties }) => properties[name]?.match(/[^,\s]+/g) ?? []);
  const hostOf = (address: string) => address.replace(/^\d+@|:\d+$|[[\]]/g, '');
  const runsBeside = (hosts: readonly string[], address: string) =>
    hosts.some((host) => isSameMachine(host, hostOf(address)));

  const voters = [...new Set(addressesIn('controller.quorum.voters'))];
  const controllersBeside = brokers
    .map(({ id, hosts }) => {
      const ids = voters.filter((voter) => runsBeside(hosts, voter)).map((voter) => Number.parseInt(voter, 10));
      return [id, [...new Set(ids)].filter((voterId) => !cluster.brokers.has(voterId))] as const;
    })
    .filter(([, ids]) => ids.length > 0);
  // A dynamic quorum lists addresses without ids. On the machine of a combined node, the controller is that node.
  const unnamed = [...new Set(addressesIn('controller.quorum.bootstrap.servers'))].filter(
    (address) =>
      !voters.some((voter) => hostOf(voter) === hostOf(address)) &&
      !brokers.some(
        ({ hosts, properties }) => properties['process.roles']?.includes('controller') && runsBeside(hosts, address),
      ),
  );
  const zooKeeperServers = [...new Set(addressesIn('zookeeper.connect').map(withoutChroot))];
  const separateVoters = voters.filter((voter) => !cluster.brokers.has(Number.parseInt(voter, 10)));
  const besideBrokers = [...separateVoters, ...unnamed, ...zooKeeperServers].flatMap((address) => {
    const broker = brokers.find(({ hosts }) => runsBeside(hosts, address));
    return broker ? [broker] : [];
  });
  const voterCountsBesideBrokers = [...groupBy(besideBrokers, ({ id }) => id).values()].map(({ length }) => length);

  const named = brokers.filter(({ replicationHost }) => namesMachine(replicationHost));
  const brokersSharingMachine = named
    .filter((own) => named.some((other) => other !== own && isSameMachine(own.replicationHost, other.replicationHost)))
    .map(({ id }) => id);

  const listeners = brokers.flatMap(({ id, advertised }) => advertised.map((listener) => ({ id, ...listener })));
  const misleads = (own: (typeof listeners)[number]) =>
    listeners.some((other) => {
      if (other.id === own.id || other.name !== own.name) return false;
      if (hostKind(own.host) === 'loopback' && hostKind(other.host) !== 'loopback') return true;
      return namesMachine(own.host) && own.host === other.host && own.port === other.port;
    });
  const misleadingAddresses = [...new Set(listeners.filter(misleads).map(({ id }) => id))];
  return {
    ...(controllersBeside.length > 0 && { controllersBeside: Object.fromEntries(controllersBeside) }),
    ...(voterCountsBesideBrokers.length > 0 && { voterCountsBesideBrokers }),
    ...(zooKeeperServers.length > 0 && { zooKeeperServerCount: zooKeeperServers.length }),
    ...(brokersSharingMachine.length > 0 && { brokersSharingMachine }),
    ...(misleadingAddresses.length > 0 && { misleadingAddresses }),
  };
}

const withoutChroot = (address: string): string => address.replace(/\/.*/, '');

/** Every machine is its own localhost. */
const namesMachine = (host: string): boolean => !['loopback', 'any'].includes(hostKind(host));

/** One file may have the full name of a machine, and another one only its first part. */
function isSameMachine(one: string, other: string): boolean {
  const [shorter = '', longer = ''] = [one, other]
    .map((host) => host.toLowerCase())
    .sort((a, b) => a.length - b.length);
  return shorter === longer || longer.startsWith(`${shorter}.`);
}
