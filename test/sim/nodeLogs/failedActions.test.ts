import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Sandbox } from '../../process/sandbox';
import { failed } from '../../uncheckedFailures';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => sandbox.remove());

const servers = '--bootstrap-server localhost:9092';
const kafkaLab = (command: string) => sandbox.run(`kafka-lab ${command}`);
const errorsOf = (id: number) => kafkaLab(`log ${id} --level ERROR`).stdout;

function prepare(profile: string, ...commands: readonly string[]): void {
  kafkaLab(`init --seed 7 --clock manual --profile ${profile}`);
  sandbox.run(`kafka-topics ${servers} --create --topic orders --replica-assignment 3:1,2:1`);
  for (const command of commands) expect(kafkaLab(command).stderr, command).toBe('');
}

test.each([
  [
    '4.3-kraft',
    'broker stop 3',
    '--broker-config num.io.threads=x',
    'Invalid value x for configuration num.io.threads',
  ],
  ['4.3-kraft', 'broker stop 3; fault lose-disk 3 --unformatted', '', 'No readable meta.properties files found.'],
  ['3.9-kraft', 'fault fill-disk 3; clock advance 1s', '', 'Got exception while starting SharedServer'],
  ['4.1-kraft', 'clock advance 1s', '--as-duplicate', 'unable to register with the controller quorum'],
  ['3.9-zk', 'broker kill 3', '', 'node already exists and owner'],
  ['2.8-zk', 'fault lose-disk 3 --dir /var/kafka/data-3; clock advance 20s', '', 'none of the specified log dirs'],
  ['2.8-zk', 'broker stop 3', '--broker-config listeners=PLAINTEXT://:9092', 'failed to bind to 0.0.0.0:9092'],
])('%s: after "%s", a refused start %s changes only the log', (profile, steps, options, error) => {
  prepare(profile, ...steps.split('; '));
  const state = () =>
    ['events --all', 'status --format json', 'clock show', 'log 2'].map((each) => kafkaLab(each).stdout);
  const before = state();
  expect(errorsOf(3)).not.toContain(error);
  expect(kafkaLab(`broker start 3 ${options}`.trim()).exitCode).toBe(1);
  expect(errorsOf(3)).toContain(error);
  expect(kafkaLab('log 3').stdout).not.toMatch(/(?<!<)undefined|NaN|\[object/);
  expect(state()).toEqual(before);
  expect(kafkaLab('undo').stdout).toContain(steps.split('; ').at(-1));
  expect(errorsOf(3)).not.toContain(error);
});

test('starting a broker that already runs adds no log line', () => {
  prepare('4.3-kraft');
  const before = kafkaLab('log 3').stdout;
  expect(kafkaLab('broker start 3').stderr).toContain('already running');
  expect(kafkaLab('log 3').stdout).toBe(before);
});

describe('a failed start', () => {
  const failureCount = () => errorsOf(3).split('node already exists').length - 1;
  beforeEach(() => {
    prepare('3.9-zk', 'broker kill 3');
    expect(kafkaLab('broker start 3')).toMatchObject({ exitCode: 1 });
  });

  test('is undone and redone together with the command before it', () => {
    kafkaLab('clock advance 1s');
    expect(kafkaLab('broker start 3')).toMatchObject({ exitCode: 1 });
    expect(['undo', 'undo', 'redo', 'redo'].map((command) => kafkaLab(command) && failureCount())).toEqual([
      1, 0, 1, 2,
    ]);
  });

  test('does not prevent a redo, which restores the earlier log', () => {
    kafkaLab('clock advance 1s');
    expect(kafkaLab('broker start 3')).toMatchObject({ exitCode: 1 });
    const before = errorsOf(3);
    kafkaLab('undo');
    for (const _ of [1, 2]) expect(kafkaLab('broker start 3')).toMatchObject({ exitCode: 1 });
    expect(failureCount()).toBe(3);
    expect(kafkaLab('redo').stderr).toBe('');
    expect(errorsOf(3)).toBe(before);
  });

  test.each(['{', '{"kind":"election"}'])('is reported as damage if it is stored as %s', (data) => {
    const db = new Database(sandbox.file);
    db.prepare('UPDATE failed_action SET data = ?').run(data);
    db.close();
    expect(failed(kafkaLab('verify')).stdout).toContain('a row of table failed_action is damaged');
    expect(kafkaLab('log 3').stderr).toContain('damaged');
  });

  test('survives compact, a snapshot, export and import', () => {
    const [before, file] = [errorsOf(3), join(sandbox.folder, 'cluster.klab')];
    const copies = ['snapshot save s', 'snapshot restore s', `export ${file}`, `import --force ${file}`];
    for (const command of ['compact', ...copies, 'verify']) {
      expect(kafkaLab(command).exitCode, command).toBe(0);
      expect(errorsOf(3), command).toBe(before);
    }
  });
});

test('with ZooKeeper, the controller logs the failed and the successful elections of a request together', () => {
  prepare('3.9-zk', 'broker stop 2', 'broker stop 3', 'broker start 2');
  const elect = () => sandbox.run(`kafka-leader-election ${servers} --election-type preferred --all-topic-partitions`);
  for (const _ of [1, 2]) expect(elect()).toMatchObject({ exitCode: 1 });
  const requests = kafkaLab('log 1 --file controller.log --grep AdminClientTriggered').stdout.match(
    /(?<=partitions )\S+/g,
  );
  expect(requests?.map((names) => names.split(',').sort())).toEqual([['orders-0', 'orders-1'], ['orders-0']]);
  const failures = () =>
    kafkaLab('log 1 --file state-change.log --grep PreferredReplicaPartition').stdout.match(/ERROR/g);
  expect(failures()).toHaveLength(2);
  // The second request changed nothing, so `undo` takes back the first request too.
  kafkaLab('undo');
  expect(failures()).toBeNull();
});

test('undo removes a refused write, also if its command has changed the cluster only later', () => {
  prepare('3.9-kraft', 'produce orders a --transactional-id t', 'broker stop 2 3');
  const before = kafkaLab('log 1').stdout;
  expect(kafkaLab('produce orders b --transactional-id t --end none')).toMatchObject({ exitCode: 1 });
  expect(errorsOf(1)).toContain('Error processing append operation on partition __transaction_state');
  kafkaLab('undo');
  expect(kafkaLab('log 1').stdout).toBe(before);
});
