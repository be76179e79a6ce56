import { cutSinceMs } from '../model/links';
import { nextIsrCheckMs } from '../rules/isr';
import type { LoggedCluster } from './loggedCluster';
import { type LoggedNode, type LoggedPartition, type PartitionState, type Replica, replicaLogOf } from './state';

// A leader logs "Shrinking ISR" before it asks the controller, and asks nothing more until it has the answer
// (Partition.maybeShrinkIsr). Without an answer, the history has no record for that line.

interface LateFollower {
  readonly id: number;
  readonly endOffset: number;
  /** Cluster time, ms. */
  readonly caughtUpMs: number;
}

/** The ISR that this leader has already asked for. A higher watermark shows that the followers have caught up since. */
export function requestedIsr(replica: Replica, { partitionEpoch }: PartitionState): readonly number[] | undefined {
  const request = replica.node.processMemory.shrinkRequests.get(replica);
  const isOpen = request?.partitionEpoch === partitionEpoch && request.highWatermark === replica.log.highWatermark;
  return isOpen ? request.isr : undefined;
}

/** If no controller would answer this broker, its next check of the ISRs logs what it asks for. */
export function scheduleIsrCheck(cluster: LoggedCluster, node: LoggedNode): void {
  const { processMemory } = node;
  if (processMemory.isIsrCheckScheduled || !cluster.wouldLog(node, 'isr-shrinks') || getsAnswers(cluster, node)) return;
  processMemory.isIsrCheckScheduled = true;
  cluster.schedule(node, nextIsrCheckMs(cluster.nowMs + 1, lagLimitMs(cluster, node)) - cluster.nowMs, () => {
    processMemory.isIsrCheckScheduled = false;
    if (node.isRunning && !getsAnswers(cluster, node)) checkIsrs(cluster, node);
  });
}

/** A broker that is no longer the leader has written a record, which no follower fetches. */
export function logShrinkOfOldLeader(cluster: LoggedCluster, partition: LoggedPartition, leaderId: number): void {
  const replica = cluster.nodes.get(leaderId)?.localReplicas.get(partition);
  if (!replica) return;
  const position = { endOffset: replica.log.highWatermark, caughtUpMs: cluster.nowMs };
  const outOfSync = removableFollowers(replica).map((id) => ({ id, ...position }));
  if (outOfSync.length > 0) requestShrink(cluster, replica, outOfSync, lagLimitMs(cluster, replica.node) / 2);
}

function checkIsrs(cluster: LoggedCluster, node: LoggedNode): void {
  const oldestAllowedMs = cluster.nowMs - lagLimitMs(cluster, node);
  for (const replica of node.localReplicas.values()) {
    const late = removableFollowers(replica).flatMap((id) => lateFollower(cluster, replica, id) ?? []);
    const outOfSync = late.filter(({ caughtUpMs }) => caughtUpMs <= oldestAllowedMs);
    if (outOfSync.length > 0) requestShrink(cluster, replica, outOfSync);
    else if (late.length > 0) scheduleIsrCheck(cluster, node);
  }
}

/** The followers in the ISR. Empty unless the replica believes that it leads, and waits for no answer. */
function removableFollowers(replica: Replica): readonly number[] {
  const { appliedState, node } = replica;
  if (appliedState?.leader !== node.id || replica.isOffline || requestedIsr(replica, appliedState)) return [];
  return appliedState.isr.filter((id) => id !== node.id);
}

/** Undefined if the follower has the leader's whole log, or still fetches it. */
function lateFollower(cluster: LoggedCluster, leader: Replica, id: number): LateFollower | undefined {
  const { node, topicPartition, log } = leader;
  const follower = cluster.nodes.get(id);
  // A replaced leader does not see what its followers fetch from the new one.
  const isReplaced = topicPartition.state.leader !== node.id;
  const endOffset = isReplaced ? log.highWatermark : replicaLogOf(topicPartition, id).fetchedOffset;
  if (!follower || endOffset >= log.endOffset) return undefined;
  const caughtUpMs = Math.min(
    follower.isRunning ? Infinity : follower.sinceMs,
    cutSinceMs([...cluster.cuts.values()], follower, node) ?? Infinity,
    Math.max(follower.slowSinceMs ?? Infinity, topicPartition.caughtUpMs?.get(id) ?? 0),
  );
  return caughtUpMs === Infinity ? undefined : { id, endOffset, caughtUpMs };
}

function requestShrink(cluster: LoggedCluster, leader: Replica, outOfSync: readonly LateFollower[], delayMs = 0): void {
  const { node, log, appliedState } = leader;
  const { isr: oldIsr, partitionEpoch } = appliedState!;
  const isr = oldIsr.filter((id) => !outOfSync.some((follower) => follower.id === id));
  node.processMemory.shrinkRequests.set(leader, { isr, partitionEpoch, highWatermark: log.highWatermark });
  cluster.schedule(node, delayMs, () => {
    if (leader.appliedState === appliedState)
      cluster.writeForReplica(leader, 'isr-shrinks', { oldIsr, isr, outOfSync });
  });
}

function getsAnswers(cluster: LoggedCluster, node: LoggedNode): boolean {
  const { controller } = cluster;
  if (!controller?.isRunning || cluster.isCut(node, controller)) return false;
  if (cluster.isControllerKraft) return cluster.lastElection.lostSinceMs === null;
  return cluster.zooKeeper.process === 'running' && !cluster.isCut(controller, 'zookeeper');
}

function lagLimitMs(cluster: LoggedCluster, node: LoggedNode): number {
  return cluster.numberSetting(node, 'replica.lag.time.max.ms');
}
