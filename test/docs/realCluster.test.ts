import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { originalsIn } from '../../src/features/course/labs/catalog/labCatalog';
import { labNumber, readTracks } from '../../src/features/course/labs/catalog/tracks';
import { projectFolder } from '../process/sandbox';
import { tokensOf } from './pageExamples';
import { blocksOf, page } from './realClusterPage';

const koreanPage = page.replace('.md', '.ko.md');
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
  expect(blocksOf(koreanPage)).toEqual(blocksOf(page));
  expect(commandsInTable(koreanPage)).toEqual(commandsInTable(page));
});

test('the commands fit into a terminal of 80 columns, and need no kafka-lab', () => {
  const lines = blocksOf(page).flatMap((block) => block.split('\n'));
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
