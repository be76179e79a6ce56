import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { needsMoreInput } from '../../../src/host/shell/needsMoreInput';
import { spawnSync } from '../../childProcess.mjs';
import { hasBash52, hasGnuShell } from '../../machine';
import { newFolder, TestSession } from './testSession';

// Each paragraph of a file in `scripts` runs in bash and in the portable shell, and both must print the same bytes.

const scriptsOf = (name: string): string[] =>
  readFileSync(join(import.meta.dirname, 'scripts', `${name}.txt`), 'utf8')
    .trim()
    .split('\n\n');

/** Bytes that are no UTF-8 must stay visible in a comparison. */
function readable(bytes: Buffer, folder: string): string {
  const text = bytes.toString();
  return text.includes('\ufffd') ? bytes.toString('hex') : text.replaceAll(folder, 'FOLDER');
}

function inBash(script: string): { output: string; exitCode: number | null } {
  const cwd = newFolder();
  const env = { PATH: process.env.PATH, HOME: cwd, TZ: 'UTC', LC_ALL: 'C.UTF-8' };
  const { stdout, status } = spawnSync('bash', ['--norc', '-c', `exec 2>&1; ${script}`], { cwd, env });
  return { output: readable(stdout, cwd).replace(/\bbash: line \d+:/g, 'bash:'), exitCode: status };
}

describe.runIf(hasGnuShell).each(['language', 'programs', ...(hasBash52 ? ['operators'] : [])])('%s', (name) => {
  test.each(scriptsOf(name))('%s', async (script) => {
    const folder = newFolder();
    const shell = new TestSession({ folder, isInteractive: false });
    const { exitCode } = await shell.run(script);
    const output = readable(shell.bytes, folder).replace(/\bbash: line \d+:/g, 'bash:');
    expect({ output, exitCode }).toEqual(inBash(script));
    expect(needsMoreInput(script)).toBe(false);
  });
});

test.each([
  'for i in 1 2; do',
  'for i in 1 2',
  'while true; do if a; then b; fi',
  'if a; then echo fi',
  'case a in a) b;;',
  'f() {',
  'f()',
  'function f { a',
  '(a; b',
  'echo $(a',
  'echo `a',
  'echo "a',
  "echo 'a",
  'a=(1',
  'a |',
  'a &&\n',
  'a \\',
  'cat <<END\nx',
])('needs more input after %j', (text) => {
  expect(needsMoreInput(text)).toBe(true);
});

test.each(['', 'echo if for {', 'fi', 'echo )', '# if (', 'a &', 'a=()', 'echo "(" \\('])('%j is complete', (text) => {
  expect(needsMoreInput(text)).toBe(false);
});
