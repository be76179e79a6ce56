import type { JavaException } from '../../../base/jvm/exception';
import type { ConsumerPosition } from '../../../base/protocol/clientNeeds';
import type { MetadataResponseBroker } from '../../../base/protocol/messages/metadata';
import type { LogRecord } from '../../../base/protocol/records';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import { nodeText } from '../nodeText';
import type { ClientVersion } from '../versions';
import type { StartAt } from './consumerSettings';

/** A partition's leader in the metadata (org.apache.kafka.clients.Metadata.LeaderAndEpoch). */
export interface LeaderAndEpoch {
  readonly leader: MetadataResponseBroker;
  readonly epoch: number;
}

export interface OffsetToCommit extends TopicPartition {
  readonly offset: number;
  readonly leaderEpoch: number;
}

/** A consumer's position in a partition (SubscriptionState.FetchPosition). */
export interface Position extends ConsumerPosition {
  /** Leader epoch of the record before `offset`; -1 if not known. */
  leaderEpoch: number;
  /** The leader for which the offset is valid; undefined until metadata has one. */
  currentLeader: LeaderAndEpoch | undefined;
  /** A new leader may have truncated the log before `offset`. The consumer must check this before it fetches. */
  needsValidation: boolean;
  /** The follower to which the leader has redirected the consumer (KIP-392), until this cluster time (ms). */
  preferredReplica: { readonly nodeId: number; readonly untilMs: number } | undefined;
  /** The leader epoch of the committed offset. The consumer ignores metadata with a lower one. */
  minLeaderEpoch?: number;
  /** The last fetch found that the topic no longer exists. */
  isTopicDeleted?: boolean;
  /** How to find `offset` while it is undefined. */
  startAt: StartAt;
  /** Fetched records that were not returned yet. */
  records: Iterator<LogRecord> | undefined;
}

/** The position in a partition before the first read. */
export function newPosition({ topic, partition }: TopicPartition, startAt: StartAt): Position {
  return {
    topic,
    partition,
    offset: undefined,
    leaderEpoch: -1,
    currentLeader: undefined,
    needsValidation: false,
    preferredReplica: undefined,
    startAt,
    records: undefined,
  };
}

/** Sets the offset of the next record, and the leader epoch of the record before it (-1 if not known). */
export function seek(position: Position, offset: number, leaderEpoch = -1): void {
  Object.assign(position, { offset, leaderEpoch, currentLeader: undefined });
}

export function offsetsOf(positions: readonly Position[]): readonly OffsetToCommit[] {
  return positions.flatMap(({ topic, partition, offset, leaderEpoch }) =>
    offset === undefined ? [] : [{ topic, partition, offset, leaderEpoch }],
  );
}

/** FetchPosition.toString */
export function positionText({ offset, leaderEpoch, currentLeader }: Position, version: ClientVersion): string {
  const leader = currentLeader ? `Optional[${nodeText(currentLeader.leader, version)}]` : 'Optional.empty';
  return (
    `FetchPosition{offset=${offset}, offsetEpoch=${optionalText(leaderEpoch)}, ` +
    `currentLeader=LeaderAndEpoch{leader=${leader}, epoch=${currentLeader?.epoch ?? 'absent'}}}`
  );
}

/** The exception of a consumer without a reset policy whose offset is not in the log. */
export function outOfRangeError(position: Position, version: ClientVersion): JavaException {
  return {
    exception: 'org.apache.kafka.clients.consumer.OffsetOutOfRangeException',
    message:
      `Fetch position ${positionText(position, version)} is out of range for partition ` +
      `${position.topic}-${position.partition}`,
  };
}

/** Formats a leader epoch as a Java Optional. -1 gives Optional.empty. */
export function optionalText(epoch: number): string {
  return epoch < 0 ? 'Optional.empty' : `Optional[${epoch}]`;
}
