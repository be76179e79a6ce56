import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { ApiName, Request, Response } from '../../../src/base/protocol/messages';
import { Brokers } from '../../../src/sim/broker/brokers';
import type { Answer } from '../../../src/sim/broker/handler';
import { killNode, pauseNode, resumeNode } from '../../../src/sim/cluster/nodes';
import { batchOf, produceTo } from '../../features/common/wire/requests';
import { TestCluster } from '../cluster/testCluster';

/** The size of a record batch without records. */
const batchHeaderBytes = 61;

let lab: TestCluster;
let brokers: Brokers;
beforeEach(() => {
  lab = new TestCluster('4.3-kraft', 3);
  brokers = new Brokers(lab.session, { kind: 'command', words: ['a socket'] });
  lab.create('t', [1, 2, 3]);
});
afterEach(() => lab.remove());

/** A client's connection to a node, without TCP. `send` never blocks: a delayed answer has the kind 'waiting'. */
class Socket {
  private readonly connection;

  constructor(port: number) {
    this.connection = brokers.connect({ host: 'localhost', port })!;
  }

  send<A extends ApiName>(apiKey: A, request: Request<A>, apiVersion = 9): Answer<Response<A>> {
    const deadlineMs = lab.session.view.nowMs + 60_000;
    const header = { apiKey, apiVersion, clientId: 'socket', correlationId: 7, deadlineMs };
    return brokers.answer(this.connection, header, request, (response) => response);
  }
}

function produce(value: string, acks: -1 | 0 | 1, timeoutMs = 30_000): Request<'Produce'> {
  return produceTo(batchOf([value], lab.session.view.nowMs), acks, timeoutMs);
}

const fetchFrom = (fetchOffset: number, maxWaitMs: number): Request<'Fetch'> => ({
  maxWaitMs,
  minBytes: 1,
  topics: [{ topic: 't', partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 1 << 20 }] }],
});

function waiting<T>(answer: Answer<T>): Extract<Answer<T>, { kind: 'waiting' }> {
  if (answer.kind !== 'waiting') throw new Error(`it does not wait: ${answer.kind}`);
  return answer;
}

function response<T>(answer: Answer<T>): T {
  if (answer.kind !== 'response') throw new Error(`no response: ${answer.kind}`);
  return answer.value;
}

const setSlowFollower = (broker: number, isSlow: boolean) =>
  lab.session.change({ kind: 'command', words: ['fault'] }, (turn) =>
    turn.emit({
      type: 'FaultRecord',
      kind: 'slow-follower',
      target: String(broker),
      sinceMs: isSlow ? turn.nowMs : null,
    }),
  );

describe('two connections in one process', () => {
  test('a write with acks=all waits for a slow follower, while the other connection gets its answers', () => {
    setSlowFollower(2, true);
    const writer = new Socket(9092);
    const reader = new Socket(9093);
    const delayed = waiting(writer.send('Produce', produce('one', -1)));
    expect(lab.session.read(delayed.isReady)).toBe(false);

    const described = response(reader.send('DescribeTopicPartitions', { topics: [{ name: 't' }] }));
    expect([...described.topics].map(({ partitions }) => partitions[0]!.isrNodes)).toEqual(['1,2,3']);
    expect(response(reader.send('ListOffsets', latestOffsetRequest())).topics[0]!.partitions[0]!.errorCode).toBe(
      'NOT_LEADER_OR_FOLLOWER',
    );

    // After replica.lag.time.max.ms the follower leaves the ISR, so that all in-sync replicas have the record.
    expect(lab.session.advanceUntil(delayed.isReady, 60_000)).toBe(true);
    const [answered] = response(delayed.resume()).responses;
    expect(answered?.partitionResponses[0]).toMatchObject({ errorCode: 'NONE', baseOffset: 0 });
    expect(lab.partition('t').isr).toEqual([1, 3]);
    expect(acknowledged()).toEqual([0]);
  });

  test('a producer gets a timeout error, and the record is not acknowledged', () => {
    setSlowFollower(2, true);
    const delayed = waiting(new Socket(9092).send('Produce', produce('one', -1, 1000)));
    lab.session.advance(1000);
    expect(delayed.untilMs).toBe(lab.session.view.nowMs);
    const [answered] = response(delayed.resume()).responses;
    expect(answered?.partitionResponses[0]?.errorCode).toBe('REQUEST_TIMED_OUT');
    expect(acknowledged()).toEqual([]);
  });

  test('a fetch waits for bytes until a produce request writes them', () => {
    const delayed = waiting(new Socket(9092).send('Fetch', fetchFrom(0, 500)));
    expect(lab.session.read(delayed.isReady)).toBe(false);
    response(new Socket(9092).send('Produce', produce('one', 1)));
    expect(lab.session.read(delayed.isReady)).toBe(true);
    const [topic] = response(delayed.resume()).responses;
    expect(topic?.partitions[0]?.records?.length).toBeGreaterThan(batchHeaderBytes);
  });

  test('a fetch without bytes is answered after its maximum wait', () => {
    const delayed = waiting(new Socket(9092).send('Fetch', fetchFrom(0, 500)));
    lab.session.advance(500);
    expect(response(delayed.resume()).responses[0]?.partitions[0]).toMatchObject({
      errorCode: 'NONE',
      highWatermark: 0,
    });
  });

  test('a frozen broker does not answer until it resumes, and a dead one closes its connections and its port', () => {
    const socket = new Socket(9092);
    lab.applyToNode(1, pauseNode);
    const delayed = waiting(socket.send('Metadata', { topics: null }));
    expect(lab.session.read(delayed.isReady)).toBe(false);
    lab.applyToNode(1, resumeNode);
    expect(lab.session.read(delayed.isReady)).toBe(true);
    expect(response(delayed.resume()).brokers.map(({ nodeId }) => nodeId)).toEqual([1, 2, 3]);
    lab.applyToNode(1, killNode);
    expect(socket.send('Metadata', { topics: null }).kind).toBe('closed');
    expect(brokers.connect({ host: 'localhost', port: 9092 })).toBeUndefined();
  });

  test('without a controller, a change waits until a controller is active', () => {
    const controllers = lab.session.read((view) => view.nodes().filter(({ role }) => role === 'controller'));
    for (const { id } of controllers.slice(0, 2)) lab.applyToNode(id, pauseNode);
    lab.session.advance(5000);
    const delayed = waiting(new Socket(9092).send('CreateTopics', newTopic('u')));
    for (const { id } of controllers.slice(0, 2)) lab.applyToNode(id, resumeNode);
    expect(lab.session.advanceUntil(delayed.isReady, 30_000)).toBe(true);
    expect(response(delayed.resume()).topics[0]).toMatchObject({ name: 'u', errorCode: 'NONE' });
  });

  test('a request with validateOnly changes nothing', () => {
    const socket = new Socket(9092);
    const before = lab.session.read((view) => view.countRecords(new Set(['TopicRecord']), view.nowMs));
    expect(response(socket.send('CreateTopics', { ...newTopic('u'), validateOnly: true })).topics[0]?.errorCode).toBe(
      'NONE',
    );
    expect(lab.session.read((view) => view.topic('u'))).toBeUndefined();
    expect(lab.session.read((view) => view.countRecords(new Set(['TopicRecord']), view.nowMs))).toBe(before);
    expect(response(socket.send('CreateTopics', newTopic('u'))).topics[0]?.errorCode).toBe('NONE');
  });

  test("a controller's listener refuses requests for brokers", () => {
    const port = lab.session.read((view) => view.nodes().find(({ role }) => role === 'controller')!.port);
    expect(new Socket(port).send('Metadata', { topics: null }).kind).toBe('unsupported');
    const described = response(
      new Socket(port).send('DescribeCluster', { endpointType: 'broker', includeFencedBrokers: false }),
    );
    expect(described.errorCode).toBe('MISMATCHED_ENDPOINT_TYPE');
  });
});

describe('a consumer group over two connections', () => {
  const join = (memberId: string): Request<'JoinGroup'> => ({
    groupId: 'g',
    memberId,
    sessionTimeoutMs: 45_000,
    rebalanceTimeoutMs: 300_000,
    protocolType: 'consumer',
    protocols: [{ name: 'range', metadata: Buffer.from([0, 0, 0, 0, 0, 0]) }],
  });

  function connectToCoordinator(): Socket {
    const request = { keyType: 'group', coordinatorKeys: ['g'] } as const;
    // The first request creates the topic __consumer_offsets. Only the second one finds the coordinator.
    new Socket(9092).send('FindCoordinator', request);
    return new Socket(response(new Socket(9092).send('FindCoordinator', request)).coordinators[0]!.port);
  }

  test('a new member first gets its id, and a second member waits until the first one has rejoined', () => {
    const socket = connectToCoordinator();
    const { memberId: first, errorCode } = response(socket.send('JoinGroup', join('')));
    expect(errorCode).toBe('MEMBER_ID_REQUIRED');
    const alone = response(socket.send('JoinGroup', join(first)));
    expect(alone).toMatchObject({ errorCode: 'NONE', generationId: 1, leader: first });
    expect(response(socket.send('SyncGroup', sync(first, 1))).errorCode).toBe('NONE');

    const second = response(socket.send('JoinGroup', join(''))).memberId;
    const delayed = waiting(socket.send('JoinGroup', join(second)));
    expect(lab.session.read(delayed.isReady)).toBe(false);
    expect(response(socket.send('Heartbeat', heartbeat(first, 1))).errorCode).toBe('REBALANCE_IN_PROGRESS');
    expect(response(socket.send('JoinGroup', join(first)))).toMatchObject({ generationId: 2, leader: first });
    expect(response(delayed.resume())).toMatchObject({
      errorCode: 'NONE',
      generationId: 2,
      leader: first,
      members: [],
    });

    // The follower gets its answer after the leader has sent the assignments.
    const following = waiting(socket.send('SyncGroup', sync(second, 2)));
    expect(lab.session.read(following.isReady)).toBe(false);
    expect(response(socket.send('SyncGroup', sync(first, 2))).errorCode).toBe('NONE');
    expect(response(following.resume()).errorCode).toBe('NONE');
    expect(response(socket.send('Heartbeat', heartbeat(second, 2))).errorCode).toBe('NONE');
    expect(response(socket.send('Heartbeat', heartbeat(second, 1))).errorCode).toBe('ILLEGAL_GENERATION');
  });

  test('a JoinGroup answer that is resumed after the next rebalance began does not end that rebalance', () => {
    const socket = connectToCoordinator();
    const first = response(socket.send('JoinGroup', join(''))).memberId;
    response(socket.send('JoinGroup', join(first)));
    response(socket.send('SyncGroup', sync(first, 1)));
    const second = response(socket.send('JoinGroup', join(''))).memberId;
    const delayed = waiting(socket.send('JoinGroup', join(second)));
    response(socket.send('JoinGroup', join(first)));
    response(socket.send('SyncGroup', sync(first, 2)));
    const next = waiting(socket.send('JoinGroup', join(first)));
    expect(response(delayed.resume()).errorCode).toBe('NONE');
    expect(lab.session.read(next.isReady)).toBe(false);
    expect(response(socket.send('JoinGroup', join(second)))).toMatchObject({ generationId: 3, leader: first });
  });

  test('a member that does not rejoin in time is removed', () => {
    const socket = connectToCoordinator();
    const first = response(socket.send('JoinGroup', join(''))).memberId;
    response(socket.send('JoinGroup', join(first)));
    response(socket.send('SyncGroup', sync(first, 1)));
    const second = response(socket.send('JoinGroup', join(''))).memberId;
    const delayed = waiting(socket.send('JoinGroup', join(second)));
    lab.session.advance(45_000);
    expect(response(delayed.resume())).toMatchObject({ errorCode: 'NONE', generationId: 2, leader: second });
    expect(response(socket.send('Heartbeat', heartbeat(first, 1))).errorCode).toBe('UNKNOWN_MEMBER_ID');
  });

  test('a broker that is not the coordinator refuses requests about the group', () => {
    const request = { keyType: 'group', coordinatorKeys: ['g'] } as const;
    connectToCoordinator();
    const { port } = response(new Socket(9092).send('FindCoordinator', request)).coordinators[0]!;
    const other = [9092, 9093, 9094].find((each) => each !== port)!;
    expect(response(new Socket(other).send('JoinGroup', join(''))).errorCode).toBe('NOT_COORDINATOR');
  });

  const sync = (memberId: string, generationId: number): Request<'SyncGroup'> => ({
    groupId: 'g',
    generationId,
    memberId,
    protocolType: 'consumer',
    protocolName: 'range',
    assignments: [],
  });
  const heartbeat = (memberId: string, generationId: number): Request<'Heartbeat'> => ({
    groupId: 'g',
    generationId,
    memberId,
  });
});

function latestOffsetRequest(): Request<'ListOffsets'> {
  const topics = [{ name: 't', partitions: [{ partitionIndex: 0, timestamp: -1 }] }];
  return { replicaId: -1, isolationLevel: 'read_uncommitted', topics };
}

function newTopic(name: string): Request<'CreateTopics'> {
  return { topics: [{ name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }] };
}

/** Offsets of t-0 that producers got acknowledgements for. */
function acknowledged(): readonly number[] {
  return lab.session.read((view) =>
    [...view.history(['AcknowledgeRecord'])].flatMap(({ record }) =>
      record.type === 'AcknowledgeRecord' ? [record.baseOffset] : [],
    ),
  );
}
