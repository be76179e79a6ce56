import { logFacts } from '../../../base/profiles/logFacts';
import type { Profile } from '../../../base/profiles/profile';
import { defaultProfileId, modeNames, profiles } from '../../../base/profiles/profiles';
import { settingIn } from '../../../base/profiles/settingValues';
import type { Command } from '../../../base/text/phrase';
import { fixedCommand, type Message, nodePhrase, offering, verbatim } from '../../../base/text/phrase';
import type { ClusterNode } from '../../model/cluster';
import { projectOf } from '../../model/containers';
import { controllerListener, listenersIn } from '../../model/listeners';
import { hasProcess, isBroker, isController } from '../../model/liveness';
import { allDirsOf, logDirsOf, metadataDirOf } from '../../model/logDirs';
import { withOldAddresses } from '../../model/oldAddresses';
import {
  controllerPort,
  isZooKeeperAt,
  isZooKeeperPort,
  portsIn,
  processAtPort,
  zooKeeperPort,
} from '../../model/ports';
import { isSignalled } from '../../model/scriptedNodes';
import type { NodeDescription } from '../../model/storage';
import type { ClusterView } from '../../model/turn';
import { zooKeeperOutage } from '../../model/zooKeeperState';
import { checkNodeFile, listedVoters } from '../configs/checkNodeFile';
import { bootstrapOf } from '../kraft/bootstrap';
import { isDynamicQuorum } from '../kraft/features';
import { voterListProblem } from '../kraft/voterList';
import { composeNodesMessage } from '../membership';
import { formatCommand, ownerProblem, storageProblem } from '../metaProperties';
import { catalogOf } from '../nodeConfigs';
import { type Refusal, refused } from '../nodes';
import { chrootOf, clusterChroot } from '../zookeeper/chroot';
import { storedMeta } from './describedNode';
import { isAwaited } from './firstQuorum';

const usesKraft = (node: Pick<ClusterNode, 'properties'>): boolean => metadataDirOf(node) !== undefined;

/**
 * Why a process with a user's file cannot start, in the order in which Kafka notices it. A refusal without `failure`
 * means that Kafka would start, but kafka-lab cannot simulate the result.
 * @param file the name of the file, for the suggested commands
 */
export function startProblem(view: ClusterView, node: NodeDescription, file: string): Refusal | undefined {
  if (projectOf(view)) return refused(composeNodesMessage);
  const invalid = checkNodeFile(catalogOf(view), node.properties);
  if (invalid)
    return refused(verbatim(invalid.message), {
      reason: 'invalid-setting',
      exceptionClass: invalid.exception,
      message: invalid.message,
    });
  return (
    modeProblem(view, node) ??
    (usesKraft(node) ? kraftProblem(view, node, file) : zooKeeperProblem(view, node)) ??
    lockProblem(view, node) ??
    runningTwinProblem(view, node) ??
    (usesKraft(node) && view.nodes().length > 0 ? voterListProblem(view, node) : undefined)
  );
}

/** Whether a KRaft node's file and directories allow a start, whatever other nodes the cluster has. */
export function canBeFirstNode(view: ClusterView, node: NodeDescription): boolean {
  const { phase } = view.migration();
  if (!usesKraft({ properties: view.profile.serverProperties })) return false;
  if ((phase !== 'not-started' && phase !== 'finalised') || checkNodeFile(catalogOf(view), node.properties))
    return false;
  const storage = storageProblem(view, node, (dir) => storedMeta(view, node, dir));
  if (storage && !storage.isOtherCluster) return false;
  return view.formattedDir(metadataDirOf(node)!)?.keptIn !== undefined || !firstNodeProblem(view, node);
}

function modeProblem(view: ClusterView, node: NodeDescription): Refusal | undefined {
  const existing = view.node(node.id);
  const { phase } = view.migration();
  if (!existing && phase !== 'not-started' && phase !== 'finalised')
    return refused(['a new node cannot join during a migration']);
  if (usesKraft(node) === usesKraft(existing ?? { properties: view.profile.serverProperties })) return undefined;
  return refused(otherModeMessage(usesKraft(node) ? 'kraft' : 'zookeeper'));
}

/** The error for a file of a mode that the cluster does not have. */
export function otherModeMessage(mode: Profile['mode']): Message {
  const suggested = [...Object.values(profiles), profiles[defaultProfileId]].findLast((each) => each.mode === mode)!;
  const command: Command = [...fixedCommand`kafka-lab init --force --empty --profile`, suggested.id];
  return ['the file is for {0}, and this cluster is not. For a new cluster: {1}', modeNames[mode], command];
}

function zooKeeperProblem(view: ClusterView, node: NodeDescription): Refusal | undefined {
  const connect = settingIn(node.properties, 'zookeeper.connect') ?? '';
  const ports = portsIn(connect);
  if (ports.length > 0 && !ports.some((port) => isZooKeeperPort(view, port)))
    return refused(['zookeeper.connect must have the port {0}', zooKeeperPort], { reason: 'no-zookeeper' });
  // While no broker runs, ZooKeeper's start may replace the cluster. So the script must wait, and not the node.
  if (!isZooKeeperAt(view, zooKeeperPort) && !(zooKeeperOutage(view) && view.nodes().some(hasProcess)))
    return {
      ...refused(
        offering('recovery', ['ZooKeeper is not running. Start it: {0}', fixedCommand`zookeeper-server-start FILE`]),
        {
          reason: 'no-zookeeper',
        },
      ),
      awaits: 'zookeeper',
    };
  const hasData = allDirsOf(node).some((dir) => storedMeta(view, node, dir));
  if (view.nodes().some(({ id }) => id !== node.id || hasData) && clusterChroot(view) !== chrootOf(node))
    return refused(['{0}={1} points to another cluster', 'zookeeper.connect', connect]);
  for (const dir of allDirsOf(node)) {
    const found = storedMeta(view, node, dir);
    const message = found && ownerProblem(dir, found, view.clusterId, node.id);
    if (!found || message === undefined) continue;
    const storedClusterId = found.clusterId === view.clusterId ? undefined : found.clusterId;
    const advice: Message =
      storedClusterId === undefined
        ? dirTakenMessage(dir, found.nodeId)
        : ['{0} belongs to another cluster. Start ZooKeeper with its earlier dataDir, or change log.dirs', dir];
    return refused(advice, {
      reason: 'other-owner',
      message,
      storedId: found.nodeId,
      storedClusterId,
    });
  }
  return undefined;
}

const dirTakenMessage = (dir: string, ownerId: number): Message => [
  '{0} is where node {1} keeps its logs. Set another directory in log.dirs',
  dir,
  ownerId,
];

function kraftProblem(view: ClusterView, node: NodeDescription, file: string): Refusal | undefined {
  const storage = storageProblem(view, node, (dir) => storedMeta(view, node, dir));
  const isFirst = view.nodes().length === 0;
  const advice = (): Message => {
    const command = formatCommand(view, file, node, storage!);
    return [
      storage!.unformatted === 'none' ? 'Set another directory in log.dirs, then: {0}' : 'Format it: {0}',
      command,
    ];
  };
  if (storage && !storage.isOtherCluster)
    return refused(['{0} {1}', storage.message, advice()], { reason: 'wrong-storage', message: storage.message });
  const problem =
    metadataLockProblem(view, node) ??
    controllerPortProblem(view, node) ??
    (isFirst ? firstNodeProblem(view, node) : quorumProblem(view, node));
  if (problem || !storage) return problem;
  const refusal = refused(['{0} {1}', storage.message, advice()], { reason: 'other-cluster' });
  // While no node runs, a controller may still begin the cluster for which the broker was formatted.
  const mayGetCluster = !isFirst && !isController(node) && !view.nodes().some(hasProcess);
  return mayGetCluster ? { ...refusal, awaits: 'controller' } : refusal;
}

/** A controller opens its port before the broker in the same process starts. */
function controllerPortProblem(view: ClusterView, node: NodeDescription): Refusal | undefined {
  const listener = isController(node) ? controllerListener(node.properties) : undefined;
  const owner = listener && processAtPort(view, listener.port, view.nodes().filter(hasProcess));
  if (!listener || !owner) return undefined;
  const message: Message = isSignalled(view, node.id)
    ? stillRuns(view, view.node(node.id)!)
    : ['port {0} is taken by {1}', listener.port, owner];
  return refused(message, { reason: 'controller-port-taken', listener });
}

/**
 * KafkaRaftManager locks the metadata directory before any port is open, unless the broker's LogManager locks it later
 * with the other log directories.
 */
function metadataLockProblem(view: ClusterView, node: NodeDescription): Refusal | undefined {
  const dir = metadataDirOf(node)!;
  const old = view.node(node.id);
  if (!old || !hasProcess(old) || metadataDirOf(old) !== dir) return undefined;
  return isBroker(node) && logDirsOf(node).includes(dir)
    ? undefined
    : refused(stillRuns(view, old), { reason: 'dir-locked', dir });
}

function stillRuns(view: ClusterView, { id, role }: ClusterNode): Message {
  return isSignalled(view, id)
    ? [
        'the old process of {0} was still shutting down. kafka-server-stop only sends a signal, so wait for its end',
        nodePhrase(role, id),
      ]
    : ['{0} is already running', nodePhrase(role, id)];
}

function firstNodeProblem(view: ClusterView, node: NodeDescription): Refusal | undefined {
  const voters = bootstrapOf(view, node).voters ?? listedVoters(node.properties);
  if (voters.length === 0)
    return {
      message: [
        'no quorum exists yet. First start a controller that was formatted with --standalone or --initial-controllers',
      ],
      awaits: 'controller',
    };
  if (new Set(voters.map(({ port }) => port)).size < voters.length)
    return refused(['all nodes run on this computer, so each voter needs its own port']);
  const port = voters.find(({ id }) => id === node.id)?.port;
  return port === undefined ? undefined : voterPortProblem(node, port);
}

function voterPortProblem(node: NodeDescription, expectedPort: number): Refusal | undefined {
  if (controllerPort(node) === expectedPort) return undefined;
  return refused([
    'the quorum expects controller {0} at port {1}, not {2}',
    node.id,
    expectedPort,
    controllerPort(node),
  ]);
}

/** The file must describe a node of this cluster's quorum. In Kafka, any other file starts a second cluster. */
function quorumProblem(view: ClusterView, node: NodeDescription): Refusal | undefined {
  const existing = view.node(node.id);
  const controllers = view.nodes().filter(isController);
  const name =
    listedVoters(node.properties).length > 0 ? 'controller.quorum.voters' : 'controller.quorum.bootstrap.servers';
  const addresses = node.properties[name] ?? '';
  const otherCluster = (reason: Message) =>
    refused([
      '{0}. kafka-lab has one cluster in a folder. To build a new one: {1}',
      reason,
      fixedCommand`kafka-lab init --force --empty`,
    ]);
  if (!portsIn(addresses).some((port) => controllers.some((each) => controllerPort(each) === port)))
    return otherCluster(['{0}={1} points to another cluster', name, addresses]);
  if (existing && isController(existing) && isController(node) && !hasProcess(existing)) {
    const problem = voterPortProblem(node, controllerPort(existing));
    if (problem) return problem;
  }
  if (existing && existing.role !== node.role && !(isAwaited(existing) && isController(node)))
    return refused(['kafka-lab cannot change the roles of {0}', nodePhrase(existing.role, existing.id)]);
  if (existing || !isController(node)) return undefined;
  if (!isDynamicQuorum(view)) return otherCluster(['node {0} is not a voter of this quorum', node.id]);
  if (bootstrapOf(view, node).voters)
    return refused([
      'node {0} was formatted for a quorum of its own. Format another directory with --no-initial-controllers',
      node.id,
    ]);
  return undefined;
}

function lockProblem(view: ClusterView, node: NodeDescription): Refusal | undefined {
  for (const owner of view.nodes().filter(hasProcess)) {
    const dir = allDirsOf(node).find((each) => allDirsOf(owner).includes(each));
    // In a copy of a real cluster, the brokers have the same paths on different computers.
    if (dir === undefined || owner.id !== node.id) continue;
    return refused(stillRuns(view, owner), { reason: 'dir-locked', dir });
  }
  return undefined;
}

/** Another process with this id runs, but with other directories. */
function runningTwinProblem(view: ClusterView, node: NodeDescription): Refusal | undefined {
  const twin = view.node(node.id);
  if (!twin || !hasProcess(twin)) return undefined;
  const message: Message = ['id {0} is taken by a running node', node.id];
  if (!isBroker(node) || isController(twin)) return refused(message);
  const running = view.nodes().filter(hasProcess);
  const { bound } = listenersIn(withOldAddresses(view.profile, node.properties));
  const listener = bound.find(({ port }) => processAtPort(view, port, running));
  if (listener && logFacts[view.profile.toolVersion].opensPortEarly)
    return refused(message, { reason: 'wrong-address', listener, isTaken: true, conflict: undefined });
  return refused(message, { reason: 'id-taken' });
}
