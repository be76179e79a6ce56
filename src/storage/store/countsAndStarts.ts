import type { Topic } from '../../sim/model/cluster';
import type { PartitionCount } from '../../sim/model/clusterState';
import { hasProcess } from '../../sim/model/liveness';
import type { ClusterRecord, NodeProcessRecord } from '../../sim/model/records';
import type { Statements } from './connection';

// The indexes of the table `event` lead to the few records that these functions need. So they miss the current turn.

/** A topic's number of partitions after its creation and after each growth, oldest first. */
export function partitionCounts(file: Statements, topic: Pick<Topic, 'name' | 'topicId'>): readonly PartitionCount[] {
  const read = () =>
    file
      .sql(`SELECT e.last AS offset, max(r.data ->> 'partitionId') + 1 AS count
        FROM event e JOIN record r ON r.offset BETWEEN e.first AND e.last
        WHERE e.topic = ? AND e.kind = 'topic' AND r.type = 'PartitionRecord' AND r.data ->> 'topicId' = ?
        GROUP BY e.id ORDER BY e.id`)
      .all(topic.name, topic.topicId) as PartitionCount[];
  return file.cached('event', `counts ${topic.topicId}`, read);
}

/** The changes of a node's process, oldest first, without those of the cluster's creation. */
function processChanges(file: Statements, nodeId: number): readonly { offset: number; record: ClusterRecord }[] {
  const rows = file.sql(`SELECT r.offset, r.data FROM event e JOIN record r ON r.offset = e.last
    WHERE e.node = ? AND e.kind = 'node' AND r.type IN ('RegisterNodeRecord', 'NodeProcessRecord') ORDER BY e.id`);
  const changes = rows.raw().all(nodeId) as [number, string][];
  return changes.map(([offset, data]) => ({ offset, record: JSON.parse(data) as ClusterRecord }));
}

/** Undefined if the node has not changed since it was added. */
export function lastProcessRecord(file: Statements, nodeId: number): NodeProcessRecord | undefined {
  const record = file.cached('event', `process ${nodeId}`, () => processChanges(file, nodeId).at(-1)?.record);
  return record?.type === 'NodeProcessRecord' ? record : undefined;
}

/** The history's offset of `lastProcessRecord`. */
export function lastProcessOffset(file: Statements, nodeId: number): number | undefined {
  return processChanges(file, nodeId).at(-1)?.offset;
}

/** The history's offset at which a node's latest process started. It is -1 if it started with the cluster. */
export function startOffset(file: Statements, nodeId: number): number {
  return file.cached('event', `start ${nodeId}`, () => {
    const changes = processChanges(file, nodeId);
    // A frozen process that resumes is still the same process.
    const lastEnd = changes.findLastIndex(({ record }) => record.type !== 'NodeProcessRecord' || !hasProcess(record));
    return lastEnd === -1 ? -1 : (changes[lastEnd + 1] ?? changes[lastEnd]!).offset;
  });
}

/** A broker's first registration after this offset of the history. */
export function registrationAfter(
  file: Statements,
  brokerId: number,
  offset: number,
): { readonly offset: number; readonly timeMs: number } | undefined {
  const rows = file.sql(`SELECT offset, time_ms AS timeMs FROM record
    WHERE offset > ? AND type = 'RegisterBrokerRecord' AND data ->> 'brokerId' = ? ORDER BY offset LIMIT 1`);
  return rows.get(offset, brokerId) as { offset: number; timeMs: number } | undefined;
}
