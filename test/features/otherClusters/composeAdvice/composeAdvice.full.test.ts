import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';
import { runCommand } from '../../../../src/entry/commands';
import { innerInvocation, runWithInvocation } from '../../../../src/host/process/commandState';
import { capturingStreams } from '../../../../src/host/terminal/streams';
import { builtPackage } from '../../../builtPackage.mjs';

let folder = '';
const path = () => join(folder, 'compose.yml');
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-lab-advice-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Runs a command whose standard error is a terminal. The user presses Ctrl-C during its first wait. */
async function run(line: string, { from = 'here', input = '' } = {}) {
  const [name = '', ...argv] = line.split(' ');
  const printed = { 1: '', 2: '' };
  const streams = capturingStreams(new TextEncoder().encode(input), (stream, text) => {
    printed[stream] += text;
  });
  const environment = { HOME: folder, KAFKA_LAB_DEBUG: '1', KAFKA_LAB_FROM: from };
  const state = {
    ...innerInvocation({ folder, environment, ownsProcess: false }),
    sleep: async (ms: number) => (ms > 0 ? 130 : undefined),
  };
  const { exitCode } = await runWithInvocation(state, () =>
    runCommand(name, argv, { ...streams, language: 'en', isTerminal: (stream) => stream === 2 }),
  );
  streams.output.flush();
  return { exitCode, out: printed[1], err: printed[2] };
}

async function load(text: string) {
  writeFileSync(path(), text);
  const { exitCode, err } = await run('kafka-lab init --compose compose.yml --force --seed 7 --quiet');
  expect(exitCode, err).toBe(0);
}

type Service = { image: string; ports: string[]; environment: Record<string, string | number> };
const fileOf = (services: object) => stringify({ services }, { lineWidth: 0, defaultStringType: 'PLAIN' });
const factors = (count: number) => ({
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: count,
  KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: count,
  KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1,
});
const zk = { image: 'confluentinc/cp-zookeeper:7.6.1', environment: { ZOOKEEPER_CLIENT_PORT: 2181 } };
const client = (servers: string) => ({ image: 'example/app', environment: { BOOTSTRAP_SERVERS: servers } });
const app = client('k1:9092');

function confluent(id: number, ports: string[], advertised: string | undefined, more = {}): Service {
  const environment = { KAFKA_BROKER_ID: id, KAFKA_ZOOKEEPER_CONNECT: 'zk:2181', ...factors(1) };
  const listeners = advertised && { KAFKA_ADVERTISED_LISTENERS: advertised };
  return { image: 'confluentinc/cp-kafka:7.6.1', ports, environment: { ...environment, ...listeners, ...more } };
}

function apache(ports: string[], listeners: string, advertised: string, more = {}): Service {
  const environment = {
    KAFKA_NODE_ID: 1,
    KAFKA_PROCESS_ROLES: 'broker,controller',
    KAFKA_CONTROLLER_QUORUM_VOTERS: '1@k1:9099',
    KAFKA_CONTROLLER_LISTENER_NAMES: 'CONTROLLER',
    KAFKA_LISTENERS: `${listeners},CONTROLLER://:9099`,
    KAFKA_ADVERTISED_LISTENERS: advertised,
  };
  return { image: 'apache/kafka:4.1.0', ports, environment: { ...environment, ...factors(1), ...more } };
}

const two = {
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'IN:PLAINTEXT,OUT:PLAINTEXT,CONTROLLER:PLAINTEXT',
  KAFKA_INTER_BROKER_LISTENER_NAME: 'IN',
};
const [bothBound, bothAdvertised] = ['IN://:29092,OUT://:9092', 'IN://k1:29092,OUT://localhost:9092'];
const three = (broker: (id: number) => Service) => ({ zk, k1: broker(1), k2: broker(2), k3: broker(3) });

/** Edits the file as the text of `status` says. */
function follow(status: string): string {
  const lines = readFileSync(path(), 'utf8').split('\n');
  const addTo = (section: string, line: string, entry: string) => {
    const at = lines.findIndex((each, index) => index >= Number(line) && each.startsWith(`    ${section}:`));
    lines[at] = `${lines[at]!.replace(' []', '')}\n      ${entry}`;
  };
  for (const [, line, name, value] of status.matchAll(/^ {2}line (\d+): change (.+) to (\S+)$/gm)) {
    if (name !== 'the port') expect(lines[Number(line) - 1]).toContain(`${name}:`);
    lines[Number(line) - 1] = name === 'the port' ? `      - ${value}` : `      ${name}: ${value}`;
  }
  for (const [, line, name, value] of status.matchAll(/^ {2}line (\d+), service \S+: add (\w+) with the value (.+)/gm))
    addTo('environment', line!, `${name}: ${value}`);
  for (const [, line, value] of status.matchAll(/^ {2}line (\d+), service \S+: add to ports: (.+)/gm))
    addTo('ports', line!, `- ${value}`);
  return lines.join('\n');
}

// Each row: the services, the words of the diagnosis, a part of the line that it names, and the port after the repair.
const mistakes: Record<string, readonly [object, string, string, number]> = {
  'a service name for the host': [
    { k1: apache(['9092:9092'], 'PLAINTEXT://:9092', 'PLAINTEXT://k1:9092') },
    'this name does not resolve',
    'ADVERTISED',
    9092,
  ],
  'a service name for the host, which another container needs': [
    {
      k1: apache(['9092:9092'], 'PLAINTEXT://:9092', 'PLAINTEXT://k1:9092'),
      app: { image: 'example/app', depends_on: ['k1'] },
    },
    'this name does not resolve',
    'ADVERTISED',
    9092,
  ],
  'service names of three brokers': [
    three((id) => confluent(id, [`${9091 + id}:9092`], `PLAINTEXT://k${id}:9092`)),
    'this name does not resolve',
    'ADVERTISED',
    9092,
  ],
  'localhost between brokers': [
    three((id) => confluent(id, [`${9091 + id}:${9091 + id}`], `PLAINTEXT://localhost:${9091 + id}`)),
    'that container itself',
    'ADVERTISED',
    9092,
  ],
  'localhost for another container': [
    { zk, k1: confluent(1, ['9092:9092'], 'PLAINTEXT://localhost:9092'), app },
    'Clients in other containers cannot reach k1',
    'ADVERTISED',
    9092,
  ],
  'a client at the listener for this computer': [
    { k1: apache(['9092:9092'], bothBound, bothAdvertised, two), ui: app },
    'ui cannot use k1:9092.*Use k1:29092',
    'BOOTSTRAP_SERVERS',
    9092,
  ],
  'a client at its own localhost': [
    { k1: apache(['9092:9092'], bothBound, bothAdvertised, two), ui: client('localhost:9092') },
    'that container itself',
    'BOOTSTRAP_SERVERS',
    9092,
  ],
  'two brokers on one port': [
    three((id) => confluent(id, ['9092:9092'], bothAdvertised.replace('k1', `k${id}`), two)),
    'also publishes port 9092',
    '9092:9092',
    9092,
  ],
  'a controller on 0.0.0.0 in Kafka 3.9.0': [
    {
      k1: {
        ...apache(['9092:9092'], '', bothAdvertised, {
          ...two,
          KAFKA_LISTENERS: `${bothBound},CONTROLLER://0.0.0.0:9099`,
        }),
        image: 'apache/kafka:3.9.0',
      },
    },
    'nonroutable',
    'KAFKA_LISTENERS',
    9092,
  ],
  'no published port': [{ k1: apache([], bothBound, bothAdvertised, two) }, 'is not published', 'ADVERTISED', 9092],
  'another published port': [
    { k1: apache(['19092:9092'], bothBound, bothAdvertised, two) },
    'published at port 19092',
    'ADVERTISED',
    19_092,
  ],
  'a port that leads to the inner listener': [
    { k1: apache(['9092:29092'], bothBound, bothAdvertised, two) },
    'port 9092 is not published',
    '9092:29092',
    9092,
  ],
  'a listener on localhost': [
    { k1: apache(['9092:9092'], 'IN://:29092,OUT://localhost:9092', bothAdvertised, two) },
    'listens only on localhost:9092',
    'KAFKA_LISTENERS',
    9092,
  ],
  'too many replicas': [
    { k1: apache(['9092:9092'], bothBound, bothAdvertised, { ...two, ...factors(3) }) },
    'Consumer groups cannot read',
    'OFFSETS',
    9092,
  ],
  'an exit for 0.0.0.0': [
    { k1: apache(['9092:9092'], 'PLAINTEXT://:9092', 'PLAINTEXT://0.0.0.0:9092') },
    'has exited',
    'ADVERTISED',
    9092,
  ],
  'an exit without advertised listeners': [
    { zk, k1: confluent(1, ['9092:9092'], undefined) },
    'has exited',
    'k1',
    9092,
  ],
  'an exit without a protocol map': [
    { k1: apache(['9092:9092'], bothBound, bothAdvertised, { KAFKA_INTER_BROKER_LISTENER_NAME: 'IN' }) },
    'has exited',
    '',
    9092,
  ],
  'an exit for ZooKeeper at localhost': [
    {
      zk,
      k1: confluent(1, ['9092:9092'], 'PLAINTEXT://localhost:9092', { KAFKA_ZOOKEEPER_CONNECT: 'localhost:2181' }),
    },
    'has exited',
    'ZOOKEEPER_CONNECT',
    9092,
  ],
  'an exit for a wrong voter': [
    {
      k1: apache(['9092:9092'], bothBound, bothAdvertised, { ...two, KAFKA_CONTROLLER_QUORUM_VOTERS: '1@kafka:9099' }),
    },
    'has exited',
    'VOTERS',
    9092,
  ],
  "Bitnami's variables": [
    {
      zk,
      k1: {
        image: 'bitnami/kafka:3.4',
        ports: ['9092:9092'],
        environment: { KAFKA_CFG_ZOOKEEPER_CONNECT: 'zk:2181', ALLOW_PLAINTEXT_LISTENER: 'yes' },
      },
    },
    'this name does not resolve',
    'k1',
    9092,
  ],
  "wurstmeister's host name": [
    {
      zk,
      k1: {
        image: 'wurstmeister/kafka:2.13-2.8.1',
        ports: ['9092:9092'],
        environment: { KAFKA_ZOOKEEPER_CONNECT: 'zk:2181', KAFKA_ADVERTISED_HOST_NAME: 'k1' },
      },
    },
    'this name does not resolve',
    'HOST_NAME',
    9092,
  ],
};

test.each(Object.entries(mistakes))('the advice repairs %s', async (_, [services, words, lineText, port]) => {
  const text = fileOf(services);
  await load(text);
  const { out: status } = await run('kafka-lab status');
  const [, line] = new RegExp(`^compose.yml:(\\d+): .*${words}`, 'm').exec(status) ?? [];
  expect(text.split('\n')[Number(line) - 1], status).toContain(lineText);
  const repair = /^To fix.*\n(?: {2}.*\n)+/m.exec(status)?.[0];
  expect(repair, status).toBeDefined();
  expect((await run('kafka-lab explain')).out).toContain(repair);

  await load(follow(status));
  expect((await run('kafka-lab status')).out, status).not.toMatch(/compose\.yml:\d+: (?!Note)|wrong address/);
  const server = `--bootstrap-server localhost:${port}`;
  const brokerCount = Object.keys(services).filter((name) => /^k\d/.test(name)).length;
  await run(`kafka-topics ${server} --create --topic orders --partitions 3 --replication-factor ${brokerCount}`);
  await run(`kafka-console-producer ${server} --topic orders`, { input: 'tea\n' });
  const read = await run(`kafka-console-consumer ${server} --topic orders --from-beginning --max-messages 1`);
  expect(read.out, read.err).toContain('tea\n');
  expect(await run(`kafka-topics ${server} --describe --under-replicated-partitions`)).toMatchObject({ out: '' });
  if ('app' in services)
    expect((await run('kafka-topics --bootstrap-server k1:9092 --list', { from: 'inside' })).out).toContain('orders');
});

describe('a file without a mistake', () => {
  test('gets no advice, also while a broker is stopped', async () => {
    const advertised = (id: number) => `IN://k${id}:29092,OUT://localhost:${9091 + id}`;
    await load(fileOf(three((id) => confluent(id, [`${9091 + id}:${9091 + id}`], advertised(id), two))));
    await run('kafka-lab broker stop 2');
    expect((await run('kafka-lab status --format json')).out.replace(/\s/g, '')).toContain('"mistakes":[],"edits":[]');
  });

  test('may be only for containers. Then explain says how to open it to this computer', async () => {
    await load(fileOf({ k1: apache([], 'PLAINTEXT://:9092', 'PLAINTEXT://k1:9092') }));
    expect((await run('kafka-lab status')).out).not.toContain('compose.yml:');
    const list = 'kafka-topics --bootstrap-server localhost:9092 --list';
    expect((await run(list)).err).toContain('with the address k1:9092');
    await load(follow((await run('kafka-lab explain broker 1')).out));
    expect((await run(list)).exitCode).toBe(0);
  });
});

describe('what is no mistake', () => {
  const single = (advertised = 'localhost', more = {}) =>
    apache(['9092:9092'], 'PLAINTEXT://:9092', `PLAINTEXT://${advertised}:9092`, more);
  const advice = async () => JSON.parse((await run('kafka-lab status --format json')).out).data.compose;
  const probe = { image: 'example/probe', environment: { JMX_BROKER: 'k1:9999', WAIT_FOR: 'k1:9092' } };

  test.each([
    ['other services', { k1: single(), db: { image: 'postgres' }, probe }, ''],
    ['a random port', { k1: { ...single('k1'), ports: ['9092'] } }, 'notes address'],
    ['a port that the working clients do not need', { k1: single('k1'), app }, 'notes address'],
    [
      'transactions',
      { k1: single('localhost', { KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 3 }) },
      'notes replication',
    ],
    ['a key without effect', { k1: { ...single(), restart: 'always', tty: true } }, 'notes not-simulated'],
    [
      'an image that is gone',
      { k1: single(), zk: { image: 'bitnami/zookeeper', environment: ['ALLOW_ANONYMOUS_LOGIN=yes'] } },
      'notes image',
    ],
    [
      'no port for this computer, and a service that depends on the broker',
      { k1: apache([], bothBound, bothAdvertised, two), app: { image: 'example/app', depends_on: ['k1'] } },
      'notes address',
    ],
    [
      'a volume that Kafka does not use',
      { k1: { ...single(), volumes: ['./data:/var/lib/kafka/data'] } },
      'notes volume',
    ],
    [
      'a volume that Kafka uses',
      { k1: { ...single('localhost', { KAFKA_LOG_DIRS: '/data' }), volumes: ['./data:/data'] } },
      '',
    ],
    ["Docker Machine's address", { k1: single('192.168.99.100') }, 'notes host'],
    ['a private address', { k1: single('10.0.0.5') }, 'unknowns host'],
  ])('%s', async (_, services, expected) => {
    await load(fileOf(services));
    const found = await advice();
    const kinds = ['mistakes', 'edits', 'notes', 'unknowns'].flatMap((list) =>
      found[list].map(({ kind }: { kind: string }) => `${list} ${kind}`),
    );
    expect(kinds.join()).toBe(expected);
  });

  test("the advice for this computer keeps the address of the file's client", async () => {
    const k1 = apache(['9092:9092'], bothBound, 'IN://k1:29092,OUT://k1:9092', two);
    await load(fileOf({ k1, app }));
    await load(follow((await run('kafka-lab explain broker 1')).out));
    expect(await advice()).toMatchObject({ mistakes: [], notes: [] });
    expect(readFileSync(path(), 'utf8')).toContain('OUT://k1:9092');
  });
});

test('a malformed listener is a mistake in its own line, and gets no guessed repair', async () => {
  await load(fileOf({ k1: apache(['9092:9092'], bothBound, 'IN://k1:29092,OUT://localhost', two) }));
  const { mistakes, edits } = JSON.parse((await run('kafka-lab status --format json')).out).data.compose;
  expect(edits).toEqual([]);
  const lines = readFileSync(path(), 'utf8').split('\n');
  expect(mistakes.map(({ line }) => lines[line - 1])).toEqual([expect.stringContaining('ADVERTISED_LISTENERS')]);
  expect((await run('kafka-lab status')).out).not.toContain('kafka-server-start');
});

describe('the hint of a tool', () => {
  test.each([
    ['here', 'localhost:29092', 'localhost:19092'],
    ['here', 'k1:29092', 'localhost:19092'],
    ['here', 'localhost:9092', 'localhost:19092'],
    ['container:k1', 'localhost:9092', 'k1:29092'],
  ])('from %s replaces %s by %s', async (from, typed, working) => {
    const k1 = apache(['19092:9092', '29092:29092'], bothBound, 'IN://k1:29092,OUT://localhost:19092', two);
    await load(fileOf({ k1: { ...k1, container_name: 'k1' } }));
    const list = (address: string) => run(`kafka-topics --bootstrap-server ${address} --list`, { from });
    expect((await list(typed)).err).toContain(`Use: --bootstrap-server ${working}\n`);
    expect((await list(working)).exitCode).toBe(0);
  });

  test('points to the mistake if no address works', async () => {
    await load(fileOf({ k1: apache(['9092:9092'], 'PLAINTEXT://:9092', 'PLAINTEXT://k1:9092') }));
    const { err } = await run('kafka-topics --bootstrap-server localhost:9092 --list');
    expect(err).toContain('line 12 of compose.yml has a mistake');
  });
});

test('createCluster reads a compose file', async () => {
  writeFileSync(path(), fileOf({ k1: apache(['9092:9092'], bothBound, bothAdvertised, two) }));
  const cluster = await builtPackage().createCluster({ compose: path(), seed: 7 });
  onTestFinished(cluster.close);
  const { stdout } = await cluster.run('kafka-broker-api-versions --bootstrap-server localhost:9092');
  expect(stdout).toContain('localhost:9092 (id: 1 ');
});
