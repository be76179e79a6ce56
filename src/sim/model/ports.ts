import { nodePhrase, type Phrase } from '../../base/text/phrase';
import type { ClusterNode } from './cluster';
import { controllerListener } from './listeners';
import { isBroker } from './liveness';
import type { ClusterView } from './turn';
import { zooKeeperSecurity } from './zooKeeperSecurity';
import { zooKeeperProcess } from './zooKeeperState';

/** ZooKeeper's port (clientPort in zookeeper.properties). */
export const zooKeeperPort = 2181;

/** The ports in a list of addresses, such as zookeeper.connect. */
export function portsIn(addresses: string): readonly number[] {
  return [...addresses.matchAll(/:(\d+)/g)].map(([, port]) => Number(port));
}

/** Whether the cluster's ZooKeeper answers at this port while it runs. */
export function isZooKeeperPort(view: ClusterView, port: number): boolean {
  return port === zooKeeperPort || port === zooKeeperSecurity(view).port;
}

/** Whether the cluster's ZooKeeper holds this port. It may be frozen. */
export function isZooKeeperAt(view: ClusterView, port: number): boolean {
  return isZooKeeperPort(view, port) && (view.controller.znodes.isUp(view) || zooKeeperProcess(view) === 'paused');
}

/** A controller's port. For a combined node it comes from the controller's listener. */
export function controllerPort(node: Pick<ClusterNode, 'role' | 'port' | 'properties'>): number {
  return (node.role === 'combined' ? controllerListener(node.properties)?.port : undefined) ?? node.port;
}

/**
 * The host:port that messages suggest for --bootstrap-server: the first running broker, or the first broker if none
 * runs.
 */
export function bootstrapServer(view: ClusterView): string {
  const brokers = view.nodes().filter(isBroker);
  const { host, port } = brokers.find(({ process }) => process === 'running') ??
    brokers[0] ?? { host: 'localhost', port: 9092 };
  return `${host}:${port}`;
}

/** The process that has this port, such as "broker 1"; undefined if it is free. By default, stopped nodes count. */
export function processAtPort(view: ClusterView, port: number, nodes = view.nodes()): Phrase | undefined {
  if (isZooKeeperAt(view, port)) return 'ZooKeeper';
  const node = nodes.find((each) => each.port === port || controllerPort(each) === port);
  return node && nodePhrase(node.role, node.id);
}

/** The first free port, starting with `from`. */
export function freePort(view: ClusterView, from: number): number {
  let port = from;
  while (processAtPort(view, port) !== undefined) port++;
  return port;
}

/** Added to a node's port to get its JMX port. So the broker at 9092 gets 9999, the default port of kafka-jmx. */
const jmxPortOffset = 907;

/** The port of a node's JMX agent. Each node has its own. */
export function jmxPort(node: ClusterNode): number {
  return (node.role === 'controller' ? controllerPort(node) : node.port) + jmxPortOffset;
}
