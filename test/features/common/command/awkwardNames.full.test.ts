import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { shellLine, shellText } from '../../../../src/base/text/shell';
import { spawnSync } from '../../../childProcess.mjs';
import { everyNth } from '../../../long';
import { Sandbox } from '../../../process/sandbox';

const server = ['--bootstrap-server', 'localhost:9094'];
const awkwardTexts = ['z$(touch RAN)', 'z`touch RAN`', "z';touch RAN;'", 'z "b" & touch RAN', "z\\'$(touch RAN)'"];

function newSandbox() {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  return sandbox;
}

/** Runs each command that the texts suggest with this name, as if it were pasted. */
function expectHarmless(sandbox, texts, name) {
  const lines = texts.flatMap((text) => text.split('\n')).filter((line) => line.includes('touch RAN'));
  // A suggestion follows a colon, a bracket or a prompt. A command in a cause is the user's own.
  const suggested = lines.flatMap((line) => /(?<=: +|\(|^ +(?:\$ )?)kafka-[a-z-]+ .*touch RAN.*/.exec(line) ?? []);
  const word = shellText([name]).slice(1, -1);
  expect(suggested.length).toBeGreaterThan(0);
  for (const line of new Set(suggested)) {
    expect(line).toContain(word);
    const end = line.indexOf(' ', line.lastIndexOf(word) + word.length);
    const command = (end < 0 ? line : line.slice(0, end)).replace(/\)?[.,]?$/, '');
    expect(sandbox.shell(command).stderr, command).not.toContain('bash:');
  }
  expect(existsSync(join(sandbox.folder, 'RAN'))).toBe(false);
}

const textOf = (sandbox, words) => Object.values(sandbox.run(words)).join('\n');

// These two tests find a suggestion that quotes nothing. The next one tries each text in each shell.
test.each(everyNth(3, awkwardTexts, 2))('the group %s stays text in each suggestion', (group) => {
  const sandbox = newSandbox();
  const run = (...words) => expect(sandbox.run(words), words.join(' ')).toMatchObject({ exitCode: 0 });
  run('kafka-lab', 'init', '--seed', '7', '--broker-config', 'offsets.topic.replication.factor=1');
  run('kafka-topics', ...server, '--create', '--topic', 'orders', '--replica-assignment', '3');
  run('kafka-lab', 'produce', 'orders', 'a', 'b', 'c');
  for (const id of ['a', 'b', 'c', group])
    run('kafka-console-consumer', ...server, '--topic=orders', `--group=${id}`, '--from-beginning', '--max-messages=1');
  writeFileSync(join(sandbox.folder, 'd.json'), '{"partitions":[{"topic":"orders","partition":0,"offset":3}]}');
  run('kafka-delete-records', ...server, '--offset-json-file', 'd.json');
  const views = () =>
    [['status'], ['explain'], ['explain', '--all'], ['explain', group]].map((words) =>
      textOf(sandbox, ['kafka-lab', ...words]),
    );
  const behindStart = views();
  run('kafka-lab', 'broker', 'stop', '1', '2', '3');
  expectHarmless(sandbox, [...behindStart, ...views()], group);
});

test.each(everyNth(3, awkwardTexts))('the path %s stays text in each suggestion', (name) => {
  const sandbox = newSandbox();
  const kafkaLab = (...words) => textOf(sandbox, ['kafka-lab', ...words]);
  mkdirSync(join(sandbox.folder, name));
  writeFileSync(join(sandbox.folder, name, 'bad.md'), '---\nid: bad\n---\n');
  writeFileSync(join(sandbox.folder, name, 'book.md'), '```console\n$ echo a\nb\n```\n');
  const texts = [
    kafkaLab('init', '--seed', '7'),
    ...[1, 2].map(() => kafkaLab('export', `${name}/copy.db`)),
    kafkaLab('import', `${name}/copy.db`),
    kafkaLab('lab', 'start', `${name}/bad.md`),
    ...['bad', 'book'].flatMap((file) =>
      [[], ['--yes']].map((yes) => kafkaLab('lab', 'run', `${name}/${file}.md`, ...yes)),
    ),
    kafkaLab('broker', 'restart', '1', '--broker-config', `${name}=1`),
  ];
  expectHarmless(sandbox, texts, name);
});

const shells = ['sh', 'bash', 'zsh', 'fish'].filter((shell) => spawnSync(shell, ['-c', 'true']).status === 0);

test.each(shells)('%s reads each value as one word', (shell) => {
  const words = [...awkwardTexts, '', '=ls', '~', 'a\\\\b', 'a\\', '*', '#', '한글'];
  const { stdout } = spawnSync(shell, ['-c', shellLine`printf '[%s]' ${words} x=${'a b'}`], { encoding: 'utf8' });
  expect(stdout).toBe([...words, 'x=a b'].map((word) => `[${word}]`).join(''));
});

test('a hand-in never begins with a dash', () => {
  const sandbox = newSandbox();
  expect(sandbox.run('kafka-lab lab start 1')).toMatchObject({ exitCode: 0 });
  expect(sandbox.run(['kafka-lab', 'lab', 'hand-in', '--name', '(Kim)']).stdout).toMatch(/^Wrote Kim-/);
});
