import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { newSandbox } from '../features/operations/clock/fourWays';
import { hasBats } from '../machine';
import type { Answer } from '../process/sandbox';
import { tokensOf } from './pageExamples';

const blocksIn = (wanted: string): string[] =>
  tokensOf('docs/guide/scripts.md')
    .filter(({ lang }) => lang === wanted)
    .map(({ text }) => `${text}\n`);

function runWith(files: Readonly<Record<string, string>>, line: string): Answer {
  const sandbox = newSandbox();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(sandbox.folder, name), text);
  return sandbox.shell(`hash kafka-lab; ${line}`, { TZ: 'America/Lima', TMPDIR: sandbox.folder });
}

const [script, firstTest, variations, setUp, polling, exporting, toLab, inOwnShell, standIn] = blocksIn('sh');
const golden = blocksIn('text')[0]!;

test('the script of docs/guide/scripts.md is a test with this golden file, and becomes a lab', () => {
  const lines = `set -e\n{ ${firstTest}${variations}${toLab}} > said.txt\ncat crash.golden`;
  expect(runWith({ 'crash.sh': script! }, lines)).toEqual({ stdout: golden, stderr: '', exitCode: 0 });
});

test('the five examples of docs/guide/scripts.md pass', () => {
  const answer = runWith({ 'errors.sh': blocksIn('bash')[0]! }, 'kafka-lab test errors.sh');
  expect(answer).toEqual({ stdout: expect.stringContaining('1 passed, 0 failed'), stderr: '', exitCode: 0 });
});

test('the set-up of docs/guide/scripts.md gives a script what it needs', () => {
  const shorten =
    'kafka-topics.sh --zookeeper $ZOOKEEPER --describe --topic $1 && ssh kafka2 sudo systemctl stop kafka';
  const answer = runWith(
    { 'before.sh': setUp!, 'shorten.sh': shorten },
    'kafka-lab test shorten.sh --setup before.sh -- pay',
  );
  expect(answer).toEqual({ stdout: expect.stringContaining('1 passed, 0 failed'), stderr: '', exitCode: 0 });
});

test('the loop of docs/guide/scripts.md passes with --shell', () => {
  const answer = runWith({ 'poll.sh': script!.replace('sleep 120\n', polling!) }, 'kafka-lab test poll.sh --shell');
  expect(answer).toEqual({ stdout: expect.stringContaining('1 passed, 0 failed'), stderr: '', exitCode: 0 });
});

test('the typed commands of docs/guide/scripts.md become a test', () => {
  const answer = runWith({}, `set -e\n${exporting}`);
  expect(answer).toEqual({ stdout: expect.stringContaining('1 passed, 0 failed'), stderr: '', exitCode: 0 });
});

test('the workflow of docs/guide/scripts.md is YAML, and its tests pass', () => {
  const steps: { run?: string }[] = parse(blocksIn('yaml')[0]!).jobs.test.steps;
  const lines = steps.flatMap(({ run }) => (run?.startsWith('kafka-lab') ? [run] : []));
  const answer = runWith(
    { 'crash.sh': script! },
    `set -e; mkdir labs; mv crash.sh labs; ${lines.join('; ')}; cat results.xml`,
  );
  expect(answer).toEqual({ stdout: expect.stringContaining('tests="1" failures="0"'), stderr: '', exitCode: 0 });
});

test.each(['scripts', 'testing', 'faq'])('the Korean guide %s has the same code', (name) => {
  const codeIn = (page) => tokensOf(`docs/guide/${page}`).flatMap(({ type, text }) => (type === 'code' ? [text] : []));
  expect(codeIn(`${name}.ko.md`)).toEqual(codeIn(`${name}.md`));
});

test("the script of docs/guide/scripts.md prints the same in the user's own shell", () => {
  expect(runWith({ 'crash.sh': script! }, inOwnShell!)).toEqual({ stdout: golden, stderr: '', exitCode: 0 });
});

test.runIf(hasBats)('the bats file of docs/guide/scripts.md passes', () => {
  const answer = runWith({ 'failover.bats': blocksIn('bats')[0]! }, 'bats failover.bats');
  expect(answer).toEqual({ stdout: expect.stringMatching(/^1\.\.1\nok 1 /), stderr: '', exitCode: 0 });
});

test('the stand-in of docs/guide/scripts.md stops a broker', () => {
  const calls = "stand-ins/ssh kafka2 sudo systemctl stop kafka; kafka-lab assert 'broker 2 stopped'";
  const answer = runWith({}, `kafka-lab init --clock manual --quiet; ${standIn}${calls}`);
  expect(answer).toMatchObject({ stderr: '', exitCode: 0 });
});
