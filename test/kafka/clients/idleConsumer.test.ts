import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { CommitSchedule } from '../../../src/kafka/clients/consumer/commitSchedule';
import { Console } from '../../property/console';

const server = '--bootstrap-server localhost:9092';
const consumer = `kafka-console-consumer ${server} --topic t --group g --from-beginning`;

let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => console.remove());

async function createTopic(setting: string): Promise<void> {
  await console.ok(`kafka-lab init --seed 1 --broker-config offsets.topic.num.partitions=1 --broker-config ${setting}`);
  await console.ok(`kafka-topics ${server} --create --topic t`);
  await console.ok('kafka-lab produce t a');
}

const nowMs = () => console.withSession((session) => session.currentTimeMs);

describe('a consumer without a time limit and a manual clock', () => {
  test('moves the clock to the end of the initial rebalance delay', async () => {
    await createTopic('group.initial.rebalance.delay.ms=3000');
    const startMs = nowMs();
    expect(await console.ok(`${consumer} --max-messages 1`)).toBe('a\n');
    expect(Math.floor((nowMs() - startMs) / 1000)).toBe(3);
  });

  test('does so in kafka-verifiable-consumer too', async () => {
    await createTopic('group.initial.rebalance.delay.ms=3000');
    const out = await console.ok(`kafka-verifiable-consumer ${server} --topic t --group-id g --max-messages 1`);
    expect(out).toContain('"records_consumed"');
  });
});

describe('an idle consumer', () => {
  async function recordsInOffsetsTopic(options: string): Promise<number> {
    await createTopic('group.initial.rebalance.delay.ms=0');
    await console.ok(`${consumer} ${options}`);
    const line = await console.ok(`kafka-get-offsets ${server} --topic __consumer_offsets`);
    return Number(line.split(':')[2]);
  }

  // The group has three other records, as the row without commits shows.
  test.each([
    ['--timeout-ms 4000', 1],
    ['--timeout-ms 32000', 7],
    ['--timeout-ms 32000 --consumer-property auto.commit.interval.ms=10000', 4],
    ['--timeout-ms 32000 --consumer-property enable.auto.commit=false', 0],
  ])('with %s commits %i times, including the commit at its end', async (options, commits) => {
    expect(await recordsInOffsetsTopic(options)).toBe(commits + 3);
  });

  test.each([0, 5000])('writes few commits in a week, with an interval of %i ms', (intervalMs) => {
    const schedule = new CommitSchedule(intervalMs, 0);
    const offsets = [{ topic: 't', partition: 0, offset: 1, leaderEpoch: 0 }];
    let count = 0;
    for (; schedule.idleCommitMs(offsets) < 7 * 86_400_000; count++)
      schedule.noteAttempt(offsets, schedule.idleCommitMs(offsets));
    expect(count).toBeGreaterThan(24);
    expect(count).toBeLessThan(40);
  });
});

describe.each([true, false])('while a consumer with enable.auto.commit=%s waits for records', (commits) => {
  const wait = `${consumer} --timeout-ms 1000000 --consumer-property enable.auto.commit=${commits}`;

  async function expectSameEventsAsWithoutIt(expected: RegExp): Promise<void> {
    const alone = await console.withCopy((copy) =>
      copy.ok('kafka-lab clock advance 1000s', 'kafka-lab events --all --topic u'),
    );
    expect(alone).toMatch(expected);
    expect(await console.ok(wait, 'kafka-lab events --all --topic u')).toBe(alone);
  }

  test('the preferred leader is elected at the usual time', async () => {
    await createTopic('auto.leader.rebalance.enable=true');
    await console.ok(`kafka-topics ${server} --create --topic u --replica-assignment 2:1`);
    await console.ok('kafka-lab broker stop 2', 'kafka-lab broker start 2');
    await expectSameEventsAsWithoutIt(/preferred election/);
  });

  test('retention deletes records at the usual time', async () => {
    await createTopic('log.retention.check.interval.ms=300000');
    await console.ok(`kafka-topics ${server} --create --topic u --config retention.ms=400000`, 'kafka-lab produce u a');
    await expectSameEventsAsWithoutIt(/records below offset 1 deleted/);
  });
});

test('a long wait for an offline partition stores few heartbeats', async () => {
  await createTopic('group.initial.rebalance.delay.ms=0');
  await console.ok(`kafka-topics ${server} --create --topic u --replica-assignment 2`, 'kafka-lab broker kill 2');
  await console.ok(`kafka-console-consumer ${server} --topic u --group g --timeout-ms 2147483647`);
  const count = "SELECT count(*) FROM record WHERE type = 'GroupHeartbeatRecord'";
  expect(console.withSession((session) => session.read(({ db }) => db.prepare(count).pluck().get()))).toBeLessThan(500);
});
