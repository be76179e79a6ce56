import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { FetchSessions } from '../../../../src/features/common/wire/fetchSessions';
import { batchOf, produceTo } from './requests';
import { type RawClient, Served } from './served';

type Fields = Readonly<Record<string, unknown>>;

const fetchVersion = 11;
/** The session id and epoch with which a client asks for a new session. */
const newSession = [0, 0] as const;

/** A cluster behind the TCP server of `kafka-lab serve`. */
let served: Served;
let client: RawClient;
beforeEach(async () => {
  served = new Served('4.3-kraft');
  client = await served.client(1);
  const assignments = [0, 1].map((partitionIndex) => ({ partitionIndex, brokerIds: [1, 3] }));
  const topic = { name: 't', numPartitions: -1, replicationFactor: -1, assignments, configs: [] };
  await client.ask('CreateTopics', 5, { topics: [topic], timeoutMs: 10_000 });
});
afterEach(() => served.close());

const readFrom = (partition: number, fetchOffset: number) => ({ partition, fetchOffset, partitionMaxBytes: 1 << 20 });

function fetch(session: readonly [number, number], partitions: readonly object[], more: Fields = {}): Promise<Fields> {
  const [sessionId, sessionEpoch] = session;
  const topics = partitions.length > 0 ? [{ topic: 't', partitions }] : [];
  return client.ask('Fetch', fetchVersion, {
    replicaId: -1,
    maxWaitMs: 0,
    minBytes: 1,
    sessionId,
    sessionEpoch,
    topics,
    ...more,
  });
}

/** The partitions in a response. */
const partitionsIn = ({ responses }: Fields) =>
  (responses as { partitions: { partitionIndex: number }[] }[]).flatMap(({ partitions }) =>
    partitions.map(({ partitionIndex }) => partitionIndex),
  );

describe('a fetch session', () => {
  test('first returns all partitions, and then only changed ones', async () => {
    const first = await fetch(newSession, [readFrom(0, 0), readFrom(1, 0)]);
    const id = first.sessionId as number;
    expect(id).toBeGreaterThan(0);
    expect(partitionsIn(first)).toEqual([0, 1]);
    expect(partitionsIn(await fetch([id, 1], []))).toEqual([]);
    await client.ask('Produce', 8, produceTo(batchOf(['one']), -1));
    expect(partitionsIn(await fetch([id, 2], []))).toEqual([0]);
    expect(partitionsIn(await fetch([id, 3], [readFrom(0, 1)]))).toEqual([]);
    const forgotten = [{ topic: 't', partitions: [0] }];
    await client.ask('Produce', 8, produceTo(batchOf(['two']), -1));
    expect(partitionsIn(await fetch([id, 4], [], { forgottenTopicsData: forgotten }))).toEqual([]);
  });

  test('that is unknown or has another epoch is refused', async () => {
    expect(await fetch([77, 1], [])).toMatchObject({ errorCode: 'FETCH_SESSION_ID_NOT_FOUND', responses: [] });
    const { sessionId } = await fetch(newSession, [readFrom(0, 0)]);
    const id = sessionId as number;
    expect(await fetch([id, 5], [])).toMatchObject({ errorCode: 'INVALID_FETCH_SESSION_EPOCH' });
    // A full fetch with the final epoch ends the session.
    expect(await fetch([id, -1], [readFrom(0, 0)])).toMatchObject({ errorCode: 'NONE', sessionId: 0 });
    expect(await fetch([id, 1], [])).toMatchObject({ errorCode: 'FETCH_SESSION_ID_NOT_FOUND' });
  });

  test('starts if a slot is free, or if it can replace a session that was unused for two minutes', () => {
    const [slots, idSeed] = [1, 0];
    const sessions = new FetchSessions(slots, idSeed);
    /** Returns the id of the new session, or 0 if none starts. `shorten` adds the id to the broker's response. */
    const startSession = (partitions: readonly number[], nowMs: number): number => {
      const topics = [{ topic: 't', partitions: partitions.map((partition) => ({ partition })) }];
      const step = sessions.applyRequest(fetchVersion, { sessionId: 0, sessionEpoch: 0, topics }, nowMs);
      if (step.kind === 'refused') throw new Error('it was refused');
      return (step.shorten({ sessionId: 0, responses: [] }) as { readonly sessionId: number }).sessionId;
    };
    expect(startSession([0], 0)).toBe(1);
    expect(startSession([0, 1], 1000)).toBe(0);
    expect(startSession([0], 121_000)).toBe(2);
  });
});

test('a broker that does not lead the partition returns the leader and its address (KIP-951)', async () => {
  const { topics } = await client.ask('Metadata', 12, { topics: [{ name: 't' }] });
  const { topicId } = (topics as { topicId: string }[])[0]!;
  const other = await served.client(2);
  const hint = { errorCode: 'NOT_LEADER_OR_FOLLOWER', currentLeader: { leaderId: 1, leaderEpoch: 0 } };
  const nodeEndpoints = [{ nodeId: 1, host: 'localhost', port: 9092 + served.portOffset }];
  const partitions = [readFrom(0, 0)];
  const asked = { maxWaitMs: 0, minBytes: 1, topics: [{ topicId, partitions }] };
  expect(await other.ask('Fetch', 17, asked)).toMatchObject({ responses: [{ partitions: [hint] }], nodeEndpoints });
  const written = {
    acks: 1,
    timeoutMs: 1000,
    topicData: [{ topicId, partitionData: [{ index: 0, records: batchOf(['one']) }] }],
  };
  expect(await other.ask('Produce', 13, written)).toMatchObject({
    responses: [{ partitionResponses: [hint] }],
    nodeEndpoints,
  });
});

describe('the sessions of a broker', () => {
  const answer = (sessions: FetchSessions, sessionId: unknown, sessionEpoch: number, more: Fields = {}) => {
    const topics = [{ topic: 't', partitions: [readFrom(0, 0)] }];
    const step = sessions.applyRequest(fetchVersion, { sessionId, sessionEpoch, topics, forgottenTopicsData: [] }, 0);
    const partitions = [{ partitionIndex: 0, errorCode: 'NONE', highWatermark: 0, ...more }];
    return step.kind === 'read' ? step.shorten({ responses: [{ topic: 't', partitions }] }) : step.response;
  };

  test('without slots a fetch is answered without a session', () => {
    const [slots, idSeed] = [0, 1];
    const first = answer(new FetchSessions(slots, idSeed), ...newSession);
    expect([first.sessionId, partitionsIn(first)]).toEqual([undefined, [0]]);
  });

  test('an unchanged partition is returned if it has a preferred read replica', () => {
    const [slots, idSeed] = [1, 1];
    const sessions = new FetchSessions(slots, idSeed);
    const { sessionId } = answer(sessions, ...newSession);
    expect(partitionsIn(answer(sessions, sessionId, 1))).toEqual([]);
    expect(partitionsIn(answer(sessions, sessionId, 2, { preferredReadReplica: 3 }))).toEqual([0]);
  });
});
