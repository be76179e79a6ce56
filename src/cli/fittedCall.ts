import type { Argument, Command, Option } from 'commander';
import { unlessFailed } from '../base/unlessFailed';

/** A call of a command of kafka-lab, made of those typed words that the command accepts. */
export interface FittedCall {
  readonly words: readonly string[];
  /** The number of typed arguments that the call leaves out. */
  readonly unusedCount: number;
}

interface TypedOption {
  readonly option: Option | undefined;
  readonly value: string | undefined;
  readonly words: readonly string[];
}

/**
 * If a required argument is missing, the call shows the command's help.
 * @param isWanted selects the options that the call may keep
 */
export function fittedCall(
  command: Command,
  typed: readonly string[],
  isWanted: (option: Option) => boolean = () => true,
): FittedCall {
  const subcommand = command.commands.find((each) => each.name() === typed[0]);
  if (subcommand) return fittedCall(subcommand, typed.slice(1), isWanted);
  const { operands, options } = splitWords(command, typed);
  const expected = command.registeredArguments;
  const used: string[] = [];
  for (const operand of operands) {
    const argument = expected[used.length] ?? expected.find(({ variadic }) => variadic);
    if (argument && accepts(argument, operand)) used.push(operand);
  }
  const kept: Option[] = [];
  const optionWords = options.flatMap(({ option, value, words }) => {
    if (!option || isOnlyRefused(option) || !isWanted(option) || !accepts(option, value)) return [];
    if (kept.some((other) => excludes(option, other) || excludes(other, option))) return [];
    kept.push(option);
    return words;
  });
  const showsHelp =
    typed.some((word) => word === '--help' || word === '-h') ||
    !hasAction(command) ||
    expected[used.length]?.required === true ||
    command.options.some((option) => option.mandatory && !kept.includes(option));
  const names = pathTo(command).map((each) => each.name());
  const words = [...names, ...(showsHelp ? ['--help'] : [...used, ...optionWords])];
  return { words, unusedCount: operands.length - used.length };
}

/** A command hides the options that it knows only to refuse them, such as --after of a restart, and also --lang. */
const isOnlyRefused = ({ hidden, long }: Option): boolean => hidden && long !== '--lang';

function splitWords(command: Command, typed: readonly string[]): { operands: string[]; options: TypedOption[] } {
  const operands: string[] = [];
  const options: TypedOption[] = [];
  const allOptions = optionsBelow(pathTo(command)[0]!);
  const rest = [...typed];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (!isFlag(word)) {
      operands.push(word);
      continue;
    }
    const [flag, attached] = word.split(/=(.*)/s);
    const isNamed = ({ long, short }: Option) => flag === long || flag === short;
    const option = command.options.find(isNamed);
    const known = option ?? allOptions.find(isNamed);
    // The word after an unknown option is its value, unless no other word could be the argument.
    const takesValue = known ? known.required || known.optional : operands.length > 0 || rest.length > 1;
    const values = takesValue && attached === undefined && !isFlag(rest[0] ?? '') ? rest.splice(0, 1) : [];
    options.push({ option, value: attached ?? values[0], words: [word, ...values] });
  }
  return { operands, options };
}

function accepts(target: Argument | Option, value: string | undefined): boolean {
  if (value === undefined) return !target.required;
  if ('flags' in target && !target.required && !target.optional) return false;
  return unlessFailed(() => [target.parseArg?.(value, target.defaultValue)]) !== undefined;
}

const isFlag = (word: string): boolean => /^-\D/.test(word);
const pathTo = (command: Command): readonly Command[] => [...(command.parent ? pathTo(command.parent) : []), command];
/** The names of a command and of its parents, without `kafka-lab`. */
export const namesOf = (command: Command): readonly string[] =>
  pathTo(command)
    .slice(1)
    .map((each) => each.name());
const optionsBelow = ({ options, commands }: Command): readonly Option[] => [
  ...options,
  ...commands.flatMap(optionsBelow),
];

// Commander's types leave out these two fields.
const hasAction = (command: Command): boolean =>
  Boolean((command as Command & { _actionHandler: unknown })._actionHandler);
const excludes = (option: Option, other: Option): boolean =>
  (option as Option & { conflictsWith: string[] }).conflictsWith.includes(other.attributeName());
