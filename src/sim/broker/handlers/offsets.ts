import { type ErrorCode, isFailure } from '../../../base/protocol/errors';
import type { ProducerIdentity } from '../../../base/protocol/fields';
import type {
  OffsetCommitRequest,
  OffsetCommitRequestPartition,
  OffsetDeleteResponse,
} from '../../../base/protocol/messages/offsets';
import type { TxnOffsetCommitResponse } from '../../../base/protocol/messages/transactions';
import { topicEntries } from '../../../base/protocol/perTopic';
import type { TopicPartition } from '../../../base/protocol/topicPartition';
import { errorForFailedWrite, runsNewCoordinator } from '../../coordinators/coordinatorWrites';
import { commitOffsets, deleteOffsets } from '../../coordinators/groups';
import { renewSession } from '../../coordinators/heartbeat';
import { coordinatorPartitionOf } from '../../coordinators/internalTopics';
import type { TransactionSupport } from '../../coordinators/joinTransaction';
import {
  type Committer,
  commitErrorForClient,
  commitProblem,
  isMetadataTooLarge,
  markCommitFailed,
} from '../../coordinators/offsetCommits';
import { coordinatorProblem } from '../../coordinators/requestChecks';
import { findPartition } from '../../model/findPartition';
import type { ClusterView, Turn } from '../../model/turn';
import type { Handler, Outcome } from '../handler';
import { whenAddedToTransaction } from '../transactionAnswers';
import { answerWhenAllReplicated, answerWhenReplicated } from './replicatedAnswer';

/** OffsetCommit, from a group member or from a client outside the group (generation -1). */
export const offsetCommitHandler: Handler<'OffsetCommit'> = {
  answeredBy: 'receiving-node',
  answer: (turn, request, { connection, header }) => {
    const { groupId, memberId = '', groupInstanceId = null, generationIdOrMemberEpoch: generation = -1 } = request;
    const { apiVersion } = header;
    const committer = { group: groupId, memberId, groupInstanceId, generation, isTransactional: false, apiVersion };
    const commit = new Commit(turn, request, committer);
    const problem = coordinatorProblem(turn, groupId, connection.nodeId, /* allowsEmptyId */ true);
    return problem === 'NONE' ? commit.answer(turn) : commit.response(problem);
  },
};

/**
 * What the client's version of TxnOffsetCommit supports (KIP-890).
 * - 'is-added': the broker itself adds the group's partition of __consumer_offsets to the transaction.
 * - 'knows-abortable': the client knows the error TRANSACTION_ABORTABLE.
 * - 'earlier': neither.
 */
function transactionSupport(apiVersion: number): TransactionSupport {
  if (apiVersion >= 5) return 'is-added';
  return apiVersion >= 4 ? 'knows-abortable' : 'earlier';
}

/** TxnOffsetCommit: the offsets become valid when the transaction is committed. */
export const txnOffsetCommitHandler: Handler<'TxnOffsetCommit'> = {
  answeredBy: 'receiving-node',
  answer: (turn, request, { connection, header }) => {
    const { groupId, memberId = '', groupInstanceId = null, generationId: generation = -1 } = request;
    const { apiVersion } = header;
    const committer = { group: groupId, memberId, groupInstanceId, generation, isTransactional: true, apiVersion };
    const commit = new Commit(turn, request, committer);
    const problem = coordinatorProblem(turn, groupId, connection.nodeId);
    if (problem !== 'NONE') return commit.response(problem);
    if (commit.existingPartitions.length === 0) return commit.response('NONE');
    const offsetsPartition = coordinatorPartitionOf(turn, 'group', groupId)!;
    const { transactionalId } = request;
    const write = {
      transactionalId,
      producer: request,
      partitions: [offsetsPartition],
      clientSupport: transactionSupport(apiVersion),
    };
    return whenAddedToTransaction<'TxnOffsetCommit'>(turn, write, (currentTurn, problemOf) => {
      const refusal =
        problemOf(offsetsPartition)?.errorCode ?? coordinatorProblem(currentTurn, groupId, connection.nodeId);
      return refusal === 'NONE'
        ? commit.answer(currentTurn, /* producer */ request)
        : commit.response(commitErrorForClient(currentTurn, refusal));
    });
  },
};

type PartitionOffset = TopicPartition & Pick<OffsetCommitRequestPartition, 'committedOffset' | 'committedLeaderEpoch'>;

/**
 * The offsets of one OffsetCommit or TxnOffsetCommit request. Both use the response type of TxnOffsetCommit. Kafka does
 * not store offsets of partitions that brokers do not know (KafkaApis).
 */
class Commit {
  private readonly entries: readonly (PartitionOffset & {
    readonly metadata: string | null;
    /** The partition's own error; NONE if its offset can be written. */
    readonly refusal: ErrorCode;
  })[];

  constructor(
    view: ClusterView,
    private readonly request: Pick<OffsetCommitRequest, 'topics' | 'retentionTimeMs'>,
    private readonly committer: Committer,
  ) {
    const refusal = (topicPartition: TopicPartition, metadata: string | null): ErrorCode => {
      if (!findPartition(view, topicPartition) || view.topic(topicPartition.topic)?.deleting)
        return 'UNKNOWN_TOPIC_OR_PARTITION';
      return isMetadataTooLarge(view, committer.group, metadata) ? 'OFFSET_METADATA_TOO_LARGE' : 'NONE';
    };
    this.entries = request.topics.flatMap(({ name: topic = '', partitions }) =>
      partitions.map(({ partitionIndex: partition, committedMetadata: metadata, ...offset }) => ({
        topic,
        partition,
        metadata,
        ...offset,
        refusal: refusal({ topic, partition }, metadata),
      })),
    );
  }

  /** The entries whose partitions exist. If there are none, Kafka does not ask the coordinator. */
  get existingPartitions(): readonly PartitionOffset[] {
    return this.entries.filter((each) => each.refusal !== 'UNKNOWN_TOPIC_OR_PARTITION');
  }

  /**
   * Writes the offsets that are not refused, and answers once they are replicated.
   * @param producer the transaction's producer; undefined for a commit outside a transaction
   */
  answer(turn: Turn, producer?: ProducerIdentity): Outcome<'TxnOffsetCommit'> {
    const problem =
      this.existingPartitions.length === 0 ? 'NONE' : commitProblem(turn, this.committer, this.existingPartitions);
    const validEntries = this.entries.filter(({ refusal }) => refusal === 'NONE');
    if (problem !== 'NONE' || validEntries.length === 0) return this.response(problem);
    const { group, memberId } = this.committer;
    const { retentionTimeMs = -1 } = this.request;
    if (!producer) renewSession(turn, group, memberId);
    const offsets = validEntries.map(({ topic, partition, committedOffset, committedLeaderEpoch = -1, metadata }) => ({
      topic,
      partition,
      offset: committedOffset,
      leaderEpoch: committedLeaderEpoch,
      metadata: metadata ?? '',
      ...(retentionTimeMs !== -1 && {
        expireTimestampMs: Math.min(turn.nowMs + retentionTimeMs, Number.MAX_SAFE_INTEGER),
      }),
    }));
    const { errorCode } = commitOffsets(turn, group, offsets, producer);
    if (errorCode !== 'NONE') return this.response(commitErrorForClient(turn, errorCode));
    return answerWhenAllReplicated<'TxnOffsetCommit'>(
      turn,
      [group],
      (errorOf, view) => this.response(commitErrorForClient(view, errorOf(group))),
      /* onFailure */ markCommitFailed,
    );
  }

  /**
   * Builds the response. Each partition gets `outcome`, the result of the whole commit. But an unknown partition always
   * keeps its own error, and other refused partitions keep theirs if `outcome` is NONE.
   */
  response(outcome: ErrorCode): TxnOffsetCommitResponse {
    const keepsOwnError = (refusal: ErrorCode) =>
      refusal === 'UNKNOWN_TOPIC_OR_PARTITION' || (refusal !== 'NONE' && outcome === 'NONE');
    const topics = topicEntries(this.entries, ({ partition, refusal }) => ({
      partitionIndex: partition,
      errorCode: keepsOwnError(refusal) ? refusal : outcome,
    }));
    return { topics };
  }
}

export const offsetDeleteHandler: Handler<'OffsetDelete'> = {
  answeredBy: 'receiving-node',
  answer: (turn, { groupId, topics }, { connection }) => {
    const refuse = (errorCode: ErrorCode): OffsetDeleteResponse => ({ errorCode, topics: [] });
    const problem = coordinatorProblem(turn, groupId, connection.nodeId);
    if (problem !== 'NONE') return refuse(problem);
    const partitions = topics.flatMap(({ name, partitions: requested }) =>
      requested.map(({ partitionIndex }) => ({ topic: name, partition: partitionIndex })),
    );
    const outcome = deleteOffsets(turn, groupId, partitions);
    if (isFailure(outcome)) return refuse(errorForFailedWrite(turn, outcome.errorCode));
    const answers = partitions.map((topicPartition, index) => ({
      ...topicPartition,
      errorCode: outcome[index] ?? 'NONE',
    }));
    const deleted: OffsetDeleteResponse = {
      errorCode: 'NONE',
      topics: topicEntries(answers, ({ partition, errorCode }) => ({ partitionIndex: partition, errorCode })),
    };
    // Only the new group coordinator (CoordinatorRuntime) waits until the deletion is replicated.
    if (!runsNewCoordinator(turn)) return deleted;
    return answerWhenReplicated(turn, groupId, (errorCode, view) =>
      errorCode === 'NONE' ? deleted : refuse(errorForFailedWrite(view, errorCode)),
    );
  },
};
