import { describe, expect, onTestFinished, test } from 'vitest';
import { english } from '../../../../../src/base/text/phrase';
import { automaticCreation } from '../../../../../src/features/advice/explain/cluster/topicOrigin';
import { type Finder, findingFor } from '../../../../../src/features/advice/explain/logLines/findings';
import { Console } from '../../../../property/console';
import { terminalFolder } from '../terminalFolder';

const server = '--bootstrap-server localhost:9092';
const topic = (name: string, replicas: string) =>
  `kafka-topics ${server} --create --topic ${name} --replica-assignment ${replicas}`;
const init = (...configs: readonly string[]) => ['kafka-lab init --seed 7', ...configs].join(' --broker-config ');

async function cluster(...commands: readonly string[]) {
  const console = new Console();
  onTestFinished(() => console.remove());
  await console.ok(...commands);
  const read = (action) => console.withSession((session) => session.read(action));
  /** Each row has a finder, a line, and the symptom with its subject. A finding without a symptom has its sentences. */
  const check = (...rows: readonly (readonly [Finder, line: string, expected: string | undefined])[]) => {
    const summary = (view, finder: Finder, line: string) => {
      const finding = findingFor(view, finder, line);
      if (!finding?.symptom) return finding?.sentences.map(english).join(' ');
      const { kind, subject, topic } = finding.symptom;
      expect(english(finding.command!)).toBe(subject ? `kafka-lab explain ${subject}` : 'kafka-lab status');
      return `${kind} ${subject || topic || 'cluster'}`;
    };
    expect(read((view) => rows.map(([finder, line]) => [finder, line, summary(view, finder, line)]))).toEqual(rows);
  };
  return { console, read, check };
}

describe('a line leads to', () => {
  test('the partition that it names, or else to the first one that fails', async () => {
    const { check } = await cluster(
      init(),
      topic('first', '3'),
      topic('ok', '1'),
      topic('pay.eu', '1,1,3,1,1,1,1,1,1,1,1,3'),
      `${topic('weak', '1:3')} --config min.insync.replicas=2`,
      'kafka-lab broker stop 3',
    );
    const ofPartition = [
      'Expiring 1 record(s) for pay.eu-11:120000 ms',
      'on topic-partition pay.eu-11, retrying',
      'The partitions [pay.eu-11] have no leader',
      '[Partition 7RukHci9RrK5l0GZYZ_Fnw:pay.eu-11 broker=1]',
      "topic 'pay.eu', partition 11",
      'Topic: pay.eu\tPartition: 11',
      'topic:pay.eu   partition:11',
      'topic=pay.eu partition=11',
      'pay.eu [11]: failed',
      'pay.eu[11]',
    ];
    const ofTopic = [
      "Topic 'pay.eu' failed",
      'Topic pay.eu not present in metadata',
      'to topic pay.eu with key: null',
      '{pay.eu=LEADER_NOT_AVAILABLE}',
      '{ok=LEADER_NOT_AVAILABLE, pay.eu=UNKNOWN_TOPIC_OR_PARTITION, x}',
      'for topic pay.eu',
    ];
    check(
      ...ofPartition.map((line) => ['writes', line, 'no-leader pay.eu-11'] as const),
      ...ofTopic.map((line) => ['writes', line, 'no-leader pay.eu-2'] as const),
      ['writes', 'no name', 'no-leader first-0'],
      ['writes', 'thread [11] of topic command', 'no-leader first-0'],
      ['writes', `${' '.repeat(2000)}partition ok-0`, 'no-leader first-0'],
      ['writes', 'partition ok-0', undefined],
      ['writes', 'partition pay.eu-12', undefined],
      ['writes', 'partition weak-0', 'no-writes weak-0'],
      ['leader', 'partition weak-0', undefined],
      ['leader', 'partition pay.eu-11', 'no-leader pay.eu-11'],
      ['leader', 'no name', 'no-leader first-0'],
      ['isr', 'partition weak-0', 'small-isr weak-0'],
      ['move', 'partition weak-0', undefined],
      ['partition', 'partition weak-0', 'no-writes weak-0'],
      ['partition', 'no name', undefined],
      // A producer needs the ISR, but a consumer only the leader.
      ['timeout', 'partition weak-0', 'no-writes weak-0'],
      ['timeout', 'the position for partition weak-0', undefined],
      ['timeout', 'the position for partition pay.eu-11', 'no-leader pay.eu-11'],
      ['timeout', 'the committed offset for partition pay.eu-11', 'no-leader pay.eu-11'],
      ['timeout', 'Processed a total of 0 messages', undefined],
      ['timeout', 'no name', undefined],
      ['writes', 'partition missing-0', 'There is no topic missing.'],
      ['leader', "Topic 'missing'", 'There is no topic missing.'],
      ['timeout', 'Topic missing not present', 'There is no topic missing.'],
      ['isr', 'partition missing-0', undefined],
      ['writes', `${' '.repeat(2000)}partition missing-0`, 'no-leader first-0'],
    );
  });

  test('the broker that it names by its id or its port', async () => {
    const { console, check } = await cluster(
      `${init()} --first-id 11`,
      topic('t', '13'),
      'kafka-lab broker stop 12',
      'kafka-lab fault cut 13 clients',
    );
    const ofBroker = [
      'Connection to node 12 (localhost/127.0.0.1:9092)',
      'Node 12 disconnected',
      '[ReplicaFetcher replicaId=11, leaderId=12]',
      'to broker 12',
      'kafka:1 (id: 12 rack: null)',
      'Connection to 12 was disconnected',
      'kafka:9092/12: Disconnected',
      'Node 2147483635 disconnected',
      'Connection to node -1 (localhost/127.0.0.1:9093)',
      'localhost:9093 refused',
    ];
    check(
      ...ofBroker.map((line) => ['broker', line, 'unreachable broker 12'] as const),
      ['broker', 'Node 11 (localhost:9093)', undefined],
      ['broker', 'Node 0 (localhost:9093)', undefined],
      ['broker', 'Node 101', undefined],
      ['broker', 'kafka:9093 refused', undefined],
      // Only clients are cut off from broker 13.
      ['broker', 'leaderId=13', 'unreachable broker 13'],
      ['broker', 'replicaId=11, leaderId=13', undefined],
      ['broker', '[Controller id=11] to broker 13', undefined],
      ['leader', 'partition t-0', 'unreachable broker 13'],
      ['timeout', 'Node 12', 'unreachable broker 12'],
      ['timeout', 'no name', undefined],
      ['controller', 'no name', undefined],
    );
    await console.ok('kafka-lab fault cut 11 clients');
    check(['timeout', 'no name', 'unreachable broker 11'], ['timeout', 'Group', 'unreachable broker 11']);
    await console.ok('kafka-lab controller kill 101 102 103');
    check(['timeout', 'no name', 'no-controller cluster'], ['controller', 'no name', 'no-controller cluster']);
  });

  test('the partition that stores its group or its transaction', async () => {
    const { check } = await cluster(
      init('offsets.topic.num.partitions=7', 'transaction.state.log.num.partitions=7'),
      topic('t', '1'),
      'kafka-lab produce t a --transactional-id billing',
      `kafka-console-consumer ${server} --topic t --from-beginning --max-messages 1`,
      'kafka-lab broker stop 1 2 3',
    );
    // Java's hash of "billing" leaves 6 modulo 7. Without a name, the first partition stands for all.
    const [group, anyGroup] = ['no-leader __consumer_offsets-6', 'no-leader __consumer_offsets-0'];
    const [transaction, anyTransaction] = ['no-leader __transaction_state-6', 'no-leader __transaction_state-0'];
    check(
      ['coordinator', '[Consumer groupId=billing] failed', group],
      ['coordinator', 'groupId=billing, transactionalId=null', group],
      ['coordinator', 'for group billing in state', group],
      ['coordinator', 'Group "billing" failed', group],
      ['coordinator', 'no name', anyGroup],
      ['coordinator', '[Producer transactionalId=billing] failed', transaction],
      ['coordinator', 'transactionalId=billing failed', transaction],
      ['coordinator', 'InitProducerId', anyTransaction],
      ['timeout', 'InitProducerId', anyTransaction],
      ['timeout', 'Producer ID', anyTransaction],
      ['timeout', 'the coordinator for group billing', group],
      ['timeout', 'FindCoordinator', anyGroup],
    );
  });

  test('the brokers that a replication factor needs', async () => {
    const { console, check } = await cluster(
      `${init('offsets.topic.replication.factor=12', 'default.replication.factor=3')} --profile 3.9-zk`,
    );
    check(
      ['placement', 'Replication factor: 3', undefined],
      ['placement', 'Replication factor: 4', 'few-brokers cluster'],
      ['placement', 'Replication factor: 12', 'few-brokers cluster'],
      ['placement', '__consumer_offsets: replication factor of 12', 'no-internal-topic __consumer_offsets'],
      ['placement', 'Error while executing topic command : Replication factor: 12', 'few-brokers cluster'],
    );
    await console.ok('kafka-lab broker stop 3');
    const reason = 'because of default.replication.factor=3. 3 replicas need as many brokers, but the cluster has 2';
    check(
      ['placement', 'Replication factor: 3', 'few-brokers cluster'],
      ['leader', "Topic 'x'", `There is no topic x. No client creates it automatically, ${reason} brokers.`],
    );
  });

  test('the setting that keeps clients from creating its topic', async () => {
    const { console, check } = await cluster(init('auto.create.topics.enable=false'));
    const reason = 'No client creates it automatically, because of auto.create.topics.enable=false.';
    check(['leader', "Topic 'x'", `There is no topic x. ${reason}`]);
    await console.ok(
      'kafka-lab broker stop 2',
      'kafka-lab broker start 2 --broker-config auto.create.topics.enable=true ' +
        '--broker-config default.replication.factor=4',
    );
    check(['leader', "Topic 'x'", 'There is no topic x.']);
  });

  test('a topic that exists, or that waits for its deletion', async () => {
    const { console, check } = await cluster(`${init()} --profile 2.8-zk`, topic('pay.eu', '1:3'));
    const line = "Topic 'pay.eu' already exists.";
    check(['existing-topic', line, 'Topic pay.eu has 1 partition. With --if-not-exists, it would stay as it is.']);
    await console.ok('kafka-lab broker stop 3', `kafka-topics ${server} --delete --topic pay.eu`);
    check(['existing-topic', line, 'deletion pay.eu-0']);
  });
});

test('a topic from kafka-lab serve may be an automatic one only if it has the defaults of a broker', async () => {
  const { console, read } = await cluster(
    init('num.partitions=2'),
    topic('default', '1,2'),
    topic('short', '1'),
    topic('copied', '1:2,2:3'),
  );
  const textOf = (name: string, ...words: readonly string[]) =>
    read((view) => {
      const entries = [...view.past.recordsOfTopic(name)].map((each) => ({ ...each, cause: { ...each.cause, words } }));
      const served = Object.create(view, { past: { value: { recordsOfTopic: () => entries } } });
      return automaticCreation(served, view.topic(name)).map(english)[0];
    });
  expect(textOf('default', 'kafka-lab', 'serve')).toBe(
    'A client may have created topic default automatically at 2026-01-01 00:00:00,000 UTC, ' +
      'by asking for the missing topic (kafka-lab serve).',
  );
  expect(textOf('short', 'kafka-lab', 'serve')).toBeUndefined();
  expect(textOf('copied', 'kafka-lab', 'serve')).toBeUndefined();
  expect(textOf('default', 'kafka-lab', 'init')).toBeUndefined();
  expect(textOf('default', 'kafka-topics', 'serve')).toBeUndefined();
  const restartWithoutCreation = (ids: string) =>
    console.ok(
      `kafka-lab broker stop ${ids}`,
      `kafka-lab broker start ${ids} --broker-config auto.create.topics.enable=false`,
    );
  await restartWithoutCreation('1 2');
  expect(textOf('default', 'kafka-lab', 'serve')).toContain('may have created');
  await restartWithoutCreation('3');
  expect(textOf('default', 'kafka-lab', 'serve')).toBeUndefined();
});

async function onTerminal(options: string, ...lines: readonly string[]) {
  const folder = terminalFolder();
  const all = async (...commands: readonly string[]) => {
    for (const command of commands) await folder.succeed(command, { isTerminal: false });
  };
  await all(`kafka-lab init --seed 7 ${options}`.trim(), ...lines);
  const explain = async (what: string) => (await folder.succeed(`kafka-lab explain ${what}`)).out.replace(/\s+/g, ' ');
  return { ...folder, all, explain };
}

const create = (options: string) => `kafka-topics ${server} --create --topic t ${options}`;

test.each(['3:1:2', '1:2:3'])('with the replicas %s, a throttle keeps broker 3 out of the ISR', async (replicas) => {
  const { explain, all } = await onTerminal(
    '',
    create(`--replica-assignment ${replicas} --config follower.replication.throttled.replicas=*`),
    `kafka-configs ${server} --alter --broker 3 --add-config follower.replication.throttled.rate=1000`,
    'kafka-lab broker stop 3',
    `kafka-producer-perf-test ${server} --topic t --num-records 40 --record-size 100000 --throughput -1`,
  );
  expect(await explain('t-0')).not.toContain('a throttle');
  await all('kafka-lab broker start 3 --no-wait', 'kafka-lab clock advance 15s');
  const text = await explain('t-0');
  expect(text).toMatch(
    /Broker 3 runs, but a throttle limits .* \d+ bytes \(follower.replication.throttled.rate=1000 on broker 3\)/,
  );
  expect(text).not.toContain('left the ISR');
});

test.each(['3.9-zk', '4.3-kraft'])('with %s, a failed commit names min.insync.replicas', async (id) => {
  const { explain, all } = await onTerminal(
    `--profile ${id} --broker-config offsets.topic.num.partitions=1 --broker-config min.insync.replicas=3`,
    create('--replica-assignment 1:2:3'),
    'kafka-lab produce t a',
    `kafka-console-consumer ${server} --topic t --from-beginning --group g --max-messages 1`,
  );
  const warning = (group: string) =>
    `"[Consumer clientId=c, groupId=${group}] Offset commit failed on partition t-0 at offset 4: ` +
    'The coordinator is not available."';
  expect(await explain(warning('g'))).not.toContain('Why');
  await all('kafka-lab broker stop 3');
  for (const line of [warning('g'), '"Offset commit failed"'])
    expect(await explain(line)).toContain('The ISR has 2 brokers, but min.insync.replicas requires 3');
  expect(await explain('g')).toContain('Broker 3 has been stopped');
});

test('an offline partition explains why only records with a key fail', async () => {
  const { run, explain, all } = await onTerminal('', create('--replica-assignment 1,2,3'), 'kafka-lab broker stop 3');
  const producer = `kafka-console-producer ${server} --topic t`;
  expect((await run(producer, { input: 'a\nb\nc\nd\n' })).err).toBe('');
  const { err, hints } = await run(`${producer} --reader-property parse.key=true`, { input: 'a\t1\nb\t2\nc\t3\n' });
  for (const text of [hints.join(), await explain(`"${/Expiring .*/.exec(err)![0]}"`), await explain('t-2 --all')])
    expect(text).toMatch(
      /Records whose key belongs to t-2 fail.* Records without a key go to the partitions that have/,
    );
  await all('kafka-lab broker stop 1 2');
  expect(await explain('t-2 --all')).not.toContain('without a key');
});
