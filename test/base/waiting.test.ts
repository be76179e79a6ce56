import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { atOnce, awaited, optionalWait, runWaiting } from '../../src/base/waiting';
import { pathsBelow } from '../projectFiles';

test('a failed promise throws inside the work', async () => {
  function* work() {
    try {
      return yield* awaited(Promise.reject(new Error('refused')));
    } catch (error) {
      return error.message;
    }
  }
  expect(await runWaiting(work())).toBe('refused');
});

test('atOnce skips only the waits for other jobs', async () => {
  expect(await runWaiting(optionalWait(async () => 1))).toBe(1);
  expect(atOnce(optionalWait(async () => 1))).toBeUndefined();
  expect(() => atOnce(awaited(Promise.resolve()))).toThrow('runWaiting');
});

/** The statements that only call a function that waits. It misses a name that a plain function has too. */
function droppedCalls(source: string): string[] {
  const namesOf = (pattern: RegExp) => new Set(Array.from(source.matchAll(pattern), ([, name]) => name));
  const waiting = namesOf(/(\w+)(?:<[^(\n]*>)?\([^()]*\): Waiting</g);
  const plain = namesOf(/(\w+)\??(?:<[^(\n]*>)?\((?:[^()]|\([^()]*\))*\): (?!Waiting<)/g);
  const statements = source.matchAll(
    /(?<=[;{}]\n) +(?:if \(.*\) |else )?(?:await )?(?:[\w?!]+\.)*(\w+)\([^:\n]*\);$/gm,
  );
  return [...statements].filter(([, name]) => waiting.has(name) && !plain.has(name)).map(([line]) => line.trim());
}

// The compiler accepts such a call, and it does nothing.
test('no call of a function that waits lacks its yield*', () => {
  const folder = join(import.meta.dirname, '../../src');
  const paths = pathsBelow(folder).filter((path) => path.endsWith('.ts'));
  const source = paths.map((path) => readFileSync(join(folder, path), 'utf8')).join('');
  expect(droppedCalls(`${source};\n  waitForJoin(session, ids);`)).toEqual(['waitForJoin(session, ids);']);
});
