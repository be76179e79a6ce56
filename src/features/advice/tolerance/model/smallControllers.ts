import { noLeader, type Partition } from '../../../../sim/model/cluster';
import type { PartitionChangeRecord } from '../../../../sim/model/records';
import { electInZooKeeper, electPreferredInZooKeeper, type LeaderAndIsrChange } from '../../../../sim/rules/election';
import { removeReplicaInZooKeeper } from '../../../../sim/rules/isr';
import {
  changeByZooKeeperController,
  changeByZooKeeperLeader,
  changeInKraft,
  type PartitionTarget,
} from '../../../../sim/rules/partitionChange';
import { areRacksApart, isLinked, type Link } from './links';
import { isUp, nodeOf, type SmallCluster, type SmallNode, storeId, withLeaderAndIsr } from './smallCluster';

/**
 * The choices of a transition that chance or the order of the assignment makes. Without them, it acts like the
 * simulator.
 */
export interface Luck {
  /** The replica that an election takes if it may. */
  readonly leaderId?: number | undefined;
  /** The broker that becomes ZooKeeper's next controller. */
  readonly controllerId?: number | undefined;
}

/** When a controller asks which rule. The callers in `sim/cluster/kraft` and `sim/cluster/zookeeper` do the same. */
export interface SmallController {
  isAvailable(cluster: SmallCluster): boolean;
  canOpenAndEndSessions(cluster: SmallCluster): boolean;
  /** The node that gets the brokers' heartbeats. */
  sessionPeer(cluster: SmallCluster): number;
  /** Whether the links let the broker's heartbeats arrive. */
  reachesSessionPeer(cluster: SmallCluster, broker: SmallNode): boolean;
  /** The links over which a broker gets the controller's decisions. */
  metadataLinks(cluster: SmallCluster, broker: SmallNode): readonly Link[];
  hears(cluster: SmallCluster, broker: SmallNode): boolean;
  openSession(cluster: SmallCluster, broker: SmallNode, luck: Luck): void;
  endSession(cluster: SmallCluster, broker: SmallNode, luck: Luck): void;
  /** The controller works again after a freeze or a cut link. */
  resume(cluster: SmallCluster, luck: Luck): void;
  changeIsr(cluster: SmallCluster, isr: readonly number[]): void;
  electPreferred(cluster: SmallCluster): void;
}

export function smallControllerOf({ facts }: SmallCluster): SmallController {
  return facts.usesKraft ? kraft : zooKeeper;
}

/** Whether a broker has a session that gets no heartbeats. */
export function isSilent(cluster: SmallCluster, broker: SmallNode): boolean {
  if (!broker.hasSession) return false;
  return broker.process !== 'running' || !smallControllerOf(cluster).reachesSessionPeer(cluster, broker);
}

export function isZooKeeperDown(cluster: SmallCluster): boolean {
  return !cluster.facts.usesKraft && !zooKeeper.canOpenAndEndSessions(cluster);
}

function applyChange(cluster: SmallCluster, change: PartitionChangeRecord | undefined): void {
  if (!change) return;
  const { partition: before } = cluster;
  const { leader = before.leader, isr = before.isr, elr = before.elr, lastKnownElr = before.lastKnownElr } = change;
  cluster.partition = withLeaderAndIsr(before.replicas, { leader, isr, elr, lastKnownElr }, change.leaderEpoch);
}

/** The partition with this replica first in its assignment. */
function preferring({ partition }: SmallCluster, leaderId: number | undefined): Partition {
  if (leaderId === undefined) return partition;
  return { ...partition, replicas: [leaderId, ...partition.replicas.filter((id) => id !== leaderId)] };
}

const isOnlineIn = (cluster: SmallCluster) => (id: number) => nodeOf(cluster, id)!.hasSession;

/** Whether a voter is up, and more than half of the voters are up and can connect to it. */
export function isFollowedByMajority(cluster: SmallCluster, id: number): boolean {
  const leader = nodeOf(cluster, id);
  if (!leader || !isUp(leader)) return false;
  let count = 0;
  for (const node of cluster.nodes) if (node.member.isVoter && isUp(node) && isLinked(cluster, node, id)) count++;
  return count > cluster.facts.voterIds.length / 2;
}

// KRaft

function changeWithKraft(cluster: SmallCluster, target: PartitionTarget, leaderId?: number): void {
  const { shape, profile } = cluster.facts;
  const rules = {
    isOnline: isOnlineIn(cluster),
    minIsr: Math.min(shape.minInsyncReplicas, cluster.partition.replicas.length),
    hasElr: shape.hasElr,
    reassignmentCompletion: profile.reassignmentCompletion,
    shrinkStartsEpoch: false,
    controllerEpoch: 0,
  };
  const election = shape.allowsUnclean ? 'unclean' : 'online';
  applyChange(cluster, changeInKraft(preferring(cluster, leaderId), { election, ...target }, rules));
}

function removeWithKraft(cluster: SmallCluster, id: number, isUnclean: boolean, { leaderId }: Luck): void {
  const { isr, elr } = cluster.partition;
  if (!isr.includes(id) && !(isUnclean && elr.includes(id))) return;
  const target = { isr: isr.filter((each) => each !== id), uncleanShutdownReplicas: isUnclean ? [id] : [] };
  changeWithKraft(cluster, target, leaderId);
}

const kraft: SmallController = {
  isAvailable(cluster) {
    if (cluster.controllerId === storeId) return !cluster.isQuorumDown;
    return !cluster.hasResigned && isFollowedByMajority(cluster, cluster.controllerId);
  },
  canOpenAndEndSessions: (cluster) => kraft.isAvailable(cluster),
  sessionPeer: ({ controllerId }) => controllerId,
  reachesSessionPeer: (cluster, broker) =>
    cluster.controllerId === noLeader || isLinked(cluster, broker, cluster.controllerId),
  metadataLinks: ({ controllerId }, { id }) => (controllerId === noLeader ? [] : [[id, controllerId]]),
  hears: (cluster, broker) => kraft.reachesSessionPeer(cluster, broker),
  openSession(cluster, broker, luck) {
    if (broker.process === 'starting' && cluster.facts.shape.hasElr)
      removeWithKraft(cluster, broker.id, broker.uncleanShutdown, luck);
    broker.hasSession = true;
    broker.process = 'running';
    if (cluster.partition.leader === noLeader) changeWithKraft(cluster, {}, luck.leaderId);
  },
  endSession(cluster, broker, luck) {
    broker.hasSession = false;
    removeWithKraft(cluster, broker.id, false, luck);
  },
  resume: () => undefined,
  changeIsr: (cluster, isr) => changeWithKraft(cluster, { isr }),
  electPreferred: (cluster) => changeWithKraft(cluster, { election: 'preferred' }),
};

// ZooKeeper

function changeWithZooKeeper(cluster: SmallCluster, change: LeaderAndIsrChange | undefined): void {
  if (change) applyChange(cluster, changeByZooKeeperController(cluster.partition, change, 0, false));
}

function electWithZooKeeper(cluster: SmallCluster, { leaderId }: Luck): void {
  const { allowsUnclean } = cluster.facts.shape;
  changeWithZooKeeper(cluster, electInZooKeeper(preferring(cluster, leaderId), isOnlineIn(cluster), allowsUnclean));
}

/** What a controller does when it gets its role. It does not see that a broker has left and returned meanwhile. */
function syncWithZooKeeper(cluster: SmallCluster, luck: Luck): void {
  for (const { id, hasSession } of cluster.nodes)
    if (!hasSession) changeWithZooKeeper(cluster, removeReplicaInZooKeeper(cluster.partition, id));
  if (cluster.partition.leader === noLeader) electWithZooKeeper(cluster, luck);
}

/** The brokers that can become ZooKeeper's controller. The simulator takes the first. */
export function controllerCandidates(cluster: SmallCluster): readonly SmallNode[] {
  const candidates = cluster.nodes.filter((node) => node.hasSession && !isSilent(cluster, node));
  return candidates.sort((one, other) => other.sessionNumber - one.sessionNumber);
}

const zooKeeper: SmallController = {
  isAvailable(cluster) {
    const controller = nodeOf(cluster, cluster.controllerId);
    return controller !== undefined && !isSilent(cluster, controller);
  },
  canOpenAndEndSessions(cluster) {
    const { voterIds } = cluster.facts;
    return voterIds.length === 0 || voterIds.some((id) => isFollowedByMajority(cluster, id));
  },
  sessionPeer: () => storeId,
  reachesSessionPeer(cluster, broker) {
    if (!isLinked(cluster, broker, storeId)) return false;
    const { voterIds } = cluster.facts;
    const serves = (id: number): boolean =>
      !areRacksApart(broker, nodeOf(cluster, id)!) && isFollowedByMajority(cluster, id);
    return voterIds.length === 0 || voterIds.some(serves);
  },
  metadataLinks({ controllerId }, { id, hasSession }) {
    const forSession: readonly Link[] = hasSession ? [] : [[id, storeId]];
    return controllerId === noLeader ? forSession : [...forSession, [controllerId, id]];
  },
  hears(cluster, broker) {
    const controller = nodeOf(cluster, cluster.controllerId);
    const isKnown = broker.hasSession || zooKeeper.reachesSessionPeer(cluster, broker);
    return isKnown && controller !== undefined && isLinked(cluster, controller, broker.id);
  },
  openSession(cluster, broker, luck) {
    broker.hasSession = true;
    broker.process = 'running';
    broker.sessionNumber = 1 + Math.max(...cluster.nodes.map(({ sessionNumber }) => sessionNumber));
    if (cluster.controllerId === noLeader) cluster.controllerId = broker.id;
    if (zooKeeper.isAvailable(cluster)) syncWithZooKeeper(cluster, luck);
  },
  endSession(cluster, broker, luck) {
    broker.hasSession = false;
    if (cluster.controllerId === broker.id) {
      cluster.controllerId = luck.controllerId ?? controllerCandidates(cluster)[0]?.id ?? noLeader;
      if (cluster.controllerId !== noLeader) syncWithZooKeeper(cluster, luck);
    } else if (zooKeeper.isAvailable(cluster)) {
      if (cluster.partition.leader === broker.id) electWithZooKeeper(cluster, luck);
      changeWithZooKeeper(cluster, removeReplicaInZooKeeper(cluster.partition, broker.id));
    }
  },
  resume: syncWithZooKeeper,
  changeIsr: (cluster, isr) => applyChange(cluster, changeByZooKeeperLeader(cluster.partition, isr, 0)),
  electPreferred: (cluster) =>
    changeWithZooKeeper(cluster, electPreferredInZooKeeper(cluster.partition, isOnlineIn(cluster))),
};
