import { type ErrorCode, failure } from '../../../base/protocol/errors';
import type { ApiName, Request, Response } from '../../../base/protocol/messages';
import type { OffsetFetchResponsePartitions } from '../../../base/protocol/messages/offsets';
import type { InFlight, NodeConnection } from '../../../base/protocol/network';
import { groupByTopic, topicEntries } from '../../../base/protocol/perTopic';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import { logWithPrefix } from '../bootstrap';
import type { ClusterMetadata } from '../clusterMetadata';
import { exceptionOf } from '../exceptions';
import type { ConsumerSettings } from './consumerSettings';
import type { OffsetToCommit } from './position';
import type { TopicMetadata } from './topicMetadata';

/** Errors of a coordinator after which the same request may succeed later. */
export const retriableErrors: ReadonlySet<ErrorCode> = new Set([
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'NOT_COORDINATOR',
  'REQUEST_TIMED_OUT',
]);

/** `retriable`: another attempt may succeed. */
export type CommitOutcome = 'committed' | 'retriable' | 'refused';

export type CommittedOffset = TopicPartition &
  Pick<OffsetFetchResponsePartitions, 'committedOffset' | 'committedLeaderEpoch'>;

/**
 * A consumer's connection to its group's coordinator. The classic and the consumer protocol (KIP-848) share this class
 * (org.apache.kafka.clients.consumer.internals.AbstractCoordinator).
 */
export abstract class GroupCoordinatorClient {
  protected coordinator: NodeConnection | undefined;
  protected memberId = '';
  /** The member's generation or epoch; -1 outside the group. */
  generation = -1;
  /** The partitions that are currently assigned to this member. */
  protected owned: readonly TopicPartition[] = [];

  constructor(
    protected readonly group: string,
    protected readonly cluster: ClusterMetadata,
    protected readonly metadata: TopicMetadata,
    protected readonly settings: ConsumerSettings,
  ) {}

  /**
   * The member's partitions of these topics; undefined while it waits for an assignment.
   * @param limitMs how long to wait for other members, ms
   * @param beforeRejoin called before the member may lose partitions
   * @param mayRetry called after a join that waited and then failed. It may pause before it returns
   */
  abstract pollAssignment(
    connection: NodeConnection,
    topics: readonly string[],
    limitMs: number,
    beforeRejoin: () => void,
    mayRetry: () => boolean,
  ): readonly TopicPartition[] | undefined;

  /** Leaves the group, if the consumer is a member. */
  abstract leave(): void;

  /**
   * Finds the group's coordinator. After an error it asks once more, because the first request may create
   * __consumer_offsets. Returns whether the client now has a connection to the coordinator.
   */
  findCoordinator(connection: NodeConnection): boolean {
    const request = { keyType: 'group', coordinatorKeys: [this.group] } as const;
    const ask = () =>
      this.cluster.sendAndWait(connection, 'FindCoordinator', request, this.settings.requestTimeoutMs).value
        ?.coordinators[0];
    let found = ask();
    if (found?.errorCode !== 'NONE') found = ask();
    // Kafka gives the coordinator the node id Integer.MAX_VALUE - id, so that it gets a separate connection.
    this.coordinator =
      found?.errorCode === 'NONE'
        ? this.cluster.connectToCoordinator(
            { ...found, nodeId: 2 ** 31 - 1 - found.nodeId },
            { isMember: this.generation >= 0 },
          )
        : undefined;
    return this.coordinator !== undefined;
  }

  commit(offsets: readonly OffsetToCommit[]): CommitOutcome {
    const answer = this.sendAndWait('OffsetCommit', {
      groupId: this.group,
      generationIdOrMemberEpoch: this.generation,
      memberId: this.memberId,
      groupInstanceId: this.settings.groupInstanceId,
      topics: topicEntries(offsets, ({ partition, offset, leaderEpoch }) => ({
        partitionIndex: partition,
        committedOffset: offset,
        committedLeaderEpoch: leaderEpoch,
        committedMetadata: '',
      })),
    });
    if (!answer) return 'retriable';
    for (const { name, partitions } of answer.topics)
      for (const { partitionIndex, errorCode } of partitions) {
        if (errorCode === 'NONE') continue;
        if (!retriableErrors.has(errorCode)) return 'refused';
        const { offset } = offsets.find(({ topic, partition }) => topic === name && partition === partitionIndex)!;
        const reason = exceptionOf(failure(errorCode)).message;
        const message = `Offset commit failed on partition ${name}-${partitionIndex} at offset ${offset}: ${reason}`;
        if (this.settings.protocol !== 'consumer')
          logWithPrefix(
            this.cluster.clientContext,
            'WARN',
            message,
            'org.apache.kafka.clients.consumer.internals.ConsumerCoordinator',
          );
        return 'retriable';
      }
    return 'committed';
  }

  /**
   * The group's committed offsets. Partitions without one are left out. Undefined if the request fails, or if a
   * transaction that is still open has committed an offset of these partitions.
   */
  fetchCommittedOffsets(requested: readonly TopicPartition[]): readonly CommittedOffset[] | undefined {
    const topics = groupByTopic(requested, ({ partition }) => partition).map(([name, partitionIndexes]) => ({
      name,
      partitionIndexes,
    }));
    const group = this.sendAndWait('OffsetFetch', { groups: [{ groupId: this.group, topics }], requireStable: true })
      ?.groups[0];
    if (!group || (group.errorCode ?? 'NONE') !== 'NONE') return undefined;
    const found = group.topics.flatMap(({ name = '', partitions }) =>
      partitions.map((each) => ({ ...each, topic: name, partition: each.partitionIndex })),
    );
    if (found.some(({ errorCode }) => errorCode === 'UNSTABLE_OFFSET_COMMIT')) return undefined;
    return found.filter(({ committedOffset }) => committedOffset >= 0);
  }

  protected keepsAllPartitions(assignment: readonly TopicPartition[]): boolean {
    return this.owned.every((owned) =>
      assignment.some(({ topic, partition }) => topic === owned.topic && partition === owned.partition),
    );
  }

  /** The group no longer knows this member, so its partitions are lost. */
  protected forgetMembership(): void {
    this.generation = -1;
    this.owned = [];
  }

  /** Sends a request without waiting. Its timeout is the rebalance timeout, as JoinGroup and SyncGroup need. */
  protected send<A extends ApiName>(apiKey: A, request: Request<A>): InFlight<Response<A>> | undefined {
    return (
      this.coordinator &&
      this.cluster.send(this.coordinator, apiKey, request, this.settings.rebalanceTimeoutMs, (response) => response)
    );
  }

  protected sendAndWait<A extends ApiName>(apiKey: A, request: Request<A>): Response<A> | undefined {
    return (
      this.coordinator &&
      this.cluster.sendAndWait(this.coordinator, apiKey, request, this.settings.requestTimeoutMs).value
    );
  }
}
