import { toBytes, toText } from '../../base/bytes';
import { BinaryReader, BinaryWriter, BufferUnderflow } from '../../base/protocol/binary';
import { unlessThrown } from '../../base/unlessFailed';
import {
  type ConsumerGroupRecord,
  consumerKeyVersions,
  decodeConsumerRecord,
  encodeConsumerRecord,
} from './consumerGroupRecords';

export interface CommittedOffset {
  readonly offset: number;
  readonly leaderEpoch: number;
  readonly metadata: string;
  readonly commitTimestampMs: number;
  /** Set if an old client asked for its own retention. */
  readonly expireTimestampMs?: number;
  /** Null if the release does not write the topic id. */
  readonly topicId: string | null;
}

export interface GroupMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly sessionTimeoutMs: number;
  readonly rebalanceTimeoutMs: number;
  /** The member's ConsumerProtocolSubscription for the chosen protocol. */
  readonly subscription: Uint8Array;
  /** The ConsumerProtocolAssignment from the group's leader. */
  readonly assignment: Uint8Array;
}

/** A group as it is stored in its coordinator's log. */
export interface GroupMetadataValue {
  readonly protocolType: string;
  readonly generation: number;
  /** Assignor's name; null while the group is empty. */
  readonly protocol: string | null;
  /** The member id of the group's leader. */
  readonly leader: string | null;
  readonly stateTimestampMs: number;
  readonly members: readonly GroupMember[];
}

/** A record of __consumer_offsets; a value of null is a tombstone. */
export type GroupRecord =
  | {
      readonly kind: 'offset';
      readonly group: string;
      readonly topic: string;
      readonly partition: number;
      readonly value: CommittedOffset | null;
    }
  | { readonly kind: 'group'; readonly group: string; readonly value: GroupMetadataValue | null }
  | ConsumerGroupRecord;

const offsetKeyVersion = 1;
const groupKeyVersion = 2;
/** Only this version of OffsetCommitValue has an expiry timestamp. */
const versionWithExpiry = 1;
/** The usual version of OffsetCommitValue and GroupMetadataValue. */
const valueVersion = 3;
/** From this version on, OffsetCommitValue has tagged fields. Tag 0 is the topic id. */
const versionWithTags = 4;

/** The version of a record's key, which identifies the kind of record. */
export function keyVersionOf({ kind }: GroupRecord): number {
  if (kind === 'offset') return offsetKeyVersion;
  return kind === 'group' ? groupKeyVersion : consumerKeyVersions[kind];
}

/** A record's key and value as bytes (OffsetCommitKey/Value, GroupMetadataKey/Value). */
export function encodeGroupRecord(record: GroupRecord): {
  readonly key: Uint8Array;
  readonly value: Uint8Array | null;
} {
  if (record.kind === 'offset') {
    const key = new BinaryWriter()
      .int16(offsetKeyVersion)
      .text(record.group)
      .text(record.topic)
      .int32(record.partition)
      .toBuffer();
    const { value } = record;
    return { key, value: value && encodeOffset(value) };
  }
  if (record.kind !== 'group') return encodeConsumerRecord(record);
  return {
    key: new BinaryWriter().int16(groupKeyVersion).text(record.group).toBuffer(),
    value: record.value && encodeGroup(record.value),
  };
}

function encodeOffset(committed: CommittedOffset): Uint8Array {
  const { offset, leaderEpoch, metadata, commitTimestampMs, expireTimestampMs, topicId } = committed;
  const writer = new BinaryWriter();
  if (expireTimestampMs !== undefined)
    return writer
      .int16(versionWithExpiry)
      .int64(offset)
      .text(metadata)
      .int64(commitTimestampMs)
      .int64(expireTimestampMs)
      .toBuffer();
  if (topicId === null) writer.int16(valueVersion).int64(offset).int32(leaderEpoch).text(metadata);
  else writer.int16(versionWithTags).int64(offset).int32(leaderEpoch).compactText(metadata);
  writer.int64(commitTimestampMs);
  if (topicId === null) return writer.toBuffer();
  const id = toBytes(topicId, 'base64url');
  // The number of tagged fields (1), then the field's tag (0), size and bytes.
  return writer.unsignedVarint(1).unsignedVarint(0).unsignedVarint(id.length).raw(id).toBuffer();
}

function encodeGroup(group: GroupMetadataValue): Uint8Array {
  const writer = new BinaryWriter()
    .int16(valueVersion)
    .text(group.protocolType)
    .int32(group.generation)
    .text(group.protocol)
    .text(group.leader)
    .int64(group.stateTimestampMs)
    .int32(group.members.length);
  for (const member of group.members) {
    writer
      .text(member.memberId)
      .text(member.groupInstanceId)
      .text(member.clientId)
      .text(member.clientHost)
      .int32(member.rebalanceTimeoutMs)
      .int32(member.sessionTimeoutMs)
      .bytes(member.subscription)
      .bytes(member.assignment);
  }
  return writer.toBuffer();
}

/**
 * Decodes a record of __consumer_offsets. Undefined if the key or the value has an unknown version, or if the bytes end
 * too early. No coordinator writes such records, and coordinators ignore them (GroupMetadataManager, "Unknown message
 * key with version").
 */
export function decodeGroupRecord(key: Uint8Array, value: Uint8Array | null): GroupRecord | undefined {
  return unlessThrown(BufferUnderflow, () => decodeOrThrow(key, value));
}

function decodeOrThrow(key: Uint8Array, value: Uint8Array | null): GroupRecord | undefined {
  const reader = new BinaryReader(key);
  const version = reader.int16();
  if (version > groupKeyVersion) return decodeConsumerRecord(version, reader, value);
  const group = version >= 0 ? reader.text() : null;
  if (group === null) return undefined;
  if (version === groupKeyVersion) return { kind: 'group', group, value: value && decodeGroup(value) };
  const [topic, partition] = [reader.text() ?? '', reader.int32()];
  return { kind: 'offset', group, topic, partition, value: value && decodeOffset(value) };
}

function decodeOffset(value: Uint8Array): CommittedOffset {
  const reader = new BinaryReader(value);
  const version = reader.int16();
  // For an unknown version we also throw BufferUnderflow, so that `decodeGroupRecord` ignores the record.
  if (![versionWithExpiry, valueVersion, versionWithTags].includes(version)) throw new BufferUnderflow();
  const isTagged = version === versionWithTags;
  return {
    offset: reader.int64(),
    leaderEpoch: version === versionWithExpiry ? -1 : reader.int32(),
    metadata: isTagged ? reader.compactText() : (reader.text() ?? ''),
    commitTimestampMs: reader.int64(),
    ...(version === versionWithExpiry && { expireTimestampMs: reader.int64() }),
    topicId: isTagged ? readTopicId(reader) : null,
  };
}

/** Reads the topic id from the tagged fields. Null if there are none, or if the first tag is not 0. */
function readTopicId(reader: BinaryReader): string | null {
  if (reader.unsignedVarint() === 0 || reader.unsignedVarint() !== 0) return null;
  return toText(reader.readBytes(reader.unsignedVarint()), 'base64url');
}

function decodeGroup(value: Uint8Array): GroupMetadataValue {
  const reader = new BinaryReader(value);
  if (reader.int16() !== valueVersion) throw new BufferUnderflow();
  return {
    protocolType: reader.text() ?? '',
    generation: reader.int32(),
    protocol: reader.text(),
    leader: reader.text(),
    stateTimestampMs: reader.int64(),
    members: reader.array(decodeMember),
  };
}

function decodeMember(reader: BinaryReader): GroupMember {
  return {
    memberId: reader.text() ?? '',
    groupInstanceId: reader.text(),
    clientId: reader.text() ?? '',
    clientHost: reader.text() ?? '',
    rebalanceTimeoutMs: reader.int32(),
    sessionTimeoutMs: reader.int32(),
    subscription: reader.bytes(),
    assignment: reader.bytes(),
  };
}
