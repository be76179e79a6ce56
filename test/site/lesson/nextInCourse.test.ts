import { expect, test } from 'vitest';
import { nextInCourse } from '../../../src/site/lesson/nextInCourse';

/** The labs a and c are the core path. */
function next(doneIds: string, after?: string): [string | undefined, boolean] {
  const labs = [...'abcd'].map((id) => ({
    id,
    isCore: 'ac'.includes(id),
    state: doneIds.includes(id) ? ('done' as const) : ('begun' as const),
  }));
  const { lab, endsCorePath } = nextInCourse(labs, after);
  return [lab?.id, endsCorePath];
}

test('the next lab is on the core path, also if the learner has left out an earlier one', () => {
  expect(next('')).toEqual(['a', false]);
  expect(next('a', 'a')).toEqual(['c', false]);
  expect(next('c', 'c')).toEqual(['a', false]);
});

test('the end of the core path is named, but not after each later lab', () => {
  expect(next('ac', 'c')).toEqual(['d', true]);
  expect(next('ac')).toEqual(['b', true]);
  expect(next('acd', 'd')).toEqual(['b', false]);
  expect(next('abcd', 'b')).toEqual([undefined, false]);
});
