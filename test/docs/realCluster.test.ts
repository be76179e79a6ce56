import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { originalsIn } from '../../src/features/course/labs/catalog/labCatalog';
import { labNumber, readTracks } from '../../src/features/course/labs/catalog/tracks';
import { spawnSync } from '../childProcess.mjs';
import { hasShellcheck } from '../machine';
import { projectFolder } from '../process/sandbox';
import { tokensOf } from './pageExamples';
import { blocksOf, namedBlocks, page, referencePage } from './realClusterPage';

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

test('the Korean pages have the same commands', () => {
  for (const path of [page, referencePage]) expect(blocksOf(inKorean(path))).toEqual(blocksOf(path));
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
