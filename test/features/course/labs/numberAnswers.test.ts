import { expect, test } from 'vitest';
import { parseAnswer } from '../../../../src/features/course/labs/attempt/answers';
import type { Question } from '../../../../src/features/course/labs/format/lab';

const answered = (texts: string, answer: string) =>
  parseAnswer({ choices: texts.split(',').map((text) => ({ text, isRight: false })) } as unknown as Question, answer);

test.each([
  ['1,2,0', '2', '2'],
  ['1,2,0', '0', '0'],
  ['3,1,2', '3.', '2'],
  ['10,20,30', '2', '20'],
  ['broker 1001,broker 1002', '1002', 'broker 1002'],
  ['broker 2,broker 1', 'broker 1', 'broker 1'],
])('of %s, the answer %s selects %s', (texts, answer, expected) => {
  expect(answered(texts, answer)).toBe(expected);
});

test('a number that may mean two choices is asked back', () => {
  expect(() => answered('3,1,2', '3')).toThrow('Answer 1. for "3", or 3. for "2"');
  expect(() => answered('none,broker 1', '1')).toThrow('Answer 2. for "broker 1", or 1. for "none"');
});
