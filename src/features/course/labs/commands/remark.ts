import type { CliContext } from '../../../common/command/context';
import type { LabAttempt } from '../attempt/labAttempt';
import type { Verdict } from '../verdict/verdict';
import { printerFor } from './screenPrinter';

/** Tells the learner at the prompt what is wrong or missing, and how to go on. */
export async function printRemark(context: CliContext, attempt: LabAttempt, verdict: Verdict): Promise<void> {
  const printer = await printerFor(context, attempt);
  if (verdict.kind === 'unfinished') printer.printUnfinished(verdict.failedCheck);
  if (verdict.kind === 'wrong') {
    printer.printMistake(verdict.what, verdict.hint);
    if (verdict.next.length > 0) printer.printCommands(['To go on, run:'], verdict.next);
    else printer.print(['Try again. Stuck? kafka-lab lab hint']);
  }
  await printer.show();
}
