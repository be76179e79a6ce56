import type { ClusterNode } from '../../model/cluster';
import type { ClusterView } from '../../model/turn';

/** The path at the end of a node's zookeeper.connect, or ''. */
export function chrootOf({ properties }: Pick<ClusterNode, 'properties'>): string {
  return /\/.*[^/\s]/.exec(properties['zookeeper.connect'] ?? '')?.[0] ?? '';
}

/** The path below which Kafka has its znodes, or ''. A node that could not join may name another one. */
export function clusterChroot(view: Pick<ClusterView, 'nodes'>): string {
  const nodes = view.nodes().filter(({ properties }) => properties['zookeeper.connect']);
  return nodes[0] ? chrootOf(nodes.find(({ registered }) => registered) ?? nodes[0]) : '';
}
