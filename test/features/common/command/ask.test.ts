import { expect, test } from 'vitest';
import { yesOrNo } from '../../../../src/features/common/command/printing/ask';

test('a yes-or-no question accepts English and Korean, and guesses nothing', () => {
  for (const text of ['y', ' Yes', '네', '예'.normalize('NFD'), 'ㅛ']) expect(yesOrNo(text, false), text).toBe(true);
  for (const text of ['N', 'no', '아니요', 'ㅜ']) expect(yesOrNo(text, true), text).toBe(false);
  for (const text of ['yellow', '글쎄']) expect(yesOrNo(text, true), text).toBeUndefined();
  expect([yesOrNo('', true), yesOrNo('', false)]).toEqual([true, false]);
});
