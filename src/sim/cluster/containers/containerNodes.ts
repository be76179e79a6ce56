import { hasOldEffect } from '../../../base/oldEffects';
import { settingIn } from '../../../base/profiles/settingValues';
import { type Message, verbatim } from '../../../base/text/phrase';
import type { ClusterNode } from '../../model/cluster';
import { containerNetworkOf } from '../../model/containerNetwork';
import {
  type Container,
  type ContainerExit,
  type ContainerSpec,
  isUp,
  type KafkaProgram,
  projectOf,
} from '../../model/containers';
import { controllerListener, externalListener, listenersIn } from '../../model/listeners';
import { isController, listedVoterIds } from '../../model/liveness';
import { metadataDirOf } from '../../model/logDirs';
import { withOldAddresses } from '../../model/oldAddresses';
import type { NodeDescription } from '../../model/storage';
import type { ClusterView, Turn } from '../../model/turn';
import { checkNodeFile, configuredId, listedVoters, roleIn } from '../configs/checkNodeFile';
import { blamedSettings } from '../configs/configFailure';
import { ownerProblem } from '../metaProperties';
import { fillPlaceholders, firstBrokerPort, firstControllerPort, newDirectoryId } from '../newNodes';
import { catalogOf } from '../nodeConfigs';
import { startNode } from '../nodes';
import { isAwaited } from '../servers/firstQuorum';
import { storeFailedStart } from '../zookeeper/dataLoss';
import { generatedIdRecord, nextGeneratedId } from '../zookeeper/generatedIds';
import { type ContainerProblem, connectionProblem } from './connectionProblems';
import { earlierClusterProblem } from './earlierCluster';
import { updateContainer } from './storedProject';
import { clusterMetadataDir, dataDirsOf, loseLogs, sharedDirs } from './volumes';

/** Starts Kafka in a container. The node is new or stopped. Returns why the process exits, if it does. */
export function startKafkaIn(turn: Turn, container: Container, program: KafkaProgram): ContainerExit | undefined {
  const problem = settingsProblem(turn, program) ?? startValidNode(turn, container, program);
  if (!problem) return undefined;
  const { message: reason, setting } = problem;
  return { code: 1, reason, setting, line: program.origins[setting ?? '']?.line ?? container.line };
}

function settingsProblem(view: ClusterView, { properties, origins }: KafkaProgram): ContainerProblem | undefined {
  const invalid = checkNodeFile(catalogOf(view), properties);
  if (invalid) {
    const setting = blamedSettings(invalid).find((name) => Object.hasOwn(origins, name));
    return { message: verbatim(invalid.message), ...(setting !== undefined && { setting }) };
  }
  const isSameMode = usesKraft(properties) === usesKraft(view.profile.serverProperties);
  return isSameMode ? undefined : { message: otherClusterMessage };
}

const usesKraft = (properties: ClusterNode['properties']): boolean => metadataDirOf({ properties }) !== undefined;

const otherClusterMessage: Message = ['it belongs to a second cluster, and kafka-lab simulates only one'];

function startValidNode(turn: Turn, container: Container, program: KafkaProgram): ContainerProblem | undefined {
  const description = nodeIn(turn, container, program);
  const conflict = identityProblem(turn, container, description);
  if (conflict) return conflict;
  const twin = twinOf(turn, container, description.id);
  configureNode(turn, container, description);
  const node = turn.node(description.id)!;
  const problem: ContainerProblem | undefined =
    clusterIdProblem(turn, program) ??
    connectionProblem(turn, containerNetworkOf(turn)!, node) ??
    earlierClusterProblem(turn, node) ??
    startInPlaceOf(turn, twin, container, node);
  if (problem?.failure) storeFailedStart(turn, { nodeId: node.id, ...problem.failure });
  // After a failed start, the node's logs still belong to the stopped container.
  if (problem && twin?.program.kind === 'kafka') configureNode(turn, twin, nodeIn(turn, twin, twin.program));
  return problem;
}

/** The other container that runs this node or has its data. */
function twinOf(view: ClusterView, { name }: Container, id: number): Container | undefined {
  return projectOf(view)!.containers.find(
    (each) => each.name !== name && each.nodeId === id && (isUp(each) || each.usedDirs.length > 0),
  );
}

/** Starts a node. If it replaces a stopped container, it finds only the data in the volumes that both mount. */
function startInPlaceOf(
  turn: Turn,
  stopped: Container | undefined,
  container: Container,
  node: ClusterNode,
): ContainerProblem | undefined {
  const isIdFree = stopped && turn.controller.sessions.startProblem(turn, node) === undefined;
  if (isIdFree) {
    const usedDirs = sharedDirs(stopped, container);
    loseLogs(turn, { ...stopped, usedDirs: dataDirsOf(container) }, usedDirs);
    updateContainer(turn, stopped.name, { usedDirs });
  }
  return startNode(turn, turn.node(node.id)!);
}

/** Whether the cluster's metadata is lost if a container takes the place of a stopped one. */
function losesMetadata(view: ClusterView, stopped: Container, container: Container): boolean {
  const hasMetadata = (each: Container) =>
    (each.name === stopped.name ? sharedDirs(stopped, container) : each.usedDirs).includes(
      clusterMetadataDir(each) ?? '',
    );
  return clusterMetadataDir(stopped) !== undefined && !projectOf(view)!.containers.some(hasMetadata);
}

function nodeIn(view: ClusterView, container: Container, { properties }: KafkaProgram): NodeDescription {
  const role = roleIn(properties);
  // A broker without an id reads it from its directories, or else gets a new one from ZooKeeper.
  const storedId = container.usedDirs.length > 0 || container.state !== 'created' ? container.nodeId : undefined;
  const id = configuredId(properties) >= 0 ? configuredId(properties) : (storedId ?? nextGeneratedId(view, properties));
  const port =
    role === 'controller'
      ? (controllerListener(properties)?.port ?? firstControllerPort)
      : clientPort(containerNetworkOf(view)!.ownerOf(container), withOldAddresses(view.profile, properties));
  return { id, role, host: nodeHost(container), port, rack: settingIn(properties, 'broker.rack') ?? null, properties };
}

/** A node with the host 'localhost' would count as a node without a container. */
function nodeHost({ hostName, ip }: Container): string {
  return hostName === 'localhost' ? ip : hostName;
}

/** The best port of a broker for a bootstrap list on this computer. */
function clientPort({ ports }: Container, properties: ClusterNode['properties']): number {
  const listeners = listenersIn(properties);
  const published = listeners.bound.flatMap(({ name, port }) => {
    const advertised = listeners.advertised.find((each) => each.name === name);
    return ports
      .filter(({ containerPort }) => containerPort === port)
      .map(({ hostPort }) => ({ hostPort, isAdvertised: advertised?.port === hostPort, advertised }));
  });
  const best =
    published.find(({ isAdvertised, advertised }) => isAdvertised && /^(?:localhost|127\.)/.test(advertised!.host)) ??
    published.find(({ isAdvertised }) => isAdvertised) ??
    published[0];
  return best?.hostPort ?? externalListener(listeners)?.port ?? firstBrokerPort;
}

/** The node's id must be free, must be the one in its directories, and must fit the quorum. */
function identityProblem(view: ClusterView, container: Container, node: NodeDescription): ContainerProblem | undefined {
  const setting = node.properties['node.id'] === undefined ? 'broker.id' : 'node.id';
  const { clusterId } = view;
  const [dir] = container.usedDirs;
  const otherOwner = dir && ownerProblem(dir, { clusterId, nodeId: container.nodeId ?? node.id }, clusterId, node.id);
  if (otherOwner) return { message: verbatim(otherOwner), setting };
  const twin = twinOf(view, container, node.id);
  if (twin && (isUp(twin) || hasOldEffect(view, 'stoppedContainerKeepsItsId')))
    return { message: ['the container {0} has the same id, {1}', twin.name, node.id], setting };
  if (twin && losesMetadata(view, twin, container))
    return {
      message: ['it would begin a second cluster, because only {0} has the metadata of this one', twin.name],
      setting,
    };
  const existing = view.node(node.id);
  const fitsQuorum = existing
    ? existing.role === node.role || (isAwaited(existing) && isController(node))
    : !isController(node) || !view.nodes().some(isController);
  return fitsQuorum ? undefined : { message: otherClusterMessage };
}

function clusterIdProblem(view: ClusterView, { clusterId, properties }: KafkaProgram): ContainerProblem | undefined {
  if (clusterId === undefined || clusterId === view.clusterId || !usesKraft(properties)) return undefined;
  return {
    message: ['its cluster id is {0}, but the cluster has the id {1}', clusterId, view.clusterId],
    failure: { reason: 'other-cluster' },
  };
}

/** Adds the node to the cluster, or gives the stopped node the settings of its container. */
function configureNode(turn: Turn, container: Container, node: NodeDescription): void {
  const { id, host, port, rack, properties } = node;
  const existing = turn.node(id);
  if (!existing || isAwaited(existing)) {
    const directoryId = usesKraft(properties) ? newDirectoryId(turn.random, turn.profile) : undefined;
    turn.emit({ type: 'RegisterNodeRecord', ...node, ...(directoryId !== undefined && { directoryId }) });
    if (configuredId(properties) < 0) turn.emit(generatedIdRecord);
    if (usesKraft(properties) && !existing) awaitVoters(turn, node);
  } else if (
    JSON.stringify([existing.container, existing.port, existing.properties]) !==
    JSON.stringify([host, port, properties])
  )
    turn.emit({ type: 'NodeConfigRecord', id, host, port, rack, properties });
  for (const other of projectOf(turn)!.containers.filter(({ nodeId }) => nodeId === id))
    updateContainer(turn, other.name, { nodeId: undefined });
  updateContainer(turn, container.name, { nodeId: id });
}

/** The first node decides the voters. They count for the majority before their containers start. */
function awaitVoters(turn: Turn, first: NodeDescription): void {
  if (turn.nodes().length > 1) return;
  const { containers } = projectOf(turn)!;
  for (const id of voterIds(first.properties, containers).filter((each) => each !== first.id)) {
    const port = listedVoters(first.properties).find((voter) => voter.id === id)?.port ?? firstControllerPort;
    const voters = first.properties['controller.quorum.voters'] ?? '';
    const properties = fillPlaceholders(turn.profile.controllerProperties, { id, port }, voters);
    turn.emit({
      type: 'RegisterNodeRecord',
      id,
      role: 'controller',
      host: `kafka-${id}`,
      port,
      rack: null,
      properties,
    });
  }
}

/** The voters that a node's settings list. If they list none, all controllers of the project vote. */
export function voterIds(properties: ClusterNode['properties'], all: readonly ContainerSpec[]): readonly number[] {
  const listed = listedVoterIds(properties);
  const controllerIds = all.flatMap(({ program }) =>
    program.kind === 'kafka' && roleIn(program.properties) !== 'broker' ? configuredId(program.properties) : [],
  );
  return [...new Set(listed ?? controllerIds)].filter((id) => id >= 0).sort((a, b) => a - b);
}
