import { controllerConfig } from '../../model/effectiveConfig';
import type { Turn } from '../../model/turn';
import { type Failure, failure, noError } from '../../protocol/errors';
import type { Handler } from '../handler';

/** DeleteTopics, by name. */
export const deleteTopicsHandler: Handler<'DeleteTopics'> = {
  by: 'controller',
  changesMetadata: true,
  fail: (_view, { topics }, failed) => ({ responses: topics.map(({ name }) => ({ name: name ?? '', ...failed })) }),
  answer: (turn, { topics }, { header }) => ({
    responses: [...new Set(topics.map(({ name }) => name ?? ''))].map((name) => {
      // A client that deletes by id finds its answer by the id, which is gone afterwards.
      const topicId = turn.topic(name)?.topicId;
      return { name, ...(topicId && { topicId }), ...deleteTopic(turn, name, header.apiVersion) };
    }),
  }),
};

function deleteTopic(turn: Turn, name: string, apiVersion: number): Failure {
  if (controllerConfig(turn, 'delete.topic.enable') !== 'true')
    return failure(apiVersion < 3 ? 'INVALID_REQUEST' : 'TOPIC_DELETION_DISABLED');
  const topic = turn.topic(name);
  if (!topic) return failure('UNKNOWN_TOPIC_OR_PARTITION');
  turn.controller.topics.delete(turn, topic);
  return noError;
}
