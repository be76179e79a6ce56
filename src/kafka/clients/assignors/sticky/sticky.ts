import { javaComputedMapOrder, javaHashMapOrder } from '../../../../base/jvm/hashOrder';
import { BinaryReader, BinaryWriter, BufferUnderflow } from '../../../../base/protocol/binary';
import { readPartitions, writePartitions } from '../../../../base/protocol/consumerProtocol';
import { groupBy } from '../../../../base/protocol/perTopic';
import type { TopicPartition } from '../../../../base/protocol/topicPartition';
import type { Assignor, LastAssignment, MemberSubscription, PartitionCounts, Subscriptions } from '../assignor';
import { generalAssign, initialFromClaims, initialFromOwnership } from './general';
import { type Claim, latestGenerationOwners, noGeneration, resolveOwnership } from './owned';
import { PartitionPool, removeFrom } from './partitions';
import { assignUniformly, type StickyAssignment } from './uniform';
import { assignUniformlyLegacy } from './uniformLegacy';

/** Which members keep their partitions: only those of the latest generation (2.8), or of any generation (later). */
export type StickyRules = 'latest-generation' | 'each-generation';

/** org.apache.kafka.clients.consumer.StickyAssignor: members report their previous partitions in their user data. */
export function stickyAssignor(rules: StickyRules): Assignor {
  return {
    name: 'sticky',
    isCooperative: false,
    userData: (last) => (last ? stickyUserData(last) : null),
    assign: (subscriptions, counts) => assignSticky(rules, subscriptions, counts, stickyClaim).assignment,
  };
}

/**
 * org.apache.kafka.clients.consumer.CooperativeStickyAssignor: members keep their partitions while they join. A
 * partition that changes its owner is assigned to no member this time. The new owner gets it in the next rebalance.
 */
export function cooperativeStickyAssignor(rules: StickyRules): Assignor {
  return {
    name: 'cooperative-sticky',
    isCooperative: true,
    userData: (last) => new BinaryWriter().int32(last?.generation ?? noGeneration).toBuffer(),
    assign: (subscriptions, counts) => {
      const { assignment, moved } = assignSticky(rules, subscriptions, counts, cooperativeClaim);
      // `moved` has the new owner of each moved partition. It is undefined if the members' subscriptions differ.
      for (const [partition, memberId] of moved ?? transferredPartitions(subscriptions, assignment))
        removeFrom(assignment.get(memberId)!, partition);
      return assignment;
    },
  };
}

/**
 * AbstractStickyAssignor.assign
 * @param claimOf reads a member's claim: the partitions that it says it owns, and their generation. The generation is
 * null if the member sent none, and `noGeneration` (-1) if it has not joined yet or its data is unreadable.
 */
function assignSticky(
  rules: StickyRules,
  subscriptions: Subscriptions,
  counts: PartitionCounts,
  claimOf: (subscription: MemberSubscription) => Claim,
): StickyAssignment {
  // The pool keeps one object for each partition, so that partitions can be keys of maps.
  const pool = new PartitionPool();
  const claimants = javaHashMapOrder([...subscriptions.keys()]).map((memberId) => {
    const subscription = subscriptions.get(memberId)!;
    return { memberId, subscription, claim: claimOf(subscription) };
  });
  const usesOldRules = rules === 'latest-generation';
  const ownership = (usesOldRules ? latestGenerationOwners : resolveOwnership)(claimants, counts, pool);
  if (ownership.haveSameSubscription)
    return (usesOldRules ? assignUniformlyLegacy : assignUniformly)(ownership, counts, pool);
  // This reproduces a bug: Kafka 2.8 reads the user data twice without resetting the buffer. So the second read finds
  // nothing for the members that were already read, which are the keys of `ownership.owned`.
  const claimantsOnSecondRead = claimants.map((claimant) =>
    ownership.owned.has(claimant.memberId)
      ? { ...claimant, claim: claimOf(withEmptyUserData(claimant.subscription)) }
      : claimant,
  );
  const start = usesOldRules
    ? initialFromClaims(claimantsOnSecondRead, pool)
    : initialFromOwnership(ownership, claimants, pool);
  const assignment = generalAssign(claimants, start, counts, pool, usesOldRules);
  return { assignment, moved: undefined };
}

function withEmptyUserData(subscription: MemberSubscription): MemberSubscription {
  return { ...subscription, userData: subscription.userData && new Uint8Array() };
}

/**
 * Partitions that the current owner must release before the new one gets them (computePartitionsTransferringOwnership).
 */
function transferredPartitions(
  subscriptions: Subscriptions,
  assignment: ReadonlyMap<string, readonly TopicPartition[]>,
): ReadonlyMap<TopicPartition, string> {
  const nameOf = ({ topic, partition }: TopicPartition) => `${topic}-${partition}`;
  const revoked = new Set<string>();
  const added = new Map<TopicPartition, string>();
  for (const [memberId, newPartitions] of assignment) {
    const oldPartitions = new Set(subscriptions.get(memberId)!.ownedPartitions.map(nameOf));
    for (const partition of newPartitions) if (!oldPartitions.delete(nameOf(partition))) added.set(partition, memberId);
    for (const name of oldPartitions) revoked.add(name);
  }
  return new Map([...added].filter(([partition]) => revoked.has(nameOf(partition))));
}

/** STICKY_ASSIGNOR_USER_DATA_V1: the previous assignment, and its generation. */
function stickyUserData({ partitions, generation }: LastAssignment): Uint8Array {
  const byTopic = groupBy(partitions, ({ topic }) => topic);
  const ordered = javaComputedMapOrder([...byTopic.keys()]).flatMap((topic) => byTopic.get(topic)!);
  return writePartitions(new BinaryWriter(), ordered).int32(generation).toBuffer();
}

/**
 * Reads the partitions that a member says it owns from its user data. Version 0 of that data has no generation.
 * Unreadable data counts as no partitions.
 */
function stickyClaim({ userData }: MemberSubscription): Claim {
  if (!userData || userData.length === 0) return { partitions: [], generation: null };
  try {
    const reader = new BinaryReader(userData);
    return { partitions: readPartitions(reader), generation: reader.isAtEnd ? null : reader.int32() };
  } catch (error) {
    if (!(error instanceof BufferUnderflow)) throw error;
    return { partitions: [], generation: noGeneration };
  }
}

/** The generation is in the subscription or, up to 2.8, in the user data. */
function cooperativeClaim({ ownedPartitions, generation, userData }: MemberSubscription): Claim {
  if (generation !== null || !userData) return { partitions: ownedPartitions, generation };
  const encoded = userData.length < 4 ? noGeneration : new BinaryReader(userData).int32();
  return { partitions: ownedPartitions, generation: encoded };
}
