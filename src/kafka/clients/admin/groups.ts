import { decodeAssignment } from '../../../base/protocol/consumerProtocol';
import { type Failure, failure, isFailure } from '../../../base/protocol/errors';
import type { MemberPartitions } from '../../../base/protocol/messages/consumerGroups';
import type { DescribedGroup } from '../../../base/protocol/messages/groups';
import { topicEntries } from '../../../base/protocol/perTopic';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';
import { logWithPrefix } from '../bootstrap';
import { CallFailed } from '../callFailures';
import { exceptionOf, kafkaException } from '../exceptions';
import { nodeText } from '../nodeText';
import { clientVersions } from '../versions';
import { askCoordinator, type BrokerCall } from './coordinators';
import { askEachBroker } from './everyBroker';
import { resultOrFailure } from './outcomes';
import { describeNodes } from './topics';

/** A group in a list (org.apache.kafka.clients.admin.GroupListing). */
export interface GroupListing {
  readonly group: string;
  readonly state: string;
  /** "classic" or "consumer". */
  readonly type: string;
  /** The protocol type, such as "consumer" or "connect". Empty for a group that only has committed offsets. */
  readonly protocol: string;
}

/** A group's type as tools print it (org.apache.kafka.common.GroupType.toString). */
export const groupTypeText = (type: string): string => type.charAt(0).toUpperCase() + type.slice(1);

/** A member of a group (org.apache.kafka.clients.admin.MemberDescription). */
export interface MemberDescription {
  readonly memberId: string;
  /** The group.instance.id of a static member; null for other members. */
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly assignment: readonly TopicPartition[];
  /** The member's target assignment. Empty in a classic group. */
  readonly target: readonly TopicPartition[];
  /** The member's epoch in a group of the consumer protocol, otherwise null. */
  readonly epoch: number | null;
  /**
   * Whether the member uses the consumer protocol. A group of that protocol can also have classic members. Null in a
   * classic group, or if the broker does not tell.
   */
  readonly upgraded: boolean | null;
}

/** A group with its members (org.apache.kafka.clients.admin.ConsumerGroupDescription). */
export interface GroupDescription {
  readonly group: string;
  readonly state: string;
  /** Broker id. */
  readonly coordinator: number;
  readonly assignor: string;
  readonly members: readonly MemberDescription[];
  /** The epochs of a group of the consumer protocol (KIP-848), otherwise null. */
  readonly groupEpoch: number | null;
  readonly assignmentEpoch: number | null;
}

export interface CommittedOffset extends TopicPartition {
  readonly offset: number;
  /** -1 if not known. */
  readonly leaderEpoch: number;
}

/** The brokers that may coordinate groups. @throws CallFailed with the message of KafkaAdminClient */
function* groupBrokers(admin: AdminClient): ReturnType<typeof describeNodes> {
  const found = yield* resultOrFailure(() => describeNodes(admin, 'findAllBrokers'));
  if (!isFailure(found)) return found;
  throw new CallFailed(kafkaException('Failed to find brokers to send ListGroups', exceptionOf(found)));
}

/**
 * Admin.listConsumerGroups, since 4.0 Admin.listGroups. Each broker returns the groups that it coordinates. If one does
 * not answer, the whole list fails.
 * @throws CallFailed
 */
export function* listGroups(admin: AdminClient): Waiting<readonly GroupListing[]> {
  const version = clientVersions[admin.environment.profile.toolVersion];
  const request = { statesFilter: [], typesFilter: [] };
  const answers = yield* askEachBroker(admin, yield* groupBrokers(admin), (options) =>
    admin.call(version.listGroupsMethod, 'ListGroups', request, options),
  );
  return answers.flatMap(({ broker, result }) => {
    if (!result.ok) {
      const message = `Error listing groups on ${nodeText(broker, version)}: ${result.error.message}`;
      throw new CallFailed({ exception: result.error.exception, message });
    }
    return result.value.groups.map(({ groupId, groupState = '', groupType = 'classic', protocolType }) => ({
      protocol: protocolType,
      group: groupId,
      state: groupState,
      type: groupType,
    }));
  });
}

/** True for a group of consumers, and for one with only committed offsets. False for Kafka Connect, for example. */
const isConsumerType = (protocolType: string) => protocolType === 'consumer' || protocolType === '';

/** Admin.listConsumerGroups. @throws CallFailed */
export function* listConsumerGroups(admin: AdminClient): Waiting<readonly GroupListing[]> {
  return (yield* listGroups(admin)).filter(({ protocol }) => isConsumerType(protocol));
}

/**
 * Admin.describeConsumerGroups of one group, from its coordinator. Returns the group or the error.
 * @throws CallFailed
 */
export function describeGroup(admin: AdminClient, group: string): Waiting<GroupDescription | Failure> {
  return askCoordinator(admin, 'describeConsumerGroups', 'group', group, function* (options) {
    const found = yield* describeConsumerGroup(admin, group, options);
    if (found && !isFailure(found)) return found;
    if (found?.errorCode === 'INVALID_GROUP_ID') {
      const request = `\`ConsumerGroupDescribe\` request for group id ${group}`;
      const logger = 'org.apache.kafka.clients.admin.internals.DescribeConsumerGroupsHandler';
      logWithPrefix(admin.identity, 'ERROR', `${request} failed due to unexpected error ${found.errorCode}.`, logger);
      return found;
    }
    const request = { groups: [group], includeAuthorizedOperations: false };
    const [described] = (yield* admin.call('describeConsumerGroups', 'DescribeGroups', request, options)).groups;
    if (!described) return failure('UNKNOWN_SERVER_ERROR');
    if (isConsumerType(described.protocolType)) return descriptionOf(described, options.nodeId);
    const message = `GroupId ${group} is not a consumer group (${described.protocolType}).`;
    throw new CallFailed({ exception: 'java.lang.IllegalArgumentException', message });
  });
}

/**
 * Describes a group that uses the consumer protocol. Newer clients try this first (DescribeConsumerGroupsHandler).
 * Returns undefined or an error for other groups.
 */
function* describeConsumerGroup(
  admin: AdminClient,
  group: string,
  options: BrokerCall,
): Waiting<GroupDescription | Failure | undefined> {
  // A client that supports only the classic protocol, such as 2.8, does not have this request.
  if (clientVersions[admin.environment.profile.toolVersion].groupProtocols === 'classic') return undefined;
  const request = { groupIds: [group], includeAuthorizedOperations: false };
  const [found] = (yield* admin.call('describeConsumerGroups', 'ConsumerGroupDescribe', request, options)).groups;
  if (found?.errorCode !== 'NONE') return found;
  const partitions = ({ topicPartitions }: MemberPartitions) =>
    topicPartitions.flatMap(({ topicName, partitions: numbers }) =>
      numbers.map((partition) => ({ topic: topicName, partition })),
    );
  return {
    group,
    state: found.groupState,
    coordinator: options.nodeId,
    assignor: found.assignorName,
    members: found.members.map((member) => ({
      memberId: member.memberId,
      groupInstanceId: member.instanceId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      assignment: partitions(member.assignment),
      target: partitions(member.targetAssignment),
      epoch: member.memberEpoch,
      // memberType: -1 is unknown, 0 is the classic protocol, 1 is the consumer protocol.
      upgraded: (member.memberType ?? -1) < 0 ? null : member.memberType === 1,
    })),
    groupEpoch: found.groupEpoch,
    assignmentEpoch: found.assignmentEpoch,
  };
}

function descriptionOf(described: DescribedGroup, coordinator: number): GroupDescription {
  return {
    group: described.groupId,
    state: described.groupState,
    coordinator,
    // In a group of consumers, Kafka's field `protocolData` is the name of the assignor.
    assignor: described.protocolData,
    members: described.members.map(({ memberId, groupInstanceId = null, clientId, clientHost, memberAssignment }) => ({
      memberId,
      groupInstanceId,
      clientId,
      clientHost,
      assignment: decodeAssignment(memberAssignment),
      target: [],
      epoch: null,
      upgraded: null,
    })),
    groupEpoch: null,
    assignmentEpoch: null,
  };
}

/** Admin.listConsumerGroupOffsets: all committed offsets of a group, or the error. @throws CallFailed */
export function listGroupOffsets(admin: AdminClient, group: string): Waiting<readonly CommittedOffset[] | Failure> {
  return askCoordinator(admin, 'listConsumerGroupOffsets', 'group', group, function* (options) {
    const allTopics = null;
    const request = { groups: [{ groupId: group, topics: allTopics }] };
    const [answer] = (yield* admin.call('listConsumerGroupOffsets', 'OffsetFetch', request, options)).groups;
    if (!answer || (answer.errorCode ?? 'NONE') !== 'NONE') return failure(answer?.errorCode ?? 'UNKNOWN_SERVER_ERROR');
    return answer.topics.flatMap(({ name = '', partitions }) =>
      partitions.map(({ partitionIndex, committedOffset, committedLeaderEpoch = -1 }) => ({
        topic: name,
        partition: partitionIndex,
        offset: committedOffset,
        leaderEpoch: committedLeaderEpoch,
      })),
    );
  });
}

/** Admin.deleteConsumerGroups of one group. On success the result has the error code NONE. @throws CallFailed */
export function deleteGroup(admin: AdminClient, group: string): Waiting<Failure> {
  return askCoordinator(admin, 'deleteConsumerGroups', 'group', group, function* (options) {
    const [answer] = (yield* admin.call('deleteConsumerGroups', 'DeleteGroups', { groupsNames: [group] }, options))
      .results;
    return failure(answer?.errorCode ?? 'UNKNOWN_SERVER_ERROR');
  });
}

/**
 * Admin.deleteConsumerGroupOffsets: a result for each partition, in their order, or one error for the whole request.
 * @throws CallFailed
 */
export function* deleteGroupOffsets(
  admin: AdminClient,
  group: string,
  partitions: readonly TopicPartition[],
): Waiting<readonly Failure[] | Failure> {
  const topics = topicEntries(partitions, ({ partition }) => ({ partitionIndex: partition }));
  return yield* askCoordinator(admin, 'deleteConsumerGroupOffsets', 'group', group, function* (options) {
    const answer = yield* admin.call('deleteConsumerGroupOffsets', 'OffsetDelete', { groupId: group, topics }, options);
    if (answer.errorCode !== 'NONE') return failure(answer.errorCode);
    const codes = new Map(
      answer.topics.flatMap(({ name, partitions: results }) =>
        results.map(({ partitionIndex, errorCode }) => [`${name}-${partitionIndex}`, errorCode] as const),
      ),
    );
    return partitions.map(({ topic, partition }) => failure(codes.get(`${topic}-${partition}`) ?? 'NONE'));
  });
}
