import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runJavaScript, tokensOf, vitestArgv } from '../docs/pageExamples';
import { newSandbox } from '../features/operations/clock/fourWays';
import { hasBats } from '../machine';
import { type Answer, projectFolder } from '../process/sandbox';
import { namesIn } from '../projectFiles';

const pageOf = (guide: string): string => `test/released/programs/${guide}.md`;

const blocksOf = (guide: string, wanted: string): string[] =>
  tokensOf(pageOf(guide))
    .filter(({ lang }) => lang === wanted)
    .map(({ text }) => `${text}\n`);

function runWith(files: Readonly<Record<string, string>>, line: string): Answer {
  const sandbox = newSandbox();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(sandbox.folder, name), text);
  return sandbox.shell(`hash kafka-lab; ${line}`, { TMPDIR: sandbox.folder });
}

test.each([
  ['readme', 1],
  ['testing', 5],
  ['failure-under-load', 3],
])('the JavaScript tests of %s pass', (guide, numPassedTests) => {
  const files = {
    'rolling-restart.sh': blocksOf(guide, 'bash').join(''),
    'a.test.mjs': blocksOf(guide, 'js').join(''),
  };
  const report = runJavaScript(newSandbox(), pageOf(guide), 'a.test.mjs', vitestArgv, files);
  expect(JSON.parse(report)).toMatchObject({ numPassedTests, numFailedTests: 0 });
});

test("the README's script sees the failover", () => {
  const { stdout, stderr, exitCode } = runWith({ 'crash.sh': blocksOf('readme', 'sh')[0]! }, 'sh -e crash.sh');
  expect([stdout.match(/Leader: \d/g), stderr, exitCode]).toEqual([['Leader: 1', 'Leader: 2'], '', 0]);
});

test('a plain script sees the failover', () => {
  const answer = runWith({ 'crash.sh': blocksOf('scripts', 'sh')[0]! }, 'kafka-lab shell crash.sh');
  expect(answer).toEqual({ stdout: 'Created topic pay.\nBroker 2 has taken over.\n', stderr: '', exitCode: 0 });
});

test('a lab still passes lint', () => {
  const answer = runWith(
    { 'crash.md': blocksOf('scripts', 'markdown')[0]! },
    'kafka-lab lab lint crash.md --yes --strict',
  );
  expect(answer).toEqual({ stdout: 'ok crash.md\n', stderr: '', exitCode: 0 });
});

test('a golden file still matches', () => {
  const [, script, line] = blocksOf('scripts', 'sh');
  const files = { 'failover.sh': script!, 'failover.golden': blocksOf('scripts', 'text')[0]! };
  expect(runWith(files, line!)).toEqual({ stdout: '', stderr: '', exitCode: 0 });
});

test.runIf(hasBats)('the bats file passes', () => {
  const answer = runWith({ 'failover.bats': blocksOf('scripts', 'bats')[0]! }, 'bats failover.bats');
  expect(answer).toEqual({ stdout: expect.stringMatching(/^1\.\.1\nok 1 /), stderr: '', exitCode: 0 });
});

/** The sentences of `kafka-lab` may improve, so only its exit codes count. Kafka's tools must print the same. */
const withoutOwnSentences = (runbook: string): string =>
  runbook.replace(/^(\$ (?:.*[;&] )?kafka-lab .*\n)(?:(?!\$ |> |```|\[exit code).*\n)*/gm, '$1');

const runbooks = namesIn(join(projectFolder, 'test/released/programs'))
  .map((name) => name.replace('.md', ''))
  .filter((guide) => blocksOf(guide, 'console').length > 0);

test.each(runbooks)('the console blocks of %s give the same results as a runbook', (guide) => {
  const sandbox = newSandbox();
  const [path, text] = [
    join(sandbox.folder, 'old.md'),
    `\`\`\`console\n${blocksOf(guide, 'console').join('')}\`\`\`\n`,
  ];
  writeFileSync(path, text);
  const answer = sandbox.run('kafka-lab lab run old.md --yes --shell --update');
  expect(answer, answer.stdout).toMatchObject({ stderr: '', exitCode: 0 });
  expect(withoutOwnSentences(readFileSync(path, 'utf8'))).toBe(withoutOwnSentences(text));
});

test("a user's stand-in for ssh comes before the one that refuses", () => {
  const start = 'eval "$(kafka-lab env --clock)"; kafka-lab init --seed 7 --quiet';
  const check = '[ "$(command -v ssh)" = "$PWD/stand-ins/ssh" ]';
  const calls = "stand-ins/ssh kafka2 sudo systemctl stop kafka && kafka-lab assert 'broker 2 stopped'";
  const answer = runWith({}, `${start}\n${blocksOf('scripts', 'sh')[3]}${check} && ${calls}`);
  expect(answer).toMatchObject({ stderr: '', exitCode: 0 });
});

test('a writer in bash loses nothing when its leader is killed', () => {
  const { stdout, stderr } = runWith({}, blocksOf('failure-under-load', 'bash')[0]!);
  expect(stdout).toMatch(/acknowledged: \d{3,}, failed: [1-9]\d*\nlost: 0, doubled: 0\n$/);
  expect(stderr).toBe('');
});

test('a producer of kafkajs finds the new leader', () => {
  expect(runJavaScript(newSandbox(), pageOf('clients'), 'failover.mjs', ['failover.mjs'])).toContain('pay:0:2\n');
});
