import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { shellText } from '../../../../src/base/text/shell';
import { unlessFailed } from '../../../../src/base/unlessFailed';
import { anyCall, createPay, longLoad, Project, server, type TestData } from './project';
import { testSetUp } from './setUpCases';

const crash = `${createPay}\nkafka-lab broker kill 1\nsleep 600\ndate\nkafka-topics ${server} --describe\n`;

describe('a golden file', () => {
  test('is written by --update, and a changed result is a diff', async () => {
    const project = new Project({ 'labs/crash.sh': crash, 'labs/deeper/other.sh': 'exit 1', 'labs/._crash.sh': '\0' });
    expect(await project.ok('kafka-lab test labs')).toMatch(
      /no golden file.*^Scripts of subfolders that have not run: 1, such as labs.deeper.other\.sh$/ms,
    );
    expect(await project.ok('kafka-lab test labs --update')).toMatch(
      /^ok {4}labs.crash\.sh .* wrote labs.crash\.golden/,
    );
    expect(project.read('labs/crash.golden')).toMatch(
      /^Created topic pay\.\nThu Jan {2}1 00:10:0\d UTC 2026\n.*Leader: 2/s,
    );
    expect(await project.ok('kafka-lab test labs')).toMatch(/1 passed, 0 failed in .* s, with 10 min of cluster time/);
    project.write('labs/crash.sh', crash.replace('1:2:3', '1:3:2'));
    const { stdout, exitCode } = await project.run('kafka-lab test labs');
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(
      /^FAIL +labs.crash\.sh:5 +differs .* --describe$.*^ {4}- .*Leader: 2.*^ {4}\+ .*Leader: 3.* --update\n$/ms,
    );
  });

  test('lists the errors by tool and kind, for other seeds and releases too', async () => {
    const script = `${createPay}\n${createPay} &> /dev/null\necho end\n`;
    const project = new Project({ 'a.sh': script });
    expect((await project.run('kafka-lab test a.sh')).stdout).toMatch(/save them: kafka-lab test a\.sh --update\n$/);
    expect(await project.ok('kafka-lab test a.sh --update')).toMatch(/TopicExistsException.*already exists/s);
    expect(project.read('a.golden')).toMatch(/\nend\n--- .* ---\nkafka-topics: TopicExistsException\n$/);
    for (const options of ['', '--seeds 2', '--profile 3.9-zk'])
      expect(await project.test(`a.sh ${options}`)).toMatchObject([{ passed: true, errors: [{ expected: true }] }]);
    project.write('a.sh', `${script}kafka-topics ${server} --delete --topic none &> /dev/null; true`);
    expect(await project.test('a.sh')).toMatchObject([{ passed: false, failure: { line: 4 } }]);
    project.write('a.sh', `${createPay}\necho end`);
    expect((await project.test('a.sh'))[0]!.diff).toContain('- kafka-topics: TopicExistsException');
  });

  test('of a release is a file of its own', async () => {
    const project = new Project({ 'a.sh': `${createPay}\nkafka-topics ${server} --describe`, 'a.golden': 'other' });
    expect(await project.test('a.sh --profile 2.8-zk')).toMatchObject([{ passed: true, golden: null }]);
    await project.test('a.sh --profile 2.8-zk --update');
    project.write('a.sh', project.read('a.sh').replace('1:2:3', '3:2:1'));
    expect(await project.test('a.sh --profile 2.8-zk')).toMatchObject([{ reason: 'differs from a.2.8-zk.golden' }]);
    expect(project.read('a.golden')).toBe('other');
  });

  test('has the errors in their order', async () => {
    const project = new Project({ 'a.sh': 'echo one; echo two >&2; echo three; kafka-lab broker stop 9; printf end' });
    expect(await project.outputOf('a.sh')).toMatch(
      /^one\ntwo\nthree\n.*9.*\nend\n--- .* ---\nkafka-lab broker: Refused\n$/,
    );
  });

  test('does not depend on the folder, the language, the time zone or the line ends', async () => {
    const script = `kafka-lab init\npwd; echo $0 $RANDOM; cat data.txt\n${crash}kafka-lab status\n`;
    const golden = await new Project({ 'a.sh': script, 'data.txt': 'data\n' }).outputOf('a.sh');
    const forWindows = (text: string) => `\ufeff${text.replaceAll('\n', '\r\n')}`;
    const files = { 'x y/a.sh': forWindows(script), 'x y/a.golden': forWindows(golden), 'x y/data.txt': 'data\r\n' };
    const environment = { TZ: 'Asia/Seoul', LANG: 'ko_KR.UTF-8', COLUMNS: '40', KAFKA_LAB_REPORT: 'always' };
    const answer = await new Project(files).run("kafka-lab test 'x y'", { environment, language: 'ko' });
    expect(answer).toMatchObject({ stdout: expect.stringContaining('1개 통과'), exitCode: 0 });
  });
});

describe('a script', () => {
  test("has a cluster of its own, and leaves the user's alone", async () => {
    const project = new Project({
      'a.sh': `${createPay} && kafka-lab assert 'brokers running 1,2,3'`,
      'b.sh': `set -e; kafka-lab init --profile 2.8-zk --brokers 2
        kafka-lab assert 'zookeeper running' 'topic pay gone'; ! kafka-lab init`,
      'c.sh': "set -e\nkafka-lab export c.klab\nkafka-lab import c.klab\nkafka-lab assert 'topic mine gone'",
    });
    await project.ok('kafka-lab init --clock manual', `kafka-topics ${server} --create --topic mine`);
    const before = project.files();
    expect(await project.test('.')).toMatchObject([{ passed: true }, { passed: true }, { passed: true }]);
    expect(project.files()).toEqual(before);
    expect(await project.ok(`kafka-topics ${server} --list`)).toBe('mine\n');
  });

  test("leaves the files of the user's lab as they are", async () => {
    const project = new Project({ 'a.sh': `${createPay} && kafka-lab lab start 2` });
    await project.ok('kafka-lab lab start 1');
    const contents = () => project.files().map((name) => [name, unlessFailed(() => project.read(name))]);
    const before = contents();
    expect(await project.test('a.sh')).toMatchObject([{ passed: true }]);
    expect(contents()).toEqual(before);
  });

  test('may keep the set-up lines of a script for a real shell', async () => {
    const setUp = `export KAFKA_LAB_HOME="$(mktemp -d)"
      trap 'rm -rf "$KAFKA_LAB_HOME"' EXIT
      eval "$(kafka-lab env --clock)"`;
    const project = new Project({ 'a.sh': `set -e\n${setUp}\nkafka-lab init --seed 7 --quiet\n${crash}` });
    expect(await project.test('a.sh')).toMatchObject([{ passed: true, shell: 'built-in' }]);
  });

  test('finds the files beside and above it, and changes only its copies', async () => {
    const script = `set -e; ${anyCall}
      source "$(dirname "$0")/../../lib.sh"; greet
      cat own.txt ../labs/own.txt ../data/*.txt; ls ../data
      echo changed >> own.txt; cat ../labs/own.txt
      echo new > new.txt; mv ../data ../moved; cat ../moved/deep/b.txt
      rm -r ../moved ../../lib.sh; mkdir ../data; ls ../data
      test ! -e ../../lib.sh`;
    const data = { 'p/data/a.txt': 'a\n', 'p/data/deep/b.txt': 'b\n', 'p/labs/own.txt': 'own\n' };
    const project = new Project({ 'lib.sh': 'greet() { echo hello; }', 'p/labs/a.sh': script, ...data });
    expect(await project.outputOf('p/labs/a.sh')).toBe('hello\nown\nown\na\na.txt\ndeep\nown\nchanged\nb\n');
    expect(await project.test('p/labs')).toMatchObject([{ passed: true }]);
    for (const [name, text] of Object.entries(data)) expect(project.read(name)).toBe(text);
    expect(project.files().filter((name) => /new|moved/.test(name))).toEqual([]);
  });

  test.each([`timeout 5 CONSUMER; true`, 'CONSUMER | head -1', 'CONSUMER & sleep 5; kill $!; wait'])(
    'may end a consumer: %s',
    async (line) => {
      const consumer = `kafka-console-consumer ${server} --topic pay --from-beginning`;
      const project = new Project({
        'a.sh': `${createPay}; kafka-lab produce pay a\n${line.replace('CONSUMER', consumer)}`,
      });
      expect(await project.test('a.sh')).toMatchObject([{ reason: null }]);
    },
  );

  test('keeps the symbolic links of its folder, and cannot write through one', async () => {
    const script = `set -e; test -L link.txt; echo changed >> link.txt; cat data/a.txt folder/a.txt; ls folder
      ln -s ../../../../../../../../../../../../../../../..$1 out || true; echo harm > out/a.txt || true`;
    const project = new Project({ 'a.sh': script, 'data/a.txt': 'a\n' });
    symlinkSync('data/a.txt', join(project.folder, 'link.txt'));
    symlinkSync('data', join(project.folder, 'folder'));
    const [result] = await project.test(`a.sh -- ${shellText([join(project.folder, 'data')])}`);
    expect(result!.lastOutput.slice(0, 5)).toEqual(['a', 'changed', 'a', 'changed', 'a.txt']);
    expect(project.read('data/a.txt')).toBe('a\n');
  });

  test('that another one reads with . is no test, unless it calls our commands', async () => {
    const files = {
      'a.sh': `list() { kafka-topics ${server} --list; }; return`,
      'b.sh': createPay,
      'alone.sh': 'true',
    };
    const project = new Project({ ...files, 'lib/c.sh': '', 'z.sh': '. ./a.sh; . ./b.sh; . lib/c.sh; list' });
    const { stdout } = await project.run('kafka-lab test . --update');
    expect(stdout).toMatch(/^FAIL +alone\.sh +calls neither.*\n\n2 passed, 1 failed .*\n$/m);
    expect(project.files().filter((name) => name.endsWith('.golden'))).toEqual(['b.golden', 'z.golden']);
  });

  test('can print the help of kafka-lab', async () => {
    expect(await new Project({ 'a.sh': 'kafka-lab help assert' }).outputOf('a.sh')).toContain('--condition');
  });

  test('is stopped after 50 MB of output', async () => {
    const project = new Project({ 'a.sh': 'head -c 1000000 /dev/zero > big; while true; do cat big; done' });
    expect(await project.test('a.sh')).toMatchObject([{ reason: 'prints more than 50 MB' }]);
  });

  test('does not wait for the jobs that it leaves behind', async () => {
    const project = new Project({ 'a.sh': `${createPay}\nkafka-console-consumer ${server} --topic pay &\nsleep 5` });
    expect(await project.test('a.sh')).toMatchObject([
      { passed: true, notes: [expect.stringContaining('was killed')] },
    ]);
  });

  test('fails by a job of its last line, and learns what it may have lacked', async () => {
    const project = new Project({ 'a.sh': `kafka-topics ${server} --describe --topic "$TOPIC$1x$own\${OTHER-}" &` });
    const [{ reason, notes }] = (await project.test('a.sh')) as [TestData];
    expect(reason).toBe('kafka-topics has an error');
    expect(notes.join('\n')).toMatch(/not set: TOPIC\. .*\n.*not set: \$1\. .*\n.*without topics/);
  });
});

describe('nothing passes by accident:', () => {
  test.each([
    ['echo last words; exit 3', 'exits with 3'],
    [`echo last words; ${longLoad} &> /dev/null`, 'does not end within 1 s (see --timeout)'],
    ["echo last words; kafka-lab assert 'broker 1 stopped' &> /dev/null; true", 'an assert fails'],
    ['echo last words; while true; do sleep 1; done', 'does not end within 1 s (see --timeout)'],
    [`echo last words; kafka-console-consumer ${server} --topic t 2> /dev/null; true`, 'a tool would wait for ever'],
  ])('--update does not accept %s', async (script, reason) => {
    const project = new Project({ 'a.sh': script });
    const [result] = await project.test(`a.sh --update --timeout ${reason.includes('timeout') ? 1 : 30}`);
    expect(result).toMatchObject({ reason, lastOutput: ['last words'] });
    expect(project.files()).toEqual(['a.sh']);
  });

  test.each([
    ['empty', 1, 'empty has no file that ends in .sh'],
    ['a.sh missing.sh', 1, 'There is no file or folder missing.sh'],
    ['a.golden', 1, 'Name its script instead'],
    ['a.sh --update --seeds 2', 2, '--update cannot be used with --seeds'],
    ['. --shell', 2, 'name each file'],
    ['a.sh --setup a.sh', 2, 'a.sh is the set-up'],
    ['a.sh --setup none.sh', 1, 'There is no file none.sh'],
    ['a.md --setup a.sh', 2, '--setup applies only to scripts'],
    ['a.md -- word', 2, '-- applies only to scripts'],
    ['-- a.sh', 2, "missing required argument 'path'"],
    ['a.sh --profile 3.9', 2, '3.9-zk'],
  ])('test %s is refused', async (words, exitCode, message) => {
    const project = new Project({ 'a.sh': 'true', 'a.golden': '', 'a.md': '', 'empty/notes.txt': '' });
    const answer = await project.run(`kafka-lab test ${words}`);
    expect(answer).toEqual({ stdout: '', stderr: expect.stringContaining(message), exitCode });
  });

  test('a script that cannot be read fails, and the others still run', async () => {
    const project = new Project({ 'a.sh': Uint8Array.of(0xb0, 0xa1), 'b.sh': anyCall });
    expect(await project.test('.')).toMatchObject([{ reason: expect.stringContaining('UTF-8') }, { passed: true }]);
  });
});

describe('other clusters:', () => {
  const lucky = `kafka-lab init --seed 7 --quiet
    kafka-topics ${server} --create --topic pay --partitions 1 --replication-factor 1
    kafka-lab assert 'pay-0 leader not 3'`;

  test('--seeds finds a lucky script, and names the seed that repeats the failure', async () => {
    const project = new Project({ 'lucky.sh': lucky, 'right.sh': createPay, 'right.golden': 'is not used' });
    const { stdout, exitCode } = await project.run('kafka-lab test . --seeds 10');
    expect([exitCode, stdout]).toEqual([1, expect.stringMatching(/^ok +right\.sh .* 10 seeds/m)]);
    const [, words, seed] = /^Repeat the failure: kafka-lab test (lucky\.sh --seed (\d+))$/m.exec(stdout)!;
    expect(await project.test(words!)).toMatchObject([{ passed: false, seed }]);
  });

  test("--profile wins over the script's init, and applies without one", async () => {
    const check = "kafka-lab assert 'zookeeper running'";
    const project = new Project({ 'a.sh': `kafka-lab init --profile 4.1-kraft\n${check}`, 'b.sh': check });
    const results = await project.test('. --profile 2.8-zk --profile 4.3-kraft');
    expect(results.map(({ file, profile, passed }) => `${file} ${profile} ${passed}`)).toEqual([
      'a.sh 2.8-zk true',
      'a.sh 4.3-kraft false',
      'b.sh 2.8-zk true',
      'b.sh 4.3-kraft false',
    ]);
  });
});

test('a Markdown file runs as in lab run', async () => {
  const project = new Project({ 'book.md': '```console\n$ echo new\nold\n```\n' });
  expect(await project.test('book.md')).toMatchObject([{ diff: ['  book.md:2: $ echo new', '- old', '+ new'] }]);
  expect(await project.test('book.md --update')).toMatchObject([{ passed: true, updated: true }]);
  expect(project.read('book.md')).toBe('```console\n$ echo new\nnew\n```\n');
});

test.each([
  ["kafka-lab assert 'broker 1 stopped' | cat", 'an assert fails'],
  ["echo '$ kafka-lab broker kill 1'", 'A console block cannot show the line "$ kafka-lab broker kill 1"'],
  ["echo '```'", 'A console block cannot show the line "```"'],
])('--update does not write the output of %s into a runbook', async (command, reason) => {
  const text = `\`\`\`console\n$ kafka-lab init --quiet\n$ ${command}\n\`\`\`\n`;
  const project = new Project({ 'book.md': text });
  expect(await project.test('book.md --update')).toMatchObject([{ reason: expect.stringContaining(reason) }]);
  expect(project.read('book.md')).toBe(text);
});

test('--junit keeps names and output as text', async () => {
  const project = new Project({ 'a&b.sh': "printf '<b>\\033\\n'; exit 1", 'c.sh': anyCall });
  await project.test('. --junit new/out.xml');
  expect(project.read('new/out.xml').replace(/ time="[\d.]+"/g, '')).toBe(`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="kafka-lab test" tests="2" failures="1" errors="0">
  <testsuite name="kafka-lab test" tests="2" failures="1" errors="0">
    <testcase name="a&amp;b.sh" classname="a&amp;b" file="a&amp;b.sh" line="1">
      <failure message="exits with 1">a&amp;b.sh:1: exits with 1
$ exit 1

The last output:
&lt;b&gt;\ufffd</failure>
    </testcase>
    <testcase name="c.sh" classname="c" file="c.sh"/>
  </testsuite>
</testsuites>
`);
});

describe('--setup:', () => {
  testSetUp('');

  test('the file is no test', async () => {
    const project = new Project({ 'before.sh': createPay, 'a.sh': "kafka-lab assert 'topic pay exists'" });
    expect(await project.test('. --setup before.sh')).toMatchObject([{ file: 'a.sh', passed: true }]);
  });
});
