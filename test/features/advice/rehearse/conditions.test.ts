import { expect, test } from 'vitest';
import { terminalFolder } from '../explain/terminalFolder';

/** The JSON of a rehearsal that finds harm. */
async function harmOf(run, words) {
  const { out, exitCode } = await run(`kafka-lab rehearse ${words} --format json`);
  expect(exitCode).toBe(1);
  return JSON.parse(out).data;
}

const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic';

test('a terminal names the only copy', async () => {
  const { run, succeed } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  await succeed(`${create} single --replica-assignment 3,1`);
  expect(await run('kafka-lab rehearse lose 3')).toMatchObject({
    hints: [expect.stringContaining('Broker 3 has the only in-sync replica of single-0.')],
    exitCode: 1,
  });
  expect(await run('kafka-lab rehearse lose 3', { isTerminal: false })).toMatchObject({ err: '', exitCode: 1 });
});

test('rehearse lose --rack kills the brokers of a rack', async () => {
  const { run, succeed, data } = terminalFolder();
  await succeed('kafka-lab init --seed 7 --brokers 2 --broker-config broker.rack=a');
  await succeed('kafka-lab broker add --rack b');
  expect((await data('kafka-lab rehearse lose --rack a')).brokers).toEqual([1, 2]);
  expect(await run('kafka-lab rehearse lose --rack c')).toMatchObject({
    exitCode: 1,
    err: 'No running broker is in the rack c. The racks are: a, b\n',
  });
  expect(await run('kafka-lab rehearse lose')).toMatchObject({
    exitCode: 2,
    err: "error: missing required argument 'id' (see --help)\n",
  });
});

test('a lagging replica takes over if it is in the ELR', async () => {
  const { succeed, run } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  await succeed(`${create} eligible --replica-assignment 1:2 --config min.insync.replicas=2`);
  await succeed(`${create} behind --replica-assignment 1:2`);
  await succeed('kafka-lab fault cut 1 2');
  for (const topic of ['eligible', 'behind']) await succeed(`kafka-lab produce ${topic} a --acks 1`);
  await succeed('kafka-lab clock advance 1m');
  expect((await harmOf(run, 'lose 1')).partitions).toMatchObject([
    { topic: 'behind', withoutLeaderMs: null, nextLeader: null },
    { topic: 'eligible', withoutLeaderMs: 9000, nextLeader: 2, isrSize: 1 },
  ]);
});

async function clusterAfter(...lines) {
  const folder = terminalFolder();
  for (const line of lines) await folder.succeed(line.startsWith('kafka-') ? line : `kafka-lab ${line}`);
  return { ...folder, text: async (line) => (await folder.run(`kafka-lab ${line}`, { isTerminal: false })).out };
}

const planOf = (replicas) => JSON.stringify({ version: 1, partitions: [{ topic: 'pay', partition: 0, replicas }] });

test('a rolling restart names a wait only for the brokers that have something to copy', async () => {
  const { text, succeed } = await clusterAfter('init --seed 7', `${create} single --replica-assignment 3`);
  await succeed('kafka-lab replication catch-up 45s');
  expect(await text('rehearse restart')).not.toContain('waits');
  await succeed(`${create} pay --replica-assignment 1:2`);
  expect(await text('rehearse restart')).toContain('waits 45.0 s for these brokers to catch up after a start: 1, 2.');
  expect(await text('rehearse restart 1 2')).toContain('After each start, the rehearsal waits 45.0 s');
});

test('a rolling restart gives the time at which a lagging broker is in sync', async () => {
  const setUp = ['init --seed 7', `${create} pay --replica-assignment 2:1:3`, 'replication catch-up 2m'];
  const { text, succeed, run } = await clusterAfter(...setUp, 'broker stop 2', 'broker start 2');
  const { inSyncMs, durationMs } = (await harmOf(run, 'restart')).waitedFor;
  expect(inSyncMs).toBeLessThan(durationMs);
  expect(await text('rehearse restart')).toContain(`In sync again after ${(inSyncMs / 1000).toFixed(1)} s: broker 2.`);
  await succeed(`kafka-lab clock advance ${inSyncMs - 1}ms`);
  expect((await run('kafka-lab assert "pay-0 isr 1,2,3"')).exitCode).toBe(1);
  await succeed('kafka-lab clock advance 1ms');
  await succeed('kafka-lab assert "pay-0 isr 1,2,3"');
});

test('a rolling restart names its wait if a broker leaves the ISR in that time', async () => {
  const { text, run } = await clusterAfter('init --seed 7', `${create} pay --replica-assignment 2:1`);
  expect(await text('rehearse restart 1')).not.toContain('The restarts begin');
  await text('fault cut 1 controllers');
  expect(await text('rehearse restart 1')).toContain('The restarts begin after 9.0 s, when the cluster has settled.');
  expect((await harmOf(run, 'restart 1')).settledMs).toBe(9000);
});

test('a rolling restart names its wait if a broker is still behind after it', async () => {
  const { text } = await clusterAfter(
    'init --seed 7',
    `${create} pay --replica-assignment 3:2:1,1:2:3`,
    'fault slow-follower 1',
    'produce pay a --partition 0',
    'broker restart 3',
  );
  expect(await text('rehearse restart 2')).toMatch(/The restarts begin after .*, when the cluster has settled/);
});

test('a rolling restart offers the command that brings a frozen broker back', async () => {
  const setUp = ['init --seed 7', `${create} pay --replica-assignment 1:2`, 'fault pause 1', 'clock advance 1m'];
  const { text, succeed } = await clusterAfter(...setUp);
  const answer = await text('rehearse restart');
  expect(answer).not.toContain('Brokers to start');
  await succeed(/kafka-lab fault resume.*/.exec(answer)![0]);
  await succeed('kafka-lab assert "pay-0 isr 1,2"');
});

test('a move to a broker that is catching up takes until the real move ends', async () => {
  const topics = [`${create} pay --replica-assignment 1:2`, `${create} other --replica-assignment 1:3`];
  const lateStart = ['produce pay a b', 'replication catch-up 10m', 'broker stop 3', 'broker start 3'];
  const { write, text, data, succeed } = await clusterAfter('init --seed 7', ...topics, ...lateStart);
  write('plan.json', planOf([1, 3]));
  const rehearsal = 'rehearse reassign plan.json --throttle 1000000';
  expect(await text(rehearsal)).toContain('a wait of 10 min, because broker 3 has started, but is still catching up');
  const { durationMs } = await data(`kafka-lab ${rehearsal}`);
  const tool = 'kafka-reassign-partitions --bootstrap-server localhost:9092';
  await succeed(`${tool} --execute --reassignment-json-file plan.json --throttle 1000000`);
  await succeed(`kafka-lab clock advance ${Math.round(durationMs) - 2000}ms`);
  expect((await succeed(`${tool} --list`)).out).toContain('pay-0');
  await succeed('kafka-lab clock advance 4s');
  expect((await succeed(`${tool} --list`)).out).not.toContain('pay-0');
});

test('a plan does harm if it adds a replica to a used rack while another rack has none', async () => {
  const racks = ['init --seed 7 --brokers 2 --broker-config broker.rack=a', 'broker add --rack b'];
  const { write, text, run, succeed } = await clusterAfter(...racks, `${create} pay --replica-assignment 1`);
  write('plan.json', planOf([1, 2]));
  expect(await text('rehearse reassign plan.json')).toContain('two replicas in one rack, while another has none');
  expect((await harmOf(run, 'reassign plan.json')).partitions).toMatchObject([{ sharesRack: true }]);
  write('plan.json', planOf([1, 3]));
  await succeed('kafka-lab rehearse reassign plan.json');
});

test.each(['fault cut 1 2', 'fault slow-follower 2'])(
  'after %s, a rehearsal counts the waiting writes',
  async (fault) => {
    const topics = [`${create} pay --replica-assignment 1:2`, `${create} other --replica-assignment 1:3`];
    const { text } = await clusterAfter('init --seed 7', ...topics, fault);
    expect(await text('rehearse restart')).toContain('already fail or wait in 1 partition: pay-0');
  },
);

test('a terminal says that a broker to start needs free space first, and keeps a command in one row', async () => {
  const { run, succeed } = terminalFolder();
  await succeed('kafka-lab init --seed 7 --brokers 4');
  await succeed(`${create} pay --replica-assignment 1:2:3:4 --config min.insync.replicas=2`);
  for (const line of ['fault fill-disk 3', 'produce pay a', 'fault pause 4', 'clock advance 1m'])
    await succeed(`kafka-lab ${line}`);
  const { out, err } = await run('kafka-lab rehearse restart', {
    showsOutput: true,
    shownColumns: 80,
  });
  expect(out).toContain('kafka-lab fault resume 4');
  await succeed(/kafka-lab fault clear 3/.exec(err)![0]);
  await succeed('kafka-lab broker start 3');
});

test.each([
  ['4.3-kraft', 'restart', []],
  ['3.9-zk', 'reassign plan.json', ['--broker-config auto.leader.rebalance.enable=false']],
])('in %s, a preferred replica that does not lead yet refuses no write after %s', async (profile, words, options) => {
  const init = ['init --seed 7 --profile', profile, '--broker-config min.insync.replicas=2', ...options].join(' ');
  const { write, data } = await clusterAfter(init, `${create} pay --replica-assignment 1:3:2`);
  write('plan.json', planOf([2, 3, 1]));
  expect((await data(`kafka-lab rehearse ${words}`)).risks).toEqual([]);
});

test.each([
  ['4.3-kraft', 0, '', false],
  ['4.3-kraft', 3000, '', true],
  ['4.3-kraft', 3000, ' --throttle 100000', true],
  ['2.8-zk', 0, ' --throttle 100000', false],
])('in %s, a plan for %i kB%s names the writes that fail while it runs', async (profile, size, throttle, refuses) => {
  const { write, run, succeed } = await clusterAfter(
    `init --seed 7 --clock manual --profile ${profile}`,
    `${create} pay --replica-assignment 1 --config min.insync.replicas=${profile === '2.8-zk' ? 1 : 2}`,
  );
  const load = `--topic pay --num-records ${size} --record-size 1000 --throughput -1`;
  if (size > 0) await succeed(`kafka-producer-perf-test --bootstrap-server localhost:9092 ${load}`);
  write('plan.json', planOf([1, 2, 3]));
  const { out, exitCode } = await run(`kafka-lab rehearse reassign plan.json${throttle}`);
  expect([out.startsWith('In the simulation, pay-0 refused writes'), exitCode]).toEqual([refuses, Number(refuses)]);
  const tool = 'kafka-reassign-partitions --bootstrap-server localhost:9092';
  await succeed(`${tool} --execute --reassignment-json-file plan.json${throttle}`);
  const { partitions } = JSON.parse((await succeed('kafka-lab status --format json')).out).data;
  expect(partitions[0].isr).toEqual(refuses ? [1] : [1, 2, 3]);
});

test.each([
  ['1', 120_000, 30_000, undefined],
  ['1', 400_000, 30_000, 400_000],
  ['2', 400_000, 30_000, undefined],
  ['2', 400_000, 200_000, 200_000],
])(
  'the loss of broker %s, with a session of %i ms and a lag of %i ms, is overdue by %s',
  async (id, sessionMs, lagMs, waitMs) => {
    const configs = [`broker.session.timeout.ms=${sessionMs}`, `replica.lag.time.max.ms=${lagMs}`];
    const init = `init --seed 7 --broker-config ${configs.join(' --broker-config ')}`;
    const { run } = await clusterAfter(init, `${create} pay --replica-assignment 1:2:3`);
    const { out, exitCode } = await run(`kafka-lab rehearse lose ${id} --format json`);
    expect([JSON.parse(out).data.partitions[0]?.overdueWaitMs, exitCode]).toEqual([waitMs, waitMs ? 1 : 0]);
  },
);
