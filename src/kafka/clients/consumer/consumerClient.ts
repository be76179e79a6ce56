import { illegalArgument, type JavaException } from '../../../base/jvm/exception';
import type { Subscription } from '../../../base/protocol/clientNeeds';
import type { NodeConnection } from '../../../base/protocol/network';
import { err, ok, type Result } from '../../../base/result';
import { someWaiting, type Waiting } from '../../../base/waiting';
import { warnOfStaticBackoff } from '../backoff';
import { logWithPrefix, resolveBootstrap, setupTimeoutOf } from '../bootstrap';
import { ClusterMetadata } from '../clusterMetadata';
import { missingClassError, type Properties, readText } from '../configDef';
import type { ClientEnvironment } from '../environment';
import { missingLoginError } from '../login';
import { RetryDeadline } from '../retryDeadline';
import { clientVersions } from '../versions';
import { ClassicMembership } from './classicMembership';
import { CommitSchedule } from './commitSchedule';
import { commitRefusalText, commitTimeoutText } from './commitTexts';
import { ConsumerFailure } from './consumerFailure';
import { ConsumerProtocolMembership } from './consumerProtocolMembership';
import {
  type ConsumerSettings,
  emptyGroupProblem,
  heartbeatProblem,
  instanceIdProblem,
  readConsumerSettings,
  subscriptionProblem,
} from './consumerSettings';
import { type ConsumedRecord, Fetcher } from './fetcher';
import {
  type CommitOutcome,
  type GroupCoordinatorClient,
  type RebalanceListener,
  without,
} from './groupCoordinatorClient';
import { OffsetFetcher } from './offsetFetcher';
import { newPosition, type OffsetToCommit, offsetsOf, outOfRangeError, type Position } from './position';
import { TopicMetadata } from './topicMetadata';

/** The longest time for one attempt of `poll` to connect to any node. */
const bootstrapTimeoutMs = 60_000;
/** How long a closing consumer tries to commit, ms (DEFAULT_CLOSE_TIMEOUT_MS). */
const closeTimeoutMs = 30_000;
const commitBackoffMs = 100;

/** org.apache.kafka.clients.consumer.KafkaConsumer, with either group protocol. */
export class ConsumerClient {
  private positions: readonly Position[] = [];
  /** The positions before the consumer left its group. */
  private lastPositions: readonly Position[] | undefined;
  private readonly commits: CommitSchedule;
  private readonly metadata: TopicMetadata;
  private readonly membership: GroupCoordinatorClient;
  private readonly fetcher: Fetcher;
  private readonly offsetFetcher: OffsetFetcher;
  listener: RebalanceListener | undefined;
  /** The cluster time (ms) until which a commit for a deleted topic delays the next join. */
  private rejoinDeadlineMs: number | undefined;

  private constructor(
    private readonly environment: ClientEnvironment,
    readonly cluster: ClusterMetadata,
    readonly settings: ConsumerSettings,
    private readonly subscription: Subscription,
    group: string,
  ) {
    this.commits = new CommitSchedule(settings.autoCommitIntervalMs, environment.clock.nowMs);
    this.metadata = new TopicMetadata(cluster, settings);
    const Membership = settings.protocol === 'consumer' ? ConsumerProtocolMembership : ClassicMembership;
    this.membership = new Membership(group, cluster, this.metadata, settings, {
      revoked: (partitions) => {
        this.positions = without(this.positions, partitions);
        this.listener?.revoked(partitions);
      },
      assigned: (partitions) => {
        this.positions = [...this.positions, ...partitions.map((partition) => newPosition(partition, 'committed'))];
        this.listener?.assigned(partitions);
      },
    });
    this.fetcher = new Fetcher(cluster, settings);
    this.offsetFetcher = new OffsetFetcher(cluster, this.metadata, settings);
    if (subscription.kind === 'partition') this.positions = [newPosition(subscription, subscription.offset)];
    environment.noteConsumer?.(() => ({
      subscription,
      group,
      settings,
      positions: this.lastPositions ?? this.positions,
    }));
  }

  /** Creates a consumer. Returns an exception if a setting is invalid or bootstrap.servers has no usable address. */
  static create(
    environment: ClientEnvironment,
    properties: Properties,
    subscription: Subscription,
  ): Result<ConsumerClient, JavaException> {
    const read = readConsumerSettings(properties, environment.profile);
    if (!read.ok) return read;
    const settings = read.value;
    warnOfStaticBackoff(environment, properties);
    const configError =
      instanceIdProblem(settings, environment) ??
      emptyGroupProblem(properties, environment) ??
      missingClassError(properties, 'consumer');
    if (configError) return err(configError);
    const bootstrapServers = readText(properties, 'bootstrap.servers') ?? '';
    const addresses = resolveBootstrap(environment, bootstrapServers, 'Failed to construct kafka consumer');
    if (!addresses.ok) return addresses;
    const loginError = missingLoginError(environment, properties, addresses.value, 'consumer');
    if (loginError) return err(loginError);
    const problem =
      heartbeatProblem(settings) ?? (subscription.kind === 'partition' ? undefined : subscriptionProblem(settings));
    if (problem) return err(problem);
    if (subscription.kind === 'partition' && subscription.topic.trim() === '')
      return err(illegalArgument('Topic partitions to assign to cannot have null or empty topic'));
    const group = readText(properties, 'group.id') ?? `console-consumer-${environment.random.nextInt(100_000)}`;
    const clientId =
      readText(properties, 'client.id') ?? `consumer-${group}-${readText(properties, 'group.instance.id') ?? 1}`;
    const logPrefix = `[Consumer clientId=${clientId}, groupId=${group}] `;
    const setupTimeoutMs = setupTimeoutOf(properties);
    const cluster = new ClusterMetadata({
      environment,
      addresses: addresses.value,
      clientId,
      logPrefix,
      setupTimeoutMs,
    });
    return ok(new ConsumerClient(environment, cluster, settings, subscription, group));
  }

  /** The next record. Undefined if none came within `timeoutMs` of the cluster's clock. @throws ConsumerFailure */
  *poll(timeoutMs: number, isWaitPointless?: (ms: number) => Waiting<boolean>): Waiting<ConsumedRecord | undefined> {
    const { clock } = this.environment;
    const fetched = this.fetcher.next(this.positions);
    if (fetched) return fetched;
    const deadline = new RetryDeadline(clock, timeoutMs);
    yield* this.membership.pollCommits();
    if (this.commits.hasIntervalPassed(clock.nowMs)) yield* this.commitProgress();
    // A tool without a time limit polls with 0. Its join goes on, because the clock may not move after this poll.
    const mayRetry = function* () {
      return timeoutMs === 0 || (yield* deadline.pauseAfterTimeout());
    };
    for (;;) {
      const { leftMs } = deadline;
      const connection = yield* this.cluster.bootstrap(Math.min(leftMs, bootstrapTimeoutMs));
      const connectedMs = clock.nowMs;
      if (connection && (yield* this.prepare(connection, leftMs, mayRetry))) {
        const hasFetched = yield* this.fetch(connection, deadline.leftMs);
        const record = this.fetcher.next(this.positions);
        if (record) return record;
        // The fetch had only control records or aborted ones, so there may be more after them.
        if (hasFetched) continue;
        if (!this.settings.isAutoCommitEnabled) this.environment.noteRead?.(offsetsOf(this.positions), false);
        if (timeoutMs === 0) yield* this.commitWhileIdle();
        if (deadline.leftMs > 0 && isWaitPointless && (yield* isWaitPointless(deadline.leftMs))) return undefined;
        if (!(yield* deadline.pauseUntilChange(this.idleCommitMs() - clock.nowMs))) return undefined;
        if (deadline.leftMs > 0) yield* this.commitWhileIdle();
        continue;
      }
      yield* deadline.pauseIfTimedOut(connectedMs);
      // Wait until something in the cluster changes. The result is false if no time is left.
      if (!(yield* deadline.pauseUntilChange())) return undefined;
    }
  }

  /**
   * Seeks back to the first fetched record that `poll` has not returned. It only sets the offset, not the leader epoch,
   * as kafka-console-consumer does before it ends (ConsumerWrapper.resetUnconsumedOffsets).
   */
  seekToUnconsumed(): void {
    this.fetcher.seekToUnconsumed(this.positions);
  }

  /** Commits the consumed offsets if auto-commit is on, and leaves the group. */
  *close(): Waiting<void> {
    const limitMs = Math.min(closeTimeoutMs, this.settings.requestTimeoutMs);
    const consumed = offsetsOf(this.positions);
    // Offsets that are committed already get one attempt, so that the end of a consumer does not move the clock far.
    if (this.settings.isAutoCommitEnabled)
      yield* this.commitSync(consumed, this.commits.isCommitted(consumed) ? 0 : limitMs);
    this.lastPositions = this.positions;
    yield* this.membership.leave();
    if (!this.settings.isAutoCommitEnabled) this.environment.noteRead?.(consumed, true);
  }

  /**
   * Commits these offsets, by default all consumed ones.
   * @param limitMs how long to retry if the coordinator is unavailable or cannot replicate the commit
   */
  *commitSync(
    consumed: readonly OffsetToCommit[] = offsetsOf(this.positions),
    limitMs = 0,
    isAsync = false,
  ): Waiting<CommitOutcome> {
    this.commits.noteAttempt(consumed, this.environment.clock.nowMs);
    if (consumed.length === 0) return 'committed';
    const deadline = new RetryDeadline(this.environment.clock, limitMs);
    for (;;) {
      const connection = yield* this.cluster.connectToAnyNode();
      const outcome =
        connection && (yield* this.membership.findCoordinator(connection))
          ? yield* this.membership.commit(consumed, isAsync)
          : 'retriable';
      if (outcome === 'committed') this.commits.noteSuccess();
      if (outcome !== 'retriable' || limitMs === 0 || !(yield* deadline.waitForNextAttempt(commitBackoffMs)))
        return outcome;
    }
  }

  /** The message of the exception after a `commitSync` with this outcome. */
  commitErrorText(outcome: CommitOutcome, offsets: readonly OffsetToCommit[]): string | undefined {
    if (outcome === 'retriable') return commitTimeoutText(this.settings, offsets);
    return outcome === 'refused' ? commitRefusalText(this.settings, this.membership.lastCommitError) : undefined;
  }

  private autoCommit(): Waiting<CommitOutcome> {
    return this.commitSync(offsetsOf(this.positions), /* limitMs */ 0, /* isAsync */ true);
  }

  /** Commits before a join. Returns false while the member retries a commit for a deleted topic (onJoinPrepare). */
  private *commitBeforeRejoin(connection: NodeConnection): Waiting<boolean> {
    const { clock, profile } = this.environment;
    const deleted = this.positions.filter(({ isTopicDeleted }) => isTopicDeleted);
    if (!this.settings.isAutoCommitEnabled || deleted.length === 0) {
      yield* this.commitProgress();
      return true;
    }
    const isRetry = this.rejoinDeadlineMs !== undefined;
    this.rejoinDeadlineMs ??= clock.nowMs + this.settings.rebalanceTimeoutMs;
    this.metadata.forgetLeaders();
    const mustWait =
      clientVersions[profile.toolVersion].retriesCommitBeforeJoin &&
      clock.nowMs < this.rejoinDeadlineMs &&
      (yield* someWaiting(deleted, ({ topic }) => this.metadata.isUnknown(connection, topic)));
    // The deletion has removed the committed offsets too, so even unchanged ones are committed again.
    if (!mustWait || !isRetry || this.commits.hasIntervalPassed(clock.nowMs)) yield* this.autoCommit();
    if (!mustWait) this.rejoinDeadlineMs = undefined;
    return !mustWait;
  }

  /** Commits the consumed offsets if auto-commit is on and they have changed. */
  private *commitProgress(): Waiting<void> {
    if (this.settings.isAutoCommitEnabled && !this.commits.isCommitted(offsetsOf(this.positions)))
      yield* this.autoCommit();
  }

  /** The time (ms) of the next automatic commit if no record comes. Infinity if there is nothing to commit. */
  private idleCommitMs(): number {
    const consumed = this.settings.isAutoCommitEnabled ? offsetsOf(this.positions) : [];
    return consumed.length === 0 ? Number.POSITIVE_INFINITY : this.commits.idleCommitMs(consumed);
  }

  /** Commits if it is time to, even if the offsets have not changed. */
  private *commitWhileIdle(): Waiting<void> {
    const { clock, network } = this.environment;
    if (clock.nowMs < this.idleCommitMs()) return;
    if (this.commits.isCommitted(offsetsOf(this.positions))) yield* network.asRoutine(() => this.autoCommit());
    else yield* this.autoCommit();
  }

  /**
   * Joins the group, unless the consumer reads one fixed partition. Then finds the start offsets. Returns false if the
   * consumer has no coordinator or no assignment yet.
   */
  private *prepare(connection: NodeConnection, limitMs: number, mayRetry: () => Waiting<boolean>): Waiting<boolean> {
    if (this.subscription.kind !== 'partition') {
      const topics = yield* this.metadata.subscribedTopics(connection, this.subscription);
      this.throwIfRefused();
      if (!(yield* this.membership.findCoordinator(connection))) return false;
      const beforeRejoin = () => {
        // With a pattern, the consumer looks for new topics before it rejoins.
        if (this.subscription.kind === 'pattern') this.metadata.expire();
        return this.commitBeforeRejoin(connection);
      };
      if (!(yield* this.membership.pollAssignment(connection, topics, limitMs, beforeRejoin, mayRetry))) return false;
    } else if (this.subscription.offset === 'committed' && !(yield* this.membership.findCoordinator(connection)))
      return false;
    this.metadata.forgetLeaders(); // The cached leaders may have changed.
    const mayCreate = !this.environment.hasOldEffect?.('consumerCreatesNoAssignedTopic');
    if (
      mayCreate &&
      this.subscription.kind === 'partition' &&
      (yield* this.metadata.isUnknown(connection, this.subscription.topic))
    ) {
      // This request logs the error, and may create the topic.
      this.metadata.expire();
      yield* this.metadata.subscribedTopics(connection, { kind: 'topics', topics: [this.subscription.topic] });
      this.metadata.forgetLeaders();
    }
    yield* this.offsetFetcher.findStartOffsets(connection, this.positions, () =>
      this.membership.fetchCommittedOffsets(this.positions),
    );
    this.throwIfRefused();
    return true;
  }

  /** Throws if the bootstrap address belongs to a controller, which refuses Metadata requests. */
  private throwIfRefused(): void {
    if (this.cluster.fatalError) throw new ConsumerFailure(this.cluster.fatalError);
  }

  /**
   * The broker from which to read a partition, if it answers. It is the replica that the leader recommended, if that is
   * online and the recommendation has not expired. Otherwise it is the leader (AbstractFetch.selectReadReplica).
   */
  private *replicaToRead(connection: NodeConnection, position: Position): Waiting<number | undefined> {
    const { topic, partition, preferredReplica } = position;
    const isTopicDeleted = position.currentLeader !== undefined && (yield* this.metadata.isUnknown(connection, topic));
    if (isTopicDeleted && !position.isTopicDeleted) {
      const { fetchLogger } = clientVersions[this.environment.profile.toolVersion];
      const message = `Received unknown topic or partition error in fetch for partition ${topic}-${partition}`;
      logWithPrefix(
        this.cluster.clientContext,
        'WARN',
        message,
        `org.apache.kafka.clients.consumer.internals.${fetchLogger}`,
      );
    }
    position.isTopicDeleted = isTopicDeleted;
    if (preferredReplica && this.environment.clock.nowMs <= preferredReplica.untilMs) {
      const { nodeId } = preferredReplica;
      if (yield* this.metadata.isOnline(connection, topic, partition, nodeId))
        return (yield* this.cluster.connectTo(nodeId))?.nodeId;
    }
    position.preferredReplica = undefined;
    return (yield* this.metadata.connectToLeader(connection, topic, partition))?.nodeId;
  }

  /** Returns whether any data came. If an offset is not in the log, auto.offset.reset decides where to continue. */
  private *fetch(connection: NodeConnection, limitMs: number): Waiting<boolean> {
    const nodeOf = (position: Position) => this.replicaToRead(connection, position);
    // The second round fetches from the offsets that the first round has reset.
    for (let round = 0; round < 2; round++) {
      if (round > 0) this.metadata.forgetLeaders();
      // After a change of the leader or its epoch, check whether the log was truncated (KIP-320).
      yield* this.offsetFetcher.validate(connection, this.positions);
      const outOfRangePositions = yield* this.fetcher.fetch(this.positions, nodeOf, limitMs);
      if (outOfRangePositions.length === 0) break;
      for (const position of outOfRangePositions) {
        if (this.settings.offsetReset === 'none')
          throw new ConsumerFailure(outOfRangeError(position, clientVersions[this.environment.profile.toolVersion]));
        yield* this.offsetFetcher.reset(connection, position, this.settings.offsetReset);
      }
    }
    return this.positions.some(({ records }) => records !== undefined);
  }
}
