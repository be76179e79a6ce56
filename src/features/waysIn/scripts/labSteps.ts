import { languageCodes } from '../../../base/text/language';
import { shellText } from '../../../base/text/shell';
import { parseChecks } from '../../common/checks/assert';
import { evaluateCheck } from '../../common/checks/check';
import type { Sandbox } from '../../course/labs/running/sandbox';
import type { OutlineStep } from './scriptOutline';
import { Story } from './story/story';
import { type Summary, sentencesOf } from './story/summary';

/** A step of a script after it has run. */
export interface LabStep extends OutlineStep {
  readonly summary: Summary;
  /** False if the script has no comment for it, or still the one of the export. The lab then finds its own words. */
  readonly hasAuthorsText: boolean;
}

export const labLanguages: readonly string[] = ['en', ...languageCodes];

/**
 * Runs the steps as a lab would. Commands without a comment and an assert become a step for each part of their story.
 * A step without checks gets those of its change.
 * @param sandbox has the cluster in its state before the first step
 */
export async function playedSteps(sandbox: Sandbox, outline: readonly OutlineStep[]): Promise<readonly LabStep[]> {
  const checks = parseChecks([...new Set(outline.flatMap((step) => step.checks))]);
  const passingNow = () =>
    sandbox.read(
      (view) => new Set(checks.filter((check) => evaluateCheck(view, check).passed).map(({ text }) => text)),
    );
  const story = new Story(sandbox);
  const steps: LabStep[] = [];
  // The checks that pass before each step, and then those at the end.
  const passing = [passingNow()];
  for (const { comment, commands, checks: asserted } of outline) {
    const first = steps.length;
    const notePassing = async (index: number) => {
      passing[first + index + 1] = passingNow();
    };
    const isOnePart = comment.length > 0 || asserted.length > 0;
    const parts = isOnePart ? [await story.playAsOnePart(commands)] : await story.playInParts(commands, notePassing);
    for (const { commands: played, summary } of parts) {
      // The comment of an export has the answer to the step's question, and only one language.
      const isOfExport = labLanguages.some(
        (language) => sentencesOf(summary, language).join(' ') === comment.join(' '),
      );
      const hasAuthorsText = comment.length > 0 && !isOfExport;
      steps.push({ comment, commands: played.map(({ text }) => text), checks: [], summary, hasAuthorsText });
    }
    passing[steps.length] = passingNow();
    placeChecks(steps, asserted, passing);
  }
  for (const step of steps) if (step.checks.length === 0) step.checks.push(...step.summary.checks);
  return steps;
}

/**
 * Moves the checks after the last step to where a lab accepts them: a step is done when its checks pass, so they must
 * not all pass before it.
 */
function placeChecks(
  steps: readonly LabStep[],
  checks: readonly string[],
  passing: readonly ReadonlySet<string>[],
): void {
  if (checks.length === 0) return;
  const passBefore = (index: number) => checks.every((check) => passing[index]!.has(check.trim()));
  let target = steps.length - 1;
  while (target >= 0 && passBefore(target + 1) && passBefore(target) && steps[target]!.checks.length === 0) target--;
  if (target >= 0 && passBefore(target + 1)) steps[target]!.checks.push(...checks);
  else steps.at(-1)!.commands.push(shellText(['kafka-lab', 'assert', ...checks]));
}
