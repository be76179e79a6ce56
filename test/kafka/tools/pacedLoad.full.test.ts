import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { runCaptured } from '../../../src/entry/commands';
import { innerInvocation } from '../../../src/host/process/commandState';
import { loadLimits } from '../../../src/kafka/tools/pacedLoad';

const server = '--bootstrap-server localhost:9092,localhost:9093';
const verifiable = `kafka-verifiable-producer ${server} --topic t --throughput`;
const perfTest = `kafka-producer-perf-test ${server} --topic t --record-size 10`;
const wrongPort = 'kafka-topics --bootstrap-server localhost:9099 --list';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-lab-load-'));
  vi.useFakeTimers({ toFake: ['Date'], now: Date.UTC(2026, 5, 1) });
});
afterEach(() => {
  vi.useRealTimers();
  rmSync(folder, { recursive: true, force: true });
});

/**
 * Runs a command whose sleep moves a fake real time.
 * @param meanwhile for a second of that time, a command of another terminal, or SIGTERM. Without it, the command
 * cannot sleep, as in `cluster.run`
 */
async function run(line, meanwhile) {
  const [name, ...argv] = line.split(' ');
  const startMs = Date.now();
  const pending = Object.entries(meanwhile ?? {});
  const sleep = async (ms) => {
    vi.setSystemTime(Date.now() + Math.ceil(ms));
    while (pending.length > 0 && Date.now() >= startMs + 1000 * pending[0][0]) {
      if (pending[0][1] === 'SIGTERM') return 143;
      await run(pending.shift()[1]);
    }
  };
  const inner = innerInvocation({ folder, environment: { KAFKA_LAB_HOME: folder }, ownsProcess: false });
  const state = meanwhile ? { ...inner, isInner: undefined, sleep } : inner;
  const { texts, exitCode } = await runCaptured(state, { name, argv, input: new Uint8Array() });
  const printed = (wanted) => texts.map(({ stream, text }) => (stream === wanted ? text : '')).join('');
  return { out: printed(1), err: printed(2), exitCode, seconds: Math.floor((Date.now() - startMs) / 1000) };
}

async function init(options = '--clock live') {
  await run(`kafka-lab init --seed 7 ${options}`);
  await run(`kafka-topics ${server} --create --topic t --replica-assignment 1:2:3 --config min.insync.replicas=2`);
}

const eventsOf = ({ out }) => out.trim().split('\n').map(JSON.parse);
const endOffset = async () => Number((await run(`kafka-get-offsets ${server} --topic t`)).out.split(':')[2]);

test('a rate takes real time only with a live clock', async () => {
  await init();
  const line = `${perfTest} --num-records 12 --throughput 2`;
  expect(await run(line, {})).toMatchObject({ seconds: 6, out: expect.stringMatching(/\n12 records sent, 2\.0/) });
  await run('kafka-lab clock manual');
  expect(await run(line, {})).toMatchObject({ seconds: 0, exitCode: 0 });
});

test('a writer meets brokers that stop, and a signal ends it without a total', async () => {
  await init();
  const writer = await run(`${perfTest} --num-records 99999999 --throughput 1`, {
    3: 'kafka-lab broker stop 2 3',
    5: 'SIGTERM',
  });
  expect(writer).toMatchObject({ exitCode: 143, out: '', err: expect.stringContaining('NOT_ENOUGH_REPLICAS') });
  expect(await endOffset()).toBe(3);
});

// Kafka 4.3.1 and 3.9.2 gave these errors and pauses.
test.each([
  ['4.3-kraft', 'stop', 'NotLeaderOrFollowerException', 0],
  ['4.3-kraft', 'kill', 'NetworkException', 9],
  ['3.9-zk', 'stop', 'NotLeaderOrFollowerException', 0],
  ['3.9-zk', 'kill', 'NetworkException', 18],
])('%s: %s fails only the records in flight, with %s', async (profile, action, exception, pauseSeconds) => {
  await init(`--clock live --profile ${profile}`);
  const writer = await run(`${verifiable} 20`, { 1: `kafka-lab broker ${action} 1`, [pauseSeconds + 2]: 'SIGTERM' });
  const events = eventsOf(writer);
  const errors = events.filter(({ name }) => name === 'producer_send_error');
  expect(errors.map((each) => each.exception.split('.').at(-1))).toEqual([exception, exception]);
  const times = events.filter(({ name }) => name === 'producer_send_success').map(({ timestamp }) => timestamp);
  expect(Math.floor(Math.max(...times.slice(1).map((ms, index) => ms - times[index])) / 1000)).toBe(pauseSeconds);
  expect(events.at(-1)).toMatchObject({ name: 'tool_data', sent: times.length + 2, acked: await endOffset() });
  expect(writer.err.includes('could not be established')).toBe(action === 'kill');
  expect(writer.exitCode).toBe(143);
});

test.each([
  ['a mistyped port', '', { 1: wrongPort }],
  ['a jump while there is no leader', '', { 1: 'kafka-lab broker kill 1', 2: 'kafka-lab clock advance 1h' }],
  ['a jump while a write waits', '', { 1: 'kafka-lab broker kill 3', 2: 'kafka-lab clock advance 1h' }],
  ['a jump in a transaction', ' --transactional-id a', { 1: 'kafka-lab clock advance 1h' }],
])('%s costs no record, and does not change the rate', async (_, options, meanwhile) => {
  await init();
  const writer = await run(`${perfTest} --num-records 12 --throughput 4${options}`, meanwhile);
  expect(writer).toMatchObject({ exitCode: 0, seconds: 3, out: expect.stringMatching(/^12 records sent, 4\.0/) });
  expect(writer.err).not.toContain('Exception');
});

test('a writer with a wrong port waits for max.block.ms in real time', async () => {
  await init();
  const writer = await run(`${verifiable} 100`.replace(/localhost\S+/, 'localhost:9099'), { 62: 'SIGTERM' });
  expect(eventsOf(writer).at(-1)).toMatchObject({ sent: 1, acked: 0 });
  expect(writer.out).toContain('not present in metadata after 60000 ms');
});

test('a slow link shows as latency', async () => {
  await init();
  await run('kafka-lab fault delay 1 clients 200ms');
  expect((await run(`${perfTest} --num-records 2 --throughput 1`, {})).out).toContain('400.00 ms max latency');
});

test('a link repeats a writer that kept its rate, and one that moved the live clock', async () => {
  await init();
  await run(`${verifiable} 2 --max-messages 6`);
  await run(`${verifiable} 5`, { 1: 'kafka-lab broker kill 1', 2: wrongPort, 3: 'SIGTERM' });
  expect(await run('kafka-lab share')).toMatchObject({ exitCode: 0 });
});

test('the verifiable consumer commits through the loss of its coordinator, and names a signal first', async () => {
  await init('--clock live --broker-config offsets.topic.num.partitions=1');
  await run(`kafka-topics ${server} --create --topic __consumer_offsets --replica-assignment 3:2:1`);
  const reader = await run(`kafka-verifiable-consumer ${server} --topic t --group-id g`, {
    5: 'kafka-lab broker kill 3',
    7: 'kafka-lab produce t a --acks 1',
    17: 'SIGTERM',
  });
  expect(reader.err).toContain('Connection to node 2147483644');
  expect(eventsOf(reader).slice(-4)).toMatchObject([
    { name: 'offsets_committed', success: true },
    { name: 'shutdown_requested' },
    { name: 'partitions_revoked' },
    { name: 'shutdown_complete' },
  ]);
});

test('an outage lets a transaction time out, as in Kafka 4.3.1', async () => {
  await init();
  const options = '--transaction-duration-ms 1000 --command-property transaction.timeout.ms=5000 transactional.id=a';
  const writer = await run(`${perfTest} --num-records 30 --throughput 1 ${options}`, {
    2: 'kafka-lab fault slow-follower 3',
    22: 'kafka-lab fault clear',
  });
  expect(writer).toMatchObject({ exitCode: 1, err: expect.stringContaining('InvalidTxnStateException') });
});

test('at a rate of 0, the tools write two records and wait for a signal, as in Kafka 4.3.1', async () => {
  await init('--clock manual');
  const writer = await run(`${verifiable} 0 --max-messages 5`, { 9: 'SIGTERM' });
  expect(writer).toMatchObject({ exitCode: 143, seconds: 9 });
  expect(eventsOf(writer).at(-1)).toMatchObject({ name: 'tool_data', sent: 2, acked: 2 });
  const line = `${perfTest} --num-records 5 --throughput 0`;
  expect(await run(line, { 9: 'SIGTERM' })).toMatchObject({ exitCode: 143, out: '' });
  expect(await endOffset()).toBe(4);
});

test('the endless producer prints its counts at its limit', async () => {
  await init();
  const limit = vi.spyOn(loadLimits as { records: number }, 'records', 'get').mockReturnValue(3);
  const writer = await run(`${verifiable} 10`, {}).finally(() => limit.mockRestore());
  expect(eventsOf(writer).slice(-2)).toMatchObject([{ name: 'shutdown_complete' }, { sent: 3, acked: 3 }]);
  expect(writer.err).toContain('The producer has stopped');
});

// Kafka 4.3.1 and 3.9.2 gave these errors.
test.each([
  ['4.3-kraft', 'UnknownTopicIdException'],
  ['3.9-kraft', 'UnknownTopicOrPartitionException'],
])('%s: a writer creates its deleted topic again, after one %s', async (profile, exception) => {
  await init(`--clock live --profile ${profile}`);
  const writer = await run(`${verifiable} 2 --max-messages 8`, { 2: `kafka-topics ${server} --delete --topic t` });
  const errors = eventsOf(writer).filter(({ name }) => name === 'producer_send_error');
  expect(errors.map((each) => each.exception.split('.').at(-1))).toEqual([exception]);
  expect(writer.err).toContain('{t=UNKNOWN_TOPIC_OR_PARTITION}');
  expect(await endOffset()).toBe(3);
});

test('with a live clock, kafka-consumer-perf-test waits for records in real time', async () => {
  await init();
  const line = `kafka-consumer-perf-test ${server} --topic t --num-records 2`;
  const reader = await run(line, { 8: 'kafka-lab produce t a', 16: 'kafka-lab produce t b' });
  expect(reader).toMatchObject({ seconds: 16, out: expect.not.stringContaining('WARNING') });
  expect(await run(`${line}0`, {})).toMatchObject({ seconds: 10, out: expect.stringContaining('WARNING') });
});

/** Runs a reader of the group g. In its seventh second, the offsets topic falls below its minimum ISR. */
async function readWithoutCommits(line, endSecond) {
  await init('--clock live --broker-config offsets.topic.num.partitions=1');
  await run(
    `kafka-topics ${server} --create --topic __consumer_offsets --replica-assignment 1:3 ` +
      '--config min.insync.replicas=2',
  );
  await run('kafka-lab produce t a');
  return run(line, { 7: 'kafka-lab broker stop 3', 8: 'kafka-lab produce t b', [endSecond]: 'SIGTERM' });
}

test.each([
  ['classic', 'Offset commit failed on partition t-0 at offset 2: The coordinator is not available.'],
  ['consumer', "Auto-commit of offsets {t-0=OffsetAndMetadata{offset=2, leaderEpoch=0, metadata=''}} failed"],
])('a running consumer of the %s protocol warns of a failed commit, and its lag stays', async (protocol, warning) => {
  const options = `--topic t --group g --from-beginning --command-property group.protocol=${protocol}`;
  const { err } = await readWithoutCommits(`kafka-console-consumer ${server} ${options}`, 20);
  expect(err.split('\n').slice(0, 3).join()).toContain(warning);
  expect((await run('kafka-lab explain g')).out).toContain('lag 1');
});

test('the verifiable consumer names the error of a failed commit', async () => {
  const reader = await readWithoutCommits(`kafka-verifiable-consumer ${server} --topic t --group-id g`, 72);
  expect(eventsOf(reader).findLast(({ name }) => name === 'offsets_committed')).toMatchObject({
    error:
      'Timeout of 60000ms expired before successfully committing offsets ' +
      "{t-0=OffsetAndMetadata{offset=2, leaderEpoch=null, metadata=''}}",
    success: false,
  });
});
