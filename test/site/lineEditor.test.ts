import { describe, expect, test } from 'vitest';
import { candidateLines, commonCompletion } from '../../src/site/terminal/editor/completion';
import { keysForChange, parseKeys, pastedKeys } from '../../src/site/terminal/editor/keys';
import { LineEditor } from '../../src/site/terminal/editor/lineEditor';
import { Menu } from '../../src/site/terminal/editor/menu';
import { pastedCommands } from '../../src/site/terminal/editor/transcript';

const [up, down, right, left] = ['\u001b[A', '\u001b[B', '\u001b[C', '\u001b[D'];
const backspace = '\u007f';
const ctrl = (letter: string) => String.fromCharCode(letter.charCodeAt(0) - 0x60);
const alt = (key: string) => `\u001b${key}`;

test.each([
  ['ab한', ['ab한']],
  ['a\r\nb\n', ['a', 'return', 'b', 'return']],
  ['\u001bOA\u001b[3~\u001b[H\u001b[6~', ['up', 'delete', 'home', 'pagedown']],
  ['\u001b[1;5D\u001b[1;3C\u001b[3;5~', ['word-left', 'word-right', 'word-delete']],
  ['\u001b\u007f\u001bb\u001b', ['alt-backspace', 'alt-b', 'escape']],
  ['\u0003\t\b\u001b[15~', ['ctrl-c', 'tab', 'backspace', 'unknown']],
])('the keys of %j', (data, keys) => {
  expect(parseKeys(data).map(({ name, text }) => text ?? name)).toEqual(keys);
});

test('pasted text has no keys but Enter', () => {
  expect(pastedKeys('k\tv\r\n\u001b[A\u0003')).toEqual([
    { name: 'text', text: 'k\tv' },
    { name: 'return' },
    { name: 'text', text: '\\x1b[A\\x03' },
  ]);
});

test.each([
  ['', 'a', 'a'],
  ['a하', 'a한', `${backspace}한`],
  ['간', '가나', `${backspace}가나`],
  ['teh', 'the\u00a0', `${backspace}${backspace}he `],
  ['a👍🏽', 'a', backspace],
  ['한', '한', ''],
])('an input method changes %j to %j', (oldText, newText, keys) => {
  expect(keysForChange(oldText, newText)).toBe(keys);
});

describe('the line editor', () => {
  test.each([
    ['inserts at the cursor', `ac${left}b`, 'ab|c'],
    ['stops at both ends', `a${right}${left}${left}${backspace}`, '|a'],
    ['Ctrl-A and Ctrl-F', `abc${ctrl('a')}${ctrl('f')}`, 'a|bc'],
    ['Ctrl-E and Ctrl-B', `abc${ctrl('a')}${ctrl('e')}${ctrl('b')}`, 'ab|c'],
    ['Ctrl-D', `abc${left}${left}${ctrl('d')}`, 'a|c'],
    ['Ctrl-U', `ab cd${left}${ctrl('u')}`, '|d'],
    ['Ctrl-K and Ctrl-Y', `abcd${left}${left}${ctrl('k')}${ctrl('a')}${ctrl('y')}`, 'cd|ab'],
    ['Ctrl-W takes a word up to the space', `a --bootstrap-server ${ctrl('w')}`, 'a |'],
    ['Alt-Backspace stops at a hyphen', `a --bootstrap-server${alt(backspace)}`, 'a --bootstrap-|'],
    ['Alt-B and Alt-D', `one 주문 two${alt('b')}${alt('b')}${alt('d')}`, 'one | two'],
    ['Alt-F', `-- one two${ctrl('a')}${alt('f')}`, '-- one| two'],
    ['a Korean syllable is one character', `주문${backspace}소${left}`, '주|소'],
    ['so is an emoji, and a letter with its accent', `e\u0301👍🏽x${left}${backspace}${left}`, '|e\u0301x'],
    ['Up', up + up, 'lab check|'],
    ['Up stops at the oldest line', up.repeat(9), 'lab start 1|'],
    ['Down returns to the new line', `new${up}${up}${down}${down}${down}`, 'new|'],
    ['an edited line of the history keeps the edit', `${up}!${up}${down}`, 'status!|'],
    ['Ctrl-R finds the newest match', `${ctrl('r')}lab`, 'lab check|'],
    ['Ctrl-R again finds an older one', `${ctrl('r')}lab${ctrl('r')}${ctrl('r')}`, 'lab start 1|'],
    ['a search without a match keeps the last one', `${ctrl('r')}c${left}${ctrl('r')}zz`, 'lab chec|k'],
    ['another key ends the search', `${ctrl('r')}che${ctrl('a')}x`, 'x|lab check'],
  ])('%s', (_, typed, expected) => {
    const editor = new LineEditor(['lab start 1', 'lab check', 'status']);
    for (const key of parseKeys(typed)) editor.press(key);
    expect(`${editor.before}|${editor.after}`).toBe(expected);
  });
});

test.each([
  [down, 1],
  [up, 11],
  [up + down, 0],
  ['3', 2],
  ['12', 11],
  ['13', 2],
  ['0x', 0],
])('in a menu of 12 choices, %j selects index %i', (typed, selected) => {
  const menu = new Menu('Which?', [...'abcdefghijkl'], 0);
  for (const key of parseKeys(typed)) menu.press(key);
  expect(menu.selected).toBe(selected);
});

describe('completion', () => {
  test.each([
    [['orders '], 'or', 'ders '],
    [['--partition', '--partitions'], '--p', 'artition'],
    [['a1', 'a2'], 'a', ''],
    [['😀', '😁'], '', ''],
    [[], 'x', ''],
  ])('%j after %j adds %j', (candidates, typed, added) => {
    expect(commonCompletion(candidates, typed)).toBe(added);
  });

  test('lists candidates in columns, and counts those that it leaves out', () => {
    expect(candidateLines(['주문', 'a', 'c'], 12)).toEqual(['a     c', '주문']);
    expect(candidateLines(Array.from({ length: 10_000 }, String), 80).at(-1)).toBe('… +9900');
  });
});

test.each([
  ['a\nb\n', 'a\nb'],
  ['$ a\noutput\n\n$ b\n', 'a\nb'],
  ['$ a \\\n    --list\nout', 'a \\\n    --list'],
  ['$ a |\n  b\nout', 'a |\n  b'],
  ['$ cat <<EOF\n$ kept\nEOF\n$ b', 'cat <<EOF\n$ kept\nEOF\nb'],
  ['$HOME/a\nb', '$HOME/a\nb'],
])('the commands of the pasted text %j', (text, commands) => {
  expect(pastedCommands(text)).toBe(commands);
});
