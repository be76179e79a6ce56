import type { Sentence } from '../../../base/text/korean/sentences';
import { Measurements } from '../../../sim/metrics/measurements';
import { Meter } from '../../../sim/metrics/meter';
import { metricName, metricsOf } from '../../../sim/metrics/metricsOf';
import type { ClusterNode } from '../../../sim/model/cluster';
import { isController } from '../../../sim/model/liveness';
import { jmxPort } from '../../../sim/model/ports';
import type { StoredCluster } from '../../../sim/model/storedCluster';

/** A metric of one node with its value. `kafka-lab metrics --format json` prints these fields. */
export interface MetricReading {
  /** Its JMX name. */
  readonly name: string;
  /** The property `name` of its JMX name. */
  readonly shortName: string;
  /** The value of a gauge. For a meter: the number of events since the process started. */
  readonly value: number;
  /** For a meter: the moving average of the last minute. */
  readonly perSecond?: number;
  readonly healthy: boolean;
  /** A sentence that explains what the metric counts. */
  readonly counts: Sentence;
}

/** The metrics of a node. There are none unless its process runs. */
export interface NodeReadings {
  readonly id: number;
  readonly role: ClusterNode['role'];
  readonly process: ClusterNode['process'];
  readonly jmxUrl: string;
  readonly metrics: readonly MetricReading[];
}

/** Reads the metrics of these nodes. The metrics have a fixed order: those for the most urgent problems come first. */
export function nodeReadings(view: StoredCluster, nodes: readonly ClusterNode[]): readonly NodeReadings[] {
  const measurements = new Measurements(view);
  const active = view.nodes().filter((node) => node.process === 'running' && measurements.isActiveController(node));
  return nodes.map((node) => ({
    id: node.id,
    role: node.role,
    process: node.process,
    jmxUrl: `service:jmx:rmi:///jndi/rmi://${node.host}:${jmxPort(node)}/jmxrmi`,
    metrics: node.process === 'running' ? readingsOf(measurements, node, active) : [],
  }));
}

/** @param active the running nodes that act as the active controller */
function readingsOf(
  measurements: Measurements,
  node: ClusterNode,
  active: readonly ClusterNode[],
): readonly MetricReading[] {
  // Early in a migration, ZooKeeper and the quorum each have an active controller. So compare only nodes of one kind.
  // `isController` is true for a node with the KRaft role `controller`, and false for a broker in ZooKeeper mode.
  const hasOtherActive = active.some((each) => each.id !== node.id && isController(each) === isController(node));
  return metricsOf(measurements.view, node).map((metric) => {
    const reading = metric.read(measurements, node);
    const value = reading instanceof Meter ? reading.count : Number(reading);
    // Only the sum over all nodes shows that a controller is missing, or that there are two.
    const isControllerCountWrong =
      metric.name === 'ActiveControllerCount' && (active.length === 0 || (hasOtherActive && value > 0));
    return {
      name: metricName(metric),
      shortName: metric.name,
      value,
      ...(reading instanceof Meter && { perSecond: reading.movingRate(/* minutes */ 1) }),
      healthy: !isControllerCountWrong && value <= (metric.healthyUpTo ?? Number.POSITIVE_INFINITY),
      counts: metric.description,
    };
  });
}
