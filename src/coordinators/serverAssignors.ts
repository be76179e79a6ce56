import { javaHashMapOrder } from '../jvm/hashOrder';
import { isSamePartition, type OwnedPartition } from './consumerGroup';

/** A member as an assignor on the broker sees it. */
export interface SubscribedMember {
  readonly memberId: string;
  readonly instanceId: string | null;
  /** The existing topics of its subscription, by id. */
  readonly topicIds: readonly string[];
  /** Its partitions in the last target assignment. */
  readonly target: readonly OwnedPartition[];
}

/** Partitions by member id. Their `epoch` is not used. */
export type TargetAssignment = ReadonlyMap<string, readonly OwnedPartition[]>;

/** Assigns the partitions of topics to members. `counts` has the number of partitions by topic id. */
export type ServerAssignor = (
  members: readonly SubscribedMember[],
  counts: ReadonlyMap<string, number>,
) => TargetAssignment;

/** Assignors by their names for group.remote.assignor. The first is the default (group.consumer.assignors). */
export const serverAssignors: Readonly<Record<string, ServerAssignor>> = { uniform: assignUniform, range: assignRange };

/**
 * org.apache.kafka.coordinator.group.assignor.RangeAssignor: each member gets a range of each topic. Static members
 * come first.
 */
function assignRange(members: readonly SubscribedMember[], counts: ReadonlyMap<string, number>): TargetAssignment {
  const sorted = [...members].sort(byName);
  const assignment = new Map<string, OwnedPartition[]>(sorted.map(({ memberId }) => [memberId, []]));
  for (const [topicId, count] of counts) {
    const readers = sorted.filter(({ topicIds }) => topicIds.includes(topicId));
    const quota = Math.floor(count / readers.length);
    let next = 0;
    readers.forEach(({ memberId }, index) => {
      const end = next + quota + (index < count % readers.length ? 1 : 0);
      for (; next < end; next++) assignment.get(memberId)?.push({ topicId, partition: next, epoch: 0 });
    });
  }
  return assignment;
}

function byName(a: SubscribedMember, b: SubscribedMember): number {
  if (a.instanceId !== null || b.instanceId !== null) {
    if (a.instanceId === null) return 1;
    if (b.instanceId === null) return -1;
    return a.instanceId < b.instanceId ? -1 : 1;
  }
  return a.memberId < b.memberId ? -1 : 1;
}

/**
 * org.apache.kafka.coordinator.group.assignor.UniformAssignor: equal numbers of partitions with as few moves as
 * possible. If members read different topics, a partition goes to the reader with the fewest partitions.
 */
function assignUniform(members: readonly SubscribedMember[], counts: ReadonlyMap<string, number>): TargetAssignment {
  const order = javaHashMapOrder(members.map(({ memberId }) => memberId));
  const sorted = order.map((id) => members.find(({ memberId }) => memberId === id)!);
  const all = [...counts].flatMap(([topicId, count]) =>
    Array.from({ length: count }, (_, partition) => ({ topicId, partition, epoch: 0 })),
  );
  const haveSameTopics = sorted.every(
    ({ topicIds }) => topicIds.length === sorted[0]!.topicIds.length && counts.size <= topicIds.length,
  );
  return haveSameTopics ? assignHomogeneous(sorted, all) : assignHeterogeneous(sorted, all);
}

/** UniformHomogeneousAssignmentBuilder */
function assignHomogeneous(members: readonly SubscribedMember[], all: readonly OwnedPartition[]): TargetAssignment {
  const quota = Math.floor(all.length / members.length);
  let extras = all.length % members.length;
  const assignment = new Map<string, OwnedPartition[]>();
  const free = all.filter(
    (each) => !members.some(({ target }) => target.some((previous) => isSamePartition(previous, each))),
  );
  const unfilled: { readonly memberId: string; readonly left: number }[] = [];
  members.forEach(({ memberId, target }, index) => {
    const previous = target.filter((each) => all.some((one) => isSamePartition(one, each)));
    let takesExtra = extras > 0;
    const maxCount = quota + (takesExtra ? 1 : 0);
    const keptPartitions = previous.slice(0, maxCount);
    free.push(...previous.slice(maxCount));
    let left = maxCount - keptPartitions.length;
    // A later member may need the extra partition to keep what it has. This member gets an extra partition only if too
    // few members remain for the extras.
    if (left > 0 && takesExtra && members.length - index > extras) {
      left--;
      takesExtra = false;
    }
    if (left > 0) unfilled.push({ memberId, left });
    if (takesExtra) extras--;
    assignment.set(memberId, keptPartitions);
  });
  for (const { memberId, left } of unfilled) assignment.get(memberId)?.push(...free.splice(0, left));
  return assignment;
}

/** Reaches the same goal as UniformHeterogeneousAssignmentBuilder with a simpler algorithm. */
function assignHeterogeneous(members: readonly SubscribedMember[], all: readonly OwnedPartition[]): TargetAssignment {
  const assignment = new Map<string, OwnedPartition[]>(members.map(({ memberId }) => [memberId, []]));
  const countOf = ({ memberId }: SubscribedMember) => assignment.get(memberId)!.length;
  const readersOf = ({ topicId }: OwnedPartition) => members.filter(({ topicIds }) => topicIds.includes(topicId));
  // Partitions with few readers are assigned first.
  const inOrder = [...all].sort((a, b) => readersOf(a).length - readersOf(b).length);
  for (const partition of inOrder) {
    const readers = readersOf(partition);
    const fewest = Math.min(...readers.map(countOf));
    const candidates = readers.filter((member) => countOf(member) === fewest);
    const previousOwner = candidates.find(({ target }) =>
      target.some((previous) => isSamePartition(previous, partition)),
    );
    const owner = previousOwner ?? candidates[0];
    if (owner) assignment.get(owner.memberId)!.push(partition);
  }
  return assignment;
}
