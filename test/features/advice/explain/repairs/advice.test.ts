import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ShellHistory } from '../../../../../src/storage/files/shellHistory';
import { Sandbox } from '../../../../process/sandbox';

const sandbox = new Sandbox();
beforeAll(() => {
  sandbox.run('kafka-lab init --seed 7');
  sandbox.run('kafka-topics --bootstrap-server localhost:9092 --create --topic orders --partitions 2');
});
afterAll(() => sandbox.remove());

test('the advice to replace a cluster keeps the options of init', () => {
  expect(sandbox.run('kafka-lab init --profile 3.9-zk').stderr).toContain('kafka-lab init --profile 3.9-zk --force');
});

test('a snapshot that exists is called a snapshot', () => {
  sandbox.run('kafka-lab snapshot save good');
  expect(sandbox.run('kafka-lab snapshot save good')).toMatchObject({
    exitCode: 1,
    stderr: 'Snapshot good already exists. Replace it with: kafka-lab snapshot save --force good\n',
  });
});

test('status says that --problems hides partitions, also with --all', () => {
  const { stdout } = sandbox.run('kafka-lab status --problems --all');
  expect(stdout).toContain('Not listed: 2 partitions (use --all without --problems)');
});

test('produce warns about options that need a transaction, and still writes', () => {
  expect(sandbox.run('kafka-lab produce orders a --end abort')).toMatchObject({
    exitCode: 0,
    stderr: 'kafka-lab: --end has no effect without --transactional-id\n',
  });
  expect(sandbox.run('kafka-lab produce orders a').stderr).toBe('');
});

test('fault pause says that a paused broker is paused, not that it does not run', () => {
  sandbox.run('kafka-lab fault pause 3');
  expect(sandbox.run('kafka-lab fault pause 3').stderr).toBe('broker 3 is already paused\n');
});

test("the shell's history file does not grow without end over many short runs", () => {
  for (let run = 0; run < 5; run++) {
    const history = new ShellHistory(sandbox.home, () => false);
    for (let line = 0; line < 500; line++) history.add(`line ${run} ${line}`);
  }
  expect(readFileSync(join(sandbox.home, 'shell-history'), 'utf8').split('\n').length).toBeLessThan(2003);
  expect(new ShellHistory(sandbox.home).lines.at(-1)).toBe('line 4 499');
});
