import type { TopicPartition } from '../../../../base/protocol/topicPartition';
import { leaderLog } from '../../../../sim/log/read';
import type { Partition } from '../../../../sim/model/cluster';
import { findPartition } from '../../../../sim/model/findPartition';
import type { ClusterView } from '../../../../sim/model/turn';

interface PartitionLag {
  readonly partition: Partition;
  readonly offset: number;
  /** The number of records between the offset and the leader's high watermark. `knownLog` says whether it holds. */
  readonly lag: number;
}

/**
 * The lags of a group's committed offsets, in the partitions that exist. A coordinator that is down during a topic's
 * deletion keeps the topic's offsets.
 */
export function partitionLags(
  view: ClusterView,
  commits: Iterable<TopicPartition & { readonly offset: number }>,
): readonly PartitionLag[] {
  return [...commits].flatMap(({ offset, ...name }) => {
    const partition = findPartition(view, name);
    if (!partition) return [];
    return [{ partition, offset, lag: Math.max(0, leaderLog(view, partition).highWatermark - offset) }];
  });
}
