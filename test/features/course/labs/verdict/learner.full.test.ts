import { expect, test } from 'vitest';
import { newTally, takeLab } from './learner';
import { TypedShell } from './prompt';

// learner.long takes every lab in both languages.
test('each way and slip in lab 7 gets its verdict in Korean', async () => {
  const tally = newTally();
  await takeLab('7', 'ko', tally);
  expect([...tally.missed, ...tally.falseAlarms]).toEqual([]);
  expect(tally.otherWays).toBeGreaterThan(5);
  expect(tally.remarks).toBeGreaterThan(10);
});

test('a trial does not wait for a producer whose bootstrap server the learner has killed', async () => {
  const shell = await TypedShell.open();
  await shell.typeAll('kafka-lab lab start 42', 'kafka-lab lab answer 1');
  expect(await shell.type('kafka-lab broker kill 2')).toMatch(/needs broker kill 1\..*\$ undo/s);
});
