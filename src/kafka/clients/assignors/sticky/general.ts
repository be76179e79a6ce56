import { javaTopicPartitionOrder } from '../../../../base/jvm/hashOrder';
import { appendTo } from '../../../../base/lists';
import { byTopicPartition, type TopicPartition } from '../../../../base/protocol/topicPartition';
import type { PartitionCounts } from '../assignor';
import { Balancer } from './balance';
import { type Claimant, noGeneration, type Ownership } from './owned';
import { type PartitionPool, unassignedPartitions } from './partitions';

interface Owner {
  readonly memberId: string;
  readonly generation: number;
}

/** The input of `generalAssign`: each member's current partitions, and each partition's earlier owner. */
interface InitialOwners {
  readonly current: Map<string, TopicPartition[]>;
  readonly previous: ReadonlyMap<TopicPartition, string>;
}

/**
 * Finds the current and previous owners as releases since 3.2 do (AbstractStickyAssignor.GeneralAssignmentBuilder). A
 * claimant is a member. Its claim has the partitions that it says it owns, and the generation in which it got them.
 * `owned` has the current partitions of each member. `maxGeneration` is the highest generation in any claim.
 */
export function initialFromOwnership(
  { owned, maxGeneration }: Ownership,
  claimants: readonly Claimant[],
  pool: PartitionPool,
) {
  const previous = new Map<TopicPartition, Owner>();
  for (const { memberId, claim } of claimants) {
    const generation = claim.generation ?? noGeneration;
    if (generation >= maxGeneration) continue;
    for (const partition of claim.partitions.map((each) => pool.sharedInstance(each))) {
      const previousOwner = previous.get(partition);
      if (!previousOwner || generation > previousOwner.generation) previous.set(partition, { memberId, generation });
    }
  }
  return {
    current: new Map([...owned].map(([memberId, partitions]) => [memberId, [...partitions]])),
    previous: new Map([...previous].map(([partition, { memberId }]) => [partition, memberId])),
  };
}

/**
 * AbstractStickyAssignor.prepopulateCurrentAssignments of 2.8. The member with the highest generation owns a partition.
 * The member with the second highest generation is the previous owner.
 */
export function initialFromClaims(claimants: readonly Claimant[], pool: PartitionPool): InitialOwners {
  const owners = new Map<TopicPartition, Map<number, string>>();
  for (const { memberId, claim } of claimants) {
    for (const partition of claim.partitions.map((each) => pool.sharedInstance(each))) {
      const ownerByGeneration = owners.get(partition) ?? new Map<number, string>();
      owners.set(partition, ownerByGeneration);
      if (claim.generation === null || !ownerByGeneration.has(claim.generation))
        ownerByGeneration.set(claim.generation ?? noGeneration, memberId);
    }
  }
  const current = new Map<string, TopicPartition[]>();
  const previous = new Map<TopicPartition, string>();
  for (const partition of javaTopicPartitionOrder([...owners.keys()])) {
    const [latestOwner, previousOwner] = [...owners.get(partition)!]
      .sort(([a], [b]) => b - a)
      .map(([, memberId]) => memberId);
    if (latestOwner === undefined) continue;
    appendTo(current, latestOwner, partition);
    if (previousOwner !== undefined) previous.set(partition, previousOwner);
  }
  return { current, previous };
}

/**
 * The assignment for members with different subscriptions. Members keep the partitions that they still subscribe to.
 * The other partitions go to the members with the fewest partitions. Then partitions move until the counts are even.
 * @param counts the number of partitions of each existing topic
 * @param usesOldRules true for the two rules of 2.8. A member loses a partition whose topic exists but no longer has
 * that partition. A difference of one partition between two members can already count as unbalanced.
 */
export function generalAssign(
  claimants: readonly Claimant[],
  { current, previous }: InitialOwners,
  counts: PartitionCounts,
  pool: PartitionPool,
  usesOldRules: boolean,
): Map<string, TopicPartition[]> {
  const subscribers = new Map([...counts.keys()].map((topic) => [topic, [] as string[]]));
  for (const { memberId, subscription } of claimants) {
    for (const topic of subscription.topics) subscribers.get(topic)?.push(memberId);
    if (!current.has(memberId)) current.set(memberId, []);
  }
  const subscriberCount = ({ topic }: TopicPartition) => subscribers.get(topic)?.length ?? 0;
  const bySubscriberCount = (a: TopicPartition, b: TopicPartition) =>
    subscriberCount(a) - subscriberCount(b) || byTopicPartition(a, b);
  const owners = new Map([...current].flatMap(([id, partitions]) => partitions.map((each) => [each, id] as const)));
  const allPartitions = pool.all(counts.keys(), counts).sort(bySubscriberCount);
  const assigned: TopicPartition[] = [];
  let hasRevoked = false;
  for (const { memberId, subscription } of claimants) {
    const keptPartitions = current.get(memberId)!.filter((partition) => {
      if (!subscribers.has(partition.topic)) return false;
      if (usesOldRules && partition.partition >= counts.get(partition.topic)!) return false;
      const isSubscribed = subscription.topics.includes(partition.topic);
      hasRevoked ||= !isSubscribed;
      return isSubscribed;
    });
    current.set(memberId, keptPartitions);
    assigned.push(...keptPartitions);
  }
  const unassigned = unassignedPartitions(allPartitions, assigned.sort(bySubscriberCount));
  const balance = new Balancer({
    current,
    previous,
    owners,
    subscribers,
    counts,
    allowedDifference: usesOldRules ? 0 : 1,
  });
  balance.run(allPartitions, unassigned, hasRevoked);
  return current;
}
