import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { maskOutput } from '../../src/features/course/labs/masks/masks';
import { RandomIds } from '../../src/features/course/labs/masks/randomIds';
import { chanceAnswers } from './chance';
import { isSkipped } from './compare';
import { knownDifferences } from './knownDifferences';
import { commandsOf, readTranscript, recordings } from './transcript';

const paths = new Map(recordings().map(({ profile, name, path }) => [`${profile}/${name}`, path]));

/** The lines as the masks of chance.ts get them. */
function maskedLines({ text, out, err, exitCode }) {
  const randomness = { command: text, exitCode, ids: new RandomIds(), randomlyPlacedTopics: new Set() };
  return [out, err].flatMap((lines) => maskOutput(lines, randomness));
}

test('each mask of chance.ts hides something in each recording that it names', () => {
  const unused = [...chanceAnswers, ...knownDifferences].flatMap(({ in: names, command, pattern }) => {
    const hasRandomPart = (step) =>
      command.test(step.text) && (!pattern || maskedLines(step).some((line) => line.search(pattern) >= 0));
    const isUsed = (name) => paths.has(name) && commandsOf(readTranscript(paths.get(name))).some(hasRandomPart);
    return names.filter((name) => !isUsed(name)).map((name) => `${name}: ${pattern ?? command}`);
  });
  expect(unused).toEqual([]);
});

test('the manual lists each known difference', () => {
  const page = readFileSync(new URL('../../docs/reference/differences.md', import.meta.url), 'utf8');
  for (const { what } of knownDifferences) expect(page).toContain(`| ${what} |`);
});

test.each([
  ['kafka-consumer-groups.sh --list --state sleepy', false],
  ['kafka-topics.sh --create --topic sleep --partitions 1', false],
  ['sleep 5; kafka-topics.sh --list', true],
  ['kill $(cat a.pid); sleep 0.5', true],
])('%s is skipped: %s', (text, is) => {
  expect(isSkipped({ text, err: [], exitCode: 0 })).toBe(is);
});
