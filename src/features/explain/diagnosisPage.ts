import { groupBy } from '../../base/protocol/perTopic';
import { shellText } from '../../base/text/shell';
import { timeText } from '../../base/text/timeText';
import type { Diagnosis } from './diagnosis';
import type { ExplainPrinter } from './printer';
import { planFile } from './repairs';

const indent = 2;

/** Prints the causes, the end and the repairs. */
export function printDiagnosis(
  printer: ExplainPrinter,
  { kind, causes, endsAtMs, lastsBecause = [], repairs }: Diagnosis,
): void {
  for (const { text, isProved } of causes)
    printer.printText([isProved ? 'Cause, proved on a copy: {0}.' : 'Possible cause, not proved: {0}.', text], indent);
  for (const reason of lastsBecause) printer.printText(reason, indent);
  // The page of a partition says when its next leader comes, and at which price.
  if (endsAtMs && kind !== 'no-leader') printer.printText(['It ends by itself at {0}.', timeText(endsAtMs)], indent);
  else if (!endsAtMs && causes.length === 0 && kind !== 'group-offset')
    printer.printText(['kafka-lab has found no cause.'], indent);
  for (const { text = ['Remove the cause.'] as const, commands, plan, isSafe } of repairs) {
    const sentence = isSafe
      ? 'A safe fix, tested on a copy: {0}'
      : 'A fix that can lose records, tested on a copy: {0}';
    printer.printText([sentence, text], indent);
    printer.printCommands([...(plan ? [`echo '${plan}' > ${planFile}`] : []), ...commands.map(shellText)], indent + 2);
  }
}

/** Prints symptoms with their diagnoses. Symptoms with the same causes and repairs share them. */
export function printDiagnoses(printer: ExplainPrinter, diagnoses: readonly Diagnosis[]): void {
  const groups = [
    ...groupBy(diagnoses, ({ causes, endsAtMs, repairs }) => JSON.stringify([causes, endsAtMs, repairs])).values(),
  ];
  for (const alike of groups) {
    for (const sentence of alike.flatMap(({ sentences }) => sentences)) printer.printText(sentence, indent);
    printDiagnosis(printer, alike[0]!);
    for (const { subject } of alike.filter(hasMoreFixes))
      printer.printText(['The fixes, and what each one loses: kafka-lab explain {0}', subject], indent);
  }
  if (groups.filter(([first]) => first!.repairs.length > 0).length > 1)
    printer.printText(['Each fix was tested alone. Apply one, and then ask again.'], indent);
}

function hasMoreFixes({ kind, causes }: Diagnosis): boolean {
  return kind === 'no-leader' && !causes.some((cause) => cause.kind === 'zookeeper-emptied');
}
