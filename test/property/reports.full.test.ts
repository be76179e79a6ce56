import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { isLong } from '../long';
import { seed } from '../seed';
import { fixedPlays } from './sentences/fixedPlays';
import { Court, type Output, type Scene } from './sentences/judge';
import { outputs } from './sentences/outputs';
import { type Play, scenesOf } from './sentences/play';
import { randomPlays } from './sentences/randomPlays';
import { play } from './sentences/steps';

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
      const story = [JSON.stringify(played), ...scene.typed.map(({ command }) => command), ...scene.rows].join('\n');
      expect(await court.output.faultsOf(court, scene), story).toEqual([]);
    }
}

const faultsIn = (output: Output, scene: Scene, text: string, subject?: string) =>
  new Court(output).faultsOf([{ text, subject }], scene);
const lastSceneIn = async (played: Play) => (await scenesIn(played)).at(-1)!;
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

describe('the judges find known faults of status and the ledger', () => {
  test.each([
    ['kafka-configs --alter --topic b --add-config max.message.bytes=10', /^b-0 refuses every record as too large\.$/m],
    ['fault fill-disk 2', /^Fault: full-disk 2/m],
  ])('"healthy" after %s', async (step, problem) => {
    const scene = await lastSceneIn(play(step));
    const shown = await scene.now.shown('kafka-lab status');
    expect([shown.includes('healthy'), shown]).toEqual([false, expect.stringMatching(problem)]);
    expect(await faultsIn(outputs.status, scene, 'All 2 partitions are healthy.')).toEqual([
      'false: All 2 partitions are healthy',
    ]);
  });

  test('two leaders of a partition that has none, and a leader that is gone but takes writes', async () => {
    const [, , , stale, , , cutOff] = await scenesIn(fixedPlays['a leader is stale']!);
    expect(await stale!.now.shown('kafka-lab status')).toContain('Broker 2 still acts as the leader of c-0, although');
    const twoLeaders = 'Two leaders: broker 2 still leads c-0, because it does not know about the election';
    expect(await faultsIn(outputs.status, stale!, twoLeaders)).toEqual([`false: ${twoLeaders}`]);
    const allOffline = 'a-0 and a-1 have no leader, so their producers and consumers wait.';
    expect(await faultsIn(outputs.status, cutOff!, allOffline)).toEqual([`false: ${allOffline}`]);
  });

  test('a loss that the ledger denies, and a follower that is said to have kept up', async () => {
    const scene = await lastSceneIn(
      play('fault slow-follower 3; produce b x --acks 1; broker kill 2; clock advance 1m'),
    );
    const lines = [
      'b: 1 record written, 1 acknowledged, none of these lost',
      'acks=1 lost nothing: the ISR had kept up when broker 2 died. To see a loss, run this before you write: ' +
        'kafka-lab replication stepwise',
    ];
    for (const line of lines) expect(await faultsIn(outputs.ledger, scene, line)).toEqual([`false: ${line}`]);
  });

  test('failures of clients in a healthy cluster', async () => {
    const scene = await lastSceneIn(play('produce b x'));
    const lines = [
      'Consumer groups cannot read.',
      'Transactions cannot start.',
      'Groups whose commits fail or wait: g.',
      'b-0 delays writes with acks=all, and consumers get nothing new.',
    ];
    for (const line of lines) expect(await faultsIn(outputs.status, scene, line)).toEqual([`false: ${line.trim()}`]);
  });
});

describe('the judges find known faults of explain', () => {
  test.each([
    {
      steps: 'fault delay 2 clients 1m; explain',
      wrong: 'All 2 partitions are healthy',
      right: /b-0 does not answer.*The link between broker 2 and the clients is slow/s,
    },
    {
      steps:
        'broker stop 3; kafka-topics --delete --topic b; broker start 3; clock advance 1m; produce b x; explain b-0',
      wrong: 'Before that, a topic with this name was deleted because broker 3 started.',
      right: /was deleted by kafka-topics \S+ \S+ --delete --topic b\./,
    },
    {
      steps: 'broker restart 2; broker stop 1; explain',
      wrong: 'The preferred leader runs, but does not lead 2 partitions, such as b-0.',
      right: 'The preferred leader runs, but does not lead b-0.',
    },
    {
      steps: 'fault slow-follower 3; produce b x --acks 1; clock advance 1m; explain b-0',
      wrong: 'Consumers cannot read 2 records of b-0 that the whole ISR has: the high watermark stands at offset 0.',
      right: 'Consumers cannot read 1 record of b-0',
    },
    {
      steps: 'fault cut 1 2; broker stop 3; explain',
      wrong: 'b-0 does not answer, so its producers and consumers wait.',
      right: 'Broker 2 leads b-0, but has missed its new leader epoch.',
    },
    {
      steps: 'broker kill 3; explain b-0 --all',
      wrong: 'They fail when the ISR has fewer than 1 broker, because min.insync.replicas is 1.',
      right: 'They succeed when each such follower',
    },
    {
      steps: 'produce b x; broker kill 3; explain b-0',
      wrong: 'If you only wait, you lose 1 record after an acknowledgement (b-0).',
      right: 'The leader waits for broker 3 in its ISR.',
    },
  ])('$wrong', async ({ steps, wrong, right }) => {
    const scene = await lastSceneIn(play(steps, { profile: '2.8-zk' }));
    expect(scene.now.result.out).toMatch(right);
    expect(await faultsIn(outputs.explain, scene, wrong, 'b-0')).toEqual([`false: ${wrong}`]);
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

// Each play is a test, so that one long run shows all its findings.
test.each(fc.sample(randomPlays, { numRuns: isLong ? 600 : 4, seed }))(
  `each sentence is true in random play %# of seed ${seed}`,
  (played) => expectTrueSentences(played, newCourts()),
);
