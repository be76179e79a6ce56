import { compareTexts } from '../../base/compareTexts';
import { javaHashMapOrder } from '../../base/jvm/hashOrder';
import { isSamePartition, type OwnedPartition } from './consumerGroup';

/** A member as an assignor on the broker sees it. */
export interface SubscribedMember {
  readonly memberId: string;
  readonly instanceId: string | null;
  /** The ids of the existing topics to which the member subscribes. */
  readonly topicIds: readonly string[];
  /** The member's partitions in the last target assignment. */
  readonly target: readonly OwnedPartition[];
}

/** Partitions by member id. The field `epoch` of a partition is not used here. */
export type TargetAssignment = ReadonlyMap<string, readonly OwnedPartition[]>;

type Members = readonly SubscribedMember[];
/** The number of partitions by topic id. */
type PartitionCounts = ReadonlyMap<string, number>;

export type ServerAssignor = (members: Members, partitionCounts: PartitionCounts) => TargetAssignment;

/** Assignors by their names in group.remote.assignor and group.consumer.assignors. */
export const serverAssignors: Readonly<Record<string, ServerAssignor>> = { uniform: assignUniform, range: assignRange };

/**
 * org.apache.kafka.coordinator.group.assignor.RangeAssignor: each member gets a range of each topic. Static members
 * come first.
 */
function assignRange(members: Members, partitionCounts: PartitionCounts): TargetAssignment {
  const sorted = [...members].sort(byInstanceAndMemberId);
  const assignment = new Map<string, OwnedPartition[]>(sorted.map(({ memberId }) => [memberId, []]));
  for (const [topicId, count] of partitionCounts) {
    const subscribers = sorted.filter(({ topicIds }) => topicIds.includes(topicId));
    const quota = Math.floor(count / subscribers.length);
    let next = 0;
    subscribers.forEach(({ memberId }, index) => {
      const end = next + quota + (index < count % subscribers.length ? 1 : 0);
      for (; next < end; next++) assignment.get(memberId)?.push({ topicId, partition: next, epoch: 0 });
    });
  }
  return assignment;
}

function byInstanceAndMemberId(a: SubscribedMember, b: SubscribedMember): number {
  if (a.instanceId !== null || b.instanceId !== null) {
    if (a.instanceId === null) return 1;
    if (b.instanceId === null) return -1;
    return compareTexts(a.instanceId, b.instanceId);
  }
  return compareTexts(a.memberId, b.memberId);
}

/**
 * org.apache.kafka.coordinator.group.assignor.UniformAssignor: equal numbers of partitions with as few moves as
 * possible. If members read different topics, a partition goes to the subscriber that has the fewest.
 */
function assignUniform(members: Members, partitionCounts: PartitionCounts): TargetAssignment {
  const order = javaHashMapOrder(members.map(({ memberId }) => memberId));
  const sorted = order.map((id) => members.find(({ memberId }) => memberId === id)!);
  const allPartitions = [...partitionCounts].flatMap(([topicId, count]) =>
    Array.from({ length: count }, (_, partition) => ({ topicId, partition, epoch: 0 })),
  );
  const haveSameTopics = sorted.every(
    ({ topicIds }) => topicIds.length === sorted[0]!.topicIds.length && partitionCounts.size <= topicIds.length,
  );
  return haveSameTopics ? assignHomogeneous(sorted, allPartitions) : assignHeterogeneous(sorted, allPartitions);
}

/**
 * For members that all subscribe to the same topics (UniformHomogeneousAssignmentBuilder). Each member gets `quota`
 * partitions. The remainder of the division gives some members one extra partition.
 */
function assignHomogeneous(members: Members, allPartitions: readonly OwnedPartition[]): TargetAssignment {
  const quota = Math.floor(allPartitions.length / members.length);
  let extras = allPartitions.length % members.length;
  const assignment = new Map<string, OwnedPartition[]>();
  const free = allPartitions.filter(
    (each) => !members.some(({ target }) => target.some((previous) => isSamePartition(previous, each))),
  );
  const unfilled: { readonly memberId: string; readonly missingCount: number }[] = [];
  members.forEach(({ memberId, target }, index) => {
    const previous = target.filter((each) => allPartitions.some((other) => isSamePartition(other, each)));
    let takesExtra = extras > 0;
    const maxCount = quota + (takesExtra ? 1 : 0);
    const keptPartitions = previous.slice(0, maxCount);
    free.push(...previous.slice(maxCount));
    let missingCount = maxCount - keptPartitions.length;
    // This member can keep all its old partitions without an extra one. A later member may need the extra one for that.
    // So this member leaves it to the later members, unless there are too few of them to take all extra partitions.
    if (missingCount > 0 && takesExtra && members.length - index > extras) {
      missingCount--;
      takesExtra = false;
    }
    if (missingCount > 0) unfilled.push({ memberId, missingCount });
    if (takesExtra) extras--;
    assignment.set(memberId, keptPartitions);
  });
  for (const { memberId, missingCount } of unfilled) assignment.get(memberId)?.push(...free.splice(0, missingCount));
  return assignment;
}

/** For members with different subscriptions. Simpler than Kafka's UniformHeterogeneousAssignmentBuilder. */
function assignHeterogeneous(members: Members, allPartitions: readonly OwnedPartition[]): TargetAssignment {
  const assignment = new Map<string, OwnedPartition[]>(members.map(({ memberId }) => [memberId, []]));
  const countOf = ({ memberId }: SubscribedMember) => assignment.get(memberId)!.length;
  const subscribersOf = ({ topicId }: OwnedPartition) => members.filter(({ topicIds }) => topicIds.includes(topicId));
  // Partitions of the topics with the fewest subscribers are assigned first.
  const inOrder = [...allPartitions].sort((a, b) => subscribersOf(a).length - subscribersOf(b).length);
  for (const partition of inOrder) {
    const subscribers = subscribersOf(partition);
    const minCount = Math.min(...subscribers.map(countOf));
    const candidates = subscribers.filter((member) => countOf(member) === minCount);
    const previousOwner = candidates.find(({ target }) =>
      target.some((previous) => isSamePartition(previous, partition)),
    );
    const owner = previousOwner ?? candidates[0];
    if (owner) assignment.get(owner.memberId)!.push(partition);
  }
  return assignment;
}
