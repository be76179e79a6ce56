import { Addresses, type Route } from '../model/addresses';
import type { ClusterNode } from '../model/cluster';
import type { ClusterView } from '../model/turn';
import { logFacts } from '../profiles/logFacts';
import type { LoggedCluster } from './loggedCluster';
import { inMutableMap } from './orders';
import { zooKeeperOf } from './processes';
import { fetchSession } from './replicas';
import type { LoggedNode } from './state';

/** Kafka repeats a failure as long as it lasts. Here a clock that jumps by a week must not fill the log. */
const mostRepeats = 60;

/** A connection that a node needs and cannot use. */
interface Failure {
  readonly passage: string;
  readonly peer: LoggedNode;
  /** The time until the node notices it, and between its attempts, ms. */
  readonly firstMs: number;
  readonly everyMs: number;
  readonly values?: () => object;
}

/** Starts the repeated lines of a node's connections that have just failed, and ends those of the others. */
export function checkConnections(cluster: LoggedCluster, node: LoggedNode): void {
  const { failing } = node.memory;
  const failures = node.isRunning ? [...failuresOf(cluster, node)] : [];
  const now = new Map(failures.map((failure) => [`${failure.passage} ${failure.peer.id}`, failure]));
  for (const key of failing.keys()) if (!now.has(key)) failing.delete(key);
  for (const [key, failure] of now) {
    if (failing.has(key) || !cluster.prints(node, failure.passage)) continue;
    failing.set(key, failure);
    const attempt = (repeats: number): void => {
      if (failing.get(key) !== failure) return;
      cluster.write(node, failure.passage, failure.values?.() ?? {}, { peer: failure.peer, repeats });
      if (repeats < mostRepeats) cluster.later(node, failure.everyMs, () => attempt(repeats + 1));
    };
    cluster.later(node, failure.firstMs, () => attempt(0));
  }
}

/** Where a broker's address leads another broker. */
export function routeTo(cluster: LoggedCluster, node: LoggedNode, peer: LoggedNode): Route {
  // Addresses reads only fields that logged nodes have, too.
  const view = { nodes: () => [...cluster.nodes.values()], configuredResources: () => [] } as unknown as ClusterView;
  return new Addresses(view).route(node as unknown as ClusterNode, peer.address);
}

function* failuresOf(cluster: LoggedCluster, node: LoggedNode): Iterable<Failure> {
  const isSilent = (peer: LoggedNode): boolean => peer.process === 'paused' || cluster.isCut(node, peer);
  const { controller, office, view } = cluster;
  for (const [leaderId, replicas] of node.memory.fetchers) {
    const peer = cluster.nodes.get(leaderId);
    if (!peer || replicas.size === 0) continue;
    const isMisled = peer.misleads.has('brokers') && typeof routeTo(cluster, node, peer).end === 'string';
    if (!isMisled && peer.memory.hasStarted && !isSilent(peer)) continue;
    const backoffMs =
      cluster.setting(node, 'replica.fetch.backoff.ms', 1000) * logFacts[view.profile.toolVersion].fetchBackoffs;
    const timeoutMs = isSilent(peer) ? cluster.setting(node, 'replica.socket.timeout.ms', 30_000) : 0;
    const values = (): object => ({
      ...fetchSession(cluster, node, leaderId),
      ...routeTo(cluster, node, peer),
      // There never was a connection that could break.
      ...(isMisled && { repeats: 1, sessionId: 'INVALID' }),
      fetched: inMutableMap([...replicas]),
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
    const values = (): object => ({ ...zooKeeperOf(cluster, node), silentMs });
    if (cluster.isCut(node, 'zookeeper'))
      yield { passage: 'zookeeper-silent', peer: node, firstMs: silentMs, everyMs: 1.5 * silentMs, values };
    for (const peer of node === controller ? cluster.alive : [])
      if (peer.memory.inbox.length > 0 && (peer.isDown || typeof routeTo(cluster, node, peer).end === 'string'))
        yield { passage: 'broker-refuses', peer, firstMs: 0, everyMs: 100, values: () => routeTo(cluster, node, peer) };
    return;
  }
  if (!cluster.hasQuorum) return;
  const isLed = controller !== undefined && office.lostSinceMs === null;
  // A follower connects only to its leader. The leader, and a node without one, connect to all voters.
  for (const peer of isLed && node !== controller ? [controller] : cluster.voters) {
    if (isSilent(peer)) yield { passage: 'voter-silent', peer, firstMs: 2000, everyMs: 10_000 };
    else if (peer.isDown) yield { passage: 'voter-refuses', peer, firstMs: 0, everyMs: 1000 };
  }
  if (isLed && node.isAlive && !node.memory.isReady)
    yield { passage: 'session-taken', peer: node, firstMs: 1000, everyMs: 2000 };
  const known = node.memory.followed?.controller;
  if (node.isBroker && known?.isDown && !isLed)
    yield { passage: 'heartbeat-refused', peer: known, firstMs: 1000, everyMs: 1000 };
  if (node.isBroker && (!isLed || isSilent(controller)))
    yield { passage: 'heartbeat-times-out', peer: node, firstMs: 4500, everyMs: 4500, values: () => ({ isLed }) };
}
