import { type Outcome, type Progress, progressOfLab } from '../../../../storage/files/labProgress';
import { activeLab } from '../../../../storage/locations/clusterPaths';
import type { CliContext } from '../../../common/command/context';
import { LabAttempt } from '../attempt/labAttempt';
import { bestOutcome, isCompleted, isSkippedCompletely, outcomeOf } from '../attempt/score';
import type { CourseLab } from './course';

/** 'begun': the learner has not come to the end of the lab. 'skipped': the learner has skipped every step. */
type LabState = 'new' | 'begun' | 'skipped' | 'done';

/** A lab of the course with the learner's progress. */
export interface ListedLab {
  readonly lab: CourseLab;
  readonly progress: Progress | undefined;
  readonly state: LabState;
  /** The attempt that `state` is about. Undefined for a new lab, and if an earlier release did not record it. */
  readonly outcome: Outcome | undefined;
  /** Commands now use this lab's cluster. Only one lab can be active. */
  readonly isActive: boolean;
}

/** Adds the learner's progress to labs of the course. */
export function withLabProgress(context: CliContext, labs: readonly CourseLab[]): readonly ListedLab[] {
  const { home } = context;
  return labs.map((lab) => {
    const { id } = lab.front;
    const stored = progressOfLab(home, id);
    // Progress of an earlier release lacks fields that the lab's text can supply.
    const isOld = stored !== undefined && stored.maxPoints === undefined;
    const progress = isOld ? (LabAttempt.find(context, home, id)?.progress ?? stored) : stored;
    return { lab, progress, ...stateOf(progress), isActive: activeLab(home) === id };
  });
}

function stateOf(progress: Progress | undefined): Pick<ListedLab, 'state' | 'outcome'> {
  if (!progress) return { state: 'new', outcome: undefined };
  if (isCompleted(progress) || progress.hasFinished) return { state: 'done', outcome: bestOutcome(progress) };
  return { state: isSkippedCompletely(progress) ? 'skipped' : 'begun', outcome: outcomeOf(progress) };
}
