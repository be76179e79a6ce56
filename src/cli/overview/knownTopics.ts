import type { Topic } from '../../model/cluster';
import type { ClusterRecord, RecordType } from '../../model/records';

/** Records that change no partition. If a broker's process ends, partitions change only when the cluster notices it. */
const changeNoPartition: ReadonlySet<RecordType> = new Set<RecordType>([
  'NodeProcessRecord',
  'BrokerCatchUpRecord',
  'GroupHeartbeatRecord',
  'GroupMetadataRecord',
]);

/** Caches a result for each topic, by its id. In a big cluster few topics change from one moment to the next. */
export class KnownTopics<Found> {
  private readonly byId = new Map<string, Found>();

  /** Returns the cached result for a topic, or calls `look` and caches its result. */
  of(topic: Topic, look: () => Found): Found {
    let found = this.byId.get(topic.topicId);
    if (!found) this.byId.set(topic.topicId, (found = look()));
    return found;
  }

  /** Removes what a new record makes stale: the topic that it names, or all topics. */
  note(record: ClusterRecord): void {
    if ('topicId' in record) this.byId.delete(record.topicId);
    else if (!changeNoPartition.has(record.type)) this.byId.clear();
  }
}
