import type { TopicPartition } from '../../../../base/protocol/topicPartition';
import { optionValue } from '../../../../base/typedCall';
import { readKafkaCall } from '../../../common/command/arguments/kafkaCall';
import type { Attempt } from './attempt';
import type { Change } from './facts';
import { type Condition, readsFact } from './goal';
import { topicSettingOf } from './settings';

/** Whether a check fails because the learner has chosen a value that is no step towards the goal. */
export function hasWrongValue(attempt: Attempt, failed: Condition): boolean {
  const { owner, property } = failed;
  const isNew = owner in attempt.facts && !(owner in attempt.startFacts);
  if (property === 'replication-factor') return isNew;
  // One partition is what a topic gets if the learner has not chosen yet.
  if (property === 'partitions' && isNew) return attempt.facts[`${owner} partitions`] !== '1';
  if (property === 'replicas') return hasWrongReplicas(attempt, failed);
  const changes = attempt.changesRated('asked').filter(({ name }) => readsFact(failed, name));
  if (property === 'overrides') return changes.some(({ after }) => after !== undefined);
  return changes.some((change) => isChoice(attempt, change));
}

/** One command sets each of these values, so no way needs another value first. */
function isChoice({ view }: Attempt, change: Change): boolean {
  if (change.after === undefined) return topicSettingOf(view, change)?.isLessSafe === true;
  return / config | offset of |^topic \S+ partitions$| log-start$/.test(change.name);
}

/** A move may go in steps, such as adding a replica before removing one. */
function hasWrongReplicas(attempt: Attempt, { owner, pattern, target }: Condition): boolean {
  const { facts, startFacts } = attempt;
  const [before, now] = [startFacts, facts].map((each) => each[`${owner} replicas`]?.split(','));
  if (!now || pattern.operator !== 'is') return false;
  const lists = [...pattern.values.map((each) => each.split(',')), ...(before ? [before] : [])];
  if (lists.every(({ length }) => now.length < length)) return true;
  if (!before) return isPlacedByHand(attempt, target.subject as TopicPartition);
  return now.some((id) => !lists.flat().includes(id)) || !lists.some(([preferred]) => preferred === now[0]);
}

/** Otherwise Kafka has placed the new partition, and the learner may move it next. */
function isPlacedByHand({ view, history }: Attempt, { topic, partition }: TopicPartition): boolean {
  const creations = history.records({ type: 'PartitionRecord', topicId: view.topic(topic)!.topicId, partition });
  return [...creations].some(
    ({ cause }) =>
      cause.kind === 'command' && optionValue(readKafkaCall(cause.words), 'replica-assignment') !== undefined,
  );
}
