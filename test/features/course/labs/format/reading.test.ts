import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { displayWidth, wrapCommand } from '../../../../../src/base/text/columns';
import { markdownLines } from '../../../../../src/base/text/markdownLines';
import { english } from '../../../../../src/base/text/phrase';
import { needsMoreLines } from '../../../../../src/base/text/typedWords';
import { parseCheck, parseQuery } from '../../../../../src/features/common/checks/check';
import { consoleText, parseConsoleEntries } from '../../../../../src/features/course/labs/format/consoleText';
import type { ConsoleEntry } from '../../../../../src/features/course/labs/format/lab';
import { readLab } from '../../../../../src/features/course/labs/format/readLab';
import { applyTranslation, translationProblems } from '../../../../../src/features/course/labs/format/translation';

const runOptions = { seed: 7, numRuns: 300 };
const frontMatter = '---\nid: tried\ntitle: Tried\nminutes: 1\nprofiles: [4.3-kraft]\n---\n\n';
const plain = (text: string) => text;
const unpainted = { heading: plain, good: plain, warning: plain, bad: plain, faint: plain };

describe('a console block', () => {
  test('is parsed into commands with their output', () => {
    const text = "$ one\n$ two \\\n> and on\nan answer\n> another\n$ cat <<EOF\n> a\n> \n> EOF\na\n\n$ say 'a\n> b'\n";
    expect(parseConsoleEntries(text)).toEqual<ConsoleEntry[]>([
      { command: 'one', expectedOutput: '' },
      { command: 'two \\\nand on', expectedOutput: 'an answer\n> another\n' },
      { command: 'cat <<EOF\na\n\nEOF', expectedOutput: 'a\n\n' },
      { command: "say 'a\nb'", expectedOutput: '' },
    ]);
  });

  test.each([
    ['$ two \\\n  --more \\\n> --last\nout\n', 'two \\\n  --more \\\n--last'],
    ['$ cat <<EOF\na\nEOF\nout\n', 'cat <<EOF\na\nEOF'],
    ["$ echo it's\nout\n", "echo it's"],
  ])('needs no ">" to continue %j, and keeps that form', (text, command) => {
    expect(parseConsoleEntries(text)).toMatchObject([{ command, expectedOutput: 'out\n' }]);
    expect(consoleText(parseConsoleEntries(text))).toBe(text);
  });

  test('treats a line with ">" after a here-string as output', () => {
    const loop = { command: 'for a in b; do\n  echo $a\ndone', expectedOutput: '> b\n' };
    expect(parseConsoleEntries('$ for a in b; do\n>   echo $a\n> done\n> b\n')).toEqual([loop]);
    expect(parseConsoleEntries('$ cat <<< tea\n> a\n')).toEqual([{ command: 'cat <<< tea', expectedOutput: '> a\n' }]);
  });

  test('is written back unchanged', () => {
    const line = fc.stringMatching(/^[ -~]{0,20}$/).filter((text) => !text.startsWith('$ ') && !text.startsWith('> '));
    const command = fc.stringMatching(/^[a-z][a-z "'.-]{0,15}$/).filter((text) => !needsMoreLines(text));
    const entry = fc
      .tuple(command, fc.array(line))
      .map(
        ([text, lines]): ConsoleEntry => ({ command: text, expectedOutput: lines.map((each) => `${each}\n`).join('') }),
      );
    fc.assert(
      fc.property(fc.array(entry), (entries) => {
        expect(parseConsoleEntries(consoleText(entries))).toEqual(entries);
      }),
      runOptions,
    );
  });
});

describe('for any content of a file', () => {
  const piece = fc.constantFrom(
    '## 1. A\n',
    '## After\n',
    '### Question\n',
    '### Hint if x\n',
    '- [ ] a\n- [x] b\n',
    '```console\n$ a\n',
    '```check\nbroker 1 stopped\n```\n',
    '```answer\n',
    '```',
    '~~~',
    '> ```console\n',
    '\t',
    '<!--',
    '| a | b |\n|---|---|\n| 1 | 2 |\n',
    '\u0000\u001b[31m',
  );
  const text = fc.array(fc.oneof(piece, fc.string({ unit: 'binary' }))).map((parts) => parts.join('\n'));

  test('the parser returns a lab or an error message', () => {
    fc.assert(
      fc.property(text, fc.boolean(), (body, hasFront) => {
        const whole = (hasFront ? frontMatter : '') + body;
        const { lab, problems } = readLab(whole);
        expect(lab !== undefined || problems.length > 0).toBe(true);
        const lines = whole.split('\n').length;
        for (const { line } of problems) expect(line).toBeLessThanOrEqual(lines + 1);
        const allParts = lab?.steps.flatMap(({ parts }) => parts) ?? [];
        for (const part of allParts)
          if (part.kind === 'console')
            for (const block of part.blocks) expect(whole.slice(block.start, block.end)).not.toContain('\n```\n');
      }),
      runOptions,
    );
  });

  test('the printed lines fit the terminal, except code and long words', () => {
    fc.assert(
      fc.property(text, fc.integer({ min: 20, max: 120 }), (markdown, columns) => {
        for (const line of markdownLines(markdown, columns, unpainted)) expect(line).not.toContain('\n');
      }),
      runOptions,
    );
    const words = fc.array(fc.stringMatching(/^[a-z가-힣]{1,8}$/), { minLength: 1 });
    fc.assert(
      fc.property(words, fc.integer({ min: 20, max: 120 }), (each, columns) => {
        const lines = markdownLines(each.join(' '), columns, unpainted);
        expect(lines.join(' ')).toBe(each.join(' '));
        for (const line of lines) expect(displayWidth(line)).toBeLessThanOrEqual(columns);
      }),
      runOptions,
    );
  });

  test('a long command is wrapped so that it still works', () => {
    expect(wrapCommand('kafka-topics --create --topic orders --partitions 3', 32)).toEqual([
      'kafka-topics --create \\',
      '--topic orders --partitions 3',
    ]);
    expect(wrapCommand("echo 'a --b --c --d --e --f --g --h'", 20)).toHaveLength(1);
  });

  test('front matter is parsed or refused', () => {
    fc.assert(
      fc.property(fc.oneof(fc.string(), fc.json()), (yaml) => {
        const { lab, problems } = readLab(`---\n${yaml}\n---\n## 1. A\n`);
        expect(lab === undefined).toBe(problems.length > 0);
      }),
      runOptions,
    );
  });

  test('a check is parsed or refused', () => {
    const word = fc.constantFrom(
      'orders-0',
      'orders-*',
      'topic',
      'broker',
      '2',
      'isr',
      'at',
      'least',
      'not',
      'of',
      'some',
      'x',
    );
    fc.assert(
      fc.property(fc.array(fc.oneof(word, fc.string())), (words) => {
        for (const read of [parseCheck(words.join(' ')), parseQuery(words.join(' '))])
          if (!read.ok) expect(english(read.error)).not.toBe('');
          else expect(read.value.text).toBe(words.join(' ').trim());
      }),
      runOptions,
    );
  });
});

describe('a translation', () => {
  const original = `${frontMatter}Intro.

## 1. Stop

Text.

\`\`\`console
$ kafka-lab broker stop 1
\`\`\`

\`\`\`check
broker 1 stopped
\`\`\`

### Hint if broker 1 running

It runs.

## 2. Start

More.
`;
  const korean = original
    .replace('Intro.', '소개.')
    .replace('Stop', '멈춤')
    .replace('Text.', '글.')
    .replace('It runs.', '돕니다.');
  const lab = readLab(original).lab!;

  test('differs from the original only in its prose', () => {
    expect(translationProblems(lab, readLab(korean).lab!)).toEqual([]);
    const translated = applyTranslation(lab, readLab(korean).lab!);
    expect(translated.steps[0]).toMatchObject({ title: '멈춤', checks: [{ text: 'broker 1 stopped' }] });
    expect(translated.steps[0]!.parts[0]).toEqual({ kind: 'prose', markdown: '글.\n\n' });
  });

  test.each([
    ['its own output', 'stop 1\n멈춤', '멈춤\n'],
    ["the original's block if its command differs", 'stop 2\n멈춤', ''],
  ])('shows %s', (_name, block, answer) => {
    const translated = applyTranslation(lab, readLab(korean.replace('stop 1', block)).lab!);
    const entries: ConsoleEntry[] = [{ command: 'kafka-lab broker stop 1', expectedOutput: answer }];
    expect(translated.steps[0]!.parts[1]).toMatchObject({ blocks: [{ entries }] });
  });

  test.each([
    ['a command', korean.replace('stop 1', 'stop 2'), /console blocks are not those/],
    ['a check', korean.replace('1 stopped', '2 stopped'), /checks are not those/],
    ['a condition', korean.replace('if broker 1 running', 'if broker 2 running'), /hints are not those/],
    ['a step too few', korean.slice(0, korean.indexOf('## 2.')), /step 2 is missing: "Start"/],
    ['a step too many', `${korean}\n## 3. More\n`, /the original has no step 3/],
    ['its id', korean.replace('id: tried', 'id: other'), /its id is not the original's/],
  ])('is reported if it differs by %s', (_name, text, message) => {
    expect(translationProblems(lab, readLab(text).lab!).map((problem) => english(problem.message))).toEqual([
      expect.stringMatching(message),
    ]);
  });

  test('shows a missing step in English', () => {
    const translated = applyTranslation(lab, readLab(korean.slice(0, korean.indexOf('## 2.'))).lab!);
    expect(translated.steps.map(({ title }) => title)).toEqual(['멈춤', 'Start']);
  });
});

test('a lab can name its subject, and a step what to watch', () => {
  const read = (subject, watch) =>
    readLab(`${frontMatter.replace('minutes', `subject: ${subject}\nminutes`)}## 1. Look\n\nText.\n\n${watch}`);
  const { lab, problems } = read('isr', '### Watch\n\nThe *band*.\n\n```check\nbroker 1 running\n```\n');
  expect(problems).toEqual([]);
  expect(lab).toMatchObject({
    frontMatter: { subject: 'isr' },
    steps: [{ watch: 'The *band*.', parts: [{ kind: 'prose' }], checks: [{ text: 'broker 1 running' }] }],
  });
  expect(applyTranslation(lab, read('isr', '### 관찰\n\n띠.\n').lab).steps[0].watch).toBe('띠.');
  const wrong = read('cats', '### Watch\n\n```console\n$ true\n```\n').problems.map(({ message }) => english(message));
  expect(wrong.join('\n')).toMatch(/^subject takes one of the subjects partitions, .*\n"### Watch" takes only text/);
});
