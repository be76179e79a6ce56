import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Console } from '../../../../property/console';
import { terminalFolder } from '../terminalFolder';

const server = '--bootstrap-server localhost:9092';

async function labAfter(...lines) {
  const lab = new Console();
  onTestFinished(() => lab.remove());
  await lab.ok(...lines);
  return lab;
}

const oneLine = (text) => text.replaceAll(/\s+/g, ' ');
const create = (topic, options) => `kafka-topics ${server} --create --topic ${topic} ${options}`;
const minimum = '--config min.insync.replicas=2';

/** Runs the repair of this kind, and returns the partitions of its plan. */
async function applyRepair(lab, topic, kind) {
  const { diagnoses } = JSON.parse(await lab.ok(`kafka-lab explain ${topic} --format json`)).data;
  const { plan = '{"partitions":[]}', commands } = diagnoses[0].repairs.find((each) => each.kind === kind);
  writeFileSync(join(lab.home, 'plan.json'), plan);
  await lab.ok(...commands.map((words) => words.join(' ')), 'kafka-lab settle');
  return JSON.parse(plan).partitions.map((each) => `${each.topic}-${each.partition}`);
}

const underMinimum = async (lab) =>
  (await lab.ok(`kafka-topics ${server} --describe --under-min-isr-partitions`)).match(/(?<=Topic: )\w+/g) ?? [];

test('more replicas mend all topics that have too few for a minimum of their own', async () => {
  const lab = await labAfter(
    'kafka-lab init --profile 2.8-zk --seed 7',
    create('pay', `--partitions 3 --replication-factor 1 ${minimum}`),
    create('other', `--replication-factor 1 ${minimum}`),
  );
  expect(oneLine(await lab.ok('kafka-lab explain pay --all'))).toContain('Then: All 4 partitions are healthy');
  expect(await applyRepair(lab, 'pay', 'more-replicas')).toEqual(['pay-0', 'pay-1', 'pay-2', 'other-0']);
  expect(await underMinimum(lab)).toEqual([]);
});

test("more replicas mend all topics that have the brokers' minimum", async () => {
  const lab = await labAfter(
    'kafka-lab init --profile 2.8-zk --seed 7 --broker-config min.insync.replicas=2',
    create('pay', '--replica-assignment 1'),
    create('other', '--replica-assignment 2'),
  );
  expect(await applyRepair(lab, 'pay', 'more-replicas')).toEqual(['pay-0', 'other-0']);
  expect(await underMinimum(lab)).toEqual([]);
});

test('a replacement moves all replicas of a broker that is gone', async () => {
  const lab = await labAfter(
    'kafka-lab init --seed 7',
    create('pay', '--replica-assignment 1:3,2:3,1:2'),
    'kafka-lab broker stop 3',
    `kafka-cluster unregister ${server} --id 3`,
  );
  expect(await applyRepair(lab, 'pay', 'replace-replicas')).toEqual(['pay-0', 'pay-1']);
  expect(await lab.ok(`kafka-topics ${server} --describe --under-replicated-partitions`)).toBe('');
});

const service = (id, roles, more = {}) => ({
  image: 'apache/kafka:4.3.1',
  ...(roles !== 'controller' && { ports: ['9092:9092'] }),
  ...more,
  environment: {
    KAFKA_NODE_ID: id,
    KAFKA_PROCESS_ROLES: roles,
    KAFKA_LISTENERS: [roles !== 'controller' && 'PLAINTEXT://:9092', roles !== 'broker' && 'CONTROLLER://:9093']
      .filter(Boolean)
      .join(),
    ...(roles !== 'controller' && { KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://localhost:9092' }),
    KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT',
    KAFKA_CONTROLLER_LISTENER_NAMES: 'CONTROLLER',
    KAFKA_CONTROLLER_QUORUM_VOTERS: '1@one:9093',
    KAFKA_LOG_DIRS: '/data',
  },
});

/** One broker is too few for the default replication factor of the offsets. */
async function composeLab(services) {
  const lab = await labAfter();
  writeFileSync(join(lab.home, 'compose.yml'), JSON.stringify({ services }, undefined, 2));
  await lab.ok(
    'kafka-lab init --seed 7 --compose compose.yml',
    create('pay', '--partitions 1'),
    'kafka-lab produce pay a b',
  );
  return lab;
}

test.each([
  ['deletes all topics: pay.', { one: service(1, 'broker,controller') }],
  ['loses 2 records.', { one: service(1, 'controller'), two: service(2, 'broker') }],
])('an edit of a compose file first says that it %s', async (loss, services) => {
  const lab = await composeLab(services);
  const page = await lab.ok('kafka-lab explain');
  const warning = page.slice(page.indexOf('Warning:'), page.indexOf('To fix compose.yml'));
  expect(oneLine(warning)).toContain(loss);
  expect(oneLine(await lab.ok(`kafka-lab explain broker ${Object.keys(services).length}`))).toContain(loss);
  await lab.ok(
    ...warning
      .replaceAll(/\\\n/g, '')
      .match(/(?<=\$ ).*/g)
      .map(oneLine),
  );
  expect(
    await lab.outputOf(`kafka-console-consumer ${server} --topic pay --from-beginning --max-messages 2`),
  ).toContain('a\nb\n');
});

test('status warns before its edits', async () => {
  const { succeed, write, data } = terminalFolder();
  write('compose.yml', JSON.stringify({ services: { one: service(1, 'broker,controller') } }, undefined, 2));
  await succeed('kafka-lab init --seed 7 --compose compose.yml');
  const onTerminal = async () => oneLine((await succeed('kafka-lab status', { shownColumns: 200 })).out);
  expect(await onTerminal()).not.toContain('Warning:');
  await succeed(create('pay', '--partitions 1'));
  expect(await onTerminal()).toMatch(/Warning: docker compose up replaces \S+one\S+ and no volume.*To fix/);
  expect((await succeed('kafka-lab status', { isTerminal: false })).out).toContain('Warning:');
  expect((await data('kafka-lab status')).compose.emptiedContainers).toHaveLength(1);
});

test('an edit of a service with a volume has no warning', async () => {
  const lab = await composeLab({ one: service(1, 'broker,controller', { volumes: ['./data:/data'] }) });
  const page = await lab.ok('kafka-lab explain');
  expect(page).toContain('docker compose up -d');
  expect(page).not.toContain('Warning:');
});
