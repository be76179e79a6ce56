import { nodePhrase, type Phrase } from '../text/phrase';
import type { ClusterNode } from './cluster';
import { isBroker } from './liveness';
import type { ClusterView } from './turn';

/** ZooKeeper's port (clientPort in zookeeper.properties). */
const zooKeeperPort = 2181;

/** Whether the cluster's ZooKeeper answers at this port. */
export function isZooKeeperAt(view: ClusterView, port: number): boolean {
  return port === zooKeeperPort && view.controller.znodes.isUp(view);
}

/** A controller's port. For a combined node it comes from the CONTROLLER listener. */
export function controllerPort(node: Pick<ClusterNode, 'role' | 'port' | 'properties'>): number {
  const listener = /CONTROLLER:\/\/[^:,]*:(\d+)/.exec(node.properties.listeners ?? '');
  return node.role === 'combined' && listener ? Number(listener[1]) : node.port;
}

/**
 * The host:port that messages suggest for --bootstrap-server: the first running broker, or the first broker if none
 * runs.
 */
export function bootstrapServer(view: ClusterView): string {
  const brokers = view.nodes().filter(isBroker);
  const { host, port } = brokers.find(({ process }) => process === 'running') ?? brokers[0]!;
  return `${host}:${port}`;
}

/** The process that has this port, such as "broker 1"; undefined if the port is free. Stopped nodes count too. */
export function processAtPort(view: ClusterView, port: number): Phrase | undefined {
  if (isZooKeeperAt(view, port)) return 'ZooKeeper';
  const node = view.nodes().find((each) => each.port === port || controllerPort(each) === port);
  return node && nodePhrase(node.role, node.id);
}

/** The first free port, starting with `from`. */
export function freePort(view: ClusterView, from: number): number {
  let port = from;
  while (processAtPort(view, port) !== undefined) port++;
  return port;
}
