import type { ChildProcess } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { Sandbox } from './sandbox';

const servers = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';

let sandbox: Sandbox;
const started: ChildProcess[] = [];
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  for (const child of started.splice(0)) child.kill('SIGKILL');
  sandbox.remove();
});

/** Starts a command that keeps running, and collects its output. */
function startInteractive(line: string) {
  const { child, answer } = sandbox.start(line, /* input: stays open */ null);
  started.push(child);
  let printed = '';
  child.stdout!.on('data', (bytes: Buffer) => (printed += bytes.toString()));
  return {
    child,
    answer,
    type: (text: string) => child.stdin!.write(text),
    until: async (text: string) => {
      while (!printed.includes(text)) await sleep(10);
    },
    printed: () => printed,
  };
}

test('a running producer retries while one command moves a manual clock, also in a link', async () => {
  sandbox.run('kafka-lab init --seed 1');
  sandbox.run(`kafka-topics ${servers} --create --topic t --replica-assignment 1:2`);
  sandbox.run('kafka-lab fault slow-follower 2');
  const producer = startInteractive(`kafka-console-producer ${servers} --topic t`);
  producer.type('one\n');
  while (!sandbox.run('kafka-lab ledger t').stdout.includes('one')) await sleep(100);
  sandbox.run('kafka-lab clock advance 3m');
  producer.child.stdin!.end();
  const { stderr } = await producer.answer;
  expect(stderr.match(/\d attempts left/g)).toEqual(['2 attempts left', '1 attempts left', '0 attempts left']);
  expect(stderr).toContain('TimeoutException: Disconnected from node 1');
  expect(sandbox.run('kafka-lab share')).toMatchObject({ exitCode: 0 });
});

test.each(['manual', 'live'])(
  'a line that is typed while the leader is dead is written after the election: %s clock',
  async (clock) => {
    // With the usual 9 s, a live clock could reach the election by itself on a busy machine.
    sandbox.run(`kafka-lab init --seed 1 --clock ${clock} --broker-config broker.session.timeout.ms=50000`);
    sandbox.run(`kafka-topics ${servers} --create --topic t --replica-assignment 1:2`);
    const consumer = startInteractive(`kafka-console-consumer ${servers} --topic t --group g --from-beginning`);
    const producer = startInteractive(`kafka-console-producer ${servers} --topic t --request-required-acks all`);
    producer.type('one\n');
    await consumer.until('one\n');
    sandbox.run('kafka-lab broker kill 1');
    producer.type('two\nthree\n');
    // Nothing should happen, so there is no condition to wait for.
    await sleep(500);
    expect(consumer.printed()).toBe('one\n');
    // The dead leader's session expires. The consumer's session does not, because it sends heartbeats.
    sandbox.run('kafka-lab clock advance 60s');
    await consumer.until('three\n');
    const members = sandbox.run(`kafka-consumer-groups --bootstrap-server localhost:9093 --describe --group g --state`);
    expect(members.stdout).toMatch(/Stable +1/);
    producer.child.stdin!.end('four');
    expect(await producer.answer).toMatchObject({ exitCode: 0 });
    await consumer.until('four\n');
    consumer.child.kill('SIGINT');
    expect(await consumer.answer).toMatchObject({
      exitCode: 130,
      stdout: 'one\ntwo\nthree\nfour\n',
      stderr: expect.stringMatching(/\nProcessed a total of 4 messages\n$/),
    });
  },
);
