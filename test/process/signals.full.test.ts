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
async function interrupt(command: string, signal: string): Promise<void> {
  const NODE_OPTIONS = `--require "${join(import.meta.dirname, 'signalAtWrite.cjs')}"`;
  const { child, answer } = sandbox.start(command, '', { NODE_OPTIONS, SIGNAL_AT_WRITE: signal, TMPDIR: temporary });
  await answer;
  expect(child.signalCode).toBe(signal);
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
