import type { CliContext } from '../../command/context';
import type { LabAttempt } from '../labAttempt';
import type { Verdict } from '../verdict/verdict';
import { printerFor } from './screenPrinter';

/** Tells the learner at the prompt what a command has done wrong, and how to go on. */
export async function printRemark(
  context: CliContext,
  attempt: LabAttempt,
  { what, next }: Extract<Verdict, { kind: 'wrong' }>,
): Promise<void> {
  const printer = await printerFor(context, attempt);
  printer.printMistake(what);
  if (next.length > 0) printer.printCommands(['To go on, run:'], next);
  else printer.print(['Try again. Stuck? kafka-lab lab hint']);
  await printer.show();
}
