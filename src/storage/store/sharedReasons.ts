import type { Reason, WithReasons } from '../../sim/model/reasons';
import type { ClusterRecord } from '../../sim/model/records';
import type { Statements } from './connection';
import { recordData } from './historyRows';

// A failover gives thousands of records the same few reasons. So of the records of one cause, only the first stores
// them. The others have its offset in the field `why`.

interface SharingRecord extends WithReasons {
  readonly why?: number;
}

/** Reasons with offsets of logs differ in each partition, and must not make the search long. */
const maxListsPerKey = 8;

/** Writes the records of one cause as values for the column `record.data`. */
export class ReasonSharer {
  /** The stored lists of reasons, by the replicas of their election, or else by their first kind. */
  private readonly stored = new Map<string, { readonly reasons: readonly Reason[]; readonly offset: number }[]>();

  dataOf(record: ClusterRecord, offset: number): string {
    const { reasons } = record as WithReasons;
    const first = reasons?.[0];
    if (!first) return recordData(record);
    const key = 'replicas' in first ? first.replicas.join() : first.kind;
    const lists = this.stored.get(key) ?? [];
    const equal = lists.find((each) => isEqual(each.reasons, reasons));
    if (equal) return `${dataWithoutReasons(record).slice(0, -1)},"why":${equal.offset}}`;
    this.stored.set(key, [{ reasons, offset }, ...lists].slice(0, maxListsPerKey));
    return recordData(record);
  }

  clear(): void {
    this.stored.clear();
  }
}

/** Compares plain data. Comparing its JSON would slow a large election down by a fifth. */
function isEqual(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || !one || !other) return false;
  if (Array.isArray(one)) {
    return Array.isArray(other) && one.length === other.length && one.every((each, at) => isEqual(each, other[at]));
  }
  const [fields, otherFields] = [one as Record<string, unknown>, other as Record<string, unknown>];
  for (const name in fields) if (!isEqual(fields[name], otherFields[name])) return false;
  for (const name in otherFields) if (!(name in fields)) return false;
  return true;
}

/** The record lacks its reasons only during this call. A copy without them would slow a failover down by a tenth. */
export function dataWithoutReasons(record: ClusterRecord): string {
  const changeable = record as { reasons?: readonly Reason[] | undefined };
  const { reasons } = changeable;
  if (!reasons) return recordData(record);
  changeable.reasons = undefined;
  const data = recordData(record);
  changeable.reasons = reasons;
  return data;
}

/** Returns a function that gives a parsed record its reasons back. It changes that record. */
export function reasonRestorer(file: Statements): (record: ClusterRecord) => ClusterRecord {
  const known = new Map<number, readonly Reason[]>();
  return (record) => {
    const { why } = record as SharingRecord;
    if (why === undefined) return record;
    if (!known.has(why)) {
      const json = file.sql("SELECT data -> 'reasons' FROM record WHERE offset = ?").pluck().get(why);
      known.set(why, JSON.parse((json as string | null | undefined) ?? '[]') as readonly Reason[]);
    }
    return Object.assign(record, { why: undefined, reasons: known.get(why) });
  };
}
