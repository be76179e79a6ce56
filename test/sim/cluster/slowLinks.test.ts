import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { delayLink } from '../../../src/sim/cluster/linkChanges';
import { connected, kafkaJs, serve } from '../../features/common/wire/kafkaJs';
import { Console } from '../../property/console';

let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => {
  console.remove();
});

/** Runs commands of kafka-lab that must succeed. Returns the output of the last one. */
const lab = (...lines: readonly string[]) => console.ok(...lines.map((line) => `kafka-lab ${line}`));

const nowMs = () => console.withSession((session) => session.read((view) => view.nowMs));
const isr = () =>
  console.withSession((session) => session.read((view) => view.partition(view.topic('a')!, 0)!.isr.toSorted().join()));

/** The cluster time that a command takes, ms. */
async function tookMs(line: string): Promise<number> {
  const startMs = nowMs();
  await lab(line);
  return nowMs() - startMs;
}

describe.each(['2.8-zk', '4.3-kraft'])('slow links: %s', (profile) => {
  beforeEach(async () => {
    await lab(`init --seed 7 --profile ${profile}`);
    await console.run('kafka-topics --bootstrap-server localhost:9092 --create --topic a --replica-assignment 1:2:3');
  });

  test('acks=all waits for a round trip to the slowest follower, and acks=1 does not', async () => {
    await lab('fault delay 2 200ms', 'fault delay 3 1 50ms');
    expect(await tookMs('produce a x --acks all')).toBe(400);
    expect(await tookMs('produce a x --acks 1')).toBe(0);
    await lab('settle', 'fault delay 2 0ms', 'fault delay 1 3 70ms');
    expect(await tookMs('produce a x --acks all')).toBe(140);
    await lab('fault clear 3');
    expect(await tookMs('produce a x --acks all')).toBe(0);
  });

  test('a very slow follower leaves the ISR after each write and returns; without writes nothing happens', async () => {
    await lab('fault delay 2 1 25s');
    for (const value of ['x', 'y', 'z']) {
      await lab(`produce a ${value} --acks 1`, 'clock advance 46s');
      expect(isr()).toBe('1,3');
      await lab('settle');
      expect(isr()).toBe('1,2,3');
    }
    const events = await lab('events');
    await lab('clock advance 100h', 'verify');
    expect(await lab('events')).toBe(events);
  });

  test('a follower whose fetch was under way when its link broke leaves the ISR, and stays outside', async () => {
    await lab('fault delay 2 1s', 'produce a x --acks 1', 'fault cut 2 1 --outgoing', 'settle');
    expect(isr()).toBe('1,3');
    await lab('fault clear', 'settle');
    expect(isr()).toBe('1,2,3');
  });

  test('a follower that stops before it has confirmed its last record leaves the ISR, and stays outside', async () => {
    await lab('produce a x', 'fault delay 2 1 200ms', 'produce a y --acks 1', 'fault slow-follower 2');
    await lab('clock advance 2m');
    expect(isr()).toBe('1,3');
    await lab('fault clear 2', 'settle');
    expect(isr()).toBe('1,2,3');
  });

  test('a slow link to the clients delays acks=1 too', async () => {
    await lab('fault delay 1 clients 100ms');
    const { out } = await console.run(
      'kafka-producer-perf-test --topic a --num-records 5 --record-size 1 --throughput 1 ' +
        '--producer-props bootstrap.servers=localhost:9092 acks=1',
    );
    expect(out).toContain(' 200 ms 50th');
  });
});

test('a wrong delay, node or link gives a one-line error', async () => {
  await lab('init --seed 7');
  for (const [words, message] of [
    ['delay 9 1s', 'There is no node 9'],
    ['delay 1 9 1s', 'There is no node 9'],
    ['delay 1 1 1s', 'no link to itself'],
    ['delay 1', 'write a delay with its unit'],
    ['delay 1 200', 'write a delay with its unit'],
    ['delay 1 2h', 'at most 1h'],
    ['delay 101 1s', 'node 101 is a controller'],
    ['delay 1 client 1s', 'Write the id of a broker, or clients'],
    ['clear 9', 'There is no node 9'],
  ] as const) {
    const { err, exitCode } = await console.run(`kafka-lab fault ${words}`);
    expect(exitCode).not.toBe(0);
    expect(err.trim().split('\n')).toEqual([expect.stringContaining(message)]);
  }
});

test.each([2, 'clients'] as const)('a real client waits in real time for the link to %s', async (other) => {
  const served = serve('4.3-kraft');
  const admin = await connected(kafkaJs(served).admin());
  await admin.createTopics({ topics: [{ topic: 't', replicaAssignment: [{ partition: 0, replicas: [1, 2] }] }] });
  const producer = await connected(kafkaJs(served).producer());
  const send = () => producer.send({ topic: 't', acks: -1, messages: [{ value: 'x' }] });
  await send();
  // A second session on the cluster's file adds the delay, as `kafka-lab fault delay` in another process would.
  served.otherSession.change({ kind: 'command', words: ['test'] }, (turn) =>
    delayLink(turn, { kind: 'delay', node: 1, other, delayMs: 200 }),
  );
  const startMs = performance.now();
  expect(await send()).toMatchObject([{ baseOffset: '1' }]);
  expect(performance.now() - startMs).toBeGreaterThan(390);
  // The answer comes with the follower's fetch, long before the request's timeout of 30 s.
  expect(performance.now() - startMs).toBeLessThan(15_000);
});

test('kafka-topics describes a topic over a slow link to the clients', async () => {
  await lab('init --seed 7 --brokers 1');
  const topics = 'kafka-topics --bootstrap-server localhost:9092';
  await console.run(`${topics} --create --topic a --config retention.ms=5`);
  const fast = await console.run(`${topics} --describe`);
  expect(fast.out).toContain('retention.ms=5');
  await lab('fault delay 1 clients 100ms');
  expect(await console.run(`${topics} --describe`)).toMatchObject({ out: fast.out, err: '', exitCode: 0 });
});
