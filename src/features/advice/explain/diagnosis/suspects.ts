import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { shellText } from '../../../../base/text/shell';
import { atOnce } from '../../../../base/waiting';
import { updateContainer } from '../../../../sim/cluster/containers/storedProject';
import { effectiveMinIsr, hasActiveLeader } from '../../../../sim/log/replication';
import { type ClusterNode, type Partition, targetReplicas } from '../../../../sim/model/cluster';
import { containerOfNode, projectOf } from '../../../../sim/model/containers';
import { type Fault, type FaultOf, parseFault } from '../../../../sim/model/faults';
import { endpointText, hostKind } from '../../../../sim/model/listeners';
import { isBroker } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { startContainers, stopContainers } from '../../../../sim/operations/containers';
import { restoreVoterList } from '../../../../sim/operations/repairs';
import { brokersPhrase } from '../../../../sim/story/basicEvents';
import { Reachability } from '../../../../sim/story/reachability';
import { zooKeeperReturn } from '../../../../sim/story/zooKeeperFailure';
import { clientPlace } from '../../../../storage/sessions/clientPlace';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { creationSettings, fittingSettings } from '../../../common/findings/internalTopics';
import { type ReplacedBroker, replacedBrokers } from '../../../common/findings/replacedBrokers';
import { hasFewReplicas, unmeetableSizeLimit } from '../../../common/obstacles/blockedWrites';
import { addressObstacle, linkObstacle } from '../../../common/obstacles/linkObstacles';
import {
  fullDiskOf,
  slowFollower,
  voterListObstacle,
  zooKeeperObstacle,
} from '../../../common/obstacles/nodeObstacles';
import type { Obstacle, ObstacleTable } from '../../../common/obstacles/obstacle';
import { absenceOf, throttleObstacle } from '../../../common/obstacles/replicaObstacles';
import { unreachableBroker } from '../../../views/description/reach';
import { type CommandStep, commandStep, commandsOf, type RepairStep, stepsThatStart } from '../repairs/repairSteps';
import { brokerRepair, downVoters, restartWith } from '../repairs/repairs';
import { sizeLimitRepair, throttledCopies, throttleRemoval } from '../repairs/settingRepairs';
import { causeText, datedCauseText } from './causeWordings';
import { isUnregistered, unknownReplicas, unknownReplicasText } from './goneBrokers';
import type { Symptom } from './symptoms';
import type { Words } from './trials';
import { trialCause } from './trials';

/** A faulty condition of the cluster. `requestPath.ts` says whether it is in a symptom's way. */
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
  /** The link that is cut or slow. */
  readonly link?: FaultOf<'cut'> | FaultOf<'delay'>;
  /** The commands with which a user removes it. Missing if that takes a decision, or an edit of a file. */
  readonly commands?: readonly CommandStep[];
  /** What the user does instead of commands, or besides them. */
  readonly advice?: Phrase;
  /** Follows the `advice` in a copy. */
  readonly removal?: readonly RepairStep[];
}

/** The conditions that a fix of a symptom may have to remove, in the order in which they can be removed. */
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
    ...voters.flatMap((node) => nodeSuspect(view, node)),
    ...suspectOf(view, voterListObstacle(view)),
    ...absent.flatMap((node) => nodeSuspect(view, node, partition)),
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

/** At most one suspect. @param partition the return of a node includes its disk with this partition */
function suspectOf(view: StoredCluster, obstacle: Obstacle | undefined, partition?: Partition): readonly Suspect[] {
  const kind = obstacle ? suspectKinds[obstacle.kind] : 'none';
  if (!obstacle || kind === 'none') return [];
  return [
    {
      kind,
      nodes: obstacle.nodes,
      text: datedCauseText(view, obstacle),
      ...stepsThatRemove(view, obstacle, partition),
    },
  ];
}

function stepsThatRemove(
  view: StoredCluster,
  { kind, nodes, removal }: Obstacle,
  partition: Partition | undefined,
): Pick<Suspect, 'commands' | 'removal' | 'advice' | 'link'> {
  if (!removal) return {};
  switch (removal.by) {
    case 'ending-fault':
      return {
        commands: [commandStep(['kafka-lab', 'fault', 'clear', String(nodes[0])])],
        ...((removal.fault.kind === 'cut' || removal.fault.kind === 'delay') && { link: removal.fault }),
      };
    case 'zookeeper-return':
      return kind === 'zookeeper-emptied' ? {} : { commands: zooKeeperReturn(view).map(commandStep) };
    case 'node-return': {
      const { node } = removal;
      const isVoter = downVoters(view).some(({ id }) => id === node.id);
      const commands = isVoter ? stepsThatStart([node]) : brokerRepair(view, partition, [node.id]);
      // `broker start` uses the node's last working settings, so the compose file would fail again.
      const needsEdit = containerOfNode(view, node.id)?.exit?.setting !== undefined;
      return needsEdit ? {} : { commands };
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

/** The fix lets the broker advertise the address at which the clients or the other brokers do reach it. */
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
  const commands = restartWith([broker.id], { ...(listeners && { listeners }), 'advertised.listeners': value }).map(
    commandStep,
  );
  const fact = causeText(view, addressObstacle(reachability, origin, broker)!);
  const sharesListener = broker.container !== undefined && advertised.length === 1 && brokers.length > 1;
  const text: Phrase = sharesListener
    ? ['{0}. Containers and clients outside them usually need separate listeners', fact]
    : fact;
  return [{ kind: 'wrong-address', nodes: [broker.id], text, ...(!projectOf(view) && { commands }) }];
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
      text: ['the controller does not look at the reassignment again'],
      commands,
    };
  }
  const limit = unmeetableSizeLimit(view, partition);
  if (limit !== undefined) {
    const commands = sizeLimitRepair(view, partition).map(commandStep);
    yield { kind: 'size-limit', nodes: [], text: ['no batch fits into {0}', `max.message.bytes=${limit}`], commands };
  }
  const minIsr = effectiveMinIsr(view, partition);
  if (kind !== 'no-writes' || !hasFewReplicas(view, partition)) return;
  yield {
    kind: 'few-replicas',
    nodes: [],
    text: ['the replication factor is {0}, so the ISR never reaches min.insync.replicas={1}', replicas.length, minIsr],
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
  // A throttle that slows no running replica is not in the way yet, but a fix may remove it.
  const text: Phrase = present ?? ['a throttle would slow the replicas that return'];
  const throttle: Obstacle = { kind: 'throttle', nodes: [], text, removal: { by: 'ending-throttles', partition } };
  return suspectOf(view, throttle);
}

function missingBrokerSuspect(view: StoredCluster, partition: Partition): readonly Suspect[] {
  const nodes = unknownReplicas(view, partition);
  return nodes.length > 0 ? [{ kind: 'missing-broker', nodes, text: unknownReplicasText(partition, nodes) }] : [];
}

function settingSuspect(view: StoredCluster, topic: string): readonly Suspect[] {
  const settings = creationSettings(view, topic);
  const ids = view.nodes().flatMap((node) => (isBroker(node) ? node.id : []));
  const fitting = fittingSettings(settings, ids.length);
  if (Object.keys(fitting).length === 0) return [];
  const { setting, replicationFactor, minIsrSetting, minIsr } = settings;
  const hasFewBrokers = replicationFactor > ids.length;
  const limit: Phrase = hasFewBrokers ? countPhrase(ids.length, 'broker') : `${minIsrSetting}=${minIsr}`;
  const text: Phrase = ['{0} does not fit {1}', `${setting}=${replicationFactor}`, limit];
  return [
    {
      kind: hasFewBrokers ? 'few-brokers' : 'few-replicas',
      nodes: [],
      text,
    },
  ];
}

/** Whether one of these commands ends the condition. */
export function isTouchedBy(commands: readonly Words[], { nodes, commands: steps = [] }: Suspect): boolean {
  const ownCommands = commandsOf(steps);
  return commands.some((words) => {
    const [, noun, verb = '', ...ids] = words;
    if (!['clear', 'start', 'resume'].includes(verb))
      return words[0] !== 'kafka-lab' && ownCommands.some((own) => shellText(own) === shellText(words));
    const namesNode = ids.length === 0 || nodes.length === 0 || nodes.some((id) => ids.includes(String(id)));
    return namesNode && ownCommands.some((own) => own[1] === noun && own[2] === verb);
  });
}
