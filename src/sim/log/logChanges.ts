import type { Partition } from '../model/cluster';
import { emptyLog, originalBytes, type ReplicaLog } from '../model/log';
import type { Reason, WatermarkReason } from '../model/reasons';
import type { RecordOf } from '../model/records';
import type { Turn } from '../model/turn';
import { truncationBetween, truncationReason } from '../rules/truncation';

/** Why records were removed from a log: by retention or DeleteRecords (`deletion`), or by the log cleaner. */
export type LogChangeReason = Pick<RecordOf<'ReplicaLogsRecord'>, 'deletion' | 'compaction'>;

/** Adds one record to the history, with the logs that differ between `before` and `after` (both by broker id). */
export function writeLogs(
  turn: Turn,
  partition: Partition,
  before: ReadonlyMap<number, ReplicaLog>,
  after: ReadonlyMap<number, ReplicaLog>,
  reason: LogChangeReason = {},
  watermarkReason?: WatermarkReason,
): void {
  const changed = [...after.values()].filter((log) => !sameLog(log, before.get(log.broker) ?? emptyLog(log.broker)));
  if (changed.length === 0) return;
  const truncations = changed
    .map((log) => truncationBetween(before.get(log.broker) ?? emptyLog(log.broker), log))
    .filter((truncation) => truncation !== undefined);
  const reasons: Reason[] = truncations.map(({ broker, fromOffset }) => {
    const leader = after.get(partition.leader) ?? before.get(partition.leader) ?? emptyLog(partition.leader);
    const writerOf = (epoch: number, offset: number) => turn.appendingLeader(partition, epoch, offset);
    return truncationReason(leader, before.get(broker)!, fromOffset, writerOf);
  });
  if (watermarkReason) reasons.push(watermarkReason);
  turn.emit({
    type: 'ReplicaLogsRecord',
    topicId: partition.topicId,
    partitionId: partition.partition,
    logs: changed,
    ...(truncations.length > 0 && { truncations }),
    ...reason,
    ...(reasons.length > 0 && { reasons }),
  });
}

/** Whether two states of a replica's log are equal. */
export function sameLog(a: ReplicaLog, b: ReplicaLog): boolean {
  return (
    a.endOffset === b.endOffset &&
    a.highWatermark === b.highWatermark &&
    a.fetchedOffset === b.fetchedOffset &&
    a.startOffset === b.startOffset &&
    a.firstSegment === b.firstSegment &&
    a.cleaned?.cleaning === b.cleaned?.cleaning &&
    originalBytes(a) === originalBytes(b) &&
    a.lineage.length === b.lineage.length &&
    a.lineage.every(
      ({ epoch, startOffset }, index) =>
        epoch === b.lineage[index]!.epoch && startOffset === b.lineage[index]!.startOffset,
    )
  );
}
