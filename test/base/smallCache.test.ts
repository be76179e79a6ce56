import { expect, test } from 'vitest';
import { SmallCache } from '../../src/base/smallCache';

test('a full cache starts again, and keeps the entry that it has just got', () => {
  const cache = new SmallCache(2).set('a', 1).set('b', 2);
  expect([...cache.keys()]).toEqual(['a', 'b']);
  expect([...cache.set('c', 3)]).toEqual([['c', 3]]);
});
