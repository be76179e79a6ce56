import { javaTopicPartitionOrder } from '../../../base/jvm/hashOrder';
import { type Failure, failure, noError } from '../../../base/protocol/errors';
import { topicEntries } from '../../../base/protocol/perTopic';
import { partitionText, type TopicPartition } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';
import { logWithPrefix } from '../bootstrap';
import { clientVersions } from '../versions';
import { askCoordinator } from './coordinators';

const logger = 'org.apache.kafka.clients.admin.internals.AlterConsumerGroupOffsetsHandler';

/**
 * Admin.alterConsumerGroupOffsets: commits offsets without joining the group. Returns the error of the first failed
 * partition (in the order of a Java HashMap), or `noError` if all commits succeed.
 * @throws CallFailed
 */
export function* alterGroupOffsets(
  admin: AdminClient,
  group: string,
  offsets: readonly (TopicPartition & { readonly offset: number })[],
): Waiting<Failure> {
  const topics = topicEntries(offsets, ({ partition, offset }) => ({
    partitionIndex: partition,
    committedOffset: offset,
    committedMetadata: '',
  }));
  const { alteredOffsetsNoun, logsCommitTimeouts } = clientVersions[admin.environment.profile.toolVersion];
  return yield* askCoordinator(admin, 'alterConsumerGroupOffsets', 'group', group, function* (options) {
    const answer = yield* admin.call('alterConsumerGroupOffsets', 'OffsetCommit', { groupId: group, topics }, options);
    const failed = answer.topics.flatMap(({ name: topic = '', partitions }) =>
      partitions.flatMap(({ partitionIndex: partition, errorCode }) =>
        errorCode === 'NONE' ? [] : { topic, partition, errorCode },
      ),
    );
    for (const each of failed) {
      if (!logsCommitTimeouts || each.errorCode !== 'REQUEST_TIMED_OUT') continue;
      const request = `OffsetCommit request for group id ${group} and partition ${partitionText(each)}`;
      logWithPrefix(admin.identity, 'ERROR', `${request} failed due to unexpected error ${each.errorCode}.`, logger);
    }
    const ordered = javaTopicPartitionOrder(failed);
    if (!ordered[0]) return noError;
    const names = ordered.map(partitionText).join(', ');
    return failure(
      ordered[0].errorCode,
      `Failed altering ${alteredOffsetsNoun} for the following partitions: [${names}]`,
    );
  });
}
