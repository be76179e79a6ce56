import type { Topic } from '../../../sim/model/cluster';
import type { ClusterRecord, RecordType } from '../../../sim/model/records';

/**
 * Records of these types change no partition, so they do not clear the cache. That is true even if a node's process
 * ends (NodeProcessRecord), because the controller elects new leaders later, in separate records.
 */
const ignoredTypes: ReadonlySet<RecordType> = new Set<RecordType>([
  'NodeProcessRecord',
  'BrokerCatchUpRecord',
  'GroupHeartbeatRecord',
  'GroupMetadataRecord',
]);

/** Caches a result for each topic between the frames of the web page. One command or timer changes few topics. */
export class TopicCache<Result> {
  private readonly byId = new Map<string, Result>();

  getOrCompute(topic: Topic, compute: () => Result): Result {
    const result = this.byId.get(topic.topicId) ?? compute();
    this.byId.set(topic.topicId, result);
    return result;
  }

  /** Removes the results that a new record makes stale: those of its topic, or those of all topics. */
  invalidate(record: ClusterRecord): void {
    if ('topicId' in record) this.byId.delete(record.topicId);
    else if (!ignoredTypes.has(record.type)) this.byId.clear();
  }
}
