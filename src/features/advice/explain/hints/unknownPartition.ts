import type { Phrase } from '../../../../base/text/phrase';
import type { StoredCluster } from '../../../../sim/model/storedCluster';

/** Undefined if the partition exists. The topic must exist. */
export function unknownPartition(view: StoredCluster, name: string, partition: number): Phrase | undefined {
  const count = view.partitionCount(view.topic(name)!);
  if (partition >= 0 && partition < count) return undefined;
  return count === 1
    ? ['{0} has no partition {1}. Its only partition is 0.', name, partition]
    : ['{0} has no partition {1}. Its partitions are 0 to {2}.', name, partition, count - 1];
}
