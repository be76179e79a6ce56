import type { ConsumerGroup } from '../../coordinators/consumerGroup';
import { hasCoordinatorRuntime, storeError } from '../../coordinators/coordinatorWrites';
import { commitOffsets, deleteOffsets, readableGroup } from '../../coordinators/groups';
import { noteHeartbeat } from '../../coordinators/heartbeat';
import { coordinatorOf } from '../../coordinators/internalTopics';
import type { JoiningClient } from '../../coordinators/joinTransaction';
import {
  type Committer,
  commitError,
  commitProblem,
  forgetCommit,
  isMetadataTooLarge,
} from '../../coordinators/offsetCommits';
import { coordinatorProblem } from '../../coordinators/requestChecks';
import { findPartition } from '../../model/findPartition';
import type { ClusterView, Turn } from '../../model/turn';
import type { ErrorCode } from '../../protocol/errors';
import type { ProducerIdentity } from '../../protocol/fields';
import type {
  OffsetCommitRequest,
  OffsetCommitRequestPartition,
  OffsetDeleteResponse,
  OffsetFetchRequestGroup,
  OffsetFetchResponseGroup,
} from '../../protocol/messages/offsets';
import type { TxnOffsetCommitResponse } from '../../protocol/messages/transactions';
import { perTopic } from '../../protocol/perTopic';
import type { TopicPartition } from '../../protocol/topicPartition';
import type { Handler, Outcome } from '../handler';
import { onceJoined } from '../transactionAnswers';
import { onceAllReplicated, onceReplicated } from './onceReplicated';

/** OffsetCommit, from a member of the generation or from a client outside the group. */
export const offsetCommitHandler: Handler<'OffsetCommit'> = {
  by: 'leader',
  answer: (turn, request, { connection, header }) => {
    const { groupId, memberId = '', groupInstanceId = null, generationIdOrMemberEpoch: generation = -1 } = request;
    const { apiVersion } = header;
    const committer = { group: groupId, memberId, groupInstanceId, generation, isTransactional: false, apiVersion };
    const commit = new Commit(turn, request, committer);
    const problem = coordinatorProblem(turn, groupId, connection.nodeId, true);
    return problem === 'NONE' ? commit.answer(turn) : commit.response(problem);
  },
};

/** What the client's version of TxnOffsetCommit supports (KIP-890). */
function joiningClient(apiVersion: number): JoiningClient {
  if (apiVersion >= 5) return 'is-added';
  return apiVersion >= 4 ? 'knows-abortable' : 'earlier';
}

/** TxnOffsetCommit: the offsets become valid when the transaction is committed. */
export const txnOffsetCommitHandler: Handler<'TxnOffsetCommit'> = {
  by: 'leader',
  answer: (turn, request, { connection, header }) => {
    const { groupId, memberId = '', groupInstanceId = null, generationId: generation = -1 } = request;
    const { apiVersion } = header;
    const committer = { group: groupId, memberId, groupInstanceId, generation, isTransactional: true, apiVersion };
    const commit = new Commit(turn, request, committer);
    const problem = coordinatorProblem(turn, groupId, connection.nodeId);
    if (problem !== 'NONE') return commit.response(problem);
    if (commit.known.length === 0) return commit.response('NONE');
    const place = coordinatorOf(turn, 'group', groupId)!;
    const { transactionalId } = request;
    const write = { transactionalId, producer: request, partitions: [place], client: joiningClient(apiVersion) };
    return onceJoined<'TxnOffsetCommit'>(turn, write, (now, problemOf) => {
      const refusal = problemOf(place)?.errorCode ?? coordinatorProblem(now, groupId, connection.nodeId);
      return refusal === 'NONE' ? commit.answer(now, request) : commit.response(commitError(now, refusal));
    });
  },
};

type Place = TopicPartition & Pick<OffsetCommitRequestPartition, 'committedOffset' | 'committedLeaderEpoch'>;

/** The offsets of one request. Kafka does not store offsets of partitions that brokers do not know (KafkaApis). */
class Commit {
  private readonly places: readonly (Place & { readonly metadata: string | null; readonly refusal: ErrorCode })[];

  constructor(
    view: ClusterView,
    private readonly request: Pick<OffsetCommitRequest, 'topics' | 'retentionTimeMs'>,
    private readonly committer: Committer,
  ) {
    const refusal = (place: TopicPartition, metadata: string | null): ErrorCode => {
      if (!findPartition(view, place) || view.topic(place.topic)?.deleting) return 'UNKNOWN_TOPIC_OR_PARTITION';
      return isMetadataTooLarge(view, committer.group, metadata) ? 'OFFSET_METADATA_TOO_LARGE' : 'NONE';
    };
    this.places = request.topics.flatMap(({ name: topic = '', partitions }) =>
      partitions.map(({ partitionIndex: partition, committedMetadata: metadata, ...offset }) => ({
        topic,
        partition,
        metadata,
        ...offset,
        refusal: refusal({ topic, partition }, metadata),
      })),
    );
  }

  /** The existing partitions. Without one, Kafka does not ask the coordinator. */
  get known(): readonly Place[] {
    return this.places.filter((each) => each.refusal !== 'UNKNOWN_TOPIC_OR_PARTITION');
  }

  /** Writes the offsets of known partitions, and answers once they are replicated. */
  answer(turn: Turn, producer?: ProducerIdentity): Outcome<'TxnOffsetCommit'> {
    const problem = this.known.length === 0 ? 'NONE' : commitProblem(turn, this.committer, this.known);
    const kept = this.places.filter(({ refusal }) => refusal === 'NONE');
    if (problem !== 'NONE' || kept.length === 0) return this.response(problem);
    const { group, memberId } = this.committer;
    const { retentionTimeMs = -1 } = this.request;
    if (!producer) noteHeartbeat(turn, group, memberId);
    const offsets = kept.map(({ topic, partition, committedOffset, committedLeaderEpoch = -1, metadata }) => ({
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
    if (errorCode !== 'NONE') return this.response(commitError(turn, errorCode));
    return onceAllReplicated<'TxnOffsetCommit'>(
      turn,
      [group],
      (errorOf, view) => this.response(commitError(view, errorOf(group))),
      forgetCommit,
    );
  }

  /** The response if the write of the known partitions had this outcome. */
  response(outcome: ErrorCode): TxnOffsetCommitResponse {
    const isFinal = (refusal: ErrorCode) =>
      refusal === 'UNKNOWN_TOPIC_OR_PARTITION' || (refusal !== 'NONE' && outcome === 'NONE');
    const answered = perTopic(this.places, ({ partition, refusal }) => ({
      partitionIndex: partition,
      errorCode: isFinal(refusal) ? refusal : outcome,
    }));
    return { topics: answered.map(([name, partitions]) => ({ name, partitions })) };
  }
}

/**
 * OffsetFetch: the requested partitions, or all of a group. If a client wants stable offsets from the later
 * coordinator, the answer waits until all offsets are replicated.
 */
export const offsetFetchHandler: Handler<'OffsetFetch'> = {
  by: 'broker',
  answer: (view, { groups, requireStable = false }, { connection }) => {
    const isHere = (id: string) => coordinatorProblem(view, id, connection.nodeId, true) === 'NONE';
    const waiting = requireStable && hasCoordinatorRuntime(view) ? groups.map(({ groupId }) => groupId) : [];
    return onceAllReplicated(view, waiting.filter(isHere), (errorOf, later) => ({
      groups: groups.map((group) =>
        // An older offset would make the consumer read records twice (handleOffsetFetchException).
        errorOf(group.groupId) === 'NONE'
          ? fetch(later, group, requireStable, connection.nodeId)
          : { groupId: group.groupId, topics: [], errorCode: 'NOT_COORDINATOR' },
      ),
    }));
  },
};

function fetch(
  view: ClusterView,
  { groupId, topics, memberId = null, memberEpoch = -1 }: OffsetFetchRequestGroup,
  requireStable: boolean,
  nodeId: number,
): OffsetFetchResponseGroup {
  const group = readableGroup(view, groupId);
  const problem = coordinatorProblem(view, groupId, nodeId, true);
  const errorCode = problem === 'NONE' ? fetchProblem(group?.consumer, memberId, memberEpoch) : problem;
  if (errorCode !== 'NONE') return { groupId, topics: [], errorCode };
  const known = group?.offsets;
  const asked =
    topics === null
      ? [...(known?.values() ?? [])]
      : topics.flatMap(({ name = '', partitionIndexes }) =>
          partitionIndexes.map(
            (partition) => known?.get(`${name}-${partition}`) ?? { topic: name, partition, ...nowhere },
          ),
        );
  const answered = perTopic(asked, ({ topic, partition, offset, leaderEpoch, metadata }) => {
    // A transaction or an unreplicated write is about to change this offset.
    if (requireStable && group?.pending.has(`${topic}-${partition}`))
      return {
        partitionIndex: partition,
        committedOffset: -1,
        metadata: '',
        errorCode: 'UNSTABLE_OFFSET_COMMIT' as const,
      };
    return {
      partitionIndex: partition,
      committedOffset: offset,
      committedLeaderEpoch: leaderEpoch,
      metadata,
      errorCode: 'NONE' as const,
    };
  });
  return { groupId, topics: answered.map(([name, partitions]) => ({ name, partitions })), errorCode: 'NONE' };
}

/** Why a member of the consumer protocol gets no offsets (ConsumerGroup.validateOffsetFetch). */
function fetchProblem(group: ConsumerGroup | undefined, memberId: string | null, epoch: number): ErrorCode {
  if (!group || (memberId === null && epoch < 0)) return 'NONE';
  const member = group.members.get(memberId ?? '');
  if (!member) return 'UNKNOWN_MEMBER_ID';
  if (epoch === member.epoch) return 'NONE';
  return member.about.classicMemberMetadata ? 'ILLEGAL_GENERATION' : 'STALE_MEMBER_EPOCH';
}

/** The answer if no offset was committed. */
const nowhere = { offset: -1, leaderEpoch: -1, metadata: '' };

/** OffsetDelete: deletes committed offsets of a group. */
export const offsetDeleteHandler: Handler<'OffsetDelete'> = {
  by: 'leader',
  answer: (turn, { groupId, topics }, { connection }) => {
    const refuse = (errorCode: ErrorCode): OffsetDeleteResponse => ({ errorCode, topics: [] });
    const problem = coordinatorProblem(turn, groupId, connection.nodeId);
    if (problem !== 'NONE') return refuse(problem);
    const partitions = topics.flatMap(({ name, partitions: asked }) =>
      asked.map(({ partitionIndex }) => ({ topic: name, partition: partitionIndex })),
    );
    const outcome = deleteOffsets(turn, groupId, partitions);
    if ('errorCode' in outcome) return refuse(storeError(turn, outcome.errorCode));
    const answers = partitions.map((place, index) => ({ ...place, errorCode: outcome[index] ?? 'NONE' }));
    const deleted: OffsetDeleteResponse = {
      errorCode: 'NONE',
      topics: perTopic(answers, ({ partition, errorCode }) => ({ partitionIndex: partition, errorCode })).map(
        ([name, results]) => ({ name, partitions: results }),
      ),
    };
    if (!hasCoordinatorRuntime(turn)) return deleted;
    return onceReplicated(turn, groupId, (errorCode, view) =>
      errorCode === 'NONE' ? deleted : refuse(storeError(view, errorCode)),
    );
  },
};
