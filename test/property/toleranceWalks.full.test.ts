import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { hasTimer } from '../../src/features/advice/tolerance/script/timeline';
import { cellFor, createOrders } from '../features/advice/tolerance/numbers';
import { isLong } from '../long';
import { Console } from './console';
import { findAccident, findUncoveredState, reachedBySearch } from './toleranceCoverage';

let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => console.remove());

const timeoutMs = isLong ? 3_600_000 : undefined;
const minIsr2 = ['min.insync.replicas=2'];

describe('the walks expose a search that lacks a step', () => {
  test('a start between the ends of two sessions', async () => {
    await createOrders(console, { init: '--profile 3.9-zk', replicas: '2:3:1', configs: minIsr2 });
    const plan = { kind: 'power', acks: 'all', maxFailures: 2, stepCount: 5000, seed: 1 };
    const reached = reachedBySearch(
      console,
      'all',
      2,
      (step, before) => step.kind !== 'cut' && !(step.kind === 'start' && hasTimer(before)),
    );
    const start = console.save();
    expect((await findUncoveredState(console, plan, reached)).objection).toContain('broker start');
    console.restore(start);
    expect((await findAccident(console, plan, 'lose')).objection).toMatch(/power-off 2.*power-off 1.*start 2/s);
  });

  test('a follower that is left alone before it has learned the high watermark', async () => {
    await createOrders(console, { init: '--profile 4.3-kraft', replicas: '1:2:3', configs: minIsr2 });
    const { failureCount } = cellFor(console, 'crash', 'read', 'all');
    const plan = { kind: 'crash', acks: 'all', maxFailures: 2, stepCount: 2000, seed: 1 };
    expect((await findAccident(console, plan, 'read')).objection).toMatch(/stepwise.*broker kill/s);
    expect(failureCount).toBe(2);
  });

  test(
    'a combined leader that loses its followers, but not the controller',
    async () => {
      await createOrders(console, { init: '--profile 3.9-kraft --combined', replicas: '2:3:1', configs: minIsr2 });
      const plan = { kind: 'any', acks: 'all', maxFailures: 1, stepCount: 5000, seed: 1 };
      const reached = reachedBySearch(console, 'all', 1, (step) => step.kind !== 'shrink');
      const start = console.save();
      expect((await findUncoveredState(console, plan, reached)).objection).toContain('fault cut');
      if (!isLong) return;
      console.restore(start);
      expect((await findAccident(console, { ...plan, maxFailures: 2, stepCount: 5000 }, 'lose')).objection).toContain(
        '--outgoing',
      );
    },
    timeoutMs,
  );
});
