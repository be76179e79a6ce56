import { expect, test } from 'vitest';
import { areOpposites, nearestWord } from '../../../src/base/text/nearestWord';

test.each([
  ['uncut', 'cut'],
  ['unfil-disk', 'fill-disk'],
  ['poweron', 'power-off'],
  ['--wait', '--no-wait'],
  ['--require-unsafe', '--require-safe'],
  ['--last-id', '--first-id'],
  ['disallow-principal', 'allow-principal'],
  ['max.insync.replicas', 'min.insync.replicas'],
  ['clean.leader.elect.enable', 'unclean.leader.election.enable'],
])('%s is the opposite of %s, and no guess', (typed, known) => {
  expect([areOpposites(typed, known), areOpposites(known, typed)]).toEqual([true, true]);
  expect(nearestWord(typed, [known], 9)).toBeUndefined();
});

test.each([
  ['nuclean', 'unclean'],
  ['unclena', 'unclean'],
  ['cot', 'count'],
  ['strat', 'start'],
  ['mn.insync.replica', 'min.insync.replicas'],
  ['reset', 'reset-offsets'],
  ['leader.election.unclean.enable', 'unclean.leader.election.enable'],
])('%s is only a slip in %s', (typed, known) => {
  expect(nearestWord(typed, [known], 9)).toBe(known);
});
