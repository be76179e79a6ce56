import { logFacts } from '../../base/profiles/logFacts';
import { lacksVoterList } from '../cluster/kraft/voterList';
import { Addresses } from '../model/addresses';
import type { ClusterNode } from '../model/cluster';
import type { Route } from '../model/network';
import type { ClusterView } from '../model/turn';
import { mutableMapOrder } from './collections';
import type { LoggedCluster } from './loggedCluster';
import type { Passage, Values } from './passageValues';
import { zooKeeperValues } from './processes';
import { heartbeatIntervalMs, preVoteValues } from './quorum';
import { fetchSessionValues } from './replicas';
import type { LoggedNode, Replica } from './state';
import { markerReceivers } from './transactions';
import type { ItemOf } from './values';

/**
 * Kafka logs a connection failure at every retry. We limit the repeats, so that advancing the clock by a week does not
 * fill the log.
 */
const maxRepeats = 60;

// Kafka's default timing.
const controllerRetryMs = 100;
const reconnectBackoffMs = 1000;
const electionTimeoutMs = 1000;
const quorumRequestTimeoutMs = 2000;
const connectionSetupTimeoutMs = 10_000;
const heartbeatTimeoutMs = 4500;
/** The ZooKeeper client waits a random time between 1.1 and 2.1 s. */
const zooKeeperRetryMs = 1600;

/** A connection that a node needs and cannot use. */
interface FailedConnection {
  /** The lines that the node writes at each attempt. */
  readonly passage: Passage;
  /** The node at the other end. If there is no single such node, this is the node that logs. */
  readonly peer: LoggedNode;
  /** The time until the node first logs the failure. */
  readonly firstDelayMs: number;
  /** The time between two attempts to connect. */
  readonly intervalMs: number;
  /** @param repeats the number of earlier attempts */
  readonly logAttempt: (repeats: number) => void;
}

/** Schedules repeated log lines for each new connection failure of a node. Cancels them when the failure has ended. */
export function checkConnections(cluster: LoggedCluster, node: LoggedNode): void {
  const { failedConnections } = node.processMemory;
  const failures = node.isRunning ? [...failuresOf(cluster, node)] : [];
  const currentFailures = new Map(failures.map((failure) => [`${failure.passage} ${failure.peer.id}`, failure]));
  for (const key of failedConnections.keys()) if (!currentFailures.has(key)) failedConnections.delete(key);
  for (const [key, failure] of currentFailures) {
    if (!failedConnections.has(key) && cluster.wouldLog(node, failure.passage))
      logAttempts(cluster, node, key, failure);
  }
}

function logAttempts(cluster: LoggedCluster, node: LoggedNode, key: string, failure: FailedConnection): void {
  const { failedConnections } = node.processMemory;
  failedConnections.set(key, failure);
  const attempt = (repeats: number): void => {
    if (failedConnections.get(key) !== failure) return;
    failure.logAttempt(repeats);
    if (repeats < maxRepeats) cluster.schedule(node, failure.intervalMs, () => attempt(repeats + 1));
  };
  cluster.schedule(node, failure.firstDelayMs, () => attempt(0));
}

/** A view for code that computes addresses. Such code reads only fields of nodes that LoggedNode also has. */
export function nodesView(cluster: LoggedCluster): ClusterView {
  const { view, nodes } = cluster;
  return {
    nodes: () => [...nodes.values()],
    node: (id: number) => nodes.get(id),
    configuredResources: () => [],
    meta: (name: string) => view.meta(name),
    profile: view.profile,
  } as unknown as ClusterView;
}

/** Finds what `node` reaches when it connects to the advertised address of `peer`. */
function routeTo(cluster: LoggedCluster, node: LoggedNode, peer: LoggedNode): Route {
  return new Addresses(nodesView(cluster)).route(node as unknown as ClusterNode, peer.address);
}

/** The values of `peer` for lines that print its address. `ip` is empty if `node` cannot resolve the name. */
export function peerAsSeenBy(
  cluster: LoggedCluster,
  node: LoggedNode,
  peer: LoggedNode,
): Pick<LoggedNode, 'id' | 'rack' | 'address'> & { readonly ip: string } {
  const { id, rack, address } = peer;
  return { id, rack, address, ip: routeTo(cluster, node, peer).ip ?? '' };
}

/** Whether `node` reaches no listener at the advertised address of `peer`. */
function isUnreachable(cluster: LoggedCluster, node: LoggedNode, peer: LoggedNode): boolean {
  // A route's `end` is either the listener (an object), or a reason such as 'unknown-host'.
  return typeof routeTo(cluster, node, peer).end === 'string';
}

function* failuresOf(cluster: LoggedCluster, node: LoggedNode): Iterable<FailedConnection> {
  const timesOut = (peer: LoggedNode): boolean => peer.process === 'paused' || cluster.isCut(node, peer);
  const failure = <P extends Passage>(
    passage: P,
    peer: LoggedNode,
    timing: Pick<FailedConnection, 'firstDelayMs' | 'intervalMs'>,
    valuesAt: (repeats: number) => NoInfer<Values<P>>,
  ): FailedConnection => ({
    passage,
    peer,
    ...timing,
    logAttempt: (repeats) => cluster.write(node, passage, valuesAt(repeats)),
  });
  const everyBackoff = { firstDelayMs: 0, intervalMs: reconnectBackoffMs };
  const { controller, lastElection, view } = cluster;
  for (const [leaderId, replicas] of node.processMemory.fetchers) {
    const peer = cluster.nodes.get(leaderId);
    if (!peer || replicas.size === 0) continue;
    const hasWrongAddress = peer.wrongAddressFor.has('brokers') && isUnreachable(cluster, node, peer);
    if (!hasWrongAddress && peer.processMemory.hasStarted && !timesOut(peer)) continue;
    const backoffMs =
      cluster.numberSetting(node, 'replica.fetch.backoff.ms', 1000) *
      logFacts[view.profile.toolVersion].fetchBackoffFactor;
    const timeoutMs = timesOut(peer) ? cluster.numberSetting(node, 'replica.socket.timeout.ms', 30_000) : 0;
    // Over a cut link, the later attempts already fail while they connect.
    const intervalMs = (cluster.isCut(node, peer) ? connectionSetupTimeoutMs : timeoutMs) + backoffMs;
    yield failure(
      timeoutMs ? 'fetch-times-out' : 'fetch-refused',
      peer,
      { firstDelayMs: timeoutMs, intervalMs },
      (repeats) => {
        const target = peerAsSeenBy(cluster, node, peer);
        return {
          ...fetchSessionValues(cluster, node, leaderId),
          peer: target,
          ip: target.ip,
          repeats,
          // With a wrong address the fetcher never connected, so it logs no lost connection, like a later attempt.
          // Kafka prints 'INVALID' as the id if there is no fetch session.
          ...(hasWrongAddress && { repeats: 1, sessionId: 'INVALID' }),
          fetched: mutableMapOrder([...replicas]).map(fetchedValues),
          timeoutMs,
          isCut: cluster.isCut(node, peer),
        };
      },
    );
  }
  for (const peer of markerReceivers(cluster, node)) {
    if (peer.isDown) yield failure('marker-refused', peer, everyBackoff, () => ({ peer }));
  }
  if (!node.isKraft) {
    // The ZooKeeper client closes a silent connection after two thirds of the session timeout.
    const silentMs = Math.floor((cluster.numberSetting(node, 'zookeeper.session.timeout.ms') * 2) / 3);
    const { process, isEmptied } = cluster.zooKeeper;
    if (cluster.isCut(node, 'zookeeper') || process === 'paused') {
      // The lines repeat once per session timeout, which is 1.5 * silentMs.
      const timing = { firstDelayMs: silentMs, intervalMs: 1.5 * silentMs };
      yield failure('zookeeper-silent', node, timing, () => ({ ...zooKeeperValues(cluster, node), silentMs }));
    } else if (process !== 'running' || (isEmptied && node.processMemory.hasStarted)) {
      const timing = { firstDelayMs: zooKeeperRetryMs, intervalMs: zooKeeperRetryMs };
      const passage = process === 'running' ? 'zookeeper-rejects' : 'zookeeper-refuses';
      const session = !node.processMemory.hasStarted && { zooKeeperSessionId: '0x0' };
      yield failure(passage, node, timing, () => ({ ...zooKeeperValues(cluster, node), ...session }));
    }
    if (node !== controller) return;
    for (const peer of cluster.aliveBrokers) {
      // The controller retries only while it has requests that the broker has not received.
      if (peer.processMemory.waitingActions.length === 0) continue;
      if (!peer.isDown && !isUnreachable(cluster, node, peer)) continue;
      yield failure('broker-refuses', peer, { firstDelayMs: 0, intervalMs: controllerRetryMs }, () => {
        const target = peerAsSeenBy(cluster, node, peer);
        return { peer: target, ip: target.ip };
      });
    }
    return;
  }
  // The remaining failures need a KRaft quorum as the controller. Early in a migration, a broker is the controller.
  if (!cluster.isControllerKraft) return;
  const hasLeader = controller !== undefined && lastElection.lostSinceMs === null;
  // A follower connects only to its leader. The leader, and a node that has no leader, connect to all voters.
  for (const peer of hasLeader && node !== controller ? [controller] : cluster.voters) {
    if (timesOut(peer)) {
      const timing = { firstDelayMs: quorumRequestTimeoutMs, intervalMs: connectionSetupTimeoutMs };
      yield failure('voter-silent', peer, timing, (repeats) => ({
        peer,
        repeats,
        isLeaderOfNode: peer === node.processMemory.knownController?.controller,
      }));
    } else if (peer.isDown) yield failure('voter-refuses', peer, everyBackoff, () => ({ peer }));
  }
  if (cluster.voters.includes(node) && (!hasLeader || timesOut(controller)) && !lacksVoterList(cluster.view, node)) {
    // A pre-vote begins after a voter's fetch timeout, or when a leader resigns after 1.5 fetch timeouts. We use the
    // longer time for both. The pre-vote fails after the election timeout.
    const roundMs = 1.5 * cluster.numberSetting(node, 'controller.quorum.fetch.timeout.ms') + electionTimeoutMs;
    yield failure('pre-vote-fails', node, { firstDelayMs: roundMs, intervalMs: roundMs }, () =>
      preVoteValues(cluster, node),
    );
  }
  const firstHeartbeatMs = heartbeatIntervalMs / 2;
  // A restarted broker cannot register while the session of its previous process still exists.
  if (hasLeader && node.hasSession && !node.processMemory.hasLoadedLogs) {
    yield failure(
      'session-taken',
      node,
      { firstDelayMs: firstHeartbeatMs, intervalMs: heartbeatIntervalMs },
      () => ({}),
    );
  }
  const lastController = node.processMemory.knownController?.controller;
  if (node.isBroker && lastController?.isDown && !hasLeader) {
    const timing = { firstDelayMs: firstHeartbeatMs, intervalMs: reconnectBackoffMs };
    yield failure('heartbeat-refused', lastController, timing, () => ({ peer: lastController }));
  }
  if (node.isBroker && (!hasLeader || timesOut(controller))) {
    const timing = { firstDelayMs: heartbeatTimeoutMs, intervalMs: heartbeatTimeoutMs };
    yield failure('heartbeat-times-out', node, timing, (repeats) => ({ hasLeader, repeats }));
  }
}

function fetchedValues({
  name,
  topicPartition,
  appliedState,
  log,
  lastEpoch,
}: Replica): ItemOf<Values<'fetch-refused'>['fetched']> {
  return { name, topicPartition, appliedState: appliedState!, log: { ...log, lastEpoch } };
}
