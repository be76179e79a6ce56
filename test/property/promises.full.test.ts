import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { isLong, printFigure } from '../long';
import { testedProfiles } from '../testedProfiles';
import { ForgottenPartitions } from './promisesCoordinators';
import { walks } from './promisesSteps';
import { PromisedWorld } from './promisesWorld';

// A walk is a random list of steps: actions of clients, faults and elections. PromisedWorld runs the steps on a
// cluster. Its `heal` ends all faults. Its `check` returns the broken promises, such as a lost acknowledged record.

const [numRuns, maxSteps] = isLong ? [400, 40] : [12, 25];

function brokenPromises(profile, steps): readonly string[] {
  const world = new PromisedWorld(profile);
  try {
    world.begin();
    for (const step of steps) world.take(step);
    world.heal();
    return world.check();
  } finally {
    world.remove();
  }
}

test.each(testedProfiles)(
  '%s: acknowledged and committed data stays correct after random failures',
  (profile) => {
    fc.assert(
      fc.property(walks(maxSteps), (steps) => void expect(brokenPromises(profile, steps)).toEqual([])),
      { numRuns },
    );
    printFigure(`${profile}: ${numRuns} walks of clients, faults and elections: every promise was kept`);
  },
  1_200_000,
);

test('a transaction may hang if two coordinators fail before the record of its partition is committed', () => {
  const steps = [
    { kind: 'stepwise', isOn: true },
    { kind: 'transaction', id: 'x', partitions: [1, 0], commitsOffset: false, pauseMs: 0, end: 'commit' },
    { kind: 'write', partition: 0, acks: -1 },
    { kind: 'catchUp', ms: 45_000 },
    { kind: 'slow', ids: [2] },
    { kind: 'advance', ms: 35_000 },
    { kind: 'failover', id: 3, fetches: 0 },
    { kind: 'node', does: 'stop', id: 1 },
    { kind: 'write', partition: 0, acks: -1 },
  ];
  expect(brokenPromises('4.1-kraft', steps)).toEqual([]);
  const withoutException = vi.spyOn(ForgottenPartitions.prototype, 'namesIn').mockReturnValue(new Set());
  onTestFinished(() => withoutException.mockRestore());
  expect(brokenPromises('4.1-kraft', steps).join()).toContain('partition 0: read_committed never shows');
});
