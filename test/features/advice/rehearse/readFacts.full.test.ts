import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { english } from '../../../../src/base/text/phrase';
import { Console } from '../../../property/console';
import { subjectOf } from '../tolerance/numbers';

const server = '--bootstrap-server localhost:9092';
const gigabyte = 1e9;

function newConsole() {
  const cluster = new Console();
  onTestFinished(() => cluster.remove());
  return cluster;
}

/** The saved output of a healthy cluster with four brokers, of which three have the topic a. */
async function savedText(options = '', ...changes) {
  const original = newConsole();
  await original.ok(
    `kafka-lab init --seed 7 --brokers 4 ${options}`.trim(),
    `kafka-topics ${server} --create --topic a --replica-assignment 1:2:3`,
    ...changes,
  );
  const commands = ['kafka-topics', 'kafka-configs --all --entity-type brokers', 'kafka-log-dirs'];
  let text = options.includes('-zk') ? '' : await original.ok(`kafka-metadata-quorum ${server} describe --replication`);
  for (const command of commands) text += await original.ok(`${command} ${server} --describe`);
  return text;
}

/** Gives every broker's server.properties these lines. A broker hides the value of a line without "=". */
function withLines(text, ...lines) {
  return lines.reduce((changed, line) => {
    const [name, value] = line.split('=');
    const pair = `${name}=${value ?? null}`;
    const printed = `  ${pair} sensitive=${value === undefined} synonyms={STATIC_BROKER_CONFIG:${pair}}`;
    const others = changed.split('\n').filter((each) => !each.startsWith(`  ${name}=`));
    return others.flatMap((each) => (each.startsWith('All configs for broker') ? [each, printed] : each)).join('\n');
  }, text);
}

async function copyOf(text, options = '') {
  const cluster = newConsole();
  const [file, planFile] = ['saved.txt', 'plan.json'].map((name) => join(cluster.home, name));
  writeFileSync(file, text);
  const report = await cluster.ok(`kafka-lab init --like ${file} ${options}`.trim());
  const rehearse = (words) => cluster.outputOf(`kafka-lab rehearse ${words}`);
  const savePlan = (replicas, log_dirs?) => {
    const partitions = [{ topic: 'a', partition: 0, replicas, log_dirs }];
    writeFileSync(planFile, JSON.stringify({ version: 1, partitions }));
    return planFile;
  };
  /** Why `tolerance --require` would not trust its numbers about stopped writes. This needs no search. */
  const doubts = (kind = 'crash', failureCount = 1) =>
    subjectOf(cluster)
      .doubts.filter(({ affects }) => affects?.(kind, 'stop', failureCount) ?? true)
      .map(({ text }) => english(text))
      .join('\n');
  return { cluster, report, rehearse, doubts, savePlan, move: (...plan) => rehearse(`reassign ${savePlan(...plan)}`) };
}

describe('a setting that the copy lacks', () => {
  test('does not matter in a usual cluster with TLS, SASL and its own tuning', async () => {
    const text = withLines(
      await savedText(),
      ...['super.users', 'ssl.keystore.password', 'cruise.control.metrics.topic', 'ssl.client.auth=required'],
      ...['listener.name.internal.ssl.keystore.location=/k.jks', 'sasl.enabled.mechanisms=SCRAM-SHA-512'],
      ...['authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer', 'metric.reporters=a.B'],
      ...['num.io.threads=16', 'controller.quorum.fetch.timeout.ms=4000', 'remote.log.storage.system.enable=false'],
      // Kafka accepts the first of these only with the other two.
      ...['replica.fetch.wait.max.ms=35000', 'replica.lag.time.max.ms=60000', 'replica.socket.timeout.ms=60000'],
    );
    const { report, rehearse, move } = await copyOf(text);
    expect(report).not.toContain('Assumed');
    for (const words of ['lose 1', 'restart']) expect(await rehearse(words)).toMatch(/^Verdict: safe\n/);
    expect(await move([1, 2, 4])).toMatch(/^Verdict: safe \(free disk space was not checked\)\n/);
    expect(await move([3, 2, 1])).toMatch(/^Verdict: safe\n/);
  });

  test.each([
    ['confluent.balancer.enable', (text) => withLines(text, 'confluent.balancer.enable=true')],
    ['num.replica.fetchers', (text) => withLines(text, 'num.replica.fetchers=many')],
    ['num.replica.fetchers', (text) => text.replace(/^ {2}num\.replica\.fetchers.*\n/m, '')],
    [
      'confluent.placement.constraints',
      (text) => text.replace('Configs: ', 'Configs: confluent.placement.constraints=x,'),
    ],
  ])('makes the verdict unknown, and is named: %s', async (name, edit) => {
    const { report, rehearse, cluster } = await copyOf(edit(await savedText()), '--profile 4.3-kraft');
    const sentence = `The imported cluster lacks settings that may change a result: ${name}\n`;
    expect(report).toContain(sentence);
    expect(await rehearse('lose 1')).toContain(`Verdict: unknown\n- ${sentence}`);
    expect(await cluster.outputOf('kafka-lab tolerance a --require 0', { exitCode: 1 })).toContain(name);
  });

  test('may matter only for a plan', async () => {
    const { rehearse, move } = await copyOf(withLines(await savedText(), 'alter.config.policy.class.name=a.B'));
    expect(await rehearse('restart')).toMatch(/^Verdict: safe\n/);
    expect(await move([3, 2, 1])).toMatch(/^Verdict: unknown\n.*alter.config.policy.class.name/);
  });
});

describe('a cordoned directory', () => {
  const twoDirs = '--broker-config log.dirs=/private-a/{id},/private-b/{id}';
  const cordon = 'cordoned.log.dirs=/private-b/4';

  test.each([
    [[`kafka-configs ${server} --alter --broker 4 --add-config ${cordon}`]],
    [['kafka-lab broker stop 4', `kafka-lab broker start 4 --broker-config ${cordon}`]],
  ])('is copied after %s, also without its name', async (changes) => {
    const text = await savedText(twoDirs, ...changes);
    const { move } = await copyOf(text);
    expect(await move([1, 2, 4], ['any', 'any', '/private-a/4'])).toMatch(/^Verdict: safe/);
    expect(await move([1, 2, 4], ['any', 'any', '/private-b/4'])).not.toContain('Verdict: safe');
    const { cluster } = await copyOf(text, '--anonymous');
    expect(await cluster.ok(`kafka-configs ${server} --describe --all --broker 4`)).toMatch(
      /cordoned.log.dirs=\/var\//,
    );
    expect(readFileSync(cluster.file).includes('private-')).toBe(false);
  });
});

/** Like `withLines`, for one broker. */
function withLinesOf(text, id, ...lines) {
  const parts = text.split(/^(?=All configs for broker)/m);
  return parts
    .map((part) => (part.startsWith(`All configs for broker ${id} `) ? withLines(part, ...lines) : part))
    .join('');
}

test('a safe verdict on a copy says what it is, and one on a simulated cluster does not', async () => {
  const { rehearse, cluster } = await copyOf(await savedText());
  expect(await rehearse('lose 1')).toMatch(/^Verdict: safe\nA simulation of what was read .*\nNot checked: load, /);
  await cluster.ok('kafka-lab init --force --seed 7');
  expect(await rehearse('restart')).not.toContain('what was read');
});

describe('what full ISRs do not prove', () => {
  test.each([
    ['controller.quorum.bootstrap.servers=a:9093', 'unknown'],
    ['controller.quorum.bootstrap.servers=a:9093,b:9093', 'safe'],
    ['controller.quorum.voters=1@a:9093,2@b:9093', 'unknown'],
  ])('the loss of a controller, with %s on a broker, is %s', async (line, verdict) => {
    const text = withLinesOf(await savedText('--combined --brokers 3', 'kafka-lab broker add'), 4, line);
    const { rehearse, cluster } = await copyOf(text);
    expect(await rehearse('lose 1')).toMatch(new RegExp(`^Verdict: ${verdict}\\n`));
    expect(await rehearse('lose 4')).toMatch(/^Verdict: safe\n/);
    expect((await cluster.ok('kafka-lab tolerance a')).includes('may be fenced')).toBe(verdict === 'unknown');
  });

  test('the port of a broker that leads nothing', async () => {
    const [text, line] = [await savedText(), 'advertised.listeners=PLAINTEXT://localhost:29093'];
    const { rehearse, move } = await copyOf(withLinesOf(text, 2, line));
    for (const words of ['lose 1', 'restart'])
      expect(await rehearse(words)).toMatch(/^Verdict: unknown\n- No follower fetches from these brokers.*: 2\n/);
    expect(await move([2, 3, 1])).toMatch(/^Verdict: unknown/);
    expect(await rehearse('lose 2')).toMatch(/^Verdict: safe\n/);
    expect(await (await copyOf(withLinesOf(text, 1, line))).rehearse('restart')).toMatch(/^Verdict: safe\n/);
  });

  test.each([
    'ssl.client.auth=required',
    'authorizer.class.name=a.B',
    'advertised.listeners=PLAINTEXT://k:9093,SSL://k:1',
  ])('a follower that differs from the leaders in %s', async (line) => {
    const { rehearse } = await copyOf(withLinesOf(await savedText(), 2, line));
    expect(await rehearse('lose 1')).toMatch(new RegExp(`^Verdict: unknown\\n.*: ${line.split('=')[0]}\\n`));
  });

  test('a leader that would look for a listener of its own as the controller', async () => {
    const create = `kafka-topics ${server} --create --topic b --replica-assignment 2:3:1`;
    const text = await savedText('--profile 2.8-zk', create);
    const lines = [
      'control.plane.listener.name=CONTROL',
      'listeners=PLAINTEXT://:9093,CONTROL://:19093',
      'listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROL:PLAINTEXT',
    ];
    const onlyOne = lines.reduce((changed, line) => withLinesOf(changed, 2, line), text);
    expect(await (await copyOf(onlyOne)).rehearse('lose 1')).toMatch(
      /^Verdict: unknown\n.*: control.plane.listener.name\n/,
    );
    expect(await (await copyOf(withLines(text, ...lines))).rehearse('lose 1')).not.toContain('control.plane');
  });

  test('a format without leader epochs', async () => {
    const { rehearse } = await copyOf(
      withLines(await savedText('--profile 2.8-zk'), 'log.message.format.version=0.10.2'),
    );
    expect(await rehearse('restart')).toMatch(/^Verdict: unknown\n.*log.message.format.version/);
  });

  test('a minimum above the replicas, if the release may be older than 3.7', async () => {
    const create = `kafka-topics ${server} --create --topic b --replica-assignment 4 --config min.insync.replicas=2`;
    const text = await savedText('--profile 3.9-kraft', create);
    expect(await (await copyOf(text)).rehearse('lose 1')).toMatch(/^Verdict: safe\n/);
    const older = text.replaceAll(
      /^ {2}(?:telemetry\.max\.bytes|unclean\.leader\.election\.interval\.ms|log\.dir\.failure).*\n/gm,
      '',
    );
    expect(await (await copyOf(older, '--profile 3.9-kraft')).rehearse('lose 1')).toMatch(
      /^Verdict: unknown\n- b-0 has fewer replicas than min.insync.replicas/,
    );
  });
});

test('a plan that names a cordoned broker is never safe', async () => {
  const text = await savedText('', `kafka-configs ${server} --broker 4 --alter --add-config cordoned.log.dirs=*`);
  const { move } = await copyOf(text);
  expect(await move([1, 2, 4])).toMatch(/^Verdict: not safe\n- All log directories of broker 4 are cordoned/);
  expect(await move([3, 2, 1])).toMatch(/^Verdict: safe\n/);
});

describe('the free space of a running cluster', () => {
  test.each([
    [250, /^Verdict: safe\n/],
    [150, /^Verdict: unknown\n- Brokers 4, 5 have one host, and may share a disk. The plan needs 200.0 GB/],
  ])('two brokers on a disk with %i GB', async (free, verdict) => {
    const text = await savedText('--brokers 5 --broker-config log.dirs=/a/{id}');
    const { cluster, move } = await copyOf(text.replaceAll('"size":0', `"size":${100 * gigabyte}`));
    const dirs = [4, 5].map((broker) => ({ broker, path: `/a/${broker}` }));
    const facts = {
      dirCapacities: Object.fromEntries(dirs.map(({ broker, path }) => [broker, { [path]: free * gigabyte }])),
      sharedDisks: [{ dirs, repeatedBytes: free * gigabyte }],
    };
    cluster.withSession(({ store, view }) =>
      store.setMeta('knowledge', JSON.stringify({ ...JSON.parse(view.meta('knowledge')), ...facts })),
    );
    expect(await move([1, 2, 4])).toMatch(/^Verdict: safe\n/);
    expect(await move([1, 4, 5])).toMatch(verdict);
  });

  /** a-0 has 100 GB. Broker 4 has two directories with this much room, in GB. */
  async function copyWithRoom(first, second) {
    const text = await savedText('--broker-config log.dirs=/a/{id},/b/{id}');
    const copy = await copyOf(text.replaceAll('"size":0', `"size":${100 * gigabyte}`));
    const dirCapacities = { 4: { '/a/4': first * gigabyte, '/b/4': second * gigabyte } };
    copy.cluster.withSession(({ store, view }) =>
      store.setMeta('knowledge', JSON.stringify({ ...JSON.parse(view.meta('knowledge')), dirCapacities })),
    );
    return copy;
  }

  test.each([
    [150, 120, 'any', /^Verdict: safe\n/],
    [30, 40, 'any', /^Verdict: not safe\n- Broker 4 needs 100.0 GB for this plan, but has only 70.0 GB of free/],
    [60, 70, 'any', /^Verdict: unknown\n/],
    [150, 40, 'any', /^Verdict: unknown\n- \/b\/4 of broker 4 has only 40.0 GB/],
    [150, 40, '/a/4', /^Verdict: safe\n/],
    [150, 40, '/b/4', /^Verdict: not safe\n.*only 40.0 GB of free space \(\/b\/4\)/],
  ])('with %i and %i GB, decides about a move to %s', async (first, second, dir, verdict) => {
    expect(await (await copyWithRoom(first, second)).move([1, 2, 4], ['any', 'any', dir])).toMatch(verdict);
  });

  test('counts what the copy has moved already, and a move between two directories', async () => {
    const { cluster, savePlan, move } = await copyWithRoom(150, 40);
    const planFile = savePlan([1, 2, 4], ['any', 'any', '/a/4']);
    await cluster.ok(`kafka-reassign-partitions ${server} --execute --reassignment-json-file ${planFile}`);
    await cluster.ok('kafka-lab clock advance 1h');
    expect(await move([1, 2, 4], ['any', 'any', '/b/4'])).toMatch(/^Verdict: not safe\n.*only 90.0 GB/);
  });
});

test('a plan is not safe if its preferred leader refuses writes', async () => {
  const text = await savedText('', `kafka-configs ${server} --alter --broker 4 --add-config message.max.bytes=10`);
  expect(await (await copyOf(text)).move([4, 1, 2])).toMatch(/^Verdict: not safe\n.*broker 4 refuses a write/);
});

test('a listing of ZooKeeper shows no running broker', async () => {
  const { report, cluster } = await copyOf(`$ kafka-topics.sh --describe --zookeeper localhost:2181
Topic: a PartitionCount: 1 ReplicationFactor: 1 Configs:
  Topic: a Partition: 0 Leader: -1 Replicas: 1 Isr: 1`);
  expect(report).toContain('with 1 broker in');
  expect(report).not.toMatch(/has answered|use --bootstrap-server/);
  await cluster.ok('kafka-lab broker start 1');
  expect(await cluster.ok(`kafka-topics ${server} --describe`)).toContain('Leader: 1');
});

test.each([
  ['', '3.9'],
  ['--profile 2.8-zk', '2.8'],
])('a message format of 3.0 leaves a topic that can be changed, with the options "%s"', async (options, release) => {
  const text = `Topic: a PartitionCount: 1 Configs: message.format.version=3.0-IV1
Topic: a Partition: 0 Leader: 1 Replicas: 1 Isr: 1`;
  const { report, cluster } = await copyOf(text, options);
  expect(report).toContain(`Kafka ${release}`);
  await cluster.ok(`kafka-configs ${server} --alter --topic a --add-config retention.ms=60000`);
});

describe('a broker that gains a role', () => {
  const shorter = (id) => `kafka-lab broker restart ${id} --broker-config log.retention.hours=1`;

  test('makes a plan unknown if it has another setting for the topic', async () => {
    const { move } = await copyOf(await savedText('', shorter(4)));
    expect(await move([1, 2, 4])).toMatch(/^Verdict: unknown.*Broker 4 can become the leader.*retention\.ms=3600000/s);
    expect(await move([2, 1, 3])).toMatch(/^Verdict: safe/);
  });

  test('makes a loss, a restart and the tolerance unknown, unless the topic has its own value', async () => {
    const { cluster, rehearse, doubts } = await copyOf(await savedText('', shorter(2)));
    expect(doubts()).toMatch(/Broker 2 can become the leader of a.*retention\.ms=3600000/);
    expect(await rehearse('lose 3')).toMatch(/^Verdict: safe/);
    for (const action of ['lose 1', 'restart']) expect(await rehearse(action)).toMatch(/^Verdict: unknown.*Broker 2/s);
    await cluster.ok(`kafka-configs ${server} --alter --topic a --add-config retention.ms=604800000`);
    expect(doubts()).not.toContain('Broker 2');
    expect(await rehearse('lose 1')).toMatch(/^Verdict: safe/);
  });
});

describe('the machines of a cluster', () => {
  const withHosts = (text) => text.replace(/\/\/localhost:909(\d)/g, (_, digit) => `//kafka${digit - 1}.example:9092`);
  const inRacks = async () => withHosts(await savedText('--broker-config broker.rack=r{id}')).replaceAll('=r4', '=r1');

  test('a lost rack takes the controllers on its hosts along', async () => {
    const text = (await inRacks()).replaceAll('101@localhost', '101@kafka1').replaceAll('102@localhost', '102@kafka2');
    const copyWith103 = (host) => copyOf(text.replaceAll('103@localhost', `103@${host}`));
    const spread = await copyWith103('kafka3');
    expect(await spread.rehearse('lose --rack r1')).toMatch(/^Verdict: safe.*machines of the rack: 101\n/s);
    expect(await (await copyWith103('kafka4.example')).rehearse('lose --rack r1')).toMatch(/^Verdict: not safe/);
    expect(await (await copyWith103('other')).rehearse('lose --rack r1')).toMatch(/^Verdict: unknown.*their racks/s);
    expect(spread.doubts('power', 1)).not.toContain('Voters run');
    expect(spread.doubts('power', 2)).toMatch(/Voters run on the brokers' machines.*: 2/);
    expect(spread.doubts('crash', 2)).not.toContain('Voters run');
  });

  test('one power failure can hit two brokers, or a broker and ZooKeeper', async () => {
    const text = withHosts(await savedText('--profile 3.9-zk')).replaceAll('kafka3.example:9092', 'kafka2:9093');
    const { doubts } = await copyOf(withLines(text, 'zookeeper.connect=kafka1:2181/kafka'));
    expect(doubts('power')).toMatch(/share a host.*: 2, 3\nVoters run on the brokers' machines.*: 1/);
    expect(doubts('crash')).not.toMatch(/share a host|Voters run/);
    expect(doubts('crash', 2)).toContain('2 failures are enough if they hit ZooKeeper');
  });

  test.each(['localhost', 'kafka1.example'])('a next leader that advertises %s is doubtful', async (host) => {
    const text = withHosts(await savedText()).replace(/^ {2}advertised\.listeners=.*kafka2.*/m, (line) =>
      line.replaceAll('kafka2.example', host),
    );
    const { rehearse, doubts } = await copyOf(text);
    expect(await rehearse('lose 1')).toMatch(/^Verdict: unknown.*advertise localhost.*\b2\b/s);
    expect(doubts()).toMatch(/advertise localhost.*\b2\b/);
  });
});

test('saved text of a ZooKeeper cluster is never safe, even with an equal answer for each broker', async () => {
  const text = await savedText('--profile 3.9-zk');
  const [answer] = /^Topic: a.*\n.*\n/m.exec(text);
  const answers = [9092, 9093, 9094, 9095].map(
    (port) => `$ kafka-topics --bootstrap-server localhost:${port} --describe\n${answer}`,
  );
  const { report, rehearse, doubts } = await copyOf(text + answers.join(''));
  const verdict = await rehearse('lose 1');
  expect(verdict).toMatch(/^Verdict: unknown\n/);
  for (const each of [report, verdict, doubts()]) expect(each).toMatch(/old ISRs.*--like\sHOST:9092/s);
});

test("the tolerance is unknown with a lagging node, or without the brokers' settings", async () => {
  const late = ['controller kill 103', 'clock advance 3s'].map((words) => `kafka-lab ${words}`);
  const text = await savedText('', 'kafka-lab clock advance 1s', ...late);
  const { doubts } = await copyOf(text.replaceAll(/^(?:All configs| {2}\S+=).*\n/gm, ''));
  expect(doubts()).toMatch(/the settings of brokers and topics.*lag behind the KRaft leader.*: 103/s);
});
