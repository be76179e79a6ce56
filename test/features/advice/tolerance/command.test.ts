import { afterEach, beforeEach, expect, test } from 'vitest';
import { Console } from '../../../property/console';
import { createOrders, server } from './numbers';

// One replica keeps these searches short.

let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => console.remove());

const single = 'kafka-lab tolerance --replication-factor 1';
const commentsOf = (script: string) => script.split('\n').filter((line) => line.startsWith('# '));

test('it names the settings that change no number, and tells a loss before a stop', async () => {
  const text = await console.ok(`${single} --brokers 1 --config retention.ms=5 --config flush.messages=1 --kind disk`);
  expect(text).toMatch(/does not use: retention.ms$.*Shortest accident \(disk\).*No replica has/ms);
  expect(await console.ok(`${single} --brokers 1 --kind crash`)).toMatch(/\(crash\).*has no working leader/);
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

test('a pipe gets the column of reads and the row of a rack that is cut off', async () => {
  const question = `${single} --brokers 1 --broker-config broker.rack=a`;
  expect(await console.ok(question)).toMatch(/Stop reads.*^rack-cut /ms);
  expect(await console.ok(`${question} --goal stop`)).toMatch(/Stop reads.*^rack-cut .*has no working leader/ms);
});

test.each([
  ['--replication-factor 1', '--brokers 1'],
  ['--replication-factor 1 --profile 3.9-zk', '--brokers 3'],
  ['--replication-factor 1 --profile 3.9-zk --brokers 2', '--brokers 2'],
  ['--replication-factor 4 --config min.insync.replicas=4', '--brokers 4'],
  ['--replication-factor 1 --combined', '--brokers 3 --combined'],
  ['--replication-factor 1 --racks a --controller-racks a --kind rack', '--brokers 1 --controllers 1'],
  ['--replication-factor 1 --profile 3.9-zk --racks a,b --controller-racks a --kind rack', '--brokers 2'],
])('the script for %s needs %s', async (words, nodes) => {
  const script = await console.ok(`kafka-lab tolerance ${words} --script stop`);
  expect(/ (--brokers .*?) --broker-config/.exec(script)?.[1]).toBe(nodes);
});

test('a script names the brokers of given racks, but not the controllers', async () => {
  const script = await console.ok(`${single} --racks a --controller-racks b,b,b --script lose --kind rack`);
  expect(commentsOf(script)[2]).toBe('# Brokers 1 here stand for brokers 1 of orders.');
});

test('a script avoids a topic whose name looks like an option', async () => {
  await console.ok('kafka-lab init --seed 7', `kafka-topics ${server} --create --topic=-pay --replica-assignment 3`);
  expect(await console.ok('kafka-lab tolerance --script stop')).toMatch(/of -pay-0.*--topic orders /s);
});

test('a script is refused if the present faults cannot be rebuilt', async () => {
  await createOrders(console, { init: '--profile 3.9-zk --brokers 1', replicas: '1' });
  await console.ok('zookeeper-shell localhost:2181 delete /brokers/ids/1');
  expect(await console.outputOf('kafka-lab tolerance orders --script stop', { exitCode: 1 })).toBe(
    'Unknown: the search cannot rebuild the present faults of orders-0. See: kafka-lab status\n',
  );
});

test('without a cluster, only a question about all topics suggests the settings', async () => {
  expect(await console.outputOf('kafka-lab tolerance', { exitCode: 1 })).toContain('Ask about settings');
  expect((await console.run('kafka-lab tolerance orders')).err).toMatch(/^(?!.*settings).*kafka-lab init/s);
});
