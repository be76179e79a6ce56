import { consumerReplicaId, offsetTimestamps } from '../../../base/protocol/fields';
import type { NodeConnection } from '../../../base/protocol/network';
import { groupBy, groupByTopic } from '../../../base/protocol/perTopic';
import { mapWaiting, type Waiting } from '../../../base/waiting';
import { logWithPrefix } from '../bootstrap';
import type { ClusterMetadata, ConnectedNode } from '../clusterMetadata';
import { type ClientVersion, clientVersions } from '../versions';
import { ConsumerFailure } from './consumerFailure';
import type { ConsumerSettings, OffsetReset } from './consumerSettings';
import type { CommittedOffset } from './groupCoordinatorClient';
import { type Position, positionText, seek } from './position';
import type { TopicMetadata } from './topicMetadata';
import { divergingText, type Truncation, truncationError } from './truncation';

/**
 * org.apache.kafka.clients.consumer.internals.OffsetFetcher: finds a consumer's start offsets, and checks whether a new
 * leader still has the records that were read.
 */
export class OffsetFetcher {
  constructor(
    private readonly cluster: ClusterMetadata,
    private readonly metadata: TopicMetadata,
    private readonly settings: ConsumerSettings,
  ) {}

  private get version(): ClientVersion {
    return clientVersions[this.cluster.clientContext.environment.profile.toolVersion];
  }

  /**
   * Sets the offset of positions that have none. A position's `startAt` is an offset, 'committed', or a reset policy.
   * @param committed asks the group's coordinator for the committed offsets. It returns undefined if it gets none yet
   * @throws ConsumerFailure when there is neither an offset nor a reset policy
   */
  *findStartOffsets(
    connection: NodeConnection,
    positions: readonly Position[],
    committed: () => Waiting<readonly CommittedOffset[] | undefined>,
  ): Waiting<void> {
    const withoutOffset = positions.filter(({ offset }) => offset === undefined);
    if (withoutOffset.length === 0) return;
    const asksGroup = withoutOffset.some(({ startAt }) => startAt === 'committed');
    const found = asksGroup ? yield* committed() : [];
    if (!found) return;
    for (const position of withoutOffset) {
      const { topic, partition, startAt } = position;
      if (typeof startAt === 'number') {
        seek(position, startAt);
        continue;
      }
      const commit =
        startAt === 'committed' ? found.find((one) => one.topic === topic && one.partition === partition) : undefined;
      if (!this.cluster.clientContext.environment.hasOldEffect?.('consumerIgnoresCommittedEpoch'))
        position.minLeaderEpoch = commit?.committedLeaderEpoch ?? -1;
      if (commit) seek(position, commit.committedOffset, commit.committedLeaderEpoch);
      else yield* this.reset(connection, position, startAt === 'committed' ? this.settings.offsetReset : startAt);
    }
  }

  /**
   * Moves a position to the offset that the partition's leader returns for a reset policy. If the leader returns none,
   * the position has no offset afterwards.
   * @throws ConsumerFailure if the reset policy is 'none'
   */
  *reset(connection: NodeConnection, position: Position, policy: OffsetReset): Waiting<void> {
    const { topic, partition } = position;
    position.offset = undefined;
    position.startAt = policy;
    if (policy === 'none')
      throw new ConsumerFailure({
        exception: 'org.apache.kafka.clients.consumer.NoOffsetForPartitionException',
        message: `Undefined offset with no reset policy for partitions: [${topic}-${partition}]`,
      });
    const { nowMs } = this.cluster.clientContext.environment.clock;
    // 'earliest' and 'latest' have special timestamps. A policy with `beforeMs` is by_duration (KIP-1106).
    const timestamp = typeof policy === 'string' ? offsetTimestamps[policy] : nowMs - policy.beforeMs;
    const leader = yield* this.metadata.connectToLeader(connection, topic, partition);
    const listed = leader && (yield* this.listOffset(leader, position, timestamp));
    if (listed?.errorCode === 'NONE' && (listed.offset ?? -1) >= 0) seek(position, listed.offset!);
  }

  private *listOffset(leader: ConnectedNode, { topic, partition }: Position, timestamp: number) {
    const topics = [{ name: topic, partitions: [{ partitionIndex: partition, timestamp }] }];
    const request = { replicaId: consumerReplicaId, isolationLevel: this.settings.isolation, topics };
    const { value } = yield* this.cluster.sendAndWait(
      leader.connection,
      'ListOffsets',
      request,
      this.settings.requestTimeoutMs,
    );
    return value?.topics[0]?.partitions[0];
  }

  /**
   * If a partition's leader or leader epoch has changed, asks the leader where its log differs from the records that
   * were read (KIP-320). The consumer continues at the first different offset.
   * @throws ConsumerFailure when records were truncated and there is no reset policy
   */
  *validate(connection: NodeConnection, positions: readonly Position[]): Waiting<void> {
    for (const position of positions) {
      if (position.offset === undefined) continue;
      const leader = yield* this.metadata.leaderAndEpoch(connection, position.topic, position.partition);
      const previousLeader = position.currentLeader;
      if (!leader || (leader.leader.nodeId === previousLeader?.leader.nodeId && leader.epoch === previousLeader.epoch))
        continue;
      position.currentLeader = leader;
      position.preferredReplica = undefined;
      position.needsValidation = position.leaderEpoch >= 0 && leader.epoch >= 0;
    }
    const toValidate = positions
      .filter(({ offset, needsValidation }) => offset !== undefined && needsValidation)
      .filter(({ currentLeader, minLeaderEpoch = -1 }) => currentLeader!.epoch >= minLeaderEpoch);
    const byLeader = groupBy(toValidate, ({ currentLeader }) => currentLeader!.leader.nodeId);
    const truncations = (yield* mapWaiting([...byLeader], ([leader, leaderPositions]) =>
      this.validateAtLeader(connection, leader, leaderPositions),
    )).flat();
    if (truncations.length > 0) throw new ConsumerFailure(truncationError(truncations, this.version));
  }

  /** Asks one leader. A position keeps `needsValidation` if the leader does not answer or returns an error for it. */
  private *validateAtLeader(
    connection: NodeConnection,
    leader: number,
    leaderPositions: readonly Position[],
  ): Waiting<readonly Truncation[]> {
    const node = yield* this.cluster.connectTo(leader);
    if (!node) return [];
    const topics = groupByTopic(leaderPositions, ({ partition, leaderEpoch, currentLeader }) => ({
      partition,
      leaderEpoch,
      currentLeaderEpoch: currentLeader!.epoch,
    })).map(([topic, partitions]) => ({ topic, partitions }));
    const request = { replicaId: consumerReplicaId, topics };
    const inFlight = yield* this.cluster.sendAndWait(
      node.connection,
      'OffsetForLeaderEpoch',
      request,
      this.settings.requestTimeoutMs,
    );
    if (inFlight.state === 'disconnected') this.cluster.disconnect(leader);
    const ends = new Map(
      inFlight.value?.topics.flatMap(({ topic, partitions }) =>
        partitions.map((end) => [`${topic}-${end.partition}`, end] as const),
      ),
    );
    const truncations = [];
    for (const position of leaderPositions) {
      const end = ends.get(`${position.topic}-${position.partition}`);
      if (end?.errorCode !== 'NONE') continue;
      truncations.push(
        yield* this.completeValidation(connection, position, end.endOffset ?? -1, end.leaderEpoch ?? -1),
      );
    }
    return truncations.flat();
  }

  /** Moves a position back if the leader's log was truncated (SubscriptionState.maybeCompleteValidation). */
  private *completeValidation(
    connection: NodeConnection,
    position: Position,
    endOffset: number,
    leaderEpoch: number,
  ): Waiting<readonly Truncation[]> {
    const knowsEpochEnd = endOffset >= 0 && leaderEpoch >= 0;
    if (knowsEpochEnd && endOffset >= position.offset!) {
      position.needsValidation = false;
      return [];
    }
    if (this.settings.offsetReset === 'none') {
      const diverging = knowsEpochEnd ? { offset: endOffset, leaderEpoch } : undefined;
      this.warnOfTruncation(position, diverging);
      return [{ at: position, diverging }];
    }
    position.needsValidation = false;
    if (knowsEpochEnd) Object.assign(position, { offset: endOffset, leaderEpoch });
    else yield* this.reset(connection, position, this.settings.offsetReset);
    return [];
  }

  private warnOfTruncation(position: Position, diverging: Truncation['diverging']): void {
    const end = diverging ? ` (the end offset from the broker is ${divergingText(diverging)})` : '';
    const message =
      `Truncation detected for partition ${position.topic}-${position.partition} at offset ` +
      `${positionText(position, this.version)}${end}, but no reset policy is set`;
    logWithPrefix(
      this.cluster.clientContext,
      'WARN',
      message,
      'org.apache.kafka.clients.consumer.internals.SubscriptionState',
    );
  }
}
