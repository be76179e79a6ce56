import { groupBy } from '../../../../base/protocol/perTopic';
import { parsePartitionName } from '../../../../base/protocol/topicPartition';
import { countPhrase, english, type Phrase } from '../../../../base/text/phrase';
import { shellText } from '../../../../base/text/shell';
import { timeText } from '../../../../base/text/timeText';
import { lossText, outcomeText } from '../partition/newLeader';
import type { ExplainPrinter } from '../printer';
import { outcomeTexts, repairLossTexts, waitingLossTexts } from '../repairs/outcome';
import { planFile } from '../repairs/reassignmentPlans';
import type { Repair } from '../repairs/repair';
import type { Diagnosis } from './diagnosis';
import { horizonText } from './horizon';
import { troubleList } from './troubles';

const indent = 2;

/** Prints the causes, the end and the repairs. @param linesAbove the sentences that the caller has just printed */
export function printDiagnosis(
  printer: ExplainPrinter,
  diagnosis: Diagnosis,
  linesAbove: readonly Phrase[] = [],
): void {
  const { endsAtMs, lookedUntilMs, lastsBecause = [], next, repairs, troubles = [], outcome } = diagnosis;
  printCauses(printer, diagnosis, linesAbove);
  if (troubles.length > 1) printer.printText(['In all, this affects {0}.', troubleList(troubles)], indent);
  for (const reason of lastsBecause) printer.printText(reason, indent);
  if (next)
    printer.printText(['Without a command, broker {0} leads from {1} on.', next.leader, timeText(next.atMs)], indent);
  else if (endsAtMs && next === undefined)
    printer.printText(
      [
        repairs.length > 0 && !outcome?.lostByWaiting
          ? 'You can wait: it ends by itself at {0}. A fix ends it sooner.'
          : 'It ends by itself at {0}.',
        timeText(endsAtMs),
      ],
      indent,
    );
  else if (lookedUntilMs) printer.printText(horizonText(lookedUntilMs), indent);
  if (next && next.lost.length > 0) printer.printText(lossText(next.lost, topicOf(diagnosis)), indent);
  for (const text of waitingLossTexts(outcome)) printer.printText(text, indent);
  for (const text of outcome ? outcomeTexts(outcome) : []) printer.printText(text, 2 * indent);
  printRepairs(printer, diagnosis, indent);
}

/** Leaves out a proved cause that one of `linesAbove` has named. */
export function printCauses(
  printer: ExplainPrinter,
  { kind, causes, returnsBecause = [], endsAtMs }: Diagnosis,
  linesAbove: readonly Phrase[] = [],
): void {
  const isAbove = (wording: Phrase): boolean =>
    linesAbove.some((line) => `${english(line)}.`.includes(`${english(wording)}.`));
  for (const { text, otherWordings = [], isProved, isShown } of causes) {
    if (isShown) printer.printText(['Cause, as the state shows: {0}.', text], indent);
    else if (!isProved) printer.printText(['Possible cause, not proved: {0}.', text], indent);
    else if (![text, ...otherWordings].some(isAbove))
      printer.printText(['Cause, proved on a copy: {0}.', text], indent);
  }
  for (const text of returnsBecause)
    printer.printText(['No cause now, but it would bring the failure back: {0}.', text], indent);
  const namesOwnCause = kind === 'group-offset' || kind === 'no-broker' || kind === 'few-brokers';
  if (!endsAtMs && causes.length === 0 && !namesOwnCause) printer.printText(['kafka-lab has found no cause.'], indent);
}

export function printRepairs(printer: ExplainPrinter, diagnosis: Diagnosis, margin: number): void {
  for (const [index, repair] of diagnosis.repairs.entries()) {
    const { newLeader, outcome } = repair;
    if (!newLeader) printer.printText(introductionOf(repair), margin);
    else if (!diagnosis.repairs[index - 1]?.newLeader)
      printer.printText(['Fixes, tested on a copy of this cluster:'], margin);
    printer.printCommands(commandLines(repair), margin + 2);
    const election = newLeader ? [outcomeText(newLeader, topicOf(diagnosis))] : [];
    const afterwards = outcome ? outcomeTexts(outcome) : [];
    for (const text of [...election, ...priceTexts(repair), ...afterwards]) printer.printText(text, margin + 4);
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

function* priceTexts({ price, newLeader, outcome }: Repair): Iterable<Phrase> {
  if (price?.lostRecords)
    yield [newLeader ? 'But other partitions lose {0}.' : 'It loses {0}.', countPhrase(price.lostRecords, 'record')];
  if (outcome) yield* repairLossTexts(outcome);
  // An outcome names them itself.
  if (price?.offlinePartitions && !outcome?.worse.some(({ kind }) => kind === 'no-leader'))
    yield ['It takes {0} offline.', countPhrase(price.offlinePartitions, 'partition')];
}

const topicOf = ({ subject }: Diagnosis): string => parsePartitionName(subject)!.topic;

/** Symptoms with the same causes and repairs become one diagnosis. */
export function joinedDiagnoses(diagnoses: readonly Diagnosis[]): readonly Diagnosis[] {
  const keyOf = ({ causes, endsAtMs, next, repairs }: Diagnosis) => JSON.stringify([causes, endsAtMs, next, repairs]);
  return Array.from(groupBy(diagnoses, keyOf).values(), (alike) => {
    const troubles = alike.flatMap((each) => each.troubles ?? []);
    const all = alike.flatMap((each) => each.sentences);
    const sentences = [...new Map(all.map((sentence) => [english(sentence), sentence])).values()];
    return { ...alike[0]!, sentences, ...(troubles.length > 0 && { troubles }) };
  });
}

/** Prints each symptom with its diagnosis. */
export function printDiagnoses(printer: ExplainPrinter, diagnoses: readonly Diagnosis[]): void {
  const joined = joinedDiagnoses(diagnoses);
  for (const [index, diagnosis] of joined.entries()) {
    if (index > 0) printer.printBlankLine();
    for (const sentence of diagnosis.sentences) printer.printText(sentence, indent);
    printDiagnosis(printer, diagnosis, diagnosis.sentences);
  }
  if (joined.filter(({ repairs }) => repairs.length > 0).length > 1)
    printer.printText(['Each fix was tested alone. Apply one, and then ask again.'], indent);
}

/** Ends a page that is taller than the screen with its worst failure, and the repair that keeps most records. */
export function printSummary(printer: ExplainPrinter, [worst]: readonly Diagnosis[]): void {
  if (!worst || !printer.hasScrolled) return;
  printer.printHeading(['In short:']);
  printDiagnoses(printer, [{ ...worst, sentences: worst.sentences.slice(0, 2), repairs: worst.repairs.slice(0, 1) }]);
}
