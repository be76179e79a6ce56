import { readableEnd } from '../log/read';
import { isServed } from '../log/replication';
import { bytesOfLog, segmentsOf } from '../log/segments';
import type { ClusterNode, Partition } from '../model/cluster';
import { neededIsr } from '../model/effectiveConfig';
import { emptyLog, type ReplicaLog } from '../model/log';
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
function ofLeader(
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

function ofLog(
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

const originalReplicas = ({ replicas, addingReplicas }: Partition) => replicas.length - addingReplicas.length;

const needed = (view: ClusterView, { topic, leader, replicas }: Partition) =>
  neededIsr(view, topic, leader, replicas.length);

const partitionMetrics: readonly PartitionMetric[] = [
  ofLeader('UnderReplicated', (_view, partition) => (partition.isr.length < originalReplicas(partition) ? 1 : 0)),
  ofLeader('UnderMinIsr', (view, partition) => (partition.isr.length < needed(view, partition) ? 1 : 0)),
  ofLeader('AtMinIsr', (view, partition) => (partition.isr.length === needed(view, partition) ? 1 : 0)),
  ofLeader('InSyncReplicasCount', (_view, { isr }) => isr.length),
  ofLeader('ReplicasCount', (_view, partition) => originalReplicas(partition)),
  ofLeader('LastStableOffsetLag', (view, partition, log) =>
    log().endOffset > 0 && isServed(view, partition)
      ? readableEnd(view, partition, 'read_uncommitted') - readableEnd(view, partition, 'read_committed')
      : 0,
  ),
  ofLog('LogStartOffset', ({ startOffset }) => startOffset),
  ofLog('LogEndOffset', ({ endOffset }) => endOffset),
  ofLog('NumLogSegments', (log, view, partition) => [...segmentsOf(view, partition, log)].length),
  ofLog('Size', (log, view, partition) => (log.endOffset === 0 ? 0 : bytesOfLog(view, partition, log))),
];

/** The JMX objects of a broker's replicas, in pages of the state. */
export function* partitionBeans(view: ClusterView, { id }: ClusterNode): Iterable<MetricBean> {
  const hasNoLogs = view.hasNoLogs();
  for (const page of view.partitionsOnBroker(id))
    for (const present of page) {
      const partition = view.partitionKnownTo(id, present);
      if (!partition) continue;
      let known: ReplicaLog | undefined = hasNoLogs ? emptyLog(id) : undefined;
      const log = () => (known ??= view.replicaLogs(partition).get(id) ?? emptyLog(id));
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
