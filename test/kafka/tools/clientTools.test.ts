import { afterEach, beforeEach, expect, test } from 'vitest';
import { Console } from '../../property/console';

const server = '--bootstrap-server localhost:9092';

let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => {
  console.remove();
});

async function cluster(profile: string): Promise<void> {
  await console.run(`kafka-lab init --seed 7 --profile ${profile}`);
  await console.run(`kafka-topics ${server} --create --topic t --replica-assignment 1:2`);
}

const producerIds = async (segment: string): Promise<readonly string[]> => {
  const { out } = await console.run(`kafka-dump-log --files /var/kafka/data-1/${segment}.log`);
  return [...out.matchAll(/^baseOffset.* producerId: (\d+)/gm)].map(([, id]) => id!);
};

test.each(['2.8-zk', '4.3-kraft'])('%s: kafka-consumer-perf-test counts the records that it read', async (profile) => {
  await cluster(profile);
  await console.run(`kafka-console-producer ${server} --topic t`, 'abc\nde\n');
  const perfTest = `kafka-consumer-perf-test ${server} --topic t --messages`;
  const whole = await console.run(`${perfTest} 2 --group p`);
  expect(whole.out).toContain('start.time, end.time, data.consumed.in.MB, MB.sec, data.consumed.in.nMsg, nMsg.sec');
  expect(whole.out).toMatch(/, 0\.0000, 0\.0048, 2, 2000\.0000, 0, 0, 0\.0048, 2000\.0000\n$/);
  const groups = await console.run(`kafka-consumer-groups ${server} --describe --group p`);
  expect(groups.out).toMatch(/p +t +0 +2 +2 +0/);
  const more = await console.run(`${perfTest} 3 --timeout 2000 --hide-header --date-format HH`);
  expect(more.out).toContain('timeout (2000 ms) exceeded');
  expect(more.out).toMatch(/^00, 00, 0\.0000, 0\.0000, 2, /m);
});

test('a broker assigns producer ids from its own block, and gets a new block after a restart', async () => {
  await cluster('4.3-kraft');
  const write = () => console.run(`kafka-console-producer ${server} --topic t`, 'x\n');
  await write();
  await write();
  await console.run('kafka-lab broker stop 1');
  await console.run('kafka-lab broker start 1');
  await write();
  expect(await producerIds('t-0/00000000000000000000')).toEqual(['0', '1', '1000']);
});

test('without a quorum a broker can assign only the producer ids of its block', async () => {
  await cluster('4.3-kraft');
  await console.run(`kafka-console-producer ${server} --topic t`, 'x\n');
  await console.run('kafka-lab controller kill 102 103');
  await console.run('kafka-lab settle');
  const withBlock = await console.run(`kafka-console-producer ${server} --topic t`, 'y\n');
  expect(withBlock.err).toBe('');
  await console.run('kafka-lab broker kill 1');
  const produceViaBroker2 = 'kafka-console-producer --bootstrap-server localhost:9093 --topic t --command-property';
  const withoutBlock = await console.run(`${produceViaBroker2} delivery.timeout.ms=40000`, 'z\n');
  expect(withoutBlock.err).toContain('Expiring 1 record(s) for t-0');
});

test('ZooKeeper accepts a connection from a Kafka client and closes it', async () => {
  await cluster('3.9-zk');
  const { err } = await console.run('kafka-topics --bootstrap-server localhost:2181 --list');
  expect(err).not.toContain('could not be established');
  expect(err).toContain('TimeoutException');
});

test('in ZooKeeper mode, new partitions wait for the leaders of the existing ones', async () => {
  await cluster('3.9-zk');
  await console.run(`kafka-topics ${server} --create --topic u --replica-assignment 3`);
  await console.run('kafka-lab broker kill 3');
  await console.run('kafka-lab settle');
  const more = `kafka-topics ${server} --alter --topic u --partitions 2 --replica-assignment 3,1`;
  expect(await console.run(more)).toMatchObject({ exitCode: 1, out: expect.stringContaining('timed out') });
  expect((await console.run(`kafka-topics ${server} --describe --topic u`)).out).toContain('PartitionCount: 2');
});

test.each([
  ['3.9-kraft', 75],
  ['4.3-kraft', 73],
])('%s: --print-metrics prints every metric of the release', async (profile, count) => {
  await cluster(profile);
  const perfTest =
    'kafka-producer-perf-test --topic t --num-records 4 --record-size 10 --throughput -1 --print-metrics';
  const { out } = await console.run(`${perfTest} --producer-props bootstrap.servers=localhost:9092`);
  expect(out.match(/^producer-metrics:/gm)).toHaveLength(count);
  expect(out).toMatch(/^producer-metrics:record-send-total:\{client-id=perf-producer-client\} +: 4\.000$/m);
});

/** The events that a verifiable client prints as JSON, one per line. */
async function events(line: string): Promise<readonly { readonly name: string }[]> {
  const { out } = await console.run(line);
  return out.split('\n').flatMap((each) => (each ? [JSON.parse(each) as { name: string }] : []));
}

test('verifiable clients report written, read and committed records in JSON', async () => {
  await cluster('4.3-kraft');
  const written = await events(`kafka-verifiable-producer ${server} --topic t --max-messages 2 --value-prefix 7`);
  expect(written).toContainEqual(
    expect.objectContaining({ name: 'producer_send_success', key: null, value: '7.1', partition: 0, offset: 1 }),
  );
  expect(written.at(-1)).toMatchObject({ name: 'tool_data', sent: 2, acked: 2 });
  const read = await events(`kafka-verifiable-consumer ${server} --topic t --group-id v --max-messages 2`);
  expect(read.map(({ name }) => name)).toEqual([
    'startup_complete',
    'partitions_assigned',
    'records_consumed',
    'offsets_committed',
    'partitions_revoked',
    'shutdown_complete',
    'shutdown_requested',
  ]);
  expect(read[3]).toMatchObject({ offsets: [{ topic: 't', partition: 0, offset: 2 }], success: true });
});

test('a verifiable consumer counts all records that arrived together, and commits the requested number', async () => {
  await cluster('3.9-kraft');
  const written = await events(`kafka-verifiable-producer ${server} --topic t --max-messages 5 --acks 0`);
  expect(written[1]).toMatchObject({ name: 'producer_send_success', offset: -1 });
  const read = await events(`kafka-verifiable-consumer ${server} --topic t --group-id v --max-messages 2`);
  const partitions = [{ topic: 't', partition: 0, count: 2, minOffset: 0, maxOffset: 1 }];
  expect(read).toContainEqual(expect.objectContaining({ name: 'records_consumed', count: 5, partitions }));
  const { out } = await console.run(`kafka-consumer-groups ${server} --describe --group v`);
  expect(out).toMatch(/v +t +0 +2 +5 +3/);
});

test('a producer requests the metadata of an invalid topic name only once', async () => {
  await cluster('3.9-kraft');
  const refused = await events(`kafka-verifiable-producer ${server} --topic a,b --max-messages 2`);
  expect(refused.slice(1, 3)).toEqual([
    expect.objectContaining({ name: 'producer_send_error', message: 'Invalid topics: [a,b]' }),
    expect.objectContaining({ name: 'producer_send_error', message: 'a,b' }),
  ]);
});

test.each([
  ['3.9-kraft', 'Expiring 3 record(s) for small-0:120000 ms', 'small:0:0'],
  ['4.3-kraft', 'splitting and retrying (3 attempts left). Error: MESSAGE_TOO_LARGE', 'small:0:3'],
])('%s: a batch that is too large is split', async (profile, message, offsets) => {
  await cluster(profile);
  const small = '--create --topic small --replica-assignment 1 --config max.message.bytes=300';
  await console.run(`kafka-topics ${server} ${small}`);
  const { err } = await console.run(`kafka-console-producer ${server} --topic small`, `${'a'.repeat(150)}\n`.repeat(3));
  expect(err).toContain(message);
  expect((await console.run(`kafka-get-offsets ${server} --topic small`)).out.trim()).toBe(offsets);
});

test('kafka-dump-log prints the metadata log with the sizes of the real records', async () => {
  await cluster('4.3-kraft');
  const dump = async (file: string) => {
    const { out } = await console.run(`kafka-dump-log --cluster-metadata-decoder --files /var/kafka/data-101/${file}`);
    return out.split('\n');
  };
  const lines = await dump('__cluster_metadata-0/00000000000000000000.log');
  const valueSizes = (type: string) =>
    lines.filter((line) => line.includes(`"${type}"`)).map((line) => Number(/valueSize: (\d+)/.exec(line)![1]));
  // These sizes were recorded from a real node. Its host name and ports had as many characters as the simulated ones.
  expect(valueSizes('REGISTER_BROKER_RECORD')).toEqual([245, 245, 245]);
  expect(valueSizes('REGISTER_CONTROLLER_RECORD')).toEqual([216, 216, 216]);
  expect(valueSizes('TOPIC_RECORD')).toEqual([22]);
  expect(lines.find((line) => line.includes('TOPIC_RECORD'))).toMatch(
    /payload: \{"type":"TOPIC_RECORD","version":0,"data":\{"name":"t","topicId":"[\w-]{22}"\}\}$/,
  );
  expect(lines.find((line) => line.includes('LeaderChange'))).toContain('LeaderChange: {"version":0,"leaderId":101,');
  const bootstrap = await dump('bootstrap.checkpoint');
  expect(bootstrap[1]).toBe('KRaft bootstrap snapshot');
  expect(bootstrap.join()).toContain('SnapshotHeader {"version":0,"lastContainedLogTimestamp":0}');
});

test('kafka-replica-verification starts, and lists the topics that it does not find', async () => {
  await cluster('2.8-zk');
  const verify = 'kafka-replica-verification --broker-list localhost:9092 --topic-white-list';
  expect((await console.run(`${verify} t`)).out).toMatch(/: verification process is started\.$/m);
  const missing = await console.run(`${verify} nope`);
  expect(missing.err).toContain('ERROR No topics found. [topic-white-list] if specified');
  expect(missing.exitCode).toBe(1);
});

test('kafka-verifiable-producer gives its first record the time of --message-create-time', async () => {
  await cluster('4.3-kraft');
  await console.run(
    `kafka-verifiable-producer ${server} --topic t --max-messages 1 --message-create-time 1767000000000`,
  );
  const { out } = await console.run('kafka-dump-log --files /var/kafka/data-1/t-0/00000000000000000000.log');
  expect(out).toContain('CreateTime: 1767000000000');
});

test('kafka-producer-perf-test keeps a rate below one record a second', async () => {
  await cluster('4.3-kraft');
  const { out } = await console.run(
    `kafka-producer-perf-test ${server} --topic t --num-records 4 --record-size 1 --throughput 0.5`,
  );
  expect(Number(/^4 records sent, ([\d.]+)[^\n]*99th/m.exec(out)?.[1])).toBeCloseTo(0.5, 1);
});

test('kafka-acls treats an empty answer as no', async () => {
  await console.run(
    'kafka-lab init --seed 7 --profile 2.8-zk ' +
      '--broker-config authorizer.class.name=kafka.security.authorizer.AclAuthorizer',
  );
  await console.run(`kafka-acls ${server} --add --allow-principal User:app --operation Read --topic t`);
  expect(await console.run(`kafka-acls ${server} --remove --topic t`, '\n')).toMatchObject({ exitCode: 0 });
  expect((await console.run(`kafka-acls ${server} --list`)).out).toContain('User:app');
});

test("a static member's client id ends with its instance id", async () => {
  await cluster('2.8-zk');
  await console.run(`kafka-console-producer ${server} --topic t`, 'x\n');
  const member = '--group g --consumer-property group.instance.id=east';
  await console.run(`kafka-console-consumer ${server} --topic t --from-beginning --max-messages 1 ${member}`);
  expect((await console.run(`kafka-consumer-groups ${server} --describe --group g`)).out).toContain('consumer-g-east');
});

test('kafka-leader-election warns of --admin.config after it has read the partitions', async () => {
  await cluster('4.3-kraft');
  const elect = `kafka-leader-election ${server} --election-type preferred --admin.config missing.properties`;
  expect(await console.run(`${elect} --path-to-json-file missing.json`)).toMatchObject({ out: '', exitCode: 1 });
  const { out, err } = await console.expectExit(1, `${elect} --all-topic-partitions`);
  expect(out).toMatch(/^Option --admin.config has been deprecated/);
  expect(err).toContain('NoSuchFileException: missing.properties');
});

test.each(['billing --group audit', 'audit --group billing'])(
  'kafka-consumer-groups names the missing group that is first in a HashMap: %s',
  async (groups) => {
    await cluster('4.3-kraft');
    const output = await console.outputOf(`kafka-consumer-groups ${server} --describe --group ${groups} --members`);
    expect(output).toContain('Group audit not found.');
  },
);

test('4.3: kafka-consumer-groups fails while a member has a partition of a deleted topic', async () => {
  await cluster('4.3-kraft');
  // A static member stays in its group after its end.
  const member = '--group g --command-property group.instance.id=one --from-beginning --max-messages 1';
  await console.ok('kafka-lab produce t a', `kafka-console-consumer ${server} --topic t ${member}`);
  await console.ok(`kafka-topics ${server} --delete --topic t`);
  expect((await console.run(`kafka-consumer-groups ${server} --describe --group g`)).err).toContain(
    'java.lang.RuntimeException: java.util.concurrent.ExecutionException: ' +
      'org.apache.kafka.common.errors.UnknownTopicOrPartitionException',
  );
});

test('with ZooKeeper, an election fails for a topic whose deletion waits', async () => {
  await cluster('2.8-zk');
  const topics = `kafka-topics ${server} --topic old`;
  await console.ok(`${topics} --create --replica-assignment 3:2`, 'kafka-lab broker stop 3', `${topics} --delete`);
  const elect = `kafka-leader-election ${server} --election-type preferred --topic old --partition`;
  expect((await console.expectExit(1, `${elect} 0`)).out).toContain(
    'InvalidTopicException: The topic is being deleted',
  );
  expect((await console.expectExit(1, `${elect} 1`)).out).toContain('UnknownTopicOrPartitionException');
});

test.each([
  ['4.1-kraft', '', false],
  ['4.3-kraft', '', true],
  ['4.3-kraft', ' --config unknown=1', false],
] as const)('kafka-topics of %s%s warns of a repeated value: %s', async (profile, more, warns) => {
  await cluster(profile);
  const { err } = await console.run(
    `kafka-topics ${server} --create --topic c --config cleanup.policy=compact,compact${more}`,
  );
  const warning =
    'WARN Configuration key "cleanup.policy" contains duplicate values. Duplicates will be removed. ' +
    'The original value is: [compact, compact], the updated value is: [compact]';
  expect(err.includes(warning)).toBe(warns);
});
