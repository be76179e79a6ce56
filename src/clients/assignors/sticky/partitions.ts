import type { TopicPartition } from '../../../protocol/topicPartition';
import type { PartitionCounts } from '../assignor';

/** Has one object for each partition, so that partitions can be compared and used as keys. */
export class Partitions {
  private readonly known = new Map<string, TopicPartition>();

  /** The object of this partition. */
  of({ topic, partition }: TopicPartition): TopicPartition {
    const name = `${topic}-${partition}`;
    const known = this.known.get(name);
    if (known) return known;
    const made = { topic, partition };
    this.known.set(name, made);
    return made;
  }

  /** All partitions of these topics, topic by topic. */
  all(topics: Iterable<string>, counts: PartitionCounts): TopicPartition[] {
    return [...topics].flatMap((topic) =>
      Array.from({ length: counts.get(topic) ?? 0 }, (_, partition) => this.of({ topic, partition })),
    );
  }
}

/** Removes an item from a list, if it is there. */
export function removeFrom<T>(list: T[], item: T): void {
  const at = list.indexOf(item);
  if (at >= 0) list.splice(at, 1);
}

/**
 * The partitions that are not assigned. Both lists have the same order. An assigned partition that is missing in `all`
 * hides the assigned ones after it. Kafka has the same error, because it goes through both lists at once.
 */
export function unassignedOf(all: readonly TopicPartition[], assigned: readonly TopicPartition[]): TopicPartition[] {
  let next = 0;
  return all.filter((partition) => {
    if (assigned[next] !== partition) return true;
    next++;
    return false;
  });
}
