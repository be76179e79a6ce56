import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { Sandbox } from '../../../../process/sandbox';
import { labsFolder } from '../builtInLabs';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

function lint({
  id = 'mine',
  requires = '',
  text = '',
  command = 'true',
  check = 'broker 3 stopped',
  more = '',
  options = '',
}) {
  const lab = `---
id: ${id}
title: Mine
minutes: 1
profiles: [4.3-kraft]
requires: [${requires}]
---

## 1. Stop

${text}

\`\`\`console
$ kafka-lab broker stop 3
$ ${command}
\`\`\`

\`\`\`check
${check}
\`\`\`

${more}

## 2. Rest
`;
  writeFileSync(join(sandbox.folder, 'mine.md'), lab);
  return sandbox.run(`kafka-lab lab lint mine.md --yes ${options}`.trim());
}

describe.each([
  [
    'a term of a built-in lab',
    { requires: 'a-topic', text: 'The truncation.' },
    '"truncation" is used before it was taught: by',
  ],
  [
    'a tool',
    { requires: 'a-topic', command: 'kafka-transactions --version >version.txt' },
    'kafka-transactions is used before',
  ],
  ['the id of a built-in lab', { id: 'a-topic' }, 'kafka-lab uses the id a-topic itself'],
])('%s', (_, parts, message) => {
  test('is a warning', () => {
    const { stdout, stderr, exitCode } = lint(parts);
    expect([stderr, exitCode]).toEqual(['', 0]);
    expect(stdout).toContain(`mine.md:1: warning: ${message}`);
    expect(stdout).toMatch(/\nok mine\.md\n$/);
  });

  test('is an error with --strict', () => {
    const { stdout, exitCode } = lint({ ...parts, options: '--strict' });
    expect(exitCode).toBe(1);
    expect(stdout).toContain(`mine.md:1: ${message}`);
  });
});

test('a lab without requires may use any term and tool', () => {
  const parts = { text: 'The truncation.', command: 'kafka-transactions --version >version.txt', options: '--strict' };
  expect(lint(parts)).toMatchObject({ stdout: 'ok mine.md\n', exitCode: 0 });
});

describe('a step that passes without a key command', () => {
  const warningsOf = (parts: Parameters<typeof lint>[0]) => lint(parts).stdout.match(/(?<=pass step 1 without )".*"/g);

  test('gets a warning that names its last action', () => {
    expect(warningsOf({ command: 'kafka-lab broker stop 2' })).toEqual(['"kafka-lab broker stop 2"']);
    expect(warningsOf({ check: '' })).toEqual(['"kafka-lab broker stop 3"']);
  });

  test('gets a warning for an earlier fault', () => {
    const command = 'kafka-lab fault lose-disk 3\n$ kafka-lab broker stop 2';
    expect(warningsOf({ command, check: 'brokers running 1' })).toEqual(['"kafka-lab fault lose-disk 3"']);
    expect(warningsOf({ command, check: 'brokers running 1\nhappened lost disk' })).toBeNull();
  });

  test('gets a warning if it is done before its last command', () => {
    expect(lint({}).stdout).not.toContain('already done');
    const command = 'true\n$ kafka-lab clock advance 1m\n$ true';
    expect(lint({ command }).stdout).toContain('step 1 is already done after "true"');
  });

  test('gets a warning for a failover that later commands take back', () => {
    const command = 'kafka-lab broker start 3\n$ kafka-lab broker stop 2';
    expect(warningsOf({ command, check: 'brokers running 1,3' })).toEqual(['"kafka-lab broker stop 3"']);
    expect(warningsOf({ command, check: 'brokers running 1,3\nhappened restart of 3' })).toBeNull();
  });

  test('gets no warning for waiting', () => {
    expect(warningsOf({ command: 'kafka-lab clock advance 10m' })).toBeNull();
  });

  test('gets a warning for a throttle that no check needs', () => {
    const original = readFileSync(join(labsFolder, '32-rehearse-on-a-copy.md'), 'utf8');
    writeFileSync(
      join(sandbox.folder, 'copy.md'),
      original.replace(/^(happened throttle.*|cluster (copied|sizes known))\n/gm, ''),
    );
    const { stdout } = sandbox.run('kafka-lab lab lint copy.md --yes');
    expect(stdout).toContain('pass step 1 without "kafka-lab init --like');
    expect(stdout).toContain('pass step 4 without "--throttle"');
  });
});

describe('choices that a learner can guess', () => {
  const question = '### Question\n\nWhich?\n\n- [ ] red\n- [x] yellow\n- [ ] blue\n\n';

  test('get a warning for each strategy that works', () => {
    const { stdout, exitCode } = lint({ more: question.repeat(3) });
    expect(exitCode).toBe(0);
    expect(stdout.match(/(?<=warning: ).* questions/g)).toEqual([
      'the second choice is right in 3 of 3 questions',
      'the longest choice is right in 3 of 3 questions',
    ]);
  });

  test('are also counted across short labs', () => {
    expect(lint({ more: question.repeat(2) }).stdout).toBe('ok mine.md\n');
    const files = ['a.md', 'b.md', 'c.md', 'd.md', 'e.md'];
    for (const file of files) copyFileSync(join(sandbox.folder, 'mine.md'), join(sandbox.folder, file));
    expect(sandbox.run(`kafka-lab lab lint ${files.join(' ')} --yes`).stdout).toContain(
      'e.md:1: warning: in these 5 files together, the second choice is right in 10 of 10 questions',
    );
  });
});

test('JSON keeps warnings apart from the findings', () => {
  const reportOn = (text: string) =>
    JSON.parse(lint({ requires: 'a-topic', text, options: '--format json' }).stdout).data;
  expect(reportOn('')).toEqual([{ file: 'mine.md', findings: [] }]);
  expect(reportOn('The truncation.')).toMatchObject([
    { findings: [], warnings: [{ line: 1, message: expect.stringContaining('"truncation"') }] },
  ]);
});

test('a mistake of lint that ends the shell does not fail the lab', () => {
  const command = 'kafka-lab broker stop 2 2>/dev/null || exit';
  const { stdout, exitCode } = lint({ command, options: '--shell' });
  expect(exitCode).toBe(0);
  expect(stdout).toContain('warning: lint could not finish one of its tests: This command ended the shell');
});

test('lab start says which of two labs with the same id it continues', () => {
  lint({});
  const mine = readFileSync(join(sandbox.folder, 'mine.md'), 'utf8');
  writeFileSync(join(sandbox.folder, 'other.md'), mine.replace('Mine', 'Other').replace('1. Stop', '1. Halt'));
  const start = (words: string) => sandbox.run(`kafka-lab lab start ${words}`).stdout;
  expect(start('mine.md --yes')).toContain('1. Stop');
  expect(start('mine.md --yes')).not.toContain('same id');
  expect(start('other.md')).toContain('You continue "Mine", which has the same id.');
  expect(start('other.md --again')).toContain('1. Halt');
});
