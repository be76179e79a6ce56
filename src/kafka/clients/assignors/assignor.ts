import { compareTexts } from '../../../base/compareTexts';
import { javaHashMapOrder } from '../../../base/jvm/hashOrder';
import type { ConsumerSubscription } from '../../../base/protocol/consumerProtocol';
import type { TopicPartition } from '../../../base/protocol/topicPartition';

/** The subscription that a member sent in JoinGroup, with its group.instance.id if it has one. */
export interface MemberSubscription extends ConsumerSubscription {
  readonly groupInstanceId: string | null;
}

/** The members' subscriptions by member id. */
export type Subscriptions = ReadonlyMap<string, MemberSubscription>;

/** The number of partitions of each existing topic. */
export type PartitionCounts = ReadonlyMap<string, number>;

/** The partitions of each member. */
export type Assignment = ReadonlyMap<string, readonly TopicPartition[]>;

export interface LastAssignment {
  readonly partitions: readonly TopicPartition[];
  readonly generation: number;
}

/**
 * Distributes partitions to members. The group's leader runs it
 * (org.apache.kafka.clients.consumer.ConsumerPartitionAssignor).
 */
export interface Assignor {
  /** The protocol name that members send in JoinGroup, such as "range". */
  readonly name: string;
  /** Whether members may keep their partitions during a rebalance (RebalanceProtocol.COOPERATIVE). */
  readonly isCooperative: boolean;
  /** The data that a member sends with its subscription, or null. `last` is undefined before its first assignment. */
  userData(last: LastAssignment | undefined): Uint8Array | null;
  assign(subscriptions: Subscriptions, partitionCounts: PartitionCounts): Assignment;
}

/** An empty list of partitions for each member. */
export function emptyAssignment(subscriptions: Subscriptions): Map<string, TopicPartition[]> {
  return new Map([...subscriptions.keys()].map((memberId) => [memberId, []]));
}

/** Member ids in the order of AbstractPartitionAssignor.MemberInfo: static members first, by instance id. */
export function sortedMembers(subscriptions: Subscriptions): readonly string[] {
  const isStatic = ([, { groupInstanceId }]: readonly [string, MemberSubscription]) => groupInstanceId !== null;
  const idsSortedByName = (members: readonly (readonly [string, MemberSubscription])[]) =>
    members
      .map(([memberId, { groupInstanceId }]) => ({ memberId, name: groupInstanceId ?? memberId }))
      .sort((a, b) => compareTexts(a.name, b.name))
      .map(({ memberId }) => memberId);
  const members = [...subscriptions];
  return [
    ...idsSortedByName(members.filter(isStatic)),
    ...idsSortedByName(members.filter((member) => !isStatic(member))),
  ];
}

/** All topics that members subscribed to, each once, in the order of a Java HashSet. */
export function subscribedTopics(subscriptions: Subscriptions): readonly string[] {
  return javaHashMapOrder([...subscriptions.values()].flatMap(({ topics }) => topics));
}
