import { brokerLocation } from '../model/listeners';
import { isController } from '../model/liveness';
import { allDirsOf } from '../model/logDirs';
import { controllerPort, freePort, isZooKeeperAt, listenerAt } from '../model/ports';
import type { ClusterView, Turn } from '../model/turn';
import { configCatalog } from '../profiles/configs/configCatalog';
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
  withoutVoters,
} from './newNodes';
import { type Refusal, refused, startNode } from './nodes';

/** Lines of a server.properties. */
type Lines = Readonly<Record<string, string>>;

const lastPort = 65_535;
const rolesName = 'process.roles';
const votersName = 'controller.quorum.voters';
/** Configurations with the address of the quorum or ZooKeeper. */
const quorumAddressConfigs = [votersName, 'controller.quorum.bootstrap.servers', 'zookeeper.connect'];

/**
 * Starts a new broker with the next id, on an empty formatted disk. Returns its id or the error.
 * @param lines of its server.properties, which override the release's lines
 */
export function addBroker(turn: Turn, lines: Lines): number | Refusal {
  const id = nextBrokerId(turn);
  const defaultPort = firstBrokerPort + id - 1;
  const port = freePort(turn, defaultPort > lastPort ? firstBrokerPort : defaultPort);
  const { profile } = turn;
  const directoryId = profile.metaProperties === 1 ? newDirectoryId(turn.chance, profile) : undefined;
  register(turn, { id, port }, { ...profile.serverProperties, ...lines }, directoryId);
  // The directory may be formatted for another node. The new broker has its own disk.
  if (storageProblem(turn, turn.node(id)!)) turn.emit({ type: 'LogDirsLostRecord', brokerId: id });
  return startNode(turn, turn.node(id)!) ?? id;
}

/**
 * Starts a new broker with the given server.properties, completed with the release's lines. With KRaft, kafka-storage
 * must have formatted its directories. Returns its id or the error, after which the caller must roll the turn back.
 * @param file the name of the file, for the suggested commands
 */
export function addBrokerFromProperties(
  turn: Turn,
  file: string,
  fileLines: ReadonlyMap<string, string>,
): number | Refusal {
  // For these, a missing line means Kafka's own default, because kafka-storage reads the same file.
  const {
    'log.dirs': _dirs,
    listeners: _listeners,
    'advertised.listeners': _,
    ...release
  } = turn.profile.serverProperties;
  const lines = { ...release, ...Object.fromEntries(fileLines) };
  const refusal = whyCannotJoin(turn, fileLines);
  if (refusal) return refused(`${file}: ${refusal.message}`);
  const id = idOf(fileLines)!;
  register(turn, { id, port: freePort(turn, firstBrokerPort) }, lines, undefined);
  const broker = turn.node(id)!;
  const texts = new Map(Object.entries(broker.properties));
  const invalid = checkServerProperties(configCatalog(turn.profile.id), texts);
  if (invalid) return refused(`${file}: ${invalid.message}`);
  const problem = storageProblem(turn, broker);
  if (!problem) return startNode(turn, broker) ?? id;
  const advice = problem.unformatted === 'none' ? 'Name another directory in log.dirs, then' : 'Format it';
  return refused(
    `broker ${id} cannot start: ${problem.message} ${advice}: ${formatCommand(turn, file, broker, problem)}`,
  );
}

function register(turn: Turn, place: IdAndPort, lines: Lines, directoryId: string | undefined): void {
  const nodeWithVoters = turn.nodes().find(({ properties }) => properties[votersName] !== undefined);
  const filledLines = fillPlaceholders(lines, place, nodeWithVoters?.properties[votersName] ?? '');
  // In a quorum that began as dynamic, no node's file lists the voters.
  const isDynamic = nodeWithVoters === undefined && filledLines[votersName] !== undefined;
  const properties = isDynamic
    ? withoutVoters(filledLines, turn.nodes().filter(isController).map(controllerPort))
    : filledLines;
  turn.emit({
    type: 'RegisterNodeRecord',
    ...place,
    role: 'broker',
    ...brokerLocation(properties, place.port),
    rack: properties['broker.rack'] ?? null,
    properties,
    ...(directoryId !== undefined && { directoryId }),
  });
}

/** Why a broker with this server.properties can't join this cluster, checked before the individual values. */
function whyCannotJoin(turn: Turn, fileLines: ReadonlyMap<string, string>): Refusal | undefined {
  const { [rolesName]: role, 'node.id': nodeIdLine } = turn.profile.serverProperties;
  const roles = fileLines.get(rolesName);
  if (roles !== undefined && role === undefined)
    return refused(`${rolesName}=${roles} is for KRaft, and this cluster has ZooKeeper`);
  if (roles !== undefined && roles.trim() !== role)
    return refused(`${rolesName}=${roles}, and what joins so is a broker. A controller: kafka-lab controller add`);
  const idName = nodeIdLine === undefined ? 'broker.id' : 'node.id';
  const id = idOf(fileLines);
  const freeIdLine = `${idName}=${nextBrokerId(turn)}`;
  if (id === undefined) return refused(`it needs an id of its own, such as ${freeIdLine}`);
  if (turn.node(id)) return refused(`id ${id} is taken. Free is ${freeIdLine}`);
  if (id >= firstControllerId && id < firstControllerId + maxControllers)
    return refused(`id ${id} is kept for controllers. Free is ${freeIdLine}`);
  const foreignConfig = quorumAddressConfigs.find(
    (name) => fileLines.has(name) && !pointsToCluster(turn, fileLines.get(name)!),
  );
  if (foreignConfig !== undefined)
    return refused(`${foreignConfig}=${fileLines.get(foreignConfig)} leads to another cluster`);
  const { port } = brokerLocation(Object.fromEntries(fileLines), freePort(turn, firstBrokerPort));
  const listeners = `listeners=PLAINTEXT://localhost:${freePort(turn, firstBrokerPort)}`;
  const listener = listenerAt(turn, port);
  if (listener !== undefined) return refused(`port ${port} is taken by ${listener}. Free is ${listeners}`);
  const dirs = allDirsOf({ properties: Object.fromEntries(fileLines) });
  for (const node of turn.nodes())
    for (const dir of allDirsOf(node))
      if (dirs.includes(dir))
        return refused(`${dir} is where node ${node.id} keeps its logs: name another in log.dirs`);
  return undefined;
}

function idOf(fileLines: ReadonlyMap<string, string>): number | undefined {
  const text = fileLines.get('node.id') ?? fileLines.get('broker.id') ?? '';
  return /^\d{1,9}$/.test(text) ? Number(text) : undefined;
}

function pointsToCluster(view: ClusterView, servers: string): boolean {
  const controllers = view.nodes().filter(isController).map(controllerPort);
  const ports = [...servers.matchAll(/:(\d+)/g)].map(([, port]) => Number(port));
  return ports.some((port) => controllers.includes(port) || isZooKeeperAt(view, port));
}
