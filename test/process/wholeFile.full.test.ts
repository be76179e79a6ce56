import { copyFileSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { spawnSync } from '../childProcess.mjs';
import { expectRefusal } from './refusal';
import { canMountDisks, Sandbox } from './sandbox';

// These tests check that the cluster is one complete file between commands, without SQLite's journal (cluster.db-wal).

const brokers = '--bootstrap-server localhost:9092';
const list = `kafka-topics ${brokers} --list`;
const create = `kafka-topics ${brokers} --create --topic`;

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
  sandbox.run('kafka-lab init --seed 1 --profile 3.9-zk');
});
afterEach(() => {
  sandbox.remove();
});

const expectOneFile = (what: string) => expect(readdirSync(sandbox.home), what).toEqual(['cluster.db']);

test('after the last command there is only one file, also after an error', () => {
  const commands = [
    [`${create} a --partitions 300 --replication-factor 2`, 0],
    [list, 0],
    [`kafka-topics ${brokers} --describe`, 0],
    ['kafka-lab status', 0],
    ['kafka-lab produce a hello', 0],
    ['kafka-lab clock advance 1m', 0],
    ['kafka-lab broker stop 2', 0],
    ['kafka-lab verify', 0],
    // Commands that fail: some before and some after they have opened the cluster.
    [`${create} a`, 1],
    ['kafka-lab broker stop 2', 1],
    ['kafka-preferred-replica-election --zookeeper localhost:2181', 1],
    ['kafka-lab broker stop nine', 2],
    ['kafka-topics --nonsense', 1],
    // Two steps of a migration to KRaft. The second is refused.
    ['kafka-lab migrate next', 0],
    ['kafka-lab migrate next', 1],
  ];
  for (const [command, exitCode] of commands) {
    expect(sandbox.run(command).exitCode, command).toBe(exitCode);
    expectOneFile(command);
  }
});

test('a command whose output pipe closes early succeeds, and leaves only one file', () => {
  sandbox.run(`${create} a --partitions 3000 --replication-factor 1`);
  const readCommands = [
    `kafka-topics ${brokers} --describe`,
    'kafka-lab events',
    'kafka-lab events --format json',
    'kafka-lab status --all',
    'kafka-lab status --all --format json',
  ];
  for (const command of readCommands) {
    expect(sandbox.shell(`set -o pipefail; ${command} | head -c 10`), command).toMatchObject({
      stderr: '',
      exitCode: 0,
    });
    expectOneFile(command);
  }
});

test('after a consumer that is interrupted there is only one file', async () => {
  sandbox.run('kafka-lab clock live');
  sandbox.run(`${create} a`);
  sandbox.run('kafka-lab produce a hello');
  const { child, answer } = sandbox.start(`kafka-console-consumer ${brokers} --topic a --from-beginning`);
  child.stdout!.once('data', () => child.kill('SIGINT'));
  expect((await answer).stdout).toBe('hello\n');
  expectOneFile('consumer');
});

test('a copy of this file has the whole cluster', () => {
  sandbox.run(`${create} a --partitions 3 --replication-factor 2`);
  sandbox.run('kafka-lab produce a one two');
  const copy = join(sandbox.folder, 'copy');
  mkdirSync(copy);
  copyFileSync(sandbox.file, join(copy, 'cluster.db'));
  const readCommands = [list, `kafka-topics ${brokers} --describe`, 'kafka-lab ledger', 'kafka-lab verify'];
  for (const command of readCommands)
    expect(sandbox.run(command, { KAFKA_LAB_HOME: copy })).toEqual(sandbox.run(command));
});

test('while other processes use the cluster, its journal stays, and the last process removes it', () => {
  const other = new Database(sandbox.file);
  other.prepare('SELECT * FROM meta').all();
  sandbox.run(`${create} a`);
  expect(readdirSync(sandbox.home)).toContain('cluster.db-wal');
  expect(sandbox.run(list).stdout).toBe('a\n');
  other.close();
  sandbox.run(list);
  expectOneFile('after the last');
});

test("the next command includes the changes in a killed command's journal", async () => {
  sandbox.run(`${create} a`);
  const { child, answer } = sandbox.start(`kafka-console-consumer ${brokers} --topic a --from-beginning`);
  child.stdout!.once('data', () => child.kill('SIGKILL'));
  sandbox.run('kafka-lab produce a hello');
  await answer;
  expect(readdirSync(sandbox.home)).toContain('cluster.db-wal');
  expect(sandbox.run('kafka-lab verify').exitCode).toBe(0);
  expectOneFile('after a kill');
});

describe('kafka-lab compact', () => {
  test('frees unused space without changing the cluster', () => {
    sandbox.run(`${create} big --partitions 3000 --replication-factor 3`);
    sandbox.run(`kafka-topics ${brokers} --delete --topic big`);
    sandbox.run('kafka-lab settle');
    sandbox.run(`${create} small`);
    const readCommands = [`kafka-topics ${brokers} --describe`, 'kafka-lab events --format json', 'kafka-lab verify'];
    const before = readCommands.map((command) => sandbox.run(command));
    const { size } = statSync(sandbox.file);
    const answer = sandbox.run('kafka-lab compact');
    expect(answer).toMatchObject({ stderr: '', exitCode: 0 });
    expect(answer.stdout).toMatch(/^Compacted .*cluster\.db: [\d.]+ MB -> [\d.]+ MB\n$/);
    expect(statSync(sandbox.file).size).toBeLessThan(size * 0.8);
    expectOneFile('compact');
    expect(readCommands.map((command) => sandbox.run(command))).toEqual(before);
  });

  test.runIf(canMountDisks())('changes nothing if the disk is full', () => {
    sandbox.mountHome('size=3m');
    sandbox.run('kafka-lab init --seed 1');
    sandbox.run(`${create} a --partitions 1500 --replication-factor 3`);
    spawnSync('bash', ['--norc', '-c', 'cat /dev/zero > ballast 2> /dev/null'], { cwd: sandbox.home });
    expectRefusal(sandbox.run('kafka-lab compact'), /The disk is full.*nothing was changed/);
    sandbox.shell('rm home/ballast');
    expect(sandbox.run(list).stdout).toBe('a\n');
    expect(sandbox.run('kafka-lab verify').exitCode).toBe(0);
  });

  test('is refused without a cluster', () => {
    sandbox.run('kafka-lab destroy --yes');
    expectRefusal(sandbox.run('kafka-lab compact'), /no cluster here/);
  });
});
