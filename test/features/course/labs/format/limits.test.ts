import { mkdirSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { Sandbox } from '../../../../process/sandbox';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const write = (name: string, text: string) => writeFileSync(join(sandbox.folder, name), text);
const lab = (prose: string, front = '') =>
  `---\nid: mine\ntitle: Mine\nminutes: 1\nprofiles: [4.3-kraft]\n${front}\n---\n\n## 1. Read\n\n${prose}\n`;
const tooDeep = 'quotes, lists or other marks are nested more than 100 levels deep';

test.each([
  ['quotes', lab(`${'>'.repeat(20_000)} a`), 11],
  ['lists', lab(`${'- '.repeat(2000)}a`), 11],
  ['emphasis', lab(`${'**'.repeat(500)}a${'**'.repeat(500)}`), 11],
  ['front', lab('a', `setup: ${'['.repeat(20_000)}`), 6],
])('deeply nested %s: lint, run and start name the line and the limit', (name, text, line) => {
  write(`${name}.md`, text);
  for (const command of ['lint', 'run', 'start']) {
    const { stdout, stderr, exitCode } = sandbox.run(`kafka-lab lab ${command} ${name}.md --yes`);
    expect([exitCode, stdout + stderr]).toEqual([1, expect.stringContaining(`${name}.md:${line}: ${tooDeep}`)]);
  }
});

test('lab run names the limit for a file that is no lab', () => {
  write('notes.md', '>'.repeat(20_000));
  expect(sandbox.run('kafka-lab lab run notes.md')).toMatchObject({ exitCode: 1, stderr: `kafka-lab: ${tooDeep}\n` });
});

test('bad files do not break lint for a lab beside them', () => {
  write('good.md', lab(`${'>'.repeat(90)} a`));
  write('deep.md', lab('>'.repeat(20_000)));
  write('large.md', '');
  truncateSync(join(sandbox.folder, 'large.md'), 17 * 2 ** 20);
  mkdirSync(join(sandbox.folder, 'folder.md'));
  const { stdout, exitCode } = sandbox.run('kafka-lab lab lint deep.md large.md folder.md good.md --yes');
  expect(exitCode).toBe(1);
  expect(stdout.trimEnd().split('\n')).toEqual([
    `deep.md:11: ${tooDeep}`,
    'large.md:1: large.md is larger than the limit of 300 kB',
    expect.stringContaining('folder.md cannot be read'),
    'ok good.md',
  ]);
  expect(sandbox.run('kafka-lab lab start good.md --yes')).toMatchObject({ stderr: '', exitCode: 0 });
});

test('lint explains no diff for a mistyped check', () => {
  write('typo.md', lab('```check\n1 record lost\n```'));
  expect(sandbox.run('kafka-lab lab lint typo.md --yes').stderr).toBe('1 of 1 files have problems\n');
});

test('an exam and an exercise name their limits', () => {
  write('large.yaml', `id: x\ntitle: x\nseed: 1\ntasks:\n${'  - lab: 1\n'.repeat(30_000)}`);
  expect(sandbox.run('kafka-lab exam start large.yaml').stderr).toContain('is larger than the limit of 300 kB');
  write('deep.yaml', `goal: ${'['.repeat(20_000)}`);
  expect(sandbox.run('kafka-lab practice deep.yaml').stderr).toContain(tooDeep);
});

test.each([
  ['one key in each line', (keys: string[]) => keys.join('\n')],
  ['braces', (keys: string[]) => `{${keys.join(', ')}}`],
])('a map with %s may have 1,000 keys', (_, mapOf) => {
  const messageFor = (count: number) => {
    write('wide.yaml', mapOf(Array.from({ length: count }, (_, index) => `k${index}: 1`)));
    return sandbox.run('kafka-lab exam start wide.yaml').stderr;
  };
  expect(messageFor(1000)).toContain('there is no field k0');
  expect(messageFor(1001)).toMatch(/a map has more than 1,?000 keys/);
});

test('lab report names the limit for a hand-in', () => {
  write('kim.json', '{ "kind": "lab-hand-in"');
  truncateSync(join(sandbox.folder, 'kim.json'), 17 * 2 ** 20);
  expect(sandbox.run('kafka-lab lab report kim.json').stderr).toContain('kim.json is larger than the limit of 16 MB');
  write('kim.json', `{ "kind": "lab-hand-in", "data": [${'{},'.repeat(300_000)}{}] }`);
  expect(sandbox.run('kafka-lab lab report kim.json').stderr).toMatch(/more than 300,?000 lists and objects/);
});
