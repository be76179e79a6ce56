import { english, joinPhrases, type Phrase } from '../../../../base/text/phrase';
import { timeText } from '../../../../base/text/timeText';
import { explainCommand } from '../../../common/command/hints/suggestedCommand';
import type { Diagnosis } from '../diagnosis/diagnosis';
import { commandLines, joinedDiagnoses, printDiagnoses } from '../diagnosis/diagnosisPage';
import { troubleList } from '../diagnosis/troubles';
import { acknowledgedLosses } from '../partition/newLeader';
import type { ExplainPrinter } from '../printer';
import { waitingLossTexts } from '../repairs/outcome';
import type { OtherCause } from './clusterSymptoms';

const indent = 2;
/** A fix with more rows of commands, such as a long plan, would push everything else off a screen. */
const maxCommandRows = 10;

/** How much of the cluster's page is printed. */
export interface Detail {
  readonly showsHistory: boolean;
  readonly showsPreferredLeaders: boolean;
  readonly showsLongFixes: boolean;
  /** The number of diagnoses that appear with their fixes. */
  readonly fullCount: number;
  readonly fixCount: number;
  readonly noteCount: number;
  /** The number of further diagnoses that get a few lines each. The others are counted. */
  readonly briefCount: number;
}

export const allDetails: Detail = {
  showsHistory: true,
  showsPreferredLeaders: true,
  showsLongFixes: true,
  fullCount: Infinity,
  fixCount: Infinity,
  noteCount: Infinity,
  briefCount: Infinity,
};

/** What a full screen gives up, in this order. */
export const detailCuts: readonly Partial<Detail>[] = [
  { showsHistory: false },
  { showsPreferredLeaders: false },
  { showsLongFixes: false },
  { fullCount: 1 },
  { fixCount: 2 },
  { noteCount: 2 },
  { fixCount: 1 },
  { briefCount: 1 },
  { noteCount: 0 },
  { briefCount: 0 },
  { fixCount: 0 },
];

/** Returns the number of fixes that it has left out. */
export function printProblems(
  printer: ExplainPrinter,
  diagnoses: readonly Diagnosis[],
  otherCauses: readonly OtherCause[],
  { fullCount, fixCount, briefCount, showsLongFixes }: Detail,
): number {
  const joined = joinedDiagnoses(diagnoses);
  const isShort = (repair: Diagnosis['repairs'][number]): boolean =>
    printer.rowsOf((silent) => silent.printCommands(commandLines(repair), 2 * indent)) <= maxCommandRows;
  const full = joined.slice(0, fullCount).map((diagnosis) => {
    // A weaker fix must not stand in the place of a safe one that is too long.
    const firstLong = showsLongFixes ? -1 : diagnosis.repairs.findIndex((each) => !isShort(each));
    return {
      ...diagnosis,
      repairs: diagnosis.repairs.slice(0, Math.min(fixCount, firstLong < 0 ? Infinity : firstLong)),
    };
  });
  printDiagnoses(printer, full);
  const further = joined.slice(full.length);
  for (const each of further.slice(0, briefCount)) printer.printText(briefText(each, joined[0]!), indent);
  const counted = further.slice(briefCount);
  for (const each of counted.filter(({ troubles }) => !troubles)) printer.printText(each.sentences[0]!, indent);
  const others = [...counted.filter(({ troubles }) => troubles), ...otherCauses];
  if (others.length > 0) {
    const troubles = troubleList(others.flatMap((each) => each.troubles!));
    printer.printText(['{0} See: {1}', ['Also affected: {0}.', troubles], commandFor(others[0]!)], indent);
  }
  const repairCount = (some: readonly Diagnosis[]): number => some.flatMap(({ repairs }) => repairs).length;
  return repairCount(joined) - repairCount(full);
}

const commandFor = ({ subject }: { readonly subject: string }): string =>
  subject ? explainCommand(subject) : 'kafka-lab explain --all';

const certainTexts = ({ causes }: Diagnosis): readonly Phrase[] =>
  causes.filter(({ isProved, isShown }) => isProved || isShown).map(({ text }) => text);

/** A lost quorum is a cause of every other trouble too. The page does not spell it out each time. */
function causesBeside(first: Diagnosis, diagnosis: Diagnosis): readonly Phrase[] {
  const [named, own] = [certainTexts(first).map(english), certainTexts(diagnosis)];
  const further = own.filter((text) => !named.includes(english(text)));
  return named.length > 1 && own.length - further.length === named.length ? [['as above'], ...further] : own;
}

/** @param first the diagnosis at the top of the page */
function briefText(diagnosis: Diagnosis, first: Diagnosis): Phrase {
  const { troubles, sentences, endsAtMs, outcome, next, subject } = diagnosis;
  const symptom: Phrase = troubles ? ['Also affected: {0}.', troubleList(troubles)] : sentences[0]!;
  const ownLoss = next ? acknowledgedLosses(next) : 0;
  const [loss] = waitingLossTexts(
    ownLoss > 0 ? { lostByWaiting: { records: ownLoss, partitions: [subject] } } : outcome,
  );
  const what: Phrase = loss ? ['{0} {1}', symptom, loss] : symptom;
  const causes = joinPhrases(causesBeside(first, diagnosis));
  if (causes) return ['{0} Cause: {1}. See: {2}', what, causes, commandFor(diagnosis)];
  if (endsAtMs) return ['{0} It ends by itself at {1}. See: {2}', what, timeText(endsAtMs), commandFor(diagnosis)];
  return ['{0} See: {1}', what, commandFor(diagnosis)];
}

/** Undefined if the page has left out nothing. */
export function omissionText(fixCount: number, problemCount: number, lacksHistory: boolean): Phrase | undefined {
  const parts: Phrase[] = [];
  if (fixCount > 0) parts.push(fixCount === 1 ? ['1 more fix'] : ['{0} more fixes', fixCount]);
  if (problemCount > 0) parts.push(problemCount === 1 ? ['1 other problem'] : ['{0} other problems', problemCount]);
  if (lacksHistory) parts.push(['the last command']);
  const list = joinPhrases(parts, '{0}, {1}');
  return list && ['{0} also shows {1}.', 'kafka-lab explain --all', list];
}
