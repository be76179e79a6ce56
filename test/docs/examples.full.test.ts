import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { hasScript } from '../machine';
import { projectFolder, Sandbox } from '../process/sandbox';
import { namesIn } from '../projectFiles';
import { coreGuides, testConsoleBlocks } from './consoleBlocks';
import { runJavaScript, tokensOf, vitestArgv } from './pageExamples';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const guide = namesIn(join(projectFolder, 'docs/guide'))
  .filter((name) => name.endsWith('.md'))
  .map((name) => `docs/guide/${name}`);

/** The first example of these pages is no console block. Each entry names the file that runs it. */
const otherLanguages = {
  'docs/guide/install.md': 'sh', // readme.full.test.ts
  'docs/guide/follow-a-course.md': 'sh', // test/process/kafkaHome.full.test.ts
  'docs/guide/learn.md': 'sh', // test/features/course/learn/wholeCourse.full.test.ts
  'docs/guide/trainers.md': 'sh', // test/features/waysIn/scripts/recordLab.test.ts, and wholeCourse
  'docs/guide/trainers.ko.md': 'sh', // test/cli/koreanTerminal.full.test.ts
  'docs/guide/real-cluster.md': 'sh', // realCluster.full.test.ts
  'docs/guide/real-cluster.ko.md': 'sh', // the same commands
  'docs/guide/testing.md': 'bash', // this file
  'docs/guide/testing.ko.md': 'bash', // the same code
  'docs/guide/scripts.md': 'sh', // shellTests.full.test.ts
  'docs/guide/scripts.ko.md': 'sh', // the same code
  'docs/guide/clients.md': 'js', // this file
};

test.each(guide.filter((page) => !page.includes('/faq.')))('%s begins with an example', (page) => {
  const first = tokensOf(page).find(({ type, depth }) => type === 'code' || depth === 2);
  expect(first.lang).toBe(otherLanguages[page] ?? 'console');
});

testConsoleBlocks(
  sandbox,
  guide.filter(
    (page) =>
      !coreGuides.includes(page) && !page.endsWith('.ko.md') && tokensOf(page).some(({ lang }) => lang === 'console'),
  ),
);

testConsoleBlocks(sandbox, ['docs/reference/views.md']);

// A console block runs without a terminal, so it cannot show a hint, a change report or a view that fits a window.
test.runIf(hasScript).each(['docs/reference/hints.md', 'docs/reference/views.md'])(
  'the text blocks of %s show the real output on a terminal (vitest --update writes it)',
  async (page) => {
    const terminal = new Sandbox();
    onTestFinished(() => terminal.remove());
    const path = join(projectFolder, page);
    const parts = readFileSync(path, 'utf8').split(/(?<=^```text\n)(\$ .*?)(?=^```$)/ms);
    expect(parts.length).toBeGreaterThan(1);
    for (let index = 1; index < parts.length; index += 2) {
      const commands = parts[index].match(/(?<=^\$ ).*/gm);
      parts[index] = '';
      for (const command of commands) {
        const output = await terminal.onTerminal(`stty cols 80 rows 24; ${command}`, [], { NO_COLOR: '1' });
        parts[index] += `$ ${command}\n${stripVTControlCharacters(output)}`;
      }
    }
    await expect(parts.join('')).toMatchFileSnapshot(path);
  },
);

test('each example of docs/guide/losing-records.md works alone', () => {
  for (const { text } of tokensOf('docs/guide/losing-records.md').filter(({ lang }) => lang === 'console')) {
    expect(text).toMatch(/^\$ kafka-lab init --force/);
    expect(text).not.toMatch(/\$\w|\(\) \{/);
  }
});

test('the docker lines of docs/guide/follow-a-course.md reach the simulated container', () => {
  const { text } = tokensOf('docs/guide/follow-a-course.md').findLast(({ lang }) => lang === 'sh');
  // An exported function hides this computer's docker, in case the simulated one is missing.
  const answer = sandbox.shell(`docker() { return 1; }; export -f docker\n${text}`);
  expect(answer).toMatchObject({ stderr: '', exitCode: 0 });
  expect(answer.stdout).toMatch(/Created topic orders\..*apache\/kafka:4\.3\.1/s);
});

const blocksIn = (wanted: string) =>
  tokensOf('docs/guide/testing.md')
    .filter(({ lang }) => lang === wanted)
    .map(({ text }) => text)
    .join('\n');

test('the first test of docs/guide/testing.md catches a script that waits only until the broker answers', () => {
  const wait = 'until kafka-topics.sh --bootstrap-server localhost:$((9091 + id)) --list; do sleep 5; done';
  const files = { 'rolling-restart.sh': blocksIn('bash').replace(/while true.*?done/s, wait) };
  const argv = [...vitestArgv, '-t', 'three replicas'];
  expect(() => runJavaScript(sandbox, 'docs/guide/testing.md', 'hasty.test.mjs', argv, files)).toThrow(
    expect.objectContaining({ stdout: expect.stringContaining("expected [ 'stop 1' ] to deeply equal") }),
  );
});

test('the tests of docs/guide/testing.md pass', () => {
  const files = { 'rolling-restart.sh': blocksIn('bash'), 'restart.test.mjs': blocksIn('js') };
  const report = JSON.parse(runJavaScript(sandbox, 'docs/guide/testing.md', 'restart.test.mjs', vitestArgv, files));
  expect(report).toMatchObject({ numPassedTests: 5, snapshot: { added: 1 } });
});

test('the producer of docs/guide/clients.md finds the new leader', () => {
  expect(runJavaScript(sandbox, 'docs/guide/clients.md', 'failover.mjs', ['failover.mjs'])).toContain('pay:0:2\n');
});
