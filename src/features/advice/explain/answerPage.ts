import { parsePartitionName } from '../../../base/protocol/topicPartition';
import { displayWidth } from '../../../base/text/columns';
import type { Sentence } from '../../../base/text/korean/sentences';
import { countPhrase, type Phrase, phraseKey } from '../../../base/text/phrase';
import { alignedRows } from '../../../base/text/table';
import type { Partition } from '../../../sim/model/cluster';
import { findPartition } from '../../../sim/model/findPartition';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic, transactionsTopic } from '../../../sim/model/topicNames';
import { explainCommand } from '../../common/command/hints/suggestedCommand';
import { partitionDrawing } from '../../common/command/printing/partitionDrawing';
import { coordinatorEffects } from '../../common/findings/effects';
import { outageOf } from '../../common/findings/internalTopics';
import type { TroubleEffect } from '../../common/findings/partitionEffect';
import { fails } from '../../common/findings/partitionEffect';
import { leadsInOldEpoch } from '../../common/findings/staleLeaders';
import { effectGroups, partitionNames } from '../../views/description/description';
import { forecastLines } from '../../views/description/forecastText';
import type { Description, Headline } from '../../views/description/headline';
import { usersEffects } from '../../views/description/reach';
import { effectLabel, internalLine, toneOf } from '../../views/description/wording';
import { type DisplacedLeaders, displacedText, printDisplacedLeaders } from './cluster/displacedLeaders';
import type { Diagnosis } from './diagnosis/diagnosis';
import {
  joinedDiagnoses,
  mostPressing,
  printDiagnoses,
  printDiagnosis,
  printForecast,
  printHeadline,
} from './diagnosis/diagnosisPage';
import { pendingNotes } from './diagnosis/pendingNotes';
import { isOutage } from './diagnosis/troubles';
import type { LeaderReasonBlock } from './partition/leaderReason';
import { type StartLoss, startLossNotes } from './partition/startRisks';
import type { ExplainPrinter } from './printer';
import { blockIndent } from './printer';

// The one layout of the answers about the cluster, a topic and a partition.

/** What fails, why, and what else the user should know. */
export interface Answer {
  /** The worst comes first. Only `--all` shows the others. */
  readonly diagnoses: readonly Diagnosis[];
  /** The first line, the effects and the forecast. */
  readonly description: Description;
  /** What follows the first line if nothing fails: some facts, and the drawing of a partition. */
  readonly calmFacts?: readonly Phrase[];
  readonly calmPartition?: Partition | undefined;
  readonly leaderReason?: LeaderReasonBlock | undefined;
  readonly startLosses: readonly StartLoss[] | undefined;
  readonly notes: readonly Phrase[];
  /** Those of `notes` that tell of lost records. */
  readonly losses: readonly Phrase[];
  readonly displaced: DisplacedLeaders | undefined;
  /** The mistakes of a compose file. */
  readonly printAdvice?: ((printer: ExplainPrinter) => void) | undefined;
  /** The command with `--all`, and what it shows. */
  readonly more: readonly [sentence: Sentence, command: Phrase];
}

interface Detail {
  readonly groupsRows: boolean;
  readonly showsDrawing: boolean;
  readonly showsLeaderReason: boolean;
  readonly noteCount: number;
  readonly showsLongFixes: boolean;
  readonly showsAlso: boolean;
  readonly maxFixes: number;
  readonly maxReasons: number;
  readonly maxForecastLines: number;
  readonly partsBlocks: boolean;
  readonly isTerse: boolean;
}

const usualDetail: Detail = {
  groupsRows: false,
  showsDrawing: true,
  showsLeaderReason: true,
  noteCount: 3,
  showsLongFixes: true,
  showsAlso: true,
  maxFixes: Infinity,
  maxReasons: Infinity,
  maxForecastLines: Infinity,
  partsBlocks: true,
  isTerse: false,
};

/** What a long answer gives up, in this order. The first line, the forecast, an obstacle and a loss always stay. */
const cuts: readonly Partial<Detail>[] = [
  { showsLeaderReason: false },
  { showsLongFixes: false },
  { noteCount: 1 },
  { groupsRows: true },
  { noteCount: 0 },
];

/** A window gives up more. The first line, one obstacle, one fix and the way to more always stay. */
const cutsOfWindow: readonly Partial<Detail>[] = [
  ...cuts,
  { showsAlso: false },
  { maxFixes: 1 },
  { showsDrawing: false },
  { maxReasons: 1 },
  { maxForecastLines: 1 },
  { partsBlocks: false },
  { isTerse: true },
  { maxForecastLines: 0 },
];

/** The line about Kafka's own topics does not say what clients lose. The groups have notes of their own. */
function blockedTransactions(view: StoredCluster): readonly Phrase[] {
  const topic = view.topic(transactionsTopic);
  return topic ? coordinatorEffects(view, view.partitions(topic)).map(({ text }) => text) : [];
}

/** @param isWhole the answer has all fixes and notes, and the caller adds the details below it */
export function printAnswer(printer: ExplainPrinter, view: StoredCluster, answer: Answer, isWhole: boolean): void {
  const { description, displaced, leaderReason, printAdvice, more } = answer;
  const { headline } = description;
  const [first, ...others] = joinedDiagnoses(answer.diagnoses);
  const drawn = first ? partitionOf(view, first) : answer.calmPartition;
  const drawing = drawn ? drawingOf(printer, view, drawn) : [];
  const forecast = {
    lines: forecastLines(description.forecast, view.nowMs, description.scope),
    knownUntilMs: description.forecast.knownUntilMs ?? Infinity,
  };
  const opening = first ? openingOf(view, first, headline) : [];
  const isOneOfMany = drawn !== undefined && opening.length === 0 && headline.count > 1;
  const diagnosed = (isWhole ? answer.diagnoses : answer.diagnoses.slice(0, 1)).map(({ subject }) => subject);
  const rows = otherRows(description, first, diagnosed);
  const ofInternalTopics = drawn && isInternalTopic(drawn.topic) ? undefined : internalLine(description.internal);
  const explainsLeaders = !first && !printAdvice && answer.losses.length === 0 && displaced !== undefined;
  const warnings = startLossNotes(answer.startLosses ?? [], answer.diagnoses);
  const vital = new Set([...answer.losses, ...pendingNotes(view, answer.diagnoses)].map(phraseKey));
  const areInternalFailing = description.internal.some(({ effect }) => fails(effect));
  const blocked = areInternalFailing ? blockedTransactions(view) : [];
  const notes = [
    ...answer.notes,
    ...(ofInternalTopics && !areInternalFailing ? [ofInternalTopics] : []),
    ...(displaced && !explainsLeaders && !isWhole ? [displacedText(displaced)] : []),
  ];
  const minorNotes = notes.filter((note) => !vital.has(phraseKey(note)));

  const print = (page: ExplainPrinter, detail: Detail): void => {
    const { groupsRows, showsDrawing, noteCount, maxFixes, maxReasons, maxForecastLines, showsAlso } = detail;
    page.partsBlocks = detail.partsBlocks;
    // Its sentence goes on with the command that starts a broker.
    if (first?.kind === 'no-broker') printHeadline(page, first);
    else page.printPainted(headline.text, headline.tone);
    page.beginBlock();
    for (const fact of first || isWhole ? [] : (answer.calmFacts ?? [])) page.printText(fact, blockIndent);
    page.beginBlock();
    const showsOpening = showsDrawing || !drawn;
    for (const sentence of showsOpening ? opening : []) page.printText(sentence);
    if (first && isOneOfMany && showsDrawing) page.printHeading(['For example {0}', first.subject]);
    for (const row of showsDrawing ? drawing : []) page.printWholeLine(row);
    if (first) {
      printDiagnosis(page, first, {
        ...{ isWhole, groupsRows, maxFixes, maxReasons, maxForecastLines, forecast, isTerse: detail.isTerse },
        insteadOfLongFix: detail.showsLongFixes ? undefined : more[1],
        drawnIds: showsDrawing ? (drawn?.replicas ?? []) : [],
        namesSubject: isOneOfMany ? !showsDrawing : opening.length > 0 && !showsOpening,
      });
    } else printForecast(page, mostPressing(forecast.lines, maxForecastLines));
    if (leaderReason && detail.showsLeaderReason) {
      page.beginBlock(leaderReason.title);
      for (const sentence of leaderReason.sentences) page.printText(sentence, blockIndent);
    }
    if (explainsLeaders && headline.says !== 'displaced') {
      page.beginBlock();
      page.printPainted(displacedText(displaced), 'warning');
    }
    if (explainsLeaders) printDisplacedLeaders(page, displaced, view.nowMs);
    if (isWhole) printDiagnoses(page, others, true);
    page.beginBlock();
    printAdvice?.(page);

    const alsoNotes = [
      ...warnings,
      ...notes.filter((note) => !minorNotes.includes(note)),
      ...(ofInternalTopics && areInternalFailing ? [ofInternalTopics, ...blocked] : []),
      ...minorNotes.slice(0, noteCount),
    ];
    if (showsAlso) printAlso(page, rows, alsoNotes);
    if (isWhole && displaced && !explainsLeaders) {
      page.beginBlock();
      page.printPainted(displacedText(displaced), 'warning');
      printDisplacedLeaders(page, displaced, view.nowMs);
    }
    page.beginBlock();
    const hidden = minorNotes.length - noteCount + (showsAlso ? 0 : rows.length + alsoNotes.length);
    if (!isWhole)
      page.printPainted(hidden > 0 ? ['More notes ({0}) and details: {1}', hidden, more[1]] : more, 'faint');
  };
  print(printer, isWhole ? { ...usualDetail, noteCount: Infinity } : shortDetail(printer, print));
}

/** A large window gets the words that a pipe gets, and a low one fewer. */
function shortDetail(printer: ExplainPrinter, print: (page: ExplainPrinter, detail: Detail) => void): Detail {
  const ofPipe = printer.inPipe.fitting(usualDetail, cuts, print);
  const { answerRows } = printer;
  return answerRows ? printer.fitting(ofPipe, cutsOfWindow, print, answerRows) : ofPipe;
}

/** The sentences of the first diagnosis that the first line has not said. */
function openingOf(view: StoredCluster, diagnosis: Diagnosis, { says }: Headline): readonly Phrase[] {
  const { kind, subject, sentences } = diagnosis;
  if (kind === 'no-broker') return [];
  if (kind === 'no-controller' || kind === 'absent-node')
    return says === kind || says === 'coming-harm' ? [] : sentences;
  const partition = partitionOf(view, diagnosis);
  if (!partition || kind === 'waiting-move' || leadsInOldEpoch(view, partition)) return sentences;
  if (says !== usersEffects(view)(partition) && !(says === 'coming-harm' && kind === 'small-isr')) return sentences;
  return isInternalTopic(partition.topic) && isOutage(kind) ? [outageOf(partition.topic, subject)] : [];
}

function partitionOf(view: StoredCluster, { kind, subject }: Diagnosis): Partition | undefined {
  const name = kind !== 'group-offset' && kind !== 'deletion' && parsePartitionName(subject);
  return name ? findPartition(view, name) : undefined;
}

/** A wider row has more records than a reader can compare. */
const maxDrawingColumns = 80;

function drawingOf(printer: ExplainPrinter, view: StoredCluster, partition: Partition): readonly string[] {
  // Like `status`, the drawing names no records of Kafka's own topics.
  const options = { lostRecords: 'struck', showsRecords: !isInternalTopic(partition.topic) } as const;
  const { canvas } = printer;
  return partitionDrawing(view, partition, options, {
    ...canvas,
    columns: Math.min(canvas.columns!, maxDrawingColumns),
  });
}

interface OtherRow {
  readonly effect: TroubleEffect;
  readonly count: number;
  /** The partition that has the most to add. */
  readonly example: string;
}

/** A row for each effect in other partitions, unless the first line has counted them and they need the same fix. */
function otherRows(
  { partitions, headline }: Description,
  first: Diagnosis | undefined,
  diagnosed: readonly string[],
): readonly OtherRow[] {
  const alike = new Set(first?.troubles?.map(({ partition }) => partition));
  const rows: OtherRow[] = [];
  for (const { effect, partitions: members } of effectGroups(partitions)) {
    const names = partitionNames(members).filter((name) => !diagnosed.includes(name));
    const unlike = names.find((name) => !alike.has(name));
    if (names.length > 0 && (unlike || effect !== headline.says))
      rows.push({ effect, count: names.length, example: unlike ?? names[0]! });
  }
  return rows;
}

function printAlso(printer: ExplainPrinter, others: readonly OtherRow[], notes: readonly Phrase[]): void {
  if (others.length + notes.length > 0) printer.beginBlock(['Also']);
  const { paint, translate, columns = Infinity } = printer.canvas;
  const rows = others.map(({ effect, count, example }) => [
    count === 1 ? example : translate(countPhrase(count, 'partition')),
    paint[toneOf(effect)](translate(effectLabel(effect))),
    translate(explainCommand(example)),
  ]);
  const margin = ' '.repeat(blockIndent);
  const fits = alignedRows(rows).every((row) => displayWidth(margin + row) <= columns);
  for (const [index, row] of alignedRows(fits ? rows : rows.map((cells) => cells.slice(0, 2))).entries()) {
    printer.printWholeLine(margin + row);
    if (!fits) printer.printWholeLine(`${margin}  ${rows[index]![2]}`);
  }
  for (const note of notes) printer.printText(note, blockIndent);
}
