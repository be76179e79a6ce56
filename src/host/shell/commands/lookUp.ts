import { shellQuote } from '../../../base/text/shell';
import { type Command, type Context, complain, printLines } from '../context';
import { CommandError, Unsupported } from '../errors';
import { keywords } from '../syntax';
import { functionText } from './declarations';
import { parseOptions } from './options';

/** What a name stands for, in the words of `type -t`, `command -v` and `type`. */
interface Meaning {
  readonly kind: string;
  readonly short: string;
  readonly long: string;
}

/** The first one is what runs. */
function meaningsOf(context: Context, name: string): Meaning[] {
  const { state, runner } = context;
  const meanings: Meaning[] = [];
  const add = (kind: string, long: string, short = name) => meanings.push({ kind, short, long: `${name} is ${long}` });
  const alias = state.options.has('expand_aliases') ? state.aliases.get(name) : undefined;
  const definition = state.functions.get(name);
  const path = runner.pathOf(context, name);
  if (alias !== undefined) add('alias', `aliased to \`${alias}'`, `alias ${name}=${shellQuote(alias)}`);
  if (keywords.includes(name)) add('keyword', 'a shell keyword');
  if (definition) add('function', `a function\n${functionText(definition)}`);
  if (runner.isBuiltin(name)) add('builtin', 'a shell builtin');
  if (path !== undefined) add('file', path, path);
  if (meanings.length === 0) context.session.watcher?.noteAbsentProgram(name);
  return meanings;
}

/** Prints what `type` prints with these option letters. Returns how many names were found. */
async function describe(
  context: Context,
  names: readonly string[],
  form: keyof Meaning,
  letters = '',
): Promise<number> {
  const counts = ({ kind }: Meaning) =>
    letters.includes('P') ? kind === 'file' : kind !== 'function' || !letters.includes('f');
  let foundCount = 0;
  for (const name of names) {
    const meanings = meaningsOf(context, name)
      .filter(counts)
      .slice(0, letters.includes('a') ? undefined : 1);
    if (meanings.length > 0) foundCount++;
    else if (form === 'long') complain(context, `type: ${name}: not found`);
    const shown = meanings.filter(({ kind }) => kind === 'file' || !letters.includes('p'));
    await printLines(
      context,
      shown.map((meaning) => meaning[form]),
    );
  }
  return foundCount;
}

export const which: Command = async (context, args) => {
  const { operands } = parseOptions(args, 'a');
  return Number((await describe(context, operands, 'short', 'P')) < operands.length);
};

/** The builtins that say or choose what a name stands for. */
export const lookUpBuiltins: Readonly<Record<string, Command>> = {
  type: async (context, args) => {
    const { options, operands } = parseOptions(args, 'afpPt');
    const letters = [...options.keys()].join('');
    const form = /p/i.test(letters) ? 'short' : 'long';
    return Number((await describe(context, operands, options.has('t') ? 'kind' : form, letters)) < operands.length);
  },
  command: async (context, args) => {
    const { options, operands } = parseOptions(args, 'pvV');
    if (operands.length === 0) return 0;
    if (options.has('v') || options.has('V'))
      return Number((await describe(context, operands, options.has('v') ? 'short' : 'long')) === 0);
    const name = operands[0]!;
    return context.runner.runWords(
      context,
      options.has('p') && !name.includes('/') ? operands.with(0, `/usr/bin/${name}`) : operands,
    );
  },
  builtin: (context, args) => {
    const { operands } = parseOptions(args, '');
    if (operands.length === 0) return 0;
    if (!context.runner.isBuiltin(operands[0]!)) throw new CommandError(`${operands[0]}: not a shell builtin`);
    return context.runner.runWords(context, operands);
  },
  // The shell remembers no paths, so this only checks that the commands exist.
  hash: (context, args) => {
    const { options, operands } = parseOptions(args, 'dlp:rt');
    if (args.length === 0 || options.size > Number(options.has('r'))) throw new Unsupported('the table of hash');
    const unknown = operands.find((name) => meaningsOf(context, name).length === 0);
    if (unknown !== undefined) throw new CommandError(`${unknown}: not found`);
    return 0;
  },
};
