import { expect, test } from 'vitest';
import { stretchesInOrder } from '../../../src/storage/sessions/stretches';

test('stretches that were stored together keep their order', () => {
  const stored = [{ words: ['tool'] }, { of: 0, input: 'a' }, { of: 0, after: 1, input: 'b' }, { of: 0, input: 'c' }];
  expect(stretchesInOrder(stored).map(({ input }) => input)).toEqual([undefined, 'a', 'b', 'c']);
});
