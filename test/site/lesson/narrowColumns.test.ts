import { expect, test } from 'vitest';
import { narrowColumns } from '../../../src/site/lesson/narrowColumns';

test('removes the padding that all rows share, and keeps the columns aligned', () => {
  const ledger = ['one          on 1,2      committed', 'three        on 1        lost', '    cause: an election'];
  expect(narrowColumns(ledger.join('\n'))).toEqual([
    'one    on 1,2  committed',
    'three  on 1    lost',
    '    cause: an election',
  ]);
});

test('replaces each tab by two spaces', () => {
  expect(narrowColumns('\tLeader: 1\tIsr: 1,2')).toEqual(['  Leader: 1  Isr: 1,2']);
});
