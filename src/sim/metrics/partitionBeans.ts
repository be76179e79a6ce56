import { readableEndOffset } from '../log/read';
import { hasActiveLeader, requiredIsrSize } from '../log/replication';
import { bytesOfLog, segmentsOf } from '../log/segments';
import type { ClusterNode, Partition } from '../model/cluster';
import { emptyLog, type ReplicaLog } from '../model/log';
import { isIsrTooSmall } from '../model/partitionHealth';
import type { ClusterView } from '../model/turn';
import type { MetricBean } from './metric';

/** What a broker reports for each of its replicas (kafka.cluster.Partition and the log). */
interface PartitionMetric {
  readonly domain: string;
  readonly type: string;
  readonly name: string;
  readonly read: (view: ClusterView, partition: Partition, brokerId: number, log: () => ReplicaLog) => number;
}

/** A metric that only the leader knows. Followers report 0. */
function leaderMetric(
  name: string,
  read: (view: ClusterView, partition: Partition, log: () => ReplicaLog) => number,
): PartitionMetric {
  return {
    domain: 'kafka.cluster',
    type: 'Partition',
    name,
    read: (view, partition, brokerId, log) => (partition.leader === brokerId ? read(view, partition, log) : 0),
  };
}

function logMetric(
  name: string,
  read: (log: ReplicaLog, view: ClusterView, partition: Partition) => number,
): PartitionMetric {
  return {
    domain: 'kafka.log',
    type: 'Log',
    name,
    read: (view, partition, _brokerId, log) => read(log(), view, partition),
  };
}

/** The number of replicas, without those that a running reassignment adds. */
const originalReplicaCount = ({ replicas, addingReplicas }: Partition) => replicas.length - addingReplicas.length;

const minIsrOf = (view: ClusterView, { topic, leader, replicas }: Partition) =>
  requiredIsrSize(view, topic, leader, replicas.length);

const partitionMetrics: readonly PartitionMetric[] = [
  leaderMetric('UnderReplicated', (_view, partition) =>
    partition.isr.length < originalReplicaCount(partition) ? 1 : 0,
  ),
  leaderMetric('UnderMinIsr', (view, partition) => (isIsrTooSmall(partition.isr, minIsrOf(view, partition)) ? 1 : 0)),
  leaderMetric('AtMinIsr', (view, partition) => (partition.isr.length === minIsrOf(view, partition) ? 1 : 0)),
  leaderMetric('InSyncReplicasCount', (_view, { isr }) => isr.length),
  leaderMetric('ReplicasCount', (_view, partition) => originalReplicaCount(partition)),
  leaderMetric('LastStableOffsetLag', (view, partition, log) =>
    log().endOffset > 0 && hasActiveLeader(view, partition)
      ? readableEndOffset(view, partition, 'read_uncommitted') - readableEndOffset(view, partition, 'read_committed')
      : 0,
  ),
  logMetric('LogStartOffset', ({ startOffset }) => startOffset),
  logMetric('LogEndOffset', ({ endOffset }) => endOffset),
  logMetric('NumLogSegments', (log, view, partition) => [...segmentsOf(view, partition, log)].length),
  logMetric('Size', (log, view, partition) => (log.endOffset === 0 ? 0 : bytesOfLog(view, partition, log))),
];

/** The JMX objects of a broker's replicas. The partitions are read page by page. */
export function* partitionBeans(view: ClusterView, { id }: ClusterNode): Iterable<MetricBean> {
  // If no record was ever written in the cluster, we need not query the log of each partition.
  const hasNoLogs = view.hasNoLogs();
  for (const page of view.partitionsOnBroker(id))
    for (const current of page) {
      // A broker reports the state that it knows. If its link to the controller is cut, that state may be old, or
      // the broker may not know the partition at all.
      const partition = view.partitionKnownTo(id, current);
      if (!partition || view.isOffline(partition, id)) continue;
      let cachedLog: ReplicaLog | undefined = hasNoLogs ? emptyLog(id) : undefined;
      const log = () => (cachedLog ??= view.replicaLogs(partition).get(id) ?? emptyLog(id));
      for (const { domain, type, name, read } of partitionMetrics)
        yield {
          domain,
          keys: [
            ['type', type],
            ['name', name],
            ['topic', partition.topic],
            ['partition', String(partition.partition)],
          ],
          attributes: () => [['Value', read(view, partition, id, log)]],
        };
    }
}
