// The state of a cluster before each record of its history. It shares no code with the rules that give the reasons.

import type { HistoryEntry } from '../../../src/sim/model/history';

export interface PastPartition {
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly elr: readonly number[];
  readonly lastKnownElr: readonly number[];
  readonly removingReplicas: readonly number[];
}

export interface PastLog {
  readonly endOffset: number;
  readonly highWatermark: number;
  readonly fetchedOffset: number;
  /** The epoch of each record, by its offset. */
  readonly epochs: readonly number[];
}

const emptyLog: PastLog = { endOffset: 0, highWatermark: 0, fetchedOffset: 0, epochs: [] };
const keyOf = ({ topicId, partitionId }) => `${topicId} ${partitionId}`;

export class Past {
  readonly processes = new Map<number, string>();
  readonly sessions = new Set<number>();
  controller = { id: -1, epoch: 0, isActive: false };
  private readonly partitions = new Map<string, PastPartition>();
  private readonly earlierIsrs = new Map<string, readonly number[]>();
  private readonly logs = new Map<string, PastLog>();
  private readonly writers = new Map<string, number>();

  partition(record): PastPartition {
    return this.partitions.get(keyOf(record))!;
  }

  partitionAfter(record): PastPartition {
    return { ...this.partition(record), ...record };
  }

  /** The ISR at the start of the present command or timer. */
  isrBeforeCause(record): readonly number[] {
    return this.earlierIsrs.get(keyOf(record)) ?? this.partition(record).isr;
  }

  log(record, broker: number): PastLog {
    return this.logs.get(`${keyOf(record)} ${broker}`) ?? emptyLog;
  }

  logAfter(record, broker: number): PastLog {
    const log = record.logs.find((each) => each.broker === broker);
    if (!log) return this.log(record, broker);
    const epochAt = (_, offset: number) => log.lineage.findLast(({ startOffset }) => startOffset <= offset).epoch;
    return { ...log, epochs: Array.from({ length: log.endOffset }, epochAt) };
  }

  writerOf(record, epoch: number): number | undefined {
    return this.writers.get(`${keyOf(record)} ${epoch}`);
  }

  beginCause(): void {
    this.earlierIsrs.clear();
  }

  apply({ record }: HistoryEntry): void {
    const setSession = (id: number, isOpen: boolean) => (isOpen ? this.sessions.add(id) : this.sessions.delete(id));
    switch (record.type) {
      case 'NodeProcessRecord':
        this.processes.set(record.id, record.process);
        break;
      case 'RegisterBrokerRecord':
      case 'BrokerRegistrationChangeRecord':
        setSession(record.brokerId, !record.fenced);
        break;
      case 'UnregisterBrokerRecord':
        setSession(record.brokerId, false);
        break;
      case 'ControllerChangeRecord':
        this.controller = { id: record.controllerId, epoch: record.epoch, isActive: isActive(record) };
        break;
      case 'PartitionRecord':
        this.partitions.set(keyOf(record), { elr: [], lastKnownElr: [], removingReplicas: [], ...record });
        break;
      case 'PartitionChangeRecord':
        this.earlierIsrs.set(keyOf(record), this.isrBeforeCause(record));
        this.partitions.set(keyOf(record), this.partitionAfter(record));
        // In a new epoch, a leader does not know where the logs of its followers end.
        for (const [key, log] of record.leader === undefined ? [] : this.logs)
          if (key.startsWith(`${keyOf(record)} `)) this.logs.set(key, { ...log, fetchedOffset: -1 });
        break;
      case 'AppendRecord': {
        const log = this.log(record, record.leader);
        const endOffset = record.lastOffset + 1;
        const epochs = Array.from({ length: endOffset }, (_, at) => log.epochs[at] ?? record.leaderEpoch);
        this.logs.set(`${keyOf(record)} ${record.leader}`, { ...log, endOffset, epochs });
        this.writers.set(`${keyOf(record)} ${record.leaderEpoch}`, record.leader);
        break;
      }
      case 'ReplicaLogsRecord':
        for (const { broker } of record.logs)
          this.logs.set(`${keyOf(record)} ${broker}`, this.logAfter(record, broker));
    }
  }
}

export const isActive = ({ controllerId, lostSinceMs }: { controllerId: number; lostSinceMs?: number }): boolean =>
  controllerId >= 0 && lostSinceMs === undefined;
