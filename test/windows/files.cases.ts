import assert from 'node:assert/strict';
import { once } from 'node:events';
import { closeSync, constants, existsSync, openSync, readdirSync, statSync, watch } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Computer } from './computer';
import { test } from './harness';
import { settings } from './settings';

const init = 'kafka-lab init --seed 7 --clock script';
const server = '--bootstrap-server localhost:9092';
const listTopics = `kafka-topics ${server} --list`;
const create = (topic: string) => `kafka-topics ${server} --create --topic ${topic} --replication-factor 3`;
const consume = `kafka-console-consumer ${server} --topic orders --from-beginning`;
const clusterFile = '.kafka-lab/cluster.db';
const needsWine = { skipBecause: settings.isWine ? undefined : 'it needs Linux and Windows on one disk' };

/** Runs commands that must succeed, and returns the output of the last one. */
async function play(computer: Computer, ...commands: string[]): Promise<string> {
  let output = '';
  for (const command of commands) output = await computer.output(command);
  return output;
}

/** Opens a file as a virus scanner does: no other process may use it. Returns a function that closes it. */
function scan(path: string): () => void {
  const shareWithNoProcess = 0x1000_0000;
  const descriptor = openSync(path, constants.O_RDONLY | constants.O_CREAT | shareWithNoProcess);
  return () => closeSync(descriptor);
}

test('commands replace and remove the cluster', async (computer) => {
  const topicsAfter = (...commands: string[]) => play(computer, ...commands, listTopics);
  await play(computer, init, create('a'), 'kafka-lab snapshot save one', 'kafka-lab export 내보내기.klab', create('b'));
  assert.equal(await topicsAfter('kafka-lab snapshot restore ONE'), 'a\n');
  assert.equal(await topicsAfter('kafka-lab export 내보내기.klab --force', `${init} --force`), '\n');
  assert.equal(
    await topicsAfter('kafka-lab import 내보내기.klab --force', create('c'), 'kafka-lab reset --yes'),
    'a\n',
  );
  await play(
    computer,
    'kafka-lab rehearse restart',
    'kafka-lab tolerance a',
    'kafka-lab broker kill 1',
    'kafka-lab settle',
    'kafka-lab explain',
  );
  await play(computer, 'kafka-lab destroy --yes');
  assert.deepEqual(readdirSync(computer.folder), ['내보내기.klab']);
  assert.deepEqual(readdirSync(computer.environment.TEMP!), []);
});

test('a path may have more than 260 characters', async (computer) => {
  const environment = { KAFKA_LAB_HOME: computer.path(`${'a'.repeat(150)}/${'b'.repeat(150)}`) };
  for (const command of [
    init,
    create('a'),
    'kafka-lab snapshot save one',
    create('b'),
    'kafka-lab snapshot restore one',
  ])
    await computer.output(command, { environment });
  assert.equal(await computer.output(listTopics, { environment }), 'a\n');
});

test('impossible names get a message', async (computer) => {
  await play(computer, init);
  for (const command of ['kafka-lab snapshot save con', 'kafka-lab export at10:30.klab', 'kafka-lab export what?']) {
    const { stderr, exitCode } = await computer.run(command);
    assert.match(stderr, /cannot be written: Windows does not allow names/);
    assert.equal(exitCode, 1);
  }
  assert.deepEqual(readdirSync(computer.folder), ['.kafka-lab']);
});

test('a file that is open stays, and the message says why', async (computer) => {
  await play(computer, init, create('orders'), 'kafka-lab produce orders first');
  const consumer = computer.start(consume);
  await consumer.waitFor(/first/);
  assert.match(
    (await computer.run(`${init} --force`)).stderr,
    /is open in another command, such as a console consumer/,
  );
  consumer.kill();
  await consumer.answer;
  const viewer = openSync(computer.path(clusterFile), 'r');
  assert.match((await computer.run(`${init} --force`)).stderr, /is open in another command or program\. Close it/);
  closeSync(viewer);
  assert.match(await play(computer, listTopics), /orders/);
  assert.deepEqual(readdirSync(computer.path('.kafka-lab')), ['cluster.db']);
});

test('a command waits for a virus scanner', async (computer) => {
  await play(computer, init, create('a'), 'kafka-lab snapshot save one', create('b'));
  const endScan = scan(computer.path('.kafka-lab/snapshots/one.db'));
  const restore = computer.start('kafka-lab snapshot restore one');
  await setTimeout(3000);
  endScan();
  assert.equal((await restore.answer).stderr, '');
  assert.equal(await play(computer, listTopics), 'a\n');
});

test("a command waits for a scanner that holds SQLite's index", async (computer) => {
  await play(computer, init);
  const endScan = scan(computer.path(`${clusterFile}-shm`));
  const command = computer.start(create('a'));
  // SQLite creates the write-ahead log just before it opens the index.
  const watcher = watch(computer.path('.kafka-lab'));
  await Promise.race([once(watcher, 'change'), command.answer]);
  watcher.close();
  await setTimeout(200);
  endScan();
  assert.deepEqual(await command.answer, { stdout: 'Created topic a.\n', stderr: '', exitCode: 0 });
});

test('commands at the same time lose no change', async (computer) => {
  const inits = await Promise.all([1, 2, 3].map(() => computer.run(init)));
  assert.deepEqual(inits.map(({ exitCode }) => exitCode).sort(), [0, 1, 1]);
  const names = ['a', 'b', 'c', 'd', 'e', 'f'];
  await Promise.all(names.map((name) => play(computer, create(name), `kafka-lab snapshot save ${name}`)));
  assert.equal(await play(computer, 'kafka-lab verify', listTopics), `${names.join('\n')}\n`);
});

test('commands work while others replace the cluster', async (computer) => {
  await play(computer, init, create('orders'), 'kafka-lab snapshot save one');
  const repeat = (command: string) => play(computer, ...Array<string>(10).fill(command));
  const [restore, produce] = ['kafka-lab snapshot restore one', 'kafka-lab produce orders x'];
  await Promise.all([restore, restore, produce, produce].map(repeat));
  await play(computer, 'kafka-lab verify');
  assert.deepEqual(readdirSync(computer.path('.kafka-lab')).sort(), ['cluster.db', 'snapshots']);
});

test('a killed producer loses no acknowledged record', async (computer) => {
  await play(computer, init, create('orders'));
  let acknowledged = 0;
  for (const value of [0, 300, 3000]) {
    const producer = computer.start(`kafka-verifiable-producer ${server} --topic orders --max-messages 900000`);
    await producer.waitFor(new RegExp(`"value":"${value}"`));
    producer.kill();
    const { stdout, exitCode } = await producer.answer;
    assert.equal(exitCode, null, 'the producer ended before the kill');
    const offsets = [...stdout.matchAll(/"offset":(\d+)[,}]/g)].map((found) => Number(found[1]));
    assert.ok(offsets[0]! >= acknowledged, 'a new record got the offset of an acknowledged one');
    acknowledged = offsets.at(-1)! + 1;
    const endOffset = (await play(computer, `kafka-get-offsets ${server} --topic orders`)).split(':')[2];
    assert.ok(Number(endOffset) >= acknowledged, `${acknowledged} records were acknowledged, ${endOffset} remain`);
  }
  await play(computer, 'kafka-lab verify');
});

test('a command that is killed at any moment changes all or nothing', async (computer) => {
  await play(computer, init);
  const startMs = performance.now();
  await play(computer, `${create('timed')} --partitions 200`);
  const durationMs = performance.now() - startMs;
  const finished = ['timed'];
  for (let percent = 40; percent <= 130; percent += 6) {
    const command = computer.start(`${create(`t${percent}`)} --partitions 200`);
    await Promise.race([setTimeout((durationMs * percent) / 100), command.answer]);
    command.kill();
    const { stdout, stderr } = await command.answer;
    assert.equal(stderr, '');
    if (stdout.includes('Created')) finished.push(`t${percent}`);
  }
  const topics = (await play(computer, 'kafka-lab verify', listTopics)).trim().split('\n');
  for (const topic of finished) assert.ok(topics.includes(topic), `${topic} is lost`);
  const description = await play(computer, `kafka-topics ${server} --describe`);
  assert.equal(description.match(/Partition: /g)?.length, topics.length * 200);
});

test('a killed replacement leaves the old or the new cluster', async (computer) => {
  await play(computer, init, create('orders'), 'kafka-lab produce orders first', 'kafka-lab snapshot save one');
  for (const killAt of [/^\.new-/, /-wal$/, /-lock$/, /^cluster\.db$/]) {
    await play(computer, 'kafka-lab snapshot restore one');
    // A killed consumer leaves the new topic in the journal, which must never meet the restored file.
    const consumer = computer.start(consume);
    await consumer.waitFor(/first/);
    await play(computer, create('old'));
    consumer.kill();
    await consumer.answer;
    assert.ok(statSync(computer.path(`${clusterFile}-wal`)).size > 0);
    const restore = computer.start('kafka-lab snapshot restore one');
    const watcher = watch(computer.path('.kafka-lab'), (_event, name) => killAt.test(name ?? '') && restore.kill());
    await restore.answer;
    watcher.close();
    assert.match(await play(computer, 'kafka-lab verify', listTopics), /^(?:__consumer_offsets\nold\n)?orders\n$/);
  }
  await play(computer, 'kafka-lab destroy --yes');
  assert.equal(existsSync(computer.path('.kafka-lab')), false);
});

test('messages suggest commands that cmd can run', async (computer) => {
  await play(computer, init);
  const file = computer.path('내 파일.klab');
  await computer.output(['kafka-lab', 'export', file]);
  const { stderr } = await computer.run(['kafka-lab', 'export', file]);
  assert.match(await computer.type(/Replace it with: (.*)/.exec(stderr)![1]!), /Wrote the cluster/);
  const elsewhere = await computer.run('kafka-lab status', { folder: '..' });
  assert.ok(elsewhere.stderr.includes(`Open it with: cd "${computer.folder}"`), elsewhere.stderr);
  assert.ok(existsSync(join(computer.environment.LOCALAPPDATA!, 'kafka-lab', 'clusters')));
});

const changes = [
  init,
  create('orders'),
  'kafka-lab produce orders 하나 둘',
  'kafka-lab broker kill 1',
  'kafka-lab settle',
];
const readings = [
  'kafka-topics --bootstrap-server localhost:9093 --describe',
  'kafka-lab metrics --format json',
  'kafka-lab events',
  'kafka-lab ledger',
  'kafka-lab log 2',
  'kafka-log-dirs --bootstrap-server localhost:9093 --describe',
  'kafka-lab verify',
];

function onLinux(computer: Computer, folder: string, ...commands: string[]): string {
  const { stdout, stderr, exitCode } = computer.runOnLinux(commands.join(' && '), { folder });
  assert.equal(exitCode, 0, stderr);
  return stdout;
}

async function onWindows(computer: Computer, folder: string, ...commands: string[]): Promise<string> {
  let output = '';
  for (const command of commands) output += await computer.output(command, { folder });
  return output;
}

for (const [from, to] of [
  [onWindows, onLinux],
  [onLinux, onWindows],
] as const) {
  const direction = from === onWindows ? 'from Windows to Linux' : 'from Linux to Windows';

  test(
    `a cluster and its export move ${direction}`,
    async (computer) => {
      for (const folder of ['first', 'second']) computer.write(`${folder}/empty`, '');
      await from(computer, 'first', ...changes, 'kafka-lab export ../moved.klab');
      const expected = await from(computer, 'first', ...readings);
      assert.equal(await to(computer, 'first', ...readings), expected);
      await to(computer, 'second', 'kafka-lab import ../moved.klab');
      assert.equal(await to(computer, 'second', ...readings), expected);
    },
    needsWine,
  );

  test(
    `an unfinished lab moves ${direction}`,
    async (computer) => {
      for (const folder of ['first', 'second']) computer.write(`${folder}/empty`, '');
      await from(computer, 'first', 'kafka-lab lab start 1', 'kafka-lab lab skip', 'kafka-lab export ../lab.klab');
      const state = ['kafka-lab lab list --format json', 'kafka-lab events'];
      const expected = await from(computer, 'first', ...state);
      assert.equal(await to(computer, 'first', ...state), expected);
      await to(computer, 'second', 'kafka-lab import ../lab.klab');
      assert.equal(await to(computer, 'second', ...state), expected);
      await to(computer, 'second', 'kafka-lab lab reset', 'kafka-lab lab skip');
    },
    needsWine,
  );
}
