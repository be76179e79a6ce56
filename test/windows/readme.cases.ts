// Follows the README with the installed package.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { marked } from 'marked';
import { withSimulatedClock } from '../readmeStory.mjs';
import { type Computer, packageFolder } from './computer';
import { test } from './harness';
import type { Answer } from './program';
import { settings } from './settings';

/** It waits for the user. Other cases run it. */
const notRunHere = /^kafka-lab watch/;

const tokens = marked.lexer(readFileSync(join(settings.projectFolder, 'README.md'), 'utf8'));
const blocksIn = (language: string): string[] =>
  tokens.flatMap((token) => (token.type === 'code' && token.lang === language ? [token.text] : []));

/** The commands of the story, each with the output that the README shows. */
const story = blocksIn('console')
  .flatMap((block) => block.split(/^\$ /m).slice(1))
  .map((entry) => {
    const [line, ...output] = entry.trimEnd().split('\n');
    return { line: line!, output: output.join('\n') };
  });

/** The commands of kafka-lab after the story. The README does not show their output. */
const laterLines = tokens
  .flatMap((token): string[] => {
    if (token.type === 'table') return token.rows.map(([cell]) => /^`(.*?)`/.exec(cell.text)?.[1] ?? '');
    return token.type === 'code' && !token.lang ? token.text.split('\n') : [];
  })
  .filter((line) => line.startsWith('kafka-lab ') && !notRunHere.test(line));

test('the story works as written at the prompt of npm start', async (computer) => {
  const input = ['set -e', ...story.map(({ line }) => line), ''].join('\n');
  const { stdout, stderr, exitCode } = await computer.run('kafka-lab shell', { input });
  const output = story.flatMap((each) => each.output || []).join('\n');
  assert.deepEqual({ output: withoutEndSpaces(stdout + stderr), exitCode }, { output, exitCode: 0 });
});

test('the story works in cmd', (computer) => followReadme(computer, (line) => computer.cmd(line)));

test(
  'the story works in Windows PowerShell',
  (computer) => followReadme(computer, (line) => inPowerShell(computer, line)),
  {
    skipBecause: settings.isWine ? 'wine has no PowerShell' : undefined,
  },
);

test('the commands of the snapshot test print what the story shows', async (computer) => {
  const library = pathToFileURL(join(packageFolder, 'dist', 'api.mjs'));
  // Vitest needs programs for Windows from the registry, so these lines take its place.
  const runner = `const test = (_, action) => action();
    const expect = (value) => ({ toMatchSnapshot: () => console.log(value.stdout) });`;
  const source = blocksIn('js')[0]!.replace("'kafka-lab'", `"${library}"`);
  computer.write('failover.mjs', source.replace(/^import .* from 'vitest';$/m, runner));
  const afterFailover = story.find(({ output }) => output.includes('Leader: 2'))!;
  assert.equal(withoutEndSpaces(await computer.type('node failover.mjs')), afterFailover.output);
});

async function followReadme(computer: Computer, type: (line: string) => Promise<Answer>): Promise<void> {
  assert.ok(story.length > 0 && laterLines.length > 0);
  // The first line makes an empty folder in the words of the prompt. A case begins in one.
  for (const { line, output } of story.filter((each) => !each.line.startsWith('mkdir -p '))) {
    const { stdout, stderr, exitCode } = await type(withSimulatedClock(line));
    assert.deepEqual({ line, output: withoutEndSpaces(stdout + stderr), exitCode }, { line, output, exitCode: 0 });
  }
  computer.write('failover.sh', blocksIn('sh')[0]!);
  for (const line of laterLines) {
    const { stderr, exitCode } = await type(line);
    assert.deepEqual({ line, stderr, exitCode }, { line, stderr: '', exitCode: 0 });
  }
}

/** Runs a line with the execution policy that the README recommends. */
function inPowerShell(computer: Computer, line: string): Promise<Answer> {
  const args = ['-NoProfile', '-ExecutionPolicy', 'RemoteSigned', '-Command', `${line}; exit $LASTEXITCODE`];
  return computer.startProgram('powershell.exe', args).answer;
}

/** The README has no spaces at the end of a line. */
function withoutEndSpaces(text: string): string {
  return text.replaceAll(/[ \t\r]+$/gm, '').trimEnd();
}
