import { expect, test } from 'vitest';
import { clockDistanceHint } from '../../../../src/features/operations/clock/clockDistance';

test.each([
  ['live', 20_000, 'ahead of'],
  ['live', -20_000, 'behind'],
  ['live', 999, undefined],
  ['manual', 20_000, undefined],
] as const)('a %s clock at a distance of %i ms is reported as %s', (mode, distanceMs, words) => {
  const hint = clockDistanceHint({ mode, nowMs: 100_000 + distanceMs, wallMs: 100_000 });
  expect(JSON.stringify(hint)?.match(/ahead of|behind/)?.[0]).toBe(words);
});
