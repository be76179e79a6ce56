import type { TopicPartition } from '../../../base/protocol/topicPartition';
import { PhraseError } from '../../../base/text/phrase';
import type { Partition } from '../../../sim/model/cluster';
import { NotFoundError } from './notFoundError';

/** A partition as clients see it. The ELR is empty if the cluster has none. */
export type RealPartition = Pick<
  Partition,
  'partition' | 'leader' | 'leaderEpoch' | 'replicas' | 'isr' | 'elr' | 'lastKnownElr'
>;

/** The offset that a group has committed in a partition. */
export interface RealCommit extends TopicPartition {
  readonly offset: number;
}

/** A group as clients see it. */
export interface RealGroup {
  readonly state: string;
  readonly members: number;
}

/** A real cluster cannot provide this value at the moment, so the check is skipped. The message gives the reason. */
export class ValueUnavailable extends PhraseError {}

/**
 * Read access to a real Kafka cluster, for checks. It has only what Kafka's clients can see. Every method may throw
 * ValueUnavailable.
 */
export interface RealView {
  /** Names of all topics except internal ones. */
  topics(): Promise<readonly string[]>;
  /** The partitions, sorted by number; undefined if there is no such topic. */
  partitions(topic: string): Promise<readonly RealPartition[] | undefined>;
  /** Ids of all brokers that the cluster had when the lab began. */
  brokers(): Promise<readonly number[]>;
  /** Ids of the brokers that the cluster sees as alive. */
  aliveBrokers(): Promise<readonly number[]>;
  /** Id of the active controller; null if there is none. */
  controller(): Promise<number | null>;
  /** A configuration's value; undefined if there is no such configuration. `resource` is a topic name or broker id. */
  config(kind: 'topic' | 'broker', resource: string, config: string): Promise<string | undefined>;
  /** The start offset, high watermark or end offset of a log: the leader's log, or that of `broker`. */
  offset(partition: TopicPartition, position: 'start' | 'high watermark' | 'end', broker?: number): Promise<number>;
  /** Undefined if there is no such group. */
  group(id: string): Promise<RealGroup | undefined>;
  /** The offsets that a group has committed, by partition name such as "orders-0". */
  committedOffsets(id: string): Promise<ReadonlyMap<string, RealCommit>>;
  /**
   * "running", "stopped", "killed" or "paused". The cluster does not know how a process ended, but the lab that ended
   * it does.
   */
  processState(id: number): Promise<string>;
  /**
   * The state of a broker's session: "alive", "silent" (no heartbeats, but not expired yet), "fenced" (KRaft) or "gone"
   * (ZooKeeper).
   */
  sessionState(id: number): Promise<string>;
}

/** The partitions of a topic. @throws NotFoundError */
export async function realTopicOf(cluster: RealView, name: string): Promise<readonly RealPartition[]> {
  const partitions = await cluster.partitions(name);
  if (!partitions) throw new NotFoundError(['there is no topic {0}', name]);
  return partitions;
}

/** A configuration's value as checks compare it. @throws NotFoundError */
export async function realConfig(
  cluster: RealView,
  kind: 'topic' | 'broker',
  resource: string,
  config: string,
): Promise<string> {
  const value = await cluster.config(kind, resource, config);
  if (value === undefined) throw new NotFoundError([`${kind}s have no setting {0}`, config]);
  return value;
}
