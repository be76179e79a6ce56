import type { Partition } from './cluster';
import { cutSinceMs } from './links';
import type { ClusterView } from './turn';

/** Whether a node can open connections to another one. */
export function isLinked(view: ClusterView, from: number, to: number): boolean {
  return unlinkedSinceMs(view, from, to) === undefined;
}

/** The cluster time (ms) since which a node cannot open connections to another one; undefined if it can. */
export function unlinkedSinceMs(view: ClusterView, from: number, to: number): number | undefined {
  const cuts = view.cuts();
  if (cuts.length === 0) return undefined;
  const [client, server] = [view.node(from), view.node(to)];
  return client && server && cutSinceMs(cuts, client, server);
}

/** Whether clients can connect to a node. */
export function isOpenToClients(view: ClusterView, nodeId: number): boolean {
  const cuts = view.cuts();
  const node = cuts.length === 0 ? undefined : view.node(nodeId);
  return !node || cutSinceMs(cuts, 'clients', node) === undefined;
}

/**
 * Whether a broker and the partition's leader know the same leader epoch. They do not if one of them has missed the
 * last election.
 */
export function knowsEpoch(view: ClusterView, partition: Partition, brokerId: number): boolean {
  if (view.cuts().length === 0) return true;
  const present = view.partitionById(partition.topicId, partition.partition);
  return present !== undefined && view.partitionKnownTo(brokerId, present)?.leaderEpoch === partition.leaderEpoch;
}
