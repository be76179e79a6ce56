import { groupBy } from '../../../../base/protocol/perTopic';
import { parsePartitionName } from '../../../../base/protocol/topicPartition';
import { countPhrase, english, type Phrase } from '../../../../base/text/phrase';
import { shellText } from '../../../../base/text/shell';
import { timeText } from '../../../../base/text/timeText';
import { lossText, outcomeText } from '../partition/newLeader';
import type { ExplainPrinter } from '../printer';
import { planFile } from '../repairs/reassignmentPlans';
import type { Repair } from '../repairs/repair';
import type { Diagnosis } from './diagnosis';
import { horizonText } from './trialWait';

const indent = 2;

/** Prints the causes, the end and the repairs. @param linesAbove the sentences that the caller has just printed */
export function printDiagnosis(
  printer: ExplainPrinter,
  diagnosis: Diagnosis,
  linesAbove: readonly Phrase[] = [],
): void {
  const { endsAtMs, lookedUntilMs, lastsBecause = [], next, repairs } = diagnosis;
  printCauses(printer, diagnosis, linesAbove);
  for (const reason of lastsBecause) printer.printText(reason, indent);
  if (next)
    printer.printText(['Without a command, broker {0} leads from {1} on.', next.leader, timeText(next.atMs)], indent);
  else if (endsAtMs && next === undefined)
    printer.printText(
      [
        repairs.length > 0
          ? 'Without a command, the symptom lasts until {0}. A fix ends it sooner.'
          : 'It ends by itself at {0}.',
        timeText(endsAtMs),
      ],
      indent,
    );
  else if (lookedUntilMs) printer.printText(horizonText(lookedUntilMs), indent);
  if (next && next.lost.length > 0) printer.printText(lossText(next.lost, topicOf(diagnosis)), indent);
  printRepairs(printer, diagnosis, indent);
}

/** Leaves out a proved cause that one of `linesAbove` has named. */
export function printCauses(
  printer: ExplainPrinter,
  { kind, causes, endsAtMs }: Diagnosis,
  linesAbove: readonly Phrase[] = [],
): void {
  const isAbove = (wording: Phrase): boolean =>
    linesAbove.some((line) => `${english(line)}.`.includes(`${english(wording)}.`));
  for (const { text, otherWordings = [], isProved } of causes) {
    if (!isProved) printer.printText(['Possible cause, not proved: {0}.', text], indent);
    else if (![text, ...otherWordings].some(isAbove))
      printer.printText(['Cause, proved on a copy: {0}.', text], indent);
  }
  const namesOwnCause = kind === 'group-offset' || kind === 'no-broker' || kind === 'few-brokers';
  if (!endsAtMs && causes.length === 0 && !namesOwnCause) printer.printText(['kafka-lab has found no cause.'], indent);
}

export function printRepairs(printer: ExplainPrinter, diagnosis: Diagnosis, margin: number): void {
  for (const [index, repair] of diagnosis.repairs.entries()) {
    const { newLeader } = repair;
    if (!newLeader) printer.printText(introductionOf(repair), margin);
    else if (!diagnosis.repairs[index - 1]?.newLeader)
      printer.printText(['Fixes, tested on a copy of this cluster:'], margin);
    printer.printCommands(commandLines(repair), margin + 2);
    const outcome = newLeader ? [outcomeText(newLeader, topicOf(diagnosis))] : [];
    for (const text of [...outcome, ...priceTexts(repair)]) printer.printText(text, margin + 4);
  }
}

export function commandLines({ commands, plan }: Pick<Repair, 'commands' | 'plan'>): readonly string[] {
  return [...(plan ? [`echo '${plan}' > ${planFile}`] : []), ...commands.map(shellText)];
}

function introductionOf({ text = ['Remove the cause.'], kind, isSafe, price }: Repair): Phrase {
  if (isSafe) return ['A safe fix, tested on a copy: {0}', text];
  const makesLossLikelier = ['broker-settings', 'fewer-replicas', 'lower-min-isr', 'acks-1'].includes(kind);
  return [
    makesLossLikelier || price?.lostRecords
      ? 'A fix that can lose records, tested on a copy: {0}'
      : 'A fix that loses no record, tested on a copy: {0}',
    text,
  ];
}

function* priceTexts({ price, newLeader }: Repair): Iterable<Phrase> {
  if (price?.lostRecords)
    yield [newLeader ? 'But other partitions lose {0}.' : 'It loses {0}.', countPhrase(price.lostRecords, 'record')];
  if (price?.offlinePartitions) yield ['It takes {0} offline.', countPhrase(price.offlinePartitions, 'partition')];
}

const topicOf = ({ subject }: Diagnosis): string => parsePartitionName(subject)!.topic;

/** Prints symptoms with their diagnoses. Symptoms with the same causes and repairs share them. */
export function printDiagnoses(printer: ExplainPrinter, diagnoses: readonly Diagnosis[]): void {
  const keyOf = ({ causes, endsAtMs, next, repairs }: Diagnosis) => JSON.stringify([causes, endsAtMs, next, repairs]);
  const groups = [...groupBy(diagnoses, keyOf).values()];
  for (const alike of groups) {
    const sentences = alike.flatMap((each) => each.sentences);
    for (const sentence of sentences) printer.printText(sentence, indent);
    printDiagnosis(printer, alike[0]!, sentences);
  }
  if (groups.filter(([first]) => first!.repairs.length > 0).length > 1)
    printer.printText(['Each fix was tested alone. Apply one, and then ask again.'], indent);
}

/** Ends a page that is taller than the screen with its worst failure, and the repair that keeps most records. */
export function printSummary(printer: ExplainPrinter, [worst]: readonly Diagnosis[]): void {
  if (!worst || !printer.hasScrolled) return;
  printer.printHeading(['In short:']);
  printDiagnoses(printer, [{ ...worst, sentences: worst.sentences.slice(0, 2), repairs: worst.repairs.slice(0, 1) }]);
}
