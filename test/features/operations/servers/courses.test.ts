import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { runAsProgram } from '../../../../src/entry/commands';
import { commandNames } from '../../../../src/features/common/commandsOnPath/links';
import { clusterKind } from '../../../../src/features/operations/docker/clusterKind';
import { newFolder, TestSession } from '../../../host/shell/testSession';

// The traps of courses. This shell starts no programs of the computer.

let folder: string;
let shell: TestSession;

beforeEach(() => {
  folder = newFolder();
  shell = new TestSession({
    folder,
    environment: { HOME: folder, TZ: 'UTC', XDG_DATA_HOME: folder },
    tools: {
      names: commandNames,
      run: ({ name, argv }, streams) => runAsProgram(name, argv, streams),
      simulatesDocker: (command) => clusterKind(command) === 'compose',
    },
  });
});
afterEach(() => rmSync(folder, { recursive: true }));

async function run(line: string, exitCode = 0): Promise<string> {
  const result = await shell.run(line);
  expect(result.exitCode, `${line}: ${result.output}`).toBe(exitCode);
  return result.output;
}

const startZooKeeper = `kafka-lab init --empty --profile 2.8-zk --seed 1
  printf 'dataDir=/tmp/zookeeper\\nclientPort=2181\\n' > zk; zookeeper-server-start -daemon zk
  printf 'log.dirs=/data/kafka\\nzookeeper.connect=localhost:2181\\n' > server`;
const start = 'kafka-server-start -daemon server';

test('the znodes of Kafka are below the path in zookeeper.connect', async () => {
  const [root, chroot] = ['localhost:2181', 'localhost:2181/apps/kafka'];
  const znodes = (at: string, line: string) => run(`zookeeper-shell ${at} ${line} 2>&1 | tail -1`);
  await run(startZooKeeper);
  await znodes(root, 'create /mine x');
  await run(`${start} --override broker.id=0 --override zookeeper.connect=${chroot}`);
  const create = '--create --topic a --partitions 1 --replication-factor 1';
  expect(await run(`kafka-topics --zookeeper ${chroot} ${create}`)).toBe('Created topic a.\n');
  expect(await run(`kafka-topics --zookeeper ${root} ${create}`, 1)).toContain('available brokers: 0.');
  expect(await znodes(root, 'ls /')).toBe('[apps, mine, zookeeper]\n');
  expect(await znodes(root, 'get /apps')).toBe('null\n');
  expect(await znodes(root, 'ls /apps/kafka/brokers/ids')).toBe('[0]\n');
  expect(await znodes(root, 'ls /brokers/ids')).toBe('Node does not exist: /brokers/ids\n');
  expect(await znodes(chroot, 'ls /')).toMatch(/^\[admin, brokers, .*, log_dir_event_notification\]/);
  const alter = `kafka-configs --zookeeper ${root} --alter --entity-name a --entity-type`;
  expect(await run(`${alter} topics --add-config retention.ms=1`, 1)).toContain("Topic 'a' does not exist.");
  expect(await run(`${alter} users --add-config producer_byte_rate=1`, 1)).toContain('use the path /apps/kafka');
  await run(`kafka-topics --zookeeper ${chroot} --delete --topic a`);
  expect(await run('kafka-topics --bootstrap-server localhost:9092 --list')).not.toContain('a');
  expect(await run(`kafka-lab broker stop 0; ${start} --override broker.id=0`, 1)).toContain('another cluster');
});

test.each([
  ['$id', '[1, 2]'],
  ['-1', '[1001, 1002]'],
])('only different machines can have the same log.dirs, with broker.id=%s', async (id, ids) => {
  await run(startZooKeeper);
  const broker = `${start} --override broker.id=${id} --override listeners=PLAINTEXT:`;
  await run(`for id in 1 2; do ${broker}//node$id:9092; done; id=3; ${broker}//node2:9099`);
  expect(await run('zookeeper-shell localhost:2181 ls /brokers/ids')).toContain(ids);
});

const zk = { image: 'confluentinc/cp-zookeeper:7.4.0', environment: { ZOOKEEPER_CLIENT_PORT: 2181 } };
const app = { image: 'example/app', environment: { BROKERS: 'kafka:9092' } };
const broker = (listeners = 'PLAINTEXT://localhost:9092', tag = '7.4.0', more = {}) => ({
  image: `confluentinc/cp-kafka:${tag}`,
  ports: ['9092:9092'],
  environment: {
    KAFKA_ZOOKEEPER_CONNECT: 'zk:2181',
    KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1,
    KAFKA_ADVERTISED_LISTENERS: listeners,
    ...more,
  },
});

async function adviceFor(services: object) {
  writeFileSync(join(folder, 'compose.yml'), stringify({ services }));
  await run('kafka-lab init --compose compose.yml --seed 1');
  return JSON.parse(await run('kafka-lab status --format json')).data.compose;
}

const map = 'PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT';
const onePort = { KAFKA_LISTENERS: 'PLAINTEXT://:9092,HOST://:29092', KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: map };

test.each([
  [{ app, kafka: broker('PLAINTEXT://kafka:9092,HOST://localhost:9092', '6.1.0', onePort) }, ['9092:29092']],
  [{ app, kafka: broker(undefined, '6.0.1') }, ['kafka:19092', map, 'PLAINTEXT://kafka:19092,HOST://localhost:9092']],
  [
    { kafka: { ...broker('PLAINTEXT://kafka:9092,HOST://localhost:9092', '5.5.0', onePort), ports: ['9092:29092'] } },
    ['9092:9092', 'PLAINTEXT://kafka:29092,HOST://localhost:9092', 'PLAINTEXT://:29092,HOST://:9092'],
  ],
])('only an image before Kafka 2.7 gets a port for each advertised listener (%#)', async (services, values) => {
  expect((await adviceFor({ zk, ...services })).edits.map(({ value }) => value)).toEqual(values);
});

test('the port on this computer moves if a working container needs the old one', async () => {
  const waiting = { image: 'example/app', depends_on: ['kafka'] };
  await adviceFor({ zk, waiting, kafka: broker('PLAINTEXT://kafka:9092', '5.0.0') });
  expect(await run('kafka-lab status')).toContain('PLAINTEXT://kafka:9092,HOST://localhost:19092');
});

test.each([
  ['runs ZooKeeper', { zk: { build: './zookeeper' }, kafka: broker() }],
  ...['192.0.2.10', 'kafka.example.com'].map((hostname): [string, object] => [
    hostname,
    { zk, kafka: { ...broker(`PLAINTEXT://${hostname}:9092`), hostname } },
  ]),
])('a correct file gets only an unknown: %s', async (text, services) => {
  expect(await adviceFor(services)).toMatchObject({
    mistakes: [],
    unknowns: [{ text: expect.stringContaining(text) }],
  });
  await run('kafka-topics --bootstrap-server localhost:9092 --list');
});

const wurstmeister = {
  image: 'wurstmeister/kafka',
  environment: { KAFKA_ZOOKEEPER_CONNECT: 'zk:2181', KAFKA_ADVERTISED_HOST_NAME: 'kafka' },
};

test.each([
  ['zk', '/var/lib/zookeeper/data, /var/lib/zookeeper/log', { ...zk, volumes: ['./z:/var/lib/zookeeper'] }],
  ['kafka', 'Mount these: /var/lib/kafka/data', { ...broker(), volumes: ['./k:/var/lib/kafka'] }],
  ['kafka', 'KAFKA_LOG_DIRS', { ...wurstmeister, volumes: ['./k:/kafka'] }],
])('a volume of %s that keeps nothing gets the note "%s"', async (service, text, definition) => {
  const { notes } = await adviceFor({ zk, kafka: broker(), [service]: definition });
  expect(notes.filter(({ kind }) => kind === 'volume')).toMatchObject([
    { service, text: expect.stringContaining(text) },
  ]);
});

test("a container's shell reads mounted files", async () => {
  await run('echo one > rows');
  await adviceFor({ zk, kafka: { ...broker(), volumes: ['./rows:/data/rows', '.:/all'] } });
  expect(await run(`docker compose exec kafka bash -c 'cat /data/rows; wc -c < /all/rows'`)).toBe('one\n4\n');
});

test('docker stays simulated while a lab hides the cluster of a compose file', async () => {
  await adviceFor({ zk, kafka: broker() });
  await run('kafka-lab lab start 1');
  expect(await run('docker compose down -v', 127)).toContain('docker and sudo exist only for');
});
