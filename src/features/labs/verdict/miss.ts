import type { StepRun } from '../../../storage/files/stepRuns';
import { otherTarget, type Slip, shapeOf, slipOf } from './callShape';
import type { StepCommand, StepCommands } from './stepCommands';

/** A run that was meant as a command of the step, and did something else. */
export interface Miss {
  readonly run: StepRun;
  readonly command: StepCommand;
  readonly slip: Slip | undefined;
}

export async function firstMiss(commands: StepCommands, runs: readonly StepRun[]): Promise<Miss | undefined> {
  for (const run of runs) {
    const candidates = commands.meantBy(run);
    const typed = shapeOf(run.words);
    const pending: StepCommand[] = [];
    let hasWorked = false;
    for (const command of candidates) {
      hasWorked ||= await commands.hasWorked(run, command);
      const earlier = (command.shape!.changes ? commands.runs : commands.latestRuns).filter((each) => each !== run);
      if (!(await commands.hasWorkedOnce(command, earlier))) pending.push(command);
    }
    const command = pending[0] ?? (run.problem === undefined ? undefined : repeatedCommand(candidates, commands));
    if (hasWorked || !command) continue;
    // A task has more ways than its solution, and a look at another topic does no harm.
    const hasHitOther = command.isShown && typed.changes && otherTarget(typed, command.shape!);
    if (run.problem !== undefined || hasHitOther) return { run, command, slip: slipOf(typed, command.shape!) };
  }
  return undefined;
}

/** An earlier success does not tell whether a step that has the same call twice still needs it. */
function repeatedCommand(candidates: readonly StepCommand[], commands: StepCommands): StepCommand | undefined {
  const successes = commands.runs.filter(
    (run) => run.problem === undefined && commands.meantBy(run)[0] === candidates[0],
  );
  return successes.length < candidates.length ? candidates[0] : undefined;
}

/** The step's command that the last changing run is most like, also if the run has worked. */
export function lastChange(commands: StepCommands, runs: readonly StepRun[]): Miss | undefined {
  const run = runs.findLast(({ words }) => shapeOf(words).changes);
  const command = run && commands.meantBy(run)[0];
  return command && { run, command, slip: slipOf(shapeOf(run.words), command.shape!) };
}

/** Whether the learner has left out a change that the step has before this command. */
export async function isTooEarly(commands: StepCommands, { command }: Miss): Promise<boolean> {
  for (const earlier of commands.all.slice(0, commands.all.indexOf(command)))
    if (earlier.shape?.changes && !(await commands.hasWorkedOnce(earlier))) return true;
  return false;
}
