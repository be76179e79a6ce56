import type { FateRun, LedgerBatch } from '../../../../sim/model/ledger';

/** A set of records. It stores ranges, because a load can put a million records at risk. */
export class RecordSet {
  /** By the batch's offset in the history. `to` is not included. */
  private readonly ranges = new Map<number, { readonly from: number; readonly to: number }[]>();

  add({ batch, firstOffset, count }: FateRun): void {
    this.addRange(batch.record, firstOffset, firstOffset + count);
  }

  get size(): number {
    return [...this.ranges.values()].flat().reduce((sum, { from, to }) => sum + to - from, 0);
  }

  /** How many records of this run it has. */
  countOf({ batch, firstOffset, count }: FateRun): number {
    let sum = 0;
    for (const { from, to } of this.ranges.get(batch.record) ?? [])
      sum += Math.max(0, Math.min(to, firstOffset + count) - Math.max(from, firstOffset));
    return sum;
  }

  has(batch: LedgerBatch, offset: number): boolean {
    return (this.ranges.get(batch.record) ?? []).some(({ from, to }) => from <= offset && offset < to);
  }

  intersection(other: RecordSet): RecordSet {
    const common = new RecordSet();
    for (const [batch, ranges] of this.ranges) {
      for (const own of ranges) {
        for (const { from, to } of other.ranges.get(batch) ?? [])
          common.addRange(batch, Math.max(from, own.from), Math.min(to, own.to));
      }
    }
    return common;
  }

  private addRange(batch: number, from: number, to: number): void {
    if (from < to) this.ranges.set(batch, [...(this.ranges.get(batch) ?? []), { from, to }]);
  }
}
