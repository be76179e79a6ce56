import { offsetTimestamps } from '../../protocol/fields';
import type { NodeConnection } from '../../protocol/network';
import { perKey, perTopic } from '../../protocol/perTopic';
import { logAs } from '../bootstrap';
import type { ClusterMetadata, ConnectedNode } from '../cluster';
import { type ClientVersion, clientVersions } from '../versions';
import { ConsumerFailure } from './consumerFailure';
import type { ConsumerSettings, OffsetReset } from './consumerSettings';
import type { CommittedOffset } from './groupCoordinatorClient';
import { type Position, positionText, seek } from './position';
import type { TopicMetadata } from './topicMetadata';
import { divergingText, type Truncation, truncated } from './truncation';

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
    return clientVersions[this.cluster.identity.environment.profile.toolVersion];
  }

  /**
   * Sets the offset of positions that have none: the requested one, the committed one, or that of the reset policy.
   * @param committed asks the group's coordinator; undefined if that does not answer
   * @throws ConsumerFailure when there is neither an offset nor a reset policy
   */
  findStart(
    connection: NodeConnection,
    positions: readonly Position[],
    committed: () => readonly CommittedOffset[] | undefined,
  ): void {
    const unknown = positions.filter(({ offset }) => offset === undefined);
    if (unknown.length === 0) return;
    const asksGroup = unknown.some(({ startAt }) => startAt === 'committed');
    const found = asksGroup ? committed() : [];
    if (!found) return;
    for (const at of unknown) {
      const { topic, partition, startAt } = at;
      if (typeof startAt === 'number') {
        seek(at, startAt);
        continue;
      }
      const known =
        startAt === 'committed' ? found.find((one) => one.topic === topic && one.partition === partition) : undefined;
      if (known) seek(at, known.committedOffset, known.committedLeaderEpoch);
      else this.reset(connection, at, startAt === 'committed' ? this.settings.reset : startAt);
    }
  }

  /** Gets the offset for a reset policy from the partition's leader. @throws ConsumerFailure when there is none */
  reset(connection: NodeConnection, at: Position, to: OffsetReset): void {
    const { topic, partition } = at;
    at.offset = undefined;
    at.startAt = to;
    if (to === 'none')
      throw new ConsumerFailure({
        exception: 'org.apache.kafka.clients.consumer.NoOffsetForPartitionException',
        message: `Undefined offset with no reset policy for partitions: [${topic}-${partition}]`,
      });
    const { nowMs } = this.cluster.identity.environment.clock;
    const timestamp = typeof to === 'string' ? offsetTimestamps[to] : nowMs - to.beforeMs;
    const leader = this.metadata.leader(connection, topic, partition);
    const listed = leader && this.listOffset(leader, at, timestamp);
    if (listed?.errorCode === 'NONE' && (listed.offset ?? -1) >= 0) seek(at, listed.offset!);
  }

  private listOffset(leader: ConnectedNode, { topic, partition }: Position, timestamp: number) {
    const topics = [{ name: topic, partitions: [{ partitionIndex: partition, timestamp }] }];
    const request = { replicaId: -1, isolationLevel: this.settings.isolation, topics };
    const { value } = this.cluster.ask(leader.connection, 'ListOffsets', request, this.settings.requestTimeoutMs);
    return value?.topics[0]?.partitions[0];
  }

  /**
   * If a partition's leader or leader epoch has changed, asks the leader where its log differs from the records that
   * were read (KIP-320). The consumer continues at the first different offset.
   * @throws ConsumerFailure when records were truncated and there is no reset policy
   */
  validate(connection: NodeConnection, positions: readonly Position[]): void {
    for (const at of positions) {
      if (at.offset === undefined) continue;
      const leader = this.metadata.leaderAndEpoch(connection, at.topic, at.partition);
      const before = at.currentLeader;
      if (!leader || (leader.leader.nodeId === before?.leader.nodeId && leader.epoch === before.epoch)) continue;
      at.currentLeader = leader;
      at.preferredReplica = undefined;
      at.isInDoubt = at.leaderEpoch >= 0 && leader.epoch >= 0;
    }
    const inDoubt = positions.filter(({ offset, isInDoubt }) => offset !== undefined && isInDoubt);
    const byLeader = perKey(
      inDoubt,
      ({ currentLeader }) => currentLeader!.leader.nodeId,
      (at) => at,
    );
    const truncations = byLeader.flatMap(([leader, led]) => this.compare(connection, leader, led));
    if (truncations.length > 0) throw new ConsumerFailure(truncated(truncations, this.version));
  }

  /** Asks one leader. Positions without an answer stay in doubt. */
  private compare(connection: NodeConnection, leader: number, led: readonly Position[]): readonly Truncation[] {
    const node = this.cluster.node(leader);
    if (!node) return [];
    const topics = perTopic(led, ({ partition, leaderEpoch, currentLeader }) => ({
      partition,
      leaderEpoch,
      currentLeaderEpoch: currentLeader!.epoch,
    })).map(([topic, partitions]) => ({ topic, partitions }));
    const request = { replicaId: -1, topics };
    const asked = this.cluster.ask(node.connection, 'OffsetForLeaderEpoch', request, this.settings.requestTimeoutMs);
    if (asked.state === 'disconnected') this.cluster.disconnect(leader);
    const ends = new Map(
      asked.value?.topics.flatMap(({ topic, partitions }) =>
        partitions.map((end) => [`${topic}-${end.partition}`, end] as const),
      ),
    );
    return led.flatMap((at) => {
      const end = ends.get(`${at.topic}-${at.partition}`);
      if (end?.errorCode !== 'NONE') return [];
      return this.takeEnd(connection, at, end.endOffset ?? -1, end.leaderEpoch ?? -1);
    });
  }

  /** SubscriptionState.maybeCompleteValidation */
  private takeEnd(
    connection: NodeConnection,
    at: Position,
    endOffset: number,
    leaderEpoch: number,
  ): readonly Truncation[] {
    const isKnown = endOffset >= 0 && leaderEpoch >= 0;
    if (isKnown && endOffset >= at.offset!) {
      at.isInDoubt = false;
      return [];
    }
    if (this.settings.reset === 'none') {
      const diverging = isKnown ? { offset: endOffset, leaderEpoch } : undefined;
      this.warnOfTruncation(at, diverging);
      return [{ at, diverging }];
    }
    at.isInDoubt = false;
    if (isKnown) Object.assign(at, { offset: endOffset, leaderEpoch });
    else this.reset(connection, at, this.settings.reset);
    return [];
  }

  private warnOfTruncation(at: Position, diverging: Truncation['diverging']): void {
    const end = diverging ? ` (the end offset from the broker is ${divergingText(diverging)})` : '';
    const message =
      `Truncation detected for partition ${at.topic}-${at.partition} at offset ${positionText(at, this.version)}` +
      `${end}, but no reset policy is set`;
    logAs(this.cluster.identity, 'WARN', message, 'org.apache.kafka.clients.consumer.internals.SubscriptionState');
  }
}
