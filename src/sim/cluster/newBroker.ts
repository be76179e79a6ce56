import { configCatalog } from '../../base/profiles/configs/configCatalog';
import { settingIn } from '../../base/profiles/settingValues';
import { err, ok, type Result } from '../../base/result';
import { fixedCommand, type Message } from '../../base/text/phrase';
import { givenHostNames } from '../model/hostNames';
import { brokerLocation } from '../model/listeners';
import { hasProcess, isBroker, isController } from '../model/liveness';
import { allDirsOf } from '../model/logDirs';
import { isNodeId } from '../model/nodeIds';
import { withOldAddresses } from '../model/oldAddresses';
import { controllerPort, freePort, isZooKeeperPort, portsIn, processAtPort } from '../model/ports';
import type { ClusterView, Turn } from '../model/turn';
import { zooKeeperProcess } from '../model/zooKeeperState';
import { checkServerProperties } from './configs/checkServerProperties';
import { addNodeProblem, nextBrokerId } from './membership';
import { formatCommand, storageProblem } from './metaProperties';
import {
  fillPlaceholders,
  firstBrokerPort,
  type IdAndPort,
  newDirectoryId,
  withQuorumBootstrapServers,
} from './newNodes';
import { type Refusal, refused, startNode } from './nodes';
import { generatedIdRecord, nextGeneratedId, withAcceptedId } from './zookeeper/generatedIds';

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
export function addBroker(turn: Turn, settings: Properties): Result<number, Refusal> {
  const clusterProblem = addNodeProblem(turn);
  if (clusterProblem) return err(refused(clusterProblem));
  const id = nextBrokerId(turn);
  const defaultPort = firstBrokerPort + id - firstBrokerId(turn);
  const port = freePort(turn, defaultPort > maxPort || defaultPort < firstBrokerPort ? firstBrokerPort : defaultPort);
  const { profile } = turn;
  // Only version 1 of meta.properties (KRaft) has a directory id.
  const directoryId = profile.metaPropertiesVersion === 1 ? newDirectoryId(turn.random, profile) : undefined;
  const template = { ...profile.serverProperties, ...settings };
  const accepted = directoryId === undefined ? withAcceptedId(turn, id, template) : template;
  register(turn, { id, port }, accepted, directoryId);
  if (accepted['broker.id'] !== template['broker.id']) turn.emit(generatedIdRecord);
  // The same path may already be formatted for another node. LogDirsLostRecord then gives the new broker an empty disk
  // that is formatted for it.
  if (storageProblem(turn, turn.node(id)!)) turn.emit({ type: 'LogDirsLostRecord', brokerId: id });
  return start(turn, id);
}

function start(turn: Turn, id: number): Result<number, Refusal> {
  const refusal = startNode(turn, turn.node(id)!);
  return refusal ? err(refusal) : ok(id);
}

/** The id of the broker that the cluster had first. By default, the ports have the same gaps as the ids. */
function firstBrokerId(view: ClusterView): number {
  for (const { record } of view.history(['RegisterNodeRecord'])) {
    if (record.type === 'RegisterNodeRecord' && isBroker(record)) return record.id;
  }
  return 1;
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
): Result<number, Refusal> {
  // The broker must use the same directories and listeners as kafka-storage, which reads only the user's file. So these
  // three settings do not come from the default file.
  const {
    'log.dirs': _dirs,
    listeners: _listeners,
    'advertised.listeners': _,
    'broker.id': _id,
    ...defaults
  } = turn.profile.serverProperties;
  const clusterProblem = addNodeProblem(turn);
  if (clusterProblem) return err(refused(clusterProblem));
  const configuredId = idOf(fileProperties);
  const usesZooKeeper = defaults[rolesConfig] === undefined;
  const own = Object.fromEntries(fileProperties);
  const generatesId =
    usesZooKeeper &&
    (settingIn(own, 'broker.id') ?? -1) === -1 &&
    configuredId === undefined &&
    (settingIn(own, 'broker.id.generation.enable') ?? true);
  const id = generatesId ? nextGeneratedId(turn, own) : configuredId;
  const settings = { ...defaults, ...(usesZooKeeper && !generatesId && { 'broker.id': '{id}' }), ...own };
  if (id === undefined)
    return err(refused(['{0}: {1}', file, ['the broker needs its own id, such as {0}', freeIdSetting(turn)]]));
  const refusal = joinRefusal(turn, id, fileProperties);
  if (refusal) return err(refused(['{0}: {1}', file, refusal.message]));
  if (generatesId) turn.emit(generatedIdRecord);
  register(turn, { id, port: freePort(turn, firstBrokerPort) }, settings, /* directoryId */ undefined);
  const broker = turn.node(id)!;
  const texts = new Map(Object.entries(broker.properties));
  const invalid = checkServerProperties(configCatalog(turn.profile.id), texts);
  if (invalid) return err(refused(['{0}: {1}', file, invalid.message]));
  const problem = storageProblem(turn, broker);
  if (!problem) return start(turn, id);
  // 'none' means that a directory is already formatted for another node or cluster.
  const advice: Message = [
    problem.unformatted === 'none' ? 'Set another directory in log.dirs, then: {0}' : 'Format it: {0}',
    formatCommand(turn, file, broker, problem),
  ];
  return err(refused(['broker {0} cannot start: {1}', id, ['{0} {1}', problem.message, advice]]));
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
    ...brokerLocation(withOldAddresses(turn.profile, properties), idAndPort.port, givenHostNames(turn)),
    rack: settingIn(properties, 'broker.rack') ?? null,
    properties,
    ...(directoryId !== undefined && { directoryId }),
  });
}

/** Why a broker with this server.properties can't join this cluster, checked before the values are validated. */
function joinRefusal(turn: Turn, id: number, fileProperties: ReadonlyMap<string, string>): Refusal | undefined {
  const defaultRoles = turn.profile.serverProperties[rolesConfig];
  const roles = fileProperties.get(rolesConfig);
  if (roles !== undefined && defaultRoles === undefined)
    return refused(['{0}={1} is for KRaft, and this cluster has ZooKeeper', rolesConfig, roles]);
  if (roles !== undefined && roles.trim() !== defaultRoles)
    return refused([
      '{0}={1}, but a broker is expected. For a controller: {2}',
      rolesConfig,
      roles,
      fixedCommand`kafka-lab controller add`,
    ]);
  if (turn.node(id)) return refused(['id {0} is taken. Use {1}', id, freeIdSetting(turn)]);
  const foreignConfig = quorumAddressConfigs.find(
    (name) => fileProperties.has(name) && !pointsToCluster(turn, fileProperties.get(name)!),
  );
  if (foreignConfig !== undefined)
    return refused(['{0}={1} points to another cluster', foreignConfig, fileProperties.get(foreignConfig)!]);
  const addressSettings = withOldAddresses(turn.profile, Object.fromEntries(fileProperties));
  const { port } = brokerLocation(addressSettings, freePort(turn, firstBrokerPort), givenHostNames(turn));
  const listeners = `listeners=PLAINTEXT://localhost:${freePort(turn, firstBrokerPort)}`;
  // A stopped broker does not hold its port.
  const holders = turn.nodes().filter((node) => hasProcess(node) || isController(node));
  const portOwner = processAtPort(turn, port, holders);
  if (portOwner !== undefined) return refused(['port {0} is taken by {1}. Use {2}', port, portOwner, listeners]);
  const dirs = allDirsOf({ properties: Object.fromEntries(fileProperties) });
  for (const node of turn.nodes())
    for (const dir of allDirsOf(node))
      if (dirs.includes(dir))
        return refused(['{0} is where node {1} keeps its logs. Set another directory in log.dirs', dir, node.id]);
  return undefined;
}

function freeIdSetting(view: ClusterView): string {
  const name = view.profile.serverProperties['node.id'] === undefined ? 'broker.id' : 'node.id';
  return `${name}=${nextBrokerId(view)}`;
}

function idOf(fileProperties: ReadonlyMap<string, string>): number | undefined {
  const text = fileProperties.get('node.id') ?? fileProperties.get('broker.id') ?? '';
  return isNodeId(text) ? Number(text) : undefined;
}

function pointsToCluster(view: ClusterView, servers: string): boolean {
  const controllers = view.nodes().filter(isController).map(controllerPort);
  const hasZooKeeper = view.controller.znodes.isUp(view) || zooKeeperProcess(view) !== 'running';
  return portsIn(servers).some((port) => controllers.includes(port) || (hasZooKeeper && isZooKeeperPort(view, port)));
}
