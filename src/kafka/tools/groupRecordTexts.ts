import { toText } from '../../base/bytes';
import { javaStringHash } from '../../base/jvm/hashOrder';
import { scalaMutableOrder } from '../../base/jvm/scalaOrder';
import { BufferUnderflow } from '../../base/protocol/binary';
import { decodeAssignment, decodeSubscription } from '../../base/protocol/consumerProtocol';
import { groupByTopic } from '../../base/protocol/perTopic';
import type { TopicPartition } from '../../base/protocol/topicPartition';
import { unlessThrown } from '../../base/unlessFailed';
import {
  type CommittedOffset,
  type GroupMetadataValue,
  type GroupRecord,
  keyVersionOf,
} from '../../sim/coordinators/groupRecords';

/** How to print the subscription and assignment bytes of members: as base64 or decoded. */
export type BytesFormat = 'base64' | 'decoded';

/** The key of a record in __consumer_offsets, in the JSON format of Kafka's generated classes, with its version. */
export function groupKey(record: GroupRecord): { readonly version: number; readonly data: object } {
  const version = keyVersionOf(record);
  if (record.kind === 'group') return { version, data: { group: record.group } };
  if (record.kind !== 'offset') {
    // A record of a group with the consumer protocol (KIP-848). `member` is a member id or a regular expression. It is
    // null if the record is about the whole group.
    const { group: groupId, member } = record;
    return {
      version,
      data: {
        groupId,
        ...(member === null ? {} : { [record.kind === 'regex' ? 'regularExpression' : 'memberId']: member }),
      },
    };
  }
  const { group, topic, partition } = record;
  return { version, data: { group, topic, partition } };
}

/** The value of a record in __consumer_offsets, with the version of its schema. Null for a tombstone. */
export function groupValue(
  record: GroupRecord,
  bytesFormat: BytesFormat,
): { readonly version: number; readonly data: object } | null {
  if (record.value === null) return null;
  // The schema's version is not in `record`. Use the version that Kafka's coordinator writes for these fields.
  if (record.kind === 'group') return { version: 3, data: groupData(record.value, bytesFormat) };
  if (record.kind !== 'offset') return { version: 0, data: withBase64(record.value) };
  const { offset, metadata, commitTimestampMs: commitTimestamp, expireTimestampMs: expireTimestamp } = record.value;
  if (expireTimestamp !== undefined)
    return { version: 1, data: { offset, metadata, commitTimestamp, expireTimestamp } };
  return { version: record.value.topicId === null ? 3 : 4, data: offsetData(record.value) };
}

/** Replaces bytes by their base64 text, as the JSON of Kafka's generated classes does. */
function withBase64(value: object): object {
  return JSON.parse(
    JSON.stringify(value, function (this: Record<string, unknown>, key, each: unknown) {
      // For a Buffer, `each` is the result of its toJSON.
      const original = this[key];
      return original instanceof Uint8Array ? toText(original, 'base64') : each;
    }),
  ) as object;
}

function offsetData({ offset, leaderEpoch, metadata, commitTimestampMs, topicId }: CommittedOffset): object {
  return {
    offset,
    leaderEpoch,
    metadata,
    commitTimestamp: commitTimestampMs,
    ...(topicId === null ? {} : { topicId }),
  };
}

function groupData(group: GroupMetadataValue, bytesFormat: BytesFormat): object {
  const { protocolType, generation, protocol, leader, stateTimestampMs, members } = group;
  return {
    protocolType,
    generation,
    protocol,
    leader,
    currentStateTimestamp: stateTimestampMs,
    members: members.map((member) => ({
      memberId: member.memberId,
      groupInstanceId: member.groupInstanceId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      rebalanceTimeout: member.rebalanceTimeoutMs,
      sessionTimeout: member.sessionTimeoutMs,
      subscription: formatBytes(member.subscription, bytesFormat, subscriptionData),
      assignment: formatBytes(member.assignment, bytesFormat, assignmentData),
    })),
  };
}

/** Bytes that cannot be decoded stay base64. */
function formatBytes(
  value: Uint8Array,
  bytesFormat: BytesFormat,
  read: (value: Uint8Array) => object,
): object | string {
  const base64 = () => toText(value, 'base64');
  if (bytesFormat === 'base64') return base64();
  return unlessThrown(BufferUnderflow, () => read(value)) ?? base64();
}

function subscriptionData(bytes: Uint8Array): object {
  const { topics, userData, ownedPartitions, generation } = decodeSubscription(bytes);
  return {
    topics,
    userData: userData && toText(userData, 'base64'),
    ownedPartitions: byTopic(ownedPartitions),
    generationId: generation ?? -1,
    rackId: null,
  };
}

function assignmentData(bytes: Uint8Array): object {
  return { assignedPartitions: byTopic(decodeAssignment(bytes)), userData: null };
}

function byTopic(partitions: readonly TopicPartition[]): readonly object[] {
  return groupByTopic(partitions, ({ partition }) => partition).map(([topic, numbers]) => ({
    topic,
    partitions: numbers,
  }));
}

/**
 * The text that kafka-dump-log of 2.8 prints for a group's record, with each member's partitions
 * (GroupMetadataManager.formatRecordKeyAndValue).
 */
export function scalaDumpLogGroupText({ protocolType, protocol, generation, members }: GroupMetadataValue): string {
  const assignments = members.map(({ memberId, assignment: bytes }) => {
    const partitions = decodeAssignment(bytes).map(({ topic, partition }) => `${topic}-${partition}`);
    return `${memberId}=[${partitions.join(', ')}]`;
  });
  return JSON.stringify({
    protocolType,
    protocol,
    generationId: generation,
    assignment: `{${assignments.join(', ')}}`,
  });
}

/** The text that GroupMetadataMessageFormatter of 2.8 prints for a group: the coordinator's Scala objects. */
export function scalaFormatterGroupText(group: string, value: GroupMetadataValue | null): string {
  if (!value) return `${group}::NULL`;
  const option = (text: string | null) => (text === null ? 'None' : `Some(${text})`);
  const members = scalaMutableOrder(value.members, ({ memberId }) => javaStringHash(memberId)).map(
    ({ memberId, groupInstanceId, clientId, clientHost, sessionTimeoutMs, rebalanceTimeoutMs }) =>
      `${memberId} -> MemberMetadata(memberId=${memberId}, groupInstanceId=${option(groupInstanceId)}, ` +
      `clientId=${clientId}, clientHost=${clientHost}, sessionTimeoutMs=${sessionTimeoutMs}, ` +
      `rebalanceTimeoutMs=${rebalanceTimeoutMs}, supportedProtocols=List(${value.protocol ?? ''}), )`,
  );
  return (
    `${group}::GroupMetadata(groupId=${group}, generation=${value.generation}, ` +
    `protocolType=${option(value.protocolType)}, currentState=${members.length > 0 ? 'Stable' : 'Empty'}, ` +
    `members=HashMap(${members.join(', ')}))`
  );
}
