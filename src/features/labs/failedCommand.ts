import type { StepRun } from '../../storage/files/stepRuns';
import type { LabAttempt } from './labAttempt';
import { otherTarget, shapeOf, shapeOfCommand } from './verdict/callShape';
import { StepCommands } from './verdict/stepCommands';

/** The exit code of such a line may be that of another program than the tool. */
const severalPrograms = /[|;&]/;

/** The indexes of the commands that the learner has tried, but only with an exit code that is not 0. */
export function indexesWithoutSuccess(commands: readonly string[], runs: readonly StepRun[]): readonly number[] {
  return [...commands.keys()].filter((index) => {
    const meant = severalPrograms.test(commands[index]!) ? undefined : shapeOfCommand(commands[index]!);
    const tries = runs.filter(({ words }) => shapeOf(words).action === meant?.action);
    const hasWorked = ({ words, hasFailed }: StepRun) => !hasFailed && !otherTarget(shapeOf(words), meant!);
    return tries.some(({ hasFailed }) => hasFailed) && !tries.some(hasWorked);
  });
}

/**
 * Finds a command of the current step that fails for the learner, although it works in the step's solution.
 * @returns the commands that write its files, and then the command. Empty if there is none, or if that is not known
 */
export async function commandsToRepeat(attempt: LabAttempt): Promise<readonly string[]> {
  if (attempt.stepProgress.doneMs !== null || !attempt.passesAllChecks) return [];
  const commands = new StepCommands(attempt);
  const failed = await commands.firstFailed();
  return failed && !(await attempt.findDeadEnd()) ? commands.withItsFile(failed) : [];
}
