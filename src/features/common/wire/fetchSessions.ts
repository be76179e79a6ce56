import type { ErrorCode } from '../../../base/protocol/errors';
import type { MessageData } from './versionConversion';

/** A partition of a session: the last request for it, and the state that the client knows. */
interface CachedPartition {
  readonly topic: MessageData;
  /** The partition's fields in the last request. */
  requested: MessageData;
  /** The value in the last response. It is -1 before the first response and after an error. */
  highWatermark: number;
  logStartOffset: number;
}

interface FetchSession {
  readonly id: number;
  readonly usesTopicIds: boolean;
  readonly createdMs: number;
  lastUsedMs: number;
  /** The `sessionEpoch` that the next request must have. */
  epoch: number;
  /** In the order in which the broker reads them for a fetch. A partition that had records moves to the end. */
  readonly partitions: Map<string, CachedPartition>;
}

/**
 * The result of applying a Fetch to its session.
 *
 * - read: the broker must answer `request`, which has all partitions of the session. The caller then passes the
 *   response to `shorten`, which updates the session and removes the unchanged partitions.
 * - refused: the broker sends `response`, which is an error.
 */
export type SessionResult =
  | { readonly kind: 'read'; readonly request: MessageData; readonly shorten: (response: MessageData) => MessageData }
  | { readonly kind: 'refused'; readonly response: MessageData };

/** A request with `initialEpoch` starts a session. One with `finalEpoch` uses no session (FetchMetadata). */
const [initialEpoch, finalEpoch] = [0, -1];
/** Since this version, fetches identify topics by id. */
const firstVersionWithIds = 13;
/**
 * A session can be replaced if no client has used it for this time, ms. A session that is older than this can also be
 * replaced by one with more partitions.
 */
const evictionMs = 120_000;
const int32Max = 2 ** 31 - 1;

/**
 * The fetch sessions of one broker (KIP-227, FetchManager). A consumer sends its complete list of partitions once, and
 * later only changes. The broker answers only with partitions that have changed. The sessions end with the broker's
 * process.
 */
export class FetchSessions {
  private readonly sessions = new Map<number, FetchSession>();
  private lastId: number;

  /**
   * @param maxSessions max.incremental.fetch.session.cache.slots
   * @param idSeed ids count up from this number. It differs after each start, so that old ids are not accepted.
   */
  constructor(
    private readonly maxSessions: number,
    idSeed: number,
  ) {
    this.lastId = idSeed % int32Max;
  }

  /**
   * Applies a request to its session.
   * @param nowMs cluster time
   */
  applyRequest(version: number, request: MessageData, nowMs: number): SessionResult {
    const { sessionId, sessionEpoch } = request as { readonly sessionId: number; readonly sessionEpoch: number };
    const usesTopicIds = version >= firstVersionWithIds;
    if (sessionEpoch === initialEpoch || sessionEpoch === finalEpoch) {
      this.sessions.delete(sessionId);
      const shorten = (response: MessageData) => this.start(request, response, usesTopicIds, nowMs);
      return { kind: 'read', request, shorten: sessionEpoch === finalEpoch ? (response) => response : shorten };
    }
    const session = this.sessions.get(sessionId);
    if (!session) return refused('FETCH_SESSION_ID_NOT_FOUND');
    if (session.epoch !== sessionEpoch) return refused('INVALID_FETCH_SESSION_EPOCH');
    if (session.usesTopicIds !== usesTopicIds) return refused('FETCH_SESSION_TOPIC_ID_ERROR');
    for (const [key, incoming] of partitionsOf(request, usesTopicIds)) {
      const cached = session.partitions.get(key);
      if (cached) cached.requested = incoming.requested;
      else session.partitions.set(key, incoming);
    }
    for (const topic of request.forgottenTopicsData as readonly MessageData[])
      for (const partition of topic.partitions as readonly number[])
        session.partitions.delete(keyOf(topic, partition, usesTopicIds));
    if (session.partitions.size === 0) {
      this.sessions.delete(sessionId);
      return { kind: 'read', request: { ...request, topics: [] }, shorten: (response) => response };
    }
    session.lastUsedMs = nowMs;
    session.epoch = session.epoch === int32Max ? 1 : session.epoch + 1;
    return {
      kind: 'read',
      request: { ...request, topics: topicsOf(session) },
      shorten: (response) => updateSessionAndShorten(session, response),
    };
  }

  /** Returns the answer to a full fetch, and starts a session if there is room for it. */
  private start(request: MessageData, response: MessageData, usesTopicIds: boolean, nowMs: number): MessageData {
    const partitions = partitionsOf(request, usesTopicIds);
    if (this.sessions.size >= this.maxSessions && !this.tryEvict(partitions.size, nowMs)) return response;
    this.lastId = (this.lastId % int32Max) + 1;
    const session = { id: this.lastId, usesTopicIds, createdMs: nowMs, lastUsedMs: nowMs, epoch: 1, partitions };
    this.sessions.set(session.id, session);
    // This call only stores the partitions' state. Its result is not used, because a full fetch returns all partitions.
    updateSessionAndShorten(session, response);
    return { ...response, sessionId: session.id };
  }

  /** Removes a long unused session, or else an old one with fewer than `size` partitions (FetchSessionCache). */
  private tryEvict(size: number, nowMs: number): boolean {
    const all = [...this.sessions.values()];
    if (all.length === 0) return false;
    const leastRecent = all.reduce((a, b) => (b.lastUsedMs < a.lastUsedMs ? b : a));
    const smallest = all
      .filter(({ createdMs }) => nowMs - createdMs > evictionMs)
      .reduce<FetchSession | undefined>((a, b) => (a && a.partitions.size <= b.partitions.size ? a : b), undefined);
    if (nowMs - leastRecent.lastUsedMs > evictionMs) return this.sessions.delete(leastRecent.id);
    return smallest !== undefined && smallest.partitions.size < size && this.sessions.delete(smallest.id);
  }
}

function refused(errorCode: ErrorCode): SessionResult {
  return { kind: 'refused', response: { errorCode, sessionId: 0, responses: [] } };
}

function keyOf(topic: MessageData, partition: unknown, usesTopicIds: boolean): string {
  return `${String(usesTopicIds ? topic.topicId : topic.topic)} ${String(partition)}`;
}

function partitionsOf({ topics }: MessageData, usesTopicIds: boolean): Map<string, CachedPartition> {
  return new Map(
    (topics as readonly MessageData[]).flatMap((topic) =>
      (topic.partitions as readonly MessageData[]).map((requested) => [
        keyOf(topic, requested.partition, usesTopicIds),
        { topic, requested, highWatermark: -1, logStartOffset: -1 },
      ]),
    ),
  );
}

/** The partitions of a session, in the format of a request. */
function topicsOf({ partitions }: FetchSession): readonly MessageData[] {
  const topics: { readonly topic: string; readonly topicId: string; readonly partitions: MessageData[] }[] = [];
  for (const { topic: topicFields, requested } of partitions.values()) {
    const { topic, topicId } = topicFields as { readonly topic: string; readonly topicId: string };
    const last = topics.at(-1);
    if (last?.topic === topic && last.topicId === topicId) last.partitions.push(requested);
    else topics.push({ topic, topicId, partitions: [requested] });
  }
  return topics;
}

/** Keeps only the partitions that have changed since the last answer, and stores their new state. */
function updateSessionAndShorten(session: FetchSession, response: MessageData): MessageData {
  const responses = (response.responses as readonly MessageData[]).flatMap((topic) => {
    const partitions = (topic.partitions as readonly MessageData[]).filter((partition) =>
      updateCachedPartition(session, topic, partition),
    );
    return partitions.length > 0 ? [{ ...topic, partitions }] : [];
  });
  return { ...response, sessionId: session.id, responses };
}

/** Stores a partition's new state in the session. Returns whether the response must include the partition. */
function updateCachedPartition(
  { partitions, usesTopicIds }: FetchSession,
  topic: MessageData,
  partition: MessageData,
): boolean {
  const key = keyOf(topic, partition.partitionIndex, usesTopicIds);
  const cached = partitions.get(key);
  if (!cached) return true;
  const {
    errorCode,
    highWatermark,
    logStartOffset = -1,
    records,
    divergingEpoch,
    preferredReadReplica = -1,
  } = partition;
  const hasRecords = ((records as Uint8Array | null)?.length ?? 0) > 0;
  const hasMoved = cached.highWatermark !== highWatermark || cached.logStartOffset !== logStartOffset;
  const hasFailed = errorCode !== 'NONE';
  // After an error, store -1. It differs from any real high watermark, so the next response includes the partition.
  cached.highWatermark = hasFailed ? -1 : (highWatermark as number);
  cached.logStartOffset = logStartOffset as number;
  if (hasRecords) {
    partitions.delete(key);
    partitions.set(key, cached);
  }
  return hasRecords || hasMoved || hasFailed || divergingEpoch !== undefined || preferredReadReplica !== -1;
}
