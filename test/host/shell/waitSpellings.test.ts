import { expect, test } from 'vitest';
import { sleepMs } from '../../../src/host/shell/commands/options';
import { parseTimeout } from '../../../src/host/shell/commands/timeoutCall';

test.each(
  Object.entries({ '5e0': 5, '+.5E1m': 300, '0x1d': 29, '0x.8p2s': 2, '-- 1 2. -0': 3, '\t1 --': 1, INFd: Infinity }),
)('sleep %s takes %d s', (line, seconds) => {
  expect(sleepMs(line.split(' '))).toBe(seconds * 1000);
});

test.each(['', '.', '1e', '0x', '1S', '1ss', '-1', 'nan', '1 '])('sleep refuses "%s"', (word) => {
  expect(() => sleepMs([word])).toThrow('invalid time interval');
});

test.each(
  Object.entries({
    '--sig=INT': [130],
    '--k 1 --fore --p --verb --': [143, 137],
    '-s130': [130],
    '-vs sigiot': [134],
    '-s RTMIN+1': [163],
  }),
)('timeout %s sends %j', (options, expected) => {
  const { signals, words } = parseTimeout(`${options} 5e0 tool --sig`.split(' '));
  expect(signals.map(({ signal }) => signal)).toEqual(expected);
  expect(words).toEqual(['tool', '--sig']);
});

test.each(['--ver', '--signals=INT', '-sDEBUG', '-s65'])('timeout refuses %s', (option) => {
  expect(() => parseTimeout([option, '5', 'tool'])).toThrow('invalid');
});
