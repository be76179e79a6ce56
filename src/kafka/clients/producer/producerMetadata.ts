import type { JavaException } from '../../../base/jvm/exception';
import type { MetadataResponseTopic } from '../../../base/protocol/messages/metadata';
import type { NodeConnection } from '../../../base/protocol/network';
import { type Err, err, ok, type Result } from '../../../base/result';
import type { Waiting } from '../../../base/waiting';
import { isAnswering } from '../bootstrap';
import type { ClusterMetadata, ConnectedNode } from '../clusterMetadata';
import { exceptionOf, timeoutException } from '../exceptions';
import { RetryDeadline } from '../retryDeadline';
import { clientVersions } from '../versions';

/** The pause before the next metadata request, ms (the default of retry.backoff.ms). */
const metadataBackoffMs = 100;

const invalidTopic = 'org.apache.kafka.common.errors.InvalidTopicException';

export interface PartitionLeader {
  readonly partition: number;
  /** Broker id, or -1 without a leader. */
  readonly leader: number;
}

/** A producer's metadata about topics (org.apache.kafka.clients.producer.internals.ProducerMetadata). */
export class ProducerMetadata {
  private readonly topics = new Map<string, readonly PartitionLeader[]>();
  private readonly topicIds = new Map<string, string>();
  /** Topics whose names brokers have refused. The producer does not ask for them again. */
  private readonly invalidTopics = new Set<string>();
  private readonly leaders = new Map<string, ConnectedNode>();
  private readonly lastTimeoutMs = new Map<number, number>();
  /**
   * The node that `partitionsOf` asked last. The producer uses this node's metadata until a leader fails, even if the
   * metadata is outdated.
   */
  private metadataSource: NodeConnection | undefined;

  constructor(
    readonly cluster: ClusterMetadata,
    private readonly maxBlockMs: number,
    private readonly requestTimeoutMs: number,
  ) {}

  /** Unlike `partitionsOf`, it creates no generator. That counts in a load of millions of records. */
  knownPartitionsOf(topic: string): Result<readonly PartitionLeader[], JavaException> | undefined {
    const known = this.topics.get(topic);
    return known && ok(known);
  }

  /** KafkaProducer.waitOnMetadata: asks until the topic is known, at most for `limitMs`. */
  *partitionsOf(topic: string, limitMs: number): Waiting<Result<readonly PartitionLeader[], JavaException>> {
    const known = this.knownPartitionsOf(topic);
    if (known) return known;
    if (this.invalidTopics.has(topic)) return err({ exception: invalidTopic, message: topic });
    const { clock } = this.cluster.clientContext.environment;
    const deadline = new RetryDeadline(clock, limitMs);
    const timedOut = (cause?: JavaException) =>
      err(timeoutException(`Topic ${topic} not present in metadata after ${this.maxBlockMs} ms.`, cause));
    const connection = yield* this.cluster.bootstrap(limitMs);
    if (!connection) return timedOut();
    this.metadataSource = connection;
    for (;;) {
      const { correlationId } = this.cluster;
      const answer = yield* this.fetchTopic(connection, topic);
      // Without time to wait, the answer comes too late for this record.
      if (answer?.errorCode === 'NONE') return this.maxBlockMs === 0 ? timedOut() : ok(this.topics.get(topic)!);
      if (this.cluster.fatalError) return err(this.cluster.fatalError);
      const error = answer?.errorCode ?? 'UNKNOWN_TOPIC_OR_PARTITION';
      this.cluster.warnOfTopicErrors(correlationId, `${topic}=${error}`);
      if (error === 'INVALID_TOPIC_EXCEPTION') return this.markInvalid(topic);
      this.cluster.clientContext.environment.noteSetback?.({ kind: 'topic', topic });
      const hasTimeToRetry = yield* deadline.waitForNextAttempt(metadataBackoffMs);
      if (hasTimeToRetry) continue;
      const { toolVersion } = this.cluster.clientContext.environment.profile;
      const hasCause = answer !== undefined && clientVersions[toolVersion].metadataTimeoutHasCause;
      return timedOut(hasCause ? exceptionOf({ errorCode: error, errorMessage: null }) : undefined);
    }
  }

  /** Asks once for an unknown topic. Returns whether `partitionsOf` would still have to wait. */
  *isMissing(topic: string): Waiting<boolean> {
    return !(yield* this.partitionsOf(topic, 0)).ok && !this.invalidTopics.has(topic) && !this.cluster.fatalError;
  }

  /** The cached connection to a partition's leader, or a new one. Undefined if no leader is cached or reachable. */
  *leaderOf(topic: string, partition: number): Waiting<ConnectedNode | undefined> {
    const partitionName = `${topic}-${partition}`;
    const known = this.leaders.get(partitionName) ?? (yield* this.findLeader(topic, partition));
    if (known) this.leaders.set(partitionName, known);
    else {
      this.metadataSource = undefined;
      this.cluster.clientContext.environment.noteSetback?.({ kind: 'leader', topic, partition });
    }
    return known;
  }

  /** The topic's id in the last metadata, as a field of a request. */
  idOf(topic: string): { readonly topicId?: string } {
    const topicId = this.topicIds.get(topic);
    return topicId === undefined ? {} : { topicId };
  }

  /** Forgets a leader that does not answer or no longer leads, so that the metadata is read again. */
  forgetLeader(topic: string, partition: number): void {
    const partitionName = `${topic}-${partition}`;
    const leader = this.leaders.get(partitionName);
    if (leader) this.cluster.disconnect(leader.nodeId);
    this.leaders.delete(partitionName);
    this.metadataSource = undefined;
  }

  /**
   * A real producer asks a random broker for metadata, so it finds one that knows of an election sooner or later. In
   * recordings of a leader that is cut off, that happens after the second timeout.
   */
  noteTimeout(nodeId: number): void {
    const { clock, hasOldEffect } = this.cluster.clientContext.environment;
    const earlierMs = this.lastTimeoutMs.get(nodeId);
    // The requests in flight fail together.
    if (earlierMs !== undefined && clock.ownMs - earlierMs < this.requestTimeoutMs) return;
    this.lastTimeoutMs.set(nodeId, clock.ownMs);
    if (earlierMs !== undefined && !hasOldEffect?.('producerAsksOneBroker')) this.cluster.askAnotherNode();
  }

  private *findLeader(topic: string, partition: number): Waiting<ConnectedNode | undefined> {
    const { metadataSource, cluster } = this;
    const connection =
      metadataSource && (yield* isAnswering(cluster.clientContext, metadataSource))
        ? metadataSource
        : yield* cluster.connectToAnyNode();
    const mayCreate = !cluster.clientContext.environment.hasOldEffect?.('producerLeavesTopicDeleted');
    const answer = connection && (yield* this.fetchTopic(connection, topic, mayCreate));
    if (mayCreate && answer && answer.errorCode !== 'NONE' && this.topics.delete(topic)) {
      cluster.warnOfTopicErrors(cluster.correlationId, `${topic}=${answer.errorCode}`);
      // The topic was deleted, and the first request may have created it again.
      yield* this.fetchTopic(connection, topic);
    }
    const leader = this.topics.get(topic)?.find((each) => each.partition === partition)?.leader ?? -1;
    return leader < 0 ? undefined : yield* this.cluster.connectTo(leader);
  }

  /** Asks for a topic, which the broker may then create. Keeps its partitions and its id. */
  private *fetchTopic(
    connection: NodeConnection,
    topic: string,
    mayCreate = true,
  ): Waiting<MetadataResponseTopic | undefined> {
    const options = { allowAutoTopicCreation: mayCreate, timeoutMs: this.requestTimeoutMs };
    const [answer] = yield* this.cluster.fetchTopics(connection, [topic], options);
    if (answer?.errorCode !== 'NONE') return answer;
    const known = answer.partitions.map(({ partitionIndex, leaderId }) => ({
      partition: partitionIndex,
      leader: leaderId,
    }));
    this.topics.set(topic, known);
    if (answer.topicId !== undefined) this.topicIds.set(topic, answer.topicId);
    return answer;
  }

  private markInvalid(topic: string): Err<JavaException> {
    this.invalidTopics.add(topic);
    return err(this.cluster.reportInvalidTopics(topic));
  }
}
