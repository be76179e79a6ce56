import { parsePartitionName } from '../../../base/protocol/topicPartition';
import { displayWidth } from '../../../base/text/columns';
import type { Sentence } from '../../../base/text/korean/sentences';
import { countPhrase, english, type Phrase } from '../../../base/text/phrase';
import { alignedRows } from '../../../base/text/table';
import type { Partition } from '../../../sim/model/cluster';
import { findPartition } from '../../../sim/model/findPartition';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import { explainCommand } from '../../common/command/hints/suggestedCommand';
import { partitionDrawing } from '../../common/command/printing/partitionDrawing';
import { type DisplacedLeaders, displacedText, printDisplacedLeaders } from './cluster/displacedLeaders';
import type { Diagnosis } from './diagnosis/diagnosis';
import { joinedDiagnoses, printDiagnoses, printDiagnosis, printHeadline } from './diagnosis/diagnosisPage';
import { pendingNotes } from './diagnosis/pendingNotes';
import { type Trouble, troubleRows } from './diagnosis/troubles';
import { startRiskNotes } from './partition/startRisks';
import type { ExplainPrinter } from './printer';
import { blockIndent } from './printer';

// The one layout of the answers about the cluster, a topic and a partition.

/** What fails, why, and what else the user should know. */
export interface Answer {
  /** The worst comes first. Only `--all` shows the others. */
  readonly diagnoses: readonly Diagnosis[];
  /** The first line if nothing fails. */
  readonly calm: Phrase;
  /** What follows that line: some facts, and the drawing of a partition. */
  readonly calmFacts?: readonly Phrase[];
  readonly calmPartition?: Partition | undefined;
  /** All troubles of the partitions that the user has asked about. */
  readonly troubles: readonly Trouble[];
  /** The partitions that the user has asked about. */
  readonly partitions: readonly Partition[];
  readonly notes: readonly Phrase[];
  /** Those of `notes` that tell of lost records. */
  readonly losses: readonly Phrase[];
  readonly displaced: DisplacedLeaders | undefined;
  /** The mistakes of a compose file. */
  readonly printAdvice?: ((printer: ExplainPrinter) => void) | undefined;
  /** The command with `--all`, and what it shows. */
  readonly more: readonly [sentence: Sentence, command: string];
}

interface Detail {
  readonly groupsRows: boolean;
  readonly showsDrawing: boolean;
  readonly noteCount: number;
  readonly showsLongFixes: boolean;
  readonly showsOtherPartitions: boolean;
}

const usualDetail: Detail = {
  groupsRows: false,
  showsDrawing: true,
  noteCount: 3,
  showsLongFixes: true,
  showsOtherPartitions: true,
};

/** What a full screen gives up, in this order. An obstacle or a loss always stays. */
const cuts: readonly Partial<Detail>[] = [
  { showsLongFixes: false },
  { noteCount: 1 },
  { groupsRows: true },
  { showsDrawing: false },
  { noteCount: 0 },
];

const cutsOfLowWindow: readonly Partial<Detail>[] = [...cuts, { showsOtherPartitions: false }];

/** @param isWhole the answer has all fixes and notes, and the caller adds the details below it */
export function printAnswer(printer: ExplainPrinter, view: StoredCluster, answer: Answer, isWhole: boolean): void {
  const [first, ...others] = joinedDiagnoses(answer.diagnoses);
  const drawn = first ? partitionOf(view, first) : answer.calmPartition;
  const drawing = drawn ? drawingOf(printer, view, drawn) : [];
  const warnings = startRiskNotes(view, answer.partitions, answer.diagnoses);
  const notes = [...warnings, ...answer.notes];
  // These stay on a full screen.
  const vitalNotes = [...warnings, ...answer.losses, ...pendingNotes(view, answer.diagnoses)];
  const print = (
    page: ExplainPrinter,
    { groupsRows, showsDrawing, noteCount, showsLongFixes, showsOtherPartitions }: Detail,
  ): void => {
    const { displaced, printAdvice, more } = answer;
    const startsWithLeaders = !first && !printAdvice && vitalNotes.length === 0 && displaced !== undefined;
    if (first) printHeadline(page, first);
    else if (startsWithLeaders) page.printPainted(displacedText(displaced), 'warning');
    else if (!printAdvice) page.printPainted(answer.calm, notes.length > 0 ? 'heading' : 'good');
    page.beginBlock();
    for (const fact of first || isWhole ? [] : (answer.calmFacts ?? [])) page.printText(fact, blockIndent);
    page.beginBlock();
    for (const row of showsDrawing ? drawing : []) page.printWholeLine(row);
    const insteadOfLongFix = showsLongFixes ? undefined : more[1];
    if (first) printDiagnosis(page, first, { isWhole, groupsRows, insteadOfLongFix });
    if (startsWithLeaders) printDisplacedLeaders(page, displaced, view.nowMs);
    if (isWhole) printDiagnoses(page, others, true);
    page.beginBlock();
    printAdvice?.(page);

    const vital = new Set(vitalNotes.map(english));
    const all = [...notes, ...(displaced && !startsWithLeaders && !isWhole ? [displacedText(displaced)] : [])];
    const minor = all.filter((note) => !vital.has(english(note)));
    const shown = [...all.filter((note) => !minor.includes(note)), ...minor.slice(0, noteCount)];
    const diagnosed = (isWhole ? answer.diagnoses : answer.diagnoses.slice(0, 1)).map(({ subject }) => subject);
    printAlso(
      page,
      answer.troubles.filter(({ partition }) => showsOtherPartitions && !diagnosed.includes(partition)),
      first,
      shown,
    );
    if (isWhole && displaced && !startsWithLeaders) {
      page.beginBlock();
      page.printPainted(displacedText(displaced), 'warning');
      printDisplacedLeaders(page, displaced, view.nowMs);
    }
    page.beginBlock();
    const hidden = all.length - shown.length;
    if (!isWhole)
      page.printPainted(hidden > 0 ? ['More notes ({0}) and details: {1}', hidden, more[1]] : more, 'faint');
  };
  print(
    printer,
    isWhole
      ? { ...usualDetail, noteCount: Infinity }
      : printer.fitting(usualDetail, printer.isLow ? cutsOfLowWindow : cuts, print),
  );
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

/** A row for each kind of trouble in other partitions, and then the notes. */
function printAlso(
  printer: ExplainPrinter,
  troubles: readonly Trouble[],
  first: Diagnosis | undefined,
  notes: readonly Phrase[],
): void {
  if (troubles.length + notes.length > 0) printer.beginBlock(['Also']);
  const { paint, translate, columns = Infinity } = printer.canvas;
  const alike = new Set(first?.troubles?.map(({ partition }) => partition));
  const rows = troubleRows(troubles).map(({ label, isOutage, names }) => [
    translate(countPhrase(names.length, 'partition')),
    paint[isOutage ? 'bad' : 'warning'](translate(label)),
    // A partition with other obstacles has more to tell.
    explainCommand(names.find((name) => !alike.has(name)) ?? names[0]!),
  ]);
  const margin = ' '.repeat(blockIndent);
  const fits = alignedRows(rows).every((row) => displayWidth(margin + row) <= columns);
  for (const [index, row] of alignedRows(fits ? rows : rows.map((cells) => cells.slice(0, 2))).entries()) {
    printer.printWholeLine(margin + row);
    if (!fits) printer.printWholeLine(`${margin}  ${rows[index]![2]}`);
  }
  for (const note of notes) printer.printText(note, blockIndent);
}
