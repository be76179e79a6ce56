import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { thisRelease } from '../../../src/base/oldEffects';
import { Brokers } from '../../../src/sim/broker/brokers';
import { Console } from '../../property/console';
import { followRelease } from '../../released/followRelease';

const server = '--bootstrap-server localhost:9092';
const consume = `kafka-console-consumer ${server} --topic a --group g --from-beginning --max-messages 1`;
const longestTimeoutMs = 2 ** 31 - 1;

let console: Console;
beforeEach(() => {
  console = new Console(undefined, undefined, /* tickMs */ 1000);
});
afterEach(() => {
  console.remove();
  vi.restoreAllMocks();
});

/** Every write of a coordinator times out after 5 s, because a follower in the ISR needs 6 s for a round trip. */
async function createSlowCluster(): Promise<void> {
  const configs = ['offsets.topic.num.partitions=1', 'transaction.state.log.num.partitions=1'];
  for (const line of [
    `kafka-lab init --profile 3.9-zk --seed 7 ${configs.map((each) => `--broker-config ${each}`).join(' ')}`,
    `kafka-topics ${server} --create --topic a --replica-assignment 1:2:3`,
    'kafka-lab produce a x --acks all',
    'kafka-lab fault delay 3 1 3s',
    'kafka-lab fault delay 3 2 3s',
  ])
    expect(await console.run(line), line).toMatchObject({ exitCode: 0 });
}

/** Runs a command, and returns its output, the cluster time that it took, and how often it sent a request. */
async function measure(line: string) {
  const nowMs = () => console.withSession((session) => session.currentTimeMs);
  const answer = vi.spyOn(Brokers.prototype, 'answer');
  const sinceMs = nowMs();
  const { out, err } = await console.run(line, 'x\n');
  const count = (apiKey: string) => answer.mock.calls.filter(([, header]) => header.apiKey === apiKey).length;
  return { out, err, count, clusterMs: nowMs() - sinceMs };
}

describe('a client whose attempts all time out', () => {
  test('a consumer stops after the join during which its time ends', async () => {
    await createSlowCluster();
    const { err, count, clusterMs } = await measure(`${consume} --timeout-ms 12000`);
    expect(err).toContain('TimeoutException\nProcessed a total of 0 messages');
    expect(count('SyncGroup')).toBe(3);
    expect(clusterMs).toBe(15_000);
  });

  test('a consumer joins only a few dozen times in 24 days', async () => {
    await createSlowCluster();
    const { err, count, clusterMs } = await measure(`${consume} --timeout-ms ${longestTimeoutMs}`);
    expect(err).toContain('TimeoutException\nProcessed a total of 0 messages');
    expect(count('SyncGroup')).toBeLessThan(40);
    expect(clusterMs).toBeGreaterThanOrEqual(longestTimeoutMs);
    expect(clusterMs).toBeLessThan(longestTimeoutMs + 10_000);
  });

  test('a producer sends a batch only a few dozen times in a day', async () => {
    await createSlowCluster();
    const { err, count } = await measure(
      `kafka-console-producer ${server} --topic a --message-send-max-retries 1000000 --request-timeout-ms 5000 ` +
        '--producer-property delivery.timeout.ms=86400000 --producer-property enable.idempotence=false',
    );
    expect(err).toContain('TimeoutException');
    expect(count('Produce')).toBeGreaterThan(20);
    expect(count('Produce')).toBeLessThan(60);
  });

  test('a transactional producer gives up after a day without thousands of requests', async () => {
    await createSlowCluster();
    const { err, count } = await measure(
      'kafka-producer-perf-test --topic a --num-records 1 --record-size 9 --throughput -1 --transactional-id t ' +
        '--transaction-duration-ms 1 --producer-props bootstrap.servers=localhost:9092 max.block.ms=86400000 ' +
        'request.timeout.ms=1000',
    );
    expect(err).toContain('TimeoutException');
    // Most of them are refused at once, while the write of an earlier one waits for the followers.
    expect(count('InitProducerId')).toBeLessThan(1000);
  });
});

test('a consumer that has paused between its joins reads when the slow follower has left the ISR', async () => {
  await console.run('kafka-lab init --seed 7 --profile 3.9-zk --broker-config replica.lag.time.max.ms=600000');
  await console.run(`kafka-topics ${server} --create --topic a --replica-assignment 1`);
  await console.run('kafka-lab produce a x');
  await console.run(`kafka-console-consumer ${server} --topic a --group g --timeout-ms 10000`);
  await console.run(`kafka-consumer-groups ${server} --delete --group g`);
  for (const broker of [1, 2, 3]) await console.run(`kafka-lab fault slow-follower ${broker}`);
  const { out, clusterMs } = await measure(`${consume} --timeout-ms 1200000`);
  expect(out).toBe('x\n');
  expect(clusterMs).toBeGreaterThan(600_000);
});

// A write times out after a minute, and three earlier states are in the log.
test.each([
  { release: thisRelease, records: 62 },
  { release: '1.4.0', records: 184 },
])(
  "in three hours, $release repeats a transaction's last state up to offset $records",
  async ({ release, records }) => {
    const settings = ['transaction.state.log.num.partitions=1', 'replica.lag.time.max.ms=999999999999'];
    await console.ok(
      `kafka-lab init --seed 7 --profile 3.9-kraft --brokers 4 --broker-config ${settings.join(' --broker-config ')}`,
      `kafka-topics ${server} --create --topic __transaction_state --replica-assignment 1:2:3`,
      `kafka-topics ${server} --create --topic t --replica-assignment 4`,
      'kafka-lab produce t a --transactional-id x --end none',
      ...['broker stop 4', 'clock advance 2m', 'fault slow-follower 3', 'broker start 4'].map(
        (each) => `kafka-lab ${each}`,
      ),
    );
    followRelease(console.file, release);
    const list = `kafka-transactions ${server} list`;
    expect(await console.ok('kafka-lab clock advance 3h', list)).toContain('PrepareAbort');
    expect(await console.ok('kafka-lab fault clear', 'kafka-lab settle', list)).toContain('CompleteAbort');
    expect(await console.ok(`kafka-get-offsets ${server} --topic __transaction_state`)).toBe(
      `__transaction_state:0:${records}\n`,
    );
  },
);
