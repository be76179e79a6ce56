import type { Phrase } from '../../../../base/text/phrase';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isBrokenForGood, queryValue } from '../../../common/checks/check';
import type { Exercise } from '../format/exercise';
import { isRightAnswer } from './answer';
import { Attempt } from './attempt';
import { type Facts, factsOf } from './facts';
import { type Condition, conditionOf } from './goal';
import { leftOver, notAskedFor, whatRemains, whyMissed } from './reasons';
import { hasWrongValue } from './wrongValue';

/** The cluster after the set-up, as far as the verdict needs it. */
export interface Start {
  readonly facts: Facts;
  /** What each check has read, or null if its subject did not exist. Without them, only the facts show a beginning. */
  readonly values?: readonly (string | null)[] | undefined;
  /** The end of the set-up in the history. Without it, only the present moment is judged. */
  readonly lastOffset?: number | undefined;
}

/**
 * A state that a right way may pass through is `open`, never `wrong`. After `harmful`, no command of Kafka reaches the
 * goal. An open exercise has no reason while nothing of interest has changed.
 */
export type Verdict =
  | { readonly kind: 'open'; readonly reason?: Phrase }
  | { readonly kind: 'right'; readonly reason?: undefined; readonly repairedMiss?: Phrase | undefined }
  | { readonly kind: 'wrong'; readonly reason: Phrase }
  | { readonly kind: 'harmful'; readonly reason: Phrase; readonly isFinalInKafka: boolean };

export function startOf(view: StoredCluster, exercise: Exercise): Start {
  return { facts: factsOf(view), values: valuesOf(view, exercise), lastOffset: view.past.lastOffset() };
}

function valuesOf(view: StoredCluster, { checks }: Exercise): readonly (string | null)[] {
  return checks.map((text) => queryValue(view, conditionOf(text)) ?? null);
}

/** Judges the cluster, whichever commands led to it. @param answer the learner's answer to a question */
export function verdictOn(view: StoredCluster, exercise: Exercise, start: Start, answer?: string): Verdict {
  const attempt = new Attempt(view, exercise, start.facts);
  const harm = harmIn(attempt);
  if (harm) return harm;
  const mistake = mistakeIn(attempt);
  if (mistake) return { kind: 'wrong', reason: mistake };
  if (answer !== undefined && !isRightAnswer(answer, exercise))
    return { kind: 'wrong', reason: ['The answer is not {0}.', answer] };
  const [[failed], [detour]] = [attempt.failed, attempt.changesRated('detour')];
  if (failed) {
    const hasBegun =
      attempt.changes.length > 0 ||
      valuesOf(view, exercise).some((value, at) => start.values && value !== start.values[at]);
    return hasBegun ? { kind: 'open', reason: whatRemains(view, failed) } : { kind: 'open' };
  }
  if (detour) return { kind: 'open', reason: leftOver(detour) };
  if (exercise.answer && answer === undefined) return { kind: 'open' };
  return { kind: 'right', repairedMiss: earlierMiss(view, exercise, start) };
}

function harmIn(attempt: Attempt): Verdict | undefined {
  const { view, failed } = attempt;
  const harm = attempt.changesRated('miss').find(({ isLasting }) => isLasting);
  if (harm) return { kind: 'harmful', reason: notAskedFor(harm), isFinalInKafka: !harm.name.startsWith('node ') };
  const broken = failed.find((each) => isBrokenForGood(view, each) || hasAllItsRecords(attempt, each));
  return broken && { kind: 'harmful', reason: whyMissed(view, broken), isFinalInKafka: broken.owner !== '' };
}

/** A miss that the learner can repair. */
function mistakeIn(attempt: Attempt): Phrase | undefined {
  const wrong = attempt.failed.find((each) => hasWrongValue(attempt, each));
  if (wrong) return whyMissed(attempt.view, wrong);
  const unwanted = attempt.changesRated('miss').find(({ isLasting }) => !isLasting);
  return unwanted && notAskedFor(unwanted);
}

/** If a topic has all the records that it may get, no further write can mend their keys or acks. */
function hasAllItsRecords({ goal, facts }: Attempt, failed: Condition): boolean {
  return goal.conditions.some(
    ({ owner, property, pattern }) =>
      owner === failed.owner &&
      property === 'written' &&
      pattern.operator === 'is' &&
      pattern.values.join() === facts[`${owner} written`],
  );
}

/** Several commands can run between two verdicts, in a script or in the learner's own shell. */
function earlierMiss(view: StoredCluster, exercise: Exercise, { facts, lastOffset }: Start): Phrase | undefined {
  const present = view.past.lastOffset();
  if (lastOffset === undefined || lastOffset === present) return undefined;
  const past = view.emptyCopyForReplay();
  try {
    for (const { offset } of past.moments(view, () => {})) {
      if (offset <= lastOffset || offset === present) continue;
      const reason = mistakeIn(new Attempt(past.view, exercise, facts, view.past));
      if (reason) return reason;
    }
    return undefined;
  } finally {
    past.close();
  }
}
