import { stripVTControlCharacters } from 'node:util';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { displayWidth } from '../../../src/base/text/columns';
import { currentHost } from '../../../src/host/host';
import { terminalFolder } from '../advice/explain/terminalFolder';

const server = '--bootstrap-server localhost:9094';
const views = ['status', 'events', 'timeline', 'ledger'];

/** A cluster with the topic orders, on a terminal of 80 × 24. */
async function clusterWith(partitions, { profile = '4.3-kraft', language = 'en', brokers = 3, height = 24 } = {}) {
  const folder = terminalFolder();
  const rows = vi.spyOn(currentHost().terminal, 'rows', 'get').mockReturnValue(height);
  onTestFinished(() => rows.mockRestore());
  const piped = async (line) => (await folder.succeed(line, { isTerminal: false })).out;
  const create = (topic, count) =>
    piped(`kafka-topics ${server} --create --topic ${topic} --partitions ${count} --replication-factor 3`);
  await piped(`kafka-lab init --seed 7 --quiet --profile ${profile} --brokers ${brokers}`);
  await create('orders', partitions);
  const show = async (line) => {
    const { out } = await folder.succeed(line, { showsOutput: true, shownColumns: 80, language });
    return stripVTControlCharacters(out).trimEnd();
  };
  return { ...folder, piped, create, show };
}

const heightOf = (text) => text.split('\n').reduce((sum, line) => sum + (Math.ceil(displayWidth(line) / 80) || 1), 0);
const numbers = (count) => Array.from({ length: count }, (_, at) => `r${at}`).join(' ');

test.each([
  [3, '4.3-kraft', 'en'],
  [3, '2.8-zk', 'ko'],
  [130, '2.8-zk', 'en'],
])('with %i partitions on %s in %s, each view fits the screen', async (partitions, profile, language) => {
  const { piped, show } = await clusterWith(partitions, { profile, language });
  await piped(`kafka-lab produce orders ${numbers(40)}`);
  await piped('kafka-lab broker stop 1');
  expect(heightOf(await show('kafka-lab ledger --all'))).toBeGreaterThan(22);
  for (const view of [...views, ...(partitions === 3 ? ['explain', 'explain orders', 'log 2'] : [])]) {
    const text = await show(`kafka-lab ${view}`);
    expect(heightOf(text), text).toBeLessThanOrEqual(22);
  }
  await piped('kafka-lab broker kill 2');
  const afterKill = await show('kafka-lab status');
  expect(heightOf(afterKill), afterKill).toBeLessThanOrEqual(22);
});

test.each(['en', 'ko'])('with five causes, explain fits the screen in %s, and leads to the rest', async (language) => {
  const { piped, show } = await clusterWith(120, { profile: '2.8-zk', language });
  const create = (topic, options) => piped(`kafka-topics ${server} --create --topic ${topic} ${options}`);
  await create('few', '--partitions 40 --replication-factor 1 --config min.insync.replicas=2');
  await create('tiny', '--replica-assignment 3 --config max.message.bytes=10');
  await create('single', '--replica-assignment 1');
  for (const line of ['fault slow-follower 2', 'produce orders a --acks 1', 'broker stop 1'])
    await piped(`kafka-lab ${line}`);
  const text = await show('kafka-lab explain');
  expect(heightOf(text), text).toBeLessThanOrEqual(22);
  expect(text).toMatch(/\$ kafka-lab broker start 1.*kafka-lab explain --all/s);
  const all = await show('kafka-lab explain --all');
  for (const name of ['few-', 'tiny-0', 'orders-', 'max.message.bytes']) expect(all).toContain(name);
});

describe.each([
  [24, 'en'],
  [10, 'en'],
  [10, 'ko'],
])('with five brokers and %i rows, in %s', (height, language) => {
  async function damagedCluster() {
    const cluster = await clusterWith(5, { brokers: 5, height, language });
    await cluster.piped(`kafka-topics ${server} --create --topic quiet --replica-assignment ${Array(25).fill('1:4')}`);
    await cluster.piped(`kafka-topics ${server} --create --topic worst --partitions 30 --replication-factor 1`);
    await cluster.piped('kafka-lab broker stop 2 3');
    return cluster;
  }

  test('status of a topic keeps its partitions, and leaves out the context', async () => {
    const text = await (await damagedCluster()).show('kafka-lab status orders');
    expect(text.match(/^orders-\d /gm), text).toHaveLength(5);
    expect(text.includes('Kafka 4')).toBe(height === 24);
    expect(heightOf(text), text).toBeLessThanOrEqual(height - 2);
  });

  test('status of 60 partitions begins with the answer, and keeps the brokers and the worst problem', async () => {
    const text = await (await damagedCluster()).show('kafka-lab status');
    expect(text).toMatch(/^(?:12 of 60 partitions have no leader|파티션 60개 중 12개에 리더가 없어)/);
    expect(text).toMatch(height < 24 ? /1, 4, 5 (?:running|실행 중)/ : /^4 +running +34 of 34 +9 +7 +###\+$/m);
    expect(text).toMatch(/^(?:no leader|리더 없음) +12 +worst$/m);
    expect(heightOf(text), text).toBeLessThanOrEqual(height - 2);
  });
});

test('a pipe that cannot list all partitions gets the problems by kind, but JSON has no new field', async () => {
  const { piped, create, data } = await clusterWith(60);
  await piped('kafka-lab broker restart 1');
  expect(await piped('kafka-lab status')).not.toContain('Topics');
  await create('more', 2);
  expect(await piped('kafka-lab status')).toMatch(
    /^Problem +Partitions +Topics\nled by \d, not 1 +\d+ +orders\n.*\nPartition .*Not listed: 2/ms,
  );
  expect(JSON.stringify(await data('kafka-lab status'))).not.toContain('"name"');
});

test('status begins with its answer, and a cause stands above its effects, below the date', async () => {
  const { piped, show } = await clusterWith(1);
  for (const options of ['', '--all'])
    expect(await show(`kafka-lab status ${options}`)).toMatch(/^orders-0 is healthy\.\n/);
  expect(await piped('kafka-lab status')).toMatch(/^orders-0 is healthy\.\n/);
  await piped('kafka-lab broker stop 1');
  await piped('kafka-lab clock advance 2d');
  for (const run of [show, piped]) expect(await run('kafka-lab status')).toMatch(/happened last\n2026-01-01 UTC\n00:/);
  await piped('kafka-lab broker start 1');
  for (const run of [show, piped]) {
    const events = await run('kafka-lab events --all');
    expect(events).toMatch(/^2026-01-01 UTC\n.*^00:00:00,000 \$ kafka-lab broker stop 1\n {2}\S/ms);
    expect(events).toMatch(/^2026-01-03 UTC\n00:00:00,\d+ \$ kafka-lab broker start 1$/m);
  }
  expect(await show('kafka-lab timeline')).toMatch(
    /\$ kafka-lab broker stop 1\n {2}orders-0 .* ISR \d,\d,\d -> \d,\d$/m,
  );
});

test('the command that a view offers shows all that it has left out', async () => {
  const { piped, show } = await clusterWith(3);
  await piped(`kafka-lab produce orders ${numbers(40)}`);
  for (const verb of ['stop', 'start', 'stop', 'start', 'stop']) {
    await piped(`kafka-lab broker ${verb} 1`);
    await piped('kafka-lab clock advance 10s');
  }
  for (const [view, beginning] of [
    ['events', 'cluster: created'],
    ['timeline orders', '--create'],
    ['ledger', ' r0 '],
    ['log 2', (await piped('kafka-lab log 2')).split('\n')[0]],
  ]) {
    const short = await show(`kafka-lab ${view}`);
    expect(short).not.toContain(beginning);
    const whole = await show(/See all: (.*)/.exec(short)![1]);
    expect(whole).toContain(beginning);
    expect(whole).not.toContain('See all');
  }
  expect((await piped('kafka-lab log 2')).trimEnd().split('\n').at(-1)).toBe(
    (await show('kafka-lab log 2')).split('\n').at(-1),
  );
});

test('a lost record stays on the screen among many newer ones', async () => {
  const { piped, show } = await clusterWith(1);
  await piped(`kafka-topics ${server} --create --topic a --replica-assignment 1:2`);
  for (const words of ['broker stop 2', 'produce a paid', 'broker stop 1', 'broker start 2', 'clock advance 10s'])
    await piped(`kafka-lab ${words}`);
  await piped(`kafka-leader-election ${server} --election-type unclean --topic a --partition 0`);
  await piped(`kafka-lab produce orders ${numbers(40)}`);
  expect(await show('kafka-lab ledger')).toMatch(/paid .* lost\s+cause: unclean election of broker 2/);
  expect(await show('kafka-lab status')).toContain('a-0: unclean election');
});

test('ten rows keep the loss, the election and the fix on the screen', async () => {
  const { piped, show } = await clusterWith(1, { profile: '2.8-zk', height: 10 });
  const lastRows = async (line) => (await show(`kafka-lab ${line}`)).split('\n').slice(-9).join('\n');
  await piped(`kafka-topics ${server} --create --topic a --replica-assignment 1:2:3`);
  for (const words of ['broker stop 3', 'produce a paid', 'broker stop 2 1', 'broker start 3'])
    await piped(`kafka-lab ${words}`);
  expect(await lastRows('explain')).toMatch(/^a-0 and orders-0 have no leader.*Why.*\$ kafka-lab broker start/s);
  await piped(`kafka-leader-election ${server} --election-type unclean --topic a --partition 0`);
  expect(await lastRows('events')).toContain('a-0: unclean election');
  expect(await lastRows('status')).toContain('Lost: 1 record');
  expect(await lastRows('ledger')).toMatch(/paid .* lost/);
  expect(await lastRows('replication show a')).toMatch(/^a-0: leader 3.*^ {4}lost .*paid/ms);
});

describe('the argument of a view', () => {
  test('selects a topic or one of many partitions', async () => {
    const { piped, show, create, data } = await clusterWith(130);
    await create('other', 1);
    await piped(`kafka-lab produce orders ${numbers(3)}`);
    await piped('kafka-lab broker stop 1');
    for (const view of views) {
      for (const run of [piped, show]) {
        expect(await run(`kafka-lab ${view} other`)).not.toContain('orders');
        const names = (await run(`kafka-lab ${view} orders-129`)).match(/\b(?:orders|other)-\d+/g);
        expect([...new Set(names)], view).toEqual(['orders-129']);
      }
    }
    const [{ partition }] = (await data('kafka-lab ledger orders')).records;
    expect(await piped(`kafka-lab ledger ${partition} --summary`)).toContain(`${partition}: 3 records written`);
    expect(await show('kafka-lab timeline')).toMatch(/Not listed: \d+ partitions/);
  });

  test('prefers a topic to a partition of the same name, and names what is missing', async () => {
    const { create, data, run } = await clusterWith(2);
    await create('orders-0', 1);
    const listed = async (name) => (await data(`kafka-lab status ${name}`)).partitions.map(({ topic }) => topic);
    expect(await listed('orders-0')).toEqual(['orders-0']);
    expect(await listed('orders-1')).toEqual(['orders']);
    const errorOf = async (words) => (await run(`kafka-lab ${words}`, { isTerminal: false })).err;
    expect(await errorOf('status orders-2')).toContain('There is no partition orders-2');
    expect(await errorOf('ledger orders-2')).toContain('There is no partition orders-2');
    expect(await errorOf('status --topic orders-1')).toContain('There is no topic orders-1');
    expect(await errorOf('events orders --topic orders')).toContain('but not both');
  });
});

test('every terminal folds repeated warnings, unless hints are off', async () => {
  const { piped, run } = await clusterWith(1);
  await piped('kafka-lab broker stop 1');
  const warningCount = async (options) =>
    (await run('kafka-topics --bootstrap-server localhost:9092 --describe', options)).err.match(/ WARN /g)!.length;
  expect(await warningCount({})).toBe(1);
  expect(await warningCount({ isTerminal: false })).toBeGreaterThan(50);
  expect(await warningCount({ variables: { KAFKA_LAB_NO_HINTS: '1' } })).toBeGreaterThan(50);
});

test("status names the way back while a lab hides the user's cluster", async () => {
  const { piped, succeed } = await clusterWith(1);
  const hint = async (options) => (await succeed('kafka-lab status', options)).err;
  await piped('kafka-lab lab start 1');
  expect(await hint({ showsOutput: true })).toContain('lab 1. Back to your own cluster: kafka-lab lab quit');
  expect(await hint({ isTerminal: false })).toBe('');
  await piped('kafka-lab lab quit');
  expect(await hint({ showsOutput: true })).not.toContain('Back to');
});

test('status names the release once, and with --all also the id of the cluster', async () => {
  const { piped } = await clusterWith(1);
  const linesAboutRelease = async (line) => (await piped(line)).match(/^Kafka 4\.3.*/gm);
  expect(await linesAboutRelease('kafka-lab status')).toEqual([expect.stringContaining('controller 101')]);
  expect(await linesAboutRelease('kafka-lab status --all')).toEqual([expect.stringMatching(/, cluster \S{22}$/)]);
});
