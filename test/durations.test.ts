import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { shardsOf, storeDurations, unitsOf } from './durations.mts';

test('shards get about the same work, whatever the order of the files', () => {
  const units = { a: 60, b: 30, c: 20, d: 5, e: 5 };
  for (const paths of [[...'abcde'], [...'edcba']])
    expect(shardsOf(paths, 2, (path) => units[path])).toEqual([['a'], ['b', 'c', 'd', 'e']]);
});

test.each([1, 3, 9])('each file is in exactly one of %i shards, also without a stored duration', (count) => {
  const slow = 'test/features/course/labs/labs.full.test.ts';
  const paths = [slow, ...[1, 2, 3, 4, 5].map((number) => `test/new${number}.test.ts`)];
  expect(unitsOf(slow)).toBeGreaterThan(unitsOf(paths[1]!));
  expect(shardsOf(paths, count).flat().sort()).toEqual(paths);
});

test('a second run adds its durations, and quick or deleted files are not stored', () => {
  const file = join(mkdtempSync(join(tmpdir(), 'durations-')), 'durations.json');
  storeDurations(file, { 'test/words.test.ts': 9.6, 'test/soon.test.ts': 30, 'test/deleted.test.ts': 50 });
  storeDurations(file, { 'test/tidy.test.ts': 4, 'test/soon.test.ts': 0.1 });
  expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual({ 'test/tidy.test.ts': 4, 'test/words.test.ts': 10 });
});
