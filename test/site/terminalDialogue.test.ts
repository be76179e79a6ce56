// biome-ignore lint/correctness/noUnresolvedImports: Biome does not see the exports of CommonJS.
import { Terminal } from '@xterm/xterm';
import { describe, expect, test } from 'vitest';
import { displayWidth } from '../../src/base/text/columns';
import { Dialogue } from '../../src/site/terminal/editor/dialogue';
import { Display } from '../../src/site/terminal/editor/display';
import { OutputQueue } from '../../src/site/terminal/editor/outputQueue';
import type { Reading, ToWorker } from '../../src/site/terminal/messages';

const [up, down, left, home] = ['\u001b[A', '\u001b[B', '\u001b[D', '\u001b[H'];
const prompt: Reading = { kind: 'command', prompt: '\u001b[2m1\u001b[22m$ ', history: ['old'] };

/** The page's side of a terminal, on xterm.js without a browser. The test plays the worker. */
class Session {
  readonly terminal: Terminal;
  readonly display: Display;
  readonly dialogue: Dialogue;
  readonly sent: ToWorker[] = [];
  private readonly queue: OutputQueue;
  private id = 0;

  constructor(cols = 10, rows = 4) {
    const terminal = new Terminal({ cols, rows, convertEol: true });
    this.terminal = terminal;
    this.queue = new OutputQueue(terminal, () => '[gap]');
    this.display = new Display(this.queue, {
      get columns() {
        return terminal.cols;
      },
      rows,
      widthOf: (codePoint) => displayWidth(String.fromCodePoint(codePoint)),
    });
    this.dialogue = new Dialogue(
      this.display,
      (message) => this.sent.push(message),
      () => undefined,
    );
    terminal.onData((data) => this.dialogue.type(data));
  }

  read(reading: Reading): this {
    this.dialogue.receive({ type: 'read', id: ++this.id, reading });
    return this;
  }

  get replies(): unknown[] {
    return this.sent.filter((message) => message.type === 'reply').map(({ reply }) => reply);
  }

  /** The rows with the scrollback. | is the cursor. */
  async rows(): Promise<string[]> {
    await new Promise<void>((resolve) => this.queue.control('', resolve));
    const { active } = this.terminal.buffer;
    const rows = Array.from({ length: active.length }, (_, row) => {
      const line = active.getLine(row)!;
      const cursor = row === active.baseY + active.cursorY ? '|' : '';
      return (
        line.translateToString(false, 0, active.cursorX) +
        cursor +
        line.translateToString(false, active.cursorX)
      ).trimEnd();
    });
    return rows.join('\n').trimEnd().split('\n');
  }
}

describe('a line at the prompt', () => {
  test.each([
    ['abc', ['1$ abc|']],
    ['abcdefg', ['1$ abcdefg', '|']],
    ['abcdefg\u007f', ['1$ abcdef|']],
    [`abcdefghi${left}${left}${left}X`, ['1$ abcdefX', '|ghi']],
    [`abcdefghi${home}\u000b`, ['1$ |']],
    ['abcdef한글', ['1$ abcdef', '한글|']],
    [`abcdef한글${left}${left}`, ['1$ abcdef', '|한글']],
    [`가나다라${home}a`, ['1$ a|가나다', '라']],
    ['abcdefg\r', ['1$ abcdefg', '|']],
    [`abcdefghi${home}\r`, ['1$ abcdefg', 'hi', '|']],
    ['abc\u0003', ['1$ abc^C', '|']],
    [`abcdefghi${up}`, ['1$ old|']],
  ])('%j', async (typed, rows) => {
    const session = new Session().read(prompt);
    for (const key of typed.match(/\u001b\[.|./gs)!) session.dialogue.type(key);
    expect(await session.rows()).toEqual(rows);
  });

  test('can be higher than the terminal', async () => {
    const session = new Session(10, 2).read(prompt);
    session.dialogue.paste('a\nb\nc\nd');
    expect(await session.rows()).toEqual(['c', 'd|']);
    session.dialogue.type(home);
    expect(await session.rows()).toEqual(['1$ |a', 'b']);
    session.dialogue.type('\r');
    expect(await session.rows()).toEqual(['1$ a', 'b', 'c', 'd', '|']);
    expect(session.replies).toEqual([{ line: 'a\nb\nc\nd' }]);
  });

  test('gets only the commands of a transcript that was pasted while a command worked', async () => {
    const session = new Session();
    session.dialogue.paste('$ a\noutput\n$ b\n');
    session.read(prompt).dialogue.type('\r');
    expect(session.replies).toEqual([{ line: 'a\nb' }]);
  });

  test.each([
    ['$ a\noutput\n', '$ b\n'],
    ['$ a', '$ b'],
    ['$ a\n', 'b'],
    ['a', '$ b'],
    ['a', 'b'],
  ])('keeps %j and %j apart, which were pasted while a command worked', (first, second) => {
    const session = new Session();
    for (const block of [first, second]) session.dialogue.paste(block);
    session.read(prompt).dialogue.type('\r');
    expect(session.replies).toEqual([{ line: 'a\nb' }]);
  });

  test.each([
    ['a\n', 'a\nb'],
    ['a ', 'a b'],
  ])('continues a pasted %j at the prompt only if it had no line end', (first, line) => {
    const session = new Session().read(prompt);
    for (const block of [first, 'b']) session.dialogue.paste(block);
    session.dialogue.type('\r');
    expect(session.replies).toEqual([{ line }]);
  });

  test('is wrapped again when the width changes', async () => {
    const session = new Session().read(prompt);
    session.dialogue.type('abcdefghi');
    session.display.resize(() => session.terminal.resize(20, 4));
    await session.rows();
    expect(await session.rows()).toEqual(['1$ abcdefghi|']);
  });

  test('stays below new output, and begins on a line of its own', async () => {
    const session = new Session();
    session.display.print('open');
    session.read(prompt).dialogue.type(`ab${left}`);
    session.display.print('news\n');
    expect(await session.rows()).toEqual(['open', 'news', '1$ a|b']);
  });

  test('takes the place of an erased progress line', async () => {
    const session = new Session();
    session.display.print('\rWorking\u001b[K');
    session.display.print('\r\u001b[K');
    expect(await session.read(prompt).rows()).toEqual(['1$ |']);
  });

  test('gets the keys that were typed during a command, unless Ctrl-C followed', () => {
    const session = new Session();
    session.dialogue.type('lost\r\u0003one\rtwo\r');
    session.read(prompt).read(prompt);
    expect(session.sent[0]).toEqual({ type: 'interrupt' });
    expect(session.replies).toEqual([{ line: 'one' }, { line: 'two' }]);
  });

  test('holds keys back until the completion has come', async () => {
    const session = new Session(20).read(prompt);
    session.dialogue.type('or\tx');
    expect(session.sent).toEqual([{ type: 'complete', id: 1, line: 'or' }]);
    session.dialogue.receive({ type: 'completions', id: 1, candidates: ['orders '], replaced: 'or' });
    expect(await session.rows()).toEqual(['1$ orders x|']);
  });

  test.each(['renewPrompt', 'stop'])('repeats a Tab that %s has left without an answer', async (method) => {
    const session = new Session(20).read(prompt);
    session.dialogue.type('or\tx');
    session.dialogue[method]();
    expect(session.read(prompt).sent.at(-1)).toEqual({ type: 'complete', id: 2, line: 'or' });
    session.dialogue.receive({ type: 'completions', id: 2, candidates: ['orders '], replaced: 'or' });
    expect(await session.rows()).toEqual(['1$ orders x|']);
  });

  test('returns after a command of the page, and after a restart', async () => {
    const session = new Session().read(prompt);
    session.dialogue.type('mine');
    session.dialogue.offer('$ status', { runs: true });
    session.read(prompt).dialogue.stop();
    expect(await session.read(prompt).rows()).toEqual(['1$ status', '1$ mine|']);
  });

  test('does not include a command that a click has put there', async () => {
    const session = new Session().read(prompt);
    session.dialogue.offer('status', { runs: false });
    session.dialogue.offer('status', { runs: true });
    expect(await session.read(prompt).rows()).toEqual(['1$ status', '1$ |']);
  });
});

describe('input of a command', () => {
  test('follows its prompt, and keeps tabs', async () => {
    const session = new Session(20).read({ kind: 'input' });
    session.dialogue.type('k\tv');
    session.display.print('>');
    expect(await session.rows()).toEqual(['>k      v|']);
    session.dialogue.type('\r\u0004');
    session.display.print('>');
    expect(await session.read({ kind: 'input' }).rows()).toEqual(['>k      v', '>', '|']);
    expect(session.replies).toEqual([{ line: 'k\tv' }, undefined]);
  });

  test('a menu shows the selected choice, also if it is longer than the terminal', async () => {
    const choices = [...'abcde'].map((name) => ({ name, value: name.toUpperCase() }));
    const session = new Session(10, 3).read({ kind: 'menu', title: 'Which?', choices, selected: 0 });
    expect(await session.rows()).toEqual(['Which?', '|> a', '  b']);
    session.dialogue.type(down.repeat(3));
    expect(await session.rows()).toEqual(['  b', '  c', '|> d']);
    session.dialogue.type('\r');
    expect(session.replies).toEqual([{ line: 'D' }]);
  });

  test('a command of the page cancels a question', () => {
    const session = new Session().read({ kind: 'question', prompt: '? ' });
    session.dialogue.offer('status', { runs: true });
    expect(session.read(prompt).replies).toEqual(['interrupted', { line: 'status' }]);
  });
});

describe('output', () => {
  test.each([
    ['a title', '\u001b]0;x\u0007', '\\x1b]0;x\\x07'],
    ['the clipboard', '\u001b]52;c;eA==\u0007', '\\x1b]52;c;eA==\\x07'],
    ['a link', '\u001b]8;;x\u001b\\', '\\x1b]8;;x\\x1b\\'],
    ['questions to the terminal', '\u001b[6n\u001b[c\u001bP$qm\u001b\\', '\\x1b[6n\\x1b[c\\x1bP$qm\\x1b\\'],
    ['the same in one byte', '\u009b6n\u009d0;x', '\\x9b6n\\x9d0;x'],
    ['modes and erasing', '\u001b[?1004h\u001b[2J\u001bc', '\\x1b[?1004h\\x1b[2J\\x1bc'],
    ['the direction of text', 'a\u202eb', 'a\\u202eb'],
    ['an unfinished sequence', 'a\u001b[3', 'a\\x1b[3'],
    ['but colours work', '\u001b[1;31m빨강\u001b[0m', '빨강'],
  ])('shows control sequences as text: %s', async (_, record, shown) => {
    for (const pieces of [[record], [...record]]) {
      const session = new Session(80);
      for (const piece of pieces) session.display.print(piece);
      expect(await session.read(prompt).rows()).toEqual([shown, '1$ |']);
    }
  });

  test('cannot hide the next prompt with a colour', async () => {
    const session = new Session();
    session.display.print('\u001b[8mx\n');
    await session.read(prompt).rows();
    expect(session.terminal.buffer.active.getLine(1)!.getCell(1)!.isAttributeDefault()).toBe(true);
  });

  test('that comes faster than it is drawn loses its oldest part, but no change of the screen', () => {
    const written: string[] = [];
    const callbacks: (() => void)[] = [];
    const queue = new OutputQueue({ write: (text, done) => written.push(text) + callbacks.push(done) }, () => '[gap]');
    queue.write('first');
    queue.control('<screen>');
    for (let count = 0; count < 500; count++) queue.write('x'.repeat(65_536));
    queue.write('last');
    for (const done of callbacks) done();
    expect(written.join('')).toMatch(/^first<screen>.*\r\n\[gap\]\r\nx+last$/);
    expect(written.join('').length).toBeLessThan(4_000_100);
    expect(Math.max(...written.map(({ length }) => length))).toBeLessThan(17_000);

    written.length = 0;
    callbacks.length = 0;
    queue.write(`${'x'.repeat(1_000_000)}^C`);
    queue.skipAhead();
    for (const done of callbacks) done();
    expect(written.join('')).toMatch(/\[gap\]\r\nx{60000,70000}\^C$/);
  });
});
