import { expect, test } from 'vitest';
import { thisRelease } from '../../../src/base/oldEffects';
import { wordsWithEffectOf } from '../../../src/features/common/command/replays/olderEffects';
import { flag, long } from '../../../src/kafka/parsing/joptOption';
import { parseJopt } from '../../../src/kafka/parsing/joptSimple';

const options = [long('timeout', '', '', { required: false, defaultValue: 10 }), flag('quiet', '')];

test.each([
  ['--timeout 5 --quiet', 5],
  ['--timeout -1 --quiet', -1],
  ['--timeout --quiet', 10],
  ['--timeout soon --quiet', 10],
])('an optional number takes only a number: %s', (line, value) => {
  const parsed = parseJopt(options, line.split(' '));
  expect(parsed.ok && [parsed.value.valueOf('timeout'), parsed.value.has('quiet')]).toEqual([
    { ok: true, value },
    true,
  ]);
});

test('in a replay of 1.6.0, it takes the next option', () => {
  const words = ['kafka-consumer-perf-test', '--timeout', '--messages', '3'];
  expect(wordsWithEffectOf('1.6.0', words)).toEqual(['kafka-consumer-perf-test', '--timeout=--messages', '3']);
  expect(wordsWithEffectOf(thisRelease, words)).toEqual(words);
});
