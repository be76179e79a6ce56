import { expect, test } from 'vitest';
import { commandOf } from '../../../../src/features/views/picture/actions';

test('a button writes only to a topic whose name is one plain word', () => {
  const write = (topic: unknown) => commandOf({ name: 'acks=all', id: 3, topic }, undefined);
  expect(write('new.orders-2')).toBe('kafka-lab produce new.orders-2 m3 --acks all');
  for (const topic of [undefined, '', '--help', 'a b', 'a;b', ['a']]) expect(write(topic)).toBeUndefined();
});
