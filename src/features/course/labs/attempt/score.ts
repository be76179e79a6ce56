import type { Phrase } from '../../../../base/text/phrase';
import type { GivenAnswer, Outcome, Progress, StepProgress } from '../../../../storage/files/labProgress';
import { type Lab, questionsOf } from '../format/lab';

/** A lab has one point for each step with checks, and one for each question. */
export function maxPointsOf({ steps }: Lab): number {
  return steps.reduce((sum, step) => sum + Number(step.checks.length > 0) + questionsOf(step).length, 0);
}

/** Whether the learner had opened the solution before answering. Null if an earlier release did not record it. */
export function isAfterSolution(step: StepProgress, answer: GivenAnswer): boolean | null {
  return answer.isAfterSolution ?? (step.hasSolution ? null : false);
}

/** Whether the learner has seen the step's solution, or has let kafka-lab run it. */
export function hadHelp({ hasSolution, isSkipped }: StepProgress): boolean {
  return hasSolution || isSkipped === true;
}

/** For each point that the step may have earned: whether it counts. Null if an earlier release did not record it. */
function pointsOf(step: StepProgress): readonly (boolean | null)[] {
  const answers = step.answers
    .filter(({ isRight }) => isRight)
    .map((answer) => {
      const isLate = isAfterSolution(step, answer);
      return isLate === null ? null : !isLate;
    });
  if (step.doneMs === null || step.checks.length === 0) return answers;
  return [...answers, step.isDoneAlone ?? (hadHelp(step) ? null : true)];
}

/** Sums up an attempt at a lab. */
export function outcomeOf({ steps: stepsByNumber, maxPoints }: Progress): Outcome {
  const steps = Object.values(stepsByNumber);
  const points = steps.flatMap(pointsOf);
  return {
    stepsDone: steps.filter(({ doneMs }) => doneMs !== null).length,
    stepsSkipped: steps.filter(({ isSkipped, doneMs }) => isSkipped && doneMs === null).length,
    solutions: steps.filter(({ hasSolution }) => hasSolution).length,
    score: !maxPoints || points.includes(null) ? null : Math.round((100 * points.filter(Boolean).length) / maxPoints),
  };
}

/** Whether the learner came to the end of the lab only by skipping. */
export function isSkippedCompletely(progress: Progress): boolean {
  return progress.finishedMs !== null && outcomeOf(progress).stepsDone === 0;
}

/** Whether the learner came to the end of the lab in this attempt, and did at least one step. */
export function isCompleted(progress: Progress): boolean {
  return progress.finishedMs !== null && !isSkippedCompletely(progress);
}

/** A score as "80%". */
export function scoreText(score: number | null): Phrase {
  return score === null ? ['unknown'] : `${score}%`;
}

/** An unknown score is the lowest. */
export function scoresLess(one: Outcome, other: Outcome): boolean {
  return (one.score ?? -1) < (other.score ?? -1);
}

/** The best of the finished attempts, including this one. Undefined if there is none, or if it was not recorded. */
export function bestOutcome(progress: Progress): Outcome | undefined {
  const { earlierOutcome } = progress;
  if (!isCompleted(progress)) return earlierOutcome;
  const outcome = outcomeOf(progress);
  return earlierOutcome && !scoresLess(earlierOutcome, outcome) ? earlierOutcome : outcome;
}

/** The fields that a new attempt takes from the previous one. */
export function fromEarlierAttempts(
  previous: Progress | undefined,
): Pick<Progress, 'hasFinished' | 'earlierOutcome' | 'attempt'> {
  if (!previous) return { hasFinished: false, attempt: 1 };
  return {
    hasFinished: isCompleted(previous) || previous.hasFinished === true,
    earlierOutcome: bestOutcome(previous),
    attempt: previous.attempt === undefined ? undefined : previous.attempt + 1,
  };
}
