import { type ErrorCode, failure } from '../../../base/protocol/errors';
import type { ApiName, Request, Response } from '../../../base/protocol/messages';
import type { OffsetFetchResponsePartitions } from '../../../base/protocol/messages/offsets';
import type { InFlight, NodeConnection } from '../../../base/protocol/network';
import { groupByTopic, topicEntries } from '../../../base/protocol/perTopic';
import { isSamePartition, partitionText, type TopicPartition } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import { awaitAnswer, logWithPrefix } from '../bootstrap';
import type { ClusterMetadata } from '../clusterMetadata';
import { exceptionOf } from '../exceptions';
import { offsetsText } from './commitTexts';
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

/** Gets the partitions that the consumer loses and receives (ConsumerRebalanceListener). */
export interface RebalanceListener {
  revoked(partitions: readonly TopicPartition[]): void;
  /** Called after each new assignment, with only the partitions that the consumer did not have. */
  assigned(partitions: readonly TopicPartition[]): void;
}

/** A commit whose answer the consumer has not read yet. */
interface OpenCommit {
  readonly offsets: readonly OffsetToCommit[];
  readonly request: InFlight<Response<'OffsetCommit'>>;
  /** The cluster time (ms) at which the request times out. */
  readonly untilMs: number;
  /** It is a periodic commit, for which the application does not wait. */
  readonly isAsync: boolean;
}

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
  protected owned: readonly TopicPartition[] = [];
  /** By the offsets as JSON. Only a tool that waits in real time goes on before the answer has come. */
  private readonly openCommits = new Map<string, OpenCommit>();
  lastCommitError: ErrorCode = 'NONE';

  constructor(
    protected readonly group: string,
    protected readonly cluster: ClusterMetadata,
    protected readonly metadata: TopicMetadata,
    protected readonly settings: ConsumerSettings,
    protected readonly listener: RebalanceListener,
  ) {}

  /**
   * The member's partitions of these topics; undefined while it waits for an assignment.
   * @param limitMs how long to wait for other members, ms
   * @param beforeRejoin called before the member may lose partitions. It returns false if a classic member must wait
   * @param mayRetry called after a join that waited and then failed. It may pause before it returns
   */
  abstract pollAssignment(
    connection: NodeConnection,
    topics: readonly string[],
    limitMs: number,
    beforeRejoin: () => Waiting<boolean>,
    mayRetry: () => Waiting<boolean>,
  ): Waiting<readonly TopicPartition[] | undefined>;

  abstract leave(): Waiting<void>;

  /**
   * Finds the group's coordinator. After an error it asks once more, because the first request may create
   * __consumer_offsets. Returns whether the client now has a connection to the coordinator.
   */
  *findCoordinator(connection: NodeConnection): Waiting<boolean> {
    const request = { keyType: 'group', coordinatorKeys: [this.group] } as const;
    const ask = () => this.cluster.sendAndWait(connection, 'FindCoordinator', request, this.settings.requestTimeoutMs);
    let found = (yield* ask()).value?.coordinators[0];
    if (found?.errorCode !== 'NONE') found = (yield* ask()).value?.coordinators[0];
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

  *commit(offsets: readonly OffsetToCommit[], isAsync: boolean): Waiting<CommitOutcome> {
    const key = JSON.stringify(offsets);
    const commit = this.openCommits.get(key) ?? (yield* this.sendCommit(offsets, isAsync));
    return commit ? yield* this.awaitCommit(key, commit, this.settings.requestTimeoutMs) : 'retriable';
  }

  /** Reads the answers to earlier commits, and logs their errors. */
  *pollCommits(): Waiting<void> {
    for (const [key, commit] of this.openCommits) yield* this.awaitCommit(key, commit, /* limitMs */ 0);
  }

  private *sendCommit(offsets: readonly OffsetToCommit[], isAsync: boolean): Waiting<OpenCommit | undefined> {
    const { requestTimeoutMs } = this.settings;
    const untilMs = this.cluster.clientContext.environment.clock.nowMs + requestTimeoutMs;
    const fields = {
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
    };
    const request = yield* this.send('OffsetCommit', fields, requestTimeoutMs);
    return request && { offsets, request, untilMs, isAsync };
  }

  private *awaitCommit(key: string, commit: OpenCommit, limitMs: number): Waiting<CommitOutcome> {
    const { clientContext } = this.cluster;
    const { state, value: answer } = yield* awaitAnswer(clientContext, commit.request, limitMs);
    if (state === 'waiting' && clientContext.environment.clock.nowMs < commit.untilMs)
      this.openCommits.set(key, commit);
    else this.openCommits.delete(key);
    this.lastCommitError = 'NONE';
    if (!answer) return 'retriable';
    for (const { name: topic = '', partitions } of answer.topics)
      for (const { partitionIndex: partition, errorCode } of partitions) {
        if (errorCode === 'NONE') continue;
        this.lastCommitError = errorCode;
        if (!retriableErrors.has(errorCode) && errorCode !== 'UNKNOWN_TOPIC_OR_PARTITION') return 'refused';
        this.warnOfFailedCommit(commit, { topic, partition }, errorCode);
        return 'retriable';
      }
    return 'committed';
  }

  private warnOfFailedCommit({ offsets, isAsync }: OpenCommit, failed: TopicPartition, errorCode: ErrorCode): void {
    const { exception, message } = exceptionOf(failure(errorCode));
    const { clientContext } = this.cluster;
    const warn = (text: string, logger: string) =>
      logWithPrefix(clientContext, 'WARN', text, `org.apache.kafka.clients.consumer.internals.${logger}`);
    if (this.settings.protocol === 'classic') {
      const { topic, partition, offset } = offsets.find((each) => isSamePartition(each, failed))!;
      warn(
        `Offset commit failed on partition ${topic}-${partition} at offset ${offset}: ${message}`,
        'ConsumerCoordinator',
      );
    } else if (isAsync) {
      warn(`Auto-commit of offsets ${offsetsText(offsets)} failed`, 'CommitRequestManager');
      clientContext.environment.log(`${exception}: ${message}`);
    }
  }

  /**
   * The group's committed offsets. Partitions without one are left out. Undefined if the request fails, or if a
   * transaction that is still open has committed an offset of these partitions.
   */
  *fetchCommittedOffsets(requested: readonly TopicPartition[]): Waiting<readonly CommittedOffset[] | undefined> {
    const topics = groupByTopic(requested, ({ partition }) => partition).map(([name, partitionIndexes]) => ({
      name,
      partitionIndexes,
    }));
    const group = (yield* this.sendAndWait('OffsetFetch', {
      groups: [{ groupId: this.group, topics }],
      requireStable: true,
    }))?.groups[0];
    if (!group || (group.errorCode ?? 'NONE') !== 'NONE') return undefined;
    const found = group.topics.flatMap(({ name = '', partitions }) =>
      partitions.map((each) => ({ ...each, topic: name, partition: each.partitionIndex })),
    );
    if (found.some(({ errorCode }) => errorCode === 'UNSTABLE_OFFSET_COMMIT')) return undefined;
    return found.filter(({ committedOffset }) => committedOffset >= 0);
  }

  protected keepsAllPartitions(assignment: readonly TopicPartition[]): boolean {
    return without(this.owned, assignment).length === 0;
  }

  /** Gives up the partitions that are not in this list. */
  protected keepOnly(partitions: readonly TopicPartition[]): void {
    const revoked = without(this.owned, partitions);
    this.owned = without(this.owned, revoked);
    if (revoked.length > 0) this.listener.revoked(revoked);
  }

  protected takeAssignment(assignment: readonly TopicPartition[]): void {
    this.keepOnly(assignment);
    const added = without(assignment, this.owned);
    this.owned = assignment;
    this.listener.assigned(added);
  }

  /** The group no longer knows this member, so its partitions are lost. */
  protected forgetMembership(): void {
    this.generation = -1;
    this.keepOnly([]);
  }

  /** Sends a request without waiting. JoinGroup and SyncGroup need the default timeout. */
  protected *send<A extends ApiName>(
    apiKey: A,
    request: Request<A>,
    timeoutMs = this.settings.rebalanceTimeoutMs,
  ): Waiting<InFlight<Response<A>> | undefined> {
    return (
      this.coordinator &&
      (yield* this.cluster.send(this.coordinator, apiKey, request, timeoutMs, (response) => response))
    );
  }

  protected *sendAndWait<A extends ApiName>(apiKey: A, request: Request<A>): Waiting<Response<A> | undefined> {
    return (
      this.coordinator &&
      (yield* this.cluster.sendAndWait(this.coordinator, apiKey, request, this.settings.requestTimeoutMs)).value
    );
  }
}

/** The partitions of the first list that are not in the second one. */
export function without<T extends TopicPartition>(all: readonly T[], others: readonly TopicPartition[]): readonly T[] {
  const names = new Set(others.map(partitionText));
  return all.filter((each) => !names.has(partitionText(each)));
}
