import { countWork } from '../../host/process/workCount';
import type { Cause, DueCause } from '../../sim/model/causes';
import type { Chapter, HistoryEntry, HistoryFilter } from '../../sim/model/history';
import type { ClusterRecord, RecordCause } from '../../sim/model/records';
import { AbsentBrokers } from './absentBrokers';
import type { Statements } from './connection';
import { causeDataSql, wholeRecord } from './historyRows';
import { reasonRestorer } from './sharedReasons';

/** A page of the history, with one list for each column. */
type HistoryPage = readonly [offsets: number[], timesMs: number[], causeIds: number[], records: ClusterRecord[]];

const pageSize = 250;

/** The records that matter to a topic without naming it. */
export const typesOfAllTopics: readonly ClusterRecord['type'][] = ['LogDirsLostRecord', ...AbsentBrokers.recordTypes];

/** The records of the history, or of a part of it, oldest first. Reads them in pages. */
export function* history(file: Statements, filter: HistoryFilter = {}): Iterable<HistoryEntry> {
  const { firstOffset = 0, lastOffset = Number.MAX_SAFE_INTEGER, partition, topicId, type } = filter;
  // To filter by partition or topic, the query searches the record's JSON text (`data`). It also keeps the record types
  // that may affect the partition or topic without naming it.
  const conditions = [
    'offset BETWEEN $from AND $to',
    ...(partition !== undefined
      ? ["(type IN ('TopicRecord', 'RemoveTopicRecord', 'ClearElrRecord') OR instr(data, $partition))"]
      : []),
    ...(topicId !== undefined ? [`(type IN ('${typesOfAllTopics.join("','")}') OR instr(data, $topicId))`] : []),
    ...(type !== undefined ? ['type = $type'] : []),
  ];
  // SQLite joins all rows of a page into one JSON text. Parsing that is much faster than reading each row separately.
  const pageQuery = file
    .sql(`SELECT '[[' || concat_ws('],[', group_concat(offset), group_concat(time_ms), group_concat(cause),
      group_concat(data)) || ']]'
      FROM (SELECT * FROM record WHERE ${conditions.join(' AND ')} ORDER BY offset LIMIT ${pageSize})`)
    .pluck();
  const parameters = {
    to: lastOffset,
    ...(partition !== undefined && { partition: `"partitionId":${partition},` }),
    ...(topicId !== undefined && { topicId }),
    ...(type !== undefined && { type }),
  };
  const withReasons = reasonRestorer(file);
  let cause: RecordCause | undefined;
  for (let from = firstOffset; ; ) {
    const page = pageQuery.get({ from, ...parameters }) as string;
    const [offsets, timesMs, causeIds, records] = JSON.parse(page) as HistoryPage;
    for (let at = 0; at < offsets.length; at++) {
      countWork();
      if (!cause || cause.id !== causeIds[at]) cause = causeOf(file, causeIds[at]!);
      yield { offset: offsets[at]!, timeMs: timesMs[at]!, record: withReasons(wholeRecord(records[at]!)), cause };
    }
    if (offsets.length < pageSize) return;
    from = offsets.at(-1)! + 1;
  }
}

/** One record, without its cause. */
export function recordAt(file: Statements, offset: number): ClusterRecord | undefined {
  const data = file.sql('SELECT data FROM record WHERE offset = ?').pluck().get(offset) as string | undefined;
  return data === undefined ? undefined : reasonRestorer(file)(wholeRecord(JSON.parse(data) as ClusterRecord));
}

const causeQuery = `SELECT ${causeDataSql} FROM cause c WHERE id = ?`;

function causeOf(file: Statements, id: number): RecordCause {
  return causeOfText(id, file.sql(causeQuery).pluck().get(id) as string);
}

/** Parses a row of the table `cause`. A cause is the command or timer that wrote a record. */
export function causeOfText(id: number, data: string): RecordCause {
  return { ...(JSON.parse(data) as Cause), id };
}

/**
 * The ids of the rows in table `cause` that describe an expired timer of certain kinds. LoggedRecord.cause is such an
 * id.
 * @param timerKinds the kinds of timers, such as 'session-expired'
 */
export function causesOfTimers(statements: Statements, timerKinds: readonly DueCause['rule'][]): ReadonlySet<number> {
  const ids = statements
    .sql("SELECT id FROM cause WHERE json_extract(data, '$.rule') IN (SELECT value FROM json_each(?))")
    .pluck()
    .all(JSON.stringify(timerKinds)) as number[];
  return new Set(ids);
}

/** A cause (`data`, as JSON), with the offsets of its first and last record. */
interface CauseRow {
  readonly first: number;
  readonly last: number;
  readonly data: string;
}

/**
 * The chapters in which a user browses a cluster's history, oldest first. A chapter starts with a command, or with a
 * timer that caused an event. Consecutive equal causes, such as the requests of one command, form one chapter.
 */
export function chapters(file: Statements): readonly Chapter[] {
  const rows = file
    .sql(
      `SELECT min(r.offset) AS first, max(r.offset) AS last, ${causeDataSql} AS data
       FROM record r JOIN cause c ON c.id = r.cause
       WHERE c.data ->> 'kind' = 'command' OR c.id IN (SELECT cause FROM event) GROUP BY r.cause ORDER BY first`,
    )
    .all() as CauseRow[];
  const endOffset = lastOffset(file) + 1;
  const starts = rows.filter(({ data }, index) => data !== rows[index - 1]?.data);
  // A chapter ends just before the next one starts.
  return starts.map((_, index) => ({ lastOffset: (starts[index + 1]?.first ?? endOffset) - 1 }));
}

/** The offset of the last record in the history; -1 if there is none. */
export function lastOffset(file: Statements): number {
  const read = () => file.sql('SELECT coalesce(max(offset), -1) FROM record').pluck().get() as number;
  return file.cached('record', 'last offset', read);
}

/** The offset of the last record before a cluster time (ms); -1 if there is none. It reads only the later records. */
export function lastOffsetBefore(file: Statements, timeMs: number): number {
  const row = file.sql('SELECT offset FROM record WHERE time_ms < ? ORDER BY offset DESC LIMIT 1');
  return (row.pluck().get(timeMs) as number | undefined) ?? -1;
}

/** Reading all causes would slow down a long history. */
const markedCauses = 20;

/** With the same seed, different commands often end with the same record. So the mark has the latest causes too. */
export function historyMark(statements: Statements, offset: number): string {
  const query = `SELECT time_ms, cause, data, (
      SELECT group_concat(data) FROM (SELECT data FROM cause WHERE id <= record.cause ORDER BY id DESC LIMIT ?)
    ) FROM record WHERE offset = ?`;
  return JSON.stringify(statements.sql(query).raw().get(markedCauses, offset)) ?? '';
}
