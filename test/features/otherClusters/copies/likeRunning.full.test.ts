import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createServer as createTlsServer } from 'node:tls';
import { afterEach, describe, expect, test } from 'vitest';
import { apiVersions } from '../../../../src/base/profiles/apiVersions';
import { profiles } from '../../../../src/base/profiles/profiles';
import { apiKeys } from '../../../../src/base/protocol/apiKeys';
import { english } from '../../../../src/base/text/phrase';
import { BrokerConnection } from '../../../../src/features/common/wire/brokerConnection';
import { knowledgeAbout } from '../../../../src/features/otherClusters/copies/knowledge';
import { likelyProfile } from '../../../../src/features/otherClusters/copies/likelyProfile';
import { parseSavedOutput } from '../../../../src/features/otherClusters/copies/readSaved';
import { reportOf } from '../../../../src/features/otherClusters/copies/report';
import { readBroker } from '../../../../src/features/otherClusters/copies/running/readBroker';
import type { ReadOnlyConnection } from '../../../../src/features/otherClusters/copies/running/readingConnection';
import { readRunningCluster } from '../../../../src/features/otherClusters/copies/running/readRunning';
import { connectionOptions } from '../../../../src/features/otherClusters/copies/running/security';
import { emptySavedCluster, type SavedCluster } from '../../../../src/features/otherClusters/copies/savedCluster';
import { currentCommand } from '../../../../src/host/process/commandState';
import { execFileSync } from '../../../childProcess.mjs';
import { hasOpenSsl3 } from '../../../machine';
import { makeStores } from '../../../oracle/clientStores';
import { Sandbox } from '../../../process/sandbox';
import { freePortOffset } from '../../common/wire/served';

const sandbox = new Sandbox();
const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of cleanups.splice(0)) await end();
  sandbox.remove();
});

const server = '--bootstrap-server localhost:9092';
const create = `kafka-topics ${server} --create --topic`;

/** Runs a command on the original cluster ('home') or on its copy. The command must succeed. */
function runOn(home: 'home' | 'copy', command: string): string {
  const answer = sandbox.run(command, { KAFKA_LAB_HOME: join(sandbox.folder, home) });
  expect(answer, command).toMatchObject({ exitCode: 0 });
  return answer.stdout;
}

function save(name: string, ...lines: readonly string[]): string {
  mkdirSync(sandbox.folder, { recursive: true });
  writeFileSync(join(sandbox.folder, name), lines.join('\n'));
  return join(sandbox.folder, name);
}

/** Runs `kafka-lab serve` for the original cluster. `stop` returns the server's log. */
async function serve(): Promise<{ readonly port: number; stop(): Promise<string> }> {
  const offset = freePortOffset();
  const { child, answer } = sandbox.start(`kafka-lab serve --clock manual --log requests --port-offset ${offset}`);
  const stop = () => {
    child.kill();
    return answer.then(({ stdout }) => stdout);
  };
  cleanups.push(stop);
  let log = '';
  child.stdout!.on('data', (text) => (log += text));
  while (!log.includes('node 1 listens') && child.exitCode === null) await sleep(10);
  expect(child.exitCode).toBeNull();
  return { port: 9092 + offset, stop };
}

const describeCommands = [
  `kafka-topics ${server} --describe`,
  `kafka-configs ${server} --describe --all --entity-type topics`,
  `kafka-configs ${server} --describe --all --entity-type brokers`,
  `kafka-reassign-partitions ${server} --list`,
  `kafka-consumer-groups ${server} --describe --all-groups`,
  `kafka-log-dirs ${server} --describe --topic-list orders,move`,
  `kafka-broker-api-versions ${server}`,
  `kafka-cluster cluster-id ${server}`,
];

test.each([
  ['2.8-zk', ''],
  ['3.9-kraft', ' --combined'],
  ['4.3-kraft', ' --controllers 5 --broker-config log.dirs=/a/{id},/b/{id}'],
])('a copy of a running cluster of %s prints the same, also after a broker dies in both', async (profile, options) => {
  save('plan.json', '{"version":1,"partitions":[{"topic":"move","partition":0,"replicas":[1,5]}]}');
  for (const command of [
    `kafka-lab init --seed 7 --clock script --profile ${profile} --brokers 5 ` +
      `--broker-config broker.rack=r{id}${options}`,
    `${create} orders --replica-assignment 1:2:3,2:5:1,3:1:2 --config min.insync.replicas=3`,
    `${create} move --replica-assignment 1:2,2:1`,
    'kafka-lab produce orders a b c --partition 0',
    `kafka-console-consumer ${server} --topic orders --group readers --from-beginning --max-messages 3`,
    'kafka-lab produce orders d e --partition 0',
    'kafka-lab produce move f g --partition 0',
    `kafka-configs ${server} --alter --entity-type brokers --entity-default --add-config num.io.threads=9`,
    `kafka-configs ${server} --alter --entity-type brokers --entity-name 2 --add-config background.threads=12`,
    'kafka-lab broker stop 1',
    'kafka-lab broker start 1',
    'kafka-lab fault slow-follower 5',
    `kafka-reassign-partitions ${server} --reassignment-json-file plan.json --execute`,
    'kafka-lab broker kill 5',
    'kafka-lab clock advance 40s',
  ])
    runOn('home', command);
  const { port, stop } = await serve();
  const initOutput = runOn('copy', `kafka-lab init --seed 3 --clock script --like localhost:${port}`);
  expect(initOutput).toContain('These brokers are dead, as in the original: 5\n');
  expect(initOutput).not.toMatch(/Not imported|another release/);
  const requests = [...(await stop()).matchAll(/ kafka-lab (\w+) v\d/g)].map(([, name]) => name!);
  expect(new Set(requests.filter((name) => !/^(?:Describe|List)/.test(name)))).toEqual(
    new Set(['ApiVersions', 'Metadata', 'OffsetFetch']),
  );
  const texts = (home: 'home' | 'copy') => describeCommands.map((command) => runOn(home, command).split('\n').sort());
  expect(runOn('copy', describeCommands[3]!)).toContain('adding: 5');
  expect(texts('copy')).toEqual(texts('home'));
  for (const command of ['broker kill 2', 'clock advance 40s', 'verify'])
    for (const home of ['home', 'copy'] as const) runOn(home, `kafka-lab ${command}`);
  expect(texts('copy')).toEqual(texts('home'));
});

test('copying changes nothing, and an anonymous copy keeps quorum and features, but no original names', async () => {
  runOn('home', 'kafka-lab init --seed 7 --clock script --broker-config log.dirs=/private-disk/{id}');
  runOn('home', `${create} private-topic`);
  runOn('home', 'kafka-lab produce private-topic private-record');
  runOn('home', `kafka-features ${server} disable --feature share.version`);
  runOn('home', 'kafka-lab controller kill 101');
  runOn('home', 'kafka-lab clock advance 30s');
  const history = runOn('home', 'kafka-lab events --format json');
  const { port } = await serve();
  const initOutput = runOn('copy', `kafka-lab init --seed 3 --clock script --anonymous --like 127.0.0.1:${port}`);
  expect(initOutput).toContain('These brokers are dead, as in the original: 101\n');
  expect(runOn('home', 'kafka-lab events --format json')).toBe(history);
  expect(runOn('home', `kafka-topics ${server} --list`)).toBe('private-topic\n');
  expect(runOn('copy', `kafka-get-offsets ${server}`)).toBe('aaaaaaaaaaaaa:0:1\n');
  expect(runOn('copy', `kafka-features ${server} describe`)).toMatch(/share.version.*FinalizedVersionLevel: 0/);
  expect(runOn('copy', `kafka-metadata-quorum ${server} describe --status`)).toMatch(/LeaderId: +102\n/);
  const files = readdirSync(join(sandbox.folder, 'copy'), { recursive: true, withFileTypes: true });
  for (const file of files.filter((each) => each.isFile()))
    expect(/private-|127\.0\.0\.1/.exec(readFileSync(join(file.parentPath, file.name), 'latin1'))?.[0]).toBeUndefined();
});

/** What `init --like` reports about a copy that has no dead nodes, and omits no settings or groups. */
const report = (cluster: SavedCluster) =>
  [...reportOf(cluster, profiles[likelyProfile(cluster)], [], { configs: new Set(), groups: new Set() })]
    .map(english)
    .join('\n');

test.each(Object.values(profiles))('$id is recognized by its API versions, also if one differs', ({ id }) => {
  const offered = new Map(apiVersions(id).flatMap(({ key, range }) => (range ? [[key, range.max] as const] : [])));
  const cluster = { ...emptySavedCluster(), apiVersions: offered };
  expect(likelyProfile(cluster)).toBe(id);
  const produceApiKey = 0;
  offered.set(produceApiKey, offered.get(produceApiKey)! - 1);
  expect(report(cluster)).toContain(`The real cluster runs another release. This one follows the rules of ${id} `);
});

test('missing permissions are named, and the rest is read', async () => {
  const answers: Record<string, unknown> = {
    DescribeConfigs: { results: [{ errorCode: 'CLUSTER_AUTHORIZATION_FAILED' }] },
    DescribeLogDirs: { results: [] },
    ListGroups: { groups: [{ groupId: 'billing', protocolType: 'consumer' }] },
    OffsetFetch: { groups: [], errorCode: 'GROUP_AUTHORIZATION_FAILED' },
    ListOffsets: { topics: [{ name: 'orders', partitions: [{ partitionIndex: 0, offset: 7 }] }] },
  };
  const cluster = emptySavedCluster();
  const broker = { sendRequest: async (name: string) => answers[name] } as ReadOnlyConnection;
  await readBroker(broker, cluster, 1, [{ topic: 'orders', partition: 0 }]);
  expect(cluster.offsets.latest.get('orders-0')).toBe(7);
  expect(report(cluster).split('\n').slice(1)).toEqual([
    'Not imported: log sizes of brokers (1). Reason: the user lacks the permission --operation Describe --cluster',
    'Not imported: offsets of groups (billing). Reason: the user lacks the permission --operation Describe --group',
    'Not imported: settings of brokers (1). ' +
      'Reason: the user lacks the permission --operation DescribeConfigs --cluster',
  ]);
});

test("a directory's capacity is its free space and its replicas, without logs that are no replicas", async () => {
  const text = `Topic: a PartitionCount: 2
Topic: a Partition: 0 Leader: 1 Replicas: 1 Isr: 1
Topic: a Partition: 1 Leader: 2 Replicas: 2 Isr: 2`;
  const cluster = parseSavedOutput([{ name: 'topics', text }]);
  const partitions = [0, 1].map((partitionIndex) => ({ partitionIndex, partitionSize: 30 }));
  for (const [id, usableBytes] of [
    [1, 500],
    [2, -1],
  ]) {
    const results = [{ errorCode: 'NONE', logDir: '/data', usableBytes, topics: [{ name: 'a', partitions }] }];
    const sendRequest = async (name: string) =>
      name === 'DescribeLogDirs' ? { results } : { results: [], groups: [] };
    await readBroker({ sendRequest } as ReadOnlyConnection, cluster, id, []);
  }
  const nodes = { profile: profiles['4.3-kraft'], brokerIds: [1, 2], deadIds: [], voters: undefined, choice: {} };
  expect(knowledgeAbout(cluster, nodes).dirCapacities).toEqual({ 1: { '/data': 530 } });
});

test('a running move between directories takes room', async () => {
  const text = 'Topic: a PartitionCount: 1\nTopic: a Partition: 0 Leader: 1 Replicas: 1 Isr: 1';
  const cluster = parseSavedOutput([{ name: 'topics', text }]);
  const dir = (logDir: string, partitionSize = 0, isFutureKey = false) => {
    const topics = partitionSize
      ? [{ name: 'a', partitions: [{ partitionIndex: 0, partitionSize, isFutureKey }] }]
      : [];
    return { errorCode: 'NONE', logDir, usableBytes: 500, topics };
  };
  const results = [dir('/x', 100), dir('/y', 30, true)];
  cluster.brokers.set(1, { dynamicConfigs: new Map() });
  const sendRequest = async (name: string) => (name === 'DescribeLogDirs' ? { results } : { results: [], groups: [] });
  await readBroker({ sendRequest } as ReadOnlyConnection, cluster, 1, []);
  const nodes = { profile: profiles['4.3-kraft'], brokerIds: [1], deadIds: [], voters: undefined, choice: {} };
  expect(knowledgeAbout(cluster, nodes).dirCapacities).toEqual({ 1: { '/x': 600, '/y': 430 } });
});

test('a request that the broker does not offer is not sent, and the rest is read', async () => {
  runOn('home', 'kafka-lab init --seed 7 --clock script --brokers 1');
  const { port, stop } = await serve();
  const cluster = emptySavedCluster();
  cluster.brokers.set(1, { dynamicConfigs: new Map() });
  await new BrokerConnection({ host: '127.0.0.1', port }, {}).whileConnected((connection) => {
    const offered = connection.versions.apiKeys.filter(({ apiKey }) => apiKey !== apiKeys.DescribeLogDirs);
    connection.versions = { ...connection.versions, apiKeys: offered };
    return readBroker(connection, cluster, 1, []);
  });
  expect([...cluster.gaps.values()].map(({ reason }) => english(reason))).toEqual([
    'the broker does not offer the request DescribeLogDirs',
  ]);
  expect(await stop()).toMatch(/^(?![\s\S]*DescribeLogDirs)[\s\S]*ListGroups/);
});

describe('client.properties', () => {
  function forward(client: Socket, port: number): void {
    const broker = connect(port, '127.0.0.1').on('error', () => undefined);
    client.on('error', () => undefined).on('close', () => broker.destroy());
    client.pipe(broker).pipe(client);
  }

  async function addressOf(listener: ReturnType<typeof createServer>, host = 'localhost') {
    cleanups.push(() => listener.close());
    await once(listener.listen(0, '127.0.0.1'), 'listening');
    return { host, port: (listener.address() as AddressInfo).port };
  }

  test.runIf(hasOpenSsl3)('opens TLS with each kind of store, and names the setting that is wrong', async () => {
    runOn('home', 'kafka-lab init --seed 7 --clock script --brokers 1');
    runOn('home', `${create} orders`);
    const hasKeytool = false;
    const stores = makeStores(sandbox.folder, hasKeytool);
    const { port } = await serve();
    const [ca, cert, key] = ['ca.crt', 'broker.crt', 'broker.key'].map((name) =>
      readFileSync(join(sandbox.folder, name)),
    );
    const proxy = await addressOf(
      createTlsServer({ ca, cert, key, requestCert: true }, (client) => forward(client, port)),
    );
    const read = (lines: readonly string[], host = proxy.host) =>
      readRunningCluster(
        currentCommand(),
        [{ ...proxy, host }],
        save('client.properties', 'security.protocol=SSL', ...lines),
      );
    // The broker advertises its own port, which has no TLS.
    for (const lines of Object.values(stores))
      expect(report(await read(lines))).toMatch(/1 topic, .*\nNot imported: .* of brokers \(1\).*security\.protocol/);
    const good = stores.PKCS12!;
    await expect(read([])).rejects.toThrow('ssl.truststore.location');
    await expect(read(good.filter((line) => line.includes('truststore')))).rejects.toThrow('ssl.keystore.location');
    await expect(read([...good, 'ssl.keystore.password=wrong'])).rejects.toThrow('Check ssl.keystore.password');
    await expect(read([...stores['PEM files']!, 'ssl.key.password=wrong'])).rejects.toThrow('Check ssl.key.password');
    await expect(read(good, '127.0.0.1')).rejects.toThrow('Use a host name that the certificate has');
    expect((await read([...good, 'ssl.endpoint.identification.algorithm='], '127.0.0.1')).topics.size).toBe(1);
  });

  test.runIf(hasOpenSsl3)('offers the second key of a store if the broker refuses the first one', async () => {
    runOn('home', 'kafka-lab init --seed 7 --clock script --brokers 1');
    runOn('home', `${create} orders`);
    const lines = makeStores(sandbox.folder, /* hasKeytool */ false)['PEM in the settings']!;
    const other =
      'req -x509 -nodes -subj /CN=other -newkey ec -pkeyopt ec_paramgen_curve:P-256 -keyout o.key -out o.crt';
    execFileSync('openssl', other.split(' '), { cwd: sandbox.folder, stdio: 'pipe' });
    const text = (name: string) => readFileSync(join(sandbox.folder, name), 'utf8');
    const store = save('two.pem', ...['o.key', 'o.crt', 'reader.key', 'reader.crt'].map(text));
    const { port } = await serve();
    const tls = { ca: text('ca.crt'), cert: text('broker.crt'), key: text('broker.key'), requestCert: true };
    const proxy = await addressOf(createTlsServer(tls, (client) => forward(client, port)));
    const file = save('c', 'security.protocol=SSL', lines[0]!, `ssl.keystore.location=${store}`, 'retries=0');
    expect((await readRunningCluster(currentCommand(), [proxy], file)).topics.size).toBe(1);
  });

  test('sends a request again after a lost connection, unless retries is 0', async () => {
    runOn('home', 'kafka-lab init --seed 7 --clock script --brokers 1');
    runOn('home', `${create} orders`);
    const { port } = await serve();
    const dropped = new Set<number>();
    const proxy = await addressOf(
      createServer((client) => {
        client.on('data', (request: Buffer) => {
          const apiKey = request.readInt16BE(4);
          if (!dropped.has(apiKey)) client.destroy();
          dropped.add(apiKey);
        });
        forward(client, port);
      }),
    );
    await expect(readRunningCluster(currentCommand(), [proxy], save('c', 'retries=0'))).rejects.toThrow(
      'cannot be imported',
    );
    dropped.clear();
    const cluster = await readRunningCluster(currentCommand(), [proxy], undefined);
    expect([cluster.topicConfigs.size, cluster.gaps.size, cluster.hasVoterStates]).toEqual([1, 0, true]);
    expect([...cluster.completeLists].sort()).toEqual(['groups', 'reassignments', 'topics']);
  });

  test('logs in only once if the session lasts for 90 days', async () => {
    const [handshakeKey, authenticateKey] = [17, 36];
    const lifetime = (90 * 86_400_000).toString(16).padStart(16, '0');
    const bodies = {
      [handshakeKey]: '0000 00000001 0005 504c41494e',
      [authenticateKey]: `00 0000 00 01 ${lifetime} 00`,
    };
    let handshakes = 0;
    const broker = await addressOf(
      createServer((client) =>
        client
          .on('error', () => undefined)
          .on('data', (request: Buffer) => {
            const apiKey = request.readInt16BE(4);
            if (apiKey === handshakeKey) handshakes++;
            if (!bodies[apiKey]) return;
            const body = Buffer.from(bodies[apiKey].replaceAll(' ', ''), 'hex');
            client.write(Buffer.concat([Buffer.from([0, 0, 0, 4 + body.length]), request.subarray(8, 12), body]));
          }),
      ),
    );
    const jaas =
      'sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="b";';
    const file = save('c', 'security.protocol=SASL_PLAINTEXT', 'sasl.mechanism=PLAIN', jaas, 'request.timeout.ms=500');
    const { stderr } = await sandbox.start(`kafka-lab init --like localhost:${broker.port} --command-config ${file}`)
      .answer;
    expect(stderr).toMatch(/^\S+ cannot be imported: no answer to ApiVersions/);
    expect(handshakes).toBe(1);
  });

  test('limits the wait for a silent broker', async () => {
    const silent = await addressOf(createServer((client) => client.on('error', () => undefined).resume()));
    await expect(readRunningCluster(currentCommand(), [silent], save('c', 'request.timeout.ms=50'))).rejects.toThrow(
      'no answer to ApiVersions within 50 ms',
    );
  });

  const sasl = (...lines: readonly string[]) =>
    connectionOptions(
      currentCommand(),
      save('c', 'security.protocol = sasl_plaintext \r', 'sasl.mechanism=PLAIN', ...lines),
    );

  test.each([
    ['username="kim" password="a b;username=c";', 'a b;username=c'],
    ["\\\n   password='p' \\\n   username='kim';", 'p'],
    ['username=kim password=p;', 'p'],
    ['username="kim" password="a//b/*c" /* password="old" */; // password="older"', 'a//b/*c'],
    // The file is in UTF-8, and Java reads each of its bytes as a character.
    ['username="kim" password="\u00e0";', '\u00c3\u00a0'],
    [String.raw`username="kim" password="a\\"b";`, 'a"b'],
  ])('has the login %j', async (options, password) => {
    expect(await sasl(`sasl.jaas.config=a.PlainLoginModule required ${options}`)).toEqual({
      sasl: { mechanism: 'PLAIN', username: 'kim', password },
    });
  });

  test.each([
    ['sasl.mechanism=GSSAPI', 'kafka-lab init --like topics.txt'],
    ['sasl.jaas.config=a required password="hidden";', /^(?!.*hidden)sasl.jaas.config is missing or incomplete/],
    ['security.protocol=TLS', 'security.protocol must be one of'],
  ])('is refused with %s', (line, message) => expect(sasl(line)).rejects.toThrow(message));
});
