import { expect, test } from 'vitest';
import { newTally, takeLab } from './learner';

test.each([
  ['9', 'en'],
  ['44', 'en'],
  ['7', 'ko'],
])('each way and slip in lab %s (%s) gets its verdict', async (lab, language) => {
  const tally = newTally();
  await takeLab(lab, language, tally);
  expect([...tally.missed, ...tally.falseAlarms]).toEqual([]);
  expect(tally.otherWays).toBeGreaterThan(5);
  expect(tally.remarks).toBeGreaterThan(10);
});
