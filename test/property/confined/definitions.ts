import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { vi } from 'vitest';
import { cli } from '../../../src/cli/cli';
import type { CliContext } from '../../../src/features/common/command/context';
import { ownCommandNames } from '../../../src/host/shell/commandSearch';
import { toolNames } from '../../../src/kafka/tools/registry';
import { plainCommand } from '../../cli/plainCommand';
import { recordedCommands } from '../../kafka/parsing/recordings';
import { projectFolder, Sandbox } from '../../process/sandbox';

// The commands and options come from the program's definitions, so a new one is tested without a change here.

export interface Parameter {
  /** The name of an option. An argument has none. */
  readonly option?: string;
  readonly hasValue: boolean;
  readonly isRequired?: boolean;
  readonly choices?: readonly string[] | undefined;
}

export interface Definition {
  readonly words: readonly string[];
  readonly parameters: readonly Parameter[];
  /** Arguments with which the command comes further than its parser. */
  readonly examples?: readonly (readonly string[])[];
}

/** The program could ask a name server about any other text. */
function addressesFor(flags: string): readonly string[] | undefined {
  if (/<(?:address|host)>/.test(flags)) return ['127.0.0.1'];
  return flags.includes('<brokers>') ? ['127.0.0.1:9092'] : undefined;
}

/** All commands of kafka-lab, also the hidden ones. */
export async function ownCommands(): Promise<readonly Definition[]> {
  const parse = vi.spyOn(Command.prototype, 'parseAsync').mockResolvedValue(new Command());
  // `shell` is the command that defines all others.
  await cli({ argv: ['shell'], language: 'en', ...plainCommand() } as unknown as CliContext);
  const program = parse.mock.contexts[0] as Command;
  parse.mockRestore();
  const definitionsOf = (command: Command, words: readonly string[]): Definition[] => [
    {
      words,
      parameters: [
        ...command.registeredArguments.map((each) => ({
          hasValue: true,
          isRequired: each.required,
          choices: each.argChoices,
        })),
        ...command.options
          .filter(({ long, hidden }) => !(long === '--lang' && hidden))
          .map((each) => ({
            option: each.long ?? each.short!,
            hasValue: each.required || each.optional,
            isRequired: each.mandatory,
            choices: each.argChoices ?? addressesFor(each.flags),
          })),
      ],
    },
    ...command.commands.flatMap((each) => definitionsOf(each, [...words, each.name()])),
  ];
  return definitionsOf(program, ['kafka-lab']);
}

const optionsIn = (text: string): readonly Parameter[] =>
  [...new Set(text.match(/(?<![\w-])--[a-z][\w.-]*\w/g))].map((option) => ({ option, hasValue: true }));

/** Kafka's tools, with the options of their help and with recorded calls. */
export function kafkaTools(): readonly Definition[] {
  // An example must be quick, and must name no path and no other computer.
  const isHarmless = (word: string) => !/\/|\d{4}|[a-z]:\d/i.test(word.replace(/localhost:\d+/g, ''));
  const recorded = recordedCommands().filter(({ argv }) => argv.every(isHarmless));
  const sandbox = new Sandbox();
  try {
    sandbox.run('kafka-lab init');
    return toolNames.map((name) => {
      const { stdout, stderr } = sandbox.run([name, '--help']);
      const examples = recorded.filter(({ tool }) => tool === name).map(({ argv }) => argv);
      return { words: [name], parameters: [{ hasValue: true }, ...optionsIn(stdout + stderr)], examples };
    });
  } finally {
    sandbox.remove();
  }
}

/** The simulated `docker`. It exports no list of its commands, so this reads the tables in its source. */
export function dockerCommands(): readonly Definition[] {
  const folder = join(projectFolder, 'src/features/operations/docker');
  const textOf = (name: string) => readFileSync(join(folder, name), 'utf8');
  const files = readdirSync(folder).filter((name) => /^\w+\.ts$/.test(name));
  const parameters = [{ hasValue: true }, ...optionsIn(files.map(textOf).join('\n'))];
  const names = new Set([...textOf('docker.ts').matchAll(/^ {2}'?([a-z ]+)'?: \(/gm)].map(([, name]) => name!));
  return [...names].flatMap((name) =>
    [['docker'], ['docker', 'compose']].map((start) => ({ words: [...start, ...name.split(' ')], parameters })),
  );
}

/** The shell's builtins and programs. Each parses its own options, so each gets every letter. */
export function shellCommands(): readonly Definition[] {
  const letters = [...'abcdefghiklmnoprstuvwxzCFLPRT'].map((letter) => ({ option: `-${letter}`, hasValue: true }));
  return ownCommandNames.map((name) => ({ words: [name], parameters: [{ hasValue: true }, ...letters] }));
}
