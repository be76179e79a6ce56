import { expect, test } from 'vitest';
import { loadPaint } from '../../../src/base/text/paint';
import { alignedRows, tableLines } from '../../../src/base/text/table';
import { ColourCodes } from '../../../src/base/text/visible';

test('a long table is printed row by row, with the same columns as a short one', async () => {
  const paint = await loadPaint(new ColourCodes(/* any digits */ '8154711904172350'));
  const head = ['Partition', 'Leader', 'State'];
  const rowOf = (n: number) => [
    `orders-${n % 100}`,
    n % 7 === 0 ? paint.bad('none') : String(n % 3),
    paint.good('in sync'),
  ];
  let passesOverRows = 0;
  const rows = (count: number) =>
    function* () {
      passesOverRows++;
      for (let n = 0; n < count; n++) yield rowOf(n);
    };
  const few = [...tableLines(paint, head, rows(400))];
  expect(few).toHaveLength(401);
  const many = [...tableLines(paint, head, rows(100_000))];
  expect(many).toHaveLength(100_001);
  expect(many.slice(0, few.length)).toEqual(few);
  // There are two tables. More passes show that the rows are read again instead of being kept in memory.
  expect(passesOverRows).toBeGreaterThan(2);
});

test('a recent table is drawn once, and the same words in other cells are another table', () => {
  const leaders = () => alignedRows([['orders-0', '1']]);
  const first = leaders();
  expect(first).toEqual(['orders-0  1']);
  expect(alignedRows([['orders-0,1']])).toEqual(['orders-0,1']);
  expect(alignedRows([['orders-0'], ['1']])).toEqual(['orders-0', '1']);
  expect(leaders()).toBe(first);
  for (let partition = 1; partition < 100; partition++) alignedRows([[`orders-${partition}`, '1']]);
  // A long session does not keep each table.
  expect(leaders()).not.toBe(first);
  expect(leaders()).toEqual(first);
});
