import type { Scenario, Step } from './lab';
import { commandsIn } from './solutions';

/** A typed line stands for a command of the lab if it has more than this part of the command's words. */
const minSharedPart = 0.5;

/**
 * Whether a typed line is a command of the step's text, and further commands follow it there. Those often only read the
 * cluster, so no check can wait for them. But their output shows the lesson.
 */
export function hasCommandsAfter(line: string, step: Step, scenario: Scenario): boolean {
  // The learner does not see the commands of a section "Solution".
  if (step.solution) return false;
  const typed = new Set(wordsOf(line));
  const sharedParts = commandsIn(step.parts, scenario).map((command) => {
    const words = wordsOf(command);
    return words.filter((word) => typed.has(word)).length / words.length;
  });
  const best = Math.max(...sharedParts);
  return best > minSharedPart && sharedParts.at(-1) !== best;
}

function wordsOf(command: string): readonly string[] {
  return command.split(/[\s\\]+/).filter((word) => word !== '');
}
