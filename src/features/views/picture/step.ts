import type { Acks } from '../../../base/protocol/fields';
import type { Phrase } from '../../../base/text/phrase';
import type { LogOverview } from '../../common/findings/partitions';
import type { Scene, ScenePartition, SceneRecord } from './scene';

/** Offsets of a log. `to` is exclusive. */
export interface OffsetRange {
  readonly from: number;
  readonly to: number;
}

interface Membership {
  readonly isr: readonly number[];
  readonly elr: readonly number[];
}

/**
 * One thing that happened to a partition, such as "orders-0". `broker` is the replica that it happened to. `reason` has
 * the sentences that say why, the most important first.
 */
export type Step = { readonly partition: string; readonly reason?: readonly Phrase[] } & (
  | ({ readonly kind: 'write'; readonly broker: number; readonly epoch: number; readonly acks: Acks } & OffsetRange)
  | ({ readonly kind: 'fetch'; readonly broker: number } & OffsetRange)
  /** A fetch that gets no record. `learned` is the follower's new high watermark. Only stepwise replication has it. */
  | { readonly kind: 'empty-fetch'; readonly broker: number; readonly from: number; readonly learned?: number }
  /** The leader's high watermark moved. */
  | ({ readonly kind: 'watermark'; readonly broker: number } & OffsetRange)
  | ({
      readonly kind: 'acknowledgement';
      readonly broker: number;
      readonly epoch: number;
      readonly acks: Acks;
    } & OffsetRange)
  | {
      readonly kind: 'refusal';
      readonly broker: number;
      readonly error: string;
      readonly inSync: number;
      readonly needed: number;
    }
  | ({
      readonly kind: 'election';
      readonly broker: number;
      readonly isUnclean: boolean;
    } & Membership)
  /** `broker` was the last leader. */
  | ({ readonly kind: 'offline'; readonly broker: number } & Membership)
  | ({ readonly kind: 'leave' | 'join'; readonly broker: number } & Membership)
  /** A group committed an offset. The cluster knows no other trace of a read. `broker` is the leader. */
  | { readonly kind: 'read'; readonly broker: number; readonly group: string; readonly to: number }
  /** `removed` is empty if the partition has too many records to draw. */
  | ({
      readonly kind: 'truncation';
      readonly broker: number;
      readonly removed: readonly SceneRecord[];
      /** The records were only in the page cache of a broker that lost power. */
      readonly isPowerFailure?: true;
      /** The broker lost its disk. Only the film of an accident has such a step. */
      readonly isDiskLoss?: true;
    } & OffsetRange)
);

/** A follower, or a power failure, removed the end of a log. */
export type TruncationStep = Extract<Step, { readonly kind: 'truncation' }>;

/** Steps of one kind that are shown at once: in different partitions, or of one event that hits several brokers. */
export type Beat = readonly Step[];

/** The name of a partition, as in `Step.partition`. */
export function nameOf({ topic, partition }: Pick<ScenePartition, 'topic' | 'partition'>): string {
  return `${topic}-${partition}`;
}

/** Whether followers fetch one at a time, so that a learner can watch. */
export function isStepwise({ faults }: Scene): boolean {
  return faults.some(({ kind }) => kind === 'stepwise');
}

/** A partition before its first write. */
export function withoutRecords(partition: ScenePartition): ScenePartition {
  return { ...partition, logs: [], records: [], markers: [], lags: [], lostRecords: 0 };
}

/** The log of a replica. It is empty if nothing was written. */
export function logOf({ logs }: ScenePartition, broker: number): LogOverview {
  return logs.find((log) => log.broker === broker) ?? { broker, startOffset: 0, endOffset: 0, highWatermark: 0 };
}

export function isInRange({ offset }: Pick<SceneRecord, 'offset'>, { from, to }: OffsetRange): boolean {
  return from <= offset && offset < to;
}

/** Whether both are the same record, maybe at different moments. */
export function isSameRecord(one: SceneRecord, other: SceneRecord): boolean {
  return one.offset === other.offset && one.epoch === other.epoch;
}

/** The latest truncation of each replica, oldest first. */
export function withTruncations(earlier: readonly TruncationStep[], steps: readonly Step[]): readonly TruncationStep[] {
  const added = steps.filter((step) => step.kind === 'truncation');
  if (added.length === 0) return earlier;
  const isReplaced = (old: Step) =>
    added.some((each) => each.partition === old.partition && each.broker === old.broker);
  return [...earlier.filter((old) => !isReplaced(old)), ...added];
}

/**
 * A partition after one more step.
 * @param final the partition after all steps of the command or timer. Only it has the new records
 */
export function applyStep(partition: ScenePartition, step: Step, final: ScenePartition): ScenePartition {
  const { broker } = step;
  const { records, lags } = partition;
  const changeLog = (change: Partial<LogOverview>) =>
    [...new Set([...partition.replicas, broker])].map((id) => ({
      ...logOf(partition, id),
      ...(id === broker && change),
    }));
  const changeRecords = (range: OffsetRange, change: (record: SceneRecord) => Partial<SceneRecord> | false) =>
    records.map((record) => (isInRange(record, range) ? { ...record, ...change(record) } : record));
  const finalOf = (record: SceneRecord) => final.records.find((each) => isSameRecord(each, record)) ?? record;
  switch (step.kind) {
    case 'write': {
      const written = final.records
        .filter((record) => record.epoch === step.epoch && isInRange(record, step))
        .map((record): SceneRecord => ({ ...record, fate: 'waiting', heldBy: [broker], acknowledged: false }));
      return {
        ...partition,
        logs: changeLog({ endOffset: step.to }),
        records: [...records, ...written],
        markers: final.markers,
        lags: lags.map((lag) => ({ ...lag, records: lag.records + step.to - step.from })),
      };
    }
    case 'fetch':
      return {
        ...partition,
        logs: changeLog({ endOffset: step.to }),
        records: changeRecords(
          step,
          (record) => finalOf(record).heldBy.includes(broker) && { heldBy: [...new Set([...record.heldBy, broker])] },
        ),
        lags: lags.filter((lag) => lag.broker !== broker),
      };
    case 'watermark':
      return {
        ...partition,
        logs: partition.logs.map((log) => ({
          ...log,
          highWatermark: Math.min(
            Math.max(step.to, log.highWatermark),
            log.endOffset,
            logOf(final, log.broker).highWatermark,
          ),
        })),
        records: changeRecords(
          step,
          ({ fate, heldBy }) => fate === 'waiting' && heldBy.includes(broker) && { fate: 'committed' },
        ),
      };
    case 'acknowledgement':
      return {
        ...partition,
        records: changeRecords(
          step,
          (record) => record.epoch === step.epoch && { acknowledged: finalOf(record).acknowledged },
        ),
      };
    case 'empty-fetch':
    case 'refusal':
    case 'read':
      return partition;
    case 'election': {
      const afterElection = (record: SceneRecord) =>
        record.heldBy.includes(broker) ? record : { ...finalOf(record), heldBy: record.heldBy };
      const { isr, elr } = step;
      const { lostRecords } = final;
      return {
        ...partition,
        leader: broker,
        offline: false,
        isr,
        elr,
        lostRecords,
        lags: [],
        records: records.map(afterElection),
      };
    }
    case 'offline':
      return { ...partition, leader: null, offline: true, isr: step.isr, elr: step.elr, lags: [] };
    case 'leave':
    case 'join':
      return { ...partition, isr: step.isr, elr: step.elr };
    case 'truncation':
      return {
        ...partition,
        logs: changeLog({
          endOffset: step.from,
          highWatermark: Math.min(step.from, logOf(partition, broker).highWatermark),
        }),
        records: changeRecords(step, ({ heldBy }) => ({ heldBy: heldBy.filter((id) => id !== broker) })),
      };
  }
}
