import type { LabAttempt } from '../attempt/labAttempt';
import { type CallShape, plainShapesOf } from './callShape';
import { otherTarget } from './slips';
import { type StepCommand, StepCommands } from './stepCommands';

/**
 * The commands whose output the step's conclusion explains, and that the learner has not run in any form. The checks
 * prove the changes. That leaves the looks at the result, and the commands that fail on purpose.
 */
export async function commandsWithUnseenOutput(attempt: LabAttempt): Promise<readonly string[]> {
  const { step, advisor, folder, readCall } = attempt;
  if (step.solution || (step.parts.at(-1)?.kind !== 'prose' && step.shownWhenDone.length === 0)) return [];
  const { all, pending, finalLooks, runs } = await StepCommands.of(attempt);
  const typed = runs.flatMap(({ words }) => plainShapesOf(words, readCall));
  const sinceChange = typed.slice(typed.findLastIndex(({ changes }) => changes) + 1);
  const unseen = pending.filter((command) => {
    const candidates = finalLooks.includes(command) ? sinceChange : typed;
    return command.shape.tool && command.hasOutput && !candidates.some((each) => showsSame(each, command.shape));
  });
  const isUnchecked = (command: StepCommand): boolean => step.checks.length === 0 || finalLooks.includes(command);
  const problems = unseen.every(isUnchecked) ? [] : await advisor.problemsOfSolution(folder, step);
  const needed = unseen.filter((command) => isUnchecked(command) || problems?.[all.indexOf(command)] !== undefined);
  return [...new Set(needed.map(({ text }) => text))];
}

function showsSame(typed: CallShape, meant: CallShape): boolean {
  const showsPartitions = ({ action }: CallShape): boolean =>
    action === 'kafka-lab status' || action === 'kafka-topics --describe';
  if (typed.action === meant.action) return !otherTarget(typed, meant);
  return showsPartitions(typed) && showsPartitions(meant);
}
