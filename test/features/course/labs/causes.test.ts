import { expect, test } from 'vitest';
import { differencesOf } from '../../../../src/features/course/labs/running/runBlocks';

const [outer, middle, inner] = ['a.Outer: failed\n', 'Caused by: a.Middle\n', 'Caused by: a.Inner: why\n'];

function differences(expectedOutput: string) {
  const block = { line: 1, entries: [{ command: 'kafka-topics --list', expectedOutput }] };
  return differencesOf({ block, outputs: [outer + middle + inner] } as never);
}

test('a lab may show all, some or none of the causes of an exception', () => {
  expect([outer + middle + inner, outer + inner, outer].flatMap(differences)).toEqual([]);
});

test('a cause that a lab shows must be right', () => {
  expect(differences(`${outer}Caused by: a.Inner: another reason\n`)).toHaveLength(1);
});
