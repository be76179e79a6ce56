import { cutLine, displayWidth, padEnd } from '../../../../base/text/columns';
import type { Paint } from '../../../../base/text/paint';
import { countPhrase } from '../../../../base/text/phrase';
import { escapeControls } from '../../../../base/text/visible';
import { isFetching } from '../../../../sim/log/replication';
import type { Partition } from '../../../../sim/model/cluster';
import type { RecordWithFate } from '../../../../sim/model/ledger';
import { isOpenToClients } from '../../../../sim/model/linkedNodes';
import { emptyLog, type ReplicaLog } from '../../../../sim/model/log';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { hangingFollowers } from '../../obstacles/blockedWrites';
import { replicaState } from '../cluster/replicaState';
import type { Canvas } from './canvas';
import { recordText } from './recordText';

/** No row has room for more records, so the others are not read. */
const maxRecords = 16;
const maxValueColumns = 14;
/** A wider state would leave the records no room. */
const maxStateColumns = 40;
const indent = '    ';
const highWatermarkSign = '|';

export interface DrawingOptions {
  /** How lost records appear: like all others, struck out, or struck out and also in a row of their own. */
  readonly lostRecords: 'plain' | 'struck' | 'listed';
  /** The default is true. Without them, a row has only the role of its replica. */
  readonly showsRecords?: boolean;
  /** Adds a first row with the offsets. */
  readonly showsOffsets?: boolean;
}

interface Replica {
  readonly head: string;
  readonly log: ReplicaLog;
  /** The drawn records, by offset. */
  readonly cells: ReadonlyMap<number, string>;
}

/**
 * The one drawing of a partition, for the tour, the labs, `explain`, the report of a change and `replication show`.
 * Each replica has a row with its role and the records on its disk. Records with the same offset stand below each
 * other. If they do not fit, the oldest ones appear as a range of offsets.
 *
 *     broker 1  leader   [paid] | [shipped]
 *     broker 2  in sync  [paid] |
 *     broker 3  stopped  [paid] |
 */
export function partitionDrawing(
  view: StoredCluster,
  partition: Partition,
  options: DrawingOptions,
  canvas: Canvas,
): readonly string[] {
  const { paint, translate, columns = Number.POSITIVE_INFINITY } = canvas;
  const logs = options.showsRecords === false ? new Map<number, ReplicaLog>() : view.replicaLogs(partition);
  const endOffset = Math.max(0, ...partition.replicas.map((id) => logs.get(id)?.endOffset ?? 0));
  // After a truncation, lost records lie beyond the end of every log.
  const range = { partition: partition.partition, from: endOffset - maxRecords, to: endOffset + maxRecords };
  const records = options.showsRecords === false ? [] : [...view.ledger.fates(view.topic(partition.topic)!, range)];
  const drawCell = (record: RecordWithFate) => cellOf(record, paint, options);

  const names = partition.replicas.map((id) => translate(['broker {0}', id]));
  const nameWidth = Math.max(...names.map(displayWidth));
  const replicas = partition.replicas.map((id, index): Replica => {
    const held = records.filter(({ heldBy }) => heldBy.includes(id));
    return {
      head: `${padEnd(names[index]!, nameWidth)}  ${paintedRole(view, partition, id, canvas)}`,
      log: logs.get(id) ?? emptyLog(id),
      cells: new Map(held.map((each) => [each.record.offset, drawCell(each)])),
    };
  });
  const headWidth = Math.max(...replicas.map(({ head }) => displayWidth(head)));
  const row = (head: string, text: string) => `${indent}${padEnd(head, headWidth)}  ${text}`.trimEnd();
  const fits = (line: string) => displayWidth(line) <= columns;

  const offsets = [...new Set(replicas.flatMap(({ cells }) => [...cells.keys()]))].sort((one, other) => one - other);
  const rowsOf = (shown: readonly number[]): string[] => {
    const [ruler = '', ...texts] = logTexts(replicas, [...shown, endOffset], options, canvas);
    const rulerRows = options.showsOffsets && shown.length > 0 ? [paint.faint(row(translate(['offset']), ruler))] : [];
    return [...rulerRows, ...replicas.map(({ head }, index) => row(head, texts[index]!))];
  };
  while (offsets.length > 0 && !rowsOf(offsets).every(fits)) offsets.shift();
  const rows = rowsOf(offsets);

  const lostCount = options.lostRecords === 'listed' ? lostCountOf(view, partition) : 0;
  if (lostCount > 0) {
    const cells = records.filter(({ fate }) => fate === 'lost').map(drawCell);
    const total = translate(['({0} in all)', countPhrase(lostCount, 'record')]);
    const lostRow = () => row(translate(['lost']), (cells.length < lostCount ? [...cells, total] : cells).join(' '));
    while (cells.length > 0 && !fits(lostRow())) cells.pop();
    rows.push(lostRow());
  }
  if (marksHighWatermark(replicas) && offsets.length > 0)
    rows.push(indent + paint.faint(translate(['| is the high watermark. Consumers read only up to it.'])));
  return rows.map((line) => cutLine(line, columns));
}

/** A replica in sync is green, one at risk is yellow, and one that fails is red. The leader is bold. */
function paintedRole(view: StoredCluster, partition: Partition, id: number, { paint, translate }: Canvas): string {
  const isLeader = id === partition.leader;
  const runs = isFetching(view, id) && !view.isOffline(partition, id);
  const isCutOff = runs && isLeader && !isOpenToClients(view, id);
  const whole = translate(replicaState(view, partition, id, /* namesPeers */ true));
  const text = displayWidth(whole) <= maxStateColumns ? whole : translate(replicaState(view, partition, id, false));
  const works = runs && !isCutOff;
  const keepsUp = isLeader || (partition.isr.includes(id) && !hangingFollowers(view, partition).includes(id));
  const colour = keepsUp ? paint.good : paint.warning;
  const painted = (works ? colour : paint.bad)(text);
  return isLeader ? paint.heading(painted) : painted;
}

/** The sign is noise while every record is below the high watermark. */
function marksHighWatermark(replicas: readonly Replica[]): boolean {
  return replicas.some(({ log }) => log.highWatermark < log.endOffset);
}

/**
 * The offsets as a text, and then the log of each replica.
 * @param offsets those of the drawn records, and the end of the longest log
 */
function logTexts(
  replicas: readonly Replica[],
  offsets: readonly number[],
  { showsOffsets }: DrawingOptions,
  { paint, translate }: Canvas,
): readonly string[] {
  const [firstOffset = 0] = offsets;
  const olderRange = ({ startOffset, endOffset }: ReplicaLog): string => {
    const last = Math.min(endOffset, firstOffset) - 1;
    return last < startOffset ? '' : paint.faint(translate(['(offsets {0}-{1})', startOffset, last]));
  };
  const hasSigns = marksHighWatermark(replicas);
  /** A high watermark before the first drawn record has no place. One at a gap stands before the next record. */
  const hasSignBefore = ({ highWatermark }: ReplicaLog, offset: number): boolean =>
    hasSigns && highWatermark >= firstOffset && offsets.find((each) => each >= highWatermark) === offset;
  const textColumns = [['', ...replicas.map(({ log }) => olderRange(log))]];
  for (const offset of offsets) {
    textColumns.push(['', ...replicas.map(({ log }) => (hasSignBefore(log, offset) ? highWatermarkSign : ''))]);
    const title = showsOffsets && offset !== offsets.at(-1) ? String(offset) : '';
    textColumns.push([title, ...replicas.map(({ cells }) => cells.get(offset) ?? '')]);
  }
  const padded = textColumns
    .filter((cells) => cells.some((cell) => cell !== ''))
    .map((cells) => cells.map((cell) => padEnd(cell, Math.max(...cells.map(displayWidth)))));
  return Array.from({ length: replicas.length + 1 }, (_, index) => padded.map((cells) => cells[index]).join(' '));
}

function cellOf(each: RecordWithFate, paint: Paint, { lostRecords }: DrawingOptions): string {
  const cell = `[${shortValue(each)}]`;
  if (lostRecords !== 'plain' && each.fate === 'lost') return paint.bad(paint.struck(cell));
  return (each.heldBy.length > 1 ? paint.good : paint.warning)(cell);
}

/** A value that is no text appears as its size. */
function shortValue({ partition, record }: RecordWithFate): string {
  const { value } = recordText(partition.topic, record);
  // A value may have a megabyte.
  const text = cutLine(escapeControls((value ?? 'null').slice(0, 4 * maxValueColumns)), maxValueColumns);
  return text.includes('\ufffd') ? `${record.value?.length ?? 0} B` : text;
}

function lostCountOf(view: StoredCluster, { topic, topicKey, partition }: Partition): number {
  return view.ledger.lostCounts((name) => name === topic).get(`${topicKey}-${partition}`) ?? 0;
}
