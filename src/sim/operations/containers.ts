import { fixedCommand, type Message, offering } from '../../base/text/phrase';
import { shellText } from '../../base/text/shell';
import type { Waiting } from '../../base/waiting';
import { startKafkaIn } from '../cluster/containers/containerNodes';
import {
  addContainers,
  type Creation,
  creationOf,
  type EarlierData,
  predecessorOf,
} from '../cluster/containers/newContainers';
import { isZooKeeper, updateContainer } from '../cluster/containers/storedProject';
import { clusterMetadataDir, dataDirsOf, dirsAfterRemoval, loseLogs } from '../cluster/containers/volumes';
import { repairLink } from '../cluster/linkChanges';
import { killNode, pauseNode, resumeNode, stopNode } from '../cluster/nodes';
import type { CommandCause } from '../model/causes';
import type { ClusterNode } from '../model/cluster';
import { exitReason } from '../model/composeFile';
import { containerNetworkOf } from '../model/containerNetwork';
import {
  type Container,
  type ContainerExit,
  type ContainerSpec,
  containerNamed,
  containersOf,
  type HostPort,
  isSamePort,
  isUp,
  type Project,
  projectOf,
  signalCodes,
} from '../model/containers';
import type { FaultOf } from '../model/faults';
import { faultRecord } from '../model/records';
import type { ClusterView, Turn } from '../model/turn';
import { isZooKeeperEmptied, zooKeeperOutage } from '../model/zooKeeperState';
import { cutNodeLink } from './links';
import { leadsPartitions, stoppingBrokerIds, waitForJoin, waitForShutdown } from './nodes';
import { type OperatedCluster, RefusedOperation } from './operation';

export {
  type Creation,
  type EarlierData,
  earlierData,
  keepsMetadata,
  needsNewCluster,
} from '../cluster/containers/newContainers';

// What Docker does with the containers of a compose file. Each operation takes the names of containers.

/** How long (ms) Docker waits after SIGTERM before it kills a process. */
const stopTimeoutMs = 10_000;

/**
 * Creates the new containers of a project, and replaces the changed ones. It starts nothing.
 * @param names default: all containers of the project
 */
export function* createContainers(
  session: OperatedCluster,
  cause: CommandCause,
  project: Project<ContainerSpec>,
  names: readonly string[] = project.containers.map(({ name }) => name),
): Waiting<ReadonlyMap<string, Creation>> {
  const existing = session.read((view) => projectOf(view)?.containers ?? []);
  const plans = project.containers
    .filter(({ name }) => names.includes(name))
    .map((spec) => {
      const old = predecessorOf(existing, spec);
      return { name: spec.name, old, creation: creationOf(old, spec) };
    });
  const replaced = plans.flatMap(({ old, creation }) => (old && creation === 'recreated' ? old : []));
  yield* stopNodesIn(session, cause, replaced);
  session.change(cause, (turn) => {
    // Compose gives each container the networks of the file again.
    for (const { old } of plans) if (old?.isDisconnected) connectContainer(turn, old);
    addContainers(turn, project, names);
  });
  return new Map(plans.map(({ name, creation }) => [name, creation]));
}

/** Gives the containers of a new cluster the volumes that the previous cluster has left. */
export function keepEarlierData(session: OperatedCluster, cause: CommandCause, all: readonly EarlierData[]): void {
  session.change(cause, (turn) => {
    for (const { name, ...data } of all) updateContainer(turn, name, data);
  });
}

/**
 * Starts containers, and waits until their nodes have joined. A container whose process fails is 'exited' afterwards.
 * @throws RefusedOperation if a container is paused, or if a running container has one of its published ports
 */
export function* startContainers(
  session: OperatedCluster,
  cause: CommandCause,
  names: readonly string[],
  { skipsTakenPorts = false }: { readonly skipsTakenPorts?: boolean } = {},
): Waiting<void> {
  const { started, lacksZooKeeper } = session.change(cause, (turn) => {
    const stopped = existingContainers(turn, names).filter(({ state }) => state !== 'running');
    const ordered = stopped.sort((a, b) => startRank(a) - startRank(b));
    for (const { name } of ordered) {
      const container = containerNamed(turn, name)!;
      if (!skipsTakenPorts || !takenPortProblem(turn, container)) startContainer(turn, container);
    }
    return { started: ordered, lacksZooKeeper: zooKeeperOutage(turn) !== undefined };
  });
  // The next command may bring ZooKeeper back, before the brokers give up.
  if (started.length === 0 || lacksZooKeeper) return;
  // Nodes that have waited for the quorum join now too.
  const joiningIds = session.read((view) =>
    view.nodes().flatMap((node) => (node.process === 'running' && !node.incarnationRegistered ? node.id : [])),
  );
  yield* waitForJoin(session, joiningIds);
}

/** ZooKeeper and the controllers start before the brokers. */
function startRank(container: Container): number {
  return clusterMetadataDir(container) === undefined ? 1 : 0;
}

/** @throws RefusedOperation like `startContainers` */
export function startContainer(turn: Turn, container: Container): void {
  const { name, program, exitsAtStart, state, image } = container;
  if (state === 'paused')
    throw new RefusedOperation(
      offering('recovery', ['The container {0} is paused: {1}', name, fixedCommand`docker unpause ${name}`]),
    );
  const takenPort = takenPortProblem(turn, container);
  if (takenPort) throw new RefusedOperation(takenPort);
  const initCommand = shellText(['kafka-lab', 'init', '--compose', projectOf(turn)!.file]);
  let exit: ContainerExit | undefined = exitsAtStart && {
    ...exitsAtStart,
    reason: exitReason(exitsAtStart, image, initCommand),
  };
  if (!exit && program.kind === 'kafka') exit = startKafkaIn(turn, container, program);
  // The directory of an emptied ZooKeeper has no data of this cluster.
  const usedDirs = isZooKeeper(container) && isZooKeeperEmptied(turn) ? [] : dataDirsOf(container);
  if (exit) updateContainer(turn, name, { state: 'exited', exit, exitCode: exit.code });
  else updateContainer(turn, name, { state: 'running', usedDirs, earlierClusterId: undefined });
}

/** Why a container cannot start: a running one has one of its ports on this computer. */
export function takenPortProblem(view: ClusterView, container: Container): Message | undefined {
  const network = containerNetworkOf(view)!;
  const portsOf = (each: Container): readonly HostPort[] =>
    each.usesHostNetwork ? network.computerPortsOf(each).map((hostPort) => ({ hostPort })) : each.ports;
  for (const other of containersOf(view).filter(isUp)) {
    const port = portsOf(container).find((own) => portsOf(other).some((each) => isSamePort(each, own)))?.hostPort;
    if (port !== undefined && other.name !== container.name)
      return ['The container {0} cannot start: port {1} is already allocated to {2}', container.name, port, other.name];
  }
  return undefined;
}

/** Stops containers with SIGTERM. A broker that reaches no controller is killed after `stopTimeoutMs`. */
export function* stopContainers(
  session: OperatedCluster,
  cause: CommandCause,
  names: readonly string[],
): Waiting<void> {
  const running = session.read((view) => existingContainers(view, names).filter(isUp));
  if (running.length === 0) return;
  yield* stopNodesIn(session, cause, running);
  session.change(cause, (turn) => {
    for (const container of running) {
      const exitCode = nodeOf(turn, container)?.process === 'killed' ? signalCodes.killed : signalCodes.stopped;
      updateContainer(turn, container.name, { state: 'exited', exitCode });
    }
  });
}

/** The brokers stop before the controllers, which must approve their shutdown. */
function* stopNodesIn(session: OperatedCluster, cause: CommandCause, containers: readonly Container[]): Waiting<void> {
  for (const rank of [1, 0]) {
    const group = containers.filter((each) => startRank(each) === rank && isUp(each));
    const ids = group.flatMap(({ nodeId }) => nodeId ?? []);
    if (ids.length === 0) continue;
    const leaderIds = session.change(cause, (turn) => {
      const leading = ids.filter((id) => leadsPartitions(turn, id));
      for (const id of ids) {
        if (turn.node(id)!.process === 'paused') resumeNode(turn, turn.node(id)!);
        stopNode(turn, turn.node(id)!);
      }
      return leading;
    });
    if (!(yield* session.waits.until((view) => stoppingBrokerIds(view, ids).length === 0, stopTimeoutMs)))
      session.change(cause, (turn) => {
        for (const id of stoppingBrokerIds(turn, ids)) killNode(turn, turn.node(id)!);
      });
    yield* waitForShutdown(session, leaderIds, ids);
  }
}

/** Ends containers with SIGKILL. @throws RefusedOperation if one does not run */
export function killContainers(session: OperatedCluster, cause: CommandCause, names: readonly string[]): void {
  session.change(cause, (turn) => {
    const containers = existingContainers(turn, names);
    for (const container of containers.sort((a, b) => startRank(b) - startRank(a))) {
      if (!isUp(container)) throw new RefusedOperation(['The container {0} is not running', container.name]);
      signal(turn, container, killNode, { state: 'exited', exitCode: signalCodes.killed });
    }
  });
}

/** Freezes containers. @throws RefusedOperation if one does not run */
export function pauseContainers(session: OperatedCluster, cause: CommandCause, names: readonly string[]): void {
  session.change(cause, (turn) => {
    for (const container of existingContainers(turn, names)) {
      const { name, state } = container;
      if (state === 'paused')
        throw new RefusedOperation(
          offering('recovery', ['The container {0} is paused: {1}', name, fixedCommand`docker unpause ${name}`]),
        );
      if (state !== 'running') throw new RefusedOperation(['The container {0} is not running', name]);
      signal(turn, container, pauseNode, { state: 'paused' });
    }
  });
}

/** Lets frozen containers continue. @throws RefusedOperation if one is not frozen */
export function unpauseContainers(session: OperatedCluster, cause: CommandCause, names: readonly string[]): void {
  session.change(cause, (turn) => {
    for (const container of existingContainers(turn, names)) {
      if (container.state !== 'paused') throw new RefusedOperation(['The container {0} is not paused', container.name]);
      signal(turn, container, resumeNode, { state: 'running' });
    }
  });
}

/**
 * Stops and removes containers. Data outside of named volumes and folders of this computer is lost.
 * @param names may include removed containers, to delete their volumes
 */
export function* removeContainers(
  session: OperatedCluster,
  cause: CommandCause,
  names: readonly string[],
  { withVolumes = false }: { readonly withVolumes?: boolean } = {},
): Waiting<void> {
  const chosen = (view: ClusterView) => projectOf(view)?.containers.filter(({ name }) => names.includes(name)) ?? [];
  const runningNames = session.read((view) => chosen(view).flatMap((each) => (isUp(each) ? each.name : [])));
  yield* stopContainers(session, cause, runningNames);
  session.change(cause, (turn) => {
    for (const container of chosen(turn)) {
      const usedDirs = dirsAfterRemoval(container, withVolumes);
      loseLogs(turn, container, usedDirs);
      updateContainer(turn, container.name, { state: 'removed', usedDirs });
      if (container.isDisconnected) connectContainer(turn, container);
    }
  });
}

/** The cuts that stand for a container without its network. ZooKeeper must be one server. */
function cutsOf(view: ClusterView, container: Container): readonly FaultOf<'cut'>[] {
  const ids = isZooKeeper(container) ? view.nodes().map(({ id }) => id) : [container.nodeId ?? []].flat();
  return ids.map((node) => ({
    kind: 'cut',
    node,
    other: isZooKeeper(container) ? 'zookeeper' : 'all',
    isOutgoing: false,
  }));
}

function activeCutsOf(view: ClusterView, container: Container): readonly FaultOf<'cut'>[] {
  return cutsOf(view, container).filter((cut) => view.faultSinceMs('cut', faultRecord(cut, null).target) !== undefined);
}

/** Whether the links of a container are cut, also by `kafka-lab fault cut`. */
export function isCutOff(view: ClusterView, container: Container): boolean {
  return activeCutsOf(view, container).length > 0;
}

/** `docker network disconnect` @throws RefusedOperation */
export function disconnectContainer(turn: Turn, container: Container): void {
  for (const { node, other } of cutsOf(turn, container)) cutNodeLink(turn, node, other);
  updateContainer(turn, container.name, { isDisconnected: true });
}

/** `docker network connect` */
export function connectContainer(turn: Turn, container: Container): void {
  for (const cut of activeCutsOf(turn, container)) repairLink(turn, cut);
  updateContainer(turn, container.name, { isDisconnected: undefined });
}

/** Sends a signal to a container's node, if it has one, and stores the container's new state. */
function signal(
  turn: Turn,
  container: Container,
  send: (turn: Turn, node: ClusterNode) => unknown,
  changes: Partial<Container>,
): void {
  const node = nodeOf(turn, container);
  if (node) send(turn, node);
  updateContainer(turn, container.name, changes);
}

function nodeOf(view: ClusterView, { nodeId }: Container): ClusterNode | undefined {
  return nodeId === undefined ? undefined : view.node(nodeId);
}

function existingContainers(view: ClusterView, names: readonly string[]): Container[] {
  return [...new Set(names)].map((name) => {
    const container = containerNamed(view, name);
    if (!container) throw new RefusedOperation(['There is no container {0}', name]);
    return container;
  });
}
