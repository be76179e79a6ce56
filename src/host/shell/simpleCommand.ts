import { shellText } from '../../base/text/shell';
import { notFoundExitCode } from '../process/exitCodes';
import { arrayArgument, assign } from './assignments';
import { utilities } from './commands/borrowedPrograms';
import { computerProgram } from './commands/computerPrograms';
import { controlBuiltins } from './commands/control';
import { declarationBuiltins } from './commands/declarations';
import { du } from './commands/diskUse';
import { jq } from './commands/jq';
import { launchers } from './commands/launchers';
import { pathBuiltins, pathPrograms } from './commands/paths';
import { printBuiltins } from './commands/printing';
import { readBuiltins } from './commands/reading';
import { rm } from './commands/remove';
import { findScript, runScriptFile, scriptCommands } from './commands/scripts';
import { settingBuiltins } from './commands/settings';
import { streamingPrograms } from './commands/streaming';
import { testBuiltins } from './conditions';
import { type Command, type Context, calledContext, complain, printError } from './context';
import { CommandError, FatalError, Leave, usageExitCode } from './errors';
import { expandText, expandWords } from './expansion';
import { jobBuiltins } from './jobs';
import { parse } from './parse';
import { redirect } from './redirections';
import { hasFolder } from './shellPaths';
import { type Assignment, type CommandOf, literalOf, type SimpleCommand, type Word } from './syntax';
import { textPrograms } from './text/programs';
import { runTool, toolNamed } from './toolCommand';

const builtins: ReadonlyMap<string, Command> = new Map(
  Object.entries({
    ...controlBuiltins,
    ...declarationBuiltins,
    ...jobBuiltins,
    ...pathBuiltins,
    ...printBuiltins,
    ...readBuiltins,
    ...settingBuiltins,
    ...testBuiltins,
  }),
);

/** The commands that are files on other systems. */
const programs: ReadonlyMap<string, Command> = new Map(
  Object.entries({
    ...utilities,
    ...textPrograms,
    ...launchers,
    ...pathPrograms,
    ...scriptCommands,
    ...streamingPrograms,
    du,
    jq,
    rm,
  }),
);

/** The names of the builtins, and of the programs that the shell contains. */
export const ownCommandNames: readonly string[] = [...builtins.keys(), ...programs.keys()];

/** Runs a command with its assignments and redirections. @throws CommandError if a redirection fails */
export async function runSimpleCommand(context: Context, command: SimpleCommand): Promise<number> {
  const { state } = context;
  const { name, assignments, redirections } = command;
  // The parser accepts a missing command, as in `a | | b`.
  if (!name && assignments.length + redirections.length === 0) {
    throw new FatalError('syntax error: a command is missing', usageExitCode);
  }
  state.line = command.line ?? state.line;
  const alias = literalOf(name) ?? '';
  if (state.aliases.has(alias) && state.options.has('expand_aliases') && !context.activeAliases?.includes(alias)) {
    return runAlias(context, alias, command);
  }
  state.substitutionExitCode = 0;
  const { words, arrays } = await expandCommand(context, command);
  if (words.length === 0) {
    for (const assignment of assignments) await assignAndTrace(context, assignment);
    await redirect(context, redirections);
    return state.substitutionExitCode;
  }
  const run = async () => {
    trace(context, shellText(words));
    const channels = await redirect(context, redirections);
    if (words[0] === 'exec' && channels !== context.channels) {
      context.channels.clear();
      for (const [descriptor, channel] of channels) context.channels.set(descriptor, channel);
    }
    const definition = state.functions.get(words[0]!);
    const redirected = { ...context, channels };
    if (definition) return callFunction(redirected, definition, words.slice(1));
    const exitCode = await runWords(redirected, words);
    for (const array of arrays) await assign(context, array);
    return exitCode;
  };
  if (assignments.length === 0) return run();
  return state.variables.inNewScope(async () => {
    for (const assignment of assignments) await assignForCommand(context, assignment);
    return run();
  });
}

/** @returns also the arrays of a command such as `local a=(1 2)`, which are assigned after it */
async function expandCommand(
  context: Context,
  { name, args }: SimpleCommand,
): Promise<{ readonly words: string[]; readonly arrays: Assignment[] }> {
  const arrays: Assignment[] = [];
  const commandName = literalOf(name) ?? '';
  if (!Object.hasOwn(declarationBuiltins, commandName)) {
    const words = await expandWords(context, name ? [name] : []);
    // As under bash, a tool gets a pattern for the simulated disks, and expands it itself.
    const matchesOnDisks = toolNamed(context, words[0] ?? '') === undefined;
    return { words: [...words, ...(await expandWords(context, args, matchesOnDisks))], arrays };
  }
  const words = [commandName];
  for (const word of args) {
    const array = arrayArgument(word);
    if (array) {
      arrays.push(array);
      words.push(array.name);
    } else if (isAssignment(word)) words.push(await expandText(context, word));
    else words.push(...(await expandWords(context, [word])));
  }
  return { words, arrays };
}

const isAssignment = ({ parts: [first] }: Word): boolean => first?.type === 'Literal' && /^\w+\+?=/.test(first.value);

function trace(context: Context, text: string): void {
  if (context.state.options.has('xtrace')) printError(context, `+ ${text}\n`);
}

async function assignAndTrace(context: Context, assignment: Assignment): Promise<void> {
  await assign(context, assignment);
  trace(context, `${assignment.name}=${shellText([context.state.variables.get(assignment.name) ?? ''])}`);
}

/** Sets a variable only for the command that follows it. The new value may use the old one. */
async function assignForCommand(context: Context, assignment: Assignment): Promise<void> {
  const { variables } = context.state;
  const values = new Map(variables.entries(assignment.name));
  Object.assign(variables.makeLocal(assignment.name), { values, isExported: true });
  await assignAndTrace(context, assignment);
}

/** Runs the commands of an alias. The last one gets the arguments. */
async function runAlias(context: Context, name: string, command: SimpleCommand): Promise<number> {
  const statements = structuredClone(await parse(context.state.aliases.get(name)!));
  const first = statements[0]?.pipelines[0]?.commands[0];
  const last = statements.at(-1)?.pipelines.at(-1)?.commands.at(-1);
  if (first?.type === 'SimpleCommand') first.assignments.unshift(...command.assignments);
  if (last?.type === 'SimpleCommand') last.args.push(...command.args);
  last?.redirections.push(...command.redirections);
  const activeAliases = [...(context.activeAliases ?? []), name];
  return context.runner.runStatements({ ...context, activeAliases }, statements);
}

async function callFunction(caller: Context, definition: CommandOf<'FunctionDef'>, args: string[]): Promise<number> {
  const { state, runner } = caller;
  const { parameters } = state;
  const channels = await redirect(caller, definition.redirections);
  const context = { ...calledContext(caller, definition.name), channels, isInFunction: true, loopDepth: 0 };
  state.parameters = args;
  try {
    return await state.variables.inNewScope(() => runner.runCommand(context, definition.body));
  } catch (error) {
    if (error instanceof Leave && error.what === 'function') return error.exitCode;
    throw error;
  } finally {
    state.parameters = parameters;
  }
}

/** See `Runner`. */
export async function runWords(context: Context, [name = '', ...args]: readonly string[]): Promise<number> {
  const tool = toolNamed(context, name);
  if (tool !== undefined) return runTool(context, tool, args);
  const ownName = withoutSystemFolder(name);
  const builtin = builtins.get(ownName);
  const command = context.session.extraPrograms.get(ownName) ?? builtin ?? programs.get(ownName);
  try {
    if (command) return await command(context, args);
    const program = computerProgram(context, name);
    if (program) return await program(context, args);
    const script = findScript(context.state, name);
    if (script === undefined) context.state.system.noteRefusal?.({ kind: 'program', name });
    if (script === undefined && !hasFolder(context.state.system, name))
      throw new CommandError(`${name}: command not found`, notFoundExitCode);
    return await runScriptFile(context, script ?? name, args);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    if (command && !builtin) printError(context, `${ownName}: ${error.message}\n`);
    else complain(context, builtin ? `${ownName}: ${error.message}` : error.message);
    return error.exitCode;
  }
}

function withoutSystemFolder(name: string): string {
  const bare = name.replace(/^(?:\/usr)?\/bin\//, '');
  return builtins.has(bare) || programs.has(bare) ? bare : name;
}

/** See `Runner`. */
export function kindOf(context: Context, name: string): 'builtin' | 'file' | undefined {
  if (builtins.has(name)) return 'builtin';
  const exists =
    programs.has(withoutSystemFolder(name)) ||
    context.session.extraPrograms.has(name) ||
    toolNamed(context, name) ||
    computerProgram(context, name) ||
    findScript(context.state, name);
  return exists ? 'file' : undefined;
}
