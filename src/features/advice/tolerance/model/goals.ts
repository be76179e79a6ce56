import { isIsrTooSmall } from '../../../../sim/model/partitionHealth';
import type { Goal } from '../terms';
import { isAtRest, repairsForReplication, repairsForWrite } from './choices';
import { actsAsLeader, nodeOf, type SmallCluster, type SmallNode } from './smallCluster';

/** Whether the accident has happened. Writes and reads count as stopped only if waiting does not help. */
export function reachesGoal(cluster: SmallCluster, goal: Goal): boolean {
  if (goal === 'lose') return hasLostRecord(cluster);
  return (!isServed(cluster, goal) || misleadingBroker(cluster, goal) !== undefined) && isAtRest(cluster);
}

/** Whether no replica has the record, or the leader runs without it. The followers of that leader truncate it. */
export function hasLostRecord(cluster: SmallCluster): boolean {
  if (!cluster.hasRecord) return false;
  const leader = nodeOf(cluster, cluster.partition.leader);
  if (leader?.process === 'running' && leader.record === 'none') return true;
  return cluster.nodes.every(({ record }) => record === 'none');
}

/** Whether the clients that find the elected leader are served. */
export function isServed(cluster: SmallCluster, goal: 'stop' | 'read'): boolean {
  const leader = nodeOf(cluster, cluster.partition.leader);
  if (!leader) return false;
  // A leader that has missed its own election sends producers on to the leader that it knows.
  const named = goal === 'stop' && answersClients(leader) ? nodeOf(cluster, leader.known.leader) : leader;
  return named !== undefined && serves(cluster, named, goal);
}

/** Whether a broker acknowledges writes, or lets consumers read every acknowledged record. */
function serves(cluster: SmallCluster, broker: SmallNode, goal: 'stop' | 'read'): boolean {
  if (!answersClients(broker) || !actsAsLeader(broker)) return false;
  if (goal === 'stop') return repairsForWrite(cluster, broker)?.length === 0;
  // A leader that was replaced lacks the records that its successor acknowledges.
  if (broker.id !== cluster.partition.leader) return !isServed(cluster, 'stop');
  // With acks=all, a record is below the high watermark of the leader that has acknowledged it.
  return (cluster.facts.shape.acks !== 1 && !broker.lacksWatermark) || raisesWatermark(cluster, broker);
}

export function raisesWatermark(cluster: SmallCluster, leader: SmallNode): boolean {
  const { profile, minIsr } = cluster.facts;
  const isHeld = profile.strictMinIsr && isIsrTooSmall(leader.known.isr, minIsr);
  return !isHeld && repairsForReplication(cluster, leader)?.length === 0;
}

/** The clients that count are outside each rack that is cut off. Those inside it stop in any layout. */
export function answersClients({ process, isRackCut }: SmallNode): boolean {
  return process === 'running' && !isRackCut;
}

/** A running broker that has missed an election, and names a leader that does not serve its clients. */
export function misleadingBroker(cluster: SmallCluster, goal: 'stop' | 'read'): SmallNode | undefined {
  return cluster.nodes.find((asked) => {
    if (!answersClients(asked) || asked.member.isSeparate || asked.known.leader === cluster.partition.leader)
      return false;
    const named = nodeOf(cluster, asked.known.leader);
    // A running broker that knows of the election sends the client on.
    return !named || !answersClients(named) || (actsAsLeader(named) && !serves(cluster, named, goal));
  });
}

/**
 * Whether only a further failure can lose a record. With acks=all and clean elections, a leader comes from the ISR, the
 * ELR or the last known leader. If all of these have the record, then writes, elections and new members keep that true.
 */
export function needsFailureForLoss(cluster: SmallCluster): boolean {
  const { acks, allowsUnclean } = cluster.facts.shape;
  if (acks === 1 || allowsUnclean) return false;
  const { isr, elr, lastKnownElr } = cluster.partition;
  const electable = [...isr, ...elr, ...lastKnownElr];
  if (cluster.hasRecord && electable.some((id) => nodeOf(cluster, id)!.record === 'none')) return false;
  // A broker that has missed an election may acknowledge a record without one of them.
  return cluster.nodes.every(
    ({ id, known }) =>
      known.leader !== id ||
      isIsrTooSmall(known.isr, cluster.facts.minIsr) ||
      electable.every((each) => known.isr.includes(each)),
  );
}
