import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { displayWidth } from '../../src/base/text/columns';
import { tools } from '../../src/kafka/tools/registry';
import { projectFolder, Sandbox } from '../process/sandbox';
import { pathsBelow } from '../projectFiles';
import { commands, help, helps, sections } from './helpTexts';

const readme = readFileSync(join(projectFolder, 'README.md'), 'utf8');
const docs = pathsBelow(join(projectFolder, 'docs')).filter(
  (name) => name.endsWith('.md') && !name.endsWith('commands.md'),
);
const texts = [readme, ...docs.map((name) => readFileSync(join(projectFolder, 'docs', name), 'utf8'))];

describe('kafka-lab --help', () => {
  const where = new Sandbox();
  afterAll(() => where.remove());

  test('matches kafka-lab help, and --version prints the version', () => {
    expect(where.run('kafka-lab help broker stop')).toEqual(where.run('kafka-lab broker stop --help'));
    expect(where.run('kafka-lab help').stdout).toContain('kafka-lab --version');
    expect(where.run('kafka-lab --version').stdout).toMatch(/^kafka-lab \d+\.\d+\.\d+, which simulates Kafka .*4\.3/);
  });

  test('is what a command without its subcommand prints as an error', () => {
    const text = where.run('kafka-lab help broker').stdout;
    expect(where.run('kafka-lab broker')).toEqual({ stdout: '', stderr: text, exitCode: 2 });
    expect(where.run('kafka-lab')).toEqual({
      stdout: '',
      stderr: expect.stringContaining('kafka-lab help --all'),
      exitCode: 2,
    });
  });

  test('begins with the commands for newcomers', () => {
    const names = helps.get('')!.match(/(?<=^ {2})[a-z][a-z-]+/gm)!;
    expect(names.slice(0, 10).join(' ')).toBe(
      'learn tour lab init broker status explain kafka-topics kafka-configs kafka-leader-election',
    );
  });

  test.each(['en', 'ko'])("names Kafka's tools (%s)", async (language) => {
    expect((await help('', language)).match(/[a-z-]+/g)).toEqual(expect.arrayContaining(Object.keys(tools)));
  });

  test.each([70, 80])('wraps every description at %i columns', async (columns) => {
    for (const name of commands) {
      const lines = (await help(name, 'en', columns))
        .split(/^Examples?:/m)[0]!
        .split('\n')
        .slice(1);
      expect(
        lines.filter((line) => line.length > columns && /\S \S+$/.test(line)),
        name,
      ).toEqual([]);
    }
  });

  test.each(commands)('%s: every option and argument has a description', (name) => {
    const parts = sections(helps.get(name)!);
    const entries = [...(parts.get('Options:') ?? []), ...(parts.get('Arguments:') ?? [])];
    expect(entries.length).toBeGreaterThan(0);
    expect(entries.filter((line) => !/^ {2}\S.*? {2,}\S/.test(line))).toEqual([]);
  });
});

describe('help in Korean', () => {
  test.each([...helps.keys()])('kafka-lab %s: every text is translated, and lines fit the terminal', async (name) => {
    const text = await help(name, 'ko');
    expect(text).not.toMatch(/\[options\]|\[command\]|choices:|default:/);
    const [usage, description, ...lists] = text.split('\n\n');
    const examples = lists.pop()!.split('\n');
    const isListOfTools = (line) => line.split(/[, ]+/).every((word) => word === '' || word in tools);
    const entries = lists
      .flatMap((list) => list.replaceAll(/\n {5,}/g, ' ').split('\n'))
      .filter((line) => !isListOfTools(line));
    const headingsAndComments = examples.filter((line) => !line.startsWith(' ') || line.includes(' # '));
    // Ignore the parts that are always Korean: the notes "(choices: ...)" and "(default: ...)", and the placeholders
    // "[options]" and "[command]". They would hide an untranslated text in the same line.
    const untranslated = [usage!, description!, ...entries, ...headingsAndComments].filter(
      (line) => !/\p{Script=Hangul}/u.test(line.replace(/\((?:선택지|기본값):.*|\[(?:옵션|명령)\]/g, '')),
    );
    expect(untranslated).toEqual([]);
    const lines = [description!, ...lists].join('\n').split('\n');
    expect(lines.filter((line) => displayWidth(line) > 80)).toEqual([]);
  });
});

describe('the options in README and docs', () => {
  const optionsInHelp = (name: string) => [...(helps.get(name) ?? '').matchAll(/--[a-z-]+/g)].map(([option]) => option);
  const documentedOptions = texts.flatMap((text) =>
    [...text.matchAll(/kafka-lab ([a-z]+)((?: [^\n`&|#]*)?)/g)].flatMap(([, name, words]) =>
      [...words!.matchAll(/--[a-z][a-z-]*/g)].map(([option]) => [name!, option] as const),
    ),
  );

  test.each([...new Map(documentedOptions.map((each) => [each.join(' '), each])).values()])(
    '%s %s exists',
    (name, option) => {
      const inner = [...helps.keys()].filter((command) => command === name || command.startsWith(`${name} `));
      // Every command has --lang, also if its help leaves it out.
      expect(inner.length > 0 ? ['--lang', ...inner.flatMap(optionsInHelp)] : []).toContain(option);
    },
  );

  test('are found in the texts', () => expect(documentedOptions.length).toBeGreaterThan(8));
});
