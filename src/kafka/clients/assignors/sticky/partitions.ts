import type { TopicPartition } from '../../../../base/protocol/topicPartition';
import type { PartitionCounts } from '../assignor';

/** Keeps one object for each partition, so that partitions can be compared and used as keys. */
export class PartitionPool {
  private readonly byName = new Map<string, TopicPartition>();

  /** Returns the one shared object for this partition. */
  sharedInstance({ topic, partition }: TopicPartition): TopicPartition {
    const name = `${topic}-${partition}`;
    const known = this.byName.get(name);
    if (known) return known;
    const created = { topic, partition };
    this.byName.set(name, created);
    return created;
  }

  /** All partitions of these topics, topic by topic. */
  all(topics: Iterable<string>, counts: PartitionCounts): TopicPartition[] {
    return [...topics].flatMap((topic) =>
      Array.from({ length: counts.get(topic) ?? 0 }, (_, partition) => this.sharedInstance({ topic, partition })),
    );
  }
}

export function removeFrom<T>(list: T[], item: T): void {
  const index = list.indexOf(item);
  if (index >= 0) list.splice(index, 1);
}

/**
 * The partitions that are not assigned. Both lists must be sorted in the same way. If an assigned partition is missing
 * in `all`, the assigned partitions after it are treated as unassigned. Kafka has the same bug, because it iterates
 * over both lists in parallel.
 */
export function unassignedPartitions(
  all: readonly TopicPartition[],
  assigned: readonly TopicPartition[],
): TopicPartition[] {
  let next = 0;
  return all.filter((partition) => {
    if (assigned[next] !== partition) return true;
    next++;
    return false;
  });
}
