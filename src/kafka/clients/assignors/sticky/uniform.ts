import { byTopicPartition, type TopicPartition } from '../../../../base/protocol/topicPartition';
import type { PartitionCounts } from '../assignor';
import type { Ownership } from './owned';
import { type PartitionPool, removeFrom, unassignedPartitions } from './partitions';

export interface StickyAssignment {
  /** The partitions of each member, by member id. */
  readonly assignment: Map<string, TopicPartition[]>;
  /**
   * The new owner of each partition that changes its owner. The old owner must release such a partition first.
   * Undefined if the members have different subscriptions, because the algorithm for that case (`generalAssign`) does
   * not track moves.
   */
  readonly moved: ReadonlyMap<TopicPartition, string> | undefined;
}

const byPartitionNumber = (a: TopicPartition, b: TopicPartition) => a.partition - b.partition || byTopicPartition(a, b);

/**
 * AbstractStickyAssignor.ConstrainedAssignmentBuilder (since 3.0), for members with the same subscription. Each member
 * keeps partitions up to its quota. Members below their quota get the other partitions, round robin. No member keeps a
 * `contested` partition, which several members claim for the same generation.
 * @param counts the number of partitions of each topic
 * @param pool has one shared object for each partition, so that partitions can be keys of a Map
 */
export function assignUniformly(
  { owned, contested }: Ownership,
  counts: PartitionCounts,
  pool: PartitionPool,
): StickyAssignment {
  const all = pool.all([...counts.keys()].sort(), counts);
  const [minQuota, maxQuota] = [Math.floor(all.length / owned.size), Math.ceil(all.length / owned.size)];
  // This many members get `maxQuota` partitions. The others get `minQuota`.
  const maxQuotaMemberLimit = all.length % owned.size;
  let maxQuotaMemberCount = 0;
  const assignment = new Map([...owned.keys()].map((memberId) => [memberId, [] as TopicPartition[]]));
  const assigned: TopicPartition[] = [];
  const previousOwners = new Map<TopicPartition, string>();
  const moved = new Map<TopicPartition, string>();
  const belowMinQuota: string[] = [];
  // Members that have `minQuota` partitions and may get one more.
  const atMinQuota: string[] = [];

  for (const [memberId, claimed] of owned) {
    const partitions = [...claimed].sort(byPartitionNumber);
    for (const partition of contested) removeFrom(partitions, partition);
    let keptCount = partitions.length;
    if (partitions.length < minQuota) belowMinQuota.push(memberId);
    else if (partitions.length >= maxQuota && maxQuotaMemberCount < maxQuotaMemberLimit) {
      keptCount = maxQuota;
      if (++maxQuotaMemberCount === maxQuotaMemberLimit) atMinQuota.length = 0;
    } else {
      keptCount = minQuota;
      if (maxQuotaMemberCount < maxQuotaMemberLimit) atMinQuota.push(memberId);
    }
    assignment.get(memberId)!.push(...partitions.slice(0, keptCount));
    assigned.push(...partitions.slice(0, keptCount));
    for (const partition of partitions.slice(keptCount)) previousOwners.set(partition, memberId);
  }

  belowMinQuota.sort();
  atMinQuota.sort();
  let next = 0;
  for (const partition of unassignedPartitions(all, assigned.sort(byTopicPartition))) {
    if (next >= belowMinQuota.length) next = 0;
    const memberId = belowMinQuota.length > 0 ? belowMinQuota[next++]! : atMinQuota.shift();
    if (memberId === undefined) throw new Error('sticky assignment: a partition is left over');
    const partitions = assignment.get(memberId)!;
    partitions.push(partition);
    const previousOwner = previousOwners.get(partition);
    if ((previousOwner !== undefined && previousOwner !== memberId) || contested.has(partition))
      moved.set(partition, memberId);
    if (partitions.length === minQuota) {
      belowMinQuota.splice(--next, 1);
      atMinQuota.push(memberId);
    }
  }
  return { assignment, moved };
}
