import { shellQuote } from '../../../base/text/shell';
import { keyOf } from '../arithmetic';
import { placeNamed } from '../assignments';
import { type Command, type Context, printError, printLines } from '../context';
import { CommandError, LineError, ShellLimit, usageExitCode } from '../errors';
import { optionNames, optionsByLetter, requireOption, switchOption } from '../shellOptions';
import type { ShellState } from '../shellState';
import { isVariableName } from '../variables';
import { assignmentLines } from './declarations';
import { parseOptions, wholeNumber } from './options';

/**
 * Applies options such as `-euo pipefail`, and returns the words after them. @throws CommandError
 * @param takeOwn returns true for a letter that the caller handles
 */
export function applyOptions(
  state: ShellState,
  args: readonly string[],
  takeOwn?: (letter: string) => boolean,
): string[] {
  const words = [...args];
  while (/^(?:-[^-]|\+)/.test(words[0] ?? '')) {
    const [sign, ...letters] = words.shift()!;
    for (const letter of letters.filter((each) => !takeOwn?.(each))) {
      const name = (/o/i.test(letter) ? words.shift() : optionsByLetter[letter]) ?? sign + letter;
      switchOption(state.options, letter === 'O' ? 'shopt' : 'set', name, sign === '-');
    }
  }
  if (/^--./.test(words[0] ?? '')) throw new ShellLimit(`${words[0]}: invalid option`, usageExitCode);
  return words;
}

const set: Command = (context, args) => {
  const { state } = context;
  if (args.length === 0) return printLines(context, assignmentLines(state.variables));
  if (args.join() === '-o') return shopt(context, ['-o']);
  if (args.join() === '+o') return shopt(context, ['-op']);
  const words = applyOptions(state, args);
  if (words[0] === '-') for (const name of ['xtrace', 'verbose']) state.options.delete(name);
  if (words.length > 0 && words.join() !== '-') state.parameters = /^--?$/.test(words[0]!) ? words.slice(1) : words;
  return 0;
};

const shopt: Command = async (context, args) => {
  const { options, operands } = parseOptions(args, 'opqsu');
  const command = options.has('o') ? 'set' : 'shopt';
  const isOn = (name: string) => context.state.options.has(name);
  const hasSwitch = options.has('s') || options.has('u');
  if (hasSwitch && operands.length > 0) {
    for (const name of operands) switchOption(context.state.options, command, name, options.has('s'));
    return 0;
  }
  for (const name of operands) requireOption(command, name);
  const describe = (name: string) => {
    if (!options.has('p')) return `${name.padEnd(15)}\t${isOn(name) ? 'on' : 'off'}`;
    const [on, off] = command === 'set' ? ['-o', '+o'] : ['-s', '-u'];
    return `${command} ${isOn(name) ? on : off} ${name}`;
  };
  const all = optionNames[command].filter((name) => !hasSwitch || isOn(name) === options.has('s'));
  if (!options.has('q')) await printLines(context, (operands.length > 0 ? operands : all).map(describe));
  return Number(!operands.every(isOn));
};

const unset: Command = async (context, args) => {
  const { variables, functions } = context.state;
  const { options, operands } = parseOptions(args, 'fnv');
  for (const operand of operands) {
    const place = options.has('f') ? undefined : await placeNamed(context, operand);
    if (!place && options.has('v')) throw new CommandError(`\`${operand}': not a valid identifier`);
    if (place && variables.findOwn(place.name)) {
      unsetVariable(context, options.has('n') ? place.name : variables.resolve(place.name), place.subscript);
    } else if (!options.has('v')) functions.delete(operand);
  }
  return 0;
};

function unsetVariable(context: Context, name: string, subscript: string | undefined): void {
  const { variables } = context.state;
  const variable = variables.findOwn(name);
  if (variable?.isReadOnly) throw new CommandError(`${name}: cannot unset: readonly variable`);
  if (subscript === undefined) variables.unset(name);
  else if (variable?.kind === 'indexed' && /^[@*]$/.test(subscript)) variable.values.clear();
  else {
    const key = keyOf(context, { name, subscript });
    if (key === undefined) throw new CommandError(`[${subscript}]: bad array subscript`);
    if (variable?.kind === 'text' && key !== '0') throw new CommandError(`${name}: not an array variable`);
    variable?.values.delete(key);
  }
}

const alias: Command = async (context, args) => {
  const { aliases } = context.state;
  const { operands } = parseOptions(args, 'p');
  for (const word of operands.length > 0 ? operands : [...aliases.keys()].sort()) {
    const [name = '', text] = word.split(/=(.*)/s);
    if (text !== undefined) aliases.set(name, text);
    else if (aliases.has(name)) await printLines(context, [`alias ${name}=${shellQuote(aliases.get(name)!)}`]);
    else throw new CommandError(`${name}: not found`);
  }
  return 0;
};

const unalias: Command = ({ state: { aliases } }, args) => {
  if (args.length === 0) throw new CommandError('usage: unalias [-a] name [name ...]', usageExitCode);
  const { options, operands } = parseOptions(args, 'a');
  for (const name of options.has('a') ? [...aliases.keys()] : operands) {
    if (!aliases.delete(name)) throw new CommandError(`${name}: not found`);
  }
  return 0;
};

const shift: Command = ({ state }, [text = '1', ...others]) => {
  if (others.length > 0) throw new LineError('shift: too many arguments');
  const count = wholeNumber(text);
  if (count < 0 || count > state.parameters.length) return 1;
  state.parameters = state.parameters.slice(count);
  return 0;
};

const getopts: Command = (context, [letters = '', name = '', ...given]) => {
  const { state } = context;
  const { variables } = state;
  const words = given.length > 0 ? given : state.parameters;
  let index = Math.min(Math.max(Number(variables.get('OPTIND')) || 1, 1), words.length + 1);
  const finish = (result: string, exitCode: number, value?: string) => {
    variables.set('OPTIND', String(index));
    if (value === undefined) variables.unset('OPTARG');
    else variables.set('OPTARG', value);
    if (!isVariableName(name)) throw new CommandError(`\`${name}': not a valid identifier`);
    variables.set(name, result);
    return exitCode;
  };
  const word = words[index - 1] ?? '';
  if (word === '--') index++;
  if (word === '--' || !/^-./.test(word)) return finish('?', 1);
  const letter = word.charAt(++state.optionLetters);
  const rest = word.slice(state.optionLetters + 1);
  const isKnown = letter !== ':' && letters.includes(letter);
  const needsValue = isKnown && letters.includes(`${letter}:`);
  if (needsValue || rest === '') {
    state.optionLetters = 0;
    index++;
  }
  if (needsValue && rest === '' && index <= words.length) return finish(letter, 0, words[index++ - 1]);
  if (isKnown && (!needsValue || rest !== '')) return finish(letter, 0, needsValue ? rest : undefined);
  if (letters.startsWith(':')) return finish(isKnown ? ':' : '?', 0, letter);
  const problem = isKnown ? 'option requires an argument' : 'illegal option';
  printError(context, `${state.scriptName ?? 'bash'}: ${problem} -- ${letter}\n`);
  return finish('?', 0);
};

/** The builtins for the options, parameters and aliases of the shell. */
export const settingBuiltins: Readonly<Record<string, Command>> = { set, shopt, unset, alias, unalias, shift, getopts };
