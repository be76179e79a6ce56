import { afterEach, beforeEach, expect, test } from 'vitest';
import { Console } from '../../../property/console';
import { cellFor, createOrders } from './numbers';

let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => console.remove());

const configs = ['min.insync.replicas=2'];
const create = (profile = '4.3-kraft') =>
  createOrders(console, { init: `--profile ${profile}`, replicas: '1:2:3', configs });
const lab = (...lines) => console.ok(...lines.map((line) => `kafka-lab ${line}`));

// Kafka 2.8 raises the high watermark also below min.insync.replicas.
test.each([
  ['2.8-zk', 3],
  ['3.9-zk', 2],
  ['4.3-kraft', 2],
])('in %s, %i crashes stop reads', async (profile, count) => {
  await create(profile);
  expect(cellFor(console, 'crash', 'read', 'all').failureCount).toBe(count);
});

test('a leader that lacks the high watermark has stopped reads already', async () => {
  await create();
  await lab('replication stepwise', 'produce orders a', 'broker kill 1 2', 'replication settled', 'clock advance 1m');
  expect(cellFor(console, 'crash', 'read', 'all').failureCount).toBe(0);
  expect(await lab('tolerance orders --kind crash --script read')).toContain('replication stepwise');
});

test('with two brokers down, the loss of the last disk is proved', async () => {
  await create();
  await lab('produce orders a', 'broker kill 1 2', 'clock advance 1m');
  expect((await lab('tolerance orders --kind disk --script lose')).match(/lose-disk/g)).toHaveLength(1);
});

test('if the offsets topic decides, the script ends with a consumer of a group', async () => {
  const script = await lab('tolerance --broker-config offsets.topic.replication.factor=1 --kind crash --script read');
  expect(script.trim().split('\n').at(-1)).toMatch(/^kafka-console-consumer .* --group /);
});

test.each([
  ['a,b,c', 'a,b,c', 2],
  ['a,b,c', 'a,a,b', 1],
  ['a,a,b', 'a,b,c', 1],
])('with brokers in %s and voters in %s, %i cuts stop the clients outside', async (racks, voters, count) => {
  const options = `--config ${configs} --racks ${racks} --controller-racks ${voters} --kind rack-cut --script stop`;
  expect((await lab(`tolerance ${options}`)).match(/# Failure/g)).toHaveLength(count);
});

// Real producers of Kafka 4.3.1 had 60.4 s and 33.7 s.
test.each([
  [[], 60],
  [['clients'], 30],
])('a producer leaves a leader without peers and %j after %i s', async (more, seconds) => {
  await create();
  await lab(...[2, 3, 'controllers', ...more].map((peer) => `fault cut 1 ${peer} --after 5s`));
  const options = '--topic orders --num-records 200 --record-size 10 --throughput 2 --bootstrap-server localhost:9092';
  const summary = (await console.ok(`kafka-producer-perf-test ${options}`)).trim().split('\n').at(-1);
  expect(summary).toMatch(new RegExp(`^200 records sent.* ${seconds}\\d{3}\\.00 ms max latency`));
});

test('reads stop if the followers outside a cut rack lack the high watermark', async () => {
  const layout = '--replication-factor 4 --config min.insync.replicas=3 --racks a,a,b,b --controller-racks a,b,c';
  expect((await lab(`tolerance ${layout} --kind rack-cut --script read`)).match(/# Failure/g)).toHaveLength(1);
});

test('no number is given while ZooKeeper is down', async () => {
  await create('2.8-zk');
  await lab('zookeeper stop');
  const { out, err } = await console.expectExit(1, 'kafka-lab tolerance');
  expect([out, err]).toEqual(['', expect.stringContaining('ZooKeeper is down, so one more failure')]);
});

test.each([
  ['is down', 3, ['broker stop 3']],
  ['is the last of many', 6, []],
])(
  'a broker without a replica that %s can become a controller that the follower does not hear',
  async (_, id, lines) => {
    await createOrders(console, { init: `--profile 2.8-zk --brokers ${id}`, replicas: '1:2' });
    await lab(...lines, `fault cut ${id} 2`);
    for (const goal of ['stop', 'read']) expect(cellFor(console, 'crash', goal).failureCount, goal).toBe(1);
    if (lines.length > 0) await lab(`broker start ${id}`);
    await lab('broker kill 1', 'clock advance 5m');
    expect((await console.run('kafka-lab produce orders a')).exitCode).toBe(1);
  },
);

test('a cut between two brokers without a replica counts, because one of them can become the controller', async () => {
  await createOrders(console, { init: '--profile 3.9-zk --brokers 8 --seed 1', replicas: '1:4:5' });
  await lab('fault cut 2 8');
  expect(cellFor(console, 'crash', 'stop').failureCount).toBe(1);
  await lab('broker kill 1', 'clock advance 5m');
  expect(await lab('status')).toContain('Controller: broker 8');
  const { err } = await console.run('kafka-console-producer --bootstrap-server localhost:9093 --topic orders', 'a\n');
  expect(err).toContain('Expiring 1 record(s) for orders-0');
});
