import { partitionText } from '../../../base/protocol/topicPartition';
import { type Phrase, phraseKey } from '../../../base/text/phrase';
import { reasonsAbout } from '../../../sim/model/reasons';
import { type ReasonRank, reasonSentences } from '../../../sim/story/reasonText';
import type { Drawing } from './drawings';
import type { Finding } from './finding';
import { findingLines, indentedRows, type ReportCanvas, reportSize } from './reportCanvas';

// The rows that the findings of a report leave free go to its details: the reasons and the drawings.

const maxRowsOfReason = 2;

export interface ReportParts {
  /** What has changed. */
  readonly changes: readonly Finding[];
  /** The name of one of many changed partitions. It follows `changes` if it has a reason. */
  readonly example: Finding | undefined;
  /** What will happen, and what remains. */
  readonly later: readonly Finding[];
  /** Those of `later` that give way to a drawing, which says the same. */
  readonly reminders: readonly Finding[];
  /** The last line, if there is room. */
  readonly pointer: Finding | undefined;
  /** The most important one first. */
  readonly drawings: readonly Drawing[];
}

/** The rule that has decided a partition's change comes first, then the drawings, and then all other reasons. */
export function linesWithDetails(parts: ReportParts, canvas: ReportCanvas): readonly string[] {
  const { example, reminders, pointer } = parts;
  const [changes, drawn] = [[...parts.changes], [...parts.drawings]];
  let later = parts.later;
  const reasons = new ReasonRows(canvas);
  const linesOf = (shown: readonly Drawing[], last: readonly Finding[], onCanvas = canvas): readonly string[] => [
    ...withDetailsBelow(changes, shown, reasons, onCanvas),
    ...last.flatMap((finding) => findingLines(finding, onCanvas)),
  ];
  // A narrow window gets more rows, and not fewer facts.
  const rowsLeftBy = (shown: readonly Drawing[]): number =>
    canvas.rows - linesOf(shown, later, { ...canvas, columns: reportSize.columns }).length;
  const fits = (last: readonly Finding[]): boolean => linesOf(drawn, last).length <= canvas.rows;

  // The example's name needs a row too.
  if (example && reasonSentences(example.reasons ?? [], 'rule').length > 0 && rowsLeftBy([]) > 1) changes.push(example);
  const ofPartitions = changes.filter(({ partition }) => partition);
  const byImportance = [...new Set([...ofPartitions, ...changes])];
  const isOfController = (finding: Finding) => reasonsAbout(finding.reasons ?? [], 'controller').length > 0;
  for (const finding of byImportance) if (!isOfController(finding)) reasons.add(finding, 'rule', rowsLeftBy([]));

  const withoutReminders = later.filter((finding) => !reminders.includes(finding));
  while (drawn.length > 0 && !fits(withoutReminders)) drawn.pop();
  if (!fits(later) && drawn.length > 0) later = withoutReminders;
  if (pointer && linesOf(drawn, later).length < canvas.rows) later = [...later, pointer];

  for (const finding of byImportance) if (finding !== example) reasons.add(finding, 'plain', rowsLeftBy(drawn));
  return linesOf(drawn, later);
}

/** The sentences of reasons that a report shows, each below its finding. */
class ReasonRows {
  private readonly shown = new Map<Finding, readonly Phrase[]>();
  /** Of findings with the same reason, only the first shows it. */
  private readonly owners = new Map<string, Finding>();

  constructor(private readonly canvas: ReportCanvas) {}

  /** Shows as many sentences up to this rank as the rows of the finding and the free ones hold. */
  add(finding: Finding, lastRank: ReasonRank, freeRows: number): void {
    const { reasons = [] } = finding;
    const key = reasonSentences(reasons).map(phraseKey).join();
    if ((this.owners.get(key) ?? finding) !== finding) return;
    const maxRows = Math.min(maxRowsOfReason, this.below(finding, reportSize.columns).length + Math.max(0, freeRows));
    const sentences = [...reasonSentences(reasons, lastRank)];
    while (this.rowsOf(sentences, reportSize.columns).length > maxRows) sentences.pop();
    if (sentences.length === 0) return;
    this.owners.set(key, finding);
    this.shown.set(finding, sentences);
  }

  below(finding: Finding, columns: number): readonly string[] {
    return this.rowsOf(this.shown.get(finding) ?? [], columns);
  }

  private rowsOf(sentences: readonly Phrase[], columns: number): readonly string[] {
    return sentences.length === 0 ? [] : indentedRows(sentences.map(this.canvas.translate).join(' '), columns);
  }
}

/** Each drawing follows the last sentence about its partition. Without one, it follows the partition's name. */
function* withDetailsBelow(
  findings: readonly Finding[],
  drawn: readonly Drawing[],
  reasons: ReasonRows,
  canvas: ReportCanvas,
): Iterable<string> {
  const sentenceOf = ({ name }: Drawing) =>
    findings.findLast(({ partition }) => partition && partitionText(partition) === name);
  for (const finding of findings) {
    yield* findingLines(finding, canvas);
    yield* reasons.below(finding, canvas.columns);
    yield* drawn.find((each) => sentenceOf(each) === finding)?.rows ?? [];
  }
  for (const { name, rows } of drawn.filter((each) => !sentenceOf(each)))
    yield* [...findingLines({ text: `${name}:`, beginsWithName: true }, canvas), ...rows];
}
