import type { GroupMetadata } from '../model/groups';
import type { ClusterView } from '../model/turn';
import type { ErrorCode } from '../protocol/errors';
import { coordinatorOf } from './internalTopics';

/**
 * The error if a client is not the member that it claims to be (GroupCoordinator.validateCurrentMember). Another client
 * may have replaced the static member, or the group does not know the member.
 * @param request for `join`, every release refuses an unknown group.instance.id
 */
export function memberProblem(
  view: ClusterView,
  { members }: Pick<GroupMetadata, 'members'>,
  memberId: string,
  groupInstanceId: string | null,
  request: 'join' | 'other' = 'other',
): ErrorCode {
  const staticMember =
    groupInstanceId === null ? undefined : members.find((each) => each.groupInstanceId === groupInstanceId);
  if (staticMember && staticMember.memberId !== memberId) return 'FENCED_INSTANCE_ID';
  const needsKnownInstance = request === 'join' || view.profile.checksMembersAsWhole;
  if (groupInstanceId !== null && !staticMember && needsKnownInstance) return 'UNKNOWN_MEMBER_ID';
  return members.some((each) => each.memberId === memberId) ? 'NONE' : 'UNKNOWN_MEMBER_ID';
}

/**
 * Why a broker cannot answer a request about a group (GroupCoordinator.validateGroupStatus).
 * @param allowsEmptyId true for requests about offsets and administrators' requests, which accept the group ''
 */
export function coordinatorProblem(view: ClusterView, group: string, nodeId: number, allowsEmptyId = false): ErrorCode {
  if (group === '' && !allowsEmptyId) return 'INVALID_GROUP_ID';
  return coordinatorOf(view, 'group', group)?.leader === nodeId ? 'NONE' : 'NOT_COORDINATOR';
}
