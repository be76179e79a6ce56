import { metricReleases } from '../../base/profiles/metricReleases';
import type { Metric } from './metric';

// The sets of profiles in which a metric exists: all of them, or Kafka 3.9 and later.
const { all, since39 } = metricReleases;
const replicaManager = { domain: 'kafka.server', type: 'ReplicaManager', owner: 'broker', profiles: all } as const;
const controller = { domain: 'kafka.controller', type: 'KafkaController', owner: 'controller', profiles: all } as const;

/**
 * The metrics with one value per node, the most urgent first. Their names and values follow Kafka's
 * ReplicaManager, AbstractFetcherManager, LogManager, KafkaController, ControllerMetadataMetrics and
 * QuorumControllerMetrics.
 *
 * - `owner` says which nodes have the metric. With ZooKeeper, every broker also has the metrics of a 'controller'.
 * - A value above `healthyUpTo` is a problem. Without this field, every value is healthy.
 * - `totalsOf` returns the counts of the whole cluster for every KRaft controller, and for the active controller in
 *   ZooKeeper mode. For other nodes it returns undefined.
 * - The second argument of `meter` is the value of the JMX attribute EventType.
 */
export const metrics: readonly Metric[] = [
  {
    ...controller,
    name: 'OfflinePartitionsCount',
    description: 'partitions without a leader: clients cannot read or write them',
    healthyUpTo: 0,
    read: (cluster, node) => cluster.totalsOf(node)?.offline ?? 0,
  },
  {
    ...replicaManager,
    name: 'UnderMinIsrPartitionCount',
    description: 'partitions whose ISR is below min.insync.replicas: writes with acks=all fail',
    healthyUpTo: 0,
    read: (cluster, node) => cluster.partitionsOf(node).underMinIsr,
  },
  {
    ...replicaManager,
    name: 'UnderReplicatedPartitions',
    description: 'partitions with a replica outside the ISR',
    healthyUpTo: 0,
    read: (cluster, node) => cluster.partitionsOf(node).underReplicated,
  },
  {
    ...replicaManager,
    name: 'OfflineReplicaCount',
    description: 'replicas in log directories that have failed',
    healthyUpTo: 0,
    read: (cluster, node) => cluster.offlineReplicas(node),
  },
  {
    domain: 'kafka.log',
    type: 'LogManager',
    name: 'OfflineLogDirectoryCount',
    description: 'log directories that have failed',
    owner: 'broker',
    profiles: all,
    healthyUpTo: 0,
    read: ({ view }, { id }) => view.failedDirs(id).size,
  },
  {
    ...replicaManager,
    name: 'PartitionsWithLateTransactionsCount',
    description: 'partitions with a transaction that should have timed out: it blocks read_committed consumers',
    profiles: since39,
    healthyUpTo: 0,
    read: (cluster, node) => cluster.lateTransactionCount(node),
  },
  {
    domain: 'kafka.controller',
    type: 'ControllerStats',
    name: 'UncleanLeaderElectionsPerSec',
    description: 'elections of a replica outside the ISR: records may be lost',
    owner: 'controller',
    profiles: all,
    healthyUpTo: 0,
    read: (cluster, node) => cluster.uncleanElections(node),
  },
  {
    ...controller,
    name: 'FencedBrokerCount',
    description: 'registered brokers that the controller has fenced',
    profiles: since39,
    healthyUpTo: 0,
    read: (cluster, node) => cluster.totalsOf(node)?.fencedBrokers ?? 0,
  },
  {
    ...controller,
    name: 'ActiveBrokerCount',
    description: 'registered brokers that are not fenced',
    profiles: since39,
    read: (cluster, node) => cluster.totalsOf(node)?.activeBrokers ?? 0,
  },
  {
    ...controller,
    name: 'PreferredReplicaImbalanceCount',
    description: 'partitions whose leader is not the preferred leader',
    healthyUpTo: 0,
    read: (cluster, node) => cluster.totalsOf(node)?.withoutPreferredLeader ?? 0,
  },
  {
    domain: 'kafka.server',
    type: 'ReplicaFetcherManager',
    name: 'MaxLag',
    tags: [['clientId', 'Replica']],
    description: 'the largest lag among the follower replicas of the broker, in records',
    owner: 'broker',
    profiles: all,
    healthyUpTo: 0,
    read: (cluster, node) => cluster.maxLag(node),
  },
  {
    ...controller,
    name: 'ActiveControllerCount',
    description: '1 at the active controller, 0 at the others',
    read: (cluster, node) => (cluster.isActiveController(node) ? 1 : 0),
  },
  {
    ...replicaManager,
    name: 'AtMinIsrPartitionCount',
    description: 'partitions whose ISR is exactly min.insync.replicas',
    read: (cluster, node) => cluster.partitionsOf(node).atMinIsr,
  },
  {
    ...replicaManager,
    name: 'ReassigningPartitions',
    description: 'partitions that are being reassigned',
    read: (cluster, node) => cluster.reassigningCount(node),
  },
  {
    ...replicaManager,
    name: 'IsrShrinksPerSec',
    description: 'followers that a leader removed from an ISR',
    read: (cluster, node) => cluster.meter(node, 'shrinks', ({ isrShrinks }) => isrShrinks),
  },
  {
    ...replicaManager,
    name: 'IsrExpandsPerSec',
    description: 'followers that a leader added to an ISR',
    read: (cluster, node) => cluster.meter(node, 'expands', ({ isrExpands }) => isrExpands),
  },
  {
    ...replicaManager,
    name: 'LeaderCount',
    description: 'partitions that the broker leads',
    read: (cluster, node) => cluster.partitionsOf(node).leaders,
  },
  {
    ...replicaManager,
    name: 'PartitionCount',
    description: 'partitions of which the broker has a replica',
    read: (cluster, node) => cluster.partitionsOf(node).replicas,
  },
  {
    domain: 'kafka.server',
    type: 'BrokerTopicMetrics',
    name: 'MessagesInPerSec',
    description: 'records that producers wrote to the broker',
    owner: 'broker',
    profiles: all,
    read: (cluster, node) => cluster.meter(node, 'messages', ({ messages }) => messages),
  },
  {
    ...controller,
    name: 'GlobalTopicCount',
    description: 'topics of the cluster',
    read: (cluster, node) => cluster.totalsOf(node)?.topics ?? 0,
  },
  {
    ...controller,
    name: 'GlobalPartitionCount',
    description: 'partitions of the cluster',
    read: (cluster, node) => cluster.totalsOf(node)?.partitions ?? 0,
  },
];
