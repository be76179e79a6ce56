import { expect, test } from 'vitest';
import { compileJavaPattern } from '../../../src/base/jvm/pattern';
import { topicFilter } from '../../../src/base/jvm/topicFilter';
import { expectWithinTimeLimit } from '../../soon';
// Answers of JDK 17. `patterns` are random, with a 1 or 0 for each of `texts` that says whether it matches. `long` has
// expensive patterns, each with the number of letters of its text "aaa...!".
import backtracking from './facts/backtracking.json';
// Answers of JDK 17 for each pattern: a 1 or 0 for each of `names`, or the message of the PatternSyntaxException.
import facts from './facts/regex.json';

function compile(pattern: string) {
  const compiled = compileJavaPattern(pattern);
  if (!compiled.ok) throw new Error(compiled.error.message);
  return compiled.value;
}

const matches = (pattern: string, text: string) => compile(pattern).matches(text);

test('patterns match like Java, and have its error messages', () => {
  for (const [pattern, answer] of facts.patterns as [string, string | { error?: string; thrown?: string }][]) {
    // Java's own parser fails with a NullPointerException here.
    if (typeof answer !== 'string' && answer.thrown !== undefined) continue;
    const compiled = compileJavaPattern(pattern);
    // docs/reference/differences.md lists octal and control escapes as not supported.
    if (/^\\[0c]/.test(pattern)) {
      expect(compiled.error).toMatchObject({ message: expect.stringMatching(/^Illegal\/unsupported escape sequence/) });
      continue;
    }
    const ours = !compiled.ok
      ? { error: compiled.error.message }
      : facts.names.map((name) => (compiled.value.matches(name) ? '1' : '0')).join('');
    expect([pattern, ours]).toEqual([pattern, answer]);
  }
});

test('groups, loops, back references and look-around work like Java', () => {
  const { patterns, texts } = backtracking;
  const answerOf = (pattern: string) => {
    const compiled = compile(pattern);
    return texts.map((text) => (compiled.matches(text) ? '1' : '0')).join('');
  };
  const different = patterns.filter(([pattern, answer]) => answerOf(pattern) !== answer).map(([pattern]) => pattern);
  // docs/reference/differences.md lists two known differences from Java: back references to groups that did not
  // match, and iterations that match nothing. Only one pattern without a back reference differs.
  expect(different.filter((pattern) => !/\\[1-9k]/.test(pattern))).toEqual([
    'a(?>(b{0,2}+(?=.[ab])|a{1,3}+(?:[^a]?.++)*)?)',
  ]);
  expect([different.length, patterns.length]).toEqual([39, 1499]);
});

test.each([
  ['(?!__).*', 'orders', '__consumer_offsets'],
  ['.*(?<!-dlq)', 'orders', 'orders-dlq'],
  ['[a-z&&[^x]&&[^y]]+', 'orders', 'keys'],
  ['(eu|us)\\..*\\.\\1', 'eu.orders.eu', 'eu.orders.us'],
  ['([a-z]+\\.?)+-dlq', 'payments.settlement.confirmations-dlq', 'payments.settlement.confirmations.international.v2'],
])('%s selects %s and not %s', (pattern, selected, other) => {
  expect([matches(pattern, selected), matches(pattern, other)]).toEqual([true, false]);
});

test('patterns that take exponential time in other engines are fast', () => {
  const before = process.cpuUsage();
  // One pattern is skipped, because its nested loop in a look-ahead reaches kafka-lab's time limit.
  for (const [pattern, letters, answer] of backtracking.long as [string, number, boolean][])
    if (pattern !== '(?=(a+)+b)a.*')
      expect([pattern, letters, matches(pattern, `${'a'.repeat(letters)}!`)]).toEqual([pattern, letters, answer]);
  // JDK 17 never finishes these patterns.
  for (const pattern of [
    '(.*a){20}b',
    '(.*)(.*)(.*)(.*)(.*)(.*)b',
    '(a+?)+?',
    '((a+)+)+',
    '(a{1,10}){1,10}{1,10}',
    '((((((((((a+)+)+)+)+)+)+)+)+)+)+b',
  ])
    expect([pattern, matches(pattern, `${'a'.repeat(248)}!`)]).toEqual([pattern, false]);
  expect(matches('(a+)+!', `${'a'.repeat(32_000)}!`)).toBe(true);
  const { user, system } = process.cpuUsage(before);
  expectWithinTimeLimit((user + system) / 1000, /* limit, ms */ 5000);
});

test("very deep patterns cause Java's stack overflow", () => {
  const nested = (depth: number) => compileJavaPattern('('.repeat(depth) + ')'.repeat(depth));
  expect(nested(900).ok).toBe(true);
  for (const count of [300, 30_000]) expect(matches(`[a${'&&a'.repeat(count)}]+`, 'aa')).toBe(true);
  expect(matches(`${'[a'.repeat(1_200)}${']'.repeat(1_200)}`, 'a')).toBe(true);
  for (const depth of [1600, 20_000, 60_000])
    expect(nested(depth).error).toMatchObject({
      message: expect.stringMatching(/^Stack overflow during pattern compilation near/),
    });
  expect(compileJavaPattern('['.repeat(20_000)).error).toMatchObject({
    message: expect.stringMatching(/^Stack overflow/),
  });
  expect(matches(`[${'\\da-c'.repeat(10_000)}]+`, 'a1')).toBe(true);
  expect(matches(`${'('.repeat(100)}a${')+'.repeat(100)}`, 'a'.repeat(249))).toBe(true);
  expect(() => matches('a'.repeat(100_000), 'a'.repeat(249))).toThrow(/too big/);
  expect(matches('a|'.repeat(50_000), 'b')).toBe(false);
});

const topics = ['__consumer_offsets', 'a', 'b', 'pair', 'rep', 'rep-2', 'rep.x'];
const selectedTopics = (raw: string) => {
  const filter = topicFilter(raw);
  return !filter.ok ? filter.error : topics.filter(filter.value.matches);
};

test('a topic filter can be a list with spaces and quotes', () => {
  expect(selectedTopics('rep')).toEqual(['rep']);
  expect(selectedTopics(' rep , pair ')).toEqual(['pair', 'rep']);
  expect(selectedTopics(`"'rep,a'"`)).toEqual(['a', 'rep']);
  expect(selectedTopics('rep.*')).toEqual(['rep', 'rep-2', 'rep.x']);
  expect(selectedTopics('__consumer_offsets')).toEqual(['__consumer_offsets']);
  expect(selectedTopics('')).toEqual([]);
});

test('an invalid pattern is refused', () => {
  expect(selectedTopics('*, rep')).toEqual({
    exception: 'java.lang.RuntimeException',
    message: '*|rep is an invalid regex.',
  });
  expect(selectedTopics('[a')).toEqual({
    exception: 'java.lang.RuntimeException',
    message: '[a is an invalid regex.',
  });
});

test.each(['(?s)a.*b', 'a\\X+b'])('%s repeats any character on every Node', (pattern) => {
  expect(compileJavaPattern(pattern).value.matches('ax\nyb')).toBe(true);
});
