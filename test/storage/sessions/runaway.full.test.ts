import { existsSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { ClusterView, DueEvent } from '../../../src/sim/model/turn';
import { Console } from '../../property/console';

/**
 * Simulates a bug of kafka-lab: a timer (due event) that is due again at once, for ever. Each run switches a fault on
 * or off, so that it changes the cluster. The fault and the timer's two rules are arbitrary. The timer starts 30 s
 * after broker 1 becomes a slow follower, or as soon as broker 2 becomes one.
 */
vi.mock('../../../src/sim/timers/dueEvents', async (importOriginal) => {
  const original = await importOriginal<typeof import('../../../src/sim/timers/dueEvents')>();
  const endlessTimer = (view: ClusterView): DueEvent[] => {
    const sinceMs = view.faultSinceMs('slow-follower', '1');
    const startMs = sinceMs === undefined ? view.faultSinceMs('slow-follower', '2') : sinceMs + 30_000;
    if (startMs === undefined) return [];
    const isFaultOn = view.faultSinceMs('lose-ack', 'a-0') !== undefined;
    return [
      {
        atMs: Math.max(startMs, view.nowMs),
        cause: { kind: 'due', rule: isFaultOn ? 'members-missing' : 'assignments-missing', group: 'g' },
        run: (turn) =>
          turn.emit({ type: 'FaultRecord', kind: 'lose-ack', target: 'a-0', sinceMs: isFaultOn ? null : turn.nowMs }),
      },
    ];
  };
  return { ...original, dueEvents: (view: ClusterView) => [...endlessTimer(view), ...original.dueEvents(view)] };
});

let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => {
  console.remove();
});

const list = 'kafka-topics --bootstrap-server localhost:9092 --list';
const clusterTimeMs = async () =>
  JSON.parse((await console.run('kafka-lab clock show --format json')).out).data.nowMs as number;

describe('a bug of kafka-lab that repeats an event for ever', () => {
  test('is reported by the command that moves the clock, which changes nothing', async () => {
    await console.run('kafka-lab init --seed 7');
    await console.run('kafka-lab fault slow-follower 1');
    const before = await clusterTimeMs();
    for (const command of ['kafka-lab clock advance 5m', 'kafka-lab settle']) {
      const answer = await console.run(command);
      expect(answer.err).toMatch(/^kafka-lab: this is a bug in kafka-lab itself, .*2026-01-01T00:00:30.000Z/);
      expect(answer.err).toContain(
        '"the leader of group g did not send its assignment in time", "members of group g did not join in time"',
      );
      expect(answer.exitCode).toBe(1);
      expect(await clusterTimeMs()).toBe(before);
    }
    expect(await console.run('kafka-lab clock advance 20s')).toMatchObject({ exitCode: 0, err: '' });
    expect(await console.run('kafka-lab fault clear')).toMatchObject({ exitCode: 0, err: '' });
    expect(await console.run('kafka-lab clock advance 5m')).toMatchObject({ exitCode: 0, err: '' });
    expect(await clusterTimeMs()).toBe(before + 320_000);
  });

  test('stops a live clock just before the event, and all other commands work', async () => {
    await console.run('kafka-lab init --seed 7 --clock live');
    await console.run('kafka-lab fault slow-follower 1');
    const before = await clusterTimeMs();
    for (const command of [list, 'kafka-lab status', 'kafka-lab broker kill 2', 'kafka-lab verify']) {
      console.wallMs += 3_600_000;
      const answer = await console.run(command);
      expect(answer.exitCode, command).toBe(0);
      expect(answer.err.trimEnd().split('\n'), command).toHaveLength(1);
      expect(answer.err).toContain('time stands still, a bug in kafka-lab itself');
      expect(answer.err).toContain(new Date(before + 30_000).toISOString());
      expect(await clusterTimeMs()).toBe(before + 29_999);
    }
    expect((await console.run('kafka-lab clock advance 1s')).exitCode).toBe(1);
    expect((await console.run('kafka-lab fault clear')).exitCode).toBe(0);
    expect(await console.run('kafka-lab status')).toMatchObject({ exitCode: 0, err: '' });
    console.wallMs += 60_000;
    expect(await clusterTimeMs()).toBe(before + 89_999);
    expect((await console.run('kafka-lab verify')).exitCode).toBe(0);
  });

  test('does not block commands if the event is due at the current time', async () => {
    await console.run('kafka-lab init --seed 7');
    await console.run('kafka-lab fault slow-follower 2');
    const at = await clusterTimeMs();
    const warning = { exitCode: 0, err: expect.stringContaining('time stands still') };
    for (const command of ['kafka-lab clock live', 'kafka-lab broker kill 3', list]) {
      expect(await console.run(command)).toMatchObject(warning);
      console.wallMs += 1000;
    }
    expect(await clusterTimeMs()).toBe(at);
    expect(await console.run('kafka-lab fault clear')).toMatchObject(warning);
    expect(await console.run(list)).toMatchObject({ exitCode: 0, err: '' });
    expect((await console.run('kafka-lab destroy --yes')).exitCode).toBe(0);
    expect(existsSync(console.file)).toBe(false);
  });
});
