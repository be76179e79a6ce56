import {
  decodeAssignment,
  decodeSubscription,
  encodeAssignment,
  encodeSubscription,
} from '../../../base/protocol/consumerProtocol';
import { type ErrorCode, failure } from '../../../base/protocol/errors';
import type { Request, Response } from '../../../base/protocol/messages';
import type {
  JoinGroupRequestProtocol,
  JoinGroupResponse,
  JoinGroupResponseMember,
  SyncGroupRequestAssignment,
} from '../../../base/protocol/messages/groups';
import type { InFlight, NodeConnection } from '../../../base/protocol/network';
import { byTopicPartition, type TopicPartition } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import { type Assignor, type LastAssignment, type PartitionCounts, subscribedTopics } from '../assignors/assignor';
import { logWithPrefix } from '../bootstrap';
import { exceptionOf, kafkaException } from '../exceptions';
import { clientVersions } from '../versions';
import { ConsumerFailure } from './consumerFailure';
import { GroupCoordinatorClient } from './groupCoordinatorClient';

/** The data of a joining member. */
interface JoinState {
  readonly topics: readonly string[];
  /** The partitions that the member keeps during the rebalance. */
  readonly ownedPartitions: readonly TopicPartition[];
  /** The member's last generation, or -1 if it has none. */
  readonly generation: number;
  /** For each assignor's name: the last assignment that the member got from this assignor. */
  readonly lastAssignments: ReadonlyMap<string, LastAssignment>;
}

/** The maximum number of JoinGroup requests in one poll. It prevents an endless loop. */
const maxJoinAttempts = 100;

/**
 * A consumer's membership in a group of the classic protocol
 * (org.apache.kafka.clients.consumer.internals.ConsumerCoordinator). It finds the coordinator, joins, and assigns
 * partitions if it is the leader. Requests that wait for other members stay open between polls.
 * The base class has `owned` (the member's current partitions), `generation` (-1 while the consumer is no member), and
 * `cluster.clientContext` (the client's id and environment).
 */
export class ClassicMembership extends GroupCoordinatorClient {
  private mustJoin = true;
  /** Whether the last response to JoinGroup or SyncGroup was an error. MEMBER_ID_REQUIRED is part of a normal join. */
  private hasJoinFailed = false;
  /** For each assignor's name: the last assignment that the member got from this assignor. */
  private readonly lastAssignments = new Map<string, LastAssignment>();
  private pendingJoin: InFlight<Response<'JoinGroup'>> | undefined;
  private pendingSync: InFlight<Response<'SyncGroup'>> | undefined;
  /** The subscribed topics at the member's last join. */
  private topics: readonly string[] = [];
  /** The topics' partition counts at the last assignment. Undefined if this member was not the group's leader. */
  private countsAtAssignment: string | undefined;

  /**
   * The member's partitions of these topics. Undefined during a rebalance, unless the member is cooperative and has
   * kept some partitions.
   */
  override *pollAssignment(
    connection: NodeConnection,
    topics: readonly string[],
    limitMs: number,
    beforeRejoin: () => Waiting<boolean>,
    mayRetry: () => Waiting<boolean>,
  ): Waiting<readonly TopicPartition[] | undefined> {
    const { clock } = this.cluster.clientContext.environment;
    const untilMs = clock.nowMs + limitMs;
    const remainingMs = () => Math.max(0, untilMs - clock.nowMs);
    if (!this.mustJoin && (yield* this.mustRejoin(connection, topics))) {
      if (!(yield* beforeRejoin())) return undefined;
      this.mustJoin = true;
      // An eager member reports a revocation even if it has no partitions.
      if (!this.isCooperative && this.generation >= 0 && this.owned.length === 0) this.listener.revoked([]);
      this.keepOnly(this.isCooperative ? this.owned.filter(({ topic }) => topics.includes(topic)) : []);
    }
    for (let round = 0; this.mustJoin && round < maxJoinAttempts; round++) {
      const keptPartitions = this.owned.length > 0 ? this.owned : undefined;
      // A member that has kept partitions does not wait for the rebalance, because it continues to read them.
      const waitMs = () => (keptPartitions ? 0 : remainingMs());
      const sinceMs = clock.nowMs;
      if (!this.pendingJoin && !this.pendingSync) yield* this.sendJoin(topics);
      if (this.pendingJoin && !(yield* this.handleJoinResponse(connection, waitMs()))) return keptPartitions;
      if (this.pendingSync && !(yield* this.handleSyncResponse(waitMs()))) return keptPartitions;
      const hasTimedOut = this.hasJoinFailed && clock.nowMs > sinceMs;
      if (hasTimedOut && !(yield* mayRetry())) return this.owned.length > 0 ? this.owned : undefined;
    }
    return this.mustJoin ? undefined : this.owned;
  }

  /** Whether the member keeps its partitions during a rebalance. All its assignors must support this. */
  private get isCooperative(): boolean {
    return this.settings.assignors.every(({ isCooperative }) => isCooperative);
  }

  /** Leaves the group, if the consumer is a member. A static member stays in it until its session expires. */
  *leave(): Waiting<void> {
    if (this.generation < 0 || !this.coordinator || this.settings.groupInstanceId !== null) return;
    yield* this.sendAndWait('LeaveGroup', { groupId: this.group, members: [{ memberId: this.memberId }] });
    this.generation = -1;
  }

  /**
   * Whether the member must rejoin: the group rebalances, no longer knows it, or its topics have changed. Only the
   * leader reacts to new partitions.
   */
  private *mustRejoin(connection: NodeConnection, topics: readonly string[]): Waiting<boolean> {
    const heartbeat = yield* this.cluster.clientContext.environment.network.asRoutine(() =>
      this.sendAndWait('Heartbeat', { ...this.identity, generationId: this.generation }),
    );
    if (heartbeat?.errorCode === 'UNKNOWN_MEMBER_ID') this.forgetMembership();
    if (heartbeat?.errorCode === 'FENCED_INSTANCE_ID') throw this.fatalError(heartbeat.errorCode);
    if (heartbeat && heartbeat.errorCode !== 'NONE') return true;
    if (topics.join() !== this.topics.join()) return true;
    return (
      this.countsAtAssignment !== undefined && this.countsAtAssignment !== (yield* this.partitionCountsText(connection))
    );
  }

  /** The fields by which the coordinator recognizes the member. */
  private get identity(): Pick<Request<'Heartbeat'>, 'groupId' | 'memberId' | 'groupInstanceId'> {
    return { groupId: this.group, memberId: this.memberId, groupInstanceId: this.settings.groupInstanceId };
  }

  /** The member gets a new id when it rejoins. */
  protected override forgetMembership(): void {
    super.forgetMembership();
    this.memberId = '';
  }

  private *partitionCountsText(connection: NodeConnection): Waiting<string> {
    // A topic with another id was deleted in between, which a real leader notices at its next fetch.
    const ids = this.topics.map((topic) => this.metadata.idOf(topic));
    return [...(yield* this.metadata.partitionCounts(connection, this.topics)), ...ids].join(';');
  }

  private *sendJoin(topics: readonly string[]): Waiting<void> {
    this.topics = topics;
    const { owned, generation, lastAssignments: last } = this;
    const { assignors } = this.settings;
    this.pendingJoin = yield* this.send('JoinGroup', {
      ...this.identity,
      protocolType: 'consumer',
      sessionTimeoutMs: this.settings.sessionTimeoutMs,
      rebalanceTimeoutMs: this.settings.rebalanceTimeoutMs,
      protocols: offeredProtocols(
        assignors,
        { topics, ownedPartitions: owned, generation, lastAssignments: last },
        this.settings.subscriptionVersion,
      ),
    });
  }

  /** Returns false if the member must wait for a later poll before it can continue. */
  private *handleJoinResponse(connection: NodeConnection, limitMs: number): Waiting<boolean> {
    const joined = yield* this.awaitResponse(this.pendingJoin, limitMs);
    if (joined === 'waiting') return false;
    this.pendingJoin = undefined;
    if (!joined) return false;
    this.hasJoinFailed = joined.errorCode !== 'NONE' && joined.errorCode !== 'MEMBER_ID_REQUIRED';
    if (joined.errorCode === 'MEMBER_ID_REQUIRED') this.memberId = joined.memberId;
    else if (joined.errorCode === 'UNKNOWN_MEMBER_ID') this.forgetMembership();
    else if (joined.errorCode === 'NONE') yield* this.sendSync(connection, joined);
    else if (fatalErrors.has(joined.errorCode)) throw this.fatalJoinError(joined.errorCode);
    else return joined.errorCode === 'REBALANCE_IN_PROGRESS';
    return true;
  }

  private *sendSync(connection: NodeConnection, joined: JoinGroupResponse): Waiting<void> {
    this.memberId = joined.memberId;
    this.generation = joined.generationId ?? -1;
    const isLeader = joined.leader === joined.memberId;
    this.countsAtAssignment = isLeader ? yield* this.partitionCountsText(connection) : undefined;
    this.pendingSync = yield* this.send('SyncGroup', {
      ...this.identity,
      generationId: this.generation,
      protocolType: 'consumer',
      protocolName: joined.protocolName,
      assignments: isLeader ? yield* this.assign(connection, joined) : [],
    });
  }

  /** Computes the assignments of all members, as the group's leader. */
  private *assign(connection: NodeConnection, { members, protocolName }: JoinGroupResponse) {
    const assignor = this.settings.assignors.find(({ name }) => name === protocolName);
    return yield* assignmentsOf(
      assignor,
      members,
      (topics) => this.metadata.partitionCounts(connection, topics),
      this.settings.subscriptionVersion,
    );
  }

  /** Returns false if the member must wait for a later poll before it can continue. */
  private *handleSyncResponse(limitMs: number): Waiting<boolean> {
    const { environment } = this.cluster.clientContext;
    const { clock } = environment;
    const sinceMs = clock.nowMs;
    // The leader does not wait for other members, only for the coordinator's replicas.
    const isLeader = this.countsAtAssignment !== undefined;
    const synced = yield* this.awaitResponse(this.pendingSync, isLeader ? this.settings.requestTimeoutMs : limitMs);
    if (synced === 'waiting') return false;
    this.pendingSync = undefined;
    if (!synced) return false;
    // The coordinator gives this answer if the group's record is too large for __consumer_offsets.
    if (synced.errorCode === 'UNKNOWN_SERVER_ERROR' && !environment.hasOldEffect?.('consumerRejoinsAfterServerError')) {
      const { message } = this.fatalError(synced.errorCode);
      throw new ConsumerFailure(kafkaException(`Unexpected error from SyncGroup: ${message}`));
    }
    this.hasJoinFailed = synced.errorCode !== 'NONE';
    if (synced.errorCode === 'NONE')
      this.applyAssignment(decodeAssignment(synced.assignment), synced.protocolName ?? '');
    else if (synced.errorCode === 'UNKNOWN_MEMBER_ID') this.forgetMembership();
    // If this error came after a wait, the coordinator timed out while it replicated the new generation. Then the
    // member rejoins at once.
    if (synced.errorCode === 'COORDINATOR_NOT_AVAILABLE') return clock.nowMs > sinceMs;
    return synced.errorCode !== 'NOT_COORDINATOR';
  }

  /** A cooperative member that lost partitions rejoins, so that other members can get them. */
  private applyAssignment(assigned: readonly TopicPartition[], protocolName: string): void {
    this.mustJoin = !this.keepsAllPartitions(assigned);
    this.lastAssignments.set(protocolName, { partitions: assigned, generation: this.generation });
    this.takeAssignment([...assigned].sort(byTopicPartition));
  }

  /** Like `fatalError`, but it also logs the error, except FENCED_INSTANCE_ID. */
  private fatalJoinError(errorCode: ErrorCode): ConsumerFailure {
    const fatalError = this.fatalError(errorCode);
    if (errorCode !== 'FENCED_INSTANCE_ID') {
      const message = `JoinGroup failed due to fatal error: ${fatalError.thrown.message}`;
      const { classicMemberLogger } = clientVersions[this.cluster.clientContext.environment.profile.toolVersion];
      const logger = `org.apache.kafka.clients.consumer.internals.${classicMemberLogger}`;
      logWithPrefix(this.cluster.clientContext, 'ERROR', message, logger);
    }
    return fatalError;
  }

  private fatalError(errorCode: ErrorCode): ConsumerFailure {
    const { errorTexts } = clientVersions[this.cluster.clientContext.environment.profile.toolVersion];
    return new ConsumerFailure(exceptionOf(failure(errorCode, errorTexts[errorCode])));
  }

  /** Returns 'waiting' if the request is still open after `limitMs`, and undefined if it ended without a response. */
  private *awaitResponse<T>(request: InFlight<T> | undefined, limitMs: number): Waiting<T | 'waiting' | undefined> {
    if (!request) return undefined;
    if (request.state === 'waiting') yield* this.cluster.clientContext.environment.network.poll([request], limitMs);
    return request.state === 'waiting' ? 'waiting' : request.value;
  }
}

/** Errors of a join from which a consumer does not recover. */
const fatalErrors: ReadonlySet<ErrorCode> = new Set([
  'FENCED_INSTANCE_ID',
  'INCONSISTENT_GROUP_PROTOCOL',
  'INVALID_GROUP_ID',
  'INVALID_SESSION_TIMEOUT',
]);

/** The protocols of a JoinGroup request: one subscription for each assignor (ConsumerCoordinator.metadata). */
function offeredProtocols(
  assignors: readonly Assignor[],
  { topics, ownedPartitions: owned, generation, lastAssignments }: JoinState,
  subscriptionVersion: number,
): readonly JoinGroupRequestProtocol[] {
  return assignors.map((assignor) => {
    const userData = assignor.userData(lastAssignments.get(assignor.name));
    const subscription = { topics, userData, ownedPartitions: owned, generation: generation < 0 ? null : generation };
    return { name: assignor.name, metadata: encodeSubscription(subscription, subscriptionVersion) };
  });
}

/**
 * The assignments of all members, which the group's leader computes (ConsumerCoordinator.onLeaderElected).
 * @param assignor undefined if the leader does not have the assignor that the coordinator chose
 */
function* assignmentsOf(
  assignor: Assignor | undefined,
  members: readonly JoinGroupResponseMember[],
  partitionCountsOf: (topics: readonly string[]) => Waiting<PartitionCounts>,
  assignmentVersion: number,
): Waiting<readonly SyncGroupRequestAssignment[]> {
  const subscriptions = new Map(
    members.map(({ memberId, groupInstanceId = null, metadata }) => [
      memberId,
      { ...decodeSubscription(metadata), groupInstanceId },
    ]),
  );
  const counts = yield* partitionCountsOf([...subscribedTopics(subscriptions)].sort());
  const assignment = members.length === 0 ? [] : (assignor?.assign(subscriptions, counts) ?? []);
  return [...assignment].map(([memberId, partitions]) => ({
    memberId,
    assignment: encodeAssignment(partitions, assignmentVersion),
  }));
}
