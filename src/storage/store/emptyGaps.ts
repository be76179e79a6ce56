import type { ClusterRecord } from '../../sim/model/records';

export interface EpochOffset {
  readonly epoch: number;
  readonly offset: number;
}

/** Records that a log lacks, in the order of epochs and offsets. `to` is exclusive. */
export interface Gap {
  readonly from: EpochOffset;
  readonly to: EpochOffset;
}

const isSame = (one: EpochOffset, other: EpochOffset): boolean =>
  one.epoch === other.epoch && one.offset === other.offset;

/**
 * The gaps in the logs of a topic that have no acknowledged batch. A log has a gap for each leader epoch, so a replay
 * would take quadratic time if it searched all of them at each moment.
 */
export class EmptyGaps {
  /** By partition, and by the epoch in which the gap ends. */
  private readonly gaps = new Map<number, Map<number, Gap>>();

  has(partition: number, { from, to }: Gap): boolean {
    const known = this.gaps.get(partition)?.get(to.epoch);
    return known !== undefined && isSame(known.from, from) && isSame(known.to, to);
  }

  add(partition: number, gap: Gap): void {
    this.gaps.set(partition, (this.gaps.get(partition) ?? new Map<number, Gap>()).set(gap.to.epoch, gap));
  }

  apply(record: ClusterRecord): void {
    if (record.type !== 'AppendRecord' && record.type !== 'AcknowledgeRecord') return;
    const gaps = this.gaps.get(record.partitionId);
    for (const epoch of gaps?.keys() ?? []) if (epoch >= record.leaderEpoch) gaps!.delete(epoch);
  }
}
