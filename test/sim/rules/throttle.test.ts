import { expect, test } from 'vitest';
import type { Transfer } from '../../../src/sim/model/quotaUsage';
import { allowedBytes, pauseBetweenFetchesMs, progressWithin, sharedRates } from '../../../src/sim/rules/throttle';

const mb = 1_000_000;

/** Broker 9 has a tenth of the others' rate. */
function transfer(leader: number, follower: number, missingMb = 100, rate = mb): Transfer {
  const quotas = [
    { side: 'leader', broker: leader, rate },
    { side: 'follower', broker: follower, rate: follower === 9 ? rate / 10 : rate },
  ] as const;
  return { quotas, missingBytes: missingMb * mb, fetchBytes: Math.min(missingMb, 1) * mb, creditBytes: 0 };
}

test.each([
  ['two followers share their leader', [transfer(1, 2), transfer(1, 3)], 0, [500_000, 500_000]],
  ['two leaders share their follower', [transfer(1, 3), transfer(2, 3)], 0, [500_000, 500_000]],
  ['a broker sends and receives at once', [transfer(1, 2), transfer(2, 1)], 0, [mb, mb]],
  ['a follower gets what a slower one leaves', [transfer(1, 2), transfer(1, 9)], 0, [900_000, 100_000]],
  ['followers in the ISR use a part', [transfer(1, 2)], 300_000, [700_000]],
  ['followers in the ISR use all', [transfer(1, 2)], 2 * mb, [0]],
  ['a low rate allows one fetch in 11 s', [transfer(1, 2, 100, 100)], 0, [90_909]],
])('%s', (_, transfers, inSyncRate, expected) => {
  const rates = sharedRates(transfers, new Map([['leader 1', inSyncRate]]));
  expect(transfers.map((each) => Math.round(rates.get(each)!))).toEqual(expected);
});

test.each([
  ['the bytes before the last fetch, divided by the rate', [transfer(1, 2, 40)], 39_000],
  ['the rest gets the share of a transfer that has ended', [transfer(1, 2, 5), transfer(1, 3, 55)], 58_000],
  ['three fetches under a tiny rate need two windows', [transfer(1, 2, 3, 0)], 22_000],
])('the duration: %s', (_, transfers, expectedMs) => {
  expect(progressWithin(transfers, Infinity).durationMs).toBeCloseTo(expectedMs);
});

test.each([
  ['the first fetch is free', transfer(1, 2, 40, 1000), true, mb],
  ['so is the first second', transfer(1, 2, 40, 5 * mb), true, 5 * mb],
  ['no second fetch follows at once', { ...transfer(1, 2), creditBytes: -mb }, false, 0],
  ['a copy is one fetch ahead', { ...transfer(1, 2), creditBytes: 3 * mb }, false, 4 * mb],
  ['but does not end early', { ...transfer(1, 2, 3.5), creditBytes: 2.5 * mb }, false, 3 * mb],
])('%s', (_, given, isStart, expected) => {
  expect(allowedBytes(given, isStart)).toBe(expected);
});

test.each([
  ['one fetch', 1, 0, 1000],
  ['longer in an old move', 1, 600_000, 30_000],
  ['longer for many replicas', 1000, 0, 12_375],
  ['never beyond the end', 1, 6_000_000, 99_000],
])('the pause is %s', (_, replicaCount, ageMs, expectedMs) => {
  expect(pauseBetweenFetchesMs([transfer(1, 2)], replicaCount, ageMs)).toBe(expectedMs);
});
