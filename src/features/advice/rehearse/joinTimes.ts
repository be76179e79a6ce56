import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { Follower } from './throttles';

/**
 * The cluster time (ms) at which the last of these followers has joined its ISR. Undefined if none has. A trial runs
 * on until the cluster has settled, so its clock is often much later.
 * @param firstOffset the history's offset at which they were outside the ISR
 */
export function lastJoinMs(
  view: StoredCluster,
  followers: readonly Follower[],
  firstOffset: number,
): number | undefined {
  const keyOf = (topicId: string | undefined, partition: number, id: number): string => `${topicId} ${partition} ${id}`;
  const outside = new Set(
    followers.map(({ partition: { topic, partition }, broker }) =>
      keyOf(view.topic(topic)?.topicId, partition, broker),
    ),
  );
  let joinMs: number | undefined;
  for (const { record, timeMs } of view.past.records({ type: 'PartitionChangeRecord', firstOffset })) {
    if (record.type !== 'PartitionChangeRecord') continue;
    for (const id of record.isr ?? [])
      if (outside.delete(keyOf(record.topicId, record.partitionId, id))) joinMs = timeMs;
  }
  return joinMs;
}
