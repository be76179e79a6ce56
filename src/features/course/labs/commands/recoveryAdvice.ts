import type { Phrase, Translator } from '../../../../base/text/phrase';
import { explainCommand } from '../../../common/command/hints/suggestedCommand';
import { type Harm, harmMessage, isFinal } from '../../../common/harm/harm';
import type { Stuck } from '../attempt/labAdvisor';
import type { LabAttempt } from '../attempt/labAttempt';
import type { Part } from '../format/lab';
import { weakerLineAdvice } from '../operator/editNotes';
import { type FileDamage, restoringLine } from '../operator/fileDamage';
import { commandsIn } from '../running/solutions';
import type { AdvisedCommand } from '../verdict/stepCommands';
import { mayBeOwnWay } from '../verdict/stepMoment';

/** What the advice needs of a lab's printer. */
interface AdvicePrinter {
  readonly attempt: LabAttempt;
  readonly translate: Translator;
  readonly mayShowSolution: boolean;
  readonly hidesCommands: boolean;
  hides(part: Part): boolean;
  print(...lines: readonly Phrase[]): void;
  printSentence(text: string): void;
  printMistake(what: Phrase, hint: undefined): void;
  printCommands(title: Phrase, commands: readonly AdvisedCommand[]): void;
}

/**
 * Prints advice if the step's solution no longer works. The learner's command `mistake` broke the solution. The
 * command `repair` makes it work again, and `remaining` then finishes the step. `wayBack` returns to a working state.
 */
export function printRecovery(
  printer: AdvicePrinter,
  { mistake, repair, remaining = [], wayBack, harms, isBeyondRepair = false, files }: Stuck,
): void {
  if (files) return printDamagedFiles(printer, files, wayBack);
  if (harms) return printHarm(printer, harms, wayBack, isBeyondRepair);
  if (mayBeOwnWay(printer.attempt))
    return printer.printCommands(
      ['Your way may work too. If you prefer the way of the solution, first run:'],
      [repair ?? wayBack],
    );
  if (repair === undefined)
    return printer.print(['The solution of this step no longer works from here. Go back with: {0}', wayBack]);
  const isNeededLater = mistake && remaining.findIndex((command) => command.endsWith(mistake)) > 0;
  if (isNeededLater) printer.print(['You ran this command too early or too often: {0}', mistake]);
  else if (mistake) printer.print(['The step went wrong at this command: {0}', mistake]);
  printer.printCommands(
    [repair.includes(' undo ') ? 'Take back that command and the changes after it:' : 'To go on, run:'],
    [repair],
  );
  const { step, progress } = printer.attempt;
  const shown = commandsIn(
    step.parts.filter((part) => !printer.hides(part)),
    progress,
  );
  const advised = remaining.map((text) => ({ text, isHidden: printer.hidesCommands && !shown.includes(text) }));
  if (printer.mayShowSolution) printer.printCommands(['Then finish the step:'], advised);
  printer.print(['Or start the step again: {0}', wayBack]);
}

function printDamagedFiles(printer: AdvicePrinter, files: readonly FileDamage[], wayBack: string): void {
  for (const { what, intactCopy } of files) {
    printer.printMistake(what, undefined);
    if (intactCopy !== undefined) printer.print(['{0} is an intact version, but it may lack your edits.', intactCopy]);
  }
  const restoring = restoringLine(files);
  if (restoring !== undefined) printer.printCommands(['To go on, run:'], [restoring]);
  if (!wayBack.endsWith(' reset'))
    printer.print(['The damage is older than this step. Repair the file, or go back: {0}', wayBack]);
  else if (restoring === undefined) printer.print(['Repair the file, or start the step again: {0}', wayBack]);
  else printer.print(['Or start the step again: {0}', wayBack]);
}

/** Names the worst harm, because the others often follow from it. */
function printHarm(printer: AdvicePrinter, harms: readonly Harm[], wayBack: string, isBeyondRepair: boolean): void {
  const harm = harms[0]!;
  printer.printMistake(['The checks pass, but {0}', harmMessage(harm)], undefined);
  if (isFinal(harm))
    return printer.printSentence(
      printer.translate(['Real Kafka has no way back from that. Here you can start the step again: {0}', wayBack]),
    );
  if (isBeyondRepair)
    return printer.print(['The solution of this step no longer works from here. Go back with: {0}', wayBack]);
  const edits = weakerLineAdvice(printer.attempt, harm);
  if (edits.length > 0) printer.print(...edits);
  else if (harm.repair) printer.printCommands(['To go on, run:'], [harm.repair]);
  else if (harm.kind === 'fewer-replicas') printer.print(['Add the replicas again, with kafka-reassign-partitions.']);
  else if (harm.kind === 'refuses-writes') printer.print(adviceOnRefusal(printer, harm.topic));
  else printer.print(['Restore the old value.']);
  return printer.print(['Or start the step again: {0}', wayBack]);
}

function adviceOnRefusal(printer: AdvicePrinter, topic: string): Phrase {
  const advice: Phrase = ['The step is done when {0} accepts writes again.', topic];
  // An operator has no `explain`.
  if (printer.attempt.lab.frontMatter.operator) return advice;
  return ['{0} {1}', advice, ['Find a fix: {0}', explainCommand(topic)]];
}
