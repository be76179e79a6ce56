import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { needsMoreLines, splitShellWords } from '../../../../src/base/text/typedWords';
import { answerCall } from '../../../../src/entry/commands';
import { tools } from '../../../../src/kafka/tools/registry';
import { spawnSync } from '../../../childProcess.mjs';

const folder = mkdtempSync(join(tmpdir(), 'completion-'));
const noInput = new Uint8Array();
/** This answer tells the shell to complete file names. */
const fileNames = '*';
const run = async (name: string, ...argv: string[]) => {
  const { texts } = await answerCall({ folder, home: '', name, argv, input: noInput });
  return texts.map(({ text }) => text).join('');
};

beforeAll(async () => {
  await run('kafka-lab', 'init', '--seed', '7', '--brokers', '3');
  for (const topic of ['orders', 'payments'])
    await run(
      'kafka-topics',
      '--bootstrap-server',
      'localhost:9092',
      '--create',
      '--topic',
      topic,
      '--partitions',
      '2',
    );
  await run('kafka-lab', 'broker', 'kill', '2');
  await run('kafka-lab', 'snapshot', 'save', 'healthy');
});
afterAll(() => rmSync(folder, { recursive: true }));

const restoreClusterAtEnd = () =>
  onTestFinished(async () => {
    const wayBack = /_before-restore-\d+/.exec(await run('kafka-lab', 'snapshot', 'restore', 'healthy'))![0];
    await run('kafka-lab', 'snapshot', 'delete', wayBack);
  });

/** The words that Tab offers at the end of a line. */
async function offered(line: string): Promise<readonly string[]> {
  const text = await run('kafka-lab', 'complete', '--line', line);
  return text.split('\n').flatMap((each) => (each === '' ? [] : [each.split('\t')[0]!]));
}

test('a complete word stays the first candidate', async () => {
  restoreClusterAtEnd();
  await run('kafka-topics', '--bootstrap-server', 'localhost:9092', '--create', '--topic', 'orders-dlq');
  expect(await offered('kafka-topics --delete --topic orders')).toEqual(['orders', 'orders-dlq']);
  expect(await offered('kafka-topics --topic')).toEqual(['--topic', '--topic-id', '--topics-with-overrides']);
  expect(await offered('kafka-lab broker start')).toEqual(['start']);
});

describe('Tab offers', () => {
  test.each([
    ['kafka-top', ['kafka-topics']],
    ['./kafka-topics.sh --describe --topic ord', ['orders']],
    ['/opt/kafka/bin/kafka-topics.sh --describe --topic ord', ['orders']],
    ['kafka-topics --bootstrap-server ', ['localhost:9092', 'localhost:9094', 'localhost:9092,localhost:9094']],
    ['kafka-topics --list | kafka-leader-election --election-type ', ['preferred', 'unclean']],
    ['kafka-leader-election --topic orders --partition ', ['0', '1']],
    ['kafka-configs --entity-type topics --add-config unclean', ['unclean.leader.election.enable=']],
    ['kafka-configs --entity-type constructor --add-config unclean', []],
    ['kafka-configs --entity-type topics --entity-name ', ['orders', 'payments']],
    [
      'kafka-configs --entity-type topics --add-config cleanup.policy=',
      ['cleanup.policy=compact', 'cleanup.policy=delete'],
    ],
    ['kafka-configs --entity-type topics --add-config a=1,preallocate=t', ['a=1,preallocate=true']],
    ['kafka-reassign-partitions --generate --broker-list 1,', ['1,2', '1,3']],
    ['kafka-reassign-partitions --reassignment-json-file ', [fileNames]],
    ['kafka-lab broker add --properties ', [fileNames]],
    ['kafka-metadata-quorum --bootstrap-server localhost:9092 desc', ['describe']],
    ['kafka-lab broker st', ['stop', 'start']],
    ['kafka-lab broker stop ', ['1', '3']],
    ['kafka-lab broker stop 1 ', ['3']],
    ['kafka-lab broker start ', ['2']],
    ['kafka-lab explain pay', ['payments', 'payments-0', 'payments-1']],
    ['kafka-lab explain orders-', ['orders-0', 'orders-1']],
    ['kafka-lab snapshot restore ', ['healthy']],
    ['kafka-lab init --clock ', ['live', 'manual', 'script']],
    ['no-such-tool --', []],
  ])('%s', async (line, expected) => {
    expect(await offered(line)).toEqual(expected);
  });

  test('topics instead of partitions if there are too many', async () => {
    restoreClusterAtEnd();
    await run(
      'kafka-topics',
      ...'--bootstrap-server localhost:9092 --create --topic wide --partitions 1001'.split(' '),
    );
    expect(await offered('kafka-lab fault lose-ack ')).toEqual(['orders-', 'payments-', 'wide-']);
    expect(await offered('kafka-lab explain ')).toEqual(['orders', 'payments', 'wide']);
    expect(await offered('kafka-lab explain wide-100')).toEqual(['wide-100', 'wide-1000']);
    expect(await offered('kafka-lab explain o')).toEqual(['orders', 'orders-0', 'orders-1']);
  });

  test('only groups whose names need no quotes', async () => {
    restoreClusterAtEnd();
    await run('kafka-lab', 'broker', 'start', '2');
    for (const group of ['billing', '$(reboot)', 'a b'])
      await run(
        'kafka-consumer-groups',
        ...'--bootstrap-server localhost:9092 --reset-offsets --to-earliest --topic orders --execute'.split(' '),
        ...['--group', group],
      );
    expect(await run('kafka-consumer-groups', '--bootstrap-server', 'localhost:9092', '--list')).toContain('reboot');
    expect(await offered('kafka-consumer-groups --group ')).toEqual(['billing']);
  });

  test('the options of the start and stop scripts, which have no help', async () => {
    expect(await offered('kafka-server-start.sh -')).toEqual(['-daemon']);
    expect(await offered('kafka-server-start server.properties --')).toEqual(['--override']);
    expect(await offered('kafka-server-stop --node-id=1')).toContain('--node-id=101');
  });

  test('every option in the help of each tool', async () => {
    for (const name of Object.keys(tools).filter((each) => !each.includes('-server-'))) {
      const help = await run(name, '--help');
      const shown = [...help.matchAll(/^ {0,4}(?:\* )?(?:-\w, )?(--[a-z][\w.-]+)/gm)].map(([, option]) => option!);
      expect(await offered(`${name} --`), name).toEqual([...new Set(shown)]);
    }
  });
});

test.each([
  ['kafka-lab verif', "verify\tcheck that the cluster's state is consistent\n", /^verify\t클러스터/],
  ['kafka-lab init --see', /^--seed\t[a-z]/, /^--seed\t.*[가-힣]/],
  ['kafka-lab broker remove ', /^1\trunning\n/, /^1\t실행 중\n/],
  ['kafka-topics --bootstrap-server ', /\tall running nodes\n$/, /\t실행 중인 모든 노드\n$/],
  ['kafka-lab lab start ', /^9\tThe last in-sync replica is gone/m, /^9\t.*[가-힣]/m],
])('the descriptions after "%s" are in the language of the user', async (line, english, korean) => {
  const call = { folder, home: '', name: 'kafka-lab', argv: ['complete', '--line', line], input: noInput };
  const textIn = async (language: string) =>
    (await answerCall({ ...call, language })).texts.map(({ text }) => text).join('');
  expect(await textIn('en')).toMatch(english);
  expect(await textIn('ko')).toMatch(korean);
});

test('bash, zsh and fish can parse the completion scripts', async () => {
  for (const shell of ['bash', 'zsh', 'fish']) {
    if (spawnSync(shell, ['-c', 'true']).status !== 0) continue;
    const script = join(folder, shell);
    writeFileSync(script, await run('kafka-lab', 'completion', shell));
    const { status, stderr } = spawnSync(shell, ['-n', script], { encoding: 'utf8' });
    expect([status, stderr], shell).toEqual([0, '']);
  }
});

test('a line is split into words as a shell does', () => {
  // `isOpen` means that the user is still typing the last word.
  expect(splitShellWords(`a 'b c' "d \\" $"x e\\ f`)).toMatchObject({
    words: ['a', 'b c', 'd " $x', 'e f'],
    isOpen: true,
  });
  expect(splitShellWords(String.raw`$'\355\225\234\'\t'`).words).toEqual(["한'\t"]);
  expect(splitShellWords('a b ')).toEqual({ words: ['a', 'b'], isOpen: false, needsShell: false });
  for (const line of ['a | b', 'a > b', 'a $B', 'a; b', 'a *'])
    expect(splitShellWords(line).needsShell, line).toBe(true);
  for (const [line, continues] of [
    ['a \\', true],
    ['a \\\\', false],
    ['a', false],
    ["a # it's \\", false],
    ["a 'b", true],
    ["a $'b\\'c'", false],
    ['a "<<B"', false],
    ['a $((1 << 2 ))', false],
    ['a <<B <<C\nB', true],
    ["a <<-'B'\nit's\n\tB", false],
  ] as const)
    expect(needsMoreLines(line), line).toBe(continues);
  expect(splitShellWords('a \\\n b').words).toEqual(['a', 'b']);
});
