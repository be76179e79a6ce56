import type { Phrase } from '../../../../base/text/phrase';
import { shellText } from '../../../../base/text/shell';
import { projectOf } from '../../../../sim/model/containers';
import type { ClusterView } from '../../../../sim/model/turn';
import { type ComposeAdvice, composeAdvice } from '../../../otherClusters/composeAdvice/advice';
import { mistakeTexts, remarkTexts, repairLines } from '../../../otherClusters/composeAdvice/adviceText';
import { adviceForMistakes } from '../../../views/description/reach';
import type { Words } from '../diagnosis/trials';
import type { ExplainPrinter } from '../printer';

/** What the advised edits of a compose file lose once they are applied. */
export interface EditPrice {
  readonly warning: Phrase;
  /** The commands that change the same settings in the present containers. Missing if they fail on a copy. */
  readonly restarts: readonly Words[] | undefined;
}

/** If the file's own clients reach the brokers, the advice is about the clients for which it was not written. */
export function adviceForAllClients(view: ClusterView): ComposeAdvice | undefined {
  const project = projectOf(view);
  const advice = adviceForMistakes(view);
  if (!project || advice?.mistakes.some(({ kind }) => kind !== 'replication')) return advice;
  return composeAdvice(view, project, { host: true, containers: true });
}

/** Prints the mistakes with their lines, the price of the edits, the edits, and the notes. */
export function printAdvice(printer: ExplainPrinter, advice: ComposeAdvice, price: EditPrice | undefined): void {
  for (const text of mistakeTexts(advice)) printer.printText(text);
  if (price) printPrice(printer, price);
  for (const line of repairLines(advice, printer.translate)) printer.printWholeLine(line);
  for (const text of remarkTexts(advice)) printer.printText(text);
}

function printPrice(printer: ExplainPrinter, { warning, restarts }: EditPrice): void {
  printer.printText(warning);
  if (restarts) {
    printer.printText([
      'To keep the records, change the settings in the present containers instead (tested in a dry run):',
    ]);
    printer.printCommands(restarts.map(shellText));
  } else
    printer.printText([
      'To keep the records, save them with kafka-console-consumer first, and write them again afterwards.',
    ]);
}
