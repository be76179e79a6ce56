import { expect, test } from 'vitest';
import { isLong } from '../long';
import { seed } from '../seed';
import { plantedCauses } from './claims/causes';
import { wrongAnswersTo } from './claims/planting';

/** The number of harmless events before the cause, for each round. */
const rounds = isLong ? [0, 1, 2, 3, 4, 5, 6, 7] : [2];

test.each(plantedCauses.map((cause, index) => ({ ...cause, index })))('explain names only $name', async (cause) => {
  for (const count of rounds) expect(await wrongAnswersTo(cause, seed + 100 * count + cause.index, count)).toBe('');
});
