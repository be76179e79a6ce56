import { hasProcess, isBroker } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { resetStepRuns, stepRunsIn } from '../../../../storage/files/stepRuns';
import { type CheckResult, evaluateCheck, isBrokenForGood, isConditionMet } from '../../../common/checks/check';
import type { LabAttempt } from '../attempt/labAttempt';
import type { Hint } from '../format/lab';

/** A step just before or after a typed line. */
export interface StepMoment {
  readonly lab: string;
  readonly step: number;
  /** It differs after each change of the cluster or its clock. */
  readonly position: string;
  readonly nextOffset: number;
  readonly runCount: number;
  readonly runningBrokers: readonly number[];
  readonly checks: readonly CheckResult[];
  /** The checks that no further command can make pass. */
  readonly brokenChecks: readonly CheckResult[];
  /** The step's hints about a mistake that apply. */
  readonly mistakeHints: readonly Hint[];
}

export function momentOf(attempt: LabAttempt): StepMoment {
  const { folder, step, progress } = attempt;
  if (!stepRunsIn(folder.path)) resetStepRuns(folder.path);
  return attempt.read((view) => {
    const checks = step.checks.map((check) => evaluateCheck(view, check));
    return {
      lab: progress.id,
      step: step.number,
      position: positionOf(view),
      nextOffset: view.past.nextOffset(),
      runCount: stepRunsIn(folder.path)?.length ?? 0,
      runningBrokers: view
        .nodes()
        .filter((node) => isBroker(node) && hasProcess(node))
        .map(({ id }) => id),
      checks,
      brokenChecks: checks.filter(({ passed }, at) => !passed && isBrokenForGood(view, step.checks[at]!)),
      mistakeHints: step.hints.filter(
        ({ condition, triggerCommands }) => triggerCommands.length > 0 && condition && isConditionMet(view, condition),
      ),
    };
  });
}

export function positionOf(view: StoredCluster): string {
  return `${view.past.nextOffset()} ${view.nowMs}`;
}

/** A task has more ways than its solution. Only a broken check or the lab's own hint shows that one is wrong. */
export function mayBeOwnWay(attempt: LabAttempt): boolean {
  if (!attempt.step.solution || attempt.passesAllChecks) return false;
  const { brokenChecks, mistakeHints } = momentOf(attempt);
  return brokenChecks.length === 0 && mistakeHints.length === 0;
}
