import { expect, test } from 'vitest';
import { User } from '../features/course/share/user';

const servers = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';
const smallTopics =
  '--broker-config transaction.state.log.num.partitions=1 --broker-config offsets.topic.num.partitions=1';

async function clusterWithTopic(initOptions = '', topicOptions = ''): Promise<User> {
  const user = new User();
  await user.ok(
    `kafka-lab init --seed 7 ${smallTopics} ${initOptions}`,
    `kafka-topics ${servers} --create --topic t --replica-assignment 1:2:3 ${topicOptions}`,
  );
  return user;
}

test.each(['4.3-kraft', '3.9-zk'])('%s aborts a transaction whose end a power failure has removed', async (profile) => {
  const user = await clusterWithTopic(`--profile ${profile}`);
  const load = '--num-records 40 --throughput 1 --record-size 1 --transaction-duration-ms 50000';
  const list = `kafka-transactions ${servers} list`;
  await user.ok(`kafka-producer-perf-test --topic t ${load} --producer-props bootstrap.servers=localhost:9092`);
  expect(await user.ok(list)).toContain('CompleteCommit');
  await user.ok('kafka-lab fault power-off 1 2 3', 'kafka-lab clock advance 20s');
  await user.ok('kafka-lab broker start 1 2 3', 'kafka-lab clock advance 1h');
  expect(await user.ok('kafka-lab produce t later', list)).toContain('CompleteAbort');
  const read = '--topic t --partition 0 --offset 0 --timeout-ms 2000 --isolation-level read_committed';
  expect(await user.ok('kafka-lab verify', `kafka-console-consumer ${servers} ${read}`)).toBe('later\n');
});

test.each(['classic', 'consumer'])(
  'a %s member expires if a power failure has removed its departure',
  async (protocol) => {
    const user = await clusterWithTopic();
    const read = `--topic t --group g --timeout-ms 40000 --command-property group.protocol=${protocol}`;
    const state = `kafka-consumer-groups ${servers} --describe --group g --state`;
    expect(await user.ok(`kafka-console-consumer ${servers} ${read}`, state)).toContain('Empty');
    await user.ok('kafka-lab fault power-off 1 2 3', 'kafka-lab broker start 1 2 3');
    expect(await user.ok(state)).toContain('Stable');
    expect(await user.ok('kafka-lab clock advance 2m', state)).toContain('Empty');
  },
);

test.each([
  ['message.timestamp.before.max.ms=60000', 1000, 'InvalidTimestampException'],
  ['message.timestamp.after.max.ms=60000', 4e12, 'InvalidTimestampException'],
  ['message.timestamp.after.max.ms=60000', 1000, 'producer_send_success'],
  ['message.timestamp.type=LogAppendTime', 4e12, 'producer_send_success'],
])("with %s, a tool's timestamp %d gives %s", async (setting, timeMs, result) => {
  const user = await clusterWithTopic('', `--config ${setting}`);
  const write = `kafka-verifiable-producer ${servers} --topic t --max-messages 1 --message-create-time ${timeMs}`;
  expect(await user.ok(write)).toContain(result);
});

test('a producer with acks=0 notices a kill, but writes on into a machine without power', async () => {
  const endOffsetAfter = async (fault: string) => {
    const user = await clusterWithTopic();
    const load = '--num-records 20 --throughput 1 --record-size 1 --command-property acks=0';
    await user.ok(`kafka-lab ${fault} --after 2s`, `kafka-producer-perf-test ${servers} --topic t ${load}`);
    await user.ok('kafka-lab broker start 1', 'kafka-lab settle');
    return Number((await user.ok(`kafka-get-offsets ${servers} --topic t`)).split(':')[2]);
  };
  expect(await endOffsetAfter('broker kill 1')).toBeGreaterThanOrEqual(19);
  expect(await endOffsetAfter('fault power-off 1')).toBeLessThanOrEqual(3);
});

test.each([
  ['2.8-zk', '--entity-default', '1,2,3'],
  ['2.8-zk', '--entity-name 2', '1,3'],
  ['3.9-zk', '--entity-default', '1,3'],
])('in %s, a rate for %s leaves the ISR %s', async (profile, entity, isr) => {
  const user = await clusterWithTopic(`--profile ${profile}`, '--config follower.replication.throttled.replicas=*');
  const rate = 'follower.replication.throttled.rate=1';
  const load = '--num-records 30 --record-size 100000 --throughput -1';
  await user.ok(
    `kafka-configs ${servers} --alter --entity-type brokers ${entity} --add-config ${rate}`,
    'kafka-lab broker stop 2',
    `kafka-producer-perf-test --topic t ${load} --producer-props bootstrap.servers=localhost:9092`,
    'kafka-lab broker start 2',
    'kafka-lab clock advance 1s',
  );
  expect(await user.run(`kafka-lab assert 't-0 isr ${isr}'`)).toMatchObject({ exitCode: 0 });
});

test('produce --epoch reports a record that the leader has dropped as a duplicate', async () => {
  const user = await clusterWithTopic();
  await user.ok('kafka-lab produce t debit --transactional-id x --end none');
  expect(await user.run('kafka-lab produce t credit --transactional-id x --epoch 0')).toMatchObject({
    stdout: '',
    stderr: expect.stringContaining('dropped 1 record as a duplicate'),
    exitCode: 1,
  });
  expect(await user.ok('kafka-lab produce other credit --transactional-id x --epoch 0')).toContain('Wrote 1 record');
});

test('a static quorum follows controller.quorum.voters at the next start', async () => {
  const user = new User();
  const start = (id: number, voters: string) => {
    const listeners = `PLAINTEXT://localhost:${9090 + 2 * id},CONTROLLER://localhost:${9091 + 2 * id}`;
    const roles = 'process.roles=broker,controller\ncontroller.listener.names=CONTROLLER';
    const own = `node.id=${id}\nlog.dirs=data-${id}\nlisteners=${listeners}`;
    user.write('node.properties', `${roles}\n${own}\ncontroller.quorum.voters=${voters}\n`);
    const format =
      'kafka-storage format --config node.properties --cluster-id MkU3OEVBNTcwNTJENDM2Qg --ignore-formatted';
    return user.ok(format, 'kafka-server-start -daemon node.properties', 'kafka-lab clock advance 30s');
  };
  const hasController = async () => (await user.run("kafka-lab assert 'controller available'")).exitCode === 0;
  const both = '1@localhost:9093,2@localhost:9095';
  await user.ok('kafka-lab init --empty --seed 7');
  await start(1, both);
  await start(2, both);
  await user.ok('kafka-lab broker kill 1 2');
  await start(1, both);
  expect(await hasController()).toBe(false);
  await user.ok('kafka-lab broker kill 1');
  await start(1, '1@localhost:9093');
  expect(await user.ok(`kafka-metadata-quorum ${servers} describe --status`)).toMatch(/^LeaderId: +1$/m);
  await user.ok('kafka-lab broker kill 1');
  const withNewVoter = '1@localhost:9093,3@localhost:9097';
  await start(1, withNewVoter);
  expect(await hasController()).toBe(false);
  await start(3, withNewVoter);
  expect(await hasController()).toBe(true);
  await user.ok('kafka-lab verify');
});
