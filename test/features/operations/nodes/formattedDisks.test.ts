import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { profiles } from '../../../../src/base/profiles/profiles';
import { Console } from '../../../property/console';

const server = '--bootstrap-server localhost:9092';
const clusterId = profiles['4.3-kraft'].clusterId!;
let console: Console;
let file: string;
beforeEach(() => {
  console = new Console();
  file = join(console.home, 'server.properties');
});
afterEach(() => console.remove());

/** Writes the properties of broker `id` to `file`. Each change is a pair of an old text and its replacement. */
async function writeFileOf(id: number, ...changes: readonly (readonly [string, string])[]): Promise<void> {
  const text = await console.outputOf(`kafka-lab broker config ${id}`, { exitCode: 0 });
  writeFileSync(
    file,
    changes.reduce((changed, [from, to]) => changed.replaceAll(from, to), text),
  );
}

const asBroker4 = [
  ['.id=3', '.id=4'],
  ['data-3', 'data-4'],
  ['9094', '9095'],
] as const;

/** Checks that the cluster's state is consistent. */
const verified = () => console.outputOf('kafka-lab verify', { exitCode: 0 });
const format = () => `kafka-storage format -t ${clusterId} -c ${file}`;

test.each(['2.8-zk', '3.9-zk'])(
  '%s: a broker can join with its own properties file, without kafka-storage',
  async (profile) => {
    await console.ok(`kafka-lab init --seed 7 --profile ${profile}`);
    await writeFileOf(3, ...asBroker4, ['num.io.threads=8', 'broker.rack=b']);
    expect(await console.outputOf(`kafka-lab broker add --properties ${file}`, { exitCode: 0 })).toContain(
      'Added broker 4 on localhost:9095.',
    );
    expect(console.withSession((session) => session.view.node(4))).toMatchObject({ rack: 'b', registered: true });
    expect(await console.outputOf('kafka-lab fault lose-disk 4 --unformatted', { exitCode: 1 })).toContain(
      'with ZooKeeper it formats its disk',
    );
    await verified();
  },
);

test.each([
  ['4.1-kraft', false],
  ['4.3-kraft', true],
])('%s: formatting warns of num.partitions in the file of a broker: %s', async (profile, warns) => {
  await console.ok(`kafka-lab init --seed 7 --profile ${profile}`);
  await writeFileOf(3, ...asBroker4);
  expect(
    (await console.outputOf(format(), { exitCode: 0 })).includes('WARN num.partitions is defined in the broker role'),
  ).toBe(warns);
});

test.each(['3.9-kraft', '4.3-kraft'])('%s: a new broker starts after its directory is formatted', async (profile) => {
  await console.ok(`kafka-lab init --seed 7 --profile ${profile}`);
  await writeFileOf(3, ...asBroker4);
  const add = `kafka-lab broker add --properties ${file}`;
  expect(await console.outputOf(add, { exitCode: 1 })).toBe(
    `broker 4 cannot start: No readable meta.properties files found. Format it: ${format()}\n`,
  );
  await console.ok(format());
  const directoryId = /directory\.id=([\w-]{22})/.exec(
    await console.outputOf(`kafka-storage info -c ${file}`, { exitCode: 0 }),
  )![1];
  expect(await console.outputOf(add, { exitCode: 0 })).toContain('Added broker 4 on localhost:9095.');
  expect(console.withSession((session) => session.view.node(4)!.directoryId)).toBe(directoryId);
  await console.ok(`kafka-topics ${server} --create --topic t --replica-assignment 4`);
  expect(await console.outputOf(`kafka-storage info -c ${file}`, { exitCode: 0 })).toContain(
    `directory.id=${directoryId}, node.id=4`,
  );
  await verified();
  // The next broker without a properties file gets its own id and port.
  expect(await console.outputOf('kafka-lab broker add', { exitCode: 0 })).toContain(
    'Added broker 5 on localhost:9096.',
  );
});

test.each(['3.9-kraft', '4.3-kraft'])(
  '%s: a broker with an unformatted disk does not start until the disk is formatted',
  async (profile) => {
    await console.ok(`kafka-lab init --seed 7 --profile ${profile}`);
    await console.ok(`kafka-topics ${server} --create --topic t --replica-assignment 2:1`);
    await console.ok('kafka-lab produce t a b');
    await writeFileOf(2);
    expect(await console.outputOf(format(), { exitCode: 1 })).toContain(
      'Log directory /var/kafka/data-2 is already formatted.',
    );
    expect(await console.outputOf('kafka-lab fault lose-disk 2 --unformatted', { exitCode: 1 })).toContain(
      'Broker 2 is running. Kill it first',
    );
    await console.ok('kafka-lab broker kill 2');
    await console.ok('kafka-lab fault lose-disk 2 --unformatted');
    expect(await console.outputOf('kafka-lab events', { exitCode: 0 })).toContain(
      'broker 2: its new disk is not formatted',
    );
    expect(await console.outputOf('kafka-lab broker start 2', { exitCode: 1 })).toContain(
      'broker 2 cannot start: No readable meta.properties files found. Format it: kafka-lab broker config 2 > ',
    );
    expect(await console.outputOf(`kafka-storage info -c ${file}`, { exitCode: 1 })).toContain(
      'Found log directory:\n  /var/kafka/data-2\n\nFound problem:\n  /var/kafka/data-2 is not formatted.\n\n',
    );
    await verified();
    await console.ok(format());
    await console.ok('kafka-lab broker start 2');
    // `Console` splits a line at spaces, and treats ␠ as a space inside an argument.
    await console.ok('kafka-lab assert t-0␠isr␠1,2');
    await verified();
    // `undo 2` takes back the start and the formatting, so the disk is unformatted again.
    // The next `undo` takes back the loss of the disk, so the broker has its old, formatted disk.
    await console.ok('kafka-lab undo 2');
    await verified();
    await console.outputOf('kafka-lab broker start 2', { exitCode: 1 });
    await console.ok('kafka-lab undo');
    await console.ok('kafka-lab broker start 2');
    await verified();
  },
);

test('one of several directories can be formatted alone', async () => {
  await console.ok('kafka-lab init --seed 7 --profile 4.3-kraft --broker-config log.dirs=/a/{id},/b/{id}');
  await console.ok('kafka-lab broker stop 2');
  await console.ok('kafka-lab fault lose-disk 2 --dir /b/2 --unformatted');
  const refusal = await console.outputOf('kafka-lab broker start 2', { exitCode: 1 });
  expect(refusal).toContain(
    'No `meta.properties` found in /b/2 (have you run `kafka-storage.sh` to format the directory?) Format it: ',
  );
  expect(refusal).toMatch(/ --ignore-formatted$/m);
  await writeFileOf(2);
  await console.ok(`${format()} --ignore-formatted`);
  await console.ok('kafka-lab broker start 2');
  // Without --unformatted, the new disk is already formatted.
  await console.ok('kafka-lab broker stop 2');
  await console.ok('kafka-lab fault lose-disk 2 --unformatted');
  await console.ok('kafka-lab fault lose-disk 2');
  await console.ok('kafka-lab broker start 2');
  await verified();
});

test("the directory of another node or cluster is refused with the real broker's message", async () => {
  await console.ok('kafka-lab init --seed 7 --profile 4.3-kraft');
  const add = () => console.outputOf(`kafka-lab broker add --properties ${file}`, { exitCode: 1 });
  await writeFileOf(3, ...asBroker4, ['node.id=4', 'node.id=9']);
  await console.ok(format());
  await writeFileOf(3, ...asBroker4);
  expect(await add()).toContain(
    "Stored node id 9 doesn't match previous node id 4 in /var/kafka/data-4/meta.properties.",
  );
  // Each new broker has its own disk.
  expect(await console.outputOf('kafka-lab broker add', { exitCode: 0 })).toContain(
    'Added broker 4 on localhost:9095.',
  );
  await writeFileOf(3, ['.id=3', '.id=5'], ['data-3', 'data-5'], ['9094', '9096']);
  await console.ok(`kafka-storage format -t 4L6g3nShT-eMCtKaaX86sw -c ${file}`);
  expect(await add()).toContain('INCONSISTENT_CLUSTER_ID');
});

test.each([
  ['an id', [], 'id 3 is taken. Use node.id=4'],
  ["a controller's id", [['=3\n', '=101\n']], 'id 101 is taken. Use node.id=4'],
  ['a port', [['=3\n', '=4\n']], 'port 9094 is taken by broker 3. Use listeners=PLAINTEXT://localhost:9095'],
  ['a role', [['process.roles=broker', 'process.roles=controller']], 'For a controller: kafka-lab controller add'],
  ['a directory', [...asBroker4, ['data-4', 'data-1']], '/var/kafka/data-1 is where node 1 keeps its logs'],
  ['another quorum', [...asBroker4, ['localhost:1909', 'localhost:2909']], 'points to another cluster'],
  [
    'a value',
    [...asBroker4, ['num.io.threads=8', 'num.io.threads=x']],
    'Invalid value x for configuration num.io.threads',
  ],
] as const)('a properties file that does not fit the cluster is refused in one line: %s', async (_, changes, words) => {
  await console.ok('kafka-lab init --seed 7 --profile 3.9-kraft');
  await writeFileOf(3, ...changes);
  const refusal = await console.outputOf(`kafka-lab broker add --properties ${file}`, { exitCode: 1 });
  expect(refusal).toContain(words);
  expect(refusal.trimEnd()).not.toContain('\n');
});
