import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { atOnce } from '../../../../base/waiting';
import { updateContainer } from '../../../../sim/cluster/containers/storedProject';
import { effectiveMinIsr, hasActiveLeader } from '../../../../sim/log/replication';
import { type ClusterNode, type Partition, targetReplicas } from '../../../../sim/model/cluster';
import { containerOfNode, projectOf } from '../../../../sim/model/containers';
import { type Fault, parseFault } from '../../../../sim/model/faults';
import { endpointText, hostKind } from '../../../../sim/model/listeners';
import { isBroker } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { startContainers, stopContainers } from '../../../../sim/operations/containers';
import { endFault, restoreVoterList } from '../../../../sim/operations/repairs';
import { brokersPhrase } from '../../../../sim/story/basicEvents';
import { Reachability } from '../../../../sim/story/reachability';
import { zooKeeperReturn } from '../../../../sim/story/zooKeeperFailure';
import { clientPlace } from '../../../../storage/sessions/clientPlace';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { unmeetableSizeLimit } from '../../../common/obstacles/blockedWrites';
import { addressObstacle, linkObstacle } from '../../../common/obstacles/linkObstacles';
import {
  fullDiskOf,
  nodeProblem,
  slowFollower,
  voterListObstacle,
  zooKeeperObstacle,
} from '../../../common/obstacles/nodeObstacles';
import type { Obstacle, ObstacleTable } from '../../../common/obstacles/obstacle';
import { absenceOf, throttleObstacle } from '../../../common/obstacles/replicaObstacles';
import { lostMajority } from '../../../views/status/effects';
import { creationSettings, fittingSettings } from '../../../views/status/internalTopics';
import { type ReplacedBroker, replacedBrokers } from '../../../views/status/replacedBrokers';
import { unreachableBroker } from '../cluster/broker';
import { replicaReplacement } from '../repairs/reassignmentPlans';
import { type CommandStep, commandStep, type RepairStep, stepsThatStart } from '../repairs/repairSteps';
import { brokerRepair, downVoters, restartWith, stepsWithPlan } from '../repairs/repairs';
import { alterTopic, sizeLimitRepair, throttledCopies, throttleRemoval } from '../repairs/settingRepairs';
import { causeText } from './causeWordings';
import { isUnregistered, unknownReplicas, unknownReplicasText } from './goneBrokers';
import type { Symptom } from './symptoms';
import { trialCause } from './trials';

/** A condition of the cluster that may cause a symptom. */
export interface Suspect {
  readonly kind:
    | Extract<Fault['kind'], 'cut' | 'delay' | 'slow-follower' | 'full-disk' | 'failed-dir' | 'wrong-address'>
    | Extract<Fault['kind'], 'zookeeper-down' | 'zookeeper-emptied'>
    | (
        | 'not-running'
        | 'frozen'
        | 'changed-id'
        | 'missing-broker'
        | 'no-voter-list'
        | 'throttle'
        | 'forgotten-move'
        | 'few-replicas'
        | 'few-brokers'
        | 'size-limit'
      );
  readonly nodes: readonly number[];
  readonly text: Phrase;
  /** It is too unlikely to be named as a possible cause. */
  readonly needsProof?: boolean;
  /** How the sentences of a symptom say the same. */
  readonly otherWordings?: readonly Phrase[] | undefined;
  /** The commands with which a user removes it. Missing if that takes a decision, or an edit of a file. */
  readonly commands?: readonly CommandStep[];
  /** What the user does instead of commands, or besides them. */
  readonly advice?: Phrase;
  /** Removes exactly this condition in a copy. The default is `commands`. */
  readonly removal?: readonly RepairStep[];
}

/** The conditions that a trial tests for a symptom, in the order in which they can be removed. */
export function suspectsFor(view: StoredCluster, { kind, partition, topic, broker }: Symptom): readonly Suspect[] {
  // The cause is an event of the past, which no trial can remove.
  if (kind === 'group-offset') return [];
  const voters = downVoters(view);
  const ids = partition && involvedIds(view, partition, kind);
  const isInvolved = ({ id }: ClusterNode) => ids?.includes(id) ?? (broker ?? id) === id;
  const nodes = view.nodes().filter((node) => (isBroker(node) && isInvolved(node)) || node.id === broker);
  const replaced = replacedBrokers(view).filter(({ old }) => isInvolved(old));
  const isVoter = ({ id }: ClusterNode) => voters.some((voter) => voter.id === id);
  const absent = nodes.filter(
    (node) => absenceOf(view, partition, node.id) && !isVoter(node) && !replaced.some(({ old }) => old.id === node.id),
  );
  return [
    ...view.faults().flatMap((fault) => suspectOf(view, faultObstacle(view, parseFault(fault), absent))),
    ...suspectOf(view, zooKeeperObstacle(view)),
    ...voters.flatMap((node) => voterSuspect(view, node)),
    ...suspectOf(view, voterListObstacle(view)),
    ...absent.flatMap((node) => brokerSuspect(view, node, partition)),
    ...nodes.filter(isBroker).flatMap((node) => addressSuspect(view, node)),
    ...replaced.map((each) => idSuspect(view, each)),
    ...(partition ? partitionSuspects(view, partition, kind) : []),
    ...(topic === undefined ? [] : settingSuspect(view, topic)),
  ];
}

function involvedIds(view: StoredCluster, partition: Partition, kind: Symptom['kind']): readonly number[] {
  if (kind === 'deletion') return view.partitions(view.topic(partition.topic)!).flatMap(({ replicas }) => replicas);
  return kind === 'waiting-move' ? [partition.leader, ...targetReplicas(partition)] : partition.replicas;
}

/** The kind of cause for each obstacle. 'none' follows from another obstacle, or needs only time. */
const suspectKinds: ObstacleTable<Suspect['kind'] | 'none'> = {
  'missing-broker': 'missing-broker',
  'never-started': 'not-running',
  'not-running': 'not-running',
  frozen: 'frozen',
  'full-disk': 'full-disk',
  'failed-dir': 'failed-dir',
  joining: 'none',
  'blocked-heartbeats': 'none',
  'missed-decisions': 'none',
  'zookeeper-down': 'zookeeper-down',
  'zookeeper-emptied': 'zookeeper-emptied',
  'no-voter-list': 'no-voter-list',
  'no-controller': 'none',
  'no-leader': 'none',
  cut: 'cut',
  delay: 'delay',
  'wrong-address': 'wrong-address',
  unreachable: 'none',
  'slow-follower': 'slow-follower',
  'catching-up': 'none',
  throttle: 'throttle',
};

/** One suspect stands for the throttles of all replicas, so it has no nodes. */
export function isSuspectOf(obstacle: Obstacle, { kind, nodes }: Suspect): boolean {
  return suspectKinds[obstacle.kind] === kind && nodes.every((id) => obstacle.nodes.includes(id));
}

/** At most one suspect. @param partition the return of a node includes its disk with this partition */
function suspectOf(view: StoredCluster, obstacle: Obstacle | undefined, partition?: Partition): readonly Suspect[] {
  const kind = obstacle ? suspectKinds[obstacle.kind] : 'none';
  if (!obstacle || kind === 'none') return [];
  return [
    { kind, nodes: obstacle.nodes, text: causeText(view, obstacle), ...stepsThatRemove(view, obstacle, partition) },
  ];
}

function stepsThatRemove(
  view: StoredCluster,
  { kind, nodes, removal }: Obstacle,
  partition: Partition | undefined,
): Pick<Suspect, 'commands' | 'removal' | 'advice'> {
  if (!removal) return {};
  switch (removal.by) {
    case 'ending-fault':
      return {
        commands: [commandStep(['kafka-lab', 'fault', 'clear', String(nodes[0])])],
        removal: [faultEnding(removal.fault)],
      };
    case 'zookeeper-return': {
      const commands = zooKeeperReturn(view).map(commandStep);
      return kind === 'zookeeper-emptied' ? { removal: [faultEnding({ kind }), ...commands] } : { commands };
    }
    case 'node-return': {
      const { node } = removal;
      const isVoter = downVoters(view).some(({ id }) => id === node.id);
      const commands = isVoter ? stepsThatStart([node]) : brokerRepair(view, partition, [node.id]);
      // `broker start` uses the node's last working settings, so the compose file would fail again.
      const needsEdit = containerOfNode(view, node.id)?.exit?.setting !== undefined;
      return needsEdit ? { removal: commands } : { commands };
    }
    case 'listing-voters': {
      // Only the user has the file with the right addresses, so no command is offered.
      const apply = (copy: ClusterSession) => copy.change(trialCause, (turn) => restoreVoterList(turn, removal.node));
      return {
        advice: ['Put controller.quorum.voters back into their settings, and restart them.'],
        removal: [{ kind: 'change', apply }],
      };
    }
    case 'ending-throttles':
      return { commands: throttleRemoval(view, removal.partition).map(commandStep) };
  }
}

function faultEnding(fault: Fault): RepairStep {
  return { kind: 'change', apply: (copy) => copy.change(trialCause, (turn) => endFault(turn, fault)) };
}

/** @param absent the return of these brokers includes their disks */
function faultObstacle(view: StoredCluster, fault: Fault, absent: readonly ClusterNode[]): Obstacle | undefined {
  if (fault.kind === 'cut' || fault.kind === 'delay') return linkObstacle(view, fault);
  if (fault.kind === 'slow-follower') return slowFollower(view, fault.broker);
  if (fault.kind !== 'full-disk' || absent.some(({ id }) => id === fault.broker)) return undefined;
  return { ...fullDiskOf(view, fault.broker), removal: { by: 'ending-fault', fault } };
}

function nodeSuspect(view: StoredCluster, node: ClusterNode, partition?: Partition): readonly Suspect[] {
  return suspectOf(view, absenceOf(view, partition, node.id), partition).map((suspect) =>
    isUnregistered(view, node) ? { ...suspect, text: ['{0}, and it is not registered', suspect.text] } : suspect,
  );
}

function voterSuspect(view: StoredCluster, node: ClusterNode): readonly Suspect[] {
  return nodeSuspect(view, node).map((suspect) =>
    lostMajority(view).length > 0
      ? { ...suspect, text: ['{0}, so the quorum has no majority', suspect.text] }
      : suspect,
  );
}

function brokerSuspect(view: StoredCluster, node: ClusterNode, partition: Partition | undefined): readonly Suspect[] {
  const otherWordings =
    node.process === 'running' || isUnregistered(view, node) ? undefined : [nodeProblem(view, node.id)!];
  return nodeSuspect(view, node, partition).map((suspect) => ({ ...suspect, otherWordings }));
}

/** The trial lets the broker advertise the address at which the clients or the other brokers do reach it. */
function addressSuspect(view: StoredCluster, broker: ClusterNode): readonly Suspect[] {
  const reachability = new Reachability(view);
  const { addresses, brokers } = reachability;
  const clients = unreachableBroker(view, broker.id).length > 0 ? [clientPlace()] : [];
  const origins = [...brokers.filter(({ process }) => process === 'running'), ...clients];
  const origin = broker.process === 'running' && origins.find((each) => reachability.wrongAddress(each, broker));
  if (!origin) return [];
  const name = reachability.listenerFor(origin, broker);
  const { bound, advertised } = addresses.listenersOf(broker);
  const port = bound.find((each) => each.name === name)?.port ?? broker.port;
  const address =
    typeof origin === 'object'
      ? { host: broker.container ?? 'localhost', port }
      : addresses.bootstrapAddress(origin, broker);
  const value = [...advertised.filter((each) => each.name !== name), { name, ...address }].map(endpointText).join();
  const isRemote = origin === 'inside' || origin === 'outside';
  const closed = bound.find((each) => isRemote && each.name === name && hostKind(each.host) === 'loopback');
  const listeners =
    closed && broker.properties.listeners?.replace(endpointText(closed), endpointText({ ...closed, host: '0.0.0.0' }));
  const removal = restartWith([broker.id], { ...(listeners && { listeners }), 'advertised.listeners': value }).map(
    commandStep,
  );
  const fact = causeText(view, addressObstacle(reachability, origin, broker)!);
  const sharesListener = broker.container !== undefined && advertised.length === 1 && brokers.length > 1;
  const text: Phrase = sharesListener
    ? ['{0}. Containers and clients outside them usually need separate listeners', fact]
    : fact;
  return [{ kind: 'wrong-address', nodes: [broker.id], text, removal, ...(!projectOf(view) && { commands: removal }) }];
}

function idSuspect(view: StoredCluster, { old, successor, settings, text, advice }: ReplacedBroker): Suspect {
  const suspect = { kind: 'changed-id', nodes: [old.id, successor.id], text, advice } as const;
  const { name, program } = containerOfNode(view, successor.id) ?? {};
  if (name === undefined || program?.kind !== 'kafka')
    return {
      ...suspect,
      commands: [commandStep(['kafka-lab', 'broker', 'stop', String(successor.id)]), ...stepsThatStart([old])],
    };
  const recreate = (session: ClusterSession) => {
    atOnce(stopContainers(session, trialCause, [name]));
    const changes = { program: { ...program, properties: { ...program.properties, ...settings } }, usedDirs: [] };
    session.change(trialCause, (turn) => updateContainer(turn, name, changes));
    atOnce(startContainers(session, trialCause, [name]));
  };
  return { ...suspect, removal: [{ kind: 'change', apply: recreate }] };
}

function* partitionSuspects(view: StoredCluster, partition: Partition, kind: Symptom['kind']): Iterable<Suspect> {
  const { replicas } = partition;
  yield* throttleSuspect(view, partition);
  yield* missingBrokerSuspect(view, partition);
  if (kind === 'waiting-move' && !view.controller.quorum.brokersUseKraft) {
    const commands = [commandStep(['zookeeper-shell', 'localhost:2181', 'delete', '/controller'])];
    yield {
      kind: 'forgotten-move',
      nodes: [],
      text: ['the controller does not look at the move again'],
      commands,
      needsProof: true,
    };
  }
  const limit = unmeetableSizeLimit(view, partition);
  if (limit !== undefined) {
    const commands = sizeLimitRepair(view, partition).map(commandStep);
    yield { kind: 'size-limit', nodes: [], text: ['no batch fits into {0}', `max.message.bytes=${limit}`], commands };
  }
  const minIsr = effectiveMinIsr(view, partition);
  if (kind !== 'no-writes' || replicas.length >= minIsr) return;
  yield {
    kind: 'few-replicas',
    nodes: [],
    text: ['the replication factor is {0}, so the ISR never reaches min.insync.replicas={1}', replicas.length, minIsr],
    removal: [commandStep(alterTopic(view, partition, '--add-config', `min.insync.replicas=${replicas.length}`))],
  };
}

/** One repair removes the throttle of all replicas, so they are one suspect. */
function throttleSuspect(view: StoredCluster, partition: Partition): readonly Suspect[] {
  if (!hasActiveLeader(view, partition)) return [];
  const ids = throttledCopies(view, partition);
  if (ids.length === 0) return [];
  const fetching = ids.filter((id) => throttleObstacle(view, partition, id));
  const [first] = fetching.map((id) => causeText(view, throttleObstacle(view, partition, id)!));
  const present: Phrase | undefined =
    first && fetching.length > 1 ? ['{0}. A throttle also limits {1}', first, brokersPhrase(fetching.slice(1))] : first;
  const text: Phrase = present ?? ['a throttle will limit how fast {0} can catch up', brokersPhrase(ids)];
  const throttle: Obstacle = { kind: 'throttle', nodes: [], text, removal: { by: 'ending-throttles', partition } };
  return suspectOf(view, throttle).map((suspect) => ({ ...suspect, needsProof: !present }));
}

function missingBrokerSuspect(view: StoredCluster, partition: Partition): readonly Suspect[] {
  const nodes = unknownReplicas(view, partition);
  const move = nodes.length > 0 && replicaReplacement(view, partition);
  if (!move) return [];
  const removal = stepsWithPlan(move).map(
    (step): RepairStep =>
      typeof step === 'function' ? { kind: 'change', apply: step } : { kind: 'command', words: step, mayRepeat: true },
  );
  return [{ kind: 'missing-broker', nodes, text: unknownReplicasText(partition, nodes), removal }];
}

function settingSuspect(view: StoredCluster, topic: string): readonly Suspect[] {
  const settings = creationSettings(view, topic);
  const ids = view.nodes().flatMap((node) => (isBroker(node) ? node.id : []));
  const fitting = fittingSettings(settings, ids.length);
  if (Object.keys(fitting).length === 0) return [];
  const { setting, replicationFactor, minIsrSetting, minIsr } = settings;
  const hasFewBrokers = replicationFactor > ids.length;
  const limit: Phrase = hasFewBrokers ? countPhrase(ids.length, 'broker') : `${minIsrSetting}=${minIsr}`;
  const running = ids.filter((id) => view.node(id)!.process === 'running');
  const text: Phrase = ['{0} does not fit {1}', `${setting}=${replicationFactor}`, limit];
  return [
    {
      kind: hasFewBrokers ? 'few-brokers' : 'few-replicas',
      nodes: [],
      text,
      removal: restartWith(running, fitting).map(commandStep),
    },
  ];
}
