import {
  type ConsumerGroup,
  type ConsumerMember,
  isSamePartition,
  memberStates,
  type OwnedPartition,
} from './consumerGroup';

type Place = Pick<OwnedPartition, 'topicId' | 'partition'>;

/**
 * Moves a member towards its target assignment
 * (org.apache.kafka.coordinator.group.modern.consumer.CurrentAssignmentBuilder). First it releases partitions. Then it
 * enters the new epoch and gets partitions that others have released.
 * @param reads the topics of its subscription, by id
 * @param owned the partitions that the member reports; null if it does not report any
 * @returns the same object if nothing changes
 */
export function reconcile(
  group: ConsumerGroup,
  member: ConsumerMember,
  reads: ReadonlySet<string>,
  owned: readonly Place[] | null,
): ConsumerMember {
  if (group.isReconciled(member) && member.assigned.every(({ topicId }) => reads.has(topicId))) return member;
  const isIn = (partitions: readonly Place[], one: Place) => partitions.some((each) => isSamePartition(each, one));
  const stillOwns = (revoked: readonly Place[]) => owned === null || owned.some((each) => isIn(revoked, each));
  if (member.state === memberStates.unrevoked && stillOwns(member.revoking)) return member;
  const target = (group.targets.get(member.memberId) ?? []).filter(({ topicId }) => reads.has(topicId));
  const kept = member.assigned.filter((each) => isIn(target, each));
  const revoking = member.assigned.filter((each) => !isIn(target, each));
  if (revoking.length > 0 && stillOwns(revoking))
    return { ...member, state: memberStates.unrevoked, previousEpoch: member.epoch, assigned: kept, revoking };
  const missing = target.filter((each) => !isIn(kept, each));
  const free = missing.filter(
    (each) => isIn(member.revoking, each) || isIn(member.assigned, each) || !group.isHeld(each),
  );
  const epoch = group.assignmentEpoch;
  return {
    ...member,
    state: free.length < missing.length ? memberStates.unreleased : memberStates.stable,
    previousEpoch: member.epoch,
    epoch,
    assigned: [...kept, ...free.map((each) => ({ ...each, epoch }))],
    revoking: [],
  };
}
