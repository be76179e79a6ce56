import { type ClusterNode, noLeader } from '../model/cluster';
import { isBroker, isController } from '../model/liveness';
import { profilesWithIntegerRaftMetrics } from '../profiles/metricReleases';
import type { Measurements } from './measurements';
import { Meter } from './meter';
import type { Metric, MetricAttributes, MetricBean, MetricValue } from './metric';
import { jmxNameOf, metricsOf } from './metricsOf';
import { partitionBeans } from './partitionBeans';

/** BrokerState.RUNNING. The states of a broker that is starting or stopping are not simulated. */
const brokerStateRunning = 3;

/** The JMX objects of a node: those of the node itself first, then those of its replicas. */
export function* nodeBeans(measurements: Measurements, node: ClusterNode): Iterable<MetricBean> {
  const { view } = measurements;
  for (const metric of metricsOf(view, node))
    yield { ...jmxNameOf(metric), attributes: () => attributesOf(measurements, node, metric) };
  if (isBroker(node)) {
    yield serverBean('KafkaServer', 'BrokerState', brokerStateRunning);
    yield serverBean('KafkaServer', 'ClusterId', view.clusterId);
  }
  if (isController(node)) yield serverBean('ControllerServer', 'ClusterId', view.clusterId);
  // In a KRaft cluster, brokers have Raft metrics too, because they follow the metadata log as observers.
  const isKraftCluster = view.controller.quorum.holdsMetadata;
  if (isController(node) || isKraftCluster)
    yield {
      domain: 'kafka.server',
      keys: [['type', 'raft-metrics']],
      attributes: () => raftAttributes(measurements, node),
    };
  if (isBroker(node)) yield* partitionBeans(view, node);
}

function serverBean(type: string, name: string, value: MetricValue): MetricBean {
  return {
    domain: 'kafka.server',
    keys: [
      ['type', type],
      ['name', name],
    ],
    attributes: () => [['Value', value]],
  };
}

function attributesOf(measurements: Measurements, node: ClusterNode, metric: Metric): MetricAttributes {
  const value = metric.read(measurements, node);
  return value instanceof Meter ? meterAttributes(value) : [['Value', value]];
}

/** com.yammer.metrics.reporting.JmxReporter.Meter. `{ double }` marks a Java Double, which is printed as "3.0". */
function meterAttributes(meter: Meter): MetricAttributes {
  return [
    ['Count', meter.count],
    ['EventType', meter.eventType],
    ['FifteenMinuteRate', { double: meter.movingRate(15) }],
    ['FiveMinuteRate', { double: meter.movingRate(5) }],
    ['MeanRate', { double: meter.meanRate }],
    ['OneMinuteRate', { double: meter.movingRate(1) }],
    ['RateUnit', 'SECONDS'],
  ];
}

/** org.apache.kafka.raft.internals.KafkaRaftMetrics */
function raftAttributes({ quorum, view }: Measurements, { id }: ClusterNode): MetricAttributes {
  const { leaderId, leaderEpoch, highWatermark, voters, observers } = quorum;
  const isVoter = voters.some(({ replicaId }) => replicaId === id);
  const { logEndOffset } = [...voters, ...observers].find(({ replicaId }) => replicaId === id) ?? { logEndOffset: 0 };
  const voterState = leaderId === noLeader ? 'unattached' : 'follower';
  const raftValue = (value: number): MetricValue =>
    profilesWithIntegerRaftMetrics.has(view.profile.id) ? value : { double: value };
  return [
    ['current-epoch', raftValue(leaderEpoch)],
    ['current-leader', raftValue(leaderId)],
    ['current-state', leaderId === id ? 'leader' : isVoter ? voterState : 'observer'],
    ['high-watermark', raftValue(highWatermark)],
    ['log-end-epoch', raftValue(leaderEpoch)],
    ['log-end-offset', raftValue(logEndOffset)],
  ];
}
