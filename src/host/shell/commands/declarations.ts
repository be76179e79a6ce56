import { store } from '../arithmetic';
import { assignArray, placeNamed } from '../assignments';
import { type Command, type Context, complain, printLines } from '../context';
import { CommandError, Unsupported } from '../errors';
import { quotedText } from '../escapes';
import { expandElements } from '../expansion';
import { scannerOf } from '../parse';
import { readArray } from '../parser/words';
import type { ShellFunction } from '../shellState';
import { declarationNames } from '../syntax';
import { attributesOf, flagsByLetter, isVariableName, type Variable, type Variables } from '../variables';
import { parseOptions } from './options';

/** What a declaration does to each of its variables. */
interface Declaration {
  readonly command: string;
  /** The letters after a minus sign, and after a plus sign. */
  readonly added: string;
  readonly removed: string;
}

async function declareAll(context: Context, command: string, args: readonly string[]): Promise<number> {
  if (command === 'local' && !context.isInFunction) throw new CommandError('can only be used in a function');
  if (command === 'local' && args[0] === '-') throw new Unsupported('local -');
  const isRemoval = (word: string) => /^\+[a-zA-Z]+$/.test(word);
  const letters = { export: 'aAfnp', readonly: 'aAfp' }[command] ?? 'aAfFgilnprtux';
  const { options, operands } = parseOptions(
    args.filter((word) => !isRemoval(word)),
    letters,
  );
  let added = [...options.keys(), { export: 'x', readonly: 'r' }[command] ?? ''].join('');
  let removed = args.filter(isRemoval).join('');
  if (command === 'export' && options.has('n')) [added, removed] = [added.replace(/[nx]/g, ''), 'x'];
  const declaration = { command, added, removed };
  if (/[fF]/.test(added)) return declareFunctions(context, operands, declaration);
  if (operands.length === 0) return printLines(context, listVariables(context.state.variables, declaration));
  let exitCode = 0;
  for (const operand of operands) {
    try {
      if (!options.has('p') || onlyMarks(command)) await declare(context, operand, declaration);
      else await printLines(context, [describe(context.state.variables, operand)]);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      complain(context, `${command}: ${error.message}`);
      exitCode = error.exitCode;
    }
  }
  return exitCode;
}

/** These commands never make a local variable. */
const onlyMarks = (command: string): boolean => command === 'export' || command === 'readonly';

async function declare(context: Context, operand: string, declaration: Declaration): Promise<void> {
  const { command, added, removed } = declaration;
  const [, target = '', sign, value = ''] = /^(\w*(?:\[.*?\])?)(?:(\+?=)(.*))?$/s.exec(operand) ?? [];
  const place = await placeNamed(context, target);
  if (!place || (place.subscript !== undefined && onlyMarks(command)))
    throw new CommandError(`\`${operand}': not a valid identifier`);
  const { name } = place;
  const isLocal = context.isInFunction === true && !onlyMarks(command) && !added.includes('g');
  const variables = added.includes('g') ? context.state.variables.globals() : context.state.variables;
  const isAboutReference = (added + removed).includes('n');
  const variable = variables.declare(name, { isLocal, isAboutReference });
  if (variable.isReadOnly && (sign || removed.includes('r'))) throw new CommandError(`${name}: readonly variable`);
  const referred = sign ? value : variable.values.get('0');
  if (added.includes('n') && referred !== undefined) requireReferable(name, referred);
  if (sign || !onlyMarks(command)) changeKind(name, variable, added);
  for (const [letter, flag] of Object.entries(flagsByLetter)) {
    if (letter !== 'r' && (added + removed).includes(letter)) variable[flag] = added.includes(letter);
  }
  const inScope = added.includes('g') ? { ...context, state: { ...context.state, variables } } : context;
  const how = { append: sign === '+=' };
  const mayBeList = variable.kind !== 'text' && place.subscript === undefined;
  if (added.includes('n') && sign) variable.values.set('0', value);
  else if (context.arrayArguments?.includes(operand) || (mayBeList && /^\(.*\)$/s.test(value))) {
    assignArray(inScope, name, await expandElements(context, readArray(scannerOf(context, value)).elements), how);
  } else if (sign) store(inScope, place, value, how);
  if (added.includes('r')) variable.isReadOnly = true;
}

function requireReferable(name: string, target: string): void {
  if (target.endsWith(']') || target === name) throw new Unsupported(`the reference ${name}=${target}`);
  if (!isVariableName(target)) throw new CommandError(`\`${target}': invalid variable name for name reference`);
}

function changeKind(name: string, variable: Variable, letters: string): void {
  if (!/a/i.test(letters)) return;
  const kind = letters.includes('A') ? 'associative' : 'indexed';
  if (variable.kind !== 'text' && variable.kind !== kind)
    throw new CommandError(`${name}: cannot convert ${variable.kind} to ${kind} array`);
  variable.kind = kind;
}

/** bash lays the body out in its own way. Here it stays as it was typed. */
export const functionText = ({ name, body }: ShellFunction): string => `${name} () \n${body.source}`;

async function declareFunctions(
  context: Context,
  names: readonly string[],
  { added, removed }: Declaration,
): Promise<number> {
  const { functions, exportedFunctions } = context.state;
  const selected = names.length > 0 ? names : [...functions.keys()].sort();
  for (const name of selected.filter((each) => functions.has(each))) {
    if (removed.includes('x')) exportedFunctions.delete(name);
    else if (added.includes('x')) exportedFunctions.add(name);
    else if (added.includes('F')) await printLines(context, [names.length > 0 ? name : `declare -f ${name}`]);
    else if (!added.includes('r')) await printLines(context, [functionText(functions.get(name)!)]);
  }
  return Number(selected.some((name) => !functions.has(name)));
}

function listVariables(variables: Variables, { command, added }: Declaration): string[] {
  if (command !== 'local' && added === '') return assignmentLines(variables);
  const hasLetters = (name: string) =>
    [...added].every((each) => `gp${attributesOf(variables.findOwn(name))}`.includes(each));
  return variables
    .names()
    .filter((name) => hasLetters(name) && (command !== 'local' || variables.isLocal(name)))
    .map((name) => describe(variables, name));
}

const needsQuotes = /[\s'"\\|&;()<>!{}*[\]?^$`\p{Cc}\p{Cs}]|^[~#]/u;
const inDoubleQuotes = (value: string): string => quotedText(value, (text) => `"${text.replace(/["$\\`]/g, '\\$&')}"`);

/** The lines of `set` without arguments. */
export function assignmentLines(variables: Variables): string[] {
  const quote = (value: string) => (needsQuotes.test(value) ? quotedText(value) : value);
  return variables
    .names()
    .map((name) => assignmentOf(variables, name, quote))
    .filter((line) => line.includes('='));
}

function describe(variables: Variables, name: string): string {
  const variable = variables.findOwn(name);
  if (!variable) throw new CommandError(`${name}: not found`);
  return `declare -${attributesOf(variable) || '-'} ${assignmentOf(variables, name, inDoubleQuotes)}`;
}

function assignmentOf(variables: Variables, name: string, quote: (value: string) => string): string {
  const { kind, values, isAssigned } = variables.findOwn(name)!;
  if (kind === 'text') return values.has('0') ? `${name}=${quote(values.get('0')!)}` : name;
  if (!isAssigned) return name;
  const elements = variables
    .entries(name)
    .map(([key, value]) => `[${needsQuotes.test(key) ? inDoubleQuotes(key) : key}]=${inDoubleQuotes(value)}`);
  return `${name}=(${elements.join(' ')}${kind === 'associative' && values.size > 0 ? ' ' : ''})`;
}

/** The builtins whose arguments are expanded like assignments. */
export const declarationBuiltins: Readonly<Record<string, Command>> = Object.fromEntries(
  declarationNames.map((name): [string, Command] => [name, (context, args) => declareAll(context, name, args)]),
);
