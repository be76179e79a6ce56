import { firstSession } from '../cluster/zookeeper/zxids';
import { javaStringHash } from '../jvm/hashOrder';
import { scalaMutableOrder } from '../jvm/scalaOrder';
import type { ClusterRecord } from '../model/records';
import { logFacts } from '../profiles/logFacts';
import { routeTo } from './connections';
import type { LoggedCluster } from './loggedCluster';
import { immutableMapOrder, mutableMapOrder } from './orders';
import { finishStart, loadLogs, resign, zooKeeperValues } from './processes';
import { fenceOldFetches, isLeaderRequest, logIsrChange, splitIntoRequests } from './replicas';
import type { LoggedNode, LoggedPartition } from './state';
import {
  applyChangeIf,
  elect,
  electOfflinePartitions,
  isElection,
  isOffline,
  sendStates,
  stopReplicas,
  takeOffline,
  updateMetadata,
} from './stateMachines';
import { logNewPartitions, logReassignment } from './zooKeeperTopics';

// The events of kafka.controller.KafkaController that concern brokers and leaders.

/**
 * Logs the pending decisions of the controller in ZooKeeper mode. @param next the history record after the decisions
 */
export function logZooKeeperDecisions(cluster: LoggedCluster, next: ClusterRecord | undefined): void {
  logNewPartitions(cluster);
  if (next?.type === 'NodeProcessRecord' && next.process === 'stopped') logControlledShutdown(cluster, next.id);
  while (cluster.changes.size > 0) {
    const withNewIsr = mutableMapOrder([...cluster.changes.keys()]).filter((partition) => {
      const before = partition.state;
      const wasApplied = applyChangeIf(cluster, partition, (change) => isLeaderRequest(cluster, before, change));
      if (wasApplied) logIsrChange(cluster, partition, before);
      return wasApplied;
    });
    for (const { length } of splitIntoRequests(withNewIsr)) updateMetadata(cluster, length);
    for (const partition of [...cluster.changes.keys()]) logReassignment(cluster, partition);
    const toElect = immutableMapOrder(
      [...cluster.changes].flatMap(([each, [change]]) => (isElection(change!) ? each : [])),
    );
    if (toElect[0])
      cluster.write(cluster.controller, 'election-asked', {
        chosen: toElect,
        isUnclean: isOffline(cluster, toElect[0]),
      });
    elect(cluster, toElect);
    const others = [...cluster.changes.keys()].filter((each) => applyChangeIf(cluster, each, () => true));
    if (others.length > 0) sendStates(cluster, others);
  }
}

/**
 * KafkaController.doControlledShutdown. The broker repeats its request if it still leads partitions that have more than
 * one replica.
 */
function logControlledShutdown(cluster: LoggedCluster, id: number): void {
  const peer = cluster.nodes.get(id);
  if (!peer?.isAlive || !cluster.controller?.isRunning || peer.properties['controlled.shutdown.enable'] === 'false')
    return;
  peer.memory.isShuttingDown = true;
  cluster.write(peer, 'shutdown-begins', { isControlled: true });
  const replicatedPartitions = cluster.partitionsOn(peer).filter(({ state }) => state.replicas.length > 1);
  for (let retries = 2; retries >= 0; retries--) {
    cluster.write(cluster.controller, 'shutdown-requested', { peer });
    const followerPartitions = replicatedPartitions.filter(({ state }) => state.leader !== id);
    const remaining = elect(
      cluster,
      replicatedPartitions.filter(({ state }) => state.leader === id),
    );
    updateMetadata(cluster, 0);
    stopReplicas(cluster, peer, followerPartitions);
    takeOffline(cluster, peer, followerPartitions);
    fenceOldFetches(cluster, peer);
    cluster.write(peer, 'shutdown-answered', { remaining, count: remaining.length, retries });
    if (remaining.length === 0) return;
  }
}

/** A broker opens a session and creates its znode (KafkaController.onBrokerStartup). */
export function logNewSession(cluster: LoggedCluster, peer: LoggedNode): void {
  const otherBrokers = cluster.alive;
  const { hasStarted } = peer.memory;
  const isStarting = !hasStarted && cluster.rule === 'came-up';
  peer.isAlive = true;
  if (hasStarted) {
    cluster.write(peer, 'session-expired', zooKeeperValues(cluster, peer));
    resign(cluster, peer);
  }
  peer.session = `0x${(firstSession + cluster.sessionCount++).toString(16)}`;
  peer.memory.correlationId = 0;
  cluster.write(peer, 'session-opened', zooKeeperValues(cluster, peer));
  if (!hasStarted) loadLogs(cluster, peer);
  cluster.write(peer, 'znode-created');
  finishStart(cluster, peer);
  setReaction(cluster, () => {
    cluster.write(
      cluster.controller,
      'broker-added',
      { peer, isStarting },
      isStarting ? routeTo(cluster, cluster.controller!, peer) : {},
    );
    updateMetadata(cluster, 0, otherBrokers);
    updateMetadata(cluster, cluster.partitionsOn().length, [peer]);
    const assigned = cluster.partitionsOn(peer);
    if (assigned.length > 0) sendStates(cluster, assigned, (node) => node === peer);
    electOfflinePartitions(cluster);
  });
}

/** A broker's znode is gone (KafkaController.onBrokerFailure). */
export function logLostSession(cluster: LoggedCluster, peer: LoggedNode): void {
  peer.memory.inbox = [];
  setReaction(cluster, () => {
    cluster.write(cluster.controller, 'broker-lost', { peer, wasShutDown: peer.process === 'stopped' });
    loseReplicas(cluster, peer, cluster.partitionsOn(peer));
  });
}

/** The controller asks a broker which replicas were in its failed directory. */
export function logOfflineReplicas(cluster: LoggedCluster, peer: LoggedNode, dir: string): void {
  setReaction(cluster, () => {
    const assigned = cluster.partitionsOn(peer);
    const lost = mutableMapOrder(assigned.filter((each) => peer.dirOf(each) === dir));
    sendStates(cluster, assigned, (node) => node === peer);
    cluster.write(cluster.controller, 'dir-reported', { peer, lost });
    loseReplicas(cluster, peer, lost);
  });
}

/** KafkaController.onReplicasBecomeOffline */
function loseReplicas(cluster: LoggedCluster, peer: LoggedNode, lost: readonly LoggedPartition[]): void {
  const hasOffline = cluster.partitionsOn().some((each) => isOffline(cluster, each));
  if (hasOffline) updateMetadata(cluster, 0);
  electOfflinePartitions(cluster);
  takeOffline(cluster, peer, lost);
  if (logFacts[cluster.view.profile.toolVersion].repeatsMetadata ? !hasOffline : lost.length === 0)
    updateMetadata(cluster, 0, cluster.alive);
}

/** KafkaController.onControllerFailover */
export function logFailover(cluster: LoggedCluster): void {
  setReaction(cluster, () => {
    const { controller, alive } = cluster;
    const deadBrokers = cluster.filterNodes(({ isAlive }) => !isAlive);
    const all = scalaMutableOrder([...cluster.topics.values()], ({ topic }) => javaStringHash(topic));
    const ineligible = all.filter(({ partitions }) =>
      partitions.some(({ state }) => deadBrokers.some(({ id }) => state.replicas.includes(id))),
    );
    cluster.write(controller, 'becomes-controller', {
      all,
      ineligible,
      deleting: all.filter(({ isDeleting }) => isDeleting),
    });
    for (const peer of alive) {
      peer.memory.correlationId = 0;
      cluster.write(controller, 'sender-starts', { peer });
    }
    updateMetadata(cluster, 0, alive);
    const withLiveReplica = cluster
      .partitionsOn()
      .filter(({ state }) => alive.some(({ id }) => state.replicas.includes(id)));
    if (withLiveReplica.length > 0) sendStates(cluster, withLiveReplica);
    for (const peer of deadBrokers) takeOffline(cluster, peer, cluster.partitionsOn(peer));
    electOfflinePartitions(cluster);
    cluster.write(controller, 'controller-ready');
  });
}

function setReaction(cluster: LoggedCluster, reaction: () => void): void {
  if (cluster.controller?.isRunning && cluster.controller.isAlive) cluster.reaction = reaction;
}
