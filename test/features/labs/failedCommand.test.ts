import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { indexesWithoutSuccess } from '../../../src/features/labs/failedCommand';
import { server, User } from '../share/user';

const describeOrders = `kafka-topics ${server} --describe --topic orders`;
const commands = [
  describeOrders,
  'kafka-lab events --last 1',
  `kafka-topics ${server} --alter --topic a --partitions 1 || echo no`,
];
const run = (line: string, hasFailed: boolean) => ({ words: line.split(' '), hasFailed });

test.each([
  ['no command has run', [], []],
  ['a command has failed', [run(describeOrders, true)], [0]],
  ['it had a typing error', [run(`${describeOrders}s`, true)], [0]],
  ['it worked at the second attempt', [run(describeOrders, true), run(describeOrders, false)], []],
  ['an experiment failed after it', [run(describeOrders, false), run(`${describeOrders}s`, true)], []],
  ['another tool failed', [run(`kafka-configs ${server} --describe --topic orders`, true)], []],
  ['the line hides the exit code', [run(`kafka-topics ${server} --alter --topic a --partitions 1`, true)], []],
])('the commands without success if %s', (_, runs, expected) => {
  expect(indexesWithoutSuccess(commands, runs)).toEqual(expected);
});

test('a step without checks notes its commands without passwords, and a script passes it as before', async () => {
  const user = new User();
  await user.ok('kafka-lab lab start 2', 'kafka-lab lab skip', 'kafka-lab lab skip');
  await user.run(`kafka-topics ${server} --list --config ssl.key.password=open-sesame`);
  const file = join(user.folder, '.kafka-lab/labs/finding-the-cluster/step-runs.json');
  const runs = readFileSync(file, 'utf8');
  expect(JSON.parse(runs)).toMatchObject([{ hasFailed: true }]);
  expect(runs).not.toContain('open-sesame');
  expect(await user.ok('kafka-lab lab check')).toContain('Step 3 is done.');
  await user.ok('kafka-lab lab next');
  expect(readFileSync(file, 'utf8')).toBe('[]');
});
