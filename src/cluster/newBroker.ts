import { brokerLocation } from '../model/listeners';
import { isController } from '../model/liveness';
import { allDirsOf } from '../model/logDirs';
import { controllerPort, freePort, isZooKeeperAt, processAtPort } from '../model/ports';
import type { ClusterView, Turn } from '../model/turn';
import { configCatalog } from '../profiles/configs/configCatalog';
import type { Message } from '../text/phrase';
import { checkServerProperties } from './configs/checkServerProperties';
import { nextBrokerId } from './membership';
import { formatCommand, storageProblem } from './metaProperties';
import {
  fillPlaceholders,
  firstBrokerPort,
  firstControllerId,
  type IdAndPort,
  maxControllers,
  newDirectoryId,
  withQuorumBootstrapServers,
} from './newNodes';
import { type Refusal, refused, startNode } from './nodes';

type Properties = Readonly<Record<string, string>>;

const maxPort = 65_535;
const rolesConfig = 'process.roles';
const votersConfig = 'controller.quorum.voters';
/** Configurations with the address of the quorum or ZooKeeper. */
const quorumAddressConfigs = [votersConfig, 'controller.quorum.bootstrap.servers', 'zookeeper.connect'];

/**
 * Starts a new broker with the next id, on an empty formatted disk. Returns its id or the error.
 * @param settings additions to its server.properties, which override the release's default file
 */
export function addBroker(turn: Turn, settings: Properties): number | Refusal {
  const id = nextBrokerId(turn);
  const defaultPort = firstBrokerPort + id - 1;
  const port = freePort(turn, defaultPort > maxPort ? firstBrokerPort : defaultPort);
  const { profile } = turn;
  // Only version 1 of meta.properties (KRaft) has a directory id.
  const directoryId = profile.metaPropertiesVersion === 1 ? newDirectoryId(turn.random, profile) : undefined;
  register(turn, { id, port }, { ...profile.serverProperties, ...settings }, directoryId);
  // The same path may already be formatted for another node. LogDirsLostRecord then gives the new broker an empty disk
  // that is formatted for it.
  if (storageProblem(turn, turn.node(id)!)) turn.emit({ type: 'LogDirsLostRecord', brokerId: id });
  const startRefusal = startNode(turn, turn.node(id)!);
  return startRefusal ?? id;
}

/**
 * Starts a new broker from a user's server.properties. Most missing settings come from the release's default file. With
 * KRaft, kafka-storage must have formatted the broker's directories. Returns the broker's id or the error. After an
 * error the caller must roll the turn back.
 * @param file the name of the file, for the suggested commands
 */
export function addBrokerFromProperties(
  turn: Turn,
  file: string,
  fileProperties: ReadonlyMap<string, string>,
): number | Refusal {
  // The broker must use the same directories and listeners as kafka-storage, which reads only the user's file. So these
  // three settings do not come from the default file.
  const {
    'log.dirs': _dirs,
    listeners: _listeners,
    'advertised.listeners': _,
    ...defaults
  } = turn.profile.serverProperties;
  const settings = { ...defaults, ...Object.fromEntries(fileProperties) };
  const refusal = joinRefusal(turn, fileProperties);
  if (refusal) return refused(['{0}: {1}', file, refusal.message]);
  const id = idOf(fileProperties)!;
  register(turn, { id, port: freePort(turn, firstBrokerPort) }, settings, /* directoryId */ undefined);
  const broker = turn.node(id)!;
  const texts = new Map(Object.entries(broker.properties));
  const invalid = checkServerProperties(configCatalog(turn.profile.id), texts);
  if (invalid) return refused(['{0}: {1}', file, invalid.message]);
  const problem = storageProblem(turn, broker);
  if (!problem) return startNode(turn, broker) ?? id;
  // 'none' means that a directory is already formatted for another node or cluster.
  const advice: Message = [
    problem.unformatted === 'none' ? 'Set another directory in log.dirs, then: {0}' : 'Format it: {0}',
    formatCommand(turn, file, broker, problem),
  ];
  return refused(['broker {0} cannot start: {1}', id, ['{0} {1}', problem.message, advice]]);
}

function register(turn: Turn, idAndPort: IdAndPort, settings: Properties, directoryId: string | undefined): void {
  const nodeWithVoters = turn.nodes().find(({ properties }) => properties[votersConfig] !== undefined);
  const filledSettings = fillPlaceholders(settings, idAndPort, nodeWithVoters?.properties[votersConfig] ?? '');
  // In a quorum that began as dynamic, no node's file lists the voters.
  const isDynamic = nodeWithVoters === undefined && filledSettings[votersConfig] !== undefined;
  const properties = isDynamic
    ? withQuorumBootstrapServers(filledSettings, turn.nodes().filter(isController).map(controllerPort))
    : filledSettings;
  turn.emit({
    type: 'RegisterNodeRecord',
    ...idAndPort,
    role: 'broker',
    ...brokerLocation(properties, idAndPort.port),
    rack: properties['broker.rack'] ?? null,
    properties,
    ...(directoryId !== undefined && { directoryId }),
  });
}

/** Why a broker with this server.properties can't join this cluster, checked before the values are validated. */
function joinRefusal(turn: Turn, fileProperties: ReadonlyMap<string, string>): Refusal | undefined {
  const { [rolesConfig]: defaultRoles, 'node.id': defaultNodeId } = turn.profile.serverProperties;
  const roles = fileProperties.get(rolesConfig);
  if (roles !== undefined && defaultRoles === undefined)
    return refused(['{0}={1} is for KRaft, and this cluster has ZooKeeper', rolesConfig, roles]);
  if (roles !== undefined && roles.trim() !== defaultRoles)
    return refused([
      '{0}={1}, but a broker is expected. For a controller: kafka-lab controller add',
      rolesConfig,
      roles,
    ]);
  const idName = defaultNodeId === undefined ? 'broker.id' : 'node.id';
  const id = idOf(fileProperties);
  const freeIdSetting = `${idName}=${nextBrokerId(turn)}`;
  if (id === undefined) return refused(['the broker needs its own id, such as {0}', freeIdSetting]);
  if (turn.node(id)) return refused(['id {0} is taken. Use {1}', id, freeIdSetting]);
  if (id >= firstControllerId && id < firstControllerId + maxControllers)
    return refused(['id {0} is reserved for controllers. Use {1}', id, freeIdSetting]);
  const foreignConfig = quorumAddressConfigs.find(
    (name) => fileProperties.has(name) && !pointsToCluster(turn, fileProperties.get(name)!),
  );
  if (foreignConfig !== undefined)
    return refused(['{0}={1} points to another cluster', foreignConfig, fileProperties.get(foreignConfig)!]);
  const { port } = brokerLocation(Object.fromEntries(fileProperties), freePort(turn, firstBrokerPort));
  const listeners = `listeners=PLAINTEXT://localhost:${freePort(turn, firstBrokerPort)}`;
  const portOwner = processAtPort(turn, port);
  if (portOwner !== undefined) return refused(['port {0} is taken by {1}. Use {2}', port, portOwner, listeners]);
  const dirs = allDirsOf({ properties: Object.fromEntries(fileProperties) });
  for (const node of turn.nodes())
    for (const dir of allDirsOf(node))
      if (dirs.includes(dir))
        return refused(['{0} is where node {1} keeps its logs. Set another directory in log.dirs', dir, node.id]);
  return undefined;
}

function idOf(fileProperties: ReadonlyMap<string, string>): number | undefined {
  const text = fileProperties.get('node.id') ?? fileProperties.get('broker.id') ?? '';
  return /^\d{1,9}$/.test(text) ? Number(text) : undefined;
}

function pointsToCluster(view: ClusterView, servers: string): boolean {
  const controllers = view.nodes().filter(isController).map(controllerPort);
  const ports = [...servers.matchAll(/:(\d+)/g)].map(([, port]) => Number(port));
  return ports.some((port) => controllers.includes(port) || isZooKeeperAt(view, port));
}
