import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { spawn } from '../../../childProcess.mjs';
import { projectFolder } from '../../../process/sandbox';
import { assertCases } from './assertCases';
import { createPay, Project } from './project';

/** The built-in shell has no such program. */
const needsBash = 'uname -s > /dev/null; cksum < /dev/null > /dev/null';

test.each(['cksum < /dev/null', 'true 3<> file', 'kafka-lab env > /dev/null', './tool.pl'])(
  'a script with %s starts again in bash',
  async (line) => {
    const script = `${createPay}\necho error > /dev/stderr\n${line} &> /dev/null\nsleep 600\ndate +%M\n`;
    const project = new Project({ 'a.sh': script, 'tool.pl': '#!/usr/bin/perl\n' });
    expect(await project.outputOf('a.sh')).toBe('Created topic pay.\nerror\n10\n');
    expect(await project.test('a.sh')).toMatchObject([{ passed: true, shell: 'bash' }]);
  },
);

test.each(assertCases)('in bash: %s', async (line, fails) => {
  const [result] = await new Project({ 'a.sh': `${needsBash}\n${line}\necho end\n` }).test('a.sh');
  expect(result).toMatchObject({ shell: 'bash', reason: fails ? expect.stringContaining('an assert fails') : null });
});

test("in bash, the script's own trap for errors still runs", async () => {
  const project = new Project({ 'a.sh': `${needsBash}\ntrap 'echo failed with $?' ERR\n(exit 3)\ntrue\n` });
  expect(await project.outputOf('a.sh')).toBe('failed with 3\n');
});

test('in bash, a script changes only its copies, and gets the options of the test', async () => {
  const script = `${needsBash}; set -e; . ../lib.sh; pwd; cat own.txt ../*/*.csv
    echo changed >> own.txt; echo new > ../new.txt; save
    kafka-lab init --quiet --profile 2.8-zk; kafka-lab assert 'zookeeper running'`;
  const files = { 'lib.sh': 'save() { echo more >> ../data/a.txt; }', 'data/a.txt': 'a\n', 'other/b.csv': 'b\n' };
  const project = new Project({ 'labs/a.sh': script, 'labs/own.txt': 'own\n', ...files });
  expect(await project.outputOf('labs/a.sh')).toBe('/test/up5/up4/up3/up2/up1/here\nown\nb\n');
  expect([project.read('labs/own.txt'), project.read('data/a.txt')]).toEqual(['own\n', 'a\n']);
  expect(project.files().filter((name) => /new|kafka-lab/.test(name))).toEqual([]);
  expect(await project.test('labs --profile 4.3-kraft')).toMatchObject([{ passed: false }]);
});

test.each(['rm ../*/*.csv', 'cd ..; for file in */*.csv; do echo changed > "$file"; done', 'rm -rf ../../*/oth*/*'])(
  'in bash, a script changes only its copies of files that it does not name: %s',
  async (line) => {
    const project = new Project({ 'p/labs/a.sh': `${needsBash}; set -e; ${line}`, 'p/other/b.csv': 'b\n' });
    expect(await project.test('p/labs/a.sh')).toMatchObject([{ passed: true, shell: 'bash' }]);
    expect(project.read('p/other/b.csv')).toBe('b\n');
  },
);

test.each(['cd ..; cd ..; rm */*.csv', 'cd "$(dirname "$0")/.." && rm ../*/*.csv'])(
  'in bash, a script that goes up in steps changes only its copies: %s',
  async (line) => {
    const project = new Project({ 'p/labs/a.sh': `${needsBash}; set -e; ${line}`, 'other/b.csv': 'b\n' });
    expect(await project.test('p/labs/a.sh')).toMatchObject([{ passed: true, shell: 'bash' }]);
    expect(project.read('other/b.csv')).toBe('b\n');
  },
);

test('in bash, a script that never ends fails, and a job that it leaves behind does not', async () => {
  const project = new Project({
    'a.sh': `${needsBash}; tail -f /dev/null`,
    'b.sh': `${needsBash}; tail -f /dev/null &`,
  });
  expect(await project.test('a.sh --timeout 2')).toMatchObject([{ reason: expect.stringContaining('does not end') }]);
  expect(await project.test('b.sh')).toMatchObject([{ passed: true }]);
});

test.each(['', needsBash])('Ctrl-C leaves no folder and no golden file: %s', async (line) => {
  const project = new Project({ 'a.sh': `${line}\ntouch started\nwhile true; do sleep 1; done` });
  const temporary = join(project.folder, '..', 'tmp');
  mkdirSync(temporary);
  const launcher = join(projectFolder, 'bin', 'kafka-lab.cjs');
  const env = { PATH: process.env.PATH, TMPDIR: temporary, XDG_DATA_HOME: join(project.folder, '..', 'data') };
  const child = spawn(process.execPath, [launcher, 'test', 'a.sh', '--update'], { cwd: project.folder, env });
  const started = (name: string) => existsSync(join(temporary, name, 'files/test/up5/up4/up3/up2/up1/here/started'));
  await expect.poll(() => readdirSync(temporary).some(started), { timeout: 25_000 }).toBe(true);
  child.kill('SIGINT');
  expect(await once(child, 'exit')).toEqual([null, 'SIGINT']);
  expect([readdirSync(temporary), project.files()]).toEqual([[], ['a.sh']]);
});
