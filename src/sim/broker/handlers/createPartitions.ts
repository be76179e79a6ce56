import { hasOldEffect } from '../../../base/oldEffects';
import { type Failure, failure, noError } from '../../../base/protocol/errors';
import type { CreatePartitionsTopic } from '../../../base/protocol/messages/topics';
import { createPartitions } from '../../cluster/topics';
import { controllerProfile } from '../../model/controllerProfile';
import type { Turn } from '../../model/turn';
import { readZnode } from '../../model/znodeUse';
import { waitsForLeaders } from '../delayedCreatePartitions';
import type { Handler } from '../handler';

/** CreatePartitions, with a result for each topic. */
export const createPartitionsHandler: Handler<'CreatePartitions'> = {
  answeredBy: 'controller',
  changesMetadata: true,
  errorResponse: (_view, { topics }, failed) => ({ results: topics.map(({ name }) => ({ name, ...failed })) }),
  answer(turn, { topics, validateOnly }) {
    readZnode(turn);
    const topicControl = turn.controller.topics;
    if (addsTooMany(turn, topics)) {
      const refusal = failure('POLICY_VIOLATION', 'Excessively large number of additional partitions per request.');
      return { results: topics.map(({ name }) => ({ name, ...refusal })) };
    }
    // If the controller runs out of memory while it places the partitions, the whole request fails.
    const isOverloaded = topics.some((topic) => topicControl.isOverloaded(turn, partitionsToPlace(turn, topic)));
    if (isOverloaded || !topicControl.canAddPartitions(turn))
      return { results: topics.map(({ name }) => ({ name, ...failure('UNKNOWN_SERVER_ERROR') })) };
    // KRaft limits the number of metadata records that one request may write. Each new partition needs one record.
    let remainingRecordLimit = topicControl.maxRecordsPerRequest;
    const results = topics.map((topic) => {
      const addPartitions = () => addPartitionsToTopic(turn, topic, remainingRecordLimit);
      const countBefore = partitionCount(turn, topic.name);
      const result = { name: topic.name, ...(validateOnly ? turn.dryRun(addPartitions) : addPartitions()) };
      remainingRecordLimit -= partitionCount(turn, topic.name) - countBefore;
      return result;
    });
    return { results };
  },
};

/** ReplicationControlManager.validateTotalNumberOfPartitions. Unknown topics and lower counts add nothing. */
function addsTooMany(turn: Turn, topics: readonly CreatePartitionsTopic[]): boolean {
  if (!controllerProfile(turn).countsAddedPartitionsFirst) return false;
  const added = topics.map(({ name, count }) =>
    turn.topic(name) ? Math.max(0, count - partitionCount(turn, name)) : 0,
  );
  const total = added.reduce((sum, each) => sum + each, 0);
  return total > turn.controller.topics.maxRecordsPerRequest && !hasOldEffect(turn, 'addedPartitionsAreNotCounted');
}

function partitionCount(turn: Turn, name: string): number {
  const topic = turn.topic(name);
  return topic ? turn.partitionCount(topic) : 0;
}

function partitionsToPlace(turn: Turn, { name, count, assignments }: CreatePartitionsTopic): number {
  return turn.topic(name) && !assignments ? count - partitionCount(turn, name) : 0;
}

function addPartitionsToTopic(
  turn: Turn,
  { name, count, assignments }: CreatePartitionsTopic,
  remainingRecordLimit: number,
): Failure {
  const topic = turn.topic(name);
  if (!topic || topic.deleting) return failure('UNKNOWN_TOPIC_OR_PARTITION');
  const error = createPartitions(
    turn,
    topic,
    count,
    assignments?.map(({ brokerIds }) => brokerIds),
    remainingRecordLimit,
  );
  if (error) return error;
  // With ZooKeeper, the request times out if a partition of the topic has no leader. The new partitions still exist.
  return waitsForLeaders(turn, name) ? failure('REQUEST_TIMED_OUT') : noError;
}
