import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { spawnSync } from '../../childProcess.mjs';
import { everyNth } from '../../long';
import { hasGnuShell, hasTablePrograms } from '../../machine';
import { newFolder, TestSession } from './testSession';

// A row of programTable.tsv has a line for the shell, its exit code, and its output as JSON. The results are those of
// GNU's programs, gawk and jq. If those are installed, this file also compares them with the computer's.

const rows = readFileSync(join(import.meta.dirname, 'programTable.tsv'), 'utf8')
  .trim()
  .split('\n')
  .map((row) => row.split('\t'))
  .map(([line, exitCode, output]) => [line!, { exitCode: Number(exitCode), output: JSON.parse(output!) }] as const);

const files = {
  t:
    'Topic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2\n' +
    'Topic: orders\tPartition: 1\tLeader: none\tReplicas: 2,3,1\tIsr: 2\n' +
    'Topic: Pay-10\tPartition: 10\tLeader: 3\tReplicas: 3,1,2\tIsr: 3,1,2\n',
  p: '# c\nbroker.id=0\n\n#listeners=PLAINTEXT://:9092\nlog.dirs=/tmp/kafka-logs\n',
  n: 'b 2\na 10\nB 1.5\na 10\nc -\n',
};

function folderWithFiles(): string {
  const folder = newFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

const run = (line: string) => new TestSession({ folder: folderWithFiles(), isInteractive: false }).run(line);

test.each(rows)('%s', async (line, expected) => {
  expect(await run(line)).toEqual(expected);
});

describe.runIf(hasTablePrograms && hasGnuShell)("the computer's programs", () => {
  // This tests the table, and no code of ours.
  test.each(everyNth(10, rows))('%s', (line, expected) => {
    const env = { PATH: process.env.PATH, TZ: 'UTC', LC_ALL: 'C.UTF-8' };
    const { stdout, status } = spawnSync('bash', ['--norc', '-c', `exec 2>&1; ${line}`], {
      cwd: folderWithFiles(),
      env,
    });
    expect({ output: String(stdout), exitCode: status }).toEqual(expected);
  });
});

test.each([
  ['sed s/a/b/e n', 'does not have the flag e'],
  ['sed s/a/b n', "unterminated `s' command"],
  ['sed s/a/b/x n', 'unknown option'],
  [String.raw`sed 's/a/\1/' n`, 'invalid reference'],
  ["awk 'BEGIN {print 1/0}'", 'division by zero'],
  ["awk '{a[NR]=$2} END {asort(a)}' n", 'no function asort'],
  ['awk -v IGNORECASE=1 /b/ n', 'does not have IGNORECASE'],
  [`awk 'BEGIN {printf "%s %s", "a"}'`, 'not enough arguments'],
  ["awk '{print $1' n", 'syntax error'],
  ['awk 1 missing', 'cannot open missing'],
  ['grep -z a n', '-z: invalid option'],
  ["grep '[:digit:]' n", 'write [[:digit:]]'],
  [String.raw`grep -P '\Qa\E' n`, String.raw`does not have \Q`],
  [String.raw`sort -t'\t' t`, 'multi-character tab'],
  [String.raw`cut -d'\t' -f1 t`, 'single character'],
  ['cut -f0 t', 'invalid range'],
  ['tr -d a b < n', 'extra operand'],
  ['tr z-a x < n', 'reverse'],
  ['tail -f n', '-f: invalid option'],
  ['comm -123 n p', 'not in sorted order'],
  ['column n', 'only tables'],
  ['expr 1.5 + 1', 'only with whole numbers'],
  ['expr 1700000000000 \\* 100000', 'too big'],
  ['stat -c %Y n', 'does not have the format %Y'],
  ['date -d 2024-02-30', 'invalid date'],
  ["date -d 'next friday'", 'invalid date'],
  ['date +%V', 'does not have the format %V'],
  ['TZ=KST-9 date', 'does not know the time zone'],
  ['bc <<< 1/0', 'Divide by zero'],
  ["bc <<< 'obase=2; 5'", 'syntax error at obase'],
  ["bc -l <<< 'l(2)'", 'syntax error at l'],
  ['jq . missing', 'No such file'],
  ["jq -n '.a b'", 'syntax error'],
])('%s is refused', async (line, reason) => {
  const { output, exitCode } = await run(line);
  expect(output).toContain(reason);
  expect(exitCode).toBeGreaterThan(0);
});

test('jq prints what it has, while its input is still open', async () => {
  const shell = new TestSession();
  shell.isTerminal = true;
  shell.typed.push(Buffer.from('{"a":1}\n{"a":'));
  const running = shell.run('cat | jq .a | cat');
  await expect.poll(() => shell.output, { timeout: 30_000 }).toBe('1\n');
  shell.typed.push(Buffer.from('2}\n'), 'end');
  expect(await running).toEqual({ output: '1\n2\n', exitCode: 0 });
});

test("date and sleep use the cluster's clock if the shell has it", async () => {
  let nowMs = Date.UTC(2026, 0, 1);
  const advance = (ms: number) => ['advance', String(ms)];
  const tools = {
    names: ['advance'],
    clock: () => ({ nowMs, timeZone: 'Asia/Seoul', advance }),
    run: async ({ argv }) => {
      nowMs += Number(argv[0]);
      return 0;
    },
  };
  const shell = new TestSession({ tools, environment: {} });
  const line = "date; sleep 1h & sleep 2h; wait; date -d '30 minutes ago' +%R; jq -n now; printf '%(%R)T'";
  expect((await shell.run(`(${line}) 2>/dev/null`)).output).toBe(
    'Thu Jan  1 09:00:00 KST 2026\n10:30\n1767232800\n11:00',
  );
});
