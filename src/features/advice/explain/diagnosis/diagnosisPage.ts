import { groupBy } from '../../../../base/protocol/perTopic';
import { durationPhrase } from '../../../../base/text/durations';
import { english, joinPhrases, type Message, type Phrase } from '../../../../base/text/phrase';
import { lossText } from '../partition/newLeader';
import type { ExplainPrinter } from '../printer';
import { blockIndent } from '../printer';
import { outcomeTexts, waitingLossTexts } from '../repairs/outcome';
import type { Diagnosis } from './diagnosis';
import { type DiagnosisDetail, printFixes, topicOf } from './fixBlocks';
import { horizonText } from './horizon';
import { troubleList } from './troubles';

/** The first line of an answer. */
export function printHeadline(printer: ExplainPrinter, { kind, sentences }: Diagnosis): void {
  const tone = ['small-isr', 'waiting-move', 'absent-node'].includes(kind) ? 'warning' : 'bad';
  printer.beginBlock();
  for (const [index, sentence] of sentences.entries()) {
    if (index === 0) printer.printPainted(sentence, tone);
    else printer.printText(sentence);
  }
}

/** Prints the obstacles, what happens without a command, and the fixes. */
export function printDiagnosis(printer: ExplainPrinter, diagnosis: Diagnosis, detail: DiagnosisDetail): void {
  const { because, lastsBecause = [], notes = [], troubles = [] } = diagnosis;
  if (because.length + lastsBecause.length > 0) printer.beginBlock(['Why']);
  for (const clause of detail.groupsRows ? withOneRowForNodes(diagnosis) : because)
    printer.printClause(clause, blockIndent);
  for (const reason of lastsBecause) printer.printText(reason, blockIndent);
  printer.beginBlock();
  for (const note of detail.isWhole || detail.showsNotes ? notes : []) printer.printText(note);
  if (detail.isWhole && troubles.length > 1) printer.printText(['In all, this affects: {0}.', troubleList(troubles)]);
  printForecast(printer, diagnosis, detail.isWhole);
  printFixes(printer, diagnosis, detail);
}

const downClauses: readonly string[] = ['{0} crashed at {1}', '{0} has been stopped since {1}', '{0} is not running'];

function withOneRowForNodes({ because }: Diagnosis): readonly Phrase[] {
  const down = because.filter(
    (clause): clause is Message => typeof clause === 'object' && downClauses.includes(clause[0]),
  );
  if (down.length < 2) return because;
  const row: Phrase = [
    'not running: {0}',
    joinPhrases(
      down.map(([, name]) => name as Phrase),
      '{0}, {1}',
    )!,
  ];
  return because.flatMap((clause): Phrase[] => {
    if (clause === down[0]) return [row];
    return down.includes(clause as Message) ? [] : [clause];
  });
}

function printForecast(printer: ExplainPrinter, diagnosis: Diagnosis, isWhole: boolean): void {
  const { endsAtMs, lookedUntilMs, next, outcome, repairs, nowMs } = diagnosis;
  if (next) {
    const wait = durationPhrase(next.atMs - nowMs);
    printer.beginBlock(['Without a fix: broker {0} leads in {1}', next.leader, wait]);
  } else if (endsAtMs && next === undefined) {
    printer.beginBlock(['Without a fix: it ends in {0}', durationPhrase(endsAtMs - nowMs)]);
  } else if (lookedUntilMs) printer.printText(horizonText(lookedUntilMs));
  else if (
    endsAtMs !== undefined &&
    repairs.length === 0 &&
    diagnosis.kind !== 'no-broker' &&
    !diagnosis.hasUnknownCause
  )
    printer.printText(['It does not end by itself.']);
  const ownLoss = next && next.lostCount > 0 ? [lossText(next, topicOf(diagnosis))] : [];
  for (const text of [...ownLoss, ...waitingLossTexts(outcome)]) printer.printPainted(text, 'bad', blockIndent);
  for (const text of outcome && isWhole ? outcomeTexts(outcome) : []) printer.printText(text, blockIndent);
}

/** Symptoms with the same obstacles and repairs become one diagnosis. */
export function joinedDiagnoses(diagnoses: readonly Diagnosis[]): readonly Diagnosis[] {
  const keyOf = ({ because, endsAtMs, next, repairs }: Diagnosis) => JSON.stringify([because, endsAtMs, next, repairs]);
  return Array.from(groupBy(diagnoses, keyOf).values(), (alike) => {
    const troubles = alike.flatMap((each) => each.troubles ?? []);
    const all = alike.flatMap((each) => each.sentences);
    const sentences = [...new Map(all.map((sentence) => [english(sentence), sentence])).values()];
    return { ...alike[0]!, sentences, ...(troubles.length > 0 && { troubles }) };
  });
}

/** Prints each symptom with its diagnosis. */
export function printDiagnoses(printer: ExplainPrinter, diagnoses: readonly Diagnosis[], isWhole: boolean): void {
  for (const diagnosis of joinedDiagnoses(diagnoses)) {
    printHeadline(printer, diagnosis);
    printDiagnosis(printer, diagnosis, { isWhole, showsNotes: true });
    printer.beginBlock();
  }
}
