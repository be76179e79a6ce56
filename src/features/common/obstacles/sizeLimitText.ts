import { partitionText } from '../../../base/protocol/topicPartition';
import { type Phrase, somePartitions } from '../../../base/text/phrase';
import type { Partition } from '../../../sim/model/cluster';
import type { ClusterView } from '../../../sim/model/turn';
import { unmeetableSizeLimit } from './blockedWrites';

/** Names those of these partitions whose leader refuses every batch as too large. Empty if there are none. */
export function sizeLimitTexts(view: ClusterView, partitions: readonly Partition[]): readonly Phrase[] {
  const blocked = partitions.filter((each) => unmeetableSizeLimit(view, each) !== undefined);
  const [first] = blocked;
  if (!first) return [];
  const which = somePartitions(blocked.length, partitionText(first));
  return [
    ['Refusing all writes, because no batch fits into {1} bytes: {0}.', which, unmeetableSizeLimit(view, first)!],
  ];
}
