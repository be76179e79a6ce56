import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { originals } from '../features/course/labs/builtInLabs';
import { isLong, printFigure } from '../long';
import { seed } from '../seed';
import { newTally, searchLab } from './labHarm/search';

function chooserFor(lab: number): (count: number) => number {
  const numbers = fc.sample(fc.noBias(fc.nat()), { seed: seed + lab, numRuns: 2000 });
  return (count) => numbers.pop() % count;
}

test.each([
  [9, 5, 'delete the topic and create it again'],
  [19, 6, 'delete records'],
  [6, 4, 'remove a replica'],
  [19, 5, 'allow unclean elections'],
])('without the rule of harm, the search finds that %i.%i passes after "%s"', async (lab, step, act) => {
  const includes = (number, name) => number === step && name === act;
  const faultsWith = async (editLab) => {
    const tally = newTally();
    // The last topic before the solution, and the first one after it.
    for (const isLast of [true, false])
      await searchLab(lab, { includes, choose: (count) => (isLast ? count - 1 : 0), editLab }, tally);
    return tally.faults.join('\n');
  };
  expect(await faultsWith((text) => text.replace('harmless: true\n', ''))).toContain(`passes after "${act}"`);
  expect(await faultsWith(String)).toBe('');
});

const total = newTally();
const labs = originals
  .map((name) => Number.parseInt(name, 10))
  .filter((lab) => isLong || [1, 6, 7, 9, 19, 21].includes(lab));

test.each(labs)(
  `lab %i passes no harmful way, and every harmless one (seed ${seed})`,
  { timeout: 1_800_000 },
  async (lab) => {
    const choose = chooserFor(lab);
    const known = total.faults.length;
    await searchLab(lab, { includes: () => isLong || choose(3) === 0, choose }, total);
    expect(total.faults.slice(known)).toEqual([]);
  },
);

test('the search has judged each kind of way', () => {
  expect(Math.min(total.harmful, total.harmless, total.hints, total.spellings)).toBeGreaterThan(3);
});

afterAll(() =>
  printFigure(
    `${total.harmful} harmful ways, ${total.harmless} harmless ones, ${total.hints} followed hints, ` +
      `${total.spellings} other spellings, ${total.faults.length} faults`,
  ),
);
