import { fixedCommand } from '../../../../base/text/phrase';
import type { CliContext } from '../../../common/command/context';
import type { LabAttempt } from '../attempt/labAttempt';
import type { Verdict } from '../verdict/verdict';
import { printRecovery } from './recoveryAdvice';
import { printerFor } from './screenPrinter';

/** Tells the learner at the prompt that a start since `firstOffset` would have failed on a real cluster. */
export async function printEarlyStart(context: CliContext, attempt: LabAttempt, firstOffset: number): Promise<void> {
  const printer = await printerFor(context, attempt);
  printer.printEarlyStart(firstOffset);
  await printer.show();
}

/** Tells the learner at the prompt what is wrong or missing, and how to go on. */
export async function printRemark(context: CliContext, attempt: LabAttempt, verdict: Verdict): Promise<void> {
  const printer = await printerFor(context, attempt);
  if (verdict.kind === 'unfinished') printer.printUnfinished(verdict.failedCheck);
  if (verdict.kind === 'harmful') printRecovery(printer, verdict.stuck);
  // The page's guide marks the next command, and shows the question.
  if (verdict.kind === 'commandsRemain' && !printer.isBesideGuide) {
    const hasNewText = verdict.nextBlock && printer.printPortionAt(verdict.nextBlock);
    if (!hasNewText) printer.printCommands(['So far, so good. Still to run:'], verdict.commands);
    if (!hasNewText && verdict.commands.length === 0 && verdict.next) printer.printNextCommand(verdict.next);
  }
  if (verdict.kind === 'questionRemains' && !printer.isBesideGuide)
    printer.print(['Now see the question: {0}', 'kafka-lab lab answer']);
  if (verdict.kind === 'wrong') {
    printer.printMistake(verdict.what, verdict.hint);
    if (verdict.next.length > 0) printer.printCommands(['To go on, run:'], verdict.next);
    else printer.print(['Try again. {0}', ['Stuck? {0}', fixedCommand`kafka-lab lab hint`]]);
  }
  await printer.show();
}
