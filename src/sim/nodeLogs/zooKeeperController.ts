import { javaStringHash } from '../../base/jvm/hashOrder';
import { scalaMutableOrder } from '../../base/jvm/scalaOrder';
import { logFacts } from '../../base/profiles/logFacts';
import { settingIn } from '../../base/profiles/settingValues';
import type { ElectionType } from '../../base/protocol/fields';
import { brokerJson } from '../cluster/zookeeper/znodeJson';
import type { ClusterNode } from '../model/cluster';
import type { ClusterRecord, RecordOf } from '../model/records';
import { immutableMapOrder, mutableMapOrder, trieOrder } from './collections';
import { nodesView, peerAsSeenBy } from './connections';
import { currentStatesOf, requestValues } from './controllerRequests';
import type { LoggedCluster } from './loggedCluster';
import { finishStart, loadLogs, logResignation, openSession } from './processes';
import { isLeaderRequest, logIsrChange, refuseFetchesWithOldEpoch, splitIntoRequests } from './replicas';
import { type LoggedNode, type LoggedPartition, type LoggedTopic, partitionValues, replicaLogOf } from './state';
import {
  applyChangeIf,
  electLeaders,
  electOfflinePartitions,
  isElection,
  isOffline,
  sendLeaderAndIsr,
  sendStopReplica,
  sendUpdateMetadata,
  setReplicasOffline,
} from './stateMachines';
import { logNewPartitions, logReassignment } from './zooKeeperTopics';

// The events of kafka.controller.KafkaController that concern brokers and leaders.

/** The default of controlled.shutdown.max.retries. */
const maxShutdownAttempts = 3;
/** Scala's immutable sets keep the insertion order up to this size. Larger sets have the order of a hash trie. */
const maxSmallSetSize = 4;
/** The load factor of Scala's mutable hash sets. It determines the capacity of a set, and so its order. */
const loadFactor = 0.75;

/** Logs the pending decisions of the controller. `next` is the history record after the decisions. */
export function logZooKeeperDecisions(cluster: LoggedCluster, next: ClusterRecord | undefined): void {
  logNewPartitions(cluster);
  if (next?.type === 'NodeProcessRecord' && next.process === 'stopped') logControlledShutdown(cluster, next.id);
  while (cluster.pendingChanges.size > 0) {
    // First apply the ISR changes that leaders requested. Reassignments, elections and other changes follow.
    const withNewIsr = mutableMapOrder([...cluster.pendingChanges.keys()]).filter((partition) => {
      const before = partition.state;
      const wasApplied = applyChangeIf(cluster, partition, (change) => isLeaderRequest(cluster, before, change));
      if (wasApplied) logIsrChange(cluster, partition, before);
      return wasApplied;
    });
    for (const partitions of splitIntoRequests(withNewIsr)) sendUpdateMetadata(cluster, partitions);
    for (const partition of [...cluster.pendingChanges.keys()]) logReassignment(cluster, partition);
    const toElect = [...cluster.pendingChanges].flatMap(([each, [change]]) => (isElection(change!) ? each : []));
    if (toElect[0]) logRequestedElections(cluster, toElect, isOffline(cluster, toElect[0]) ? 'unclean' : 'preferred');
    const others = [...cluster.pendingChanges.keys()].filter((each) => applyChangeIf(cluster, each, () => true));
    if (others.length > 0) sendLeaderAndIsr(cluster, others);
  }
}

/** Logs the elections of one request (KafkaController.onReplicaElection), including those that have failed. */
export function logRequestedElections(
  cluster: LoggedCluster,
  successful: readonly LoggedPartition[],
  type: ElectionType,
): void {
  const partitions = [...successful, ...cluster.failedElections.splice(0)];
  // Kafka filters the set of all partitions, so even a few of them have the order of a large set.
  const allPartitions = cluster.partitionsOn(/* any broker */);
  const toElect = (allPartitions.length > maxSmallSetSize ? trieOrder : immutableMapOrder)(partitions);
  cluster.write(cluster.controller, 'election-asked', { toElect, isUnclean: type === 'unclean' });
  electLeaders(cluster, toElect, type);
}

/**
 * KafkaController.doControlledShutdown. The broker repeats its request if it still leads partitions that have more than
 * one replica.
 */
function logControlledShutdown(cluster: LoggedCluster, id: number): void {
  const peer = cluster.nodes.get(id);
  if (cluster.causingTimer === 'shutdown-timed-out') return;
  if (
    !peer?.hasSession ||
    !peer.processMemory.hasStarted ||
    !cluster.controller?.isRunning ||
    settingIn(peer.properties, 'controlled.shutdown.enable') === false
  )
    return;
  peer.processMemory.isShuttingDown = true;
  cluster.write(peer, 'shutdown-begins', { isControlled: true });
  const replicatedPartitions = cluster.partitionsOn(peer).filter(({ state }) => state.replicas.length > 1);
  for (let retries = maxShutdownAttempts - 1; retries >= 0; retries--) {
    cluster.write(cluster.controller, 'shutdown-requested', { peer });
    const followerPartitions = replicatedPartitions.filter(({ state }) => state.leader !== id);
    const remaining = electLeaders(
      cluster,
      replicatedPartitions.filter(({ state }) => state.leader === id),
    );
    sendUpdateMetadata(cluster);
    const stopped = currentStatesOf(followerPartitions);
    sendStopReplica(cluster, peer, followerPartitions, { states: stopped });
    setReplicasOffline(cluster, peer, followerPartitions);
    refuseFetchesWithOldEpoch(cluster, peer);
    cluster.write(peer, 'shutdown-answered', { remaining, count: remaining.length, retries });
    if (remaining.length > 0) continue;
    // The broker closes its port as soon as it has the answer, often before it has answered the last StopReplica.
    const { closesPortEarly } = logFacts[cluster.view.profile.toolVersion];
    const losesRequest = closesPortEarly && stopped.size > 0 && cluster.controller !== peer;
    if (losesRequest && cluster.wouldLog(cluster.controller, 'request-disconnected')) {
      const request = requestValues(cluster, { type: 'StopReplica', states: () => stopped });
      cluster.write(cluster.controller, 'request-disconnected', { ...request, peer });
    }
    return;
  }
}

/** A broker opens a session and creates its znode (KafkaController.onBrokerStartup). */
export function logNewSession(cluster: LoggedCluster, peer: LoggedNode): void {
  const otherBrokers = cluster.aliveBrokers;
  const { hasStarted } = peer.processMemory;
  // The timer 'came-up' gives a broker its session. The brokers of a new cluster get theirs without a timer.
  const isStarting = !hasStarted && cluster.causingTimer === 'came-up';
  peer.hasSession = true;
  if (hasStarted) {
    cluster.write(peer, 'session-expired');
    logResignation(cluster, peer);
  }
  openSession(cluster, peer);
  cluster.sessionCount++;
  peer.processMemory.correlationId = 0;
  if (!hasStarted) loadLogs(cluster, peer);
  const dataLength = brokerJson(nodesView(cluster), peer as unknown as ClusterNode, cluster.nowMs).length;
  cluster.write(peer, 'znode-created', { dataLength, owner: BigInt(peer.zooKeeperSessionId) });
  finishStart(cluster, peer);
  setReaction(cluster, () => {
    const target = peerAsSeenBy(cluster, cluster.controller!, peer);
    cluster.write(cluster.controller, 'broker-added', { peer: target, isStarting, ip: isStarting && target.ip });
    sendUpdateMetadata(cluster, [], otherBrokers);
    sendUpdateMetadata(cluster, cluster.partitionsOn(/* any broker */), [peer]);
    const assigned = cluster.partitionsOn(peer);
    if (assigned.length > 0) sendLeaderAndIsr(cluster, assigned, (node) => node === peer);
    electOfflinePartitions(cluster);
  });
}

/** A broker's znode is gone (KafkaController.onBrokerFailure). */
export function logLostSession(cluster: LoggedCluster, peer: LoggedNode): void {
  const { unansweredRequest } = peer.processMemory;
  const isCutOffController = peer.isRunning && peer === cluster.controller;
  // A controller that loses its session but keeps running remembers the partitions that it led.
  const led = isCutOffController ? cluster.partitionsOn(peer).filter(({ state }) => state.leader === peer.id) : [];
  peer.processMemory.ledAtSessionEnd = currentStatesOf(led);
  peer.processMemory.waitingActions = [];
  peer.processMemory.unansweredRequest = undefined;
  setReaction(cluster, () => {
    cluster.write(cluster.controller, 'broker-lost', {
      ...unansweredRequest,
      peer,
      wasShutDown: peer.process === 'stopped',
      isInterrupted: unansweredRequest !== undefined,
      isConnected: !peer.isDown,
    });
    handleLostReplicas(cluster, peer, cluster.partitionsOn(peer));
  });
}

/** The controller asks a broker which replicas were in its failed directory. */
export function logOfflineReplicas(cluster: LoggedCluster, peer: LoggedNode, dir: string): void {
  setReaction(cluster, () => {
    sendLeaderAndIsr(cluster, cluster.partitionsOn(peer), (node) => node === peer);
    cluster.write(cluster.controller, 'dir-failure-noticed', { peer });
    // The controller deletes the notification. That triggers its watch again, with an empty list of brokers.
    cluster.write(cluster.controller, 'dir-failure-noticed', { peer: [] });
    handleFailedDirs(cluster, peer, new Set([dir]));
  });
}

/** A broker's answer to LeaderAndIsr names its replicas in failed directories. The controller takes them offline. */
function handleFailedDirs(cluster: LoggedCluster, peer: LoggedNode, dirs: ReadonlySet<string>): void {
  const lost = mutableMapOrder(cluster.partitionsOn(peer).filter((each) => dirs.has(peer.dirOf(each))));
  if (lost.length === 0) return;
  cluster.write(cluster.controller, 'dir-reported', { peer, lost });
  handleLostReplicas(cluster, peer, lost);
}

/** The controller replaces the leaders and shrinks the ISRs of lost replicas (onReplicasBecomeOffline). */
function handleLostReplicas(cluster: LoggedCluster, peer: LoggedNode, lost: readonly LoggedPartition[]): void {
  const hasOffline = cluster.partitionsOn(/* any broker */).some((each) => isOffline(cluster, each));
  if (hasOffline) sendUpdateMetadata(cluster);
  electOfflinePartitions(cluster);
  setReplicasOffline(cluster, peer, lost);
  if (logFacts[cluster.view.profile.toolVersion].sendsExtraUpdateMetadata ? !hasOffline : lost.length === 0)
    sendUpdateMetadata(cluster, [], cluster.aliveBrokers);
}

/** A broker becomes the controller (KafkaController.onControllerFailover). */
export function logFailover(cluster: LoggedCluster): void {
  setReaction(cluster, () => {
    const { controller, aliveBrokers } = cluster;
    const deadBrokers = cluster.filterNodes(({ hasSession }) => !hasSession);
    const hashOf = ({ topic }: LoggedTopic) => javaStringHash(topic);
    const all = scalaMutableOrder([...cluster.topics.values()], hashOf);
    // The topics that cannot be deleted now, because a replica is on a dead broker.
    const ineligible = all.filter(({ partitions }) =>
      partitions.some(({ state }) => deadBrokers.some(({ id }) => state.replicas.includes(id))),
    );
    cluster.write(controller, 'becomes-controller', {
      all,
      ineligible: scalaMutableOrder(ineligible, hashOf, Math.floor((ineligible.length + 1) / loadFactor)),
      isFirst: cluster.epoch === 1,
      deleting: all.filter(({ isDeleting }) => isDeleting),
    });
    for (const peer of aliveBrokers) {
      peer.processMemory.correlationId = 0;
      peer.processMemory.unansweredRequest = undefined;
      cluster.write(controller, 'sender-starts', { peer });
    }
    sendUpdateMetadata(cluster, [], aliveBrokers);
    const withLiveReplica = cluster
      .partitionsOn(/* any broker */)
      .filter(({ state }) => aliveBrokers.some(({ id }) => state.replicas.includes(id)));
    if (withLiveReplica.length > 0) sendLeaderAndIsr(cluster, withLiveReplica);
    for (const peer of deadBrokers) setReplicasOffline(cluster, peer, cluster.partitionsOn(peer));
    electOfflinePartitions(cluster);
    cluster.write(controller, 'controller-ready');
    for (const peer of aliveBrokers) if (peer.failedDirs.size > 0) handleFailedDirs(cluster, peer, peer.failedDirs);
  });
}

/**
 * Stores `reaction`, which logs how the controller handles an event. NodeLogs first reads the controller's decisions
 * that follow the event in the history. Then NodeLogs calls `reaction`.
 * This function does nothing if there is no active controller.
 */
function setReaction(cluster: LoggedCluster, reaction: () => void): void {
  if (cluster.controller?.isRunning && cluster.controller.hasSession) cluster.logReaction = reaction;
}

/**
 * Logs what happens when a replaced controller reaches ZooKeeper again. Meanwhile its own broker (`peer`) has asked for
 * ISR changes. The old controller fails to write them. Then it sends UpdateMetadata for them, which the brokers refuse.
 */
export function logOldController(record: RecordOf<'ControllerFencedRecord'>, cluster: LoggedCluster): void {
  const peer = cluster.nodes.get(record.brokerId);
  if (!peer) return;
  // The broker has asked for a smaller ISR if it has records that its followers did not fetch.
  const shrinking = [...peer.processMemory.ledAtSessionEnd].filter(([partition]) => {
    const { endOffset, highWatermark } = replicaLogOf(partition, peer.id);
    return endOffset > highWatermark;
  });
  if (shrinking.length === 0) return;
  for (const [partition, state] of shrinking)
    cluster.write(peer, 'isr-not-written', {
      ...partitionValues(partition, state),
      outOfSync: state.isr.filter((id) => id !== peer.id),
    });
  const receivers = cluster.aliveBrokers.filter((node) => node !== peer);
  const { topics } = requestValues(cluster, { type: 'UpdateMetadata', states: () => new Map(shrinking) });
  // The old controller does not know that its own session has ended.
  const liveBrokers = [peer, ...receivers];
  for (const node of receivers) cluster.write(node, 'old-controller', { ...record, liveBrokers, topics });
}
