import { brokerIdList } from '../../base/protocol/fields';
import { requiredIsrSize } from '../log/replication';
import { noLeader, type Topic } from '../model/cluster';
import type { PartitionTexts } from '../model/clusterState';
import { hasStaleMetadata, partitionsKnownTo } from '../model/linkedNodes';
import { isIsrTooSmall, isUnderReplicated } from '../model/partitionHealth';
import type { ClusterView } from '../model/turn';

/** The counts that a broker reports for its partitions (kafka.server.ReplicaManager). */
export interface BrokerPartitions {
  readonly replicas: number;
  readonly leaders: number;
  readonly underReplicated: number;
  readonly underMinIsr: number;
  readonly atMinIsr: number;
}

export const noPartitions: BrokerPartitions = {
  replicas: 0,
  leaders: 0,
  underReplicated: 0,
  underMinIsr: 0,
  atMinIsr: 0,
};

/** Counts all partitions of the cluster in one pass. */
export class PartitionCounts {
  topics = 0;
  partitions = 0;
  /** Partitions without a leader, except in topics that wait for their deletion. */
  offline = 0;
  /** Partitions whose leader is not their first replica, except in topics that wait for their deletion. */
  withoutPreferredLeader = 0;
  private readonly byBroker = new Map<number, { -readonly [Name in keyof BrokerPartitions]: number }>();

  /** By broker id, for brokers with stale metadata: the counts from that metadata, not from the current state. */
  private readonly staleCounts = new Map<number, BrokerPartitions>();

  /** @param observer a broker id. If it is set, the partitions are counted from that broker's metadata */
  constructor(view: ClusterView, observer?: number, topics: readonly Topic[] = view.topics()) {
    for (const { id } of observer === undefined ? view.nodes() : [])
      if (hasStaleMetadata(view, id)) this.staleCounts.set(id, new PartitionCounts(view, id, topics).ofBroker(id));
    const withFailedDirs = new Set(
      view
        .nodes()
        .map(({ id }) => id)
        .filter((id) => view.failedDirs(id).size > 0),
    );
    for (const topic of topics) {
      this.topics++;
      // Cache the minimum ISR size, because many partitions have the same leader and replica count.
      const cache = new Map<string, number>();
      const minIsrOf = (leader: number, replicas: number): number => {
        const key = `${leader} ${replicas}`;
        const minIsr = cache.get(key) ?? requiredIsrSize(view, topic.name, leader, replicas);
        cache.set(key, minIsr);
        return minIsr;
      };
      const partitions = observer === undefined ? view.partitionTexts(topic) : partitionsKnownTo(view, observer, topic);
      for (const texts of partitions) {
        this.addReplicas(topic, texts);
        const { leader, partition } = texts;
        // The controller may not know yet that the leader's directory has failed, but the broker does.
        if (withFailedDirs.has(leader) && view.isOffline({ topicKey: topic.key, partition }, leader)) continue;
        if (leader !== noLeader) this.addLeader(texts, minIsrOf);
      }
    }
  }

  ofBroker(brokerId: number): BrokerPartitions {
    return this.staleCounts.get(brokerId) ?? this.byBroker.get(brokerId) ?? noPartitions;
  }

  /** Counts one partition and its replicas. Its lists of brokers are texts such as "1,2,3". */
  private addReplicas(topic: Topic, partition: PartitionTexts): void {
    const { leader } = partition;
    const replicas = brokerIdList(partition.replicas);
    this.partitions++;
    if (!topic.deleting) {
      if (leader === noLeader) this.offline++;
      if (leader !== replicas[0]) this.withoutPreferredLeader++;
    }
    for (const id of replicas) this.countsOf(id).replicas++;
  }

  private addLeader(partition: PartitionTexts, minIsrOf: (leader: number, replicas: number) => number): void {
    const { leader } = partition;
    const replicas = brokerIdList(partition.replicas);
    const isr = brokerIdList(partition.isr);
    const counts = this.countsOf(leader);
    const minIsr = minIsrOf(leader, replicas.length);
    counts.leaders++;
    if (isUnderReplicated({ replicas, isr, addingReplicas: brokerIdList(partition.adding) })) counts.underReplicated++;
    if (isIsrTooSmall(isr, minIsr)) counts.underMinIsr++;
    if (isr.length === minIsr) counts.atMinIsr++;
  }

  private countsOf(brokerId: number) {
    let counts = this.byBroker.get(brokerId);
    if (!counts) {
      counts = { ...noPartitions };
      this.byBroker.set(brokerId, counts);
    }
    return counts;
  }
}
