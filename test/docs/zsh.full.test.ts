import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { marked } from 'marked';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { needsMoreLines } from '../../src/base/text/typedWords';
import { parseConsoleEntries } from '../../src/features/course/labs/format/consoleText';
import { spawnSync } from '../childProcess.mjs';
import { help, helps } from '../cli/helpTexts';
import { hasGnuShell, hasZsh } from '../machine';
import { projectFolder } from '../process/sandbox';

// The prompt of zsh differs from that of bash: it knows no comments, refuses a pattern without a match, and does not
// split a variable into words. So each command that we show must give its programs the same words in both shells.

/** The shells find no program. They print its words instead, in one write, because a pipeline runs in parallel. */
const prelude = `
report() { local line; printf -v line '<%s>' "$@"; printf '%s\\n' "\${line//$'\\n'/ }" >&3; }
command_not_found_handle() { report "$@"; }
command_not_found_handler() { report "$@"; }
kill() { report kill; }
exit() { report exit "$@"; }
cd() { report cd "$@"; }
exec 3>&1 >/dev/null; PS1= PS2= PATH=/nowhere`;

const shells = { bash: ['--norc', '--noediting', '-i'], zsh: ['-f', '-i', '+Z'] };

/** For each command, the words that its programs get when it is pasted at the shell's prompt. */
function paste(shell: keyof typeof shells, commands: readonly string[]): readonly string[] {
  const cwd = mkdtempSync(join(tmpdir(), 'kafka-lab-test-'));
  // The pages about drills and practice name the reader's files with a pattern.
  mkdirSync(join(cwd, 'our-drills'));
  writeFileSync(join(cwd, 'our-drills/01-mine.md'), '');
  mkdirSync(join(cwd, 'our-topics'));
  writeFileSync(join(cwd, 'our-topics/mine.yaml'), '');
  // An absolute path would name a real program or file. No program answers here, so a loop that waits runs only once.
  const harmless = (command: string) =>
    command.replaceAll(/(?<=^|[\s>])\/(?=\w)/g, './').replaceAll(/(?<=; do sleep \d+); done/g, '; break; done');
  const lines = commands.map((command, index) => `report NEXT ${index}\n${harmless(command)}\nwait`);
  const { stdout } = spawnSync(shell, shells[shell], {
    cwd,
    input: `${[prelude, ...lines].join('\n')}\n`,
    env: { PATH: process.env.PATH, HOME: cwd, LC_ALL: 'C.UTF-8' },
    stdio: ['pipe', 'pipe', 'ignore'],
    encoding: 'utf8',
    timeout: 60_000,
    // Without a session of its own, an interactive shell would read from the terminal that runs the tests.
    detached: true,
  });
  rmSync(cwd, { recursive: true });
  const results = commands.map(() => `${shell} did not reach it`);
  for (const part of stdout.replaceAll(cwd, '~').split('<NEXT><').slice(1)) {
    const [index, ...calls] = part.trimEnd().split('\n');
    results[Number.parseInt(index!, 10)] = calls.sort().join(' ');
  }
  return results;
}

function differences(commands: readonly string[]): readonly string[] {
  const [bash, zsh] = [paste('bash', commands), paste('zsh', commands)];
  return commands.flatMap((command, at) =>
    bash[at] === zsh[at] ? [] : `${command}\nbash: ${bash[at]}\nzsh: ${zsh[at]}`,
  );
}

const commandStart =
  /^(?:\w+=\S* )*(?:\S*\/)?(?:kafka-[a-z-]+(?:\.sh)?|zookeeper-[a-z-]+|docker|npm|npx|eval|echo|printf|kcat) /;
/** A synopsis, such as `kafka-lab drill apps [NAME]`, is not meant to be pasted. */
const synopsis = /\[[A-Z-]|<[a-z]+>/;
const isCommand = (text: string) => commandStart.test(text) && !synopsis.test(text) && !needsMoreLines(text);

function commandsInMarkdown(text: string): readonly string[] {
  const commands: string[] = [];
  marked.walkTokens(marked.lexer(text), (token) => {
    if (token.type === 'codespan' && isCommand(token.text)) commands.push(token.text);
    // The reader saves a script with a first line such as #!/bin/sh, and does not paste it.
    if (token.type !== 'code' || token.text.startsWith('#!')) return;
    const [language = ''] = (token.lang ?? '').split(' ');
    if (language === 'console') commands.push(...parseConsoleEntries(token.text).map(({ command }) => command));
    if (['', 'sh', 'bash'].includes(language) && token.text.split('\n').some(isCommand)) commands.push(token.text);
  });
  return commands;
}

/** The lines of this section of the guide for the installation are not meant for zsh. */
const windowsShells = /^### PowerShell, cmd and Git Bash$.*?(?=^#)/ms;

function textsIn(folder: string, ending: string): readonly string[] {
  const names = readdirSync(join(projectFolder, folder), { recursive: folder !== '.', encoding: 'utf8' });
  return names
    .filter((name) => name.endsWith(ending))
    .map((name) => readFileSync(join(projectFolder, folder, name), 'utf8').replace(windowsShells, ''));
}

const stringsIn = (value: unknown): readonly string[] =>
  typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(stringsIn);
const inPages = (folder: string) => textsIn(folder, '.md').flatMap(commandsInMarkdown);
const inYaml = (folder: string) =>
  textsIn(folder, '.yaml')
    .flatMap((text) => stringsIn(parse(text)))
    .flatMap((text) => (isCommand(text) ? text : commandsInMarkdown(text)));

const sources: Readonly<Record<string, () => Promise<readonly string[]> | readonly string[]>> = {
  help: async () =>
    [...helps.values(), await help('', 'ko')]
      .flatMap((text) => text.match(/(?<=^ {2})\S.*/gm) ?? [])
      .filter((line) => isCommand(line) && !/^\S+ {2}/.test(line)),
  'the READMEs': () => inPages('.'),
  'the manual': () => inPages('docs'),
  'labs and their hints': () => [...inPages('fixtures/labs'), ...inYaml('fixtures/labs')],
  // A learner sees a look without its mark.
  drills: () => inPages('fixtures/drills').map((command) => command.replace(/ # look$/, '')),
  explain: () => inYaml('fixtures/explain'),
  'hints of commands': () =>
    textsIn('src', '.ts')
      .flatMap((code) => code.match(/(?<=(?:fixedCommand|suggested)`)[^`$]+(?=`)/g) ?? [])
      .filter(isCommand),
};

describe.runIf(hasZsh && hasGnuShell)('at the prompt of zsh', () => {
  test('the comparison finds a comment, a pattern and a variable with several words', () => {
    const failing = [
      'kafka-lab init # three brokers',
      'kafka-lab assert orders-* online',
      'B="--topic a"; kafka-topics $B',
    ];
    const found = differences([...failing, "echo a | kafka-lab assert 'orders-* online'"]);
    expect(found.map((text) => text.split('\n')[0])).toEqual(failing);
  });

  test.each(Object.keys(sources))('the commands of %s work as in bash', async (name) => {
    const commands = [...new Set(await sources[name]!())];
    expect(commands.length).toBeGreaterThan(20);
    expect(differences(commands)).toEqual([]);
  });
});
