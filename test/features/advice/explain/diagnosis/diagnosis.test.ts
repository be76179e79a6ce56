import { expect, test } from 'vitest';
import { terminalFolder } from '../terminalFolder';

const server = '--bootstrap-server localhost:9092';
const create = (options: string, topic = 't') =>
  `kafka-topics ${server} --create --topic ${topic} --replica-assignment ${options}`;
const configs = (...lines: string[]) => lines.map((line) => `--broker-config ${line}`).join(' ');
const oneOffsetsReplica = `--profile 2.8-zk ${configs(
  'offsets.topic.replication.factor=1',
  'offsets.topic.num.partitions=1',
  'min.insync.replicas=2',
)}`;

/** A line that does not begin with "kafka-" or "docker" is a command of kafka-lab. */
function lab() {
  const folder = terminalFolder();
  const whole = (line: string) => (/^(kafka-|docker )/.test(line) ? line : `kafka-lab ${line}`);
  const run = async (...lines: string[]) => {
    let out = '';
    for (const line of lines) ({ out } = await folder.succeed(whole(line), { isTerminal: false }));
    return out.replace(/\s+/g, ' ');
  };
  return {
    ...folder,
    run,
    init: (options: string, ...lines: string[]) => run(`init --seed 7 ${options}`, ...lines),
    /** The first diagnosis, with "!" after a repair that is not safe. */
    async diagnosis(what: string) {
      const [{ causes, repairs }] = (await folder.data(`kafka-lab explain ${what}`)).diagnoses;
      return {
        causes: causes.map(({ kind, nodes }) => [kind, ...nodes].join(' ')),
        repairs: repairs.map(({ kind, isSafe }) => kind + (isSafe ? '' : '!')),
      };
    },
  };
}

test('an offsets topic with one replica is named everywhere, and more replicas repair it', async () => {
  const { init, run, data, write, diagnosis } = lab();
  const before = await init(oneOffsetsReplica, create('1:2:3'), 'produce t tea', 'status');
  expect(before).toMatch(
    /^t-0 is healthy, but consumer groups cannot read\. .*factor=1 is below min\.insync\.replicas=2/,
  );
  expect(await diagnosis('')).toEqual({ causes: ['few-replicas'], repairs: ['broker-settings'] });
  const consume = `kafka-console-consumer ${server} --topic t --group g --from-beginning --timeout-ms 5000`;
  expect(await run(consume)).toBe('');
  const line = '--line "NotEnoughReplicasException: ... for partition __consumer_offsets-0"';
  for (const what of ['g', '__consumer_offsets-0', line])
    expect(await diagnosis(what)).toEqual({ causes: ['few-replicas'], repairs: ['more-replicas', 'lower-min-isr!'] });
  expect(await run(`explain ${line}`)).toMatch(/Why .*replication factor is 1.* In general: /);
  const { partition, diagnoses } = await data('kafka-lab explain __consumer_offsets-0');
  expect(await run(`log ${partition.leader}`)).toMatch(/NotEnoughReplicasException: .* partition __consumer_offsets-0/);
  const [{ plan, commands }] = diagnoses[0].repairs;
  write('plan.json', plan);
  expect(await run(...commands.map((words) => words.join(' ')), 'clock advance 1m', consume)).toBe('tea ');
});

test('a compose file whose groups cannot read has a mistake and an edit', async () => {
  const { init, write, data, run, diagnosis } = lab();
  const broker = (id: number) =>
    `  b${id}: { image: wurstmeister/kafka, environment: { KAFKA_BROKER_ID: ${id}, ` +
    `KAFKA_ADVERTISED_HOST_NAME: b${id}, ` +
    "KAFKA_ZOOKEEPER_CONNECT: 'zk:2181', KAFKA_MIN_INSYNC_REPLICAS: 2 } }";
  write('compose.yaml', 'services:', '  zk: { image: wurstmeister/zookeeper }', broker(1), broker(2));
  await init('--compose compose.yaml');
  const { mistakes, edits } = (await data('kafka-lab status')).compose;
  expect(mistakes).toMatchObject([{ setting: 'offsets.topic.replication.factor' }]);
  expect(edits).toMatchObject([1, 2].map(() => ({ name: 'KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR', value: '2' })));
  // The file is written for clients in containers, so its addresses are no suspects.
  await run('docker compose exec b1 kafka-topics.sh --bootstrap-server b1:9092 --create --topic t');
  expect((await diagnosis('t-0')).causes).toEqual(['few-replicas']);
});

test('a container that returns with another id is the cause, and its address is not', async () => {
  const { init, run, write, diagnosis } = lab();
  write(
    'compose.yaml',
    'services:',
    '  zk: { image: wurstmeister/zookeeper }',
    "  kafka: { image: wurstmeister/kafka, ports: ['9092:9092'],",
    "    environment: { KAFKA_ADVERTISED_HOST_NAME: localhost, KAFKA_ZOOKEEPER_CONNECT: 'zk:2181' } }",
  );
  await init('--compose compose.yaml', create('1001'), 'produce t tea');
  await run('docker compose stop kafka', 'docker compose rm -f kafka', 'docker compose up -d');
  expect(await diagnosis('t-0')).toEqual({
    causes: ['changed-id 1001 1002'],
    repairs: ['earlier-id', 'replace-replicas'],
  });
  expect(await run('explain t-0 --all')).toContain('No disk has all committed records');
  expect(await run('status')).not.toMatch(/wrong address|advertises/);
});

test('a broker that returns on this computer with another id is stopped, and the old one starts', async () => {
  const { init, data, write, succeed } = lab();
  await init('--profile 3.9-zk', create('2'), 'broker stop 2');
  const settings = ['listeners=PLAINTEXT://localhost:9093', 'zookeeper.connect=localhost:2181', 'log.dirs=/var/new'];
  write('new.properties', 'broker.id=7', ...settings);
  await succeed('kafka-server-start -daemon new.properties');
  await succeed('kafka-lab settle');
  const [{ causes, repairs }] = (await data('kafka-lab explain t-0')).diagnoses;
  expect(causes).toMatchObject([{ kind: 'changed-id', nodes: [2, 7] }]);
  expect(repairs).toEqual([
    {
      kind: 'earlier-id',
      outcome: { recovered: 1, later: [], remaining: [], worse: [], lessProtected: [], faults: [] },
      price: { lostRecords: 0, offlinePartitions: 0 },
      text: 'Give the broker its old id again: broker.id=2',
      commands: [
        ['kafka-lab', 'broker', 'stop', '7'],
        ['kafka-lab', 'broker', 'start', '2'],
      ],
      isSafe: true,
      waitMs: 0,
    },
    expect.objectContaining({ kind: 'replace-replicas' }),
  ]);
});

test.each(['broker kill 1', 'fault pause 1'])('after %s, the controller sends nothing', async (fault) => {
  const { init } = lab();
  const lines = ['broker kill 2', 'clock advance 10s', fault, 'clock advance 12s', 'events --all'];
  const [before, after] = (await init('--profile 3.9-zk', create('1:2:3'), ...lines)).split('broker 2: process killed');
  expect(before).toContain('broker 1: as the controller');
  expect(after).not.toContain('broker 1: as the controller');
});

test('status names the transactions that fail beside healthy partitions', async () => {
  const { init } = lab();
  const topics = [create('3 --config cleanup.policy=compact', '__transaction_state'), create('1:2')];
  expect(await init('', ...topics, 'broker stop 3', 'status')).toMatch(
    /^t-0 is healthy, but writes to Kafka's own.* Transactions cannot/,
  );
});

test('with one of two voters dead, the majority is missing, and no unclean election is offered', async () => {
  const { init, run } = lab();
  const status = await init('--brokers 2 --combined', create('2:1'), 'broker kill 2', 'clock advance 45s', 'status');
  expect(status).toContain('Controller: 1 (epoch 1). It runs, but has no majority');
  expect(await run('explain t-0')).toMatch(/^(?!.*UNCLEAN).*The quorum has no majority.*broker start 2/);
});

test('a broker without heartbeats that clients reach is not called silent', async () => {
  const status = await lab().init('', create('1:2:3'), 'fault cut 1 controllers', 'status');
  expect(status).toMatch(/^(?!.*does not answer).*the heartbeats of broker 1 do not arrive/);
});

test('a copy of a text with only dead brokers assumes the broker that has answered', async () => {
  const { init, run, write } = lab();
  write('saved.txt', 'Topic: t\tPartition: 0\tLeader: none\tReplicas: 2\tIsr: 2');
  expect(await init('--like saved.txt')).toContain('kafka-lab assumes a running broker 3');
  expect(await run('kafka-topics --bootstrap-server localhost:9093 --describe')).toContain('Leader: none');
});

const minIsr2 = `--profile 2.8-zk ${configs('min.insync.replicas=2')}`;
const singleBroker = '--profile 2.8-zk --brokers 1';

test.each([
  [
    minIsr2,
    [create('3')],
    '[19] Not Enough Replicas: the number of in-sync replicas is lower',
    't-0',
    ['few-replicas'],
  ],
  [
    minIsr2,
    [create('1', 'a'), create('1,2')],
    "(topic='t', partition=1): NotEnoughReplicasError",
    't-1',
    ['few-replicas'],
  ],
  [
    '',
    [create('1:2'), 'broker stop 2'],
    'Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1',
    't-0',
    ['not-running 2'],
  ],
  [singleBroker, [], '__consumer_offsets: replication factor: 3 larger than available brokers: 1', '', ['few-brokers']],
  [minIsr2, ['broker stop 3'], 'Replication factor: 3 larger than available brokers: 2.', '', ['not-running 3']],
  [singleBroker, [], 'Failed to initialize Producer ID: Local: Timed out', '', ['few-brokers']],
  [
    '',
    [create('1,2'), 'broker stop 2', `broker start 2 ${configs('advertised.listeners=PLAINTEXT://localhost:9092')}`],
    'invalid metadata error in produce request on partition t-1 due to NotLeaderOrFollowerException',
    'broker 2',
    ['wrong-address 2'],
  ],
])('with "%s" and %j, the line "%s" gets its cause', async (options, lines, line, subject, causes) => {
  const { init, data, diagnosis } = lab();
  await init(options, ...lines);
  expect((await data(`kafka-lab explain --line "${line}"`)).diagnoses[0].subject).toBe(subject);
  expect((await diagnosis(`--line "${line}"`)).causes).toEqual(causes);
});

test.each(['auto.create.topics.enable=false', 'default.replication.factor=4'])(
  '%s keeps a topic missing',
  async (setting) => {
    const page = await lab().init(configs(setting), 'explain --line "Topic t not present in metadata after 60000 ms."');
    expect(page).toContain(`There is no topic t. No client creates it automatically, because of ${setting}.`);
  },
);

test('a group that lags behind deleted records gets the setting that has deleted them', async () => {
  const consume = `kafka-console-consumer ${server} --topic t --group g --from-beginning --max-messages 1`;
  const lines = [create('1 --config retention.ms=60000'), 'produce t a', consume, 'produce t b', 'clock advance 11m'];
  expect(await lab().init('', ...lines, 'explain g')).toMatch(/on deleted records.*\(retention\.ms=60000\)/);
});

const oneBroker = `--brokers 1 --combined ${configs('offsets.topic.replication.factor=1')}`;

test('a group behind the log comes first, and its consumer reads again after the repair', async () => {
  const { init, run, data } = lab();
  const consume = `kafka-console-consumer ${server} --topic t --group g --max-messages 1 --timeout-ms 9000`;
  await init(oneBroker, create('1 --config retention.ms=60000'), 'produce t a b', `${consume} --from-beginning`);
  const strict = `${consume} --command-property auto.offset.reset=none`;
  expect(await run('clock advance 11m', 'produce t c', strict)).toBe('');
  expect(await run('explain')).toMatch(/^t-0 is healthy, but the offset of group g .* Fix: Move the group/);
  const [{ repairs }] = (await data('kafka-lab explain --line "OffsetOutOfRangeException: {t-0=1}"')).diagnoses;
  expect(await run(...repairs[0].commands.map((words) => words.join(' ')), strict)).toBe('c ');
});

test('transactions are named only after a producer has tried one', async () => {
  const { run, succeed, data } = terminalFolder();
  await succeed(`kafka-lab init --seed 7 ${oneBroker}`);
  await succeed(create('1'));
  expect((await data('kafka-lab explain')).diagnoses).toEqual([]);
  await run('kafka-lab produce t a --transactional-id x');
  expect((await data('kafka-lab explain')).diagnoses).toMatchObject([{ kind: 'no-internal-topic' }]);
});

test('problems without a diagnosis are named too', async () => {
  const { init, data } = lab();
  await init(
    '',
    create('2,3,1'),
    'produce t a --partition 2 --transactional-id x --end none',
    'controller stop 103',
    'broker stop 2',
  );
  expect((await data('kafka-lab explain')).notes).toEqual([
    'The cluster lacks controller 103.',
    expect.stringContaining('the transaction x is open'),
  ]);
});

test('unused groups and a repeated cause are left out', async () => {
  const page = await lab().init('--profile 3.9-zk', create('1:2'), 'broker stop 2', 'explain');
  expect(page).toContain('Why Broker 2 has been stopped since 00:00:00. Fix without a loss');
  expect(page).not.toContain('Consumer groups');
});

test('two symptoms with one cause share their repair', async () => {
  const consumer = 'kafka-console-consumer --bootstrap-server localhost:9092 --topic t --timeout-ms 5000';
  const page = await lab().init('--profile 3.9-zk', create('1:2'), 'broker stop 2', consumer, 'explain');
  expect(page).toMatch(/^t-0 is under-replicated.* Also Consumer groups cannot read/);
  expect(page.match(/\$ kafka-lab broker start 2/g)).toHaveLength(1);
});

test.each([
  ['broker stop 2', '1 partitions have leader brokers without a matching listener, including [t-1]', 'not-running 2'],
  ['fault cut 2 zookeeper', 'ZooKeeperClientTimeoutException', 'cut 2'],
])('after %s, "%s" gets its cause and a repair', async (fault, line, cause) => {
  const { init, diagnosis } = lab();
  await init('--profile 2.8-zk', create('3,2'), 'broker stop 3', fault, 'clock advance 1m');
  expect(await diagnosis(`--line "${line}"`)).toEqual({ causes: [cause], repairs: ['restore'] });
});

test('a line whose problem has ended gets the events and the log of its own subject', async () => {
  const { init, run } = lab();
  await init('--profile 2.8-zk', create('2:1,1:2'), 'broker stop 2', 'broker start 2', 'clock advance 6m');
  expect(await run('explain --line "partition t-0: NOT_LEADER_OR_FOLLOWER"')).toContain('leader 1 -> 2');
  expect(await run('explain --line "partition t-1: NOT_LEADER_OR_FOLLOWER"')).not.toContain('earlier events');
  expect(await run('explain --line "[KafkaServer id=2] Fatal error during KafkaServer startup"')).toContain('log 2 ');
});

test('the repair of a compose file serves a client on another computer', async () => {
  const { run, succeed, write } = terminalFolder();
  const outside = { variables: { KAFKA_LAB_FROM: 'outside' } };
  const listWith = async (port: string, host: string) => {
    write(
      'compose.yaml',
      'services:',
      '  zk: { image: wurstmeister/zookeeper }',
      `  kafka: { image: wurstmeister/kafka, ports: ['${port}'],`,
      `    environment: { KAFKA_ADVERTISED_HOST_NAME: ${host}, KAFKA_ZOOKEEPER_CONNECT: 'zk:2181' } }`,
    );
    await succeed('kafka-lab init --force --seed 7 --compose compose.yaml');
    return (await run('kafka-topics --bootstrap-server kafka-lab.example:9092 --list', outside)).exitCode;
  };
  expect(await listWith('127.0.0.1:9092:9092', 'localhost')).toBe(1);
  const { out } = await succeed('kafka-lab explain broker 1001 --format json', outside);
  const [port, host] = JSON.parse(out).data.compose.edits;
  expect(await listWith(port.value, host.value)).toBe(0);
});

test.each([
  ['fault cut ID controllers', 'too few controllers reach each other'],
  ['fault pause ID', 'a controller that is paused'],
  ['controller kill ID', 'too few controllers are running'],
])('after %s, a starting broker says: %s', async (fault, reason) => {
  const { init, succeed } = lab();
  await init('', 'broker stop 1', ...['101', '102'].map((id) => fault.replace('ID', id)));
  expect((await succeed('kafka-lab broker start 1')).err).toContain(reason);
});

test.each(['', 'broker 1', 't-0', '--line NOT_ENOUGH_REPLICAS'])(
  '"explain %s" advises no new cluster',
  async (what) => {
    const { out, err } = await terminalFolder().run(`kafka-lab explain ${what}`);
    expect(out + err).toMatch(/^(?!.*kafka-lab init).*(?:another|your) cluster/s);
  },
);

test('a record that is too large gets the limit of the topic, unless its producer has refused it', async () => {
  const { init, run } = lab();
  await init('', create('1 --config max.message.bytes=200'));
  expect(await run('explain --line MESSAGE_TOO_LARGE')).toContain('max.message.bytes=200 for topic t');
  expect(await run('explain --line "RecordTooLargeException: max.request.size"')).not.toContain('=200');
});

test('a changed id above a volume is set back in the file, and the records stay', async () => {
  const { init, run, write, data } = lab();
  const writeFile = (id: string) =>
    write(
      'compose.yaml',
      'volumes: { d: }',
      'services:',
      '  zk: { image: wurstmeister/zookeeper }',
      "  kafka: { image: wurstmeister/kafka, ports: ['9092:9092'], volumes: ['d:/kafka'],",
      `    environment: { KAFKA_BROKER_ID: ${id}, KAFKA_LOG_DIRS: /kafka/logs,`,
      "      KAFKA_ADVERTISED_HOST_NAME: localhost, KAFKA_ZOOKEEPER_CONNECT: 'zk:2181' } }",
    );
  writeFile('1');
  await init('--compose compose.yaml', create('1'), 'produce t tea');
  writeFile('2');
  expect(await run('docker compose up -d', 'explain --line InconsistentBrokerIdException')).toMatch(
    /To keep the records.* change KAFKA_BROKER_ID to 1/,
  );
  const { diagnoses } = await data('kafka-lab explain');
  expect(diagnoses.find(({ kind }) => kind === 'no-controller').repairs).toEqual([]);
  writeFile((await data('kafka-lab status')).compose.edits[0].value);
  const consume = `kafka-console-consumer ${server} --topic t --partition 0 --from-beginning --max-messages 1`;
  expect(await run('docker compose up -d', consume)).toBe('tea ');
});

test('an address that serves the client but cuts off the followers is no repair', async () => {
  const { init, diagnosis } = lab();
  await init(configs('listeners=PLAINTEXT://0.0.0.0:{port}', 'advertised.listeners=PLAINTEXT://kafka-{id}:{port}'));
  expect(await diagnosis('')).toEqual({ causes: ['wrong-address 1'], repairs: [] });
});
