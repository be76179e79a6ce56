import { createRequire } from 'node:module';
import { expect, onTestFinished, test } from 'vitest';
import { placeAfter, storyCommands, storyInit, storySetUp, storySteps } from '../../../src/site/lesson/story';

const { createCluster } = createRequire(import.meta.url)('kafka-lab');

/** Plays the story's first steps. `change` may replace a command. */
async function play(stepCount: number, change = (command: string) => command) {
  const cluster = await createCluster({ seed: Number(storyInit.split(' ').at(-1)) });
  onTestFinished(cluster.close);
  const failed: string[] = [];
  for (const command of [...storySetUp, ...storySteps.slice(0, stepCount).flatMap(({ commands }) => commands)]) {
    if ((await cluster.run(change(command))).exitCode !== 0) failed.push(command);
  }
  const ledger: string = (await cluster.run('kafka-lab ledger orders')).stdout;
  return { cluster, failed, ledger };
}

test.each([
  [0, ['orders-0 leader 1', 'orders-0 isr 1,2,3'], /none of these lost/],
  [1, ['orders-0 leader 1'], /^paid .* acks=1: the leader got it +on 1 /m],
  [2, ['orders-0 leader 2'], /^paid .* on 1 +lost$/m],
  [3, ['orders-0 isr 1,2,3', 'happened truncation of orders-0'], /^paid .* on none +lost$/m],
  [4, ['orders-0 leader 2', 'topic orders config min.insync.replicas 2'], /1 lost/],
  [5, ['orders-0 isr 2'], /^gift .* no answer +on 2 /m],
  [6, ['orders-0 leader 3', 'orders-0 log-end of 3 2', 'records orders lost 1'], /^gift .* no answer .* gone$/m],
  [7, ['orders-0 isr 1,2,3', 'records orders lost 1'], /^gift .* on 1,2,3 +committed$/m],
])('after %i steps, the cluster is as the text says', async (stepCount, checks, fate) => {
  const { cluster, failed, ledger } = await play(stepCount);
  expect(await cluster.run(['kafka-lab', 'assert', ...checks])).toMatchObject({ exitCode: 0 });
  expect(ledger).toMatch(fate);
  expect(failed).toEqual(stepCount < 5 ? [] : ['kafka-lab produce orders gift --acks all']);
});

test.each([
  ['min.insync.replicas=2', 'min.insync.replicas=1'],
  ['--acks all', '--acks 1'],
])('without %s, the second accident does not end with an error', async (setting, weaker) => {
  const { failed, ledger } = await play(5, (command) => command.replace(setting, weaker));
  expect(failed).toEqual([]);
  expect(ledger).toMatch(/^gift .* got it +on 2 /m);
});

test('the place in the story follows the commands that have changed the cluster', () => {
  const after = (count: number) => storyCommands.slice(0, storySetUp.length + count);
  expect(placeAfter(after(0))).toEqual({ step: 0, commandsDone: 0 });
  expect(placeAfter(after(3))).toEqual({ step: 1, commandsDone: 1 });
  expect(placeAfter(storyCommands)).toEqual({ step: storySteps.length, commandsDone: 0 });
  for (const commands of [after(-1), [...after(2), 'kafka-lab broker stop 2'], [...storyCommands, 'kafka-lab settle']])
    expect(placeAfter(commands)).toBeUndefined();
});
