import * as fs from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { updatedLabBytes } from '../../../../../src/features/course/labs/commands/labText';
import { Sandbox } from '../../../../process/sandbox';
import { failed } from '../../../../uncheckedFailures';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
  fs.mkdirSync(sandbox.folder, { recursive: true });
});
afterEach(() => {
  sandbox.remove();
});

const at = (name: string): string => join(sandbox.folder, name);
const lab = (words: string) => sandbox.run(`kafka-lab lab ${words}`);
const labText = (id: string, output = 'new'): string =>
  `---\nid: ${id}\ntitle: Mine\nminutes: 1\nprofiles: [4.3-kraft]\n---\n\n## 1. Stop\n\n토픽\u00a0😀\n\n` +
  `\`\`\`console\n$ echo new\n${output}\n\`\`\`\n\n\`\`\`check\nbroker 3 stopped\n\`\`\`\n`;

describe('lab run --update', () => {
  const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');
  test.each<[string, (text: string) => Buffer]>([
    ['a byte order mark and CR LF', (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`)],
    ['CR', (text) => Buffer.from(text.replaceAll('\n', '\r'))],
    ['mixed line ends', (text) => Buffer.from(text.replace('Stop\n', 'Stop\r\n'))],
  ])('changes only the output in a file with %s', (_, encode) => {
    fs.writeFileSync(at('real.md'), encode(labText('mine', 'old')), { mode: 0o640 });
    fs.symlinkSync('real.md', at('mine.md'));
    const { mode } = fs.statSync(at('real.md'));
    expect(lab('run mine.md --yes --update').exitCode).toBe(0);
    expect(fs.readFileSync(at('real.md'))).toEqual(encode(labText('mine')));
    expect(fs.statSync(at('mine.md'))).toMatchObject({ mode });
    expect(fs.readdirSync(sandbox.folder).join()).not.toContain('backup');
  });

  test.each([
    ['LE', (text: string) => utf16(text)],
    ['BE', (text: string) => utf16(text).swap16()],
  ])('writes a file in UTF-16 %s as UTF-8 with a byte order mark', (_, encode) => {
    fs.writeFileSync(at('mine.md'), encode(labText('mine', 'old')));
    expect(lab('run mine.md --yes --update').exitCode).toBe(0);
    expect(fs.readFileSync(at('mine.md'), 'utf8')).toBe(`\ufeff${labText('mine')}`);
  });

  const ansi = Buffer.concat([Buffer.from(labText('mine', 'old')), Buffer.from('c5e4c7c8', 'hex')]);
  test.each([
    ['mine.md', ansi],
    ['mine.ko.md', ansi],
    ['mine.md', Buffer.from(labText('mine', 'old').replace(/[^\n -~]/g, ''), 'utf16le')],
  ])('refuses %s in another encoding, and writes nothing', (name, bytes) => {
    fs.writeFileSync(at('mine.md'), labText('mine', 'old'));
    fs.writeFileSync(at(name), bytes);
    const before = fs.readFileSync(at('mine.md'));
    const { exitCode, stderr } = lab('run mine.md --yes --update');
    expect([exitCode, stderr]).toEqual([1, expect.stringContaining(`${name} is not UTF-8`)]);
    expect([fs.readFileSync(at('mine.md')), fs.readFileSync(at(name))]).toEqual([before, bytes]);
  });

  test.each(['start', 'lint'])('a lab in CP949 is refused by lab %s too', (command) => {
    fs.writeFileSync(at('mine.md'), ansi);
    const { stdout, stderr } = failed(lab(`${command} mine.md --yes`));
    expect(stdout + stderr).toContain('mine.md is not UTF-8');
  });

  test('keeps what the author saves during the run', () => {
    fs.writeFileSync(at('mine.md'), 'edited');
    expect(() => updatedLabBytes(at('mine.md'), 'old', 'new')).toThrow('has changed');
    expect(fs.readFileSync(at('mine.md'), 'utf8')).toBe('edited');
  });

  test.each([
    ...['```console', '~~~', '``', '## 2. Next'].map((line) => [line, 'is inside a console block']),
    ...['$ls', ' $ ls', 'kafka-lab broker stop 1'].map((line) => [line, 'looks like a command']),
  ])('refuses to delete the line %j, also in a translation', (line, reason) => {
    for (const name of ['mine.md', 'mine.ko.md']) {
      fs.writeFileSync(at('mine.md'), labText('mine', 'old'));
      fs.writeFileSync(at(name), labText('mine', `old\n${line}`));
      expect(failed(lab('run mine.md --yes --update')).stderr).toContain(`${name}:15: this line ${reason}`);
      expect(fs.readFileSync(at('mine.md'), 'utf8')).toContain('old');
    }
  });

  test('refuses a block without an end', () => {
    fs.writeFileSync(at('mine.md'), '```console\n$ echo new\n\nMy text.\n');
    expect(failed(lab('run mine.md --yes --update')).stderr).toContain('mine.md:1: this console block is never closed');
  });

  test.each([
    '```console\n$ echo new\nold\n```\t\n\nMy text.\n',
    '[a]: /b\n\n[a]: /c\n\n```console\n$ echo new\nold\n```\n',
    '```console\n$ echo "## 1. new"\n## 1. old\n```\n',
    '```console\n$ kafka-lab init --quiet\n$ kafka-lab timeline --svg a >b; echo >>a; kafka-lab timeline --svg a >b\n' +
      '$ echo new\nold\n```\n',
  ])('changes only the output in %j', (text) => {
    fs.writeFileSync(at('mine.md'), text);
    expect(lab('run mine.md --yes --update')).toMatchObject({ stderr: '', exitCode: 0 });
    expect(fs.readFileSync(at('mine.md'), 'utf8')).toBe(text.replace('old', 'new'));
  });

  test.each([
    ['mine.zk.md', 'mine', 'old'],
    ['mine.ko.md', 'other', 'old'],
    ['mine.ja.md', 'mine', 'new'],
  ])('leaves %s with the id %s with the %s output', (name, id, output) => {
    fs.writeFileSync(at('mine.md'), labText('mine', 'old'));
    fs.writeFileSync(at(name), labText(id, 'old'));
    expect(lab('run mine.md --yes --update').exitCode).toBe(0);
    expect(fs.readFileSync(at(name), 'utf8')).toBe(labText(id, output));
  });
});

describe('a lab with a reserved id', () => {
  const startedId = (words: string): string => JSON.parse(lab(`start ${words} --format json`).stdout).data.lab;
  const labs = () => join(sandbox.home, 'labs');

  test.each(['a-topic', 'lab-1', 'current-drill'])('%s has its own attempt', (id) => {
    lab('start 1');
    const progress = fs.readFileSync(join(labs(), 'a-topic/progress.json'), 'utf8');
    fs.writeFileSync(at('mine.md'), labText(id));
    for (const words of ['mine.md', 'mine.md --again', `own-${id} --again`]) expect(startedId(words)).toBe(`own-${id}`);
    expect(sandbox.run('kafka-lab export mine.klab').exitCode).toBe(0);
    expect(sandbox.run('kafka-lab import mine.klab --force').stdout).toContain(`own-${id}`);
    expect(fs.readdirSync(labs()).sort()).toEqual(['a-topic', `own-${id}`]);
    expect(fs.readFileSync(join(labs(), 'a-topic/progress.json'), 'utf8')).toBe(progress);
  });

  test('continues the attempt that an earlier release stored under that id', () => {
    fs.writeFileSync(at('mine.md'), labText('a-topic'));
    lab('start mine.md');
    fs.renameSync(join(labs(), 'own-a-topic'), join(labs(), 'a-topic'));
    expect(startedId('mine.md')).toBe('a-topic');
    expect(startedId('mine.md --again')).toBe('own-a-topic');
  });
});

test("a user's drill with a built-in drill's id has its own results", () => {
  fs.mkdirSync(at('drills'));
  fs.copyFileSync(
    join(import.meta.dirname, '../../../../../fixtures/drills/01-slow-follower.md'),
    at('drills/mine.md'),
  );
  const drill = (words: string) => sandbox.run(`kafka-lab drill ${words}`, { XDG_DATA_HOME: at('data') });
  for (const words of ['start drills/mine.md --seed 1', 'finish --give-up']) expect(drill(words).exitCode).toBe(0);
  const listOf = (folder: string): string => drill(`list ${folder}--format json`).stdout;
  expect(listOf('')).not.toContain('"attempts": 1');
  expect(listOf('drills ')).toContain('"attempts": 1');
});
