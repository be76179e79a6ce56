import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { Sandbox } from '../../../process/sandbox';

const sandbox = new Sandbox();
afterEach(() => sandbox.remove());
const server = '--bootstrap-server localhost:9092';
const gigabyte = 1e9;

function save(name: string, text: string): void {
  mkdirSync(sandbox.folder, { recursive: true });
  writeFileSync(join(sandbox.folder, name), text);
}

/** Creates a copy of a cluster from the saved output of Kafka's tools. */
function initCopy(profile: string, ...lines: readonly string[]): void {
  save('saved.txt', lines.join('\n'));
  expect(sandbox.run(`kafka-lab init --seed 7 --profile ${profile} --like saved.txt`).stderr).toBe('');
}

/** The output of kafka-topics --describe for a topic with one partition. The first broker of the ISR leads. */
const topicOutput = (name: string, replicas: string, isr = replicas, configs = '') =>
  `Topic: ${name} PartitionCount: 1 Configs: ${configs}\n` +
  `Topic: ${name} Partition: 0 Leader: ${isr[0]} Replicas: ${replicas} Isr: ${isr}`;
const brokerConfigsOutput = (id: number, level: 'STATIC' | 'DYNAMIC', ...lines: readonly string[]) =>
  [
    `All configs for broker ${id} are:`,
    ...lines.map((line) => `  ${line} sensitive=false synonyms={${level}_BROKER_CONFIG:${line}}`),
  ].join('\n');
/** The output of kafka-log-dirs with the size of big-0 on brokers 1, 2, ... All have the same directory. */
const logDirsOutput = (...bytes: readonly number[]) =>
  JSON.stringify({
    brokers: bytes.map((size, index) => ({
      broker: index + 1,
      logDirs: [{ logDir: '/data', error: null, partitions: size ? [{ partition: 'big-0', size }] : [] }],
    })),
  });
const savePlan = (...replicas: readonly number[]) =>
  save('plan.json', JSON.stringify({ version: 1, partitions: [{ topic: 'big', partition: 0, replicas }] }));
const rehearse = (words: string) => sandbox.run(`kafka-lab rehearse ${words}`);
const rehearsalJson = (words: string) => JSON.parse(rehearse(`${words} --format json`).stdout).data;

describe.each(['2.8-zk', '4.3-kraft'])('on a copy in %s', (profile) => {
  test('a throttled reassignment finishes if the sizes are missing', () => {
    initCopy(profile, topicOutput('big', '1'), topicOutput('other', '2'), 'big:0:5000');
    savePlan(1, 2);
    sandbox.run(`kafka-reassign-partitions ${server} --execute --reassignment-json-file plan.json --throttle 1000`);
    sandbox.run('kafka-lab clock advance 1m');
    expect(sandbox.run(`kafka-topics ${server} --describe --topic big`).stdout).toContain('Isr: 1,2');
  });

  test('a plan takes as long as its busiest broker needs, and changes nothing', () => {
    // 'big:0:5000' is the output of kafka-get-offsets: big-0 ends at offset 5000.
    initCopy(profile, topicOutput('big', '1'), logDirsOutput(60 * gigabyte, 0, 0), 'big:0:5000');
    const before = readFileSync(sandbox.file);
    savePlan(3, 2);
    expect(rehearsalJson('reassign plan.json --throttle 10000000')).toMatchObject({
      // The last fetch of each follower does not wait.
      durationMs: 11_999_904,
      brokers: [{ broker: 1, sentBytes: 120 * gigabyte }, { receivedBytes: 60 * gigabyte }, { broker: 3 }],
      partitions: [{ leaderBefore: 1, leader: 3, isComplete: true }],
    });
    expect(rehearse('reassign plan.json --throttle 10000000').stdout).toContain(
      'At 10.0 MB/s the reassignment takes about 3 h 20 min',
    );
    expect(readFileSync(sandbox.file).equals(before)).toBe(true);
  });

  test('a running reassignment goes on from where the original is', () => {
    initCopy(
      profile,
      topicOutput('big', '2,1', '1', 'follower.replication.throttled.replicas=0:2'),
      'big-0: replicas: 2,1. adding: 2. removing: 1.',
      brokerConfigsOutput(2, 'DYNAMIC', 'follower.replication.throttled.rate=10000000'),
      logDirsOutput(4 * gigabyte, gigabyte),
      'big:0:5000',
    );
    savePlan(2);
    expect(rehearse('reassign plan.json').stderr).toContain('Use --additional');
    expect(rehearsalJson('reassign plan.json --additional --throttle 100000000').durationMs).toBe(30_000);
    // The restarts wait until broker 2 has copied the missing 3 GB. At 10 MB/s that takes about 300 s.
    expect(rehearsalJson('restart').waitedMs).toBe(299_976);
    sandbox.run('kafka-lab clock advance 290s');
    expect(sandbox.run(`kafka-reassign-partitions ${server} --list`).stdout).toContain('adding: 2');
    sandbox.run('kafka-lab clock advance 10s');
    expect(sandbox.run(`kafka-log-dirs ${server} --describe --broker-list 2`).stdout).toContain('"size":4000000000');
    sandbox.run('kafka-lab produce big new');
    expect(
      sandbox.run(
        `kafka-console-consumer ${server} --topic big --partition 0 --offset earliest --max-messages 1 ` +
          '--property print.offset=true',
      ).stdout,
    ).toContain('Offset:5000\tnew');
    expect(sandbox.run('kafka-lab verify').exitCode).toBe(0);
  });

  test('a plan that is refused, gets stuck or weakens a partition is reported', () => {
    const racks = ['a', 'b', 'a'].map((rack, index) => brokerConfigsOutput(index + 1, 'STATIC', `broker.rack=${rack}`));
    initCopy(profile, topicOutput('big', '1,2', '1,2', 'min.insync.replicas=2'), logDirsOutput(9, 9, 0), ...racks);
    savePlan(1, 9);
    expect(rehearse('reassign plan.json')).toMatchObject({
      exitCode: 1,
      stderr: expect.stringMatching(/^kafka-reassign-partitions refuses plan.json: .*Unknown broker id 9\n$/),
    });
    savePlan(1);
    expect(rehearse('reassign plan.json').stdout).toContain('fewer replicas than min.insync.replicas');
    savePlan(1, 3);
    expect(rehearse('reassign plan.json').stdout).toContain('in fewer racks than before');
    sandbox.run('kafka-lab fault slow-follower 3');
    expect(rehearse('reassign plan.json')).toMatchObject({
      exitCode: 1,
      stdout: expect.stringContaining('stuck until broker 3 is in sync'),
    });
  });

  test('the best order restarts lagging brokers first, and a ZooKeeper controller last', () => {
    initCopy(
      profile,
      topicOutput('a', '1,2', '1'),
      topicOutput('b', '2,4,3', '2,4', 'min.insync.replicas=2'),
      logDirsOutput(0, 0, 0, 0),
    );
    expect(rehearsalJson('restart')).toMatchObject({
      hasBetterOrder: true,
      partitions: [{ broker: 1 }, { broker: 2 }],
    });
    expect(rehearsalJson('lose 2')).toMatchObject({ belowMinIsr: 1 });
    const order = profile === '2.8-zk' ? '3, 2, 4, 1' : '3, 2, 1, 4';
    expect(rehearse('restart --safe-order').stdout).toContain(`found: ${order}\n`);
    expect(rehearsalJson('restart 3 2 1')).toMatchObject({ hasBetterOrder: false, partitions: [] });
  });

  test('no order helps while a needed broker is dead', () => {
    initCopy(profile, topicOutput('a', '1,2,3', '1,2', 'min.insync.replicas=2'));
    expect(rehearse('restart --safe-order').stdout).toMatch(
      /^In the simulation, a-0 refused writes.*before the rolling restart: 3\n/s,
    );
  });

  test("a loss follows the settings in the brokers' files", () => {
    const lines = [
      'unclean.leader.election.enable=true',
      'zookeeper.session.timeout.ms=6000',
      'broker.session.timeout.ms=6000',
    ];
    initCopy(
      profile,
      topicOutput('a', '2,1', '2'),
      brokerConfigsOutput(1, 'STATIC', ...lines),
      brokerConfigsOutput(2, 'STATIC', ...lines),
    );
    expect(rehearsalJson('lose 2').partitions).toMatchObject([{ withoutLeaderMs: 6000, hasUncleanElection: true }]);
  });
});

test('min.insync.replicas counts although the topic has no dynamic config, up to the number of replicas', () => {
  initCopy('4.3-kraft', topicOutput('a', '1,2', '1,2', 'min.insync.replicas=3'), 'Dynamic configs for topic a are:');
  expect(rehearsalJson('lose 2')).toMatchObject({ belowMinIsr: 1, partitions: [{ minIsr: 2 }] });
});

test('a copy keeps no password and no host name', () => {
  initCopy(
    '2.8-zk',
    topicOutput('a', '1,2'),
    brokerConfigsOutput(1, 'STATIC', 'advertised.host.name=private-host'),
    "Configs for brokers '2' are ssl.key.password=private-word,advertised.listeners=SSL://private-host:1",
  );
  expect(readFileSync(sandbox.file).includes('private-')).toBe(false);
});

test('a copy with the seed of its original gives new topics other ids', () => {
  sandbox.run('kafka-lab init --seed 7');
  sandbox.run(`kafka-topics ${server} --create --topic a`);
  save('saved.txt', sandbox.run(`kafka-topics ${server} --describe`).stdout);
  sandbox.run('kafka-lab init --seed 7 --force --like saved.txt');
  expect(sandbox.run(`kafka-topics ${server} --create --topic b`)).toMatchObject({ stderr: '', exitCode: 0 });
});

test('kafka-log-dirs prints directories in the order in which Kafka 4.3.1 printed them', () => {
  const logDirs = ['data-3', 'more-3'].map((name) => ({
    partitions: [],
    error: null,
    logDir: `/tmp/kafka-oracle-5eJFj5/${name}`,
  }));
  const printed = JSON.stringify({ brokers: [{ broker: 3, logDirs }], version: 1 });
  initCopy('4.3-kraft', topicOutput('a', '1'), printed);
  expect(sandbox.run(`kafka-log-dirs ${server} --describe --broker-list 3`).stdout).toContain(printed);
});
