import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { hasCommandsAfter } from '../../../src/features/labs/endOfStep';
import { readLab } from '../../../src/features/labs/readLab';
import { solutionOf } from '../../../src/features/labs/solutions';
import { labsFolder } from './builtInLabs';

const scenario = { profile: '4.3-kraft', variant: 0 };

function stepOf(file: string, number: number) {
  return readLab(readFileSync(join(labsFolder, file), 'utf8')).lab!.steps[number - 1]!;
}

test.each([
  ['03-partitions-and-keys.md', 3],
  ['07-acks.md', 1],
  ['09-the-last-one.md', 4],
])('in %s, step %i waits for its last command', (file, number) => {
  const step = stepOf(file, number);
  const commands = solutionOf(step, scenario);
  const waits = commands.map((command) => hasCommandsAfter(command, step, scenario));
  expect(waits).toEqual([...commands.slice(1).map(() => true), false]);
});

test.each([
  ['kafka-lab lab answer 1', true],
  ['kafka-lab  broker start 2 3', true],
  ['kafka-lab ledger', false],
  ['kafka-lab broker start 2; true\nkafka-lab ledger payments', false],
  ['kafka-server-start -daemon server.properties', false],
])('after %j, waiting is %s', (line, waits) => {
  expect(hasCommandsAfter(line, stepOf('09-the-last-one.md', 4), scenario)).toBe(waits);
});

test('a task does not wait for the commands of its hidden solution', () => {
  const step = stepOf('37-data-loss-task.md', 1);
  expect(solutionOf(step, scenario).filter((command) => hasCommandsAfter(command, step, scenario))).toEqual([]);
});
