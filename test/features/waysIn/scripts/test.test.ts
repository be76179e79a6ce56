import { describe, expect, test } from 'vitest';
import { unlessFailed } from '../../../../src/base/unlessFailed';
import { assertCases } from './assertCases';
import { createPay, Project, server } from './project';

const crash = `${createPay}\nkafka-lab broker kill 1\nsleep 600\ndate\nkafka-topics ${server} --describe\n`;

describe('a golden file', () => {
  test('is written by --update, and a changed result is a diff', async () => {
    const project = new Project({ 'labs/crash.sh': crash, 'labs/deeper/other.sh': 'exit 1', 'labs/._crash.sh': '\0' });
    expect(await project.ok('kafka-lab test labs')).toContain('by its exit code (no golden file)');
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
      /^FAIL {2}labs.crash\.sh {2}differs from .*^ {4}- .*Leader: 2.*^ {4}\+ .*Leader: 3.* --update\n$/ms,
    );
  });

  test('has the errors in their order', async () => {
    const project = new Project({ 'a.sh': 'echo one; echo two >&2; echo three; kafka-lab broker stop 9; printf end' });
    expect(await project.outputOf('a.sh')).toMatch(/^one\ntwo\nthree\n.*9.*\nend\n$/);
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
    const script = `set -e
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

  test('does not wait for the jobs that it leaves behind', async () => {
    const project = new Project({ 'a.sh': `${createPay}\nkafka-console-consumer ${server} --topic pay &\nsleep 5` });
    expect(await project.test('a.sh')).toMatchObject([{ passed: true }]);
  });
});

describe('nothing passes by accident:', () => {
  test.each(assertCases)('%s', async (line, fails) => {
    const [result] = await new Project({ 'a.sh': `echo start\n${line}\necho end\n` }).test('a.sh');
    expect(result!.reason).toEqual(fails ? expect.stringMatching(/^an assert fails \(\w+\.sh: line \d\)$/) : null);
  });

  test.each([
    ['echo last words; exit 3', 'exits with 3'],
    ["echo last words; kafka-lab assert 'broker 1 stopped' &> /dev/null; true", 'an assert fails (a.sh: line 1)'],
    ['echo last words; while true; do sleep 1; done', 'does not end within 1 s (see --timeout)'],
    [
      `echo last words; kafka-console-consumer ${server} --topic t 2> /dev/null; true`,
      'a tool would wait for ever (a.sh: line 1)',
    ],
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
    ['a.sh --update --profile 2.8-zk', 2, '--update cannot be used with --profile'],
    ['a.sh --profile 2.8', 2, '2.8-zk'],
  ])('test %s is refused', async (words, exitCode, message) => {
    const project = new Project({ 'a.sh': 'true', 'a.golden': '', 'empty/notes.txt': '' });
    const answer = await project.run(`kafka-lab test ${words}`);
    expect(answer).toEqual({ stdout: '', stderr: expect.stringContaining(message), exitCode });
  });

  test('a script that cannot be read fails, and the others still run', async () => {
    const project = new Project({ 'a.sh': Uint8Array.of(0xb0, 0xa1), 'b.sh': 'true' });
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

test('--junit keeps names and output as text', async () => {
  const project = new Project({ 'a&b.sh': "printf '<b>\\033\\n'; exit 1", 'c.sh': 'true' });
  await project.test('. --junit out.xml');
  expect(project.read('out.xml').replace(/ time="[\d.]+"/g, '')).toBe(`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="kafka-lab test" tests="2" failures="1" errors="0">
  <testsuite name="kafka-lab test" tests="2" failures="1" errors="0">
    <testcase name="a&amp;b.sh" classname="a&amp;b.sh">
      <failure message="exits with 1">&lt;b&gt;\ufffd</failure>
    </testcase>
    <testcase name="c.sh" classname="c.sh"/>
  </testsuite>
</testsuites>
`);
});
