import { randomUuid } from '../../../base/jvm/uuid';
import { type Failure, failure, isFailure } from '../../../base/protocol/errors';
import type {
  ConsumerDescribedGroup,
  ConsumerDescribedMember,
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponse,
  MemberPartitions,
} from '../../../base/protocol/messages/consumerGroups';
import { type ConsumerMember, type OwnedPartition, partitionNumbersByTopicId } from '../../coordinators/consumerGroup';
import { assignorNames, groupConfigMs } from '../../coordinators/consumerGroupChange';
import {
  consumerGroupHeartbeat,
  leaveConsumerGroup,
  validateHeartbeatRequest,
} from '../../coordinators/consumerGroupRequests';
import { errorForFailedWrite, runsNewCoordinator } from '../../coordinators/coordinatorWrites';
import { readableGroup } from '../../coordinators/groups';
import { coordinatorProblem } from '../../coordinators/requestChecks';
import type { ClusterView, Turn } from '../../model/turn';
import type { Handler, RequestContext } from '../handler';
import { answerWhenReplicated } from './replicatedAnswer';

/** Whether the consumer protocol (KIP-848) is enabled: in 3.9 by a broker setting, in 4.x by group.version 1. */
function supportsConsumerProtocol(view: ClusterView): boolean {
  // The protocol needs Kafka's new group coordinator, which uses the class CoordinatorRuntime.
  return runsNewCoordinator(view) && view.features().get('group.version') !== 0;
}

/** ConsumerGroupHeartbeat: the answer never waits for other members. Later heartbeats deliver later changes. */
export const consumerGroupHeartbeatHandler: Handler<'ConsumerGroupHeartbeat'> = {
  answeredBy: 'receiving-node',
  answer: (turn, request, call) => {
    const { groupId, memberEpoch } = request;
    if (!supportsConsumerProtocol(turn)) return errorResponse(failure('UNSUPPORTED_VERSION'));
    const fieldError = validateHeartbeatRequest(request, call.header.apiVersion, assignorNames(turn, groupId));
    if (fieldError.errorCode !== 'NONE') return errorResponse(fieldError);
    const problem = coordinatorProblem(turn, groupId, call.connection.nodeId);
    if (problem !== 'NONE') return errorResponse(failure(problem));
    // A member leaves the group by sending a negative epoch.
    const answer = memberEpoch >= 0 ? handleHeartbeat(turn, request, call) : leave(turn, request);
    if (answer.errorCode !== 'NONE') return answer;
    return answerWhenReplicated(turn, groupId, (errorCode, view) =>
      errorCode === 'NONE' ? answer : errorResponse(failure(errorForFailedWrite(view, errorCode))),
    );
  },
};

function leave(turn: Turn, request: ConsumerGroupHeartbeatRequest): ConsumerGroupHeartbeatResponse {
  const { groupId, memberId, memberEpoch } = request;
  const result = leaveConsumerGroup(turn, groupId, request);
  // A successful response has the same empty fields as an error response, except for the member's id and epoch.
  return result.errorCode === 'NONE' ? { ...errorResponse(result), memberId, memberEpoch } : errorResponse(result);
}

function handleHeartbeat(
  turn: Turn,
  request: ConsumerGroupHeartbeatRequest,
  { connection, header }: RequestContext<'ConsumerGroupHeartbeat'>,
): ConsumerGroupHeartbeatResponse {
  const { groupId, memberEpoch, topicPartitions = null } = request;
  // In the first version of the request, the coordinator may choose the member id.
  const memberId = request.memberId || randomUuid(() => turn.random.bytes(16), /* mayStartWithDash */ true);
  const owned = topicPartitions?.flatMap(({ topicId, partitions }) =>
    partitions.map((partition) => ({ topicId, partition })),
  );
  const {
    instanceId,
    rackId,
    rebalanceTimeoutMs = -1,
    subscribedTopicNames,
    subscribedTopicRegex,
    serverAssignor,
  } = request;
  const metadata = {
    ...(instanceId == null ? {} : { instanceId }),
    ...(rackId == null ? {} : { rackId }),
    ...(rebalanceTimeoutMs < 0 ? {} : { rebalanceTimeoutMs }),
    ...(subscribedTopicNames == null ? {} : { subscribedTopicNames: [...subscribedTopicNames].sort() }),
    ...(subscribedTopicRegex == null ? {} : { subscribedTopicRegex }),
    ...(serverAssignor == null ? {} : { serverAssignor }),
    clientId: header.clientId,
    clientHost: connection.clientHost,
    classicMemberMetadata: null,
  };
  const result = consumerGroupHeartbeat(turn, groupId, {
    memberId,
    memberEpoch,
    metadata,
    ownedPartitions: owned ?? null,
  });
  if (isFailure(result))
    return errorResponse(failure(errorForFailedWrite(turn, result.errorCode), result.errorMessage));
  const { member, isAssignmentChanged } = result;
  // A member normally sends only changed fields. If it sends all of them, it gets its assignment again.
  const isFullRequest =
    rebalanceTimeoutMs >= 0 && (subscribedTopicNames ?? subscribedTopicRegex) != null && topicPartitions !== null;
  return {
    errorCode: 'NONE',
    errorMessage: null,
    memberId,
    memberEpoch: member.epoch,
    heartbeatIntervalMs: groupConfigMs(turn, groupId, 'consumer.heartbeat.interval.ms'),
    assignment:
      memberEpoch === 0 || isFullRequest || isAssignmentChanged
        ? { topicPartitions: partitionNumbersByTopicId(member.assigned) }
        : null,
  };
}

function errorResponse({ errorCode, errorMessage }: Failure): ConsumerGroupHeartbeatResponse {
  return { errorCode, errorMessage, memberId: null, memberEpoch: 0, heartbeatIntervalMs: 0, assignment: null };
}

/** ConsumerGroupDescribe. A group of the classic protocol gets GROUP_ID_NOT_FOUND. */
export const consumerGroupDescribeHandler: Handler<'ConsumerGroupDescribe'> = {
  answeredBy: 'receiving-node-read-only',
  answer: (view, { groupIds }, { connection }) => ({
    groups: groupIds.map((id) => describe(view, id, connection.nodeId)),
  }),
};

function describe(view: ClusterView, groupId: string, nodeId: number): ConsumerDescribedGroup {
  const emptyGroup = { groupId, groupState: '', groupEpoch: 0, assignmentEpoch: 0, assignorName: '', members: [] };
  if (!supportsConsumerProtocol(view)) return { ...emptyGroup, ...failure('UNSUPPORTED_VERSION') };
  const problem = groupId === '' ? 'INVALID_GROUP_ID' : coordinatorProblem(view, groupId, nodeId);
  if (problem !== 'NONE') return { ...emptyGroup, ...failure(problem) };
  const found = readableGroup(view, groupId); // The group without changes that are not replicated yet.
  const group = found?.consumer;
  if (!group) {
    const message = found ? `Group ${groupId} is not a consumer group.` : `Group ${groupId} not found.`;
    return { ...emptyGroup, ...failure('GROUP_ID_NOT_FOUND', message) };
  }
  return {
    errorCode: 'NONE',
    errorMessage: null,
    groupId,
    groupState: group.state,
    groupEpoch: group.epoch,
    assignmentEpoch: group.assignmentEpoch,
    assignorName: group.preferredAssignor ?? assignorNames(view, groupId)[0]!,
    members: [...group.members.values()].map((member) =>
      describeMember(view, member, group.targets.get(member.memberId) ?? []),
    ),
  };
}

function describeMember(
  view: ClusterView,
  { memberId, metadata, epoch, assigned }: ConsumerMember,
  target: readonly OwnedPartition[],
): ConsumerDescribedMember {
  const { instanceId, rackId, clientId, clientHost, subscribedTopicNames, subscribedTopicRegex } = metadata;
  return {
    memberId,
    instanceId,
    rackId,
    memberEpoch: epoch,
    clientId,
    clientHost,
    subscribedTopicNames,
    subscribedTopicRegex,
    assignment: withTopicNames(view, assigned),
    targetAssignment: withTopicNames(view, target),
    // Only Kafka 4.x (the format 'later') reports the member's protocol: 0 is classic, 1 is consumer.
    ...(view.profile.groupRecordFormat === 'later' ? { memberType: metadata.classicMemberMetadata ? 0 : 1 } : {}),
  };
}

/** Partitions of deleted topics are left out. */
function withTopicNames(view: ClusterView, partitions: readonly OwnedPartition[]): MemberPartitions {
  return {
    topicPartitions: partitionNumbersByTopicId(partitions).flatMap(({ topicId, partitions: numbers }) => {
      const topicName = view.partitionById(topicId, numbers[0] ?? 0)?.topic;
      return topicName === undefined ? [] : [{ topicId, topicName, partitions: numbers }];
    }),
  };
}
