import type { Partition, Topic } from '../model/cluster';
import type { ClusterState } from '../model/clusterState';

/** Read access to partitions. */
interface Partitions extends Pick<ClusterState, 'partition'> {
  topicByKey(key: number): Topic;
  partitionsWithBatches(): readonly Partition[];
  hasBatches(topic: number, partition: number): boolean;
}

interface Known {
  readonly partition: Partition;
  readonly value: unknown;
}

/**
 * Stores a value for each partition with records until the partition's logs, its leader or a configuration change. So a
 * turn does not have to search every log for due events.
 */
export class LogMemo {
  private readonly known = new Map<string, Known>();
  private readonly changed = new Map<string, readonly [topic: number, partition: number]>();
  private isComplete = false;

  /** A partition's logs or its leader have changed. */
  noteLog(topic: number, partition: number): void {
    if (this.isComplete) this.changed.set(`${topic}-${partition}`, [topic, partition]);
  }

  /** Call it if any partition may have changed. */
  forget(): void {
    this.isComplete = false;
    this.known.clear();
    this.changed.clear();
  }

  /** See LogView.ofEachLog. */
  *ofEachLog<T>(view: Partitions, derive: (partition: Partition) => T): Iterable<readonly [Partition, T]> {
    if (!this.isComplete) {
      this.isComplete = true;
      for (const partition of view.partitionsWithBatches()) this.keep(partition, derive(partition));
    }
    for (const [name, [topic, number]] of this.changed) {
      this.known.delete(name);
      const partition = view.hasBatches(topic, number) && view.partition(view.topicByKey(topic), number);
      if (partition) this.keep(partition, derive(partition));
    }
    this.changed.clear();
    for (const { partition, value } of this.known.values()) yield [partition, value as T];
  }

  private keep(partition: Partition, value: unknown): void {
    this.known.set(`${partition.topicKey}-${partition.partition}`, { partition, value });
  }
}
