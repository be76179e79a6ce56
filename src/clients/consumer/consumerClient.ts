import type { NodeConnection } from '../../protocol/network';
import type { TopicPartition } from '../../protocol/topicPartition';
import { warnOfStaticBackoff } from '../backoffWarning';
import { resolveBootstrap, setupTimeoutOf } from '../bootstrap';
import { ClusterMetadata } from '../cluster';
import { missingInstance, type Properties } from '../configDef';
import type { ClientEnvironment } from '../environment';
import type { JavaException } from '../exceptions';
import { Patience } from '../patience';
import { clientVersions } from '../versions';
import { ConsumerFailure } from './consumerFailure';
import { ConsumerProtocolMembership } from './consumerProtocolMembership';
import {
  type ConsumerSettings,
  emptyGroupProblem,
  heartbeatProblem,
  readConsumerSettings,
  subscriptionProblem,
} from './consumerSettings';
import { type ConsumedRecord, Fetcher } from './fetcher';
import type { GroupCoordinatorClient } from './groupCoordinatorClient';
import { GroupMembership } from './membership';
import { OffsetFetcher } from './offsetFetcher';
import { type OffsetToCommit, offsetsOf, outOfRange, type Position, position } from './position';
import type { RebalanceListener } from './rebalanceListener';
import { type Subscription, TopicMetadata } from './topicMetadata';

const reachLimitMs = 60_000;
/** How long a closing consumer tries to commit, ms (DEFAULT_CLOSE_TIMEOUT_MS). */
const closeLimitMs = 30_000;

/** org.apache.kafka.clients.consumer.KafkaConsumer of the classic protocol. */
export class ConsumerClient {
  private positions: readonly Position[] = [];
  private committedMs: number;
  private committedState = '';
  private readonly metadata: TopicMetadata;
  private readonly membership: GroupCoordinatorClient;
  private readonly fetcher: Fetcher;
  private readonly offsets: OffsetFetcher;
  listener: RebalanceListener | undefined;
  /** The generation of the last assignment that the listener got. */
  private heard = -1;

  private constructor(
    private readonly environment: ClientEnvironment,
    readonly cluster: ClusterMetadata,
    private readonly settings: ConsumerSettings,
    private readonly subscription: Subscription,
    group: string,
  ) {
    this.committedMs = environment.clock.nowMs;
    this.metadata = new TopicMetadata(cluster, settings);
    const Membership = settings.protocol === 'consumer' ? ConsumerProtocolMembership : GroupMembership;
    this.membership = new Membership(group, cluster, this.metadata, settings);
    this.fetcher = new Fetcher(cluster, settings);
    this.offsets = new OffsetFetcher(cluster, this.metadata, settings);
    if (subscription.kind === 'partition') this.positions = [position(subscription, subscription.offset)];
  }

  /** Creates a consumer. Returns its construction error for invalid settings or a list without a usable address. */
  static create(
    environment: ClientEnvironment,
    properties: Properties,
    subscription: Subscription,
  ): ConsumerClient | { readonly thrown: JavaException } {
    const settings = readConsumerSettings(properties, environment.profile);
    if ('thrown' in settings) return settings;
    warnOfStaticBackoff(environment, properties);
    const missing = emptyGroupProblem(properties, environment) ?? missingInstance(properties, 'consumer');
    if (missing) return { thrown: missing };
    const list = properties.get('bootstrap.servers') ?? '';
    const addresses = resolveBootstrap(environment, list, 'Failed to construct kafka consumer');
    if ('thrown' in addresses) return addresses;
    const problem =
      heartbeatProblem(settings) ?? (subscription.kind === 'partition' ? undefined : subscriptionProblem(settings));
    if (problem) return { thrown: problem };
    const group = properties.get('group.id') ?? `console-consumer-${environment.chance.nextInt(100_000)}`;
    const clientId = properties.get('client.id') ?? `consumer-${group}-1`;
    const prefix = `[Consumer clientId=${clientId}, groupId=${group}] `;
    const setupTimeoutMs = setupTimeoutOf(properties);
    const cluster = new ClusterMetadata({ environment, addresses, clientId, prefix, setupTimeoutMs });
    return new ConsumerClient(environment, cluster, settings, subscription, group);
  }

  /** The next record. Undefined if none came within this cluster time (ms). @throws ConsumerFailure */
  poll(timeoutMs: number): ConsumedRecord | undefined {
    const { clock } = this.environment;
    const fetched = this.fetcher.next(this.positions);
    if (fetched) return fetched;
    const patience = new Patience(clock, timeoutMs);
    if (clock.nowMs - this.committedMs >= this.settings.autoCommitIntervalMs) this.commit();
    for (;;) {
      const { leftMs } = patience;
      const connection = this.cluster.bootstrap(Math.min(leftMs, reachLimitMs));
      if (connection && this.prepare(connection, leftMs)) {
        const hasFetched = this.fetch(connection, patience.leftMs);
        const record = this.fetcher.next(this.positions);
        if (record) return record;
        // The fetch only had control records or aborted ones, so there may be more after them.
        if (hasFetched) continue;
      }
      if (!patience.pauseUntilChange()) return undefined;
    }
  }

  /**
   * Returns to the first fetched record that was not handed out. It only sets the offset, not the leader epoch, as
   * kafka-console-consumer does before it ends (ConsumerWrapper.resetUnconsumedOffsets).
   */
  seekToUnconsumed(): void {
    this.fetcher.seekToUnconsumed(this.positions);
  }

  /** Commits the consumed offsets if auto-commit is on, and leaves the group. */
  close(): void {
    const limitMs = Math.min(closeLimitMs, this.settings.requestTimeoutMs);
    if (this.settings.commits) this.commitSync(undefined, limitMs);
    this.membership.leave();
  }

  /**
   * Commits these offsets, by default all consumed ones. Returns whether all of them are committed.
   * @param limitMs how long to try again if the coordinator or its replicas are missing
   */
  commitSync(consumed: readonly OffsetToCommit[] = offsetsOf(this.positions), limitMs = 0): boolean {
    this.committedMs = this.environment.clock.nowMs;
    const state = JSON.stringify(consumed);
    if (consumed.length === 0 || state === this.committedState) return true;
    const patience = new Patience(this.environment.clock, limitMs);
    for (;;) {
      const connection = this.cluster.anyNode();
      const outcome =
        connection && this.membership.findCoordinator(connection) ? this.membership.commit(consumed) : 'retriable';
      if (outcome === 'committed') this.committedState = state;
      if (outcome !== 'retriable' || limitMs === 0 || !patience.pause(100)) return outcome === 'committed';
    }
  }

  /** Like `commitSync`, but only if enable.auto.commit is on. */
  private commit(): void {
    if (this.settings.commits) this.commitSync();
  }

  /** All steps before the first fetch. Returns whether there is a partition to fetch from. */
  private prepare(connection: NodeConnection, limitMs: number): boolean {
    if (this.subscription.kind !== 'partition') {
      const topics = this.metadata.subscribed(connection, this.subscription);
      this.checkCluster();
      if (!this.membership.findCoordinator(connection)) return false;
      const assignment = this.membership.partitions(connection, topics, limitMs, () => {
        this.commit();
        this.listener?.revoked(this.positions);
        // With a pattern, the consumer looks for new topics before it rejoins.
        if (this.subscription.kind === 'pattern') this.metadata.expire();
      });
      if (!assignment) return false;
      this.take(assignment);
      if (this.membership.generation !== this.heard) this.listener?.assigned(assignment);
      this.heard = this.membership.generation;
    }
    this.metadata.forgetLeaders();
    this.offsets.findStart(connection, this.positions, () => this.membership.committed(this.positions));
    this.checkCluster();
    return true;
  }

  private checkCluster(): void {
    if (this.cluster.refusal) throw new ConsumerFailure(this.cluster.refusal);
  }

  /** Starts to read these partitions. */
  private take(assignment: readonly TopicPartition[]): void {
    const same = (a: TopicPartition, b: TopicPartition) => a.topic === b.topic && a.partition === b.partition;
    const kept = this.positions.filter((each) => assignment.some((name) => same(name, each)));
    const added = assignment.filter((name) => !kept.some((each) => same(name, each)));
    if (added.length > 0 || kept.length < this.positions.length)
      this.positions = [...kept, ...added.map((name) => position(name, 'committed'))];
  }

  /**
   * The broker from which to read a partition, if it answers. It is the replica that the leader named, if that is
   * online, otherwise the leader (AbstractFetch.selectReadReplica).
   */
  private replicaToRead(connection: NodeConnection, at: Position): number | undefined {
    const { topic, partition, preferredReplica } = at;
    if (preferredReplica && this.environment.clock.nowMs <= preferredReplica.untilMs) {
      const { nodeId } = preferredReplica;
      if (this.metadata.isOnline(connection, topic, partition, nodeId)) return this.cluster.node(nodeId)?.nodeId;
    }
    at.preferredReplica = undefined;
    return this.metadata.leader(connection, topic, partition)?.nodeId;
  }

  /**
   * Fetches records. If an offset is not in the log, the reset policy decides where to continue. Returns whether data
   * came.
   */
  private fetch(connection: NodeConnection, limitMs: number): boolean {
    const nodeOf = (at: Position) => this.replicaToRead(connection, at);
    for (let round = 0; round < 2; round++) {
      if (round > 0) this.metadata.forgetLeaders();
      this.offsets.validate(connection, this.positions);
      const lost = this.fetcher.fetch(this.positions, nodeOf, limitMs);
      if (lost.length === 0) break;
      for (const at of lost) {
        if (this.settings.reset === 'none')
          throw new ConsumerFailure(outOfRange(at, clientVersions[this.environment.profile.toolVersion]));
        this.offsets.reset(connection, at, this.settings.reset);
      }
    }
    return this.positions.some(({ records }) => records !== undefined);
  }
}
