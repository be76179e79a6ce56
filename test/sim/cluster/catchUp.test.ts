import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { User } from '../../features/course/share/user';
import { Console } from '../../property/console';

const plan = JSON.stringify({ version: 1, partitions: [{ topic: 'moved', partition: 0, replicas: [3, 1] }] });
const deletion = (offset: number) =>
  JSON.stringify({ version: 1, partitions: [{ topic: 'pay', partition: 0, offset }] });
const user = new Console((name) => (name.startsWith('plan:before') ? deletion(Number(name.at(-1))) : plan));
afterAll(() => user.remove());

const server = '--bootstrap-server localhost:9092';
const lab = (...commands: string[]) => user.ok(...commands.map((command) => `kafka-lab ${command}`));
const create = (topic: string, replicas: string) =>
  user.ok(
    `kafka-topics ${server} --create --topic ${topic} --replica-assignment ${replicas} --config min.insync.replicas=2`,
  );
const partition = (topic = 'pay') =>
  user.withSession((session) => session.read((view) => view.partition(view.topic(topic)!, 0)!));
const isr = (topic?: string) => partition(topic).isr.toSorted();
const logEnd = (id: number) =>
  user.withSession(({ view }) => view.replicaLogs(view.partition(view.topic('pay')!, 0)!).get(id)?.endOffset);

async function busyCluster(profile = '4.3-kraft'): Promise<void> {
  await lab(`init --seed 7 --force --profile ${profile}`, 'replication catch-up 45s');
  await create('pay', '1:2:3');
  await lab('produce pay first');
}

async function startBehind(profile?: string): Promise<void> {
  await busyCluster(profile);
  await lab('broker stop 1', 'produce pay missed', 'broker start 1');
}

async function expectReturnAfter(seconds: number): Promise<void> {
  await lab(`clock advance ${seconds * 1000 - 1}ms`);
  expect(isr()).toEqual([2, 3]);
  await lab('clock advance 1ms', 'verify');
  expect([isr(), logEnd(1)]).toEqual([[1, 2, 3], logEnd(2)]);
}

test.each<[string[], number]>([
  [['fault clear'], 45],
  [['clock advance 30s', 'broker stop 1', 'broker start 1'], 45],
  [['clock advance 30s', 'fault pause 1', 'clock advance 2m', 'fault resume 1'], 15],
  [['clock advance 30s', 'replication catch-up 1m'], 30],
  [['replication catch-up 0s', 'undo', 'settle', 'undo'], 45],
  [['broker stop 1', 'broker start 1 --after 20s'], 66],
  [[`export ${join(user.home, 'saved.db')}`, 'settle', `init --force --from ${join(user.home, 'saved.db')}`], 45],
])('a started broker returns to the ISR on time, case %#', async (commands, seconds) => {
  await startBehind();
  await lab(...commands);
  await expectReturnAfter(seconds);
});

test.each(['replication catch-up 0s', 'replication catch-up 1s', 'settle'])('%s ends the wait', async (command) => {
  await startBehind('2.8-zk');
  await lab('clock advance 2s', command);
  expect(isr()).toEqual([1, 2, 3]);
});

test('a link keeps the time that is left', async () => {
  const [sender, receiver] = [new User(), new User()];
  for (const line of [
    'kafka-lab init --seed 7',
    `kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3`,
    ...['replication catch-up 45s', 'broker stop 1', 'broker start 1', 'clock advance 5s'].map(
      (each) => `kafka-lab ${each}`,
    ),
  ])
    await sender.run(line);
  await receiver.run('kafka-lab open - --yes', { input: (await sender.run('kafka-lab share')).stdout });
  expect((await receiver.run('kafka-lab status')).stdout).toContain('needs at least 40.0 s more');
});

test('a broker that returns without a start needs no time', async () => {
  await busyCluster();
  await lab('fault pause 1', 'clock advance 20s', 'fault resume 1', 'clock advance 3s');
  expect(isr()).toEqual([1, 2, 3]);
});

test('a new topic is in sync at once, but a moved replica waits', async () => {
  await startBehind();
  await create('new', '2:1');
  await create('moved', '3');
  await user.ok(`kafka-reassign-partitions ${server} --execute --reassignment-json-file plan:`);
  await lab('produce new a --acks all', 'clock advance 40s');
  expect([isr('new'), isr('moved')]).toEqual([[1, 2], [3]]);
  await lab('clock advance 5s');
  expect(isr('moved')).toEqual([1, 3]);
});

test('the replica truncates at once, and an unclean election finds it without the missed records', async () => {
  await busyCluster();
  await lab('fault slow-follower 2 3', 'produce pay alone --acks 1', 'broker kill 1', 'clock advance 15s');
  await lab('fault clear', 'produce pay missed too', 'broker start 1', 'broker stop 2 3');
  await user.ok(`kafka-leader-election ${server} --election-type unclean --all-topic-partitions`);
  expect([partition().leader, logEnd(1)]).toEqual([1, 1]);
  await lab('verify');
});

test.each([0, 1, 2])(
  'a deletion before offset %i does not wait for the end, and does not shorten it',
  async (offset) => {
    await startBehind();
    const result = await user.ok(`kafka-delete-records ${server} --offset-json-file plan:before${offset}`);
    expect(result).toContain(`low_watermark: ${offset}`);
    expect([isr(), logEnd(1)]).toEqual([[2, 3], Math.max(1, offset)]);
    await lab('clock advance 44s');
    expect(isr()).toEqual([2, 3]);
    await lab('clock advance 1s', 'verify');
    expect([isr(), logEnd(1)]).toEqual([[1, 2, 3], 2]);
  },
);

test('a replica in the ELR can lead before it has caught up', async () => {
  await busyCluster();
  await lab('broker stop 3', 'broker stop 1', 'produce pay uncommitted --acks 1', 'broker start 1', 'broker stop 2');
  expect([partition().leader, logEnd(1)]).toEqual([1, 1]);
  expect(await lab('status')).not.toContain('Broker 1 needs at least');
});

test('status and explain name it, and call it no fault', async () => {
  await startBehind();
  const { data } = JSON.parse(await lab('status --format json'));
  expect(data).toMatchObject({ faults: [], catchUpMs: 45_000 });
  expect(data.brokers[0].catchingUpUntilMs).toBe(data.nowMs + 45_000);
  for (const command of ['status', 'explain pay-0', 'explain broker 1', 'replication show pay-0']) {
    const text = await lab(command);
    expect(text).toMatch(/catching up|Broker 1 needs at least 45\.0 s more to catch up/);
    expect(text).not.toMatch(/\bfault|slow/i);
  }
});

test('status does not say that a broker catches up while it is cut off', async () => {
  await startBehind();
  await lab('fault cut 1 controllers', 'clock advance 10s');
  const text = await lab('status');
  expect(text).toContain('Broker 1 needs at least 35.0 s more to catch up.');
  expect(text).not.toContain('Broker 1 is catching up');
});

test('a rehearsal waits after each start, and does not count on a broker that is catching up', async () => {
  await startBehind();
  await lab('clock advance 44s');
  for (const action of ['restart', 'lose 2'])
    expect(await user.outputOf(`kafka-lab rehearse ${action}`, { exitCode: 1 })).toContain('is still catching up');
  await lab('settle', 'replication catch-up 5m');
  expect(await lab('rehearse restart')).toContain('under min ISR during the restart of brokers 1, 2, 3');
});

test('a migration waits after each start', async () => {
  await startBehind('3.9-zk');
  await lab('migrate next', 'migrate next');
  expect(isr()).toEqual([1, 2, 3]);
  expect(await lab('events')).not.toMatch(/ISR shrinks \d,\d -> \d\b/);
});

test.each(['45', 'soon', '2h'])('%s is refused', async (text) => {
  expect((await user.expectExit(2, `kafka-lab replication catch-up ${text}`)).err).toContain('at most 1h');
});
