import { headlineOnCopy } from '../../../views/description/dryRun';
import type { FirstLine } from '../../../views/description/forecast';
import type { RunTrial, TrialStep } from './trials';

/**
 * The sentence with which `status` begins after these steps. A page shows it, and describes no differences, because
 * these could leave one out.
 * @param waitMs the cluster time that passes after the last step
 */
export function statusAfter(
  runTrial: RunTrial,
  steps: readonly TrialStep[],
  waitMs = 0,
): Promise<FirstLine | undefined> {
  return runTrial(steps, (copy) => {
    copy.advance(waitMs);
    const { text, tone } = headlineOnCopy(copy);
    return { text, tone };
  });
}
