import { expect, test } from 'vitest';
import { safeText } from '../../src/site/terminal/editor/safeOutput';

test.each(['8', '08', '1;8', '8:1', '38;5;1;8', '48;2;8;8;8;8'])('the style %s cannot hide text', (style) => {
  expect(safeText(`a\u001b[${style}mb`)).toBe(`a\\x1b[${style}mb`);
});

test.each(['28', '38;5;8', '48;2;8;8;8', '38:5:8', '1;38;5;8;48;5;8'])('the colour %s stays', (style) => {
  expect(safeText(`a\u001b[${style}mb`)).toBe(`a\u001b[${style}mb`);
});
