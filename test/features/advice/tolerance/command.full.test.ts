import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Console } from '../../../property/console';
import { createOrders, groupsOf, server } from './numbers';

// Each command fills and proves a whole table, which takes about a second.

let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => console.remove());

const single = 'kafka-lab tolerance --replication-factor 1';

test('the options describe the temporary cluster', async () => {
  const text = await console.ok(`${single} --brokers 1 --controllers 5 --broker-config broker.rack=a`);
  expect(text).toMatch(/^rack .*Elections stop if 3 of their 5 fail/ms);
  expect(text).not.toContain('does not use');
  expect(await console.ok(`${single} --combined --brokers 1 --script stop`)).toContain('--brokers 1 --combined');
});

test('the advice is for the weakest partition', async () => {
  await createOrders(console, { replicas: '1:2', configs: ['flush.messages=1'] });
  await console.ok(`kafka-topics ${server} --create --topic single --replica-assignment 3`);
  expect(await console.ok('kafka-lab tolerance')).toMatch(/Helps most: 3 replicas .* rise from 1 to 2/);
});

test('the advice names its topic', async () => {
  await createOrders(console, { replicas: '1:2:3', configs: ['min.insync.replicas=3'] });
  await console.ok(`kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3`);
  expect(await console.ok('kafka-lab tolerance')).toMatch(/meant below: pay-0.*min.insync.replicas=2 \(for orders\)/s);
});

test('--require makes only the search of its kind longer', async () => {
  await createOrders(console, { replicas: '1' });
  const { out } = await console.expectExit(1, 'kafka-lab tolerance orders --require 4 --format json');
  const { crash, disk } = JSON.parse(out).data.kinds;
  expect([crash.searchedUpTo, disk.searchedUpTo]).toEqual([4, 3]);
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
  expect(await console.ok('kafka-lab tolerance')).toMatch(/Assumed: min.insync.replicas/);
});

describe('--require passes only on what is known', () => {
  const failure = async (words: string) => (await console.expectExit(1, `kafka-lab tolerance ${words}`)).err;

  test("a cluster without topics is judged by a producer's first topic", async () => {
    await console.ok('kafka-lab init --seed 7 --broker-config default.replication.factor=1');
    const { out, err } = await console.expectExit(1, 'kafka-lab tolerance --require 1');
    expect(out + err).toMatch(/^first-topic: .*There is no topic yet.*Failures that stop writes: 1/ms);
  });

  test('a long timeout is an outage, but loses nothing', async () => {
    await createOrders(console, { init: '--broker-config broker.session.timeout.ms=3600000', replicas: '1:2' });
    expect(await failure('orders --require 1')).toContain('3600 s (broker.session.timeout.ms)');
    await console.ok('kafka-lab tolerance orders --require 1 --goal lose');
  });

  test('the racks of the controllers decide what a rack takes', async () => {
    const question = '--replication-factor 2 --racks a,b --require 1 --kind rack';
    expect(await failure(question)).toMatch(/unknown.*--controller-racks/);
    for (const [voters, id] of [
      ['a,a,b', 1],
      ['a,b,b', 2],
    ]) {
      const { out, err } = await console.expectExit(1, `kafka-lab tolerance ${question} --controller-racks ${voters}`);
      expect(out).toContain(`the rack of broker ${id} loses`);
      expect(err).toContain('Failures that stop writes: 1');
    }
  });

  test('racks that differ only in spelling may be one', async () => {
    expect(
      await failure('--replication-factor 2 --racks dc1,dc2 --controller-racks DC1,DC1,DC2 --require 1 --kind rack'),
    ).toContain('dc1 and DC1 differ only in spelling');
  });

  test('a single controller and one broker are two failures', async () => {
    expect(await failure('--controllers 1 --require 2')).toContain('2 failures are enough if they hit the voters');
  });

  test('an imported cluster is refused', async () => {
    await createOrders(console, { replicas: '1:2' });
    const path = join(console.home, 'topics.txt');
    writeFileSync(path, await console.ok(`kafka-topics ${server} --describe`));
    await console.ok(`kafka-lab init --force --like ${path}`);
    expect(await failure('--require 1')).toContain('imported cluster');
  });
});

test('a weak topic for transactions is named, and so is a cluster that the options ignore', async () => {
  const init = '--broker-config transaction.state.log.replication.factor=1';
  await createOrders(console, { init, replicas: '1:2' });
  expect(await console.ok('kafka-lab tolerance')).toContain('One crash can stop transactions');
  expect(await console.ok(single)).toContain('The cluster in this folder is not used.');
});

test('reads stop with the topic for offsets', async () => {
  await createOrders(console, { init: '--broker-config offsets.topic.replication.factor=1', replicas: '1:2' });
  const { out, err } = await console.expectExit(1, 'kafka-lab tolerance orders --goal read --require 1');
  expect(out + err).toMatch(/belongs to __consumer_offsets, so a group cannot commit.*Failures that stop reads: 1/s);
  expect((await console.expectExit(0, 'kafka-lab tolerance orders --require 1')).err).toMatch(
    /^Warning: .* stop consumer groups: 1 \(__consumer_offsets\)/,
  );
});

test('names the weakest partitions, and the offsets topic that does not exist yet', async () => {
  const weakest = async () =>
    JSON.parse(await console.ok('kafka-lab tolerance --format json')).data.kinds.crash.partitions.stopsWrites;
  await createOrders(console, { init: '--broker-config offsets.topic.replication.factor=1', replicas: '1:2' });
  expect(await weakest()).toEqual(['__consumer_offsets']);
  await console.ok(`kafka-topics ${server} --create --topic single --replica-assignment 2,3`);
  expect(await weakest()).toEqual(['single-0', 'single-1']);
});
