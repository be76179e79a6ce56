import { type Command, CommanderError } from 'commander';
import { SmallCache } from '../base/smallCache';
import { commandNameIn } from '../base/text/commandNames';
import { type CallOption, type CallReader, callOption, type TypedCall, typedCall } from '../base/typedCall';
import { readKafkaCall } from '../features/common/command/arguments/kafkaCall';
import type { CliContext } from '../features/common/command/context';
import { entryOf, programFor } from './cli';

/** Only the actions use a context, and none runs here. */
const noContext = undefined as unknown as CliContext;

/** These programs only read. Each has the commands of one entry. */
const programs = new Map<string | undefined, Command>();

/** The definitions of the commands that a call may mean. */
function readingProgram([first = '']: readonly string[]): Command {
  const entry = entryOf(first);
  if (!programs.has(entry)) programs.set(entry, programFor(noContext, entry));
  return programs.get(entry)!;
}

/** After each typed line, a lab reads all commands of its step again. A reading depends only on the words. */
const readCalls = new SmallCache<string, TypedCall | undefined>(500);

/** No feature may import the definitions of kafka-lab's commands, so a feature gets this reader in its context. */
export const readCall: CallReader = (words) => {
  const [program = '', ...argv] = words;
  const key = JSON.stringify(words);
  if (!readCalls.has(key))
    readCalls.set(key, commandNameIn(program) === 'kafka-lab' ? readOwnCall(argv) : readKafkaCall(words));
  return readCalls.get(key);
};

/** Reads a call of kafka-lab with commander and the definitions of the commands. */
function readOwnCall(typed: readonly string[]): TypedCall {
  const argv = typed[0] === 'help' ? [...typed.slice(1), '--help'] : typed;
  const verbs: string[] = [];
  const options: CallOption[] = [];
  let command = readingProgram(argv);
  let { operands, unknown } = parseOptions(command, argv, options);
  for (let next = subcommandOf(command, operands); next; next = subcommandOf(command, operands)) {
    command = next;
    verbs.push(command.name());
    const parsed = parseOptions(command, unknown, options);
    operands = [...operands.slice(1), ...parsed.operands];
    unknown = parsed.unknown;
  }
  if (unknown.some(isHelp)) options.push(callOption('help'));
  const parsed = { verbs, options, operands, strayWords: unknown.filter((word) => !isHelp(word)) };
  return typedCall('kafka-lab', parsed, command.declaredPurpose ?? { effect: 'reads' });
}

/** What the definitions of the commands that a call may mean say about an option, such as --racks. */
export function ownOptionHelp(argv: readonly string[], option: string): readonly string[] {
  const helpIn = ({ options, commands }: Command): readonly string[] => [
    ...options.filter(({ long }) => long === option).map(({ flags, description }) => `${flags} ${description}`),
    ...commands.flatMap(helpIn),
  ];
  return helpIn(readingProgram(argv));
}

const isHelp = (word: string): boolean => word === '--help' || word === '-h';

function subcommandOf({ commands }: Command, [name]: readonly string[]): Command | undefined {
  return commands.find((each) => each.name() === name);
}

/** Adds the command's own options to `found`, and returns the other words. */
function parseOptions(
  command: Command,
  words: readonly string[],
  found: CallOption[],
): ReturnType<Command['parseOptions']> {
  const own: CallOption[] = [];
  // Commander reports an option as an event. Its listeners would check the value, and keep it for the next call.
  Object.assign(command, {
    emit: (event: string, value?: string | null) =>
      own.push(callOption(event.replace('option:', ''), value ?? undefined)),
    error: (message: string) => {
      throw new CommanderError(1, 'missingValue', message);
    },
  });
  try {
    const rest = command.parseOptions([...words]);
    found.push(...own);
    return rest;
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    // The only error here is that the last word is an option without its value.
    const { operands, unknown } = parseOptions(command, words.slice(0, -1), found);
    return { operands, unknown: [...unknown, ...words.slice(-1)] };
  }
}
