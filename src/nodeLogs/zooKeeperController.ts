import { firstSession } from '../cluster/zookeeper/zxids';
import { javaStringHash } from '../jvm/hashOrder';
import { scalaMutableOrder } from '../jvm/scalaOrder';
import type { ClusterRecord } from '../model/records';
import { logFacts } from '../profiles/logFacts';
import { routeTo } from './connections';
import type { LoggedCluster } from './loggedCluster';
import { inImmutableMap, inMutableMap } from './orders';
import { finishStart, loadLogs, resign, zooKeeperOf } from './processes';
import { fenceOldFetches, inRequests, isAskedByLeader, logIsrChange } from './replicas';
import type { LoggedNode, LoggedPartition } from './state';
import {
  elect,
  electOfflinePartitions,
  isElection,
  isOffline,
  sendStates,
  stopReplicas,
  takeChange,
  takeOffline,
  updateMetadata,
} from './stateMachines';
import { logNewPartitions, logReassignment } from './zooKeeperTopics';

// The events of kafka.controller.KafkaController that concern brokers and leaders.

/** Logs the waiting decisions of a broker that is the controller. @param next the record after them */
export function logBrokerDecisions(cluster: LoggedCluster, next: ClusterRecord | undefined): void {
  logNewPartitions(cluster);
  if (next?.type === 'NodeProcessRecord' && next.process === 'stopped') shutDownControlled(cluster, next.id);
  while (cluster.changes.size > 0) {
    const altered = inMutableMap([...cluster.changes.keys()]).filter((partition) => {
      const before = partition.state;
      const isAsked = takeChange(cluster, partition, (change) => isAskedByLeader(cluster, before, change));
      if (isAsked) logIsrChange(cluster, partition, before);
      return isAsked;
    });
    for (const { length } of inRequests(altered)) updateMetadata(cluster, length);
    for (const partition of [...cluster.changes.keys()]) logReassignment(cluster, partition);
    const chosen = inImmutableMap(
      [...cluster.changes].flatMap(([each, [change]]) => (isElection(change!) ? each : [])),
    );
    if (chosen[0])
      cluster.write(cluster.controller, 'election-asked', { chosen, isUnclean: isOffline(cluster, chosen[0]) });
    elect(cluster, chosen);
    const others = [...cluster.changes.keys()].filter((each) => takeChange(cluster, each, () => true));
    if (others.length > 0) sendStates(cluster, others);
  }
}

/** KafkaController.doControlledShutdown. The broker asks again if it still leads partitions with other replicas. */
function shutDownControlled(cluster: LoggedCluster, id: number): void {
  const peer = cluster.nodes.get(id);
  if (!peer?.isAlive || !cluster.controller?.isRunning || peer.properties['controlled.shutdown.enable'] === 'false')
    return;
  peer.memory.isShuttingDown = true;
  cluster.write(peer, 'shutdown-begins', { isControlled: true });
  const shared = cluster.partitionsOn(peer).filter(({ state }) => state.replicas.length > 1);
  for (let retries = 2; retries >= 0; retries--) {
    cluster.write(cluster.controller, 'shutdown-requested', { peer });
    const followed = shared.filter(({ state }) => state.leader !== id);
    const remaining = elect(
      cluster,
      shared.filter(({ state }) => state.leader === id),
    );
    updateMetadata(cluster, 0);
    stopReplicas(cluster, peer, followed);
    takeOffline(cluster, peer, followed);
    fenceOldFetches(cluster, peer);
    cluster.write(peer, 'shutdown-answered', { remaining, count: remaining.length, retries });
    if (remaining.length === 0) return;
  }
}

/** A broker opens a session and creates its znode (KafkaController.onBrokerStartup). */
export function logNewSession(cluster: LoggedCluster, peer: LoggedNode): void {
  const others = cluster.alive;
  const { hasStarted } = peer.memory;
  const isStarting = !hasStarted && cluster.rule === 'came-up';
  peer.isAlive = true;
  if (hasStarted) {
    cluster.write(peer, 'session-expired', zooKeeperOf(cluster, peer));
    resign(cluster, peer);
  }
  peer.session = `0x${(firstSession + cluster.sessionCount++).toString(16)}`;
  peer.memory.correlationId = 0;
  cluster.write(peer, 'session-opened', zooKeeperOf(cluster, peer));
  if (!hasStarted) loadLogs(cluster, peer);
  cluster.write(peer, 'znode-created');
  finishStart(cluster, peer);
  react(cluster, () => {
    cluster.write(
      cluster.controller,
      'broker-added',
      { peer, isStarting },
      isStarting ? routeTo(cluster, cluster.controller!, peer) : {},
    );
    updateMetadata(cluster, 0, others);
    updateMetadata(cluster, cluster.partitionsOn().length, [peer]);
    const own = cluster.partitionsOn(peer);
    if (own.length > 0) sendStates(cluster, own, (node) => node === peer);
    electOfflinePartitions(cluster);
  });
}

/** A broker's znode is gone (KafkaController.onBrokerFailure). */
export function logLostSession(cluster: LoggedCluster, peer: LoggedNode): void {
  peer.memory.inbox = [];
  react(cluster, () => {
    cluster.write(cluster.controller, 'broker-lost', { peer, wasShutDown: peer.process === 'stopped' });
    loseReplicas(cluster, peer, cluster.partitionsOn(peer));
  });
}

/** The controller asks a broker which replicas were in its failed directory. */
export function logOfflineReplicas(cluster: LoggedCluster, peer: LoggedNode, dir: string): void {
  react(cluster, () => {
    const own = cluster.partitionsOn(peer);
    const lost = inMutableMap(own.filter((each) => peer.dirOf(each) === dir));
    sendStates(cluster, own, (node) => node === peer);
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
  react(cluster, () => {
    const { controller, alive } = cluster;
    const dead = cluster.nodesThat(({ isAlive }) => !isAlive);
    const all = scalaMutableOrder([...cluster.topics.values()], ({ topic }) => javaStringHash(topic));
    const ineligible = all.filter(({ partitions }) =>
      partitions.some(({ state }) => dead.some(({ id }) => state.replicas.includes(id))),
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
    const hosted = cluster.partitionsOn().filter(({ state }) => alive.some(({ id }) => state.replicas.includes(id)));
    if (hosted.length > 0) sendStates(cluster, hosted);
    for (const peer of dead) takeOffline(cluster, peer, cluster.partitionsOn(peer));
    electOfflinePartitions(cluster);
    cluster.write(controller, 'controller-ready');
  });
}

function react(cluster: LoggedCluster, reaction: () => void): void {
  if (cluster.controller?.isRunning && cluster.controller.isAlive) cluster.reaction = reaction;
}
