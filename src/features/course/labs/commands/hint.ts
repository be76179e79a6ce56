import { printEnvelope } from '../../../../base/text/envelope';
import { fixedCommand } from '../../../../base/text/phrase';
import type { CliContext } from '../../../common/command/context';
import type { FormatOption } from '../../../common/command/printing/output';
import { isStillHidden, toolHint } from '../attempt/hiddenBlocks';
import { earlierHint } from '../attempt/hints';
import type { Hint } from '../format/lab';
import { weakerLineAdvice } from '../operator/editNotes';
import { commandsIn } from '../running/solutions';
import { StepCommands } from '../verdict/stepCommands';
import { mayBeOwnWay } from '../verdict/stepMoment';
import { textOf } from './labJson';
import { type LabContext, withActiveLab } from './learnerActions';
import { printRecovery } from './recoveryAdvice';

/** `kafka-lab lab hint`: shows the next hint. */
export function hint(context: CliContext, { format }: FormatOption): Promise<void> {
  return withActiveLab(context, async ({ attempt, printer }) => {
    const stuck = await attempt.findDeadEnd();
    const isGoalReached =
      !stuck && !attempt.unansweredQuestion && attempt.step.checks.length > 0 && attempt.passesAllChecks;
    let nextHint = stuck ? undefined : await hintAboutHiddenBlock({ attempt, printer });
    if (!isGoalReached && !stuck?.files)
      nextHint ??= attempt.hint({ onlyAboutMistakes: stuck !== undefined && !mayBeOwnWay(attempt) });
    if (format === 'json')
      return printEnvelope(context.print, 'lab-hint', {
        step: attempt.step.number,
        hint: nextHint ? textOf(nextHint.parts) : null,
        repair: stuck?.repair ?? null,
        commands: commandsIn(nextHint?.parts ?? [], attempt.progress),
        ...(stuck?.files && { damagedFiles: stuck.files.map(({ name }) => name), wayBack: stuck.wayBack }),
      });
    // A step without checks is done when the learner has answered its questions.
    const isDone = !stuck && attempt.step.checks.length === 0 && attempt.stepProgress.doneMs !== null;
    if ((isGoalReached || isDone) && !nextHint)
      return printer.print(['You have reached the goal of this step. Go on: {0}', fixedCommand`kafka-lab lab next`]);
    printer.printSilentSlips();
    if (stuck?.files) return printRecovery(printer, stuck);
    if (!stuck) await printWeakerLines({ attempt, printer });
    // The details give away what the learner should discover, so they grow with the hints.
    printer.printOpenGoals(nextHint ? attempt.stepProgress.hints.length : attempt.step.goals.length);
    if (nextHint) printer.printHint(nextHint);
    if (stuck) return printRecovery(printer, stuck);
    if (nextHint) return printer.print(['Still stuck? {0}', fixedCommand`kafka-lab lab hint`]);
    return printLastAdvice({ attempt, printer });
  });
}

/** Only the end of the step would show this harm, and by then the learner has repeated it on each broker. */
async function printWeakerLines({ attempt, printer }: LabContext): Promise<void> {
  if (!attempt.lab.frontMatter.operator) return;
  const [harm] = await attempt.advisor.forbiddenHarm(attempt.folder, attempt.step);
  const advice = harm ? weakerLineAdvice(attempt, harm) : [];
  if (advice.length > 0) printer.print(['{0}.', harm!.what], ...advice, '');
}

/** Records the hint as shown. The lab's own hints come first after a mistake, and before the block's turn. */
async function hintAboutHiddenBlock({ attempt, printer }: LabContext): Promise<Pick<Hint, 'parts'> | undefined> {
  const { step, stepProgress, progress } = attempt;
  if (!step.parts.some((part) => isStillHidden(attempt, part))) return undefined;
  const { passesAllChecks } = attempt;
  if (stepProgress.doneMs !== null && passesAllChecks) return undefined;
  const { all, ahead, pending } = await StepCommands.of(attempt);
  const next = ahead.find(({ block, shape }) => block.isHidden || shape.changes);
  const ownHint = passesAllChecks ? undefined : attempt.hint({ onlyAboutMistakes: next?.block.isHidden === true });
  if (ownHint) return ownHint;
  // A change may have worked with a wrong value.
  const doubtful = passesAllChecks ? [] : all.filter(({ shape }) => shape.changes);
  const block = [...ahead, ...doubtful, ...pending].find(({ isAsked, isHidden }) => isAsked && isHidden)?.block;
  if (!block) return undefined;
  attempt.countHintAbout(block);
  const open = pending.filter((each) => each.block === block).map(({ text }) => text);
  const commands = open.length > 0 ? open : commandsIn([block], progress);
  if (isStillHidden(attempt, block))
    return { parts: [{ kind: 'prose', markdown: toolHint(commands, printer.translate, attempt.readCall) }] };
  const entries = commands.map((command) => ({ command, expectedOutput: '' }));
  const blocks = block.blocks.map((each) => ({ ...each, entries }));
  return {
    parts: [
      { kind: 'prose', markdown: printer.translate(['Type this:']) },
      { ...block, blocks },
    ],
  };
}

async function printLastAdvice({ attempt, printer }: LabContext): Promise<void> {
  const remaining = printer.mayShowSolution
    ? await attempt.advisor.remainingCommands(attempt.folder, attempt.step)
    : undefined;
  if (remaining?.length) return printer.printCommands(['To finish the step from here, run:'], remaining);
  // There is no new hint. Repeat the last shown hint that still applies.
  const earlier = attempt.read((view) => earlierHint(view, attempt.step, attempt.stepProgress.hints));
  if (earlier) printer.printHint(earlier);
  if (attempt.unansweredQuestion)
    return printer.print(['There is a question to answer first: {0}', fixedCommand`kafka-lab lab answer`]);
  return printer.print([
    'No other hint now. Show the solution: {0}    Start the step again: {1}',
    fixedCommand`kafka-lab lab solution`,
    fixedCommand`kafka-lab lab reset`,
  ]);
}
