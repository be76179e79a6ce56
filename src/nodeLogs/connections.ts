import { Addresses, type Route } from '../model/addresses';
import type { ClusterNode } from '../model/cluster';
import type { ClusterView } from '../model/turn';
import { logFacts } from '../profiles/logFacts';
import type { LoggedCluster } from './loggedCluster';
import { mutableMapOrder } from './orders';
import { zooKeeperValues } from './processes';
import { fetchSessionValues } from './replicas';
import type { LoggedNode } from './state';

/**
 * Kafka logs a connection failure at every retry. We limit the repeats, so that advancing the clock by a week does not
 * fill the log.
 */
const maxRepeats = 60;

/** A connection that a node needs and cannot use. */
interface FailedConnection {
  readonly passage: string;
  readonly peer: LoggedNode;
  /** The time until the node first logs the failure, ms. */
  readonly firstMs: number;
  /** The time between two attempts to connect, ms. */
  readonly everyMs: number;
  readonly values?: () => object;
}

/** Starts to log each new connection failure of a node repeatedly. Stops the lines of failures that have ended. */
export function checkConnections(cluster: LoggedCluster, node: LoggedNode): void {
  const { failing } = node.memory;
  const failures = node.isRunning ? [...failuresOf(cluster, node)] : [];
  const currentFailures = new Map(failures.map((failure) => [`${failure.passage} ${failure.peer.id}`, failure]));
  for (const key of failing.keys()) if (!currentFailures.has(key)) failing.delete(key);
  for (const [key, failure] of currentFailures) {
    if (failing.has(key) || !cluster.wouldLog(node, failure.passage)) continue;
    failing.set(key, failure);
    const attempt = (repeats: number): void => {
      if (failing.get(key) !== failure) return;
      cluster.write(node, failure.passage, failure.values?.() ?? {}, { peer: failure.peer, repeats });
      if (repeats < maxRepeats) cluster.schedule(node, failure.everyMs, () => attempt(repeats + 1));
    };
    cluster.schedule(node, failure.firstMs, () => attempt(0));
  }
}

/** Finds what `node` reaches when it connects to the advertised address of `peer`. */
export function routeTo(cluster: LoggedCluster, node: LoggedNode, peer: LoggedNode): Route {
  // The casts are safe: the class Addresses reads only fields that LoggedNode also has.
  const view = { nodes: () => [...cluster.nodes.values()], configuredResources: () => [] } as unknown as ClusterView;
  return new Addresses(view).route(node as unknown as ClusterNode, peer.address);
}

function* failuresOf(cluster: LoggedCluster, node: LoggedNode): Iterable<FailedConnection> {
  const timesOut = (peer: LoggedNode): boolean => peer.process === 'paused' || cluster.isCut(node, peer);
  const { controller, office, view } = cluster;
  for (const [leaderId, replicas] of node.memory.fetchers) {
    const peer = cluster.nodes.get(leaderId);
    if (!peer || replicas.size === 0) continue;
    const hasWrongAddress = peer.misleads.has('brokers') && typeof routeTo(cluster, node, peer).end === 'string';
    if (!hasWrongAddress && peer.memory.hasStarted && !timesOut(peer)) continue;
    const backoffMs =
      cluster.setting(node, 'replica.fetch.backoff.ms', 1000) * logFacts[view.profile.toolVersion].fetchBackoffs;
    const timeoutMs = timesOut(peer) ? cluster.setting(node, 'replica.socket.timeout.ms', 30_000) : 0;
    const values = (): object => ({
      ...fetchSessionValues(cluster, node, leaderId),
      ...routeTo(cluster, node, peer),
      // With a wrong address the fetcher never connected, so it does not log a lost connection.
      ...(hasWrongAddress && { repeats: 1, sessionId: 'INVALID' }),
      fetched: mutableMapOrder([...replicas]),
      timeoutMs,
    });
    yield {
      passage: timeoutMs ? 'fetch-times-out' : 'fetch-refused',
      peer,
      firstMs: timeoutMs,
      everyMs: timeoutMs + backoffMs,
      values,
    };
  }
  if (!node.isKraft) {
    const silentMs = Math.floor((cluster.setting(node, 'zookeeper.session.timeout.ms') * 2) / 3);
    const values = (): object => ({ ...zooKeeperValues(cluster, node), silentMs });
    if (cluster.isCut(node, 'zookeeper'))
      yield { passage: 'zookeeper-silent', peer: node, firstMs: silentMs, everyMs: 1.5 * silentMs, values };
    for (const peer of node === controller ? cluster.alive : [])
      if (peer.memory.inbox.length > 0 && (peer.isDown || typeof routeTo(cluster, node, peer).end === 'string'))
        yield { passage: 'broker-refuses', peer, firstMs: 0, everyMs: 100, values: () => routeTo(cluster, node, peer) };
    return;
  }
  if (!cluster.hasQuorum) return;
  const hasLeader = controller !== undefined && office.lostSinceMs === null;
  // A follower connects only to its leader. The leader, and a node that has no leader, connect to all voters.
  for (const peer of hasLeader && node !== controller ? [controller] : cluster.voters) {
    if (timesOut(peer)) yield { passage: 'voter-silent', peer, firstMs: 2000, everyMs: 10_000 };
    else if (peer.isDown) yield { passage: 'voter-refuses', peer, firstMs: 0, everyMs: 1000 };
  }
  if (hasLeader && node.isAlive && !node.memory.isReady)
    yield { passage: 'session-taken', peer: node, firstMs: 1000, everyMs: 2000 };
  const lastController = node.memory.followed?.controller;
  if (node.isBroker && lastController?.isDown && !hasLeader)
    yield { passage: 'heartbeat-refused', peer: lastController, firstMs: 1000, everyMs: 1000 };
  if (node.isBroker && (!hasLeader || timesOut(controller)))
    yield {
      passage: 'heartbeat-times-out',
      peer: node,
      firstMs: 4500,
      everyMs: 4500,
      values: () => ({ isLed: hasLeader }),
    };
}
