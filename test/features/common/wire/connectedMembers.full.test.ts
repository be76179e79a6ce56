import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { builtPackage } from '../../../builtPackage.mjs';
import { RawClient } from './served';

const { createCluster } = builtPackage();

const pollOptions = { timeout: 20_000, interval: 10 };
const groupId = 'readers';
const protocols = [{ name: 'range', metadata: new Uint8Array() }];

/** A served cluster with a manual clock, and the functions that its clients need. */
async function servedGroup() {
  const brokerConfig = { 'group.initial.rebalance.delay.ms': 0 };
  const cluster = await createCluster({ seed: 7, brokerConfig, throwOnFailure: true });
  onTestFinished(cluster.close);
  const ports = (await cluster.serve({ clock: 'manual' })).map((address) => Number(address.split(':')[1]));
  const lab = (line) => cluster.run(`kafka-lab ${line}`);
  const tool = (name, line) => cluster.run(`${name} --bootstrap-server localhost:9092,localhost:9093 ${line}`);
  await tool('kafka-topics', '--create --topic pay');
  // The first consumer creates __consumer_offsets.
  await tool('kafka-console-consumer', '--topic pay --group first --timeout-ms 1000');
  const coordinator = async (askedId = 1) => {
    const asked = await RawClient.connect(ports[askedId - 1]);
    const { nodeId } = await asked.ask('FindCoordinator', 1, { key: groupId, keyType: 0 });
    return { nodeId, client: await RawClient.connect(ports[nodeId - 1]) };
  };
  const memberCount = async () => {
    const { stdout } = await tool('kafka-consumer-groups', `--describe --state --group ${groupId}`);
    return Number(stdout.trim().split(/\s+/).at(-1));
  };
  return { lab, tool, coordinator, memberCount };
}

const join = (client, memberId = '') =>
  client.ask('JoinGroup', 2, {
    groupId,
    memberId,
    sessionTimeoutMs: 30_000,
    rebalanceTimeoutMs: 60_000,
    protocolType: 'consumer',
    protocols,
  });
const sync = (client, { memberId, generationId }) =>
  client.ask('SyncGroup', 1, { groupId, memberId, generationId, assignments: [] });
const heartbeat = async (client, { memberId, generationId }) =>
  (await client.ask('Heartbeat', 1, { groupId, memberId, generationId })).errorCode;

/** Each function joins the group, and returns a function that sends a heartbeat and returns its error code. */
const joinWith = {
  classic: async (client) => {
    const joined = await join(client);
    await sync(client, joined);
    return (connection = client) => heartbeat(connection, joined);
  },
  consumer: async (client) => {
    const member = { groupId, memberId: 'member' };
    const fields = { memberEpoch: 0, rebalanceTimeoutMs: 60_000, subscribedTopicNames: ['pay'], topicPartitions: [] };
    const { memberEpoch } = await client.ask('ConsumerGroupHeartbeat', 1, { ...member, ...fields });
    return async (connection = client) =>
      (await connection.ask('ConsumerGroupHeartbeat', 1, { ...member, memberEpoch })).errorCode;
  },
};

/** Lets the wall clock jump, as if the client had been silent for this time. */
function skipRealTime(ms) {
  const { now } = Date;
  const spy = vi.spyOn(Date, 'now').mockImplementation(() => now() + ms);
  onTestFinished(() => spy.mockRestore());
}

describe.each(['classic', 'consumer'])('a real client with the %s protocol', (protocol) => {
  async function joinedGroup() {
    const group = await servedGroup();
    const { nodeId, client } = await group.coordinator();
    return { ...group, nodeId, client, sendHeartbeat: await joinWith[protocol](client) };
  }

  test('survives jumps of the clock, and the loss of its coordinator', async () => {
    const { lab, coordinator, nodeId, sendHeartbeat } = await joinedGroup();
    await lab('clock advance 1h');
    expect(await sendHeartbeat()).toBe('NONE');
    for (const line of [`broker kill ${nodeId}`, 'settle', 'clock advance 2m']) await lab(line);
    expect(await sendHeartbeat((await coordinator((nodeId % 3) + 1)).client)).toBe('NONE');
  });

  test('expires in a jump after it has stopped sending heartbeats', async () => {
    const { lab, sendHeartbeat } = await joinedGroup();
    skipRealTime(12_000);
    await lab('clock advance 1m');
    expect(await sendHeartbeat()).toBe('UNKNOWN_MEMBER_ID');
  });

  test.each(['silent', 'killed'])('expires after a jump if it turns out to be %s', async (fate) => {
    const { lab, client, memberCount } = await joinedGroup();
    await lab('clock advance 1m');
    if (fate === 'killed') client.socket.destroy();
    else skipRealTime(12_000);
    await expect.poll(memberCount, pollOptions).toBe(0);
    await lab('verify');
  });

  test('expires while it is cut off from its coordinator', async () => {
    const { lab, nodeId, sendHeartbeat } = await joinedGroup();
    for (const line of [`fault cut ${nodeId} clients`, 'clock advance 1m', 'fault clear']) await lab(line);
    expect(await sendHeartbeat()).toBe('UNKNOWN_MEMBER_ID');
  });
});

test('a rebalance that begins in a jump waits until the client has learnt of it', async () => {
  const { lab, coordinator } = await servedGroup();
  const [{ client }, { client: other }] = [await coordinator(), await coordinator()];
  const first = await join(client);
  await sync(client, first);
  const joining = join(other);
  await expect.poll(() => heartbeat(client, first), pollOptions).toBe('REBALANCE_IN_PROGRESS');
  const joined = await join(client, first.memberId);
  await Promise.all([sync(client, joined), sync(other, await joining)]);
  await other.ask('LeaveGroup', 1, { groupId, memberId: (await joining).memberId });
  for (const line of ['clock advance 10m', 'settle']) await lab(line);
  expect(await heartbeat(client, joined)).toBe('REBALANCE_IN_PROGRESS');
  await lab('clock advance 61s');
  expect(await heartbeat(client, joined)).toBe('UNKNOWN_MEMBER_ID');
});
