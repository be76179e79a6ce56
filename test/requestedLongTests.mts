import { resolve } from 'node:path';
import { filesAt } from '../scripts/build/fingerprint.mjs';

/**
 * The long test files that Vitest's arguments ask for. `learner.long` asks for that file, and `--project long` for all.
 * The path of a folder asks for none.
 */
export function requestedLongTests(words: readonly string[]): string[] {
  const project = resolve(import.meta.dirname, '..');
  const asksForAll = /--project[ =]long\b/.test(words.join(' '));
  const named = words.filter((word) => word.includes('.long')).map((word) => word.replace(/^\.\/|:\d+$/g, ''));
  if (!asksForAll && named.length === 0) return [];
  return filesAt(project, 'test')
    .filter((path) => path.endsWith('.long.test.ts'))
    .filter((path) => asksForAll || named.some((word) => resolve(project, path).includes(word)));
}
