import { languageCodes } from '../../../base/text/language';
import { shellText } from '../../../base/text/shell';
import type { CallReader } from '../../../base/typedCall';
import { parseChecks } from '../../common/checks/assert';
import { evaluateCheck } from '../../common/checks/check';
import { waitCommand } from '../../course/labs/lint/keyCommands';
import type { Sandbox } from '../../course/labs/running/sandbox';
import { shapeOfCommand } from '../../course/labs/verdict/callShape';
import type { OutlineStep } from './scriptOutline';
import { type Part, Story } from './story/story';
import { type Summary, sentencesOf } from './story/summary';

/** A step of a script after it has run. */
export interface LabStep extends OutlineStep {
  readonly summary: Summary;
  /** False if the script has no comment for it, or still the one of the export. The lab then finds its own words. */
  readonly hasAuthorsText: boolean;
  /** The comment also tells of the following steps, so it is no title for this one. */
  readonly sharesComment: boolean;
  /** How long its waits take before its first change, and after it. */
  readonly waitMs: { readonly before: number; readonly after: number };
}

export const labLanguages: readonly string[] = ['en', ...languageCodes];

/**
 * Runs the steps as a lab would. Commands without an assert become a step for each part of their story. A step
 * without checks gets those of its change. If the script never looks at the cluster, the steps get commands that do.
 * @param sandbox has the cluster in its state before the first step
 */
export async function playedSteps(sandbox: Sandbox, outline: readonly OutlineStep[]): Promise<readonly LabStep[]> {
  const checks = parseChecks([...new Set(outline.flatMap((step) => step.checks))]);
  const passingNow = () =>
    sandbox.read(
      (view) => new Set(checks.filter((check) => evaluateCheck(view, check).passed).map(({ text }) => text)),
    );
  const story = new Story(sandbox);
  const { readCall } = sandbox.host;
  const addsLooks = !outline.some(({ commands }) => commands.some((command) => onlyLooks(command, readCall)));
  const steps: LabStep[] = [];
  // The checks that pass before each step, and then those at the end.
  const passing = [passingNow()];
  for (const { comment, commands, checks: asserted } of outline) {
    const first = steps.length;
    const looks: (readonly string[])[] = [];
    const afterPart = async (index: number, { summary }: Part) => {
      passing[first + index + 1] = passingNow();
      if (addsLooks) looks[index] = await story.looksAt(summary);
    };
    const isOnePart = commands.length === 0 || asserted.length > 0;
    const parts = isOnePart
      ? [await story.playAsOnePart(commands)]
      : await story.playInParts(commands, { afterPart, belongTogether: comment.length > 0 });
    if (isOnePart) await afterPart(0, parts[0]!);
    for (const [index, part] of parts.entries()) {
      const { summary } = part;
      // The comment of an export has the answer to the step's question, and only one language.
      const isOfExport = labLanguages.some(
        (language) => sentencesOf(summary, language).join(' ') === comment.join(' '),
      );
      steps.push({
        comment: index === 0 ? comment : [],
        commands: [...part.commands.map(({ text }) => text), ...(looks[index] ?? [])],
        checks: [],
        summary,
        hasAuthorsText: index === 0 && comment.length > 0 && !isOfExport,
        sharesComment: parts.length > 1,
        waitMs: waitsOf(part, readCall),
      });
    }
    passing[steps.length] = passingNow();
    placeChecks(steps, asserted, passing);
  }
  for (const step of steps) if (step.checks.length === 0) step.checks.push(...step.summary.checks);
  return steps;
}

function onlyLooks(command: string, readCall: CallReader): boolean {
  const { tool, action, changes } = shapeOfCommand(command, readCall);
  return tool === 'kafka-console-consumer' || (tool !== undefined && !changes && action !== 'kafka-lab assert');
}

/** A look that takes longer is a wait too, as when it asks a dead broker. */
const usualLookMs = 2000;

function waitsOf({ commands }: Part, readCall: CallReader): LabStep['waitMs'] {
  const waitMs = { before: 0, after: 0 };
  let side: keyof typeof waitMs = 'before';
  for (const { text, tookMs } of commands) {
    const isLook = onlyLooks(text, readCall);
    if (waitCommand.test(text) || (isLook && tookMs > usualLookMs)) waitMs[side] += tookMs;
    else if (!isLook && shapeOfCommand(text, readCall).changes) side = 'after';
  }
  return waitMs;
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
