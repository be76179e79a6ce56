import { expect, onTestFinished, test } from 'vitest';
import { replayedReleaseMeta } from '../../../src/base/oldEffects';
import { Console } from '../../property/console';

const servers = '--bootstrap-server localhost:9092,localhost:9093';
const load = (perSecond: number, acks: string) =>
  `kafka-producer-perf-test ${servers} --topic pay --num-records ${perSecond} --record-size 100 ` +
  `--throughput ${perSecond} --command-property acks=${acks}`;

async function cluster(assignment = '1:2:3'): Promise<Console> {
  const lab = new Console();
  onTestFinished(() => lab.remove());
  await lab.ok(
    'kafka-lab init --seed 7',
    `kafka-topics ${servers} --create --topic pay --replica-assignment ${assignment}`,
  );
  return lab;
}

async function lostCount(lab: Console): Promise<number> {
  await lab.ok('kafka-lab settle', 'kafka-lab verify');
  return Number(/([\d,]+) lost/.exec(await lab.outputOf('kafka-lab ledger pay --summary'))?.[1]?.replace(',', '') ?? 0);
}

test.each(['kill', 'stop'])('a %s of the leader at 10,000 records a second loses its last batch', async (end) => {
  for (const assignment of ['1:2:3', '1:2:3,1:3:2,1:2:3,2:3:1']) {
    const lab = await cluster(assignment);
    await lab.ok(`kafka-lab broker ${end} 1 --after 550ms`, load(10_000, '1'));
    const lost = await lostCount(lab);
    expect(lost).toBeGreaterThan(0);
    expect(lost).toBeLessThan(150);
  }
});

test.each([
  [100, '1'],
  [10_000, 'all'],
])('%i records a second with acks=%s lose nothing', async (perSecond, acks) => {
  const lab = await cluster();
  await lab.ok('kafka-lab broker kill 1 --after 550ms', load(perSecond, acks));
  expect(await lostCount(lab)).toBe(0);
});

test('when the producer has ended, the followers have everything', async () => {
  const lab = await cluster();
  // Only a pending action makes the load keep an even rate.
  await lab.ok('kafka-lab broker stop 3 --after 1m', load(10_000, '1'), 'kafka-lab broker kill 1');
  expect(await lostCount(lab)).toBe(0);
});

test('in the replay of an earlier release, the followers keep up', async () => {
  const lab = await cluster();
  lab.withSession(({ store }) => store.setMeta(replayedReleaseMeta, '1.13.0'));
  await lab.ok('kafka-lab broker kill 1 --after 550ms', load(10_000, '1'));
  expect(await lostCount(lab)).toBe(0);
});
