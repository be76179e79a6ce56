import { shellText } from '../../base/text/shell';
import { assign } from './assignments';
import { callFunction } from './calls';
import { runWords } from './commandSearch';
import { type Context, complain, printError } from './context';
import { FatalError, Unsupported } from './errors';
import { expandHereText, expandText, expandWords, looksLikeAssignment } from './expansion';
import { noteAssignments } from './handling';
import { withRedirections } from './redirections';
import { handleSignals } from './subshell';
import { type Assignment, type CommandOf, declarationNames, literalOf, type Word } from './syntax';
import { toolNamed } from './toolCommand';
import type { Variable } from './variables';

const specialBuiltin = /^(?:[:.]|break|continue|eval|exit|export|readonly|return|set|shift|source|trap)$/;

/** Runs a command with its assignments and redirections. */
export async function runSimpleCommand(context: Context, command: CommandOf<'Simple'>): Promise<number> {
  const { state } = context;
  const { assignments } = command;
  state.substitutionExitCode = 0;
  const { words, arrayArguments } = await expandCommand(context, command.words);
  const [name, ...args] = words;
  await handleSignals(context);
  if (name === undefined) {
    for (const assignment of assignments) await assignAndTrace(context, assignment);
    state.lastArgument = '';
    noteAssignments(context);
    return (await withRedirections(context, command, async () => state.substitutionExitCode)) ?? 1;
  }
  if (
    state.options.has('posix') &&
    specialBuiltin.test(name) &&
    (assignments.length > 0 || state.functions.has(name))
  ) {
    throw new Unsupported(`the rules of set -o posix for ${name}`);
  }
  const own = await variablesForCommand(context, assignments);
  await trace(context, () => shellText(words));
  const run = (redirected: Context) => {
    const definition = state.functions.get(name);
    return definition ? callFunction(redirected, definition, args) : runWords({ ...redirected, arrayArguments }, words);
  };
  const exitCode = await withRedirections(
    name === 'exec' ? { ...context, keepsRedirectionsOf: command } : context,
    command,
    (redirected) => state.variables.inNewScope('command', () => run(redirected), own),
  );
  state.lastArgument = words.at(-1)!;
  return exitCode ?? 1;
}

async function expandCommand(
  context: Context,
  [name, ...args]: readonly Word[],
): Promise<{ readonly words: string[]; readonly arrayArguments: string[] }> {
  const words = await expandWords(context, name ? [name] : []);
  const arrayArguments: string[] = [];
  if (!declarationNames.includes(literalOf(name) ?? '')) {
    // As under bash, a tool gets a pattern for the simulated disks, and expands it itself.
    const matchesOnDisks = toolNamed(context, words[0] ?? '') === undefined;
    return { words: [...words, ...(await expandWords(context, args, matchesOnDisks))], arrayArguments };
  }
  for (const word of args) {
    if (looksLikeAssignment(word)) words.push(await expandText(context, word, 'assignment'));
    else words.push(...(await expandWords(context, [word])));
    if (word.at(-1)?.type === 'Array') arrayArguments.push(words.at(-1)!);
  }
  return { words, arrayArguments };
}

async function trace(context: Context, describe: () => string): Promise<void> {
  const { state } = context;
  if (!state.options.has('xtrace')) return;
  // The commands in PS4 are not traced, and do not change `$?`.
  const untraced = { ...context, state: { ...state, options: new Set<string>() } };
  const template = state.variables.get('PS4') ?? '';
  const prefix = await expandHereText(untraced, template).catch((error: unknown) => {
    if (!(error instanceof FatalError)) throw error;
    complain(context, error.message);
    return template;
  });
  printError(context, `${prefix}${describe()}\n`);
}

async function assignAndTrace(context: Context, assignment: Assignment): Promise<void> {
  await assign(context, assignment);
  await trace(context, () => `${assignment.name}=${shellText([context.state.variables.get(assignment.name) ?? ''])}`);
}

/** The variables that hold only for the command after them. A new value may use the old one. */
async function variablesForCommand(
  context: Context,
  assignments: readonly Assignment[],
): Promise<Map<string, Variable>> {
  const { variables } = context.state;
  const own = new Map<string, Variable>();
  for (const assignment of assignments) {
    const { name, subscript } = assignment;
    if (subscript || variables.find(name)?.isReadOnly) {
      complain(context, `${name}: ${subscript ? 'not a valid identifier' : 'readonly variable'}`);
      continue;
    }
    if (!own.has(name)) own.set(name, { kind: 'text', values: new Map(variables.entries(name)), isExported: true });
    await variables.inNewScope('command', () => assignAndTrace(context, assignment), own);
  }
  return own;
}
