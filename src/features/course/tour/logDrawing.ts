import { toText } from '../../../base/bytes';
import { cutLine, displayWidth, padEnd } from '../../../base/text/columns';
import type { Paint } from '../../../base/text/paint';
import { countPhrase, type Phrase } from '../../../base/text/phrase';
import { escapeControls } from '../../../base/text/visible';
import type { Partition, Topic } from '../../../sim/model/cluster';
import type { RecordWithFate } from '../../../sim/model/ledger';
import type { ReplicaLog } from '../../../sim/model/log';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { Canvas } from '../../common/command/printing/canvas';

/** No row has room for more records, so the others are not read. */
const maxRecords = 16;
const maxValueColumns = 14;
const indent = '    ';

export interface DrawnPartition {
  readonly topic: Topic;
  readonly partition: Partition;
  /** Lost records are struck out, and get a row of their own. */
  readonly showsLoss: boolean;
}

/**
 * One row for each replica of a partition: its broker, its role, and the records on its disk. If they do not fit, the
 * oldest ones appear as a range of offsets.
 */
export function logDrawing(view: StoredCluster, drawn: DrawnPartition, canvas: Canvas): readonly string[] {
  const { topic, partition, showsLoss } = drawn;
  const { paint, translate, columns = Number.POSITIVE_INFINITY } = canvas;
  const { replicas } = partition;
  const logs = view.replicaLogs(partition);
  const end = Math.max(0, ...replicas.map((id) => logs.get(id)?.endOffset ?? 0));
  // After a truncation, lost records lie beyond the end of every log.
  const range = { partition: partition.partition, from: Math.max(0, end - maxRecords), to: end + maxRecords };
  const records = [...view.ledger.fates(topic, range)];
  const heads = replicas.map((id) => translate(['broker {0} ({1})', id, roleOf(view, partition, id)]));
  const headWidth = Math.max(...heads.map(displayWidth));
  const row = (head: string, cells: readonly string[]) => `${indent}${padEnd(head, headWidth)}  ${cells.join(' ')}`;
  const fits = (line: string) => displayWidth(line) <= columns;

  const rowsFrom = (offset: number) => {
    const older = replicas.map((id) => olderRecords(logs.get(id), offset, translate));
    const olderWidth = Math.max(...older.map(displayWidth));
    return replicas.map((id, index) => {
      const held = records.filter(({ heldBy, record }) => heldBy.includes(id) && record.offset >= offset);
      const cells = held.map((each) => cellOf(each, paint, showsLoss));
      return row(heads[index]!, olderWidth > 0 ? [paint.faint(padEnd(older[index]!, olderWidth)), ...cells] : cells);
    });
  };
  let firstOffset = range.from;
  while (firstOffset < end && !rowsFrom(firstOffset).every(fits)) firstOffset++;
  const rows = rowsFrom(firstOffset);

  const lostCount = showsLoss ? lostCountOf(view, drawn) : 0;
  if (lostCount > 0) {
    const cells = records.filter(({ fate }) => fate === 'lost').map((each) => cellOf(each, paint, showsLoss));
    const total = translate(['({0} in all)', countPhrase(lostCount, 'record')]);
    const lostRow = () => row(translate(['lost']), cells.length < lostCount ? [...cells, total] : cells);
    while (cells.length > 0 && !fits(lostRow())) cells.pop();
    rows.push(lostRow());
  }
  return rows.map((line) => cutLine(line, columns));
}

function roleOf(view: StoredCluster, { leader, isr }: Partition, id: number): Phrase {
  // With ZooKeeper, a list of replicas can contain a broker that never existed.
  const process = view.node(id)?.process;
  if (process !== 'running') return [process === 'paused' ? 'paused' : 'down'];
  if (id === leader) return ['the leader'];
  return [isr.includes(id) ? 'follower' : 'not in sync'];
}

function cellOf({ record, heldBy, fate }: RecordWithFate, paint: Paint, showsLoss: boolean): string {
  // A value may have a megabyte. A character has at most four bytes.
  const value = record.value ? toText(record.value.subarray(0, 4 * (maxValueColumns + 1))) : 'null';
  const cell = `[${cutLine(escapeControls(value), maxValueColumns)}]`;
  if (showsLoss && fate === 'lost') return paint.bad(paint.struck(cell));
  return (heldBy.length > 1 ? paint.good : paint.warning)(cell);
}

/** Stands for the part of a log before `offset`. Empty if there is none. */
function olderRecords(log: ReplicaLog | undefined, offset: number, translate: Canvas['translate']): string {
  const last = Math.min(log?.endOffset ?? 0, offset) - 1;
  return log && last >= log.startOffset ? translate(['(offsets {0}-{1})', log.startOffset, last]) : '';
}

function lostCountOf(view: StoredCluster, { topic, partition }: DrawnPartition): number {
  return view.ledger.lostCounts((name) => name === topic.name).get(`${topic.key}-${partition.partition}`) ?? 0;
}
