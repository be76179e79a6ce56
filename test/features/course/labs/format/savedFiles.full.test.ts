import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { projectFolder, Sandbox } from '../../../../process/sandbox';

const sandbox = new Sandbox();
beforeEach(() => {
  mkdirSync(sandbox.folder, { recursive: true });
});
afterEach(() => sandbox.remove());

const labText = readFileSync(join(projectFolder, 'fixtures/labs/01-a-topic.md'), 'utf8').replace(
  'id: a-topic',
  'id: saved',
);
const crlf = (text: string) => text.replaceAll('\n', '\r\n');
/** The ways in which editors and users save a text. */
const saveFormats: readonly (readonly [string, (text: string) => string | Buffer])[] = [
  ['with a byte order mark', (text) => `\ufeff${text}`],
  ['with CRLF', crlf],
  ['with both', (text) => `\ufeff${crlf(text)}`],
  ['in UTF-16', (text) => Buffer.from(`\ufeff${crlf(text)}`, 'utf16le')],
];
const outputOf = (command: string) => {
  const answer = sandbox.run(command);
  expect(answer, command).toMatchObject({ stderr: '', exitCode: 0 });
  return answer.stdout;
};

test('no-break spaces from a web page become spaces', () => {
  const file = join(sandbox.folder, 'saved.md');
  writeFileSync(file, labText.replaceAll('### Hint if topic', '###\u00a0Hint\u00a0if\u00a0topic'));
  outputOf(`kafka-lab lab lint ${file} --yes`);
});

test.each([...saveFormats, ['with a space after ---', (text: string) => text.replaceAll('---\n', '--- \n')] as const])(
  'a lab file is read after it was saved %s',
  (_, save) => {
    const file = join(sandbox.folder, 'saved.md');
    writeFileSync(file, save(labText));
    outputOf(`kafka-lab lab lint ${file} --yes`);
    expect(outputOf('kafka-lab lab start saved.md')).toContain('1. Create a topic');
    outputOf('kafka-lab lab start saved.md --again');
    expect(outputOf('kafka-lab lab')).toContain('Create the topic `orders`');
    const before = readFileSync(file);
    outputOf(`kafka-lab lab run ${file} --yes --update`);
    expect(readFileSync(file)).toEqual(before);
  },
);

// A hand-in is the file with a student's results. `kafka-lab lab report` prints a table of such files.
test.each(saveFormats)('lab report reads a hand-in that was saved %s', (_, save) => {
  outputOf('kafka-lab lab start 1');
  outputOf('kafka-lab lab hand-in --name kim --out kim.json');
  const path = join(sandbox.folder, 'kim.json');
  writeFileSync(path, save(readFileSync(path, 'utf8')));
  expect(JSON.parse(outputOf('kafka-lab lab report . --format json')).data).toMatchObject([{ name: 'kim' }]);
});

test('a hand-in that cannot be read is listed by name, with any file extension', () => {
  outputOf('kafka-lab lab start 1');
  outputOf('kafka-lab lab hand-in --name kim --out kim.json');
  const text = readFileSync(join(sandbox.folder, 'kim.json'), 'utf8');
  writeFileSync(join(sandbox.folder, 'lee.json.txt'), text.slice(0, 300));
  const { stdout, stderr, exitCode } = sandbox.run('kafka-lab lab report .');
  expect(exitCode).toBe(1);
  expect(stdout).toMatch(/^kim /m);
  expect(stderr).toMatch(/^lee\.json\.txt was handed in and cannot be read/);
});
