import { hasOldEffect } from '../../base/oldEffects';
import type { ClusterNode, Partition, Topic } from './cluster';
import type { PartitionTexts } from './clusterState';
import { cutSinceMs } from './links';
import { hasProcess, isBroker, isController } from './liveness';
import { earliestJoinMs } from './scriptedNodes';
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

/** Whether a controller is active, and this node's requests reach it. */
export function reachesController(view: ClusterView, nodeId: number): boolean {
  if (!view.controller.isAvailable(view)) return false;
  const node = view.node(nodeId);
  // A broker that has lost only ZooKeeper can still send requests to the controller.
  const isBlocked = node?.controllerCutSinceMs !== undefined && node.sessionCutSinceMs === undefined;
  return !isBlocked && !seeksController(view, nodeId) && isLinked(view, nodeId, view.activeController().id);
}

/** Whether this broker's settings lead it to no controller that could name the active one. */
export function seeksController(view: ClusterView, nodeId: number): boolean {
  return view.cuts().some(({ node, lacksController }) => lacksController && node === nodeId);
}

/** The cluster time (ms) since which a node reaches no other controller. Undefined if it does, or if there is none. */
export function isolatedSinceMs(view: ClusterView, id: number): number | undefined {
  const others = view.nodes().filter((node) => isController(node) && node.id !== id);
  const sinceMs = Math.max(...others.map((other) => unlinkedSinceMs(view, id, other.id) ?? Number.POSITIVE_INFINITY));
  return Number.isFinite(sinceMs) ? sinceMs : undefined;
}

/** The time (ms) that slow links add to a request and its answer. Several delay faults on one link add up. */
export function roundTripMs(view: Pick<ClusterView, 'delays'>, from: number | 'clients', to: number): number {
  let sumMs = 0;
  for (const { node, other, delayMs } of view.delays()) {
    if (node !== from && node !== to) continue;
    const peer = node === from ? to : from;
    if (other === 'all' || other === peer) sumMs += 2 * delayMs;
  }
  return sumMs;
}

/** A KRaft broker opens its ports only after it has been unfenced for the first time (BrokerServer.startup). */
export function isStillStarting(view: ClusterView, node: ClusterNode): boolean {
  if (node.incarnationRegistered || !isBroker(node) || !hasProcess(node)) return false;
  if (earliestJoinMs(view, node) > view.nowMs) return true;
  return view.controller.quorum.brokersUseKraft && !hasOldEffect(view, 'startingBrokerAnswers');
}

export function isOpenToClients(view: ClusterView, nodeId: number): boolean {
  const cuts = view.cuts();
  const node = cuts.length === 0 ? undefined : view.node(nodeId);
  return !node || cutSinceMs(cuts, 'clients', node) === undefined;
}

/**
 * Whether a broker and the partition's leader know the same leader epoch. They do not if one of them has missed an
 * election that the other knows. `partition` must be the state that the leader knows.
 */
export function knowsEpoch(view: ClusterView, partition: Partition, brokerId: number): boolean {
  // Only a cut link can make a broker miss an election.
  if (view.cuts().length === 0) return true;
  const current = view.partitionById(partition.topicId, partition.partition);
  return current !== undefined && view.partitionKnownTo(brokerId, current)?.leaderEpoch === partition.leaderEpoch;
}

/** Whether this node gets no metadata updates because of a cut link. */
export function hasStaleMetadata(view: ClusterView, nodeId: number): boolean {
  return view.cuts().length > 0 && view.node(nodeId)?.metadataCutSinceMs !== undefined;
}

/** A leader that is cut off from the controller does not learn that a fenced follower has left the ISR. */
export function asKnownToLeader(view: ClusterView, partition: Partition): Partition {
  const known = view.partitionKnownTo(partition.leader, partition);
  return known?.leaderEpoch === partition.leaderEpoch ? known : partition;
}

/** The partitions of a topic as a node knows them. The node may have missed the latest elections. */
export function partitionsKnownTo(view: ClusterView, nodeId: number, topic: Topic): readonly PartitionTexts[] {
  return partitionTextsOf(view, nodeId, topic, (current) => view.partitionKnownTo(nodeId, current));
}

/** Like `partitionsKnownTo`, as the node tells them to clients. */
export function partitionsInMetadataOf(view: ClusterView, nodeId: number, topic: Topic): readonly PartitionTexts[] {
  return partitionTextsOf(view, nodeId, topic, (current) => view.partitionInMetadataOf(nodeId, current));
}

/** In the result, lists of brokers are texts such as "1,2,3". */
function partitionTextsOf(
  view: ClusterView,
  nodeId: number,
  topic: Topic,
  knownState: (current: Partition) => Partition | undefined,
): readonly PartitionTexts[] {
  const texts = view.partitionTexts(topic);
  if (!hasStaleMetadata(view, nodeId)) return texts;
  return view.partitions(topic).flatMap((current, index) => {
    const known = knownState(current);
    if (!known) return [];
    const { leader, leaderEpoch, replicas, isr, addingReplicas } = known;
    const lists = { replicas: replicas.join(), isr: isr.join(), adding: addingReplicas.join() };
    return [{ ...texts[index]!, leader, leaderEpoch, ...lists }];
  });
}

export function knowsTopic(view: ClusterView, nodeId: number, topic: Topic): boolean {
  return !hasStaleMetadata(view, nodeId) || partitionsInMetadataOf(view, nodeId, topic).length > 0;
}
