import { afterAll, expect, test } from 'vitest';
import { originals } from '../builtInLabs';
import { newTally, takeLab } from './learner';

const tally = newTally();
const cases = ['en', 'ko'].flatMap((language) =>
  originals.map((name) => [Number.parseInt(name, 10), language] as const),
);

test.each(cases)(
  'each way and slip in lab %i (%s) gets its verdict',
  { timeout: 900_000 },
  async (number, language) => {
    const [missed, falseAlarms] = [tally.missed.length, tally.falseAlarms.length];
    await takeLab(String(number), language, tally);
    expect([...tally.missed.slice(missed), ...tally.falseAlarms.slice(falseAlarms)]).toEqual([]);
  },
);

afterAll(() => {
  const { otherWays, slips, remarks, harmless, missed, falseAlarms } = tally;
  const faults = `${missed.length} missed, ${falseAlarms.length} false alarms`;
  const tried = `${otherWays} other right ways, ${slips} slips with ${remarks} remarks`;
  console.log(`figure: ${tried}, ${harmless} harmless commands, ${faults}`);
});
