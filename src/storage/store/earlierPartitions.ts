import type { Partition } from '../../sim/model/cluster';
import type { PartitionChangeRecord, PartitionRecord } from '../../sim/model/records';
import type { Statements } from './connection';

/** Earlier states of partitions, for brokers that do not know the controller's latest decisions. */
export class EarlierPartitions {
  /** A cache. The key is the topic id, the time and the offset. */
  private readonly topics = new Map<string, ReadonlyMap<number, Partial<Partition>>>();
  /** A cache of the history before `unreadOffset`. The key is the topic id, the partition and the leader epoch. */
  private readonly lastIsrs = new Map<string, readonly number[]>();
  private unreadOffset = 0;

  constructor(
    private readonly file: Statements,
    /** Writes the buffered records into the history. */
    private readonly flush: () => void,
  ) {}

  clearCache(): void {
    this.topics.clear();
    this.lastIsrs.clear();
    this.unreadOffset = 0;
  }

  /**
   * A partition with the leader, ISR, replicas, reassignment and epochs that it had at this cluster time (ms). The
   * other fields come from `current`. Undefined if the partition did not exist yet.
   * @param endOffset the history from this offset on does not count
   */
  partition(current: Partition, timeMs: number, endOffset = Number.MAX_SAFE_INTEGER): Partition | undefined {
    const earlier = this.earlierFieldsByPartition(current.topicId, timeMs, endOffset).get(current.partition);
    return earlier && { ...current, ...earlier };
  }

  /** The last ISR of a leader epoch. Undefined if the ISR has not changed in that epoch. */
  lastIsr(current: Partition, leaderEpoch: number): readonly number[] | undefined {
    if (leaderEpoch === current.leaderEpoch) return current.isr;
    this.flush();
    const rows = this.file.sql(
      `SELECT data FROM record WHERE type = 'PartitionChangeRecord' AND offset >= ? ORDER BY offset`,
    );
    for (const data of rows.pluck().all(this.unreadOffset) as string[]) {
      const { topicId, partitionId, leaderEpoch: epoch, isr } = JSON.parse(data) as PartitionChangeRecord;
      if (isr) this.lastIsrs.set(`${topicId} ${partitionId} ${epoch}`, isr);
    }
    this.unreadOffset = this.file.sql('SELECT max(offset) + 1 FROM record').pluck().get() as number;
    return this.lastIsrs.get(`${current.topicId} ${current.partition} ${leaderEpoch}`);
  }

  private earlierFieldsByPartition(
    topicId: string,
    timeMs: number,
    endOffset: number,
  ): ReadonlyMap<number, Partial<Partition>> {
    const key = `${topicId} ${timeMs} ${endOffset}`;
    const cached = this.topics.get(key);
    if (cached) return cached;
    this.flush();
    const rows = this.file.sql(
      `SELECT data FROM record WHERE type IN ('PartitionRecord', 'PartitionChangeRecord') AND time_ms <= ?
         AND offset < ? AND instr(data, ?) ORDER BY offset`,
    );
    const states = new Map<number, Partial<Partition>>();
    for (const data of rows.pluck().all(timeMs, endOffset, topicId) as string[]) {
      const { partitionId, ...changed } = JSON.parse(data) as PartitionRecord | PartitionChangeRecord;
      const { leader, isr, replicas, leaderEpoch, partitionEpoch, controllerEpoch } = changed;
      const { addingReplicas, removingReplicas } = changed as Partial<PartitionChangeRecord>;
      states.set(partitionId, {
        addingReplicas: [],
        removingReplicas: [],
        ...states.get(partitionId),
        ...(addingReplicas && { addingReplicas }),
        ...(removingReplicas && { removingReplicas }),
        ...(leader !== undefined && { leader }),
        ...(isr && { isr }),
        ...(replicas && { replicas }),
        leaderEpoch,
        partitionEpoch,
        controllerEpoch,
      });
    }
    this.topics.set(key, states);
    return states;
  }
}
