import type { ProfileId } from '../../base/profiles/profile';
import type { Sentence } from '../../base/text/korean/sentences';
import type { ClusterNode } from '../model/cluster';
import type { Measurements } from './measurements';
import type { Meter } from './meter';

/** The value of an attribute. `{ double }` marks a Java Double, which is printed as "3.0" and not as "3". */
export type MetricValue = number | string | { readonly double: number };

/** The name of a JMX object (javax.management.ObjectName). */
export interface JmxName {
  readonly domain: string;
  /** The properties of the name, in Kafka's order. */
  readonly keys: readonly (readonly [key: string, value: string])[];
}

/** The name as text, such as `kafka.server:type=ReplicaManager,name=LeaderCount`. */
export function jmxName({ domain, keys }: JmxName): string {
  return `${domain}:${keys.map(([key, value]) => `${key}=${value}`).join()}`;
}

export type MetricAttributes = readonly (readonly [name: string, value: MetricValue])[];

/** A JMX object of a node (MBean). Its values are computed when they are read. */
export interface MetricBean extends JmxName {
  readonly attributes: () => MetricAttributes;
}

/** The nodes that have a metric. With ZooKeeper, every broker also has the metrics of a 'controller'. */
export type MetricOwner = 'broker' | 'controller';

/** A metric with one value per node. */
export interface Metric {
  readonly domain: string;
  readonly type: string;
  readonly name: string;
  /** Further properties of its JMX name. */
  readonly tags?: readonly (readonly [key: string, value: string])[];
  readonly description: Sentence;
  readonly owner: MetricOwner;
  /** The profiles in which the metric exists (profiles/metricReleases). */
  readonly profiles: ReadonlySet<ProfileId>;
  /** A value above this is a problem. If it is undefined, every value is healthy. */
  readonly healthyUpTo?: number;
  readonly read: (cluster: Measurements, node: ClusterNode) => number | string | Meter;
}
