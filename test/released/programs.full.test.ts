import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runJavaScript, tokensOf, vitestArgv } from '../docs/pageExamples';
import { newSandbox } from '../features/operations/clock/fourWays';
import { hasBats } from '../machine';
import { type Answer, projectFolder } from '../process/sandbox';
import { namesIn } from '../projectFiles';

const pageOf = (guide: string): string => `test/released/programs/${guide}.md`;

const blocksIn = (page: string, wanted: string): string[] =>
  tokensOf(page)
    .filter(({ lang }) => lang === wanted)
    .map(({ text }) => `${text}\n`);

const blocksOf = (guide: string, wanted: string): string[] => blocksIn(pageOf(guide), wanted);

/** test/docs runs the programs of today's guides. So only those that a guide no longer has need to run here. */
function hasChanged(guide: string, ...languages: string[]): boolean {
  const today = guide === 'readme' ? 'README.md' : `docs/guide/${guide}.md`;
  if (!existsSync(join(projectFolder, today))) return true;
  return languages.some((language) => blocksOf(guide, language).join('') !== blocksIn(today, language).join(''));
}

const ifChanged = (guide: string, ...languages: string[]) => (hasChanged(guide, ...languages) ? [guide] : []);

function runWith(files: Readonly<Record<string, string>>, line: string): Answer {
  const sandbox = newSandbox();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(sandbox.folder, name), text);
  return sandbox.shell(`hash kafka-lab; ${line}`, { TMPDIR: sandbox.folder });
}

const testCounts = Object.entries({ readme: 1, testing: 5, 'failure-under-load': 3 });

test.each(testCounts.filter(([guide]) => hasChanged(guide, 'js', 'bash')))(
  'the JavaScript tests of %s pass',
  (guide, numPassedTests) => {
    const files = {
      'rolling-restart.sh': blocksOf(guide, 'bash').join(''),
      'a.test.mjs': blocksOf(guide, 'js').join(''),
    };
    const report = runJavaScript(newSandbox(), pageOf(guide), 'a.test.mjs', vitestArgv, files);
    expect(JSON.parse(report)).toMatchObject({ numPassedTests, numFailedTests: 0 });
  },
);

test("the README's script is a test that sees the failover", () => {
  const lines = 'set -e; kafka-lab test crash.sh --update >said; cat crash.golden; kafka-lab test crash.sh >said';
  const { stdout, stderr, exitCode } = runWith({ 'crash.sh': blocksOf('readme', 'sh')[0]! }, lines);
  expect([stdout.match(/Leader: \d/g), stderr, exitCode]).toEqual([['Leader: 1', 'Leader: 2'], '', 0]);
});

const shellBlocks = blocksOf('scripts', 'sh');
const [script, firstTest, variations, setUp, polling, exporting, toLab, inOwnShell, standIn] = shellBlocks;
const golden = blocksOf('scripts', 'text')[0]!;

test('a golden file still matches, also in the workflow, and its script becomes a lab', () => {
  const workflow = blocksOf('scripts', 'yaml')[0]!.match(/(?<=run: )kafka-lab .*/g)!;
  const lines = `set -e; mkdir labs; cp crash.* labs
    { ${workflow.join('\n')}\n${firstTest}${variations}${toLab}} >said; cat crash.golden`;
  const answer = runWith({ 'crash.sh': script!, 'crash.golden': golden }, lines);
  expect(answer).toEqual({ stdout: golden, stderr: '', exitCode: 0 });
});

test("the script prints the same in the user's own shell", () => {
  expect(runWith({ 'crash.sh': script! }, inOwnShell!)).toEqual({ stdout: golden, stderr: '', exitCode: 0 });
});

test('typed commands become a test', () => {
  expect(runWith({}, `set -e\n${exporting}`)).toMatchObject({ stderr: '', exitCode: 0 });
});

test('a set-up gives a script its cluster, variables and functions', () => {
  const shorten = 'kafka-topics --zookeeper "$ZOOKEEPER" --describe --topic "$1"\nssh kafka2 stop\n';
  const line = 'kafka-lab test shorten.sh --setup before.sh -- pay';
  expect(runWith({ 'before.sh': setUp!, 'shorten.sh': shorten }, line)).toMatchObject({ stderr: '', exitCode: 0 });
});

test('a loop that polls passes in a real bash', () => {
  const start = `${script!.split('\n')[1]}\nkafka-lab broker kill 1\n`;
  const answer = runWith({ 'poll.sh': `${start}${polling}` }, 'kafka-lab test poll.sh --shell');
  expect(answer, answer.stdout).toMatchObject({ stderr: '', exitCode: 0 });
});

test("a trainer's typed commands become a lab that passes lint", () => {
  const answer = runWith({}, `set -e\n${blocksOf('trainers', 'sh')[0]}`);
  expect(answer, answer.stdout).toMatchObject({ stdout: expect.stringContaining('ok lesson.md'), exitCode: 0 });
});

test.runIf(hasBats)('the bats file passes', () => {
  const answer = runWith({ 'failover.bats': blocksOf('scripts', 'bats')[0]! }, 'bats failover.bats');
  expect(answer).toEqual({ stdout: expect.stringMatching(/^1\.\.1\nok 1 /), stderr: '', exitCode: 0 });
});

/** The sentences of `kafka-lab` may improve, so only its exit codes count. Kafka's tools must print the same. */
const withoutOwnSentences = (runbook: string): string =>
  runbook.replace(/^(\$ (?:.*[;&] )?kafka-lab .*\n)(?:(?!\$ |> |```|\[exit code).*\n)*/gm, '$1');

/** The upgrade steps of the changelog that the console blocks of a guide need. */
const upgradeSteps: Readonly<Record<string, (blocks: string) => string>> = {
  'your-cluster': (blocks) => blocks.replace("-e Verdict -e 'partition below'", "'^In the simulation'"),
};

const runbooks = namesIn(join(projectFolder, 'test/released/programs'))
  .map((name) => name.replace('.md', ''))
  .filter((guide) => hasChanged(guide, 'console'));

test.each(runbooks)('the console blocks of %s give the same results as a runbook', (guide) => {
  const sandbox = newSandbox();
  const blocks = blocksOf(guide, 'console').join('');
  const path = join(sandbox.folder, 'old.md');
  const text = `\`\`\`console\n${upgradeSteps[guide]?.(blocks) ?? blocks}\`\`\`\n`;
  writeFileSync(path, text);
  const answer = sandbox.run('kafka-lab lab run old.md --yes --shell --update');
  expect(answer, answer.stdout).toMatchObject({ stderr: '', exitCode: 0 });
  expect(withoutOwnSentences(readFileSync(path, 'utf8'))).toBe(withoutOwnSentences(text));
});

const changedQuickstarts = blocksOf('follow-a-course', 'sh').filter(
  (lines) => !blocksIn('docs/guide/follow-a-course.md', 'sh').includes(lines),
);

test.each(changedQuickstarts)('the changed example %# of follow-a-course works', (lines) => {
  const answer = runWith({ 'course.sh': `set -e\n${lines}` }, 'KAFKA_LAB_HOME= kafka-lab shell course.sh');
  expect(answer, answer.stderr).toMatchObject({ stdout: expect.stringContaining('Created topic'), exitCode: 0 });
});

test("a user's stand-in for ssh comes before the one that refuses", () => {
  const start = 'eval "$(kafka-lab env --clock)"; kafka-lab init --seed 7 --quiet';
  const check = '[ "$(command -v ssh)" = "$PWD/stand-ins/ssh" ]';
  const calls = "stand-ins/ssh kafka2 sudo systemctl stop kafka && kafka-lab assert 'broker 2 stopped'";
  const answer = runWith({}, `${start}\n${standIn}${check} && ${calls}`);
  expect(answer).toMatchObject({ stderr: '', exitCode: 0 });
});

test.each(ifChanged('failure-under-load', 'bash'))(
  'the writer of %s loses nothing when its leader is killed',
  (guide) => {
    const { stdout, stderr } = runWith({}, blocksOf(guide, 'bash')[0]!);
    expect(stdout).toMatch(/acknowledged: \d{3,}, failed: [1-9]\d*\nlost: 0, doubled: 0\n$/);
    expect(stderr).toBe('');
  },
);

test.each(ifChanged('clients', 'js'))('the producer of %s finds the new leader', (guide) => {
  expect(runJavaScript(newSandbox(), pageOf(guide), 'failover.mjs', ['failover.mjs'])).toContain('pay:0:2\n');
});
