import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { needBuild } from '../../../builtPackage.mjs';
import { Sandbox } from '../../../process/sandbox';
import { failed } from '../../../uncheckedFailures';
import { originals, sampleFiles, testLint, translations } from './builtInLabs';

// `timeline --html` and `--shell` use built files.
needBuild();

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

testLint(sampleFiles);

test.each(originals)('%s has a Korean translation', (name) => {
  expect(translations).toContain(name.replace(/\.md$/, '.ko.md'));
});

/** A lab with one step. A test replaces one of its parts with a mistake. */
const lab = ({
  front = 'profiles: [4.3-kraft]',
  block = '$ kafka-lab broker stop 1\n',
  check = 'broker 1 stopped',
  more = '',
}) => `---
id: tried
title: Tried
minutes: 1
${front}
---

## 1. Stop

\`\`\`console
${block}\`\`\`

\`\`\`check
${check}
\`\`\`

${more}
`;

describe('a lab is refused', () => {
  const lint = (text: string, options = '--yes') => {
    const file = join(sandbox.folder, 'tried.md');
    writeFileSync(file, text);
    return sandbox.run(`kafka-lab lab lint ${file} ${options}`);
  };

  test('only if it has mistakes: the unchanged lab passes', () => {
    expect(lint(lab({}))).toMatchObject({ stderr: '', exitCode: 0 });
  });

  test.each([
    [
      'an expected output that the command does not print',
      { block: '$ kafka-lab broker stop 1\nBye.\n' },
      /tried\.md:11: .*broker stop 1\n.*- Bye\./,
    ],
    [
      'a check that fails',
      { check: 'broker 2 stopped' },
      /a check fails: "broker 2 stopped": .*is running, but should be stopped/,
    ],
    [
      'a check that passes before the commands run',
      { check: 'broker 2 running' },
      /already pass before its commands run/,
    ],
    [
      'a check of an unknown property',
      { check: 'orders-0 leeder 1' },
      /tried\.md:15: .*Did you mean .orders-0 leader 1/,
    ],
    [
      'a hint that is never shown',
      { more: '### Hint if broker 3 stopped\n\nStart it.' },
      /condition of a hint is never met/,
    ],
    [
      'a required lab that does not exist',
      { front: 'profiles: [4.3-kraft]\nrequires: [nothing]' },
      /it requires nothing, and there is no such lab/,
    ],
    ['an unknown profile', { front: 'profiles: [1.0]' }, /profiles takes a list of/],
    ['an unknown field', { front: 'profiles: [4.3-kraft]\nlevel: 1' }, /the front matter has no field level/],
    ['an unknown heading', { more: '### Hints\n' }, /"### Hints" is not one of/],
    [
      'a question without a right answer',
      { more: '### Question\n\nWhich?\n\n- [ ] this\n' },
      /no choice is marked as right/,
    ],
    [
      'a block for a profile that the lab does not list',
      { more: '```console 2.8-zk\n$ kafka-lab status\n```\n' },
      /2\.8-zk is not a profile or a variant of the lab/,
    ],
  ])('for %s', (_name, wrong, message) => {
    const answer = lint(lab(wrong));
    expect(answer.exitCode).toBe(1);
    expect(answer.stdout).toMatch(message);
  });

  test('until the user agrees to its commands', () => {
    const answer = lint(lab({}), '');
    expect(answer).toMatchObject({ exitCode: 1, stdout: '' });
    expect(answer.stderr).toMatch(/would run 1 command\. Read it, then agree with --yes/);
  });

  test('if it needs other programs, unless --shell is given', () => {
    const block = '$ uname >/dev/null; kafka-lab broker stop 1\n';
    expect(lint(lab({ block }))).toMatchObject({ exitCode: 1, stdout: '' });
    expect(lint(lab({ block })).stderr).toMatch(/this command starts the program uname/);
    expect(lint(lab({ block }), '--yes --shell')).toMatchObject({ stderr: '', exitCode: 0 });
  });
});

test('--update writes the output into the file, with a block for each profile that differs', () => {
  const file = join(sandbox.folder, 'updated.md');
  const block =
    '$ kafka-topics --bootstrap-server localhost:9092 --describe --topic a\nold\n$ kafka-lab broker stop 1\n';
  writeFileSync(file, lab({ front: 'profiles: [4.3-kraft, 3.9-kraft, 2.8-zk]', block }));
  expect(sandbox.run(`kafka-lab lab run ${file} --yes`).exitCode).toBe(1);
  expect(sandbox.run(`kafka-lab lab run ${file} --yes --update`)).toMatchObject({ stderr: '', exitCode: 0 });
  expect(sandbox.run(`kafka-lab lab run ${file} --yes`)).toMatchObject({ stderr: '', exitCode: 0 });
  expect(sandbox.shell(`grep -c '^...console' ${file}; grep '^...console 2.8-zk' ${file}`).stdout).toBe(
    '3\n```console 2.8-zk\n',
  );
});

test('--update writes the output into translations too', () => {
  const file = join(sandbox.folder, 'updated.md');
  const korean = join(sandbox.folder, 'updated.ko.md');
  const block = '$ kafka-lab broker stop 1\n';
  writeFileSync(korean, lab({ block, more: '글.' }));
  writeFileSync(file, lab({ block: `${block}$ kafka-lab broker stop 1\nwell\n` }));
  expect(failed(sandbox.run(`kafka-lab lab lint ${korean}`)).stdout).toContain(
    'console blocks are not those of the original',
  );
  expect(sandbox.run(`kafka-lab lab run ${file} --yes --update`)).toMatchObject({ stderr: '', exitCode: 0 });
  expect(sandbox.run(`kafka-lab lab lint ${korean}`)).toMatchObject({ stderr: '', exitCode: 0 });
  expect(readFileSync(korean, 'utf8')).toContain('브로커 1은 실행 중이 아닙니다\n');
  writeFileSync(korean, readFileSync(korean, 'utf8').replace('아닙니다', '맞습니다'));
  expect(failed(sandbox.run(`kafka-lab lab lint ${korean} --yes`)).stdout).toContain('+ 브로커 1은 실행 중이 아닙니다');
  expect(readFileSync(korean, 'utf8')).toContain('글.');
  expect(sandbox.run(`kafka-lab lab run ${korean} --yes`).stderr).toMatch(/is a translation/);
});

test('a lab with variants is run in each variant, with separate blocks if they differ', () => {
  const file = join(sandbox.folder, 'varied.md');
  const front = 'profiles: [4.3-kraft]\nvariants:\n  - [kafka-lab broker stop 1]\n  - [kafka-lab broker stop 2]';
  const solved = (second: string) =>
    `${lab({ front, block: '$ true\n', check: 'brokers alive 1,2,3' }).replace('```console\n$ true\n```\n', '')}
### Solution

\`\`\`console variant-1
$ kafka-lab broker start 1
\`\`\`

\`\`\`console variant-2
${second}
\`\`\`
`;
  writeFileSync(file, solved('$ kafka-lab broker start 2'));
  expect(sandbox.run(`kafka-lab lab lint ${file} --yes`)).toMatchObject({ stderr: '', exitCode: 0 });
  writeFileSync(file, solved('$ kafka-lab broker start 1'));
  const { stdout } = failed(sandbox.run(`kafka-lab lab lint ${file} --yes`));
  expect(stdout).toContain('4.3-kraft, variant 2: after this step a check fails');
  expect(stdout).toContain('+ broker 1 is already running');
});

test('with --shell a file can call tools from other programs, and can end its shell', () => {
  const file = join(sandbox.folder, 'runbook.md');
  const run = (command: string) => {
    writeFileSync(file, `# Runbook\n\n\`\`\`console\n$ kafka-lab init --seed 7 >/dev/null\n$ ${command}\n\`\`\`\n`);
    return sandbox.run(`kafka-lab lab run ${file} --yes --shell`);
  };
  expect(run('env kafka-lab assert "broker 1 running"')).toMatchObject({ stderr: '', exitCode: 0 });
  // The bash of macOS has no BASHPID. Two tools in a pipeline must still get their own answers.
  const topic = '--bootstrap-server localhost:9092 --topic a';
  const pipeline = `unset BASHPID; kafka-lab --version | kafka-console-producer ${topic} 2>/dev/null`;
  expect(run(`${pipeline}; kafka-get-offsets ${topic} | grep -q :1$`)).toMatchObject({ stderr: '', exitCode: 0 });
  expect(run('exit 3')).toMatchObject({
    exitCode: 1,
    stderr: expect.stringMatching(/\.md:\d+: This command ended the shell.*exit 3\n$/),
  });
  writeFileSync(file, '# Nothing to run\n');
  expect(sandbox.run(`kafka-lab lab run ${file}`).stderr).toMatch(/has no console block/);
});

test('the lab that `lab new` writes passes lint', () => {
  expect(sandbox.run('kafka-lab lab new my-own')).toMatchObject({ stderr: '', exitCode: 0 });
  expect(sandbox.run('kafka-lab lab lint my-own.md --yes --strict')).toMatchObject({ stderr: '', exitCode: 0 });
  expect(sandbox.run('kafka-lab lab new my-own').stderr).toMatch(/There is a file my-own\.md already/);
});
