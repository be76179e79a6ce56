import type { Knowledge } from '../../../sim/model/knowledge';
import { listenersIn, protocolOf } from '../../../sim/model/listeners';
import { listedVoterIds } from '../../../sim/model/liveness';
import { knownVoters } from './plan';
import type { SavedCluster } from './savedCluster';

// A copy has its own addresses and no security, and usually the ISRs prove that those of the original work. But a
// failure makes the cluster use connections that nothing has used so far.

type Properties = Readonly<Record<string, string>>;

/**
 * A broker uses these only as a follower or as ZooKeeper's controller, and a failure can give it either role
 * (ReplicaFetcherThread, ControllerChannelManager.addNewBroker). So all brokers must agree.
 */
const outgoingSettings: readonly string[] = [
  ...['inter.broker.listener.name', 'security.inter.broker.protocol', 'sasl.mechanism.inter.broker.protocol'],
  'control.plane.listener.name',
];

/** A broker that leads nothing gets no fetch and no write. So only a leader's values of these are proved. */
const incomingSettings: readonly string[] = [
  ...['max.connections.per.ip.overrides', 'sasl.enabled.mechanisms', 'ssl.client.auth'],
  ...['authorizer.class.name', 'principal.builder.class', 'allow.everyone.if.no.acl.found'],
];

/** Kafka has had this setting since 3.7, which also began to cap min.insync.replicas (Partition.effectiveMinIsr). */
const settingOfCappingReleases = 'telemetry.max.bytes';

/** What the brokers' settings leave in doubt, although the cluster is healthy. */
export function doubtsInSettings(
  cluster: SavedCluster,
): Pick<Knowledge, 'fewControllers' | 'unprovedAddresses' | 'mayLackMinIsrCap'> {
  const brokers = [...propertiesByBroker(cluster)];
  const [voters, leaders] = [knownVoters(cluster), provedLeaders(cluster)];
  const idsWhere = (matches: (properties: Properties, id: number) => boolean) =>
    brokers.filter(([id, properties]) => matches(properties, id)).map(([id]) => id);
  const fewControllers = idsWhere((properties) => voters !== undefined && namesTooFew(properties, voters));
  const unprovedAddresses = idsWhere((properties, id) => !leaders.has(id) && advertisesOtherPort(properties));
  const mayLackMinIsrCap = [...cluster.brokers.values()].some(
    ({ printedNames }) => printedNames && !printedNames.has(settingOfCappingReleases),
  );
  return {
    ...(fewControllers.length > 0 && { fewControllers }),
    ...(unprovedAddresses.length > 0 && { unprovedAddresses }),
    ...(mayLackMinIsrCap && { mayLackMinIsrCap }),
  };
}

/** The settings of listeners and security in which a broker differs from those whose connections are proved. */
export function differingSettings(cluster: SavedCluster): readonly string[] {
  const leaderIds = provedLeaders(cluster);
  const brokers = [...propertiesByBroker(cluster)];
  const [leaders, others] = [true, false].map((leads) => brokers.filter(([id]) => leaderIds.has(id) === leads));
  const outgoing = outgoingSettings.filter((name) => new Set(brokers.map(([, own]) => own[name])).size > 1);
  if (leaders!.length === 0) return outgoing;
  const differsIn = (valueOf: (properties: Properties) => string | undefined) =>
    others!.some(([, own]) => !leaders!.some(([, proved]) => valueOf(proved) === valueOf(own)));
  const listenerNames = (properties: Properties) =>
    listenersIn(properties)
      .advertised.map(({ name }) => `${name}:${protocolOf(properties, name)}`)
      .sort()
      .join();
  return [
    ...outgoing,
    ...incomingSettings.filter((name) => differsIn((properties) => properties[name])),
    ...(differsIn(listenerNames) ? ['advertised.listeners'] : []),
  ];
}

/** The values in effect, for the brokers whose settings are known. */
export function propertiesByBroker({ brokers, defaultConfigs }: SavedCluster): ReadonlyMap<number, Properties> {
  const known = new Map<number, Properties>();
  for (const [id, { staticConfigs, dynamicConfigs }] of [...brokers].sort(([one], [other]) => one - other)) {
    const lines = staticConfigs && [...staticConfigs, ...defaultConfigs, ...dynamicConfigs];
    if (lines) known.set(id, Object.fromEntries(lines.filter(([, value]) => value !== '')));
  }
  return known;
}

/** The brokers from which a follower in sync fetches. */
function provedLeaders({ topics }: SavedCluster): ReadonlySet<number> {
  const ids = new Set<number>();
  for (const { partitions } of topics.values()) {
    for (const { leader, isr } of partitions.values()) if (isr.length > 1) ids.add(leader);
  }
  return ids;
}

/** The rule of `brokersWithFewControllers`. The addresses of the real voters are unknown, so it counts addresses. */
function namesTooFew(properties: Properties, voters: readonly number[]): boolean {
  if (properties['process.roles'] !== 'broker') return false;
  const listedIds = listedVoterIds(properties);
  if (listedIds && !voters.every((id) => listedIds.includes(id))) return true;
  const addresses = new Set(properties['controller.quorum.bootstrap.servers']?.match(/[^,\s]+/g));
  return addresses.size > 0 && voters.length - addresses.size > voters.length / 2;
}

/** Whether the port that followers get differs from the one on which the broker listens. */
function advertisesOtherPort(properties: Properties): boolean {
  const { listeners, port = '9092', 'advertised.port': advertisedPort = port } = properties;
  if (listeners === undefined && properties['advertised.listeners'] === undefined) return advertisedPort !== port;
  const { bound, advertised, interBroker } = listenersIn(properties);
  const [own, told] = [bound, advertised].map((list) => list.find(({ name }) => name === interBroker)?.port);
  return own !== told;
}
