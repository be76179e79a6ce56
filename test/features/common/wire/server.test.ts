import { afterEach, describe, expect, test } from 'vitest';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import { delayLink } from '../../../../src/sim/cluster/linkChanges';
import { killNode, pauseNode, resumeNode, startNode, stopNode } from '../../../../src/sim/cluster/nodes';
import type { Turn } from '../../../../src/sim/model/turn';
import { powerOff } from '../../../../src/sim/operations/power';
import { expectWithinTimeLimit } from '../../../soon';
import { batchOf, produceTo } from './requests';
import { type RawClient, Served } from './served';

/** Options of `expect.poll` for changes that the server notices later. The timeout is enough for a busy machine. */
const pollOptions = { timeout: 60_000, interval: 10 };

const open: Served[] = [];
afterEach(async () => {
  for (const each of open.splice(0)) await each.close();
});

/** Creates a cluster and serves it on TCP ports. `client(nodeId)` of the result opens a connection to a node. */
function serve(profile: ProfileId = '4.3-kraft', ...rest: [brokerCount?: number, serverOptions?: object]): Served {
  const served = new Served(profile, ...rest);
  open.push(served);
  return served;
}

/** Changes the cluster through a second session, as another process would. */
function changeCluster(served: Served, act: (turn: Turn) => unknown): void {
  served.otherSession.change({ kind: 'command', words: ['test'] }, act);
}

/** Waits until the server has handled all earlier requests and changes. It has, when it answers a new connection. */
async function serverCaughtUp(served: Served): Promise<void> {
  await (await served.client(2)).ask('ApiVersions', 3, {});
}

/** Creates topic t with one partition on these brokers. */
async function createTopic(
  client: RawClient,
  brokerIds: readonly number[],
  configs: readonly object[] = [],
): Promise<void> {
  const assignments = [{ partitionIndex: 0, brokerIds }];
  const asked = { name: 't', numPartitions: -1, replicationFactor: -1, assignments, configs };
  const { topics } = await client.ask('CreateTopics', 5, { topics: [asked], timeoutMs: 10_000 });
  expect(topics).toMatchObject([{ name: 't', errorCode: 'NONE' }]);
}

const produceRequest = (value: string, acks: -1 | 0 | 1) => produceTo(batchOf([value]), acks);

const fetchRequest = (fetchOffset: number, maxWaitMs: number) => ({
  replicaId: -1,
  maxWaitMs,
  minBytes: 1,
  topics: [{ topic: 't', partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 1 << 20 }] }],
});

describe('a port', () => {
  test('lists the requests that brokers and controllers of the release support', async () => {
    const served = serve();
    const software = { clientSoftwareName: 'raw', clientSoftwareVersion: '1' };
    const broker = await (await served.client(1)).ask('ApiVersions', 3, software);
    expect(broker.apiKeys).toHaveLength(75);
    const controller = await (await served.client(101)).ask('ApiVersions', 3, software);
    expect(controller.apiKeys).toHaveLength(41);
  });

  test('answers a client that is newer than the release in the oldest version (KIP-511)', async () => {
    const client = await serve('2.8-zk').client(1);
    client.send('ApiVersions', 4, {});
    expect(await client.next('ApiVersions', 0)).toMatchObject({ errorCode: 'UNSUPPORTED_VERSION' });
  });

  test('closes a connection after malformed data, and continues to serve others', async () => {
    const served = serve();
    for (const bytes of [
      Buffer.from('GET / HTTP/1.1\r\n\r\n'),
      Buffer.from([0, 0, 0, 8, 1, 1, 0, 0, 0, 0, 0, 1]),
      Buffer.from([0, 0, 0, 3, 0, 3, 0]),
      Buffer.from([255, 255, 255, 255]),
    ]) {
      const client = await served.client(1);
      client.socket.write(bytes);
      await client.closed;
    }
    expect(await (await served.client(1)).ask('Metadata', 9, { topics: [] })).toMatchObject({ errorCode: 'NONE' });
  });

  test('sends its answers over a slow link before it closes the connection after malformed data', async () => {
    const served = serve();
    changeCluster(served, (turn) => delayLink(turn, { kind: 'delay', node: 1, other: 'clients', delayMs: 200 }));
    const client = await served.client(1);
    client.send('Metadata', 9, { topics: [] });
    client.socket.write(Buffer.from([255, 255, 255, 255]));
    expect(await client.next('Metadata', 9)).toMatchObject({ errorCode: 'NONE' });
    await client.closed;
    expect(served.log).toContain('1: the node cannot read the request (invalid size: -1 bytes)');
  });

  test('closes a connection whose request stays incomplete', async () => {
    const served = serve('4.3-kraft', 1, { requestTimeoutMs: 100 });
    const client = await served.client(1);
    client.socket.write(Buffer.from([0, 0, 0, 100, 0]));
    await client.closed;
    expect(served.log.join()).toContain('did not arrive completely in time');
  });

  test('is open while its node runs, no matter which process starts or kills the node', async () => {
    const served = serve();
    const client = await served.client(1);
    changeCluster(served, (turn) => killNode(turn, turn.node(1)!));
    const before = Date.now();
    await client.closed;
    expectWithinTimeLimit(Date.now() - before, 1000, /* description */ undefined, /* clock */ 'wall');
    const port = (nodeId: number) =>
      served.client(nodeId).then(
        () => 'open',
        (error: Error) => error.message,
      );
    expect(await port(1)).toContain('ECONNREFUSED');
    changeCluster(served, (turn) => stopNode(turn, turn.node(2)!));
    await expect.poll(() => port(2), pollOptions).toContain('ECONNREFUSED');
    changeCluster(served, (turn) => startNode(turn, turn.node(2)!));
    await expect.poll(() => port(2), pollOptions).toBe('open');
    expect(await (await served.client(2)).ask('Metadata', 9, { topics: [] })).toMatchObject({ errorCode: 'NONE' });
  });

  test('of a node without power keeps its connections silent, and resets them when the node starts', async () => {
    const served = serve();
    const [idle, asking] = [await served.client(1), await served.client(1)];
    await serverCaughtUp(served);
    changeCluster(served, (turn) => powerOff(turn, [1]));
    await serverCaughtUp(served);
    asking.send('Metadata', 9, { topics: [] });
    await serverCaughtUp(served);
    expect([idle.socket.destroyed, asking.socket.destroyed, asking.hasNoUnreadBytes]).toEqual([false, false, true]);
    changeCluster(served, (turn) => startNode(turn, turn.node(1)!));
    await Promise.all([idle.closed, asking.closed]);
    expect(asking.hasNoUnreadBytes).toBe(true);
  });

  test('of a frozen node accepts connections, and answers after the node resumes', async () => {
    const served = serve();
    changeCluster(served, (turn) => pauseNode(turn, turn.node(1)!));
    await serverCaughtUp(served);
    const client = await served.client(1);
    client.send('Metadata', 9, { topics: [] });
    await serverCaughtUp(served);
    expect(client.hasNoUnreadBytes).toBe(true);
    changeCluster(served, (turn) => resumeNode(turn, turn.node(1)!));
    expect(await client.next('Metadata', 9)).toMatchObject({ errorCode: 'NONE' });
  });

  test.each([
    ['not dated', () => -1],
    ['dated ahead', () => Date.now() + 600_000],
  ])('of a woken leader accepts only the waiting writes, also if they are %s', async (_, timestampMs) => {
    const served = serve();
    served.otherSession.setClockMode('manual');
    const client = await served.client(1);
    await createTopic(client, [1, 2, 3]);
    changeCluster(served, (turn) => pauseNode(turn, turn.node(1)!));
    await serverCaughtUp(served);
    const write = () => client.send('Produce', 8, produceTo(batchOf(['one'], timestampMs()), 1, 60_000));
    const answered = (errorCode: string) => ({ responses: [{ partitionResponses: [{ errorCode }] }] });
    write();
    await serverCaughtUp(served);
    write();
    await serverCaughtUp(served);
    served.otherSession.advance(15_000);
    changeCluster(served, (turn) => resumeNode(turn, turn.node(1)!));
    expect(await client.next('Produce', 8)).toMatchObject(answered('NONE'));
    expect(await client.next('Produce', 8)).toMatchObject(answered('NONE'));
    write();
    expect(await client.next('Produce', 8)).toMatchObject(answered('NOT_LEADER_OR_FOLLOWER'));
  });
});

describe('a fetch', () => {
  test('waits for records, and is answered at once when they arrive', async () => {
    const served = serve();
    const [reader, writer] = [await served.client(1), await served.client(1)];
    await createTopic(writer, [1, 2, 3]);
    reader.send('Fetch', 11, fetchRequest(0, 30_000));
    await serverCaughtUp(served);
    expect(reader.hasNoUnreadBytes).toBe(true);
    writer.send('Produce', 8, produceRequest('one', -1));
    const { responses } = await reader.next('Fetch', 11);
    expect(responses).toMatchObject([{ topic: 't', partitions: [{ errorCode: 'NONE', highWatermark: 1 }] }]);
    expect(await writer.next('Produce', 8)).toMatchObject({
      responses: [{ partitionResponses: [{ errorCode: 'NONE', baseOffset: 0 }] }],
    });
  });

  test('without records is answered after its maximum wait', async () => {
    const served = serve();
    const client = await served.client(1);
    await createTopic(client, [1]);
    const before = Date.now();
    expect(await client.ask('Fetch', 11, fetchRequest(0, 300))).toMatchObject({ errorCode: 'NONE' });
    expect(Date.now() - before).toBeGreaterThanOrEqual(295);
  });

  test('with another leader epoch, or after a record that the leader lacks, gets an error (KIP-320)', async () => {
    const client = await serve().client(1);
    await createTopic(client, [1]);
    await client.ask('Produce', 8, produceRequest('one', -1));
    const ask = async (partition: object) => {
      const partitions = [{ partition: 0, fetchOffset: 1, partitionMaxBytes: 1 << 20, ...partition }];
      const asked = { replicaId: -1, maxWaitMs: 0, minBytes: 1, topics: [{ topic: 't', partitions }] };
      const { responses } = await client.ask('Fetch', 12, asked);
      return (responses as { partitions: unknown[] }[])[0]!.partitions[0];
    };
    expect(await ask({ currentLeaderEpoch: 7 })).toMatchObject({ errorCode: 'UNKNOWN_LEADER_EPOCH' });
    expect(await ask({ lastFetchedEpoch: 0 })).toMatchObject({ errorCode: 'NONE', divergingEpoch: { epoch: -1 } });
    expect(await ask({ lastFetchedEpoch: 3 })).toMatchObject({ errorCode: 'OFFSET_OUT_OF_RANGE' });
  });

  test.each(['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'] as const)(
    'in %s, an error comes with empty records',
    async (profile) => {
      const served = serve(profile);
      const client = await served.client(1);
      await createTopic(client, [1, 2]);
      const ask = async (asking: RawClient, partition: number, fetchOffset: number) => {
        const partitions = [{ partition, fetchOffset, partitionMaxBytes: 1 << 20 }];
        const asked = { replicaId: -1, maxWaitMs: 0, minBytes: 1, topics: [{ topic: 't', partitions }] };
        const { responses } = await asking.ask('Fetch', 11, asked);
        const [{ errorCode, records }] = (
          responses as { partitions: [{ errorCode: string; records: Buffer | null }] }[]
        )[0]!.partitions;
        return [errorCode, records?.length ?? null];
      };
      expect(await ask(client, 0, 5)).toEqual(['OFFSET_OUT_OF_RANGE', 0]);
      expect(await ask(client, 7, 0)).toEqual(['UNKNOWN_TOPIC_OR_PARTITION', 0]);
      expect(await ask(await served.client(3), 0, 0)).toEqual(['NOT_LEADER_OR_FOLLOWER', 0]);
    },
  );

  test('identifies topics by id in newer versions, and an unknown id gets an error', async () => {
    const served = serve();
    const client = await served.client(1);
    await createTopic(client, [1]);
    const { topics } = await client.ask('Metadata', 12, { topics: [{ name: 't' }] });
    const { topicId } = (topics as { topicId: string }[])[0]!;
    const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1 << 20 }];
    const asked = [topicId, 'AAAAAAAAAAAAAAAAAAAABQ'].map((id) => ({ topicId: id, partitions }));
    const { responses } = await client.ask('Fetch', 17, { maxWaitMs: 0, minBytes: 1, topics: asked });
    expect(responses).toMatchObject([
      { topicId, partitions: [{ errorCode: 'NONE' }] },
      { topicId: 'AAAAAAAAAAAAAAAAAAAABQ', partitions: [{ errorCode: 'UNKNOWN_TOPIC_ID' }] },
    ]);
  });
});

test('with acks=0 there is no answer, and an error closes the connection', async () => {
  const served = serve();
  const client = await served.client(1);
  await createTopic(client, [1]);
  client.send('Produce', 8, produceRequest('one', 0));
  expect(await client.ask('Metadata', 9, { topics: [] })).toMatchObject({ errorCode: 'NONE' });
  const nonLeader = await served.client(2);
  nonLeader.send('Produce', 8, produceRequest('two', 0));
  await nonLeader.closed;
  expect(served.log.join()).toContain('NOT_LEADER_OR_FOLLOWER');
});

test.each(['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'] as const)(
  'in %s old versions of requests give the same results as new ones',
  async (profile) => {
    const served = serve(profile);
    const client = await served.client(1);
    await createTopic(client, [1, 2]);
    const find = async (version: number, request: object) => client.ask('FindCoordinator', version, { ...request });
    let found: Awaited<ReturnType<typeof find>> = {};
    await expect
      .poll(async () => (found = await find(0, { key: 'g' })), pollOptions)
      .toMatchObject({ errorCode: 'NONE', host: 'localhost' });
    const coordinator = await served.client(found.nodeId as number);
    const partitions = [{ partitionIndex: 0, committedOffset: 5, committedMetadata: 'm' }];
    const commit = { groupId: 'g', topics: [{ name: 't', partitions }] };
    expect(await coordinator.ask('OffsetCommit', 2, commit)).toMatchObject({
      topics: [{ partitions: [{ errorCode: 'NONE' }] }],
    });
    const asked = { groupId: 'g', topics: [{ name: 't', partitionIndexes: [0] }] };
    expect(await coordinator.ask('OffsetFetch', 1, asked)).toMatchObject({
      topics: [{ name: 't', partitions: [{ committedOffset: 5, metadata: 'm' }] }],
    });
    expect(await client.ask('DeleteTopics', 1, { topicNames: ['t'], timeoutMs: 1000 })).toMatchObject({
      responses: [{ name: 't', errorCode: 'NONE' }],
    });
  },
);

test.each([
  ['3.9-kraft', 1, { errorCode: 'NONE', results: [{ errorCode: 'INVALID_UPDATE_VERSION' }, { errorCode: 'NONE' }] }],
  ['4.3-kraft', 1, { errorCode: 'INVALID_UPDATE_VERSION', results: [] }],
  ['4.3-kraft', 2, { errorCode: 'INVALID_UPDATE_VERSION' }],
] as const)('%s, UpdateFeatures %i: an error is in the field of that version', async (profile, version, answer) => {
  const client = await serve(profile).client(1);
  const update = (feature: string, maxVersionLevel: number) => ({ feature, maxVersionLevel, upgradeType: 'upgrade' });
  // 21 and 30 are the current levels of metadata.version in the two releases, so only the first update is invalid.
  const featureUpdates = [update('no.such', 1), update('metadata.version', profile === '3.9-kraft' ? 21 : 30)];
  expect(await client.ask('UpdateFeatures', version, { featureUpdates })).toMatchObject(answer);
});

test('a read-only server answers reads and refuses changes', async () => {
  const served = serve('4.3-kraft', 3, { isReadOnly: true });
  const client = await served.client(1);
  const asked = { name: 't', numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] };
  expect(await client.ask('CreateTopics', 5, { topics: [asked], timeoutMs: 1000 })).toMatchObject({
    topics: [{ name: 't', errorCode: 'CLUSTER_AUTHORIZATION_FAILED' }],
  });
  expect(await client.ask('Produce', 8, produceRequest('one', 1))).toMatchObject({
    responses: [{ name: 't', partitionResponses: [{ index: 0, errorCode: 'TOPIC_AUTHORIZATION_FAILED' }] }],
  });
  expect(await client.ask('Metadata', 9, { topics: [{ name: 't' }] })).toMatchObject({
    topics: [{ name: 't', errorCode: 'UNKNOWN_TOPIC_OR_PARTITION' }],
  });
});

test.each(['2.8-zk', '4.3-kraft'] as const)(
  '%s: the reassignment of an empty partition is listed until the new replica has fetched',
  async (profile) => {
    const served = serve(profile);
    const client = await served.client(
      served.otherSession.read((view) => (view.node(101) ? 1 : view.activeController().id)),
    );
    await createTopic(client, [1]);
    // With a manual clock, a busy machine cannot decide the result.
    served.otherSession.setClockMode('manual');
    const topics = [{ name: 't', partitions: [{ partitionIndex: 0, replicas: [2] }] }];
    await client.ask('AlterPartitionReassignments', 0, { timeoutMs: 10_000, topics });
    const listed = async () =>
      (await client.ask('ListPartitionReassignments', 0, { timeoutMs: 10_000, topics: null })).topics;
    expect(await listed()).toMatchObject([{ name: 't', partitions: [{ addingReplicas: '2', removingReplicas: '1' }] }]);
    served.otherSession.advance(500);
    expect(await listed()).toEqual([]);
  },
);

test('a change takes effect later, although its client closed the connection while there was no quorum', async () => {
  const served = serve();
  const client = await served.client(1);
  await createTopic(client, [1]);
  for (const id of [102, 103]) changeCluster(served, (turn) => killNode(turn, turn.node(id)!));
  served.otherSession.advance(10_000);
  client.send('DeleteTopics', 4, { topicNames: ['t'], timeoutMs: 60_000 });
  await serverCaughtUp(served);
  client.socket.end();
  await expect.poll(() => served.otherSession.read((view) => view.forwardedRequests()), pollOptions).toHaveLength(1);
  changeCluster(served, (turn) => startNode(turn, turn.node(102)!));
  served.otherSession.advance(15_000);
  expect(served.otherSession.read((view) => view.topic('t'))).toBeUndefined();
});
