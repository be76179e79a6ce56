// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the syntax of a compose file
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readLink } from '../../../../src/features/course/share/linkText';
import { kafkaImageOf } from '../../../../src/features/otherClusters/compose/images';
import { topicsInScript } from '../../../../src/features/otherClusters/compose/plannedTopics';
import { parseEnvFile, Variables } from '../../../../src/features/otherClusters/compose/variables';
import { namesIn } from '../../../projectFiles';
import { User } from '../../course/share/user';

const folder = join(import.meta.dirname, 'files');
const fixture = (name: string) => readFileSync(join(folder, name), 'utf8');
const init = 'kafka-lab init --seed 7 --compose compose.yml';
const list = 'kafka-topics --bootstrap-server localhost:9092 --list';

function userWith(text: string, files: Readonly<Record<string, string>> = {}): User {
  const user = new User();
  for (const [name, content] of Object.entries({ 'compose.yml': text, ...files })) user.write(name, content);
  return user;
}

const names = namesIn(folder).flatMap((name) => /^(.*)\.yml$/.exec(name)?.[1] ?? []);

test.each(names)('%s gives its expected results', async (name) => {
  const user = userWith(fixture(`${name}.yml`));
  const { stdout, stderr } = await user.run(init);
  expect(stderr).toBe('');
  const { brokers } = JSON.parse(await user.ok('kafka-lab status --format json')).data;
  const resultOf = async ([kind, ...words]: readonly string[]) => {
    if (kind === 'brokers') return brokers.map(({ id }: { id: number }) => id);
    if (kind === 'mode') return [stdout.includes('(KRaft)') ? 'kraft' : 'zk'];
    if (kind === 'release') return [/has Kafka (\d\.\d)/.exec(stdout)?.[1]];
    const [address, tool, container] = words.slice(0, -1).reverse();
    const command = kind === 'host' ? 'kafka-topics' : `docker exec ${container} ${tool}`;
    const { exitCode } = await user.run(`${command} --bootstrap-server ${address} --list`);
    return [...words.slice(0, -1), exitCode === 0 ? 'ok' : 'fails'];
  };
  const expected = fixture(`${name}.expect`).trim().split('\n');
  const actual = [];
  for (const words of expected.map((line) => line.split(' ')))
    actual.push([words[0], ...(await resultOf(words))].join(' '));
  expect(actual).toEqual(expected);
});

test('the topics of a file exist, also after reset', async () => {
  expect(await userWith(fixture('local-with-helper.yml')).ok(init, list)).toBe('carp\n');
  const user = userWith(fixture('wurstmeister-host-name.yml'));
  const described = await user.ok(init, 'kafka-lab reset --yes', list.replace('--list', '--describe'));
  expect(described).toMatch(/addresses.*cleanup.policy=compact/);
  expect(described).toMatch(/letters.*PartitionCount: 2/);
});

test('a helper with a wrong address creates no topic', async () => {
  const user = userWith(fixture('local-with-helper.yml').replace('server pond:21092', 'server pond:9092'));
  expect((await user.run(init)).stderr).toContain('has not created the topic carp: it reaches no broker');
  expect(await user.ok(list)).not.toContain('carp');
});

test('no secret reaches the cluster, its export or its link', async () => {
  const user = userWith(
    `services:
  kafka:
    image: apache/kafka:3.9.0 # sesame1
    ports: [{ target: 9092, published: "\${PORT}" }]
    volumes: [./server.properties:/mnt/shared/config/server.properties:ro]
    env_file: .env
    environment: [KAFKA_SSL_KEY_PASSWORD=sesame2, KAFKA_OPTS=-Dkey=sesame3, "KAFKA_PLUGIN_TOKEN=\${TOKEN}"]
  db:
    image: postgres
    command: postgres --password sesame4
    environment: { POSTGRES_PASSWORD: sesame5 }
`,
    {
      '.env': 'PORT=9092\nTOKEN=sesame6\n',
      'server.properties': `process.roles=broker,controller
node.id=5
controller.quorum.voters=5@localhost:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://localhost:9092
ssl.keystore.password=sesame7
`,
    },
  );
  expect(await user.ok(init)).toContain('These services are left out: db');
  await user.ok(list.replace('--list', '--create --topic orders'), 'kafka-lab export out.klab');
  const link = await user.link();
  const content = JSON.stringify(readLink(link.slice(link.indexOf('#') + 1)));
  expect(content).toContain('5@localhost:9093');
  const other = new User();
  await other.ok(`kafka-lab import ${join(user.folder, 'out.klab')}`);
  expect([content, readFileSync(user.file, 'latin1'), readFileSync(other.file, 'latin1')].join()).not.toContain(
    'sesame',
  );
  expect(await new User().ok(`kafka-lab open --yes ${link}`, list)).toBe('orders\n');
});

test('a failed check of the image leaves an exited container', async () => {
  const text = fixture('cp-zk-single.yml');
  const withPort = await userWith(text.replace('KAFKA_BROKER_ID', 'KAFKA_PORT')).run(init);
  expect(withPort.stderr).toMatch(/^compose.yml:15: depot has exited: .*KAFKA_PORT is deprecated/);
  const latest = text.replace('cp-kafka:7.6.1', 'cp-kafka:latest');
  expect((await userWith(latest).run(init)).stderr).toContain('has Kafka 4, which cannot use ZooKeeper');
  await userWith(latest).ok(`${init} --profile 3.9-zk`, list.replace('9092', '9192'));
});

const mistakesOf = async (user: User): Promise<string[]> =>
  JSON.parse(await user.ok('kafka-lab status --format json')).data.compose.mistakes.map(
    ({ file = '', line, text }: Record<string, string>) => `${file}:${line} ${text}`,
  );

test('what Compose refuses is a mistake with its line, also in the override file', async () => {
  const user = userWith(
    'services:\n  k:\n    image: apache/kafka\n    depends_on: [zk]\n    volumes: ["logs:/a"]\n    env_file: a.env\n',
    { 'compose.override.yml': 'services:\n  k:\n    ports: ["9092:9092"]\n    networks: [back]\n    enviroment: {}\n' },
  );
  await user.ok(init, list);
  expect((await mistakesOf(user)).map((each) => each.replace('Docker Compose refuses the file: ', ''))).toEqual([
    ':4 services.zk is not defined',
    ':5 volumes.logs is not defined',
    ':6 there is no file a.env',
    'compose.override.yml:4 networks.back is not defined',
    'compose.override.yml:5 it knows no key enviroment here',
  ]);
});

const kraft = (prefix: string, more: string) =>
  `{ ${prefix}PROCESS_ROLES: "broker,controller", ${prefix}ADVERTISED_LISTENERS: "PLAINTEXT://k:9092", ${more} }`;
const twoVoters = 'KAFKA_CFG_NODE_ID: 1, KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: "1@k:9093,2@l:9093"';

test.each([
  ['confluentinc/cp-kafka:7.5.0', kraft('KAFKA_', 'CLUSTER_ID: shop'), 'does not appear to be a valid UUID'],
  ['bitnamilegacy/kafka:3.7', kraft('KAFKA_CFG_', 'KAFKA_CFG_BROKER_ID: 1'), 'KAFKA_CFG_NODE_ID is required'],
  ['bitnamilegacy/kafka:3.7', kraft('KAFKA_CFG_', twoVoters), 'the same KAFKA_KRAFT_CLUSTER_ID'],
  ['apache/kafka:4.1.0', kraft('KAFKA_CFG_', twoVoters), 'does not read KAFKA_CFG_*'],
  ['confluentinc/cp-kafka', '{ KAFKA_ZOOKEEPER_CONNECT: zk }', '--profile 3.9-zk --force'],
])('%s exits at its start (%#)', async (image, environment, cause) => {
  const user = userWith(`services: { k: { image: "${image}", environment: ${environment} } }`);
  expect((await user.run(init)).stderr).toContain(cause);
});

test.each([
  ['links: ["zookeeper:zk"], ports: ["9092:9092"]', 'zk', ''],
  ['network_mode: "service:zookeeper"', 'localhost', '"9092:9092"'],
])('Kafka finds ZooKeeper with %s', async (keys, host, ports) => {
  const user = userWith(`services:
  zookeeper: { image: zookeeper, ports: [${ports}] }
  k: { image: wurstmeister/kafka, ${keys},
    environment: [KAFKA_ZOOKEEPER_CONNECT=${host}:2181, KAFKA_ADVERTISED_HOST_NAME=localhost] }`);
  await user.ok(init, list);
  expect(await mistakesOf(user)).toEqual([]);
});

test("Kafka's volume without ZooKeeper's has the id of the earlier cluster", async () => {
  const text = (zooKeeperMounts: string) => `volumes: { logs: {}, znodes: {} }
services:
  zk: { image: bitnami/zookeeper, volumes: [${zooKeeperMounts}], environment: [ALLOW_ANONYMOUS_LOGIN=yes] }
  k: { image: bitnami/kafka:2.8, volumes: ["logs:/bitnami"],
    environment: [KAFKA_CFG_ZOOKEEPER_CONNECT=zk:2181, ALLOW_PLAINTEXT_LISTENER=yes] }`;
  const again = ['docker compose down', 'docker compose up -d'];
  const user = userWith(text(''));
  expect(await user.ok(init, ...again, ...again, 'docker compose logs k')).toContain('InconsistentClusterIdException');
  const [{ id }] = JSON.parse(await user.ok('kafka-lab broker list --format json')).data;
  expect((await user.run(`kafka-lab broker start ${id}`)).stderr).toContain('InconsistentClusterIdException');
  await user.ok(`kafka-lab fault lose-disk ${id}`, `kafka-lab broker start ${id}`);
  user.write('compose.yml', text('"znodes:/bitnami"'));
  await user.ok('docker compose down -v', 'docker compose up -d', ...again);
  expect(await mistakesOf(user)).toEqual([]);
});

test('a project of release 1.1.0 opens, and a damaged one gets one message', async () => {
  const reason = ['any sentence', 'cp:8'];
  const program = { kind: 'kafka', properties: {}, origins: {} };
  const container = {
    name: 'k',
    service: 'k',
    image: 'cp:8',
    hostName: 'k',
    aliases: [],
    ports: [],
    mounts: [],
    line: 2,
  };
  const stored = (more: object) => {
    const containers = [{ ...container, program, exitsAtStart: { code: 1, reason, line: 2 }, ...more }];
    return JSON.stringify({ 'kafka-lab-project': { name: 'a', file: 'a.yml', profile: '4.3-kraft', containers } });
  };
  expect((await userWith(stored({})).run(init)).stderr).toContain('a.yml:2: k has exited: cp:8 has Kafka 4');
  const { exitCode, stderr } = await userWith(stored({ colour: 'red' })).run(init);
  expect([exitCode, stderr]).toEqual([1, expect.stringMatching(/^.*damaged \(containers.0.colour\).*\n$/)]);
});

test('extends, and a quoted text that only Docker accepts', async () => {
  const base = 'services:\n  base:\n    image: apache/kafka:4.1.0\n    ports: ["9092:9092"]\n';
  const text =
    'services:\n  kafka:\n    extends: { file: base.yml, service: base }\n    labels:\n      a: "b\n      c"\n';
  await userWith(text, { 'base.yml': base }).ok(init, list);
});

describe('bad input gets one message, and no cluster', () => {
  const service = (line: string) => `services:\n  kafka:\n    image: apache/kafka\n    ${line}\n`;
  const aliases = Array.from({ length: 20 }, (_, at) => `a${at + 1}: &a${at + 1} [*a${at}, *a${at}]`);
  test.each([
    ['', 'it has no services'],
    ['services: [', 'not valid YAML'],
    ['services:\n  kafka:\n    image: spotify/kafka', 'compose.yml:2: kafka-lab does not know the image spotify/kafka'],
    [service('ports: [abc]'), 'compose.yml:4: a port is not valid'],
    [service('ports: ["1-60000:1-60000"]'), 'more than 1000 ports'],
    [service('hostname: ${HOST:?}'), 'the variable HOST needs a value'],
    [service('hostname: *nothing'), 'there is no anchor &nothing'],
    [service('image: postgres'), 'the key image is there twice'],
    [service('volumes: [./a:/mnt/shared/config/server.properties]'), 'There is no file ./a'],
    ['a: &a [*a]', 'nested more than 50'],
    ['['.repeat(10_000), 'nested more than 50'],
    [['a0: &a0 x', ...aliases].join('\n'), 'more than 100000 values'],
    ['#'.repeat(1_000_001), 'more than 1000000 bytes'],
  ])('%#', async (text, message) => {
    const user = userWith(text);
    const { stderr, exitCode } = await user.run(init);
    expect([exitCode, stderr.trim().split('\n')]).toEqual([1, [expect.stringContaining(message)]]);
    expect(existsSync(user.file)).toBe(false);
  });
});

test('variables', () => {
  const values = parseEnvFile('A=1 # one\nexport B="$A\\$"\nC=\'$A\'\nEMPTY=\n# D=1', new Variables(() => undefined));
  const text = '$A ${B} ${C} ${EMPTY:-x} [${EMPTY-x}] ${D:-${A:-2}} ${A:+y} [${D+y}] $$A';
  expect(new Variables((name) => values.get(name)).expand(text, 1)).toBe('1 1$ $A x [] 1 y [] $A');
});

test.each([
  ['registry.example:5000/mirror/confluentinc/cp-kafka:7.4.0.arm64', [3, 4]],
  ['confluentinc/cp-enterprise-kafka:5.5.1', [2, 5]],
  ['bitnamilegacy/kafka:3.6.1-debian-11-r0@sha256:0a1b', [3, 6]],
  ['bitnami/kafka:2', [2, 8]],
  ['wurstmeister/kafka:2.12-2.5.0', [2, 5]],
  ['apache/kafka@sha256:0a1b', undefined],
])('the release of %s', (reference, release) => {
  expect(kafkaImageOf(reference)).toMatchObject({ release });
});

test('the topics in a script', () => {
  const script = `N=3
    # kafka-topics --create --topic comment
    for t in a b; do /opt/kafka/bin/kafka-topics.sh --create \\
      --topic "$t" --partitions \${N}; done && kafka-topics --list`;
  expect([...topicsInScript(script, () => undefined)]).toMatchObject([
    { name: 'a', partitions: 3 },
    { name: 'b', partitions: 3 },
  ]);
});
