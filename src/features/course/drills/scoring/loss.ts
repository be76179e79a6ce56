import { toText } from '../../../../base/bytes';
import { hasOldEffect } from '../../../../base/oldEffects';
import { datedMs } from '../../../../base/protocol/timestamp';
import { leaderLog } from '../../../../sim/log/read';
import type { RecordWithFate } from '../../../../sim/model/ledger';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import { drillGroups } from '../format/drillGroups';
import type { Application } from '../incident/applications';

/**
 * The number of acknowledged records of the applications that are lost for the business. A record is lost if the
 * cluster has lost it, or if its consumer has not read it and never will: it was deleted or skipped.
 */
export function lostRecordCount(view: StoredCluster, applications: readonly Application[]): number {
  const groups = drillGroups(view);
  let count = 0;
  for (const producer of applications.filter(({ role }) => role === 'producer')) {
    const consumer = applications.find(({ role, topic }) => role === 'consumer' && topic === producer.topic)!;
    const readValues = new Set(consumer.values);
    const offsets = groups.find(({ group }) => group === consumer.name)?.offsets ?? [];
    const isSkipped = ({ partition, record }: RecordWithFate) =>
      offsets.some(
        (each) =>
          each.topic === producer.topic && each.partition === partition.partition && each.offset > record.offset,
      );
    const topic = view.topic(producer.topic);
    const safeValues = new Set<string>();
    for (const entry of topic ? view.ledger.fates(topic) : []) {
      const value = entry.record.value ? toText(entry.record.value) : '';
      const isReadable = (entry.fate === 'committed' || entry.fate === 'waiting') && !isSkipped(entry);
      const isMissed = entry.fate === 'lost' && !isOverlookedLoss(view, entry);
      if (isReadable || (!isMissed && readValues.has(value))) safeValues.add(value);
    }
    count += producer.values.filter((value) => !safeValues.has(value)).length;
  }
  return count;
}

function isOverlookedLoss(view: StoredCluster, { partition, record }: RecordWithFate): boolean {
  if (!hasOldEffect(view, 'drillSeesOnlyPresentLogs')) return false;
  return [...view.replicaLogs(partition).values()].some(({ startOffset }) => record.offset < startOffset);
}

function isCountedRemoval(view: StoredCluster, { partition, fate, record }: RecordWithFate): boolean {
  if (!hasOldEffect(view, 'drillSeesOnlyPresentLogs')) return fate === 'deleted' || fate === 'compacted';
  const { startOffset, endOffset } = leaderLog(view, partition);
  return record.offset < endOffset && fate === (record.offset < startOffset ? 'deleted' : 'compacted');
}

/** A record that Kafka has removed on purpose. */
export interface Removal {
  readonly topic: string;
  readonly by: 'command' | 'retention' | 'compaction';
  /** The age of the record when it was removed. */
  readonly ageMs: number;
}

/** The records of users' topics that were removed from this offset of the history on. */
export function removalsSince(view: StoredCluster, offset: number): readonly Removal[] {
  const removals: Removal[] = [];
  for (const topic of view.topics().filter(({ name }) => !isInternalTopic(name)))
    for (const entry of view.ledger.fates(topic)) {
      const { fate, record, removedBy } = entry;
      if (!removedBy || removedBy.record < offset || !isCountedRemoval(view, entry)) continue;
      const deletedBy = removedBy.cause.kind === 'command' ? 'command' : 'retention';
      const by = fate === 'compacted' ? 'compaction' : deletedBy;
      removals.push({ topic: topic.name, by, ageMs: removedBy.timeMs - datedMs(record.timestampMs) });
    }
  return removals;
}
