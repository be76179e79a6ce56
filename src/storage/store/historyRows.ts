import { sameItems } from '../../base/lists';
import type { ReplicaLog } from '../../sim/model/log';
import type { ClusterRecord } from '../../sim/model/records';

// Each batch adds its command and the logs of its replicas to the history. These two have a short form, because they
// would be half of the file after a load.

type ShortLog = readonly [
  broker: number,
  startOffset: number,
  endOffset: number,
  highWatermark: number,
  fetchedOffset: number,
  firstSegment: number,
  ...lineage: (readonly [epoch: number, startOffset: number])[],
];

/** A link has a digest of the long form's text, so only a log with this order of fields can be shortened. */
const logFields = 'broker startOffset endOffset highWatermark fetchedOffset lineage firstSegment cleaned'.split(' ');
const epochFields = ['epoch', 'startOffset'];

function shortLog(log: ReplicaLog): ShortLog | ReplicaLog {
  const { broker, startOffset, endOffset, highWatermark, fetchedOffset, firstSegment, lineage, cleaned } = log;
  const isUsual =
    sameItems(Object.keys(log), logFields) && lineage.every((each) => sameItems(Object.keys(each), epochFields));
  if (cleaned !== null || !isUsual) return log;
  const epochs = lineage.map((each) => [each.epoch, each.startOffset] as const);
  return [broker, startOffset, endOffset, highWatermark, fetchedOffset, firstSegment, ...epochs];
}

function longLog(log: ShortLog | ReplicaLog): ReplicaLog {
  if ('broker' in log) return log;
  const [broker, startOffset, endOffset, highWatermark, fetchedOffset, firstSegment, ...epochs] = log;
  const lineage = epochs.map(([epoch, start]) => ({ epoch, startOffset: start }));
  return { broker, startOffset, endOffset, highWatermark, fetchedOffset, lineage, firstSegment, cleaned: null };
}

/** The value for the column `record.data`. */
export function recordData(record: ClusterRecord): string {
  return JSON.stringify(record.type === 'ReplicaLogsRecord' ? { ...record, logs: record.logs.map(shortLog) } : record);
}

/** @param parsed the JSON of the column `record.data` */
export function wholeRecord(parsed: ClusterRecord): ClusterRecord {
  return parsed.type === 'ReplicaLogsRecord' ? { ...parsed, logs: parsed.logs.map(longLog) } : parsed;
}

/** The value for the column `cause.data` of a command that an earlier row has already. */
export const sameCommandAs = (causeId: number): string => `{"kind":"command","as":${causeId}}`;

/** SQL for the whole JSON of the cause `c`. */
export const causeDataSql = "coalesce((SELECT data FROM cause WHERE id = c.data ->> 'as'), c.data)";
