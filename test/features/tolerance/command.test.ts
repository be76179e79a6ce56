import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { english } from '../../../src/base/text/phrase';
import { cellOf, Searches } from '../../../src/features/tolerance/answer';
import { Proofs } from '../../../src/features/tolerance/proofs';
import { breachOf } from '../../../src/features/tolerance/requirement';
import { innerCommandState, runWithState } from '../../../src/host/process/commandState';
import { Console } from '../../property/console';
import { createOrders, groupsOf, server } from './numbers';
import { shapeOf } from './smallClusterPlayer';

// One replica keeps these searches short.

let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => console.remove());

const single = 'kafka-lab tolerance --replication-factor 1';
const commentsOf = (script: string) => script.split('\n').filter((line) => line.startsWith('# '));

test('the options describe the temporary cluster', async () => {
  const text = await console.ok(`${single} --brokers 1 --controllers 5 --broker-config broker.rack=a`);
  expect(text).toMatch(/^rack .*Elections stop if 3 of their 5 fail/ms);
  expect(text).not.toContain('does not use');
  expect(await console.ok(`${single} --combined --brokers 1 --script stop`)).toContain('--brokers 1 --combined');
});

test('it names the settings that change no number, and tells a loss before a stop', async () => {
  const text = await console.ok(`${single} --brokers 1 --config retention.ms=5 --config flush.messages=1 --kind disk`);
  expect(text).toMatch(/does not use: retention.ms$.*Shortest accident \(disk\).*No replica has/ms);
  expect(await console.ok(`${single} --brokers 1 --kind crash`)).toMatch(/\(crash\).*has no working leader/);
});

test('the advice is for the weakest partition', async () => {
  await createOrders(console, { replicas: '1:2', configs: ['flush.messages=1'] });
  await console.ok(`kafka-topics ${server} --create --topic single --replica-assignment 3`);
  expect(await console.ok('kafka-lab tolerance')).toMatch(/Helps most: 3 replicas .* rise from 1 to 2/);
});

test('the advice names its partitions if the accident is about others', async () => {
  await createOrders(console, { replicas: '1:2:3', configs: ['min.insync.replicas=3'] });
  await console.ok(`kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3`);
  expect(await console.ok('kafka-lab tolerance')).toMatch(
    /meant below: pay-0.*min.insync.replicas=2 \(for orders-0\)/s,
  );
});

test('--require makes only the search of its kind longer', async () => {
  await createOrders(console, { replicas: '1' });
  const { out } = await console.expectExit(1, 'kafka-lab tolerance orders --require 4 --format json');
  const { crash, disk } = JSON.parse(out).data.kinds;
  expect([crash.searchedUpTo, disk.searchedUpTo]).toEqual([4, 3]);
});

test("a script is for the chosen goal and kind, and names the cluster's topic and brokers", async () => {
  await console.ok('kafka-lab init --seed 7', `kafka-topics ${server} --create --topic pay --replica-assignment 3`);
  const script = await console.ok('kafka-lab tolerance --script lose --kind disk');
  expect(script).toContain('--create --topic pay ');
  expect(commentsOf(script).slice(1, 4)).toEqual([
    expect.stringContaining('(disk): broker 1 dies and loses its disk'),
    '# Brokers 1 here stand for brokers 3 of pay-0.',
    '# Run this in a folder without a cluster, with bash or kafka-lab shell.',
  ]);
  expect(await console.ok(`${single} --script stop`)).not.toMatch(/stand for|power|ledger/);
});

test("a script does not write to Kafka's own topic", async () => {
  await createOrders(console, { init: '--broker-config offsets.topic.replication.factor=1', replicas: '1:2' });
  await console.ok(`kafka-topics ${server} --create --topic pay --replica-assignment 1:2`);
  await console.ok(`kafka-topics ${server} --delete --topic orders`);
  expect(await console.ok('kafka-lab tolerance --script stop')).toMatch(/of __consumer_offsets.*--topic orders /s);
});

test('--require judges only its own kind, and names the goal that fails', async () => {
  await createOrders(console, { replicas: '1:2', configs: ['min.insync.replicas=1'] });
  await console.ok('kafka-lab tolerance orders --require 1');
  const { err } = await console.expectExit(1, 'kafka-lab tolerance orders --require 1 --kind disk --acks 1');
  expect(err).toBe('--require 1 is not met for the kind disk. Failures that lose a record: 1\n');
});

test('a copy counts a replica outside the ISR as behind, and says what it assumes', async () => {
  await createOrders(console, { init: '--profile 3.9-kraft', replicas: '1:2' });
  const path = join(console.home, 'topics.txt');
  writeFileSync(path, await console.ok('kafka-lab broker stop 2', `kafka-topics ${server} --describe`));
  await console.ok(`kafka-lab init --force --like ${path}`);
  expect(groupsOf(console)[0].shape.members.map(({ record }) => record)).toEqual(['memory', 'none']);
  expect(await console.ok('kafka-lab tolerance')).toMatch(/Assumed, not read: .*min.insync.replicas/);
});

describe('an accident that does not happen in the simulator', () => {
  /** @param failing the commands that end with exit code 1 */
  function prove(goal: string, failing: RegExp, environment = {}) {
    const runCall = async ({ name, argv }) => ({
      exitCode: Number(failing.test([name, ...argv].join(' '))),
      texts: [{ text: 'first' }, { text: 'last\n' }],
    });
    const group = { shape: shapeOf('3.9-kraft replicas=1'), names: ['t-0'] };
    const cell = cellOf(new Searches(), [{ group, goal }], { kind: 'disk', goal });
    const state = innerCommandState({ folder: console.home, environment, ownsProcess: false });
    return runWithState(state, () => new Proofs({ chosenLanguage: 'en', runCall }).prove(cell));
  }

  test.each([
    ['lose', /election/],
    ['stop', /election/],
    ['lose', /lose-disk|assert/],
  ])('makes the number for %s unknown, if only %s fails', async (goal, failing) => {
    const cell = await prove(goal, failing);
    expect([cell.failureCount, cell.searchedUpTo, english(cell.doubt)]).toEqual([
      undefined,
      0,
      expect.stringMatching(/^Unknown: .* t-0 .* did not confirm/),
    ]);
    expect(english(breachOf([cell], [], 1).reason)).toMatch(/^It is unknown .* did not confirm/);
    expect(breachOf([cell], [], 0)).toBeUndefined();
  });

  test('is a bug with KAFKA_LAB_DEBUG', () =>
    expect(prove('lose', /lose-disk/, { KAFKA_LAB_DEBUG: '1' })).rejects.toThrow(
      'at: kafka-lab fault lose-disk 1: last',
    ));

  test.each([
    ['lose', /assert/],
    ['stop', /record-1/],
  ])('is proved for %s if %s fails', async (goal, failing) =>
    expect(await prove(goal, failing)).toMatchObject({ failureCount: 1, proof: {} }),
  );
});

describe('--require passes only on what is known', () => {
  const failure = async (words: string) => (await console.expectExit(1, `kafka-lab tolerance ${words}`)).err;

  test("a cluster without topics is judged by a producer's first topic", async () => {
    await console.ok('kafka-lab init --seed 7 --broker-config default.replication.factor=1');
    const { out, err } = await console.expectExit(1, 'kafka-lab tolerance --require 1');
    expect(out + err).toMatch(/^first-topic: .*There is no topic yet.*Failures that stop writes: 1/s);
  });

  test('a long timeout is an outage, but loses nothing', async () => {
    await createOrders(console, { init: '--broker-config broker.session.timeout.ms=3600000', replicas: '1:2' });
    expect(await failure('orders --require 1')).toContain('3600 s (broker.session.timeout.ms)');
    await console.ok('kafka-lab tolerance orders --require 1 --goal lose');
  });

  test('the racks of the controllers decide what a rack takes', async () => {
    const question = '--replication-factor 2 --racks a,b --require 1 --kind rack';
    expect(await failure(question)).toMatch(/unknown.*--controller-racks/);
    expect(await failure(`${question} --controller-racks a,a,b`)).toContain('Failures that stop writes: 1');
    for (const [voters, id] of [
      ['a,a,b', 1],
      ['a,b,b', 2],
    ])
      expect((await console.run(`kafka-lab tolerance ${question} --controller-racks ${voters}`)).out).toContain(
        `the rack of broker ${id} loses`,
      );
  });

  test('a single controller and one broker are two failures', async () => {
    expect(await failure('--controllers 1 --require 2')).toContain('2 failures are enough if they hit the voters');
  });

  test('a copy may lack topics, and the ELR', async () => {
    await createOrders(console, { replicas: '1:2' });
    const path = join(console.home, 'topics.txt');
    writeFileSync(path, await console.ok(`kafka-topics ${server} --describe`));
    await console.ok(`kafka-lab init --force --like ${path}`);
    const { out } = await console.expectExit(1, 'kafka-lab tolerance --require 1');
    expect(out).toMatch(/the full list of topics.*The copy assumes the ELR/s);
  });
});

test('a weak topic for transactions is named, and so is a cluster that the options ignore', async () => {
  const init = '--broker-config transaction.state.log.replication.factor=1';
  await createOrders(console, { init, replicas: '1:2' });
  expect(await console.ok('kafka-lab tolerance')).toContain('One crash can stop transactions');
  expect(await console.ok(single)).toContain('The cluster in this folder is not used.');
});

test('a pipe gets the new column and the new row only with a new option', async () => {
  const question = `${single} --brokers 1 --broker-config broker.rack=a`;
  expect(await console.ok(question)).not.toMatch(/Stop reads|rack-cut/);
  expect(await console.ok(`${question} --goal stop`)).toMatch(/Stop reads.*^rack-cut .*has no working leader/ms);
});

test('reads stop with the topic for offsets', async () => {
  await createOrders(console, { init: '--broker-config offsets.topic.replication.factor=1', replicas: '1:2' });
  const { out, err } = await console.expectExit(1, 'kafka-lab tolerance orders --goal read --require 1');
  expect(out + err).toMatch(/belongs to __consumer_offsets, so a group cannot commit.*Failures that stop reads: 1/s);
  await console.ok('kafka-lab tolerance orders --require 1');
});
