import type { TopicSubscription } from '../../../base/protocol/clientNeeds';
import { brokerIdList } from '../../../base/protocol/fields';
import type { MetadataResponsePartition, MetadataResponseTopic } from '../../../base/protocol/messages/metadata';
import type { NodeConnection } from '../../../base/protocol/network';
import type { Waiting } from '../../../base/waiting';
import type { ClusterMetadata, ConnectedNode } from '../clusterMetadata';
import { ConsumerFailure } from './consumerFailure';
import type { ConsumerSettings } from './consumerSettings';
import type { LeaderAndEpoch } from './position';

/** A consumer's metadata about topics (org.apache.kafka.clients.consumer.internals.ConsumerMetadata). */
export class TopicMetadata {
  private lastLoggedErrors = '';
  /** The correlation id in the next warning about topic errors. It is only printed, so any start value works. */
  private correlationId = 2;
  private topics = new Map<string, MetadataResponseTopic>();
  /** The cluster time (ms) of the last complete metadata; undefined if it must be read again. */
  private lastRefreshMs: number | undefined;
  private invalidationsAtRefresh = 0;
  /** A cache of partitions with their leaders, by topic name and partition number. `forgetLeaders` clears it. */
  private readonly leaders = new Map<string, ReadonlyMap<number, MetadataResponsePartition>>();
  private readonly unknownTopics = new Set<string>();

  constructor(
    private readonly cluster: ClusterMetadata,
    private readonly settings: ConsumerSettings,
  ) {}

  /**
   * A subscription's existing topics. Reads the metadata again if it is old (metadata.max.age.ms), stale or incomplete.
   * This may create a missing topic, if that is allowed. Logs the errors of topics.
   * @throws ConsumerFailure
   */
  *subscribedTopics(connection: NodeConnection, subscription: TopicSubscription): Waiting<readonly string[]> {
    const { nowMs } = this.cluster.clientContext.environment.clock;
    const isFresh = this.lastRefreshMs !== undefined && nowMs - this.lastRefreshMs < this.settings.metadataMaxAgeMs;
    if (isFresh && this.invalidationsAtRefresh === this.cluster.invalidationCount) return [...this.topics.keys()];
    this.invalidationsAtRefresh = this.cluster.invalidationCount;
    const isByName = subscription.kind === 'topics';
    const names = isByName ? subscription.topics : yield* this.matchingTopics(connection, subscription.matches);
    for (let attempt = 0; ; attempt++) {
      const answers = yield* this.fetchTopics(connection, names, isByName && this.settings.allowsAutoCreateTopics);
      const failed = answers.filter(({ errorCode }) => errorCode !== 'NONE');
      const errors = failed.map(({ name, errorCode }) => `${name}=${errorCode}`).join(', ');
      if (errors !== '' && errors !== this.lastLoggedErrors)
        this.cluster.warnOfTopicErrors(this.correlationId++, errors);
      this.throwIfInvalid(failed);
      const changed = errors !== this.lastLoggedErrors;
      this.lastLoggedErrors = errors;
      // A topic that was just created appears in the next response. So ask again if the errors are new, at most three
      // times in total.
      if (errors === '' || !changed || attempt === 2) {
        const knownTopics = answers.filter(({ errorCode }) => errorCode === 'NONE');
        this.topics = new Map(knownTopics.map((topic) => [topic.name ?? '', topic]));
        this.lastRefreshMs = errors === '' ? nowMs : undefined;
        return [...this.topics.keys()];
      }
    }
  }

  /** Marks the metadata as old, so that the next call of `subscribedTopics` reads it again. */
  expire(): void {
    this.lastRefreshMs = undefined;
  }

  idOf(name: string): string | undefined {
    return this.topics.get(name)?.topicId;
  }

  nameOf(topicId: string): string | undefined {
    const found = [...this.topics.values()].find((topic) => topic.topicId === topicId)?.name ?? undefined;
    if (found === undefined) this.expire();
    return found;
  }

  /** The number of partitions of each existing topic. Requests the metadata of topics that are not subscribed. */
  *partitionCounts(connection: NodeConnection, names: readonly string[]): Waiting<ReadonlyMap<string, number>> {
    const others = names.filter((name) => !this.topics.has(name));
    const answers = others.length > 0 ? yield* this.fetchTopics(connection, others) : [];
    const knownTopics = new Map([...answers.map((topic) => [topic.name ?? '', topic] as const), ...this.topics]);
    return new Map(
      names.flatMap((name) => {
        const topic = knownTopics.get(name);
        return topic?.errorCode === 'NONE' ? [[name, topic.partitions.length] as const] : [];
      }),
    );
  }

  /** Forgets the leaders, because they may have changed. The next lookup of a topic requests its metadata. */
  forgetLeaders(): void {
    this.leaders.clear();
  }

  /** Whether a broker has answered that the topic does not exist. */
  *isUnknown(connection: NodeConnection, topic: string): Waiting<boolean> {
    return !(yield* this.partition(connection, topic, 0)) && this.unknownTopics.has(topic);
  }

  /** The connection to a partition's leader, if it answers now. */
  *connectToLeader(connection: NodeConnection, topic: string, partition: number): Waiting<ConnectedNode | undefined> {
    const leader = (yield* this.partition(connection, topic, partition))?.leaderId ?? -1;
    const node = leader >= 0 ? yield* this.cluster.connectTo(leader) : undefined;
    if (!node) this.expire();
    return node;
  }

  /** Whether a broker has an online replica of a partition (Cluster.nodeIfOnline). */
  *isOnline(connection: NodeConnection, topic: string, partition: number, nodeId: number): Waiting<boolean> {
    const described = yield* this.partition(connection, topic, partition);
    if (!described || !this.cluster.findNode(nodeId)) return false;
    const isOffline = brokerIdList(described.offlineReplicas ?? '').includes(nodeId);
    return brokerIdList(described.replicaNodes).includes(nodeId) && !isOffline;
  }

  /** The leader of a partition in the metadata, even if it does not answer; undefined if there is none. */
  *leaderAndEpoch(connection: NodeConnection, topic: string, partition: number): Waiting<LeaderAndEpoch | undefined> {
    const described = yield* this.partition(connection, topic, partition);
    const leader = described && this.cluster.findNode(described.leaderId);
    return leader && { leader, epoch: described.leaderEpoch ?? -1 };
  }

  private *partition(
    connection: NodeConnection,
    topic: string,
    partition: number,
  ): Waiting<MetadataResponsePartition | undefined> {
    let partitions = this.leaders.get(topic);
    if (!partitions) {
      const [answer] = yield* this.fetchTopics(connection, [topic]);
      if (answer) this.throwIfInvalid([answer]);
      if (answer?.errorCode === 'UNKNOWN_TOPIC_OR_PARTITION') this.unknownTopics.add(topic);
      else this.unknownTopics.delete(topic);
      partitions = new Map(answer?.partitions.map((each) => [each.partitionIndex, each]));
      this.leaders.set(topic, partitions);
    }
    return partitions.get(partition);
  }

  private *fetchTopics(connection: NodeConnection, names: readonly string[], allowAutoTopicCreation = false) {
    const timeoutMs = this.settings.requestTimeoutMs;
    return yield* this.cluster.fetchTopics(connection, names, { allowAutoTopicCreation, timeoutMs });
  }

  private *matchingTopics(connection: NodeConnection, matches: (topic: string) => boolean): Waiting<readonly string[]> {
    const inFlight = yield* this.cluster.sendAndWait(
      connection,
      'Metadata',
      { topics: null }, // Null requests all topics.
      this.settings.requestTimeoutMs,
      ({ topics }) => Array.from(topics, ({ name, isInternal = false }) => ({ name: name ?? '', isInternal })),
    );
    const names = inFlight.value ?? []; // `value` is undefined if no response came.
    const { excludesInternalTopics } = this.settings;
    return names
      .filter(({ name, isInternal }) => !(excludesInternalTopics && isInternal) && matches(name))
      .map(({ name }) => name);
  }

  private throwIfInvalid(failed: readonly MetadataResponseTopic[]): void {
    const invalid = failed.filter(({ errorCode }) => errorCode === 'INVALID_TOPIC_EXCEPTION').map(({ name }) => name);
    if (invalid.length > 0) throw new ConsumerFailure(this.cluster.reportInvalidTopics(invalid.join(', ')));
  }
}
