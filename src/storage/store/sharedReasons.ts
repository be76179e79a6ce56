import type { Reason, WithReasons } from '../../sim/model/reasons';
import type { ClusterRecord } from '../../sim/model/records';
import type { Statements } from './connection';

// A failover gives thousands of records the same few reasons. So of the records of one cause, only the first stores
// them. The others have its offset in the field `why`.

interface SharingRecord extends WithReasons {
  readonly why?: number;
}

/** Shortens the records of one cause. */
export class ReasonSharer {
  /** The offset of the first record with these reasons, by their JSON. */
  private readonly offsets = new Map<string, number>();
  /** Most records have the same list as the one before, which then needs no JSON. */
  private last: { readonly reasons: readonly Reason[]; readonly offset: number } | undefined;

  /** The record for the row at this offset. */
  shortened(record: ClusterRecord, offset: number): ClusterRecord {
    const { reasons } = record as WithReasons;
    if (!reasons) return record;
    if (reasons !== this.last?.reasons) {
      const key = JSON.stringify(reasons);
      if (!this.offsets.has(key)) this.offsets.set(key, offset);
      this.last = { reasons, offset: this.offsets.get(key)! };
    }
    return this.last.offset === offset ? record : withSharedReasons(record, this.last.offset);
  }

  clear(): void {
    this.offsets.clear();
    this.last = undefined;
  }
}

function withSharedReasons(record: ClusterRecord, why: number | undefined): ClusterRecord {
  const shortened: Record<string, unknown> = { ...record };
  // JSON leaves out such a field, and `delete` would make the object slow.
  shortened.reasons = undefined;
  shortened.why = why;
  return shortened as unknown as ClusterRecord;
}

export function withoutReasons(record: ClusterRecord): ClusterRecord {
  return 'reasons' in record ? withSharedReasons(record, undefined) : record;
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
