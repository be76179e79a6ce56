import { byRules } from '../../../../base/orderedRules';
import { groupBy } from '../../../../base/protocol/perTopic';
import { distinctPhrases, joinPhrases, type Phrase } from '../../../../base/text/phrase';
import type { ForecastLine } from '../../../views/description/forecastText';
import { forecastTitle, timedLine } from '../../../views/description/forecastText';
import { lossText } from '../partition/newLeader';
import type { ExplainPrinter } from '../printer';
import { blockIndent } from '../printer';
import { waitingLossTexts } from '../repairs/outcome';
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

/** Prints what happens without a command, the obstacles, and the fixes. */
export function printDiagnosis(printer: ExplainPrinter, diagnosis: Diagnosis, detail: DiagnosisDetail): void {
  const { notes = [], troubles = [] } = diagnosis;
  printForecast(printer, mostPressing([...forecastOfDiagnosis(diagnosis, detail)], detail.maxForecastLines));
  printWhy(printer, diagnosis, detail);
  printer.beginBlock();
  for (const note of detail.isWhole || detail.showsNotes ? notes : []) printer.printText(note);
  if (detail.isWhole && troubles.length > 1) printer.printText(['In all, this affects: {0}.', troubleList(troubles)]);
  if (isEndless(diagnosis)) printer.printText(['It does not end by itself.']);
  printFixes(printer, diagnosis, detail);
}

function printWhy(printer: ExplainPrinter, diagnosis: Diagnosis, detail: DiagnosisDetail): void {
  const { because, lastsBecause = [], subject } = diagnosis;
  const { groupsRows, maxReasons = Infinity } = detail;
  const title: Phrase = detail.namesSubject ? ['Why, in {0}', subject] : ['Why'];
  const clauses = (groupsRows ? withOneRowForNodes(diagnosis) : because).slice(0, maxReasons);
  if (detail.isTerse && clauses.length === 1) {
    printer.printText(['{0}.', ['{0}: {1}', title, clauses[0]!]]);
    return;
  }
  if (because.length + lastsBecause.length > 0) printer.beginBlock(title);
  for (const clause of clauses) printer.printClause(clause, blockIndent);
  for (const reason of lastsBecause.slice(0, maxReasons - clauses.length)) printer.printText(reason, blockIndent);
}

function withOneRowForNodes({ because, page }: Diagnosis): readonly Phrase[] {
  const down = page?.clauses.filter(({ downNode }) => downNode) ?? [];
  if (!page || down.length < 2) return because;
  const names = down.map(({ downNode }) => downNode!);
  const row: Phrase = ['not running: {0}', joinPhrases(names, '{0}, {1}')!];
  return page.clauses
    .filter((clause) => !down.includes(clause) || clause === down[0])
    .map((clause) => (clause === down[0] ? row : clause.text));
}

/** A fix implies it, so only a page without one says it. */
function isEndless({ kind, endsAtMs, next, lookedUntilMs, repairs, hasUnknownCause }: Diagnosis): boolean {
  return (
    endsAtMs === null && !next && !lookedUntilMs && repairs.length === 0 && kind !== 'no-broker' && !hasUnknownCause
  );
}

export function printForecast(printer: ExplainPrinter, lines: readonly ForecastLine[]): void {
  if (lines.length > 0) printer.beginBlock(forecastTitle);
  for (const { text, tone } of lines) printer.printPainted(text, tone, blockIndent);
}

/** A loss matters most, and then what comes next. */
export function mostPressing(lines: readonly ForecastLine[], count = Infinity): readonly ForecastLine[] {
  const chosen = lines.toSorted(byRules(({ isLoss }) => !isLoss)).slice(0, count);
  return lines.filter((line) => chosen.includes(line));
}

/** The forecast of the page, and what the longer trial of the symptom adds to it. */
function* forecastOfDiagnosis(
  diagnosis: Diagnosis,
  { isWhole, groupsRows, forecast }: DiagnosisDetail,
): Iterable<ForecastLine> {
  const { lookedUntilMs, next, outcome, nowMs, page } = diagnosis;
  const end = page?.end;
  const lines = (forecast?.lines ?? []).filter(({ atMs }) => atMs !== undefined || !(end || lookedUntilMs));
  if (end && end.atMs > (forecast?.knownUntilMs ?? -Infinity)) lines.push(timedLine(end.atMs, nowMs, end));
  yield* lines.sort(byRules(({ atMs }) => atMs ?? Infinity));
  if (lookedUntilMs) yield { text: horizonText(lookedUntilMs), tone: 'warning' };
  const hasToldLoss = lines.some(({ isLoss }) => isLoss);
  // It adds the values of the records, for which a full screen has no room.
  if (next?.lostCount && !(hasToldLoss && groupsRows))
    yield { text: lossText(next, topicOf(diagnosis)), tone: 'bad', isLoss: true };
  for (const text of hasToldLoss && !isWhole ? [] : waitingLossTexts(outcome))
    yield { text, tone: 'bad', isLoss: true };
}

/** Symptoms with the same obstacles and repairs become one diagnosis. */
export function joinedDiagnoses(diagnoses: readonly Diagnosis[]): readonly Diagnosis[] {
  const keyOf = ({ because, endsAtMs, next, repairs }: Diagnosis) => JSON.stringify([because, endsAtMs, next, repairs]);
  return Array.from(groupBy(diagnoses, keyOf).values(), (alike) => {
    const troubles = alike.flatMap((each) => each.troubles ?? []);
    const sentences = distinctPhrases(alike.flatMap((each) => each.sentences));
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
