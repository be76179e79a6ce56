import { randomUuid } from '../../../base/jvm/uuid';
import { type Failure, failure } from '../../../base/protocol/errors';
import type { HeartbeatTopicPartitions } from '../../../base/protocol/messages/consumerGroups';
import type { NodeConnection } from '../../../base/protocol/network';
import { groupByTopic } from '../../../base/protocol/perTopic';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import { logWithPrefix } from '../bootstrap';
import type { ClusterMetadata } from '../clusterMetadata';
import { exceptionOf } from '../exceptions';
import { clientVersions } from '../versions';
import { ConsumerFailure } from './consumerFailure';
import type { ConsumerSettings } from './consumerSettings';
import { GroupCoordinatorClient, type RebalanceListener, retriableErrors } from './groupCoordinatorClient';
import type { TopicMetadata } from './topicMetadata';

/** The maximum number of heartbeats in one call. No change of a group needs that many. */
const maxHeartbeats = 20;
/** Member epochs that mean "I leave the group" (ConsumerGroupHeartbeatRequest). */
const leaveGroupEpoch = -1;
const staticLeaveGroupEpoch = -2;

/**
 * A consumer's membership in a group of the consumer protocol (KIP-848,
 * org.apache.kafka.clients.consumer.internals.ConsumerMembershipManager). Each heartbeat reports the consumer's
 * changes, and the answer has its assignment. The inherited field `generation` holds the member epoch, and `owned`
 * holds the consumer's current partitions.
 */
export class ConsumerProtocolMembership extends GroupCoordinatorClient {
  /** The subscription and the partitions at the last heartbeat. The next one sends null for a list that is the same. */
  private sentTopics: string | undefined;
  private sentOwned: string | undefined;

  constructor(
    group: string,
    cluster: ClusterMetadata,
    metadata: TopicMetadata,
    settings: ConsumerSettings,
    listener: RebalanceListener,
  ) {
    super(group, cluster, metadata, settings, listener);
    const { random } = cluster.clientContext.environment;
    this.memberId = randomUuid(() => random.bytes(16), /* mayStartWithDash */ true);
  }

  /**
   * The consumer's current partitions, or undefined if the caller must try again. The method waits for no other member.
   * Partitions that others must release first come with a later heartbeat.
   */
  override *pollAssignment(
    _connection: NodeConnection,
    topics: readonly string[],
    _limitMs: number,
    beforeLosingPartitions: () => Waiting<unknown>,
  ): Waiting<readonly TopicPartition[] | undefined> {
    const { network } = this.cluster.clientContext.environment;
    for (let round = 0; round < maxHeartbeats; round++) {
      const send = () => this.sendHeartbeat(topics);
      const answer = this.generation > 0 ? yield* network.asRoutine(send) : yield* send();
      if (!answer) return undefined;
      if (answer.errorCode === 'UNKNOWN_MEMBER_ID' || answer.errorCode === 'FENCED_MEMBER_EPOCH') {
        this.forgetMembership();
        continue;
      }
      if (retriableErrors.has(answer.errorCode)) return undefined;
      if (answer.errorCode !== 'NONE') throw this.fatalError(failure(answer.errorCode, answer.errorMessage));
      const isJoin = this.generation <= 0;
      this.generation = answer.memberEpoch;
      if (!answer.assignment) return this.owned;
      const assigned = this.withTopicNames(answer.assignment.topicPartitions);
      const losesPartitions = !this.keepsAllPartitions(assigned);
      if (losesPartitions) yield* beforeLosingPartitions();
      if (isJoin || losesPartitions || assigned.length > this.owned.length) this.takeAssignment(assigned);
    }
    return this.owned;
  }

  /** Leaves the group. A static member reports that it will return. */
  override *leave(): Waiting<void> {
    if (this.generation < 0 || !this.coordinator) return;
    const { groupInstanceId } = this.settings;
    yield* this.sendAndWait('ConsumerGroupHeartbeat', {
      groupId: this.group,
      memberId: this.memberId,
      memberEpoch: groupInstanceId === null ? leaveGroupEpoch : staticLeaveGroupEpoch,
      instanceId: groupInstanceId,
    });
    this.generation = -1;
  }

  private *sendHeartbeat(topics: readonly string[]) {
    const isJoin = this.generation <= 0;
    const owned = this.owned.map(({ topic, partition }) => `${topic}-${partition}`).join();
    const subscribed = topics.join();
    const [sendsTopics, sendsOwned] = [isJoin || subscribed !== this.sentTopics, isJoin || owned !== this.sentOwned];
    [this.sentTopics, this.sentOwned] = [subscribed, owned];
    return yield* this.sendAndWait('ConsumerGroupHeartbeat', {
      groupId: this.group,
      memberId: this.memberId,
      memberEpoch: Math.max(0, this.generation),
      instanceId: this.settings.groupInstanceId,
      ...(isJoin
        ? {
            rebalanceTimeoutMs: this.settings.rebalanceTimeoutMs,
            serverAssignor: this.settings.remoteAssignor,
            subscribedTopicRegex: '',
          }
        : {}),
      subscribedTopicNames: sendsTopics ? topics : null,
      topicPartitions: sendsOwned ? this.ownedByTopicId() : null,
    });
  }

  private ownedByTopicId(): readonly HeartbeatTopicPartitions[] {
    return groupByTopic(this.owned, ({ partition }) => partition).flatMap(([topic, partitions]) => {
      const topicId = this.metadata.idOf(topic);
      return topicId === undefined ? [] : [{ topicId, partitions }];
    });
  }

  private withTopicNames(topics: readonly HeartbeatTopicPartitions[]): readonly TopicPartition[] {
    return topics.flatMap(({ topicId, partitions }) => {
      const topic = this.metadata.nameOf(topicId);
      return topic === undefined ? [] : partitions.map((partition) => ({ topic, partition }));
    });
  }

  /**
   * The error if the coordinator refuses the member permanently
   * (ConsumerHeartbeatRequestManager.handleSpecificFailure).
   */
  private fatalError(refusal: Failure): ConsumerFailure {
    const { clientContext } = this.cluster;
    const { requestName, requestLogger, stateLogger, stateName, unsupportedMessage } =
      clientVersions[clientContext.environment.profile.toolVersion].heartbeats;
    const isUnsupported = refusal.errorCode === 'UNSUPPORTED_VERSION' && unsupportedMessage !== undefined;
    const thrown = exceptionOf(isUnsupported ? failure(refusal.errorCode, unsupportedMessage) : refusal);
    const log = (message: string, logger: string) =>
      logWithPrefix(clientContext, 'ERROR', message, `org.apache.kafka.clients.consumer.internals.${logger}`);
    const reason = isUnsupported ? 'unsupported version response on broker side' : refusal.errorCode;
    log(`${requestName} failed due to ${reason}: ${thrown.message}`, requestLogger);
    log(`Member ${this.memberId} with epoch ${Math.max(0, this.generation)} transitioned to ${stateName}`, stateLogger);
    return new ConsumerFailure(thrown);
  }
}
