import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import { profiles } from '../../../../src/base/profiles/profiles';
import { recordings } from '../../../conformance/transcript';
import { type Answer, Sandbox } from '../../../process/sandbox';
import { testedProfiles } from '../../../testedProfiles';
import { mayFail } from '../../../uncheckedFailures';

const sandbox = new Sandbox();
afterEach(() => sandbox.remove());

const server = '--bootstrap-server localhost:9092';
/** The commands that describe a cluster, by the name of the file for their output. `init --like` reads the files. */
const describeCommands = {
  'topics.txt': `kafka-topics ${server} --describe`,
  'topic-configs.txt': `kafka-configs ${server} --describe --all --entity-type topics`,
  'broker-configs.txt': `kafka-configs ${server} --describe --all --entity-type brokers`,
  'reassignments.txt': `kafka-reassign-partitions ${server} --list`,
  'groups.txt': `kafka-consumer-groups ${server} --describe --all-groups`,
};

/** Runs a command on the original, or on the copy. */
const runOn = (home: 'original' | 'copy', command: string): Answer =>
  sandbox.run(command, { KAFKA_LAB_HOME: join(sandbox.folder, home) });
const save = (name: string, text: string) => {
  mkdirSync(sandbox.folder, { recursive: true });
  writeFileSync(join(sandbox.folder, name), text);
};
const descriptions = (home: 'original' | 'copy') =>
  Object.fromEntries(Object.entries(describeCommands).map(([name, command]) => [name, runOn(home, command).stdout]));
const createCopy = (files: string, options = ''): Answer =>
  runOn('copy', `kafka-lab init --force --seed 3 --like ${files}${options}`);

/**
 * Creates the cluster to copy. It has unbalanced leaders, a dead broker with an offline partition, changed settings, a
 * group with lag, and a running reassignment.
 */
function makeOriginal(profile: ProfileId): void {
  const run = (command: string) => expect(runOn('original', command)).toMatchObject({ exitCode: 0 });
  const create = `kafka-topics ${server} --create --topic`;
  run(`kafka-lab init --seed 7 --profile ${profile} --brokers 5 --broker-config broker.rack=r{id}`);
  run(`${create} orders --replica-assignment 1:2:3,2:3:1,3:1:2 --config min.insync.replicas=2`);
  run(`${create} lone --replica-assignment 5,4`);
  run(`${create} move --replica-assignment 1:2,2:1`);
  run('kafka-lab produce orders a b c --partition 0');
  run(`kafka-console-consumer ${server} --topic orders --group readers --from-beginning --max-messages 3`);
  run('kafka-lab produce orders d e --partition 0');
  run(`kafka-configs ${server} --alter --entity-type brokers --entity-default --add-config num.io.threads=9`);
  run(`kafka-configs ${server} --alter --entity-type brokers --entity-name 2 --add-config background.threads=12`);
  run('kafka-lab broker kill 3');
  run('kafka-lab clock advance 40s');
  run('kafka-lab broker start 3');
  save('plan.json', '{"version":1,"partitions":[{"topic":"move","partition":0,"replicas":[1,5]}]}');
  run('kafka-lab fault pause 5');
  run(`kafka-reassign-partitions ${server} --reassignment-json-file plan.json --execute`);
  run('kafka-lab broker kill 5');
  run('kafka-lab clock advance 40s');
}

describe.each(testedProfiles)('a copy of a cluster of %s', (profile) => {
  test('prints the same as the original, also after the same broker has died in both', () => {
    makeOriginal(profile);
    const before = descriptions('original');
    expect(before['topics.txt']).toMatch(/Partition: 0\tLeader: none\tReplicas: 5\t/);
    expect(before['reassignments.txt']).toContain('move-0: replicas: 1,5,2. adding: 5. removing: 2.');
    expect(before['groups.txt']).toMatch(/readers +orders +0 +3 +5 +2 /);
    for (const [name, text] of Object.entries(before)) save(name, text);
    const made = createCopy(Object.keys(before).reverse().join(' '));
    expect(made.stdout).toContain(`Made a cluster of Kafka ${profiles[profile].kafkaVersion} `);
    expect(descriptions('copy')).toEqual(before);
    expect(runOn('copy', 'kafka-lab verify')).toMatchObject({ exitCode: 0 });
    for (const home of ['original', 'copy'] as const) {
      runOn(home, 'kafka-lab broker kill 2');
      runOn(home, 'kafka-lab clock advance 40s');
    }
    const after = descriptions('original');
    expect(after['topics.txt']).not.toBe(before['topics.txt']);
    expect(descriptions('copy')).toEqual(after);
    expect(runOn('copy', 'kafka-lab verify')).toMatchObject({ exitCode: 0 });
    expect(runOn('copy', 'kafka-lab reset --yes')).toMatchObject({ exitCode: 0 });
    expect(descriptions('copy')).toEqual(before);
  });
});

/** What real clusters printed for `kafka-topics --describe`, without a filter: the last answer of each recording. */
function realDescriptions(profile: ProfileId): readonly string[] {
  const command = /^\$ kafka-topics\S* --bootstrap-server localhost:9092 --describe\n((?:> .*\n)+)/gm;
  return recordings()
    .filter((recording) => recording.profile === profile)
    .flatMap(({ path }) => [...readFileSync(path, 'utf8').matchAll(command)].slice(-1))
    .map(([, answer]) => answer!.replaceAll(/^> /gm, ''))
    .filter((text) => text.includes('Partition: 0'));
}

test.each(testedProfiles)('a copy of a real cluster of %s prints the same', (profile) => {
  const texts = realDescriptions(profile).slice(0, 3);
  expect(texts.length).toBeGreaterThan(0);
  for (const text of texts) {
    save('topics.txt', text);
    expect(createCopy('topics.txt', ` --profile ${profile}`)).toMatchObject({ exitCode: 0 });
    const ports = [9092, 9093, 9094].map((port) => `kafka-topics --bootstrap-server localhost:${port} --describe`);
    const lines = (printed: string) => printed.split('\n').sort();
    expect(ports.map((command) => lines(mayFail(runOn('copy', command)).stdout))).toContainEqual(lines(text));
  }
});

const topicLines = [
  'Topic: orders\tTopicId: u6O_All9Rb61kVrzHkDZsg\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: retention.ms=5',
  '\tTopic: orders\tPartition: 0\tLeader: 11\tReplicas: 11,12,13\tIsr: 11,12',
  '\tTopic: orders\tPartition: 1\tLeader: none\tReplicas: 13\tIsr: 13',
];
const widths = [16, 16, 11, 16, 16, 16, 16, 16, 0];
const row = (...cells: readonly string[]) => cells.map((cell, at) => cell.padEnd(widths[at]!)).join('');
const offsetLines = [
  row(...'GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID'.split(' ')),
  row('readers', 'orders', '0', '5', '7', '2', '-', '-', '-'),
];

/** Creates a copy from this text. Returns the lines that describe the copy's topic "orders" and group "readers". */
function describeCopyOf(lines: readonly string[] | string): readonly string[] {
  save('saved.txt', typeof lines === 'string' ? lines : `${lines.join('\n')}\n`);
  const made = createCopy('saved.txt', ' --profile 2.8-zk');
  expect(made.stderr).toBe('');
  const topics = runOn('copy', `kafka-topics ${server} --describe --topic orders`).stdout;
  const groups = runOn('copy', `kafka-consumer-groups ${server} --describe --all-groups`).stdout;
  return [...topics.trimEnd().split('\n'), ...groups.split('\n').filter((line) => /^(?:GROUP|readers)/.test(line))];
}

describe('saved text', () => {
  const wrappedAt = (width: number) =>
    [...topicLines, '', ...offsetLines]
      .flatMap((line) => line.match(new RegExp(`.{1,${width}}`, 'g')) ?? [''])
      .map((line) => line.trimEnd());

  test.each([
    ['in one file', [...topicLines, '', ...offsetLines]],
    ['in another order', [...offsetLines, '', ...topicLines]],
    [
      'with prompts, commands and log lines',
      [
        '[kafka@prod-1 ~]$ kafka-topics.sh --bootstrap-server prod-1:9092 \\',
        '    --describe',
        '[2026-12-18 17:34:45,972] WARN [AdminClient clientId=adminclient-1] Connection to node -1 could not be made',
        ...topicLines,
        '[kafka@prod-1 ~]$ kafka-consumer-groups.sh --bootstrap-server prod-1:9092 --describe --all-groups',
        '',
        "Consumer group 'readers' has no active members.",
        '',
        ...offsetLines,
        '[kafka@prod-1 ~]$ exit',
      ],
    ],
    ['with spaces for tabs', [...topicLines, '', ...offsetLines].map((line) => line.replaceAll('\t', '  '))],
    ['quoted in a mail', [...topicLines, '', ...offsetLines].map((line) => `> ${line}`)],
    ['wrapped after 80 columns', wrappedAt(80)],
    ['wrapped after 72 columns', wrappedAt(72)],
    ['with a byte order mark and CRLF', `\ufeff${[...topicLines, '', ...offsetLines].join('\r\n')}`],
  ])('is read %s', (_, lines) => {
    expect(describeCopyOf(lines)).toEqual(
      [...topicLines, ...offsetLines].map((line) => expect.stringContaining(line.trimEnd())),
    );
  });

  test.each([
    [
      2,
      [topicLines[0]!, topicLines[1]!.replace('Leader: 11', 'Leader: x'), topicLines[2]!],
      'Leader: 1  Replicas: 1,2',
    ],
    [3, [...topicLines.slice(0, 2), '\tTopic: orders\tPartition: 1\tLead'], 'a topic or a partition'],
    [
      6,
      [...topicLines, '', offsetLines[0]!, offsetLines[1]!.replace(' 5 ', ' five ')],
      'an offset of kafka-consumer-groups',
    ],
  ])('names line %i if it cannot be read', (line, lines, expected) => {
    save('saved.txt', lines.join('\n'));
    const { stderr, exitCode } = createCopy('saved.txt');
    expect(exitCode).toBe(1);
    expect(stderr).toContain(`saved.txt, line ${line} cannot be read: `);
    expect(stderr).toContain(expected);
  });

  test('becomes a copy with other names of the same length, always the same for the same name', () => {
    const secret = [...topicLines, '', ...offsetLines, offsetLines[1]!.replace('readers', 'billing')];
    save('saved.txt', [...secret, '', 'orders-0: replicas: 11,12,13. adding: 13.'].join('\n'));
    expect(createCopy('saved.txt', ' --profile 2.8-zk --anonymous')).toMatchObject({ exitCode: 0, stderr: '' });
    const { 'topics.txt': topics, 'groups.txt': groups, 'reassignments.txt': moves } = descriptions('copy');
    const topic = /Topic: ([a-z]{6})\t/.exec(topics!)![1]!;
    expect(moves).toContain(`${topic}-0: replicas: 11,12,13. adding: 13.`);
    const rows = [...groups!.matchAll(/^([a-z]{7}) +(\w+) +0 +5 +7 +2 /gm)];
    expect(rows.map((row) => row[2])).toEqual([topic, topic]);
    expect(new Set(rows.map((row) => row[1])).size).toBe(2);
    const everything = topics! + groups! + moves! + runOn('copy', 'kafka-lab events').stdout;
    expect(everything).not.toMatch(/orders|readers|billing/);
  });

  test('without a partition, or without topics, is refused', () => {
    save('saved.txt', topicLines.slice(0, 2).join('\n'));
    expect(createCopy('saved.txt').stderr).toContain('no line for partition 1');
    save('saved.txt', topicLines[1]!.replace('Partition: 0', 'Partition: 9'));
    expect(createCopy('saved.txt').stderr).toContain('the text is filtered. Topic orders has at least 10 partitions');
    save('saved.txt', 'hello world');
    expect(createCopy('saved.txt').stderr).toContain('not understood: saved.txt, line 1');
    save('saved.txt', offsetLines.join('\n'));
    expect(createCopy('saved.txt').stderr).toContain('kafka-topics --describe');
    expect(createCopy('missing.txt').stderr).toContain('There is no file missing.txt');
  });
});
