import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { originalsIn } from '../../src/features/course/labs/catalog/labCatalog';
import { labNumber, readTracks } from '../../src/features/course/labs/catalog/tracks';
import { spawnSync } from '../childProcess.mjs';
import { hasGnuShell, hasShellcheck, hasZsh } from '../machine';
import { projectFolder, Sandbox } from '../process/sandbox';
import { tokensOf } from './pageExamples';
import { blocksOf, namedBlocks, page } from './realClusterPage';

const inKorean = (path) => path.replace('.md', '.ko.md');
const labsFolder = join(projectFolder, 'fixtures/labs');

/** The commands in the first column of the page's last table. */
function commandsInTable(path) {
  const { rows } = tokensOf(path).findLast(({ type }) => type === 'table');
  return rows.flatMap(([{ tokens }]) => tokens.flatMap(({ type, text }) => (type === 'codespan' ? text : [])));
}

/** The first two words of each `kafka-lab` command that a learner can see, also in a hint or a solution. */
function commandsInLab(text) {
  const shown = text.replace(/^---\n.*?\n---\n/s, '').replaceAll(/^```(?:setup|when)\b.*?^```$/gms, '');
  return Array.from(
    shown.matchAll(/(?<=`|\$ |\$\(|[;|&] )kafka-lab ([a-z][\w-]*(?: [a-z][\w-]*)?)/g),
    ([, words]) => words,
  );
}

const missingIn = (path, commands) =>
  commands.filter((command) => !commandsInTable(path).some((row) => `${command} `.startsWith(`${row} `)));

test('the Korean page has the same commands', () => {
  expect(blocksOf(inKorean(page))).toEqual(blocksOf(page));
  expect(commandsInTable(inKorean(page))).toEqual(commandsInTable(page));
});

test.runIf(hasShellcheck)('shellcheck finds nothing in the functions, or in all blocks together', () => {
  // SC2009 recommends pgrep, which does not show the user of a process.
  const check = (input) =>
    spawnSync('shellcheck', ['--shell=bash', '--exclude=SC2009', '-'], { input, encoding: 'utf8' });
  const { functions, useSystemd, useSignal, ...common } = namedBlocks();
  expect(check(functions.replace('"$SERVERS"', '$SERVERS')).stdout).toContain('SC2086');
  expect(check(functions)).toMatchObject({ stdout: '', status: 0 });
  // The reader defines stop_broker and start_broker in only one of the two ways.
  for (const way of [useSystemd, useSignal])
    expect(check([functions, way, ...Object.values(common)].join('\n'))).toMatchObject({ stdout: '', status: 0 });
});

test('each block is still complete with the indent that a terminal shows', () => {
  const problemsOf = (block) =>
    spawnSync('bash', ['-n'], { input: block.replaceAll(/^/gm, '    '), encoding: 'utf8' }).stderr;
  expect(problemsOf('if true; then\ncat <<END\ntext\nEND\nfi')).not.toBe('');
  expect(Object.values(namedBlocks()).map(problemsOf).join('')).toBe('');
});

test("no block has a comment of the shell, which zsh's prompt would run as a command", () => {
  const withoutQuotes = Object.values(namedBlocks()).map((block) => block.replaceAll(/'[^']*'|"[^"]*"/g, ''));
  expect(withoutQuotes.filter((block) => block.includes('#'))).toEqual([]);
});

describe.runIf(hasGnuShell).each(['bash', ...(hasZsh ? ['zsh'] : [])])('in %s', (shell) => {
  function inFolder(files, ...lines) {
    const sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(join(sandbox.folder, path, '..'), { recursive: true });
      writeFileSync(join(sandbox.folder, path), text);
    }
    const input = [namedBlocks().functions, ...lines].join('\n');
    return spawnSync(shell, ['-f', '-c', input], { cwd: sandbox.folder, encoding: 'utf8' }).stdout;
  }

  test('a tool gets CLIENT_FILE as one option', () => {
    const tool = `kafka-topics.sh() { printf '<%s>' "$@"; }`;
    expect(inFolder({}, tool, "SERVERS=s CLIENT_FILE='a b'", 'kafka topics --list')).toBe(
      '<--bootstrap-server><s><--command-config=a b><--list>',
    );
  });

  test.each([
    ['log.dirs=new\nlog.dirs = a, b\r\n', 'yes\n'],
    ['log.dirs=a\nlog.dirs=new', 'NO: new has no data of broker 1. Check f.\n'],
    ['log.dirs=a,other', 'NO: other has no data of broker 1. Check f.\n'],
    ['log.dirs=formatted', 'NO: formatted has no data of broker 1. Check f.\n'],
    ['', 'NO: log.dirs has no data of broker 1. Check f.\n'],
  ])('has_data answers for the file %j', (f, answer) => {
    const files = { f, 'formatted/meta.properties': 'node.id=1\n' };
    for (const [dir, line] of Object.entries({ a: 'node.id=1', b: 'broker.id=1', other: 'node.id=11' }))
      Object.assign(files, {
        [`${dir}/meta.properties`]: `${line}\n`,
        [`${dir}/recovery-point-offset-checkpoint`]: '',
      });
    expect(inFolder(files, 'FILE=f ID=1', namedBlocks().hasData, 'has_data && echo yes')).toBe(answer);
  });

  test.each([
    ['Mon Jan  1 00:00:00 2001', ''],
    ['Fri Jan  1 00:00:00 2100', 'unchanged\n'],
    ['no time', ''],
  ])('the check of the file answers for a process that began at %s', (time, answer) => {
    expect(inFolder({ f: '' }, `FILE=f; ps() { echo '${time}'; }`, namedBlocks().checkFile)).toBe(answer);
  });

  test("the log's filter shows the reasons of a failed start, without stack frames and older lines", () => {
    const reasons = ['[2026-01-02 00:00:01,000] ERROR Exiting', 'a.ConfigException: Invalid value', 'Caused by: b'];
    const log = ['[2026-01-01 00:00:00,000] ERROR old', 'its reason', ...reasons.toSpliced(2, 0, '\tat a.b(c)')];
    const lines = ["LOG=log SINCE='[2026-01-02 00:00:00'", namedBlocks().readLog];
    expect(inFolder({ log: log.join('\n') }, ...lines)).toBe(`${reasons.join('\n')}\n`);
  });
});

test('the commands fit into a terminal of 80 columns, and need no kafka-lab', () => {
  const lines = Object.values(namedBlocks()).flatMap((block) => block.split('\n'));
  expect(lines.filter((line) => line.length > 76 || line.includes('kafka-lab'))).toEqual([]);
});

test('the table has every kafka-lab command of the core labs', () => {
  expect(missingIn(page, commandsInLab('`kafka-lab broker pause 2` and `kafka-lab status`'))).toEqual(['broker pause']);
  const { core } = readTracks(labsFolder);
  const commands = originalsIn(labsFolder)
    .filter((path) => core.includes(labNumber(path)))
    .flatMap((path) => commandsInLab(readFileSync(path, 'utf8')));
  expect(commands).toContain('clock advance');
  expect(missingIn(page, [...new Set(commands)])).toEqual([]);
});
