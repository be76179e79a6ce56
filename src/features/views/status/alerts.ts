import type { Sentence } from '../../../base/text/korean/sentences';
import { Measurements } from '../../../sim/metrics/measurements';
import { PartitionCounts } from '../../../sim/metrics/partitionCounts';
import { metrics } from '../../../sim/metrics/table';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { TopicCache } from '../../common/findings/topicCache';

/** A metric that operators set an alert on, with its value for the whole cluster. */
export interface Alert {
  readonly name: string;
  readonly value: number;
  readonly isFiring: boolean;
  /** A sentence that explains what the metric counts. */
  readonly counts: Sentence;
}

/**
 * The four most important alerts. As in a real monitoring system, only running nodes report their metrics.
 * @param cache keeps the partition counts of each topic between calls, until the topic changes
 */
export function alertsOf(view: StoredCluster, cache = new TopicCache<PartitionCounts>()): readonly Alert[] {
  const cluster = new Measurements(view);
  const running = view.nodes().filter(({ process }) => process === 'running');
  // A broker that is still starting has no partitions.
  const started = running.filter(({ incarnationRegistered }) => incarnationRegistered);
  // No observing broker is given, so the counts use the current state instead of one broker's metadata.
  const topics = view
    .topics()
    .map((topic) =>
      cache.getOrCompute(topic, () => new PartitionCounts(view, /* observing broker */ undefined, [topic])),
    );
  const sumOverBrokers = (count: 'underMinIsr' | 'underReplicated'): number =>
    sum(topics.flatMap((topic) => started.map(({ id }) => topic.ofBroker(id)[count])));
  // Only controllers report the number of offline partitions. With ZooKeeper, only the active controller does.
  const isOfflineCountReported = running.some((node) => cluster.reportsClusterTotals(node));
  return [
    alert(
      'ActiveControllerCount',
      running.filter((node) => cluster.isActiveController(node)).length,
      /* healthyValue */ 1,
    ),
    alert('OfflinePartitionsCount', isOfflineCountReported ? sum(topics.map(({ offline }) => offline)) : 0),
    alert('UnderMinIsrPartitionCount', sumOverBrokers('underMinIsr')),
    alert('UnderReplicatedPartitions', sumOverBrokers('underReplicated')),
  ];
}

function alert(name: string, value: number, healthyValue = 0): Alert {
  return {
    name,
    value,
    isFiring: value !== healthyValue,
    counts: metrics.find((each) => each.name === name)!.description,
  };
}

const sum = (values: readonly number[]): number => values.reduce((all, each) => all + each, 0);
