import { homeOfBroker } from '../model/listeners';
import { isController } from '../model/liveness';
import { allDirsOf } from '../model/logDirs';
import { controllerPort, freePort, isZooKeeperAt, listenerAt } from '../model/ports';
import type { ClusterView, Turn } from '../model/turn';
import { configCatalog } from '../profiles/configs/configCatalog';
import { checkServerProperties } from './configs/checkServerProperties';
import { nextBrokerId } from './membership';
import { formatCommand, storageProblem } from './metaProperties';
import {
  filled,
  firstBrokerPort,
  firstControllerId,
  mostControllers,
  newDirectoryId,
  type Place,
  withoutVoters,
} from './newNodes';
import { type Refusal, refused, startNode } from './nodes';

/** Lines of a server.properties. */
type Lines = Readonly<Record<string, string>>;

const lastPort = 65_535;
const rolesName = 'process.roles';
const votersName = 'controller.quorum.voters';
/** Configurations with the address of the quorum or ZooKeeper. */
const leadingConfigs = [votersName, 'controller.quorum.bootstrap.servers', 'zookeeper.connect'];

/**
 * Starts a new broker with the next id, on an empty formatted disk. Returns its id or the error.
 * @param lines of its server.properties, which override the release's lines
 */
export function addBroker(turn: Turn, lines: Lines): number | Refusal {
  const id = nextBrokerId(turn);
  const usual = firstBrokerPort + id - 1;
  const port = freePort(turn, usual > lastPort ? firstBrokerPort : usual);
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
export function addBrokerOf(turn: Turn, file: string, given: ReadonlyMap<string, string>): number | Refusal {
  // For these, a missing line means Kafka's own default, because kafka-storage reads the same file.
  const {
    'log.dirs': _dirs,
    listeners: _listeners,
    'advertised.listeners': _,
    ...release
  } = turn.profile.serverProperties;
  const lines = { ...release, ...Object.fromEntries(given) };
  const refusal = whyNotHere(turn, given);
  if (refusal) return refused(`${file}: ${refusal.message}`);
  const id = idOf(given)!;
  register(turn, { id, port: freePort(turn, firstBrokerPort) }, lines, undefined);
  const broker = turn.node(id)!;
  const texts = new Map(Object.entries(broker.properties));
  const invalid = checkServerProperties(configCatalog(turn.profile.id), texts);
  if (invalid) return refused(`${file}: ${invalid.message}`);
  const wrong = storageProblem(turn, broker);
  if (!wrong) return startNode(turn, broker) ?? id;
  const way = wrong.unformatted === 'none' ? 'Name another directory in log.dirs, then' : 'Format it';
  return refused(`broker ${id} cannot start: ${wrong.message} ${way}: ${formatCommand(turn, file, broker, wrong)}`);
}

function register(turn: Turn, place: Place, lines: Lines, directoryId: string | undefined): void {
  const voters = turn.nodes().find(({ properties }) => properties[votersName] !== undefined);
  const named = filled(lines, place, voters?.properties[votersName] ?? '');
  // In a quorum that began as dynamic, no node's file names the voters.
  const isDynamic = voters === undefined && named[votersName] !== undefined;
  const properties = isDynamic ? withoutVoters(named, turn.nodes().filter(isController).map(controllerPort)) : named;
  turn.emit({
    type: 'RegisterNodeRecord',
    ...place,
    role: 'broker',
    ...homeOfBroker(properties, place.port),
    rack: properties['broker.rack'] ?? null,
    properties,
    ...(directoryId !== undefined && { directoryId }),
  });
}

/** Why a broker with this server.properties can't join this cluster, before any check of the single values. */
function whyNotHere(turn: Turn, given: ReadonlyMap<string, string>): Refusal | undefined {
  const { [rolesName]: role, 'node.id': hasNodeId } = turn.profile.serverProperties;
  const roles = given.get(rolesName);
  if (roles !== undefined && role === undefined)
    return refused(`${rolesName}=${roles} is for KRaft, and this cluster has ZooKeeper`);
  if (roles !== undefined && roles.trim() !== role)
    return refused(`${rolesName}=${roles}, and what joins so is a broker. A controller: kafka-lab controller add`);
  const idName = hasNodeId === undefined ? 'broker.id' : 'node.id';
  const id = idOf(given);
  const free = `${idName}=${nextBrokerId(turn)}`;
  if (id === undefined) return refused(`it needs an id of its own, such as ${free}`);
  if (turn.node(id)) return refused(`id ${id} is taken. Free is ${free}`);
  if (id >= firstControllerId && id < firstControllerId + mostControllers)
    return refused(`id ${id} is kept for controllers. Free is ${free}`);
  const elsewhere = leadingConfigs.find((name) => given.has(name) && !leadsHere(turn, given.get(name)!));
  if (elsewhere !== undefined) return refused(`${elsewhere}=${given.get(elsewhere)} leads to another cluster`);
  const { port } = homeOfBroker(Object.fromEntries(given), freePort(turn, firstBrokerPort));
  const listeners = `listeners=PLAINTEXT://localhost:${freePort(turn, firstBrokerPort)}`;
  const listener = listenerAt(turn, port);
  if (listener !== undefined) return refused(`port ${port} is taken by ${listener}. Free is ${listeners}`);
  const dirs = allDirsOf({ properties: Object.fromEntries(given) });
  for (const node of turn.nodes())
    for (const dir of allDirsOf(node))
      if (dirs.includes(dir))
        return refused(`${dir} is where node ${node.id} keeps its logs: name another in log.dirs`);
  return undefined;
}

function idOf(given: ReadonlyMap<string, string>): number | undefined {
  const text = given.get('node.id') ?? given.get('broker.id') ?? '';
  return /^\d{1,9}$/.test(text) ? Number(text) : undefined;
}

function leadsHere(view: ClusterView, servers: string): boolean {
  const controllers = view.nodes().filter(isController).map(controllerPort);
  const ports = [...servers.matchAll(/:(\d+)/g)].map(([, port]) => Number(port));
  return ports.some((port) => controllers.includes(port) || isZooKeeperAt(view, port));
}
