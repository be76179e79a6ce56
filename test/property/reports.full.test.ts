import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { isLong } from '../long';
import { fixedPlays, play } from './sentences/fixedPlays';
import { Court, type Scene } from './sentences/judge';
import { outputs } from './sentences/outputs';
import { type Play, scenesOf } from './sentences/play';
import { randomPlays } from './sentences/randomPlays';

// Otherwise a play with a live clock would depend on the speed of the computer.
beforeEach(() => void vi.spyOn(Date, 'now').mockReturnValue(Date.UTC(2026, 5, 1)));
afterEach(() => void vi.restoreAllMocks());

async function scenesIn(played: Play): Promise<Scene[]> {
  const scenes: Scene[] = [];
  for await (const scene of scenesOf(played)) scenes.push(scene);
  return scenes;
}

const reportFaults = (scene: Scene) => outputs.report.faultsOf(new Court(outputs.report), scene);
const withRows = (scene: Scene, ...rows: string[]): Scene => ({ ...scene, rows });

async function expectTrueSentences(played: Play, courts: readonly Court[]): Promise<void> {
  for await (const scene of scenesOf(played))
    for (const court of courts) {
      const story = [played.profile, ...scene.typed.map(({ command }) => command), ...scene.rows].join('\n');
      expect(await court.output.faultsOf(court, scene), story).toEqual([]);
    }
}

const newCourts = () => Object.values(outputs).map((output) => new Court(output));

describe('the judges find known faults of the report', () => {
  test('a wrong number, an unknown sentence, and a loss that is not told', async () => {
    const [stop, , , start] = await scenesIn(
      play('broker stop 3; produce a x; broker stop 1 2; broker start 3', {
        profile: '2.8-zk',
        config: 'unclean.leader.election.enable=true',
      }),
    );
    expect([await reportFaults(stop!), await reportFaults(start!)]).toEqual([[], []]);
    expect(await reportFaults(withRows(stop!, 'a-0: 1 of 3 replicas is in sync.', 'All is well.'))).toEqual([
      'false: 1 of 3 replicas is in sync.',
      'no judge: All is well.',
    ]);
    expect(await reportFaults(withRows(start!, ...start!.rows.slice(1)))).toEqual([
      'missing: the loss, as the first line',
    ]);
  });

  test('a stopped broker that leads, and offline partitions that count as under-replicated', async () => {
    const scenes = await scenesIn(play('broker stop 1 2 3; undo; broker stop 1', { profile: '2.8-zk', partitions: 7 }));
    const [allStopped, , oneStopped] = scenes;
    const leads = withRows(allStopped!, ...allStopped!.rows, 'b-0: broker 3 leads now.');
    expect(await reportFaults(leads)).toEqual(['false: broker 3 leads now.']);
    const tooMany = oneStopped!.rows.map((row) => row.replace('7 of 8', '8 of 8'));
    expect(await reportFaults(withRows(oneStopped!, ...tooMany))).toEqual([
      'false: Under-replicated: 8 of 8 partitions.',
    ]);
  });

  test('a warning before a harmless wait, none before a harmful one, and a wait that is too long', async () => {
    const steps = 'fault slow-follower 3; produce b x --acks 1; broker kill 2';
    const [, harmless, harmful] = await scenesIn(play(steps, { profile: '2.8-zk' }));
    const warning = 'Careful, waiting loses 1 acknowledged record of b-0. First see: kafka-lab explain b-0';
    expect(await reportFaults(withRows(harmless!, ...harmless!.rows, warning))).toContain(`false: ${warning}`);
    const unwarned = harmful!.rows.filter((row) => !/Careful|First see/.test(row));
    expect(await reportFaults(withRows(harmful!, ...unwarned))).toEqual(['missing: that the wait loses records']);
    expect(await reportFaults(withRows(harmful!, ...harmful!.rows.map((row) => row.replace('18s', '20s'))))).toEqual([
      'false: Let that time pass: kafka-lab clock advance 20s',
    ]);
  });

  test('a count of partitions without a leader that lacks one that has just lost it', async () => {
    const steps = 'broker stop 2; broker stop 3; broker start 2; fault power-off 1 2; broker restart 2';
    const scene = (await scenesIn(play(steps, { profile: '4.4-kraft', partitions: 2 }))).at(-1)!;
    expect(scene.rows.join('\n')).toMatch(/^a-1 has no leader.*\nWithout a leader: 3 partitions, such as b-0/m);
    expect(await reportFaults(scene)).toEqual([]);
    const tooFew = scene.rows.map((row) => row.replace('3 partitions, such as ', ''));
    expect(await reportFaults(withRows(scene, ...tooFew))).toEqual(['false: Without a leader: b-0.']);
  });

  test('"Nothing has changed" after the clock has gone back', async () => {
    const [, undo] = await scenesIn(play('clock advance 10s; undo'));
    expect(undo!.rows).toEqual(['The clock went back by 10.0 s. Nothing else has changed.']);
    expect(await reportFaults(withRows(undo!, 'Nothing has changed.'))).toEqual(['false: Nothing has changed.']);
  });
});

test('the fixed plays produce each kind of sentence, and each is true', { timeout: 900_000 }, async () => {
  const courts = newCourts();
  for (const each of Object.values(fixedPlays)) await expectTrueSentences(each, courts);
  const unproduced = courts.flatMap(({ output, decided }) =>
    Object.keys(output.judges).filter((kind) => !decided.has(kind)),
  );
  expect(unproduced, 'Add a play to fixedPlays.ts, or delete the sentence').toEqual([]);
});

test('each sentence after a random command is true', { timeout: 7_200_000 }, async () => {
  const courts = newCourts();
  await fc.assert(
    fc.asyncProperty(randomPlays, (each) => expectTrueSentences(each, courts)),
    { numRuns: isLong ? 600 : 30, endOnFailure: true },
  );
});
