import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { expectRefusal } from './refusal';
import { Sandbox } from './sandbox';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

let sandbox: Sandbox;
let temporary: string;
beforeEach(() => {
  sandbox = new Sandbox();
  temporary = join(sandbox.folder, 'tmp');
  mkdirSync(temporary);
});
afterEach(() => {
  sandbox.remove();
});

/** Runs a command that gets a signal in the middle of its changes, and checks that the signal ends it. */
async function interrupt(command: string, signal: string) {
  const NODE_OPTIONS = `--require "${join(import.meta.dirname, 'signalAtWrite.cjs')}"`;
  const { child, answer } = sandbox.start(command, '', { NODE_OPTIONS, SIGNAL_AT_WRITE: signal, TMPDIR: temporary });
  const printed = await answer;
  expect(child.signalCode).toBe(signal);
  return printed;
}

describe('kafka-lab tour leaves no temporary folder behind', () => {
  test.each(signals)('after the signal %s', async (signal) => {
    await interrupt('kafka-lab tour', signal);
    expect(readdirSync(temporary)).toEqual([]);
  });

  test('if the program that reads its output exits', () => {
    const answer = sandbox.shell(`kafka-lab tour | head -1; echo "\${PIPESTATUS[0]}"`, { TMPDIR: temporary });
    expect(answer).toMatchObject({ stderr: '', stdout: expect.stringMatching(/^1\. Brokers\n0\n$/) });
    expect(readdirSync(temporary)).toEqual([]);
  });

  test('if its output cannot be written', () => {
    expect(sandbox.shell('kafka-lab tour 1< /dev/null', { TMPDIR: temporary }).exitCode).toBe(1);
    expect(readdirSync(temporary)).toEqual([]);
  });

  test('if the folder cannot be created', () => {
    expectRefusal(sandbox.run('kafka-lab tour', { TMPDIR: join(temporary, 'none') }), /No folder.*TMPDIR/);
  });
});

describe('a command that gets a signal while it holds the write lock of the cluster file', () => {
  test.each(signals)('changes nothing after %s', async (signal) => {
    sandbox.run('kafka-lab init --seed 1');
    const create = 'kafka-topics --bootstrap-server localhost:9092 --create --replication-factor 3';
    sandbox.run(`${create} --topic small --partitions 1`);
    await interrupt(`${create} --topic big --partitions 100`, signal);
    expect(sandbox.run('kafka-topics --bootstrap-server localhost:9092 --list').stdout).toBe('small\n');
    expect(sandbox.run('kafka-lab verify').exitCode).toBe(0);
    expect(readdirSync(sandbox.home)).toEqual(['cluster.db']);
  });
});

test('after Ctrl-C, broker restart names the brokers that it has not restarted, and leaves none stopped', async () => {
  sandbox.run('kafka-lab init --seed 1');
  sandbox.run(
    'kafka-topics --bootstrap-server localhost:9092 --create --topic t --partitions 100 --replication-factor 3',
  );
  const { stderr } = await interrupt('kafka-lab broker restart 1 2 3 --broker-config num.io.threads=9', 'SIGINT');
  expect(stderr).toContain('The restart was interrupted. Not restarted: 2, 3');
  const hasNewValue = (id: number) => sandbox.run(`kafka-lab broker config ${id}`).stdout.includes('num.io.threads=9');
  expect([1, 2, 3].map(hasNewValue)).toEqual([true, false, false]);
  expect(sandbox.shell("kafka-lab assert 'brokers running 1,2,3'").exitCode).toBe(0);
});
