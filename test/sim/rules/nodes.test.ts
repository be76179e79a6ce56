import { expect, test } from 'vitest';
import { failedShutdownMs, isCleanRestart, raftStateAfter } from '../../../src/sim/rules/nodes';

test.each([
  [{}, true],
  [{ hasMarkerInEveryDir: false }, false],
  [{ hasFailedDir: true }, false],
  [{ isRegistered: false }, false],
])('a restart with %j is clean: %s', (facts, expected) => {
  expect(isCleanRestart({ hasMarkerInEveryDir: true, hasFailedDir: false, isRegistered: true, ...facts })).toBe(
    expected,
  );
});

test.each([
  [3, 30_000, 100_000],
  [3, 0, 10_000],
  [1, 30_000, 30_000],
  [0, 30_000, 0],
])('%i attempts to shut down of %i ms each fail after %i ms', (count, attemptMs, expected) => {
  expect(failedShutdownMs({ count, attemptMs, backoffMs: 5000, pausesAfterLast: false })).toBe(expected);
});

test.each([
  [3, 15_000],
  [0, 0],
])('with a pause after the last one, %i refused attempts fail after %i ms', (count, expected) => {
  expect(failedShutdownMs({ count, attemptMs: 0, backoffMs: 5000, pausesAfterLast: true })).toBe(expected);
});

test.each([
  ['follower', 1999, true, 'follower'],
  ['follower', 2000, true, 'prospective'],
  ['follower', 2000, false, 'candidate'],
  ['leader', 2999, true, 'leader'],
  ['leader', 3000, true, 'prospective'],
  ['observer', 9000, true, 'observer'],
] as const)('a %s after %i ms of silence (pre-vote: %s) is a %s', (role, silentMs, hasPreVote, expected) => {
  expect(raftStateAfter({ role, silentMs, fetchTimeoutMs: 2000, hasPreVote })).toBe(expected);
});
