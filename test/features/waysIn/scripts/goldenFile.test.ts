import { expect, test } from 'vitest';
import { anyCall, Project } from './project';

/** The diff between the outputs of two scripts. */
async function diffOf(before: string, after: string): Promise<readonly string[]> {
  const project = new Project({ 'a.sh': `${anyCall}; ${before}` });
  await project.outputOf('a.sh');
  project.write('a.sh', `${anyCall}; ${after}`);
  const [{ diff, passed }] = (await project.test('a.sh')) as [{ diff: readonly string[]; passed: boolean }];
  expect(passed).toBe(diff.length === 0);
  return diff;
}

test.each([
  ["echo '[2026-01-01 00:00:00,000] WARN a'", "echo '[2026-01-01 00:00:01,500] WARN a'"],
  ["printf 'a\\r\\nwaiting\\r'", "printf 'a\\nwaiting\\r'"],
  ["printf '\\xef\\xbb\\xbfa'", 'echo a'],
  ["printf '\\xff\\xfea\\xb0'", "printf '\\xff\\xfea\\xb0'"],
  [
    "printf -- '--- kafka-lab test expects these errors ---\\na'",
    "printf -- '--- kafka-lab test expects these errors ---\\na'",
  ],
])('the output of %s agrees with that of %s', async (before, after) => {
  expect(await diffOf(before, after)).toEqual([]);
});

test('a byte that is not UTF-8 counts, and so does a time inside a line', async () => {
  expect((await diffOf("printf '\\xb0\\xa1'", "printf '\\xb3\\xaa'")).slice(1)).toEqual([
    '- \\xb0\\xa1',
    '+ \\xb3\\xaa',
  ]);
  expect(await diffOf("echo 'at [2026-01-01 00:00:00,000]'", "echo 'at [2026-01-01 00:00:01,000]'")).toHaveLength(3);
});

test('each part of a diff stands below the command that has printed it, also that of a job', async () => {
  const script = (word: string) => `{ sleep 2; echo late ${word}; } &\nseq 3\necho ${word}\nsleep 5`;
  expect(await diffOf(script('old'), script('new'))).toEqual([
    ...['  a.sh:3: $ echo new', '- old', '+ new'],
    ...['  a.sh:1: $ echo late new', '- late old', '+ late new'],
  ]);
});

test('missing lines stand below the tool that prints nothing now', async () => {
  const list = 'kafka-topics --bootstrap-server localhost:9092 --list | grep t';
  const script = (line: string) => `${line} > /dev/null\necho topics\n${list}\necho end`;
  const create = list.replace('--list | grep t', '--create --topic t');
  expect(await diffOf(script(create), script('true'))).toEqual([`  a.sh:3: $ ${list}`, '- t']);
});

test("the number of a console consumer's group is ignored only in a log line", async () => {
  const line = (number: number) => `clientId=consumer-console-consumer-${number}-1, groupId=console-consumer-${number}`;
  const logged = (number: number) => `echo '[2026-01-01 00:00:00,000] WARN [Consumer ${line(number)}] a'`;
  expect(await diffOf(logged(40652), logged(7))).toEqual([]);
  expect(await diffOf(`echo ${line(40652)}`, `echo ${line(7)}`)).toHaveLength(3);
});

test.each([
  ['M1 M2', 'M1', 'M2'],
  ['M1 M2', 'M2', 'M1'],
  ['debit credit', 'credit', 'debit'],
  ['debit', '', 'debit'],
])('of the lines %s, a file has kept "%s", and cat lacks the other', async (before, after, missing) => {
  const list = 'kafka-topics --bootstrap-server localhost:9092 --list > /dev/null';
  const script = (words: string) =>
    `for word in ${words}; do echo $word; done > seen\necho start\n${list}\ncat seen\n${list}\nsleep 1\necho end`;
  const diff = await diffOf(script(before), script(after));
  expect(diff.filter((line) => /^-|\$/.test(line))).toEqual(['  a.sh:4: $ cat seen', `- ${missing}`]);
});
