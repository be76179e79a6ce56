import { expect } from 'vitest';
import { cli } from '../../src/cli/cli';
import type { CliContext } from '../../src/features/common/command/context';
import { plainCommand } from './plainCommand';

/** Runs kafka-lab in this process to get the help text of a command, such as "broker stop". */
export async function help(command: string, language = 'en', columns = 80): Promise<string> {
  const lines: string[] = [];
  const context = {
    argv: `${command || '--all'} --help`.split(' '),
    language,
    columns,
    ...plainCommand(),
    out: (line: string) => lines.push(line),
    err: (line: string) => lines.push(line),
  } as unknown as CliContext;
  expect(await cli(context)).toBe(0);
  return lines.join('\n');
}

/** The sections of a help text by heading. Wrapped entries are joined into one line. */
export function sections(text: string): ReadonlyMap<string, readonly string[]> {
  const parts = text.split(/\n(?=\S.*:\n)/).map((part): [string, string[]] => {
    const [heading = '', ...body] = part.split('\n');
    const joined = body.join('\n').replaceAll(/\n {10,}/g, '  ');
    return [heading, joined.split('\n').filter((line) => line.startsWith('  '))];
  });
  return new Map(parts);
}

/** The command names in a help text. */
function commandsIn(text: string): readonly string[] {
  const lists = [...sections(text)].filter(
    ([heading]) => !/^(?:Usage|Options|Arguments|Examples?|Kafka's tools|A first)/.test(heading),
  );
  const names = lists.flatMap(([, lines]) => lines.map((line) => /^ {2}([a-z-]+)/.exec(line)?.[1]));
  return names.filter((name) => name !== undefined && name !== 'help') as string[];
}

/** The help texts of kafka-lab and all its commands, by the command's name. kafka-lab itself has the name ''. */
export const helps: ReadonlyMap<string, string> = await allHelps();

/** All commands of kafka-lab, such as "broker" and "broker stop". */
export const commands: readonly string[] = [...helps.keys()].filter((name) => name !== '');

async function allHelps(): Promise<Map<string, string>> {
  const found = new Map([['', await help('')]]);
  for (const name of commandsIn(found.get('')!)) {
    found.set(name, await help(name));
    for (const inner of commandsIn(found.get(name)!)) found.set(`${name} ${inner}`, await help(`${name} ${inner}`));
  }
  return found;
}
