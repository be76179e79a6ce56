import type { Attempt } from './attempt';
import type { Change } from './facts';
import { type Condition, readsFact } from './goal';
import { topicSettingOf } from './settings';

/** Whether a check fails because the learner has chosen a value that is no step towards the goal. */
export function hasWrongValue(attempt: Attempt, failed: Condition): boolean {
  const { owner, property } = failed;
  if (property === 'replication-factor') return owner in attempt.facts && !(owner in attempt.startFacts);
  if (property === 'replicas') return hasWrongReplicas(attempt, failed);
  return attempt.changesRated('asked').some((change) => readsFact(failed, change.name) && isChoice(attempt, change));
}

/** One command sets each of these values, so no way needs another value first. */
function isChoice({ view }: Attempt, change: Change): boolean {
  if (change.after === undefined) return topicSettingOf(view, change)?.isLessSafe === true;
  return / config | offset of |^topic \S+ partitions$| log-start$/.test(change.name);
}

/** A move may go in steps, such as adding a replica before removing one. */
function hasWrongReplicas({ facts, startFacts }: Attempt, { owner, pattern }: Condition): boolean {
  const [before, now] = [startFacts, facts].map((each) => each[`${owner} replicas`]?.split(','));
  if (!now || pattern.operator !== 'is') return false;
  const lists = [...pattern.values.map((each) => each.split(',')), ...(before ? [before] : [])];
  if (lists.every(({ length }) => now.length < length)) return true;
  // Kafka may have placed a new partition, which the learner then moves.
  if (!before) return false;
  return now.some((id) => !lists.flat().includes(id)) || !lists.some(([preferred]) => preferred === now[0]);
}
