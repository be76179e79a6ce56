import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  detourLength,
  placeAfter,
  storyCommands,
  storyInit,
  storySetUp,
  storySteps,
} from '../../../src/site/lesson/story';
import { storyPlaceOf } from '../../../src/site/lesson/storyPlace';
import { builtPackage } from '../../builtPackage.mjs';
import { terminalFolder } from '../../features/advice/explain/terminalFolder';

const { createCluster } = builtPackage();

/** Plays the story's first steps. */
async function play(stepCount: number, acks = 'all') {
  const cluster = await createCluster({ seed: Number(/--seed (\d+)/.exec(storyInit)![1]), throwOnFailure: false });
  onTestFinished(cluster.close);
  const failed: string[] = [];
  const count = storySetUp.length + storySteps.slice(0, stepCount).flatMap(({ commands }) => commands).length;
  for (const command of storyCommands.slice(0, count)) {
    if ((await cluster.run(command.replace('--acks all', `--acks ${acks}`))).exitCode !== 0) failed.push(command);
  }
  const ledger: string = (await cluster.run('kafka-lab ledger orders')).stdout;
  return { cluster, failed, ledger };
}

test.each([
  [0, ['orders-0 leader 1', 'orders-0 isr 1,2,3'], /none of these lost/],
  [1, ['orders-0 leader 1'], /acks=1: the leader got it\n.* paid +on 1 /],
  [2, ['orders-0 leader 2'], / paid +on 1 +lost /],
  [3, ['orders-0 isr 1,2,3', 'happened truncation of orders-0'], / paid +on none +lost /],
  [4, ['orders-0 leader 1', 'orders-0 isr 1,2,3'], /2 records written.*none of these lost/],
  [5, ['orders-0 leader 2'], /no answer\n.* paid +on 1 +gone\n.* the ISR got it\n.* paid +on 2,3 +committed$/m],
  [6, ['orders-0 isr 1,2,3', 'records orders lost none'], / paid +on none +gone\n.*\n.* paid +on 1,2,3 +committed$/m],
])('after %i steps, the cluster is as the text says', async (stepCount, checks, fate) => {
  const { cluster, failed, ledger } = await play(stepCount);
  expect(await cluster.run(['kafka-lab', 'assert', ...checks])).toMatchObject({ exitCode: 0 });
  expect(ledger).toMatch(fate);
  expect(failed).toEqual([]);
});

test('the second accident also loses its record with acks=1', async () => {
  const { cluster } = await play(5, '1');
  await cluster.run('kafka-lab clock advance 20s');
  expect((await cluster.run('kafka-lab ledger orders')).stdout).toMatch(/ paid +on 1 +lost /);
});

test('only a story that has begun and not ended has a way back', () => {
  const after = (count: number) =>
    detourLength([['one'], []].map((rest) => [...storyCommands.slice(0, count), ...rest]));
  expect([1, 2, 5, storyCommands.length].map(after)).toEqual([0, 2, 2, 0]);
});

test('the place in the story follows the commands that have changed the cluster', () => {
  const after = (count: number) => storyCommands.slice(0, storySetUp.length + count);
  expect(placeAfter(after(0))).toEqual({ step: 0, commandsDone: 0 });
  expect(placeAfter(after(3))).toEqual({ step: 1, commandsDone: 1 });
  expect(placeAfter(storyCommands)).toEqual({ step: storySteps.length, commandsDone: 0 });
  for (const commands of [after(-1), [...after(2), 'kafka-lab broker stop 2'], [...storyCommands, 'kafka-lab settle']])
    expect(placeAfter(commands)).toBeUndefined();
});

/** Runs commands, and returns the place that the guide reads after each one. */
async function placesAfter(commands: readonly string[]) {
  const { succeed, folder } = terminalFolder();
  const places: ReturnType<typeof storyPlaceOf>[] = [];
  for (const command of commands) {
    await succeed(command, { isTerminal: false, sleep: async () => undefined });
    places.push(storyPlaceOf(join(folder, '.kafka-lab', 'cluster.db')));
  }
  return places;
}

test('the facts of each text hold on the cluster of the story', async () => {
  const places = await placesAfter([storyInit, ...storyCommands]);
  const expected = places.map((_, count) => placeAfter(storyCommands.slice(0, count)));
  expect(places.map((place) => place?.story)).toEqual(expected);
});

test.each([
  ['a live clock', 'kafka-lab init --seed 7 --clock live', 2],
  ['a longer session of the dead leader', `${storyInit} --broker-config broker.session.timeout.ms=60000`, 6],
])('the same commands with %s are not the story', async (_, init, count) => {
  const places = await placesAfter([init, ...storyCommands.slice(0, count)]);
  expect(places.at(-1)?.story).toBeUndefined();
});
