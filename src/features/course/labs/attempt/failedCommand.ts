import { type AdvisedCommand, StepCommands } from '../verdict/stepCommands';
import type { LabAttempt } from './labAttempt';

/**
 * Finds a command of the current step that fails for the learner, although it works in the step's solution.
 * @returns the commands that write its files, and then the command. Empty if there is none, or if that is not known
 */
export async function commandsToRepeat(attempt: LabAttempt): Promise<readonly AdvisedCommand[]> {
  if (attempt.stepProgress.doneMs !== null || !attempt.passesAllChecks) return [];
  const commands = await StepCommands.of(attempt);
  const failed = commands.firstFailed;
  return failed && !(await attempt.findDeadEnd()) ? commands.withItsFile(failed) : [];
}
