import { afterEach, expect, test } from 'vitest';
import { atOnce } from '../../../src/base/waiting';
import { commandEnvironment } from '../../../src/features/common/command/toolRuns/commandEnvironment';
import { alterReplicaLogDirs } from '../../../src/kafka/clients/admin/logDirs';
import { AdminClient } from '../../../src/kafka/clients/adminClient';
import { Console } from '../../property/console';

let lab: Console;
afterEach(() => lab.remove());

const server = '--bootstrap-server localhost:9092';
const plan = (name) =>
  JSON.stringify({ version: 1, partitions: [{ topic: 'old', partition: 0, replicas: JSON.parse(name.slice(5)) }] });

const run = (line: string) => lab.outputOf(line.startsWith('kafka-') ? line : `kafka-topics ${server} ${line}`);

const cordon = (dirs) => run(`kafka-configs ${server} --alter --broker 2 --add-config cordoned.log.dirs=${dirs}`);
const reassign = (replicas) =>
  run(`kafka-reassign-partitions ${server} --execute --reassignment-json-file plan:[${replicas}]`);

async function start(profile, options = '') {
  lab = new Console(plan);
  await lab.ok(`kafka-lab init --profile ${profile} --seed 7 --clock manual${options}`);
  await lab.ok(`kafka-topics ${server} --create --topic old --replica-assignment 1:2`);
}

test.each(['4.3-kraft', '4.4-kraft'])('%s: the automatic placement skips a cordoned broker', async (profile) => {
  await start(profile);
  await cordon('*');
  await lab.ok(`kafka-topics ${server} --create --topic t --partitions 3 --replication-factor 2`);
  await lab.ok(`kafka-topics ${server} --alter --topic t --partitions 6`);
  expect((await run('--describe --topic t')).match(/Replicas: (?:1,3|3,1)\t/g)).toHaveLength(6);
  expect(await run('--create --topic u --replication-factor 3')).toContain('only 2 broker(s) are registered or');
  await lab.ok(`kafka-configs ${server} --alter --broker 2 --delete-config cordoned.log.dirs`);
  expect(await run('--create --topic u --replication-factor 3')).toBe('Created topic u.\n');
});

test.each([
  ['4.3-kraft', false],
  ['4.4-kraft', true],
])('%s refuses assignments that name a cordoned broker: %s', async (profile, isRefused) => {
  await start(profile);
  await cordon('/var/kafka/data-2');
  const answers = [
    await run('--create --topic t --replica-assignment 2'),
    await run('--alter --topic old --partitions 2 --replica-assignment 1:2,2:3'),
    // Kafka also refuses a replica that the broker has already.
    await reassign([2, 3]),
  ];
  for (const answer of answers) expect(answer.includes('2, but all its log directories are cordoned')).toBe(isRefused);
  expect(await reassign([1, 3])).toContain('Successfully started');
});

test('a broker uses only its other directories', async () => {
  await start('4.4-kraft', ' --broker-config log.dirs=/a-{id},/b-{id}');
  await cordon('/b-2');
  expect(await run('--create --topic t --replica-assignment 2,2')).toBe('Created topic t.\n');
  lab.withSession((session) => {
    const environment = commandEnvironment(session, ['test'], () => undefined);
    const admin = AdminClient.create(environment, { bootstrapServers: 'localhost:9092', properties: new Map() }).value;
    const [moved] = atOnce(alterReplicaLogDirs(admin, [{ topic: 't', partition: 0, logDir: '/b-2' }], { nodeId: 2 }));
    expect(moved.errorCode).toBe('INVALID_REPLICA_ASSIGNMENT');
    expect(atOnce(admin.call('test', 'DescribeLogDirs', { topics: null }, { nodeId: 2 })).results).toMatchObject([
      { logDir: '/a-2', isCordoned: false, topics: [{ name: 'old' }, { name: 't' }] },
      { logDir: '/b-2', isCordoned: true, topics: [] },
    ]);
  });
});

test('a release before 4.3 ignores the setting', async () => {
  await start('4.1-kraft', ' --broker-config cordoned.log.dirs=*');
  expect(await run('--create --topic t --replication-factor 3')).toBe('Created topic t.\n');
});
