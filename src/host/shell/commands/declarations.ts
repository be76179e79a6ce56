import { splitSubscript } from '../arithmetic';
import { assignText } from '../assignments';
import { type Command, type Context, printLines } from '../context';
import { CommandError } from '../errors';
import { isVariableName, type Variables } from '../variables';
import { parseOptions } from './options';

type Name = 'declare' | 'local' | 'export' | 'readonly';

const declaration =
  (command: Name): Command =>
  (context, args) => {
    const { state, isInFunction } = context;
    if (command === 'local' && !isInFunction) throw new CommandError('can only be used in a function');
    const { options, operands } = parseOptions(args, command === 'export' ? 'fnp' : 'aAfFgiprx');
    const letters = new Set(options.keys());
    if (command === 'export') letters.add('x');
    if (command === 'readonly') letters.add('r');
    if (letters.has('f') || letters.has('F')) return declareFunctions(context, operands, letters);
    if (operands.length === 0 || letters.has('p')) {
      const isShown = (name: string) =>
        [...letters].every((each) => `p${lettersOf(state.variables, name)}`.includes(each));
      const names = operands.length > 0 ? operands : state.variables.names().filter(isShown);
      return printLines(
        context,
        names.map((name) => describe(state.variables, name)),
      );
    }
    const isLocal = isInFunction === true && (command === 'local' || command === 'declare') && !letters.has('g');
    for (const operand of operands) declare(context, operand, letters, isLocal);
    return 0;
  };

function declare({ state }: Context, operand: string, letters: ReadonlySet<string>, isLocal: boolean): void {
  const { variables } = state;
  const [, place = '', sign, value = ''] = /^(.*?)(?:(\+?=)(.*))?$/s.exec(operand)!;
  const [name] = splitSubscript(place);
  if (!isVariableName(name)) throw new CommandError(`\`${operand}': not a valid identifier`);
  const variable = isLocal ? variables.makeLocal(name) : (variables.find(name) ?? variables.change(name));
  if (letters.has('a')) variable.kind = 'indexed';
  if (letters.has('A')) variable.kind = 'associative';
  if (letters.has('i')) variable.isInteger = true;
  if (letters.has('x')) variable.isExported = !letters.has('n');
  if (sign) assignText(state, place, value, { append: sign === '+=' });
  // The elements of `readonly a=(1 2)` are assigned after this command, so an empty variable stays writable.
  if (letters.has('r') && variable.values.size > 0) variable.isReadOnly = true;
}

function declareFunctions(context: Context, names: readonly string[], letters: ReadonlySet<string>) {
  const { functions, exportedFunctions } = context.state;
  if (names.some((name) => !functions.has(name))) return 1;
  if (letters.has('x')) for (const name of names) exportedFunctions.add(name);
  if (letters.has('x')) return 0;
  return printLines(
    context,
    names.length > 0 ? names : [...functions.keys()].sort().map((name) => `declare -f ${name}`),
  );
}

function lettersOf(variables: Variables, name: string): string {
  const { kind, isInteger, isReadOnly, isExported } = variables.find(name)!;
  const applies = { a: kind === 'indexed', A: kind === 'associative', i: isInteger, r: isReadOnly, x: isExported };
  return Object.entries(applies)
    .filter(([, isSet]) => isSet)
    .map(([letter]) => letter)
    .join('');
}

function describe(variables: Variables, name: string): string {
  const variable = variables.find(name);
  if (!variable) throw new CommandError(`${name}: not found`);
  const quote = (value: string) => `"${value.replace(/["$\\`]/g, '\\$&')}"`;
  const start = `declare -${lettersOf(variables, name) || '-'} ${name}`;
  if (variable.kind === 'text') return variable.values.has('0') ? `${start}=${quote(variables.get(name)!)}` : start;
  const elements = variables.entries(name).map(([key, value]) => `[${key}]=${quote(value)}`);
  return `${start}=(${elements.join(' ')})`;
}

/** The builtins whose arguments are expanded like assignments. */
export const declarationBuiltins: Readonly<Record<string, Command>> = {
  declare: declaration('declare'),
  typeset: declaration('declare'),
  local: declaration('local'),
  export: declaration('export'),
  readonly: declaration('readonly'),
};
