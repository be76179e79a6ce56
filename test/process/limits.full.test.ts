import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { expectWithinTimeLimit } from '../soon';
import { testedProfiles } from '../testedProfiles';
import { type Answer, Sandbox } from './sandbox';

const broker = 'localhost:9092';
const server = `--bootstrap-server ${broker}`;
/** Limits the heap of a command to 200 MB. */
const heapLimit = { NODE_OPTIONS: '--max-old-space-size=200' };
/** The limit for the real ('wall') time of a command. On a quiet machine, a command needs a tenth of it. */
const timeLimitMs = 10_000;

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

function run(command: string, exitCode = 0): Answer {
  const startMs = Date.now();
  const answer = sandbox.run(command, heapLimit);
  expectWithinTimeLimit(Date.now() - startMs, timeLimitMs, command, 'wall');
  expect(answer.exitCode, `${command}\n${answer.stderr}`).toBe(exitCode);
  expect(answer.stderr, command).not.toMatch(/bug in kafka-lab|heap out of memory/);
  return answer;
}

const topicsAndPartitionCounts = () =>
  run(`kafka-topics ${server} --describe`).stdout.match(/Topic: \S+(?=\tTopicId)|(?<=PartitionCount: )\d+/g) ?? [];

describe.each(testedProfiles)('%s: very large numbers', (profile) => {
  test('of partitions are refused', () => {
    run(`kafka-lab init --seed 1 --clock script --profile ${profile}`);
    run(`kafka-topics ${server} --create --topic a --partitions 2 --replication-factor 3`);
    for (const count of [1_000_000, 2_147_483_647]) {
      run(`kafka-topics ${server} --create --topic b --partitions ${count}`, 1);
      // Skip a million with KRaft: that request fails too, but it first creates ten thousand partitions.
      if (profile.endsWith('zk') || count > 1_000_000)
        run(`kafka-topics ${server} --alter --topic a --partitions ${count}`, 1);
    }
    expect(topicsAndPartitionCounts()).toEqual(['Topic: a', '2']);
    run(`kafka-topics ${server} --create --topic b --partitions 3`);
    run('kafka-lab verify');
  });

  test('of default partitions are refused, also for internal topics', () => {
    const all = ['num.partitions', 'offsets.topic.num.partitions', 'transaction.state.log.num.partitions'];
    const configs = all.map((name) => `--broker-config ${name}=2147483647`).join(' ');
    run(`kafka-lab init --seed 1 --clock script --profile ${profile} ${configs}`);
    run(`kafka-topics ${server} --create --topic a`, 1);
    run(`kafka-topics ${server} --create --topic b --partitions 1`);
    run(`kafka-console-consumer ${server} --topic b --timeout-ms 1000`);
    run('kafka-lab produce b x --transactional-id t', 1);
    expect(topicsAndPartitionCounts()).toEqual(['Topic: b', '1']);
    run('kafka-lab verify');
  });
});

describe.each(['2.8-zk', '4.3-kraft'])('%s: requests that would never end', (profile) => {
  const getOffsets = `kafka-get-offsets ${profile === '2.8-zk' ? '--broker-list' : '--bootstrap-server'} ${broker}`;

  test('for too many records in kafka-producer-perf-test are refused', () => {
    run(`kafka-lab init --seed 1 --clock script --profile ${profile}`);
    run(`kafka-topics ${server} --create --topic a --partitions 1 --replication-factor 1`);
    const perf = (records: string, size: string, throughput: string, exitCode = 1) =>
      run(
        `kafka-producer-perf-test --topic a --num-records ${records} --record-size ${size} ` +
          `--throughput ${throughput} --producer-props bootstrap.servers=${broker}`,
        exitCode,
      );
    for (const [records, size, throughput] of [
      ['9223372036854775807', '10', '-1'],
      ['2147483647', '10', '-1'],
      ['1000000', '1000000', '-1'],
      ['100000', '10', '1'],
    ] as const) {
      const { stderr } = perf(records, size, throughput);
      expect(stderr.trimEnd().split('\n').at(-1)).toMatch(/^kafka-lab: This asks for .*Nothing was written/);
    }
    expect(perf('1', '2147483647', '-1').stderr).toContain('OutOfMemoryError: Requested array size exceeds VM limit');
    expect(perf('1', '1000000000', '-1').stderr).toContain('OutOfMemoryError: Java heap space');
    expect(perf('1', '400000000', '-1', 0).stderr).toMatch(/RecordTooLargeException: The message is 40000\d+ bytes/);
    perf('-1', '10', '-1');
    const read = run(`kafka-console-consumer ${server} --topic a --from-beginning --timeout-ms 10`);
    expect(read.stderr).toContain('Processed a total of 0 messages');
  });

  test('with a line that never ends are refused', () => {
    run(`kafka-lab init --seed 1 --clock script --profile ${profile}`);
    run(`kafka-topics ${server} --create --topic a --partitions 1 --replication-factor 1`);
    const produce = `kafka-console-producer ${server} --topic a`;
    const endless = sandbox.shell(`(echo one; cat /dev/zero) 2> /dev/null | ${produce}`);
    expect(endless.stderr).toBe('Exception in thread "main" java.lang.OutOfMemoryError: Java heap space\n');
    expect(endless.exitCode).toBe(1);
    const long = sandbox.shell(`(head -c 50000000 /dev/zero; echo; echo two) | ${produce}`);
    expect(long.stderr).toContain('RecordTooLargeException: The message is 50000');
    expect(run(`${getOffsets} --topic a`).stdout).toBe('a:0:2\n');
  });

  test('with expensive patterns are refused', () => {
    run(`kafka-lab init --seed 1 --clock script --profile ${profile}`);
    const name = 'a'.repeat(200);
    run(`kafka-topics ${server} --create --topic ${name} --partitions 1 --replication-factor 1`);
    // A pattern tries all its ways only for a name that almost matches.
    run(`kafka-topics ${server} --create --topic ${name}- --partitions 1 --replication-factor 1`);
    const list = (pattern: string, exitCode = 0) => run(`kafka-topics ${server} --list --topic ${pattern}`, exitCode);
    expect(list('(a+)+$')).toMatchObject({ stdout: `${name}\n`, exitCode: 0 });
    expect(list('(a+)+b')).toMatchObject({ stdout: '\n', exitCode: 0 });
    expect(list('(.*)(.*)(.*)(.*)(.*)(.*)b').exitCode).toBe(0);
    expect(list('(a+)+\\1b', 1)).toMatchObject({
      stdout: '',
      stderr: 'kafka-lab: The pattern is too big or takes too long. Make it simpler.\n',
      exitCode: 1,
    });
    const deep = `${'('.repeat(20_000)}${')'.repeat(20_000)}`;
    const refused = list(deep, 1);
    expect(refused.stdout).toBe(`Error while executing topic command : ${deep} is an invalid regex.\n`);
    const option = profile.startsWith('2') ? '--whitelist' : '--include';
    run(`kafka-console-consumer ${server} ${option} ${deep} --timeout-ms 1`, 1);
    const offsets = run(`${getOffsets} --topic ${deep}`, 1);
    expect(offsets.stdout + offsets.stderr).toContain(profile === '2.8-zk' ? 'does not exist' : 'is an invalid regex');
  });
});

test.each(testedProfiles)('%s: a cluster can have a thousand brokers', (profile) => {
  run(`kafka-lab init --seed 1 --clock script --brokers 1000 --profile ${profile}`);
  run(`kafka-topics ${server} --create --topic a --partitions 1 --replication-factor 1000`);
  run('kafka-lab verify');
});

test('an input or a file that never ends causes an error', () => {
  sandbox.run('kafka-lab init --seed 1 --clock script --profile 3.9-zk');
  // ZooKeeper's shell reads line by line, so the endless line fills its heap.
  expect(sandbox.shell('zookeeper-shell localhost:2181 < /dev/zero')).toMatchObject({
    stderr: expect.stringContaining('java.lang.OutOfMemoryError'),
    exitCode: 1,
  });
  for (const [line, message] of [
    [
      'kafka-topics --bootstrap-server localhost:9092 --list --command-config /dev/zero',
      'kafka-lab: /dev/zero is larger than 200 MB, or never ends\n',
    ],
    ...['bash', 'kafka-lab shell'].map((shell) => [
      `dd of=huge bs=1 count=0 seek=3000000000 2>/dev/null
      echo 'kafka-console-producer --bootstrap-server localhost:9092 --topic t < huge' | ${shell}`,
      'kafka-lab: Standard input is larger than 200 MB, or never ends\n',
    ]),
    ['kafka-lab lab lint /dev/zero', '/dev/zero is larger than the limit of 300 kB\n'],
    ['kafka-lab lab report /dev/zero', 'kafka-lab: /dev/zero is larger than 200 MB, or never ends\n'],
  ])
    expect(sandbox.shell(line), line).toMatchObject({ stderr: message, exitCode: 1 });
});
