import { expect, test } from 'vitest';
import { cutLine, displayWidth, shortened, wrapWords } from '../../../src/base/text/columns';
import { loadPaint } from '../../../src/base/text/paint';
import { alignedRows } from '../../../src/base/text/table';
import { ColourCodes } from '../../../src/base/text/visible';

const codes = new ColourCodes('8154711904172350');

test.each([
  ['ok', 2],
  ['가', 2],
  ['✅', 2],
  ['e\u0301', 1],
  ['👩‍💻', 2],
  ['←…', 2],
])('%s takes %i columns, also with a colour', async (text, columns) => {
  const { bad } = await loadPaint(codes);
  expect([displayWidth(text), displayWidth(bad(text))]).toEqual([columns, columns]);
  expect(
    alignedRows([
      [bad(text), 'x'],
      ['abcd', 'y'],
    ]).map(displayWidth),
  ).toEqual([7, 7]);
});

test('wrapping counts no colour code, and adds none that would be printed as text', async () => {
  const { bad } = await loadPaint(codes);
  const rows = wrapWords(`${bad('one ✅ two')} three`, 6).map((row) => codes.forTerminal(row));
  expect(rows).toEqual(['\u001b[31mone ✅', 'two\u001b[39m', 'three']);
});

test("a long word stays whole, and a line feed in a user's data begins no row", () => {
  expect(wrapWords('a unbreakable b\nc d', 6)).toEqual(['a', 'unbreakable', 'b\nc d']);
});

test('a cut splits no character, and ends each colour', async () => {
  const { bad } = await loadPaint(codes);
  expect([4, 5, 6].map((columns) => cutLine('a👩‍💻가나다', columns))).toEqual(['a👩‍💻…', 'a👩‍💻…', 'a👩‍💻가…']);
  expect(codes.forTerminal(cutLine(`${bad('abcd')} e`, 4))).toBe('\u001b[31mabc…\u001b[39m');
  expect([shortened('abcdefg', 7), shortened('abcdefgh', 7)]).toEqual(['abcdefg', 'abcd...']);
});
