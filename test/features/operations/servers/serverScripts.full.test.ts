import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { splitShellWords } from '../../../../src/base/text/typedWords';
import { answerCall } from '../../../../src/entry/commands';

const server = '--bootstrap-server localhost:9092';
const clusterId = '4L6g3nShT-eMCtKaaX86sw';
let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'servers-'));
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
function fileWith(properties): string {
  const path = join(home, `${fileCount++}.properties`);
  const lines = Object.entries(properties).filter(([, value]) => value !== undefined);
  writeFileSync(path, lines.map((line) => `${line.join('=')}\n`).join(''));
  return path;
}

const zooKeeperBroker = (id, changes = {}) =>
  fileWith({
    'broker.id': id,
    listeners: `PLAINTEXT://:${9092 + id}`,
    'log.dirs': `/tmp/logs-${id}`,
    'zookeeper.connect': 'localhost:2181',
    ...changes,
  });

const kraftNode = (id, changes = {}) =>
  fileWith({
    'process.roles': 'broker,controller',
    'node.id': id,
    'controller.quorum.voters': '0@localhost:19092,1@localhost:19093,2@localhost:19094',
    listeners: `PLAINTEXT://:${9092 + id},CONTROLLER://:${19092 + id}`,
    'controller.listener.names': 'CONTROLLER',
    'log.dirs': `/tmp/logs-${id}`,
    ...changes,
  });

const kraftBroker = (id, changes = {}) =>
  kraftNode(id, { 'process.roles': 'broker', listeners: `PLAINTEXT://:${9092 + id}`, ...changes });

const start = (file) => outputOf(`kafka-server-start -daemon ${file}`);
const failedStart = (file) => outputOf(`kafka-server-start ${file}`, 1);
const startZooKeeper = () =>
  outputOf(`zookeeper-server-start -daemon ${fileWith({ dataDir: '/z', clientPort: 2181 })}`);
const brokers = async () => JSON.parse(await outputOf('kafka-lab broker list --format json')).data;
const addresses = async () => (await brokers()).map(({ id, address }) => `${id}@${address}`);
const processes = async () => (await brokers()).map(({ process }) => process);

async function formatted(file, options = '', id = clusterId) {
  await outputOf(`kafka-storage format -t ${id} -c ${file} ${options}`.trim());
  return file;
}

/** Runs the commands that show a cluster. None may fail, or print a missing value. */
async function showAll(id?: number): Promise<void> {
  const lines = ['status', 'status --format json', 'events', 'broker list', 'controller list', 'metrics', 'verify'];
  lines.push('ledger', `timeline --svg ${join(home, `${fileCount++}.svg`)}`);
  if (id !== undefined) lines.push(`log ${id}`, `explain broker ${id}`, `broker config ${id}`);
  for (const line of lines)
    expect(await outputOf(`kafka-lab ${line}`), line).not.toMatch(/undefined(?!>)|NaN|Infinity/);
  if (id === undefined) return;
  // Its exit code says whether this cluster can spare a broker.
  const rehearsal = { name: 'kafka-lab', argv: ['rehearse', 'restart'], home, folder: home, input: new Uint8Array() };
  const text = (await answerCall(rehearsal)).texts.map((each) => each.text).join('');
  expect(text).toMatch(/^In the simulation, (?!.*(?:undefined|NaN|Infinity))/s);
}

async function useTopic(replicationFactor = 3): Promise<void> {
  await outputOf(`kafka-topics ${server} --create --topic t --partitions 3 --replication-factor ${replicationFactor}`);
  await outputOf('kafka-lab produce t a b c');
}

test.each(['2.8-zk', '3.9-zk'])(
  '%s: three brokers start from their files, and mistakes get the real errors',
  async (profile) => {
    await outputOf(`kafka-lab init --empty --seed 1 --profile ${profile}`);
    await showAll();
    expect(await failedStart(zooKeeperBroker(0))).toContain(
      'Timed out waiting for connection while in state: CONNECTING',
    );
    await startZooKeeper();
    expect(await outputOf(`kafka-server-start ${zooKeeperBroker(0)}`)).toContain('[KafkaServer id=0] started');
    for (const id of [1, 2]) expect(await start(zooKeeperBroker(id))).toBe('');
    await useTopic();
    await showAll(0);
    const is28 = profile === '2.8-zk';
    for (const [file, error] of [
      [zooKeeperBroker(0), 'Failed to acquire lock on file .lock in /tmp/logs-0.'],
      [zooKeeperBroker(3, { 'broker.id': 0 }), 'KeeperErrorCode = NodeExists'],
      [
        zooKeeperBroker(3, { listeners: 'PLAINTEXT://:9092' }),
        is28 ? 'Address already in use' : 'registered by broker 0',
      ],
      [
        zooKeeperBroker(3, { 'log.dirs': '/tmp/logs-0' }),
        is28 ? "doesn't match stored broker.id Some(0)" : "Stored node id 0 doesn't match previous node id 3",
      ],
      [zooKeeperBroker(1001), 'not greater than reserved.broker.max.id'],
      [zooKeeperBroker(3, { 'zookeeper.connect': undefined }), 'Missing required configuration `zookeeper.connect`'],
      ['missing.properties', 'java.nio.file.NoSuchFileException: missing.properties'],
    ])
      expect(await failedStart(file)).toContain(error);
    expect(await outputOf('kafka-lab log 3')).toContain('Fatal error during KafkaServer startup');
    expect(await brokers()).toHaveLength(3);
    expect(await outputOf('kafka-server-stop')).toBe('');
    expect(await outputOf('kafka-server-stop', 1)).toBe('No kafka server to stop\n');
    expect(await outputOf('zookeeper-server-stop')).toBe('');
    expect(await outputOf('zookeeper-server-stop', 1)).toBe('No zookeeper server to stop\n');
    expect(await outputOf('kafka-lab broker start 0', 1)).toContain('ZooKeeper is not running');
    await startZooKeeper();
    for (const id of [0, 1, 2]) await start(zooKeeperBroker(id));
    expect(await outputOf(`kafka-get-offsets --broker-list localhost:9092 --topic t`)).toMatch(/t:\d:[1-6]/);
  },
);

test('ZooKeeper generates ids, a broker keeps its id, and id 101 does not prevent a migration', async () => {
  await outputOf('kafka-lab init --seed 1 --profile 3.9-zk --first-id 1001');
  const withoutId = zooKeeperBroker(7, { 'broker.id': undefined });
  await start(withoutId);
  await outputOf('kafka-lab broker stop 1004');
  await start(withoutId);
  await start(zooKeeperBroker(101));
  expect(await outputOf('kafka-lab broker add')).toContain('Added broker 1005 on localhost:9096');
  expect(await outputOf('zookeeper-shell localhost:2181 ls /brokers/ids')).toContain(
    '[1001, 1002, 1003, 1004, 1005, 101]',
  );
  expect(await outputOf('zookeeper-shell localhost:2181 stat /brokers/seqid')).toContain('dataVersion = 5');
  for (let phase = 1; phase <= 5; phase++) await outputOf('kafka-lab migrate next');
  await useTopic();
  await showAll(101);
});

test.each(['3.9-kraft', '4.3-kraft'])('%s: the first node decides the cluster id and the voters', async (profile) => {
  await outputOf(`kafka-lab init --empty --seed 1 --profile ${profile}`);
  await showAll();
  expect(await failedStart(kraftNode(0))).toContain('No readable meta.properties files found.');
  await start(await formatted(kraftNode(0)));
  await showAll();
  const foreign = await formatted(kraftNode(1, { 'log.dirs': '/foreign' }), '', 'MkU3OEVBNTcwNTJENDM2Qg');
  expect(await failedStart(foreign)).toContain('INCONSISTENT_CLUSTER_ID');
  for (const id of [1, 2]) await start(await formatted(kraftNode(id)));
  expect(await outputOf(`kafka-cluster cluster-id ${server}`)).toContain(clusterId);
  await useTopic();
  await start(await formatted(kraftBroker(3)));
  await showAll(0);
  const twin = await formatted(kraftBroker(4, { 'node.id': 3 }));
  const onTakenPort = await formatted(kraftBroker(5, { listeners: 'PLAINTEXT://:9092' }));
  for (const [file, error] of [
    [kraftNode(0), 'failed to bind to 0.0.0.0:19092: Address already in use'],
    [kraftBroker(3), 'Failed to acquire lock on file .lock in /tmp/logs-3.'],
    [twin, 'DUPLICATE_BROKER_REGISTRATION'],
    [onTakenPort, 'failed to bind to 0.0.0.0:9092: Address already in use'],
    [kraftBroker(6, { 'log.dirs': '/tmp/logs-0' }), "Stored node id 0 doesn't match previous node id 6"],
    [kraftNode(6), 'the node id 6 must be included in the set of voters'],
  ])
    expect(await failedStart(file)).toContain(error);
  await outputOf('kafka-server-stop --process-role=broker');
  await outputOf('kafka-server-stop --node-id=0');
  expect(await processes()).toEqual(['stopped', 'running', 'running', 'stopped']);
  await outputOf('kafka-server-stop');
  for (const id of [0, 1, 2]) await start(kraftNode(id));
  expect(await outputOf('kafka-lab status')).not.toContain('Controller: none');
});

test('the quickstart of 4.3 formats one node with --standalone, and more nodes can join it', async () => {
  await outputOf('kafka-lab init --empty --seed 1');
  const dynamic = { 'controller.quorum.voters': undefined, 'controller.quorum.bootstrap.servers': 'localhost:19092' };
  const first = await formatted(kraftNode(0, dynamic), '--standalone --release-version 4.0');
  expect(await outputOf(`kafka-server-start ${first}`)).toContain('Kafka Server started');
  expect(await outputOf(`kafka-features ${server} describe`)).toMatch(/FinalizedVersionLevel: 4\.0-IV3/);
  await useTopic(1);
  expect(await failedStart(await formatted(kraftNode(1, dynamic), '--standalone'))).toContain('a quorum of its own');
  const controller = kraftNode(2, {
    ...dynamic,
    'process.roles': 'controller',
    listeners: 'CONTROLLER://localhost:19094',
  });
  await start(await formatted(controller, '--no-initial-controllers'));
  await outputOf(`kafka-metadata-quorum ${server} --command-config ${controller} add-controller`);
  expect(await outputOf(`kafka-metadata-quorum ${server} describe --status`)).toMatch(
    /CurrentVoters:.*"id": 0.*"id": 2/,
  );
  await showAll(0);
});

test.each(['2.8-zk', '4.3-kraft'])(
  '%s: a restart can change the rack, and a new broker can take a free port',
  async (profile) => {
    await outputOf(`kafka-lab init --seed 1 --profile ${profile}`);
    await useTopic();
    const file = join(home, 'server.properties');
    writeFileSync(file, await outputOf('kafka-lab broker config 1'));
    await outputOf('kafka-lab broker stop 1');
    await start(`${file} --override broker.rack=east`);
    expect(await outputOf(`kafka-broker-api-versions ${server}`)).toContain('(id: 1 rack: east');
    await outputOf('kafka-lab broker stop 1');
    await outputOf('kafka-lab broker start 1 --broker-config broker.rack=west');
    expect(await outputOf('kafka-lab events')).toContain('broker 1: is now in rack west');
    if (profile === '4.3-kraft') {
      const segment = '/var/kafka/data-2/__cluster_metadata-0/00000000000000000000.log';
      const dump = await outputOf(`kafka-dump-log --cluster-metadata-decoder --files ${segment}`);
      const racks = [...dump.matchAll(/"brokerId":1,.*"rack":([^,]+)/g)].map(([, rack]) => rack);
      expect(racks).toEqual(['null', '"east"', '"west"']);
    }
    await outputOf('kafka-lab broker stop 1');
    writeFileSync(
      file,
      (await outputOf('kafka-lab broker config 1')).replace('.id=1', '.id=9').replace('data-1', 'data-9'),
    );
    if (profile === '4.3-kraft') await formatted(file, '', 'MkU3OEVBNTcwNTJENDM2Qg');
    await start(file);
    expect(await outputOf(`kafka-broker-api-versions ${server}`)).toContain('localhost:9092 (id: 9');
    expect(await outputOf('kafka-lab broker start 1', 1)).toContain('port 9092 is taken by node 9');
    await showAll();
  },
);

test.each([
  ['2.8-zk', 0],
  ['4.3-kraft', 0],
  ['4.3-kraft', 101],
  ['3.9-zk', 2147483644],
  ['4.3-kraft', 2147483644],
])('%s: ids can start at %i', async (profile, firstId) => {
  await outputOf(`kafka-lab init --seed 1 --profile ${profile} --first-id ${firstId}`);
  await outputOf('kafka-lab broker add');
  expect(await addresses()).toEqual([0, 1, 2, 3].map((at) => `${firstId + at}@localhost:${9092 + at}`));
  await useTopic(4);
  await outputOf(`kafka-lab broker stop ${firstId}`);
  await outputOf(`kafka-lab broker start ${firstId}`);
  await outputOf(`kafka-lab assert "broker ${firstId} running"`);
  await showAll(firstId);
});
