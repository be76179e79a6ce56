import { javaIntHashSetOrder } from '../jvm/hashOrder';
import { scalaSetOrder } from '../jvm/scalaOrder';
import { isCaughtUp } from '../log/replication';
import { type ClusterNode, noLeader } from '../model/cluster';
import { brokerConfigMs } from '../model/effectiveConfig';
import { servingBrokerIds } from '../model/liveness';
import type { ClusterView, Turn } from '../model/turn';

/**
 * A broker has fetched everything from its leaders, so each leader adds it to the ISR
 * (kafka.cluster.Partition.maybeExpandIsr). Leaders that are down or cannot reach the controller change nothing.
 */
export function joinIsrs(turn: Turn, brokerId: number): void {
  const writeIsr = turn.controller.partitions.isrWriter(turn);
  const connectedBrokers = servingBrokerIds(turn);
  for (const pageOfPartitions of turn.partitionsOnBroker(brokerId, 'out-of-sync')) {
    for (const partition of pageOfPartitions) {
      if (partition.leader === noLeader || partition.leader === brokerId || !connectedBrokers.has(partition.leader))
        continue;
      const isInFailedDir = turn.isOffline(partition, brokerId);
      if (isInFailedDir) continue;
      if (!isCaughtUp(turn, partition, brokerId)) continue;
      writeIsr(partition, isrInLeaderSetOrder(turn, [...partition.isr, brokerId]));
    }
  }
}

/**
 * Leaders remove a follower from their ISRs, because it has not fetched for replica.lag.time.max.ms. A follower that
 * has the leader's whole log stays in the ISR until new records arrive (Partition.maybeShrinkIsr, isFollowerOutOfSync).
 */
export function leaveIsrs(turn: Turn, brokerId: number): void {
  const writeIsr = turn.controller.partitions.isrWriter(turn);
  const connectedBrokers = servingBrokerIds(turn);
  for (const partition of turn.partitionsWithLogsOn(brokerId)) {
    if (partition.leader === brokerId || !partition.isr.includes(brokerId) || !connectedBrokers.has(partition.leader))
      continue;
    const logs = turn.replicaLogs(partition);
    if ((logs.get(partition.leader)?.endOffset ?? 0) === (logs.get(brokerId)?.fetchedOffset ?? 0)) continue;
    const isr = partition.isr.filter((id) => id !== brokerId);
    writeIsr(partition, isrInLeaderSetOrder(turn, isr));
  }
}

/**
 * The time (ms) at which leaders next try to remove a follower that has stopped fetching. They check their ISRs at an
 * interval of half of replica.lag.time.max.ms.
 */
export function nextShrinkMs(view: ClusterView, follower: ClusterNode): number {
  const lagMs = brokerConfigMs(view, follower, 'replica.lag.time.max.ms');
  const periodMs = Math.max(1, Math.floor(lagMs / 2));
  const earliestMs = Math.max(follower.lastContactMs + lagMs, view.nowMs + 1);
  return Math.ceil(earliestMs / periodMs) * periodMs;
}

/** Sorts an ISR as a leader writes it. The leader uses a Set, whose order differs between Scala and Java. */
export function isrInLeaderSetOrder(view: ClusterView, isr: readonly number[]): readonly number[] {
  return view.profile.isrOrder === 'java-hash-set' ? javaIntHashSetOrder(isr) : scalaSetOrder(isr, (id) => id);
}
