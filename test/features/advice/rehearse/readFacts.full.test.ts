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
  /** Ends with the exit code, which is 1 after harm and 3 otherwise. */
  const rehearse = async (words) => {
    const { out, exitCode } = await cluster.run(`kafka-lab rehearse ${words}`);
    return `${out}exit ${exitCode}`;
  };
  const savePlan = (replicas, log_dirs?) => {
    const partitions = [{ topic: 'a', partition: 0, replicas, log_dirs }];
    writeFileSync(planFile, JSON.stringify({ version: 1, partitions }));
    return planFile;
  };
  return { cluster, report, rehearse, savePlan, move: (...plan) => rehearse(`reassign ${savePlan(...plan)}`) };
}

test('a usual cluster with TLS, SASL and its own tuning is imported without an assumption', async () => {
  const text = withLines(
    await savedText(),
    ...['super.users', 'ssl.keystore.password', 'cruise.control.metrics.topic', 'ssl.client.auth=required'],
    ...['listener.name.internal.ssl.keystore.location=/k.jks', 'sasl.enabled.mechanisms=SCRAM-SHA-512'],
    ...['authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer', 'metric.reporters=a.B'],
    ...['num.io.threads=16', 'controller.quorum.fetch.timeout.ms=4000', 'remote.log.storage.system.enable=false'],
    // Kafka accepts the first of these only with the other two.
    ...['replica.fetch.wait.max.ms=35000', 'replica.lag.time.max.ms=60000', 'replica.socket.timeout.ms=60000'],
  );
  const { report, rehearse } = await copyOf(text);
  expect(report).not.toContain('Assumed');
  expect(await rehearse('restart')).toMatch(/\nLoad and clients are not simulated.\nexit 3$/);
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
    expect(await move([1, 2, 4], ['any', 'any', '/private-a/4'])).toMatch(/exit 3$/);
    expect(await move([1, 2, 4], ['any', 'any', '/private-b/4'])).toMatch(/exit 1$/);
    const { cluster } = await copyOf(text, '--anonymous');
    expect(await cluster.ok(`kafka-configs ${server} --describe --all --broker 4`)).toMatch(
      /cordoned.log.dirs=\/var\//,
    );
    expect(readFileSync(cluster.file).includes('private-')).toBe(false);
  });
});

test('a plan that names a cordoned broker is a problem', async () => {
  const text = await savedText('', `kafka-configs ${server} --broker 4 --alter --add-config cordoned.log.dirs=*`);
  const { move } = await copyOf(text);
  expect(await move([1, 2, 4])).toMatch(/\n- All log directories of broker 4 are cordoned.*exit 1$/s);
  expect(await move([3, 2, 1])).toMatch(/exit 3$/);
});

describe('the free space of a running cluster', () => {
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
    [150, 40, 'any', /exit 3$/],
    [30, 40, 'any', /\n- Broker 4 needs 100.0 GB for this plan, but has only 70.0 GB of free.*exit 1$/s],
    [150, 40, '/a/4', /exit 3$/],
    [150, 40, '/b/4', /only 40.0 GB of free space \(\/b\/4\).*exit 1$/s],
  ])('with %i and %i GB, decides about a move to %s', async (first, second, dir, result) => {
    expect(await (await copyWithRoom(first, second)).move([1, 2, 4], ['any', 'any', dir])).toMatch(result);
  });

  test('counts what the copy has moved already, and a move between two directories', async () => {
    const { cluster, savePlan, move } = await copyWithRoom(150, 40);
    const planFile = savePlan([1, 2, 4], ['any', 'any', '/a/4']);
    await cluster.ok(`kafka-reassign-partitions ${server} --execute --reassignment-json-file ${planFile}`);
    await cluster.ok('kafka-lab clock advance 1h');
    expect(await move([1, 2, 4], ['any', 'any', '/b/4'])).toMatch(/only 90.0 GB/);
  });
});

test('a plan does harm if its preferred leader refuses writes', async () => {
  const text = await savedText('', `kafka-configs ${server} --alter --broker 4 --add-config message.max.bytes=10`);
  expect(await (await copyOf(text)).move([4, 1, 2])).toMatch(
    /^In the simulation, a-0 refused a write .* broker 4 was its leader.*exit 1$/s,
  );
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

test('a lost rack takes the controllers on its hosts along', async () => {
  const text = (await savedText('--broker-config broker.rack=r{id}'))
    .replace(/\/\/localhost:909(\d)/g, (_, digit) => `//kafka${digit - 1}.example:9092`)
    .replaceAll('=r4', '=r1')
    .replaceAll('101@localhost', '101@kafka1')
    .replaceAll('102@localhost', '102@kafka2');
  const lossWith103On = async (host) =>
    (await copyOf(text.replaceAll('103@localhost', `103@${host}`))).rehearse('lose --rack r1');
  expect(await lossWith103On('kafka3')).toMatch(/machines of the rack: 101\n.*exit 3$/s);
  expect(await lossWith103On('kafka4.example')).toMatch(/^In the simulation, no controller .*101, 103.*exit 1$/s);
});

test('tolerance doubts a replica with other settings than its leader, unless the topic has its own', async () => {
  const cluster = newConsole();
  await cluster.ok(
    'kafka-lab init --seed 7',
    `kafka-topics ${server} --create --topic a --replica-assignment 1:2:3`,
    'kafka-lab broker restart 2 --broker-config log.retention.hours=1',
  );
  const doubts = () =>
    subjectOf(cluster)
      .doubts.map(({ text }) => english(text))
      .join('\n');
  expect(doubts()).toMatch(/Broker 2 can become the leader of a.*retention\.ms=3600000/);
  await cluster.ok(`kafka-configs ${server} --alter --topic a --add-config retention.ms=604800000`);
  expect(doubts()).not.toContain('Broker 2');
});
