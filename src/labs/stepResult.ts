import type { Outcome } from './answers';
import type { Verdict } from './checks/check';
import type { Stuck } from './labAdvisor';

/** The result of checking the current step. */
export interface StepResult {
  readonly verdicts: readonly Verdict[];
  readonly isDone: boolean;
  /** Why the lab's solutions do not work from here, and how to recover. */
  readonly stuck: Stuck | undefined;
  /** The results of the questions, once the step is done. */
  readonly outcomes: readonly Outcome[];
  /** It was the last step. */
  readonly isOver: boolean;
}
