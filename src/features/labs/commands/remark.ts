import type { CliContext } from '../../command/context';
import type { LabAttempt } from '../labAttempt';
import type { Remark } from '../verdict/remarks';
import { printerFor } from './screenPrinter';

/** Tells the learner at the prompt what a command has done wrong, and how to go on. */
export async function printRemark(
  context: CliContext,
  attempt: LabAttempt,
  { what, hint, next }: Remark,
): Promise<void> {
  const printer = await printerFor(context, attempt);
  printer.printMistake(what, hint);
  if (next.length > 0) printer.printCommands(['To go on, run:'], next);
  else printer.print(['Try again. Stuck? kafka-lab lab hint']);
  await printer.show();
}
