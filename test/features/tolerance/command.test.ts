import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { layoutsOf } from '../../../src/features/tolerance/shape';
import { playAccident } from '../../../src/features/tolerance/trial';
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
  await console.ok('kafka-lab init --seed 7 --brokers 1 --broker-config offsets.topic.replication.factor=1');
  expect(await console.ok('kafka-lab tolerance --script stop')).toContain('--create --topic orders ');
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
  expect(groupsOf(console)[0].shape.members.map(({ trouble }) => trouble?.lacksRecords)).toEqual([undefined, true]);
  expect(await console.ok('kafka-lab tolerance')).toContain('Assumed, not read: min.insync.replicas');
});

describe('an accident that does not happen in the simulator is a bug', () => {
  const steps = [{ kind: 'write', acks: -1 }, { kind: 'prefer' }, { kind: 'disk', ids: [1] }];

  /** @param failing the commands that end with exit code 1 */
  function play(goal: string, failing: RegExp): Promise<void> {
    const runCall = async ({ name, argv }) => ({
      exitCode: Number(failing.test([name, ...argv].join(' '))),
      texts: [{ text: 'first' }, { text: 'second' }, { text: 'last\n' }],
    });
    const accident = { goal, layout: layoutsOf(shapeOf('3.9-kraft replicas=1'))[0], setUp: [], steps };
    return console.withSession(() => playAccident({ chosenLanguage: 'en', runCall }, accident));
  }

  beforeEach(() => console.ok('kafka-lab init --seed 7 --brokers 1').then(() => undefined));

  test.each([
    ['lose', /election/, 'at: kafka-lab assert no record lost: last'],
    ['stop', /election/, 'at: kafka-lab produce orders record-2 --acks all: last'],
    ['lose', /lose-disk/, 'an accident does not happen (write; prefer; disk 1) at: kafka-lab fault lose-disk 1: last'],
  ])('%s, if only %s fails', (goal, failing, message) =>
    expect(play(goal, failing)).rejects.toThrow(new RegExp(`${message.replaceAll(/[()]/g, '\\$&')}$`)),
  );

  test.each([
    ['lose', /assert/],
    ['stop', /record-2/],
  ])('but not for %s, if %s fails', (goal, failing) => expect(play(goal, failing)).resolves.toBeUndefined());
});
