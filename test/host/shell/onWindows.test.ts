import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { describe, expect, test } from 'vitest';
import { splitShellWords } from '../../../src/base/text/typedWords';
import { batchLine, windowsPrograms } from '../../../src/host/node/shell/installedPrograms';
import { ConsoleInput } from '../../../src/host/node/terminal/consoleInput';
import { currentCommand, runWithInvocation } from '../../../src/host/process/commandState';
import { withTypedPaths } from '../../../src/host/shell/typedPaths';
import { InputInterrupted } from '../../../src/host/terminal/streams';
import { newFolder, TestSession } from './testSession';

test.each([
  ['cd C:\\Users\\김철수', ['cd', 'C:/Users/김철수']],
  ['cd C:\\', ['cd', 'C:/']],
  ['cp ..\\a\\ .\\b', ['cp', '../a/', './b']],
  ['ls \\\\server\\share', ['ls', '//server/share']],
  ['bin\\windows\\a.bat --file=C:\\a b\\c.json', ['bin\\windows\\a.bat', '--file=C:/a', 'b\\c.json']],
  ['cd "C:\\카프카 실습"', ['cd', 'C:\\카프카 실습']],
  ["printf 'a\\n' a\\ b \\; \\$x \\\n c", ['printf', 'a\\n', 'a b', ';', '$x', 'c']],
])('the typed line %j keeps its paths', (line, words) => {
  expect(splitShellWords(withTypedPaths(line)).words).toEqual(words);
});

test('a here-document keeps its backslashes', () => {
  const text = "cat <<'EOF'\nC:\\a \\b\nEOF";
  expect(withTypedPaths(text)).toBe(text);
});

describe('the input of a console', () => {
  const typed = (...lines: readonly string[]) => {
    const stream = new PassThrough({ objectMode: true });
    for (const line of lines) stream.write(Buffer.from(line));
    return { stream, input: new ConsoleInput(stream) };
  };

  test.each(['\u001a', '\u0004'])('ends at a line that begins with %j', async (key) => {
    const { stream, input } = typed('한글\r\n', `a${key}\r\n`, `${key}\r\n`, 'for the prompt\r\n');
    await runWithInvocation({ ...currentCommand(), sleep: new TestSession().sleep }, () => input.collect());
    expect(Buffer.from(input.takeCollected()).toString()).toBe(`한글\na${key}\n`);
    expect(String(stream.read())).toBe('for the prompt\r\n');
  });

  test('reads only the lines that a command asks for', async () => {
    const { stream, input } = typed('a\r\n', 'b\r\n');
    await expect.poll(() => String(input.take())).toBe('a\n');
    input.release();
    expect(String(stream.read())).toBe('b\r\n');
  });

  test('ends its command after Ctrl-C', async () => {
    const collecting = runWithInvocation({ ...currentCommand(), sleep: async () => 130 }, () =>
      typed().input.collect(),
    );
    await expect(collecting).rejects.toBeInstanceOf(InputInterrupted);
  });
});

describe('a program of the computer', () => {
  const folder = newFolder();
  symlinkSync(process.execPath, join(folder, 'node.exe'));
  const session = (PATH = folder) => new TestSession({ folder, environment: { PATH }, programs: windowsPrograms });

  test.each([
    ['echo 가 | node -e "process.stdin.pipe(process.stdout)" | wc -c', '4\n'],
    ['A=b ./node -e "console.error(process.env.A); process.exit(3)" > /dev/null 2> e; echo $?; cat e', '3\nb\n'],
    ['node -e "setInterval(() => console.log(1), 5)" 2>&1 | head -1', '1\n'],
    ['timeout 0.1 node -e "setInterval(() => 1, 5)" &> /dev/null; echo $?', '124\n'],
  ])('runs in %s', async (line, output) => {
    expect(await session().run(line)).toEqual({ output, exitCode: 0 });
  });

  test('is not taken from the working directory', async () => {
    expect((await session('.').run('node')).output).toBe('bash: node: command not found\n');
  });

  test('is a batch file that gets its words unchanged, or not at all', () => {
    expect(batchLine(['C:\\a b\\npm.cmd', 'i', 'a&b', 'c d\\'])).toBe('""C:\\a b\\npm.cmd" i "a&b" "c d\\\\""');
    expect(() => batchLine(['npm.cmd', '%PATH%'])).toThrow('a batch file cannot get');
  });
});
