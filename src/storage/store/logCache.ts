import type { Partition, Topic } from '../../sim/model/cluster';
import type { ClusterState } from '../../sim/model/clusterState';

interface PartitionSource extends Pick<ClusterState, 'partition'> {
  topicByKey(key: number): Topic;
  partitionsWithBatches(): readonly Partition[];
  hasBatches(topicKey: number, partition: number): boolean;
}

interface CacheEntry {
  readonly partition: Partition;
  readonly value: unknown;
}

/**
 * Caches one value for each partition with records. The value is computed again when the partition's logs, its leader
 * or a configuration change. Without this cache, each search for due events (timers) would read every log.
 */
export class LogCache {
  private readonly cache = new Map<string, CacheEntry>();
  private readonly changed = new Map<string, readonly [topicKey: number, partition: number]>();
  /** The cache was filled for all partitions. */
  private isComplete = false;

  /** Call it when a partition's logs or its leader have changed. `topicKey` identifies the topic's row. */
  markChanged(topicKey: number, partition: number): void {
    if (this.isComplete) this.changed.set(`${topicKey}-${partition}`, [topicKey, partition]);
  }

  /** Call it if any partition may have changed. */
  clear(): void {
    this.isComplete = false;
    this.cache.clear();
    this.changed.clear();
  }

  /**
   * Each partition with records and its value, the changed ones last. `derive` computes only the values
   * that are not cached, so all calls must pass an equivalent function.
   */
  *cachedPerLog<T>(view: PartitionSource, derive: (partition: Partition) => T): Iterable<readonly [Partition, T]> {
    if (!this.isComplete) {
      this.isComplete = true;
      for (const partition of view.partitionsWithBatches()) this.put(partition, derive(partition));
    }
    for (const [cacheKey, [topicKey, partitionId]] of this.changed) {
      const partition =
        view.hasBatches(topicKey, partitionId) && view.partition(view.topicByKey(topicKey), partitionId);
      this.cache.delete(cacheKey);
      if (partition) this.put(partition, derive(partition));
    }
    this.changed.clear();
    for (const { partition, value } of this.cache.values()) yield [partition, value as T];
  }

  private put(partition: Partition, value: unknown): void {
    this.cache.set(`${partition.topicKey}-${partition.partition}`, { partition, value });
  }
}
