import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { replayedReleaseMeta } from '../../src/base/oldEffects';
import { isLong } from '../long';
import { Console } from './console';
import { runFaultSteps } from './faultSteps';

// Unlike in `fates`, all brokers can be down at once. With ZooKeeper, a leader then returns without an election.

const servers = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';
const shell = new Console();
afterAll(() => shell.remove());

const brokers = fc.uniqueArray(fc.integer({ min: 1, max: 3 }), { minLength: 1 }).map((ids) => ids.join(' '));
const action = fc.constantFrom('broker stop', 'broker kill', 'broker start', 'fault power-off', 'fault lose-disk');
const step = fc.oneof(
  { weight: 3, arbitrary: fc.tuple(action, brokers).map((words) => words.join(' ')) },
  fc.constantFrom('produce', 'clock advance 30s'),
);

/** Runs the steps and starts all brokers. Returns how many acknowledged records a consumer does not get. */
async function countLostBy(profile: string, steps: readonly string[]): Promise<number> {
  await shell.ok(
    `kafka-lab init --force --seed 7 --profile ${profile}`,
    `kafka-topics ${servers} --create --topic t --replica-assignment 1:2:3`,
  );
  const recovery = [1, 2, 3].flatMap((id) => ['clock advance 30s', `broker start ${id}`]);
  const acknowledged = await runFaultSteps(shell, '1', ['produce', ...steps, ...recovery, 'clock advance 1m']);
  const { out } = await shell.run(
    `kafka-console-consumer ${servers} --topic t --partition 0 --offset earliest --timeout-ms 1000`,
  );
  return acknowledged.filter((value) => !out.split('\n').includes(value)).length;
}

const ledger = async () => JSON.parse(await shell.ok('kafka-lab ledger --summary --format json')).data;

async function countLostAfterDeletion(): Promise<number> {
  await shell.ok(`kafka-topics ${servers} --delete --topic t`);
  const { topics, deletedTopics = [] } = await ledger();
  expect(topics).toEqual([]);
  return deletedTopics[0]?.lost ?? 0;
}

const leaderReturnsEmpty = [
  'broker kill 1 2 3',
  'clock advance 30s',
  'broker start 1',
  'broker stop 1',
  'fault lose-disk 1',
];

test.each(['2.8-zk', '3.9-zk', '4.3-kraft'])(
  'in %s, the deletion of a topic neither hides a loss nor adds one',
  async (profile) => {
    await fc.assert(
      fc.asyncProperty(fc.array(step, { maxLength: 20, size: 'max' }), async (steps) => {
        const lost = await countLostBy(profile, steps);
        expect([(await ledger()).topics[0].lost, await countLostAfterDeletion()]).toEqual([lost, lost]);
      }),
      { numRuns: isLong ? 300 : 4, examples: [[leaderReturnsEmpty]] },
    );
  },
  600_000,
);

test('a hand-in of 1.6.0 keeps its point, because that release overlooked a loss without an election', async () => {
  expect(await countLostBy('3.9-zk', leaderReturnsEmpty)).toBe(1);
  shell.withSession((session) => session.store.setMeta(replayedReleaseMeta, '1.6.0'));
  expect(await countLostAfterDeletion()).toBe(0);
});
