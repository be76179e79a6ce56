import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { splitShellWords } from '../../../../src/base/text/typedWords';
import { answerCall } from '../../../../src/entry/commands';

const [firstId, secondId] = ['MkU3OEVBNTcwNTJENDM2Qg', 'q1Sh-9_ISia_zwGINzRvyQ'];
let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'fresh-'));
});
afterEach(() => rmSync(home, { recursive: true }));

async function outputOf(line: string, exitCode = 0): Promise<string> {
  const [name, ...argv] = splitShellWords(line).words;
  const answer = await answerCall({ name, argv, home, folder: home, input: new Uint8Array() });
  const output = answer.texts.map(({ text }) => text).join('');
  expect(answer.exitCode, `${line}: ${output}`).toBe(exitCode);
  return output;
}

let fileCount = 0;
function fileWith(...lines): string {
  const path = join(home, `${fileCount++}.properties`);
  writeFileSync(path, lines.join('\n'));
  return path;
}

const node = (id, dir, quorum = 'bootstrap.servers=localhost:19091', idName = 'node.id') =>
  fileWith(
    'process.roles=broker,controller',
    `${idName}=${id}`,
    `controller.quorum.${quorum}`,
    `listeners=PLAINTEXT://:${9091 + id},CONTROLLER://:${19090 + id}`,
    'controller.listener.names=CONTROLLER',
    `log.dirs=${dir}`,
  );
const start = (file) => outputOf(`kafka-server-start -daemon ${file}`);
async function formatAndStart(file, clusterId, option = '--standalone') {
  await outputOf(`kafka-storage format ${option} -t ${clusterId} -c ${file}`);
  await start(file);
}
const create = (topic) => outputOf(`kafka-topics --bootstrap-server localhost:9092 --create --topic ${topic}`);
const topics = async () => (await outputOf('kafka-topics --bootstrap-server localhost:9092 --list')).trim();
const stop = () => outputOf('kafka-server-stop');
const snapshots = async () =>
  JSON.parse(await outputOf('kafka-lab snapshot list --format json')).data.map(({ name }) => name);

test.each([firstId, secondId])('each directory has its own cluster, also with the id %s', async (clusterId) => {
  await outputOf('kafka-lab init --seed 1 --empty');
  await formatAndStart(node(1, '/a'), firstId);
  await create('a');
  await outputOf('kafka-lab produce a one two');
  await stop();
  await formatAndStart(node(1, '/b'), clusterId);
  expect([await topics(), await snapshots()]).toEqual(['', ['replaced-1']]);
  await create('b');
  expect(await outputOf('kafka-lab share', 1)).toContain('replaced another cluster');
  for (const name of ['a', 'b', 'a']) {
    await stop();
    await start(node(1, `/${name}`));
    expect(await topics()).toBe(name);
  }
  expect(await outputOf('kafka-get-offsets --bootstrap-server localhost:9092 --topic a')).toBe('a:0:2\n');
  await outputOf('kafka-lab verify');
});

test('an emptied directory is a new cluster, and a plain restart is none', async () => {
  await outputOf('kafka-lab init --seed 1 --empty');
  const file = node(1, '/a', undefined, 'broker.id');
  await formatAndStart(file, firstId);
  await create('a');
  await stop();
  await formatAndStart(file, firstId, '--standalone --ignore-formatted');
  expect([await topics(), await snapshots()]).toEqual(['a', []]);
  await stop();
  await outputOf('kafka-lab fault lose-disk 1 --unformatted');
  await formatAndStart(file, firstId);
  expect(await topics()).toBe('');
});

test('one new disk among three voters keeps the cluster, and another cluster id does not', async () => {
  const voter = (id, dir) => node(id, dir + id, 'voters=1@localhost:19091,2@localhost:19092,3@localhost:19093');
  await outputOf('kafka-lab init --seed 1 --empty --profile 3.9-kraft');
  for (const id of [1, 2, 3]) await formatAndStart(voter(id, '/a'), firstId, '');
  await create('a');
  await stop();
  await formatAndStart(voter(1, '/b'), firstId, '');
  for (const id of [2, 3]) await start(voter(id, '/a'));
  expect(await topics()).toBe('a');
  await stop();
  for (const id of [1, 2, 3]) await formatAndStart(voter(id, '/c'), secondId, '');
  expect([await topics(), await snapshots()]).toEqual(['', ['replaced-1']]);
});

test('reset returns to the cluster of init after a fresh start', async () => {
  await outputOf('kafka-lab init --seed 1');
  const before = await outputOf('kafka-lab broker list');
  await stop();
  await formatAndStart(node(1, '/a'), secondId);
  expect(await outputOf('kafka-cluster cluster-id --bootstrap-server localhost:9092')).toContain(secondId);
  await outputOf('kafka-lab reset --yes');
  expect(await outputOf('kafka-lab broker list')).toBe(before);
});

test.each([
  ['2.8-zk', 'InconsistentClusterIdException'],
  ['3.9-zk', 'Invalid cluster.id in: /a/meta.properties'],
])('%s: a new dataDir is empty, and the old one brings the cluster back', async (profile, error) => {
  const broker = (dir) => fileWith('broker.id=0', `log.dirs=${dir}`, 'zookeeper.connect=localhost:2181');
  const startZooKeeper = (dir) =>
    outputOf(`zookeeper-server-start -daemon ${fileWith(`dataDir=${dir}`, 'clientPort=2181')}`);
  await outputOf(`kafka-lab init --seed 1 --empty --profile ${profile}`);
  await startZooKeeper('/z');
  await start(broker('/a'));
  await create('a');
  await stop();
  await outputOf('zookeeper-server-stop');
  await startZooKeeper('/y');
  expect(await outputOf(`kafka-server-start ${broker('/a')}`, 1)).toContain(error);
  await start(broker('/b'));
  expect(await topics()).toBe('');
  await stop();
  await outputOf('zookeeper-server-stop');
  await startZooKeeper('/z/');
  await start(broker('/a'));
  expect(await topics()).toBe('a');
  await outputOf('kafka-lab verify');
});
