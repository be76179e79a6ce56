import { store } from './arithmetic';
import { Pipe, writesTo } from './channels';
import { isBuiltin, pathOf, runWords } from './commandSearch';
import { isTrue } from './conditions';
import { type Context, complain, printError, type Runner } from './context';
import { ArithmeticError, CommandError, Leave, LoopJump, Unsupported } from './errors';
import { expandArithmetic, expandText, expandWords, piecesOf } from './expansion';
import { matchesPattern } from './fields';
import { asJob, askCondition, askInputs, followCommand, followPipeline, notePipeline } from './handling';
import { startJob } from './jobs';
import { withOwnStep } from './leads';
import { withRedirections } from './redirections';
import { withScratchFiles } from './scratchFiles';
import type { OutputReader } from './shellState';
import { runSimpleCommand } from './simpleCommand';
import { closeReader, handleSignals, hasWriters, runToEnd, runTrap, subshellOf, waitForWriters } from './subshell';
import {
  type CommandNode,
  type CommandOf,
  type Compound,
  onlyCommandOf,
  type Pipeline,
  type Statement,
  type Word,
} from './syntax';
import { isVariableName } from './variables';
import { atSite } from './watching';

/** Runs a syntax tree. */
export const interpreter: Runner = { runStatements, runCommand, runWords, isBuiltin, pathOf };

async function runStatements(context: Context, statements: readonly Statement[]): Promise<number> {
  let exitCode = 0;
  for (const statement of statements) {
    await context.task.takeBreak();
    if (context.state.options.has('noexec')) break;
    const run = (own: Context) => (statement.isJob ? runJob : runStatement)(own, statement);
    if (statement.isJob) startJob(context, statement.source, (job) => atSite(asJob(job), statement, run));
    exitCode = statement.isJob ? 0 : await atSite(context, statement, run);
    context.state.exitCode = exitCode;
    if (statement.isJob) context.state.lastExit = undefined;
  }
  return exitCode;
}

/** In `$(command >file &)`, the job must give up its pipe, or the substitution would wait for it. */
function runJob(job: Context, statement: Statement): Promise<number> {
  const command = onlyCommandOf([statement]);
  return command ? runCommand({ ...job, keepsRedirectionsOf: command }, command) : runStatement(job, statement);
}

const tested = (context: Context): Context => ({ ...context, isTested: true });

const runCondition = (context: Context, condition: readonly Statement[]): Promise<number> =>
  askCondition(tested(context), (own) => runStatements(own, condition));

/** The commands whose own failure counts for `set -e`. The others fail only through the commands inside them. */
const failingCommands: readonly string[] = ['Simple', 'Subshell', 'Arithmetic', 'Conditional'];

/** Runs pipelines that are joined by && and ||. */
async function runStatement(context: Context, statement: Statement): Promise<number> {
  const { pipelines, operators } = statement;
  const { state } = context;
  for (const [index, pipeline] of pipelines.entries()) {
    if (operators[index - 1] === (state.exitCode === 0 ? '||' : '&&')) continue;
    context.task.throwIfSignalled();
    const isTested =
      context.isTested || (pipeline.isNegated && state.options.has('errexit')) || index < pipelines.length - 1;
    const hadErrorTrap = state.traps.has('ERR');
    const run = (own: Context) => runPipeline(isTested ? tested(own) : own, pipeline);
    state.exitCode = await followPipeline(context, statement, index, run);
    await handleSignals(context);
    const hasFailed = state.exitCode !== 0 && !isTested && !pipeline.isNegated;
    if (hasFailed && failsByItself(pipeline)) await reactToFailure(context, { hadErrorTrap });
  }
  return state.exitCode;
}

const failsByItself = ({ commands }: Pipeline): boolean =>
  commands.length > 1 || failingCommands.includes(commands[0]!.type);

/** A trap that the failed function itself has set does not run again for its call. */
async function reactToFailure(context: Context, { hadErrorTrap = true } = {}): Promise<void> {
  if (hadErrorTrap) await runTrap(context, 'ERR');
  if (context.state.options.has('errexit')) throw new Leave('shell', context.state.exitCode);
}

async function runPipeline(context: Context, pipeline: Pipeline): Promise<number> {
  const exitCode = await runAndTime(context, pipeline);
  return pipeline.isNegated ? Number(exitCode === 0) : exitCode;
}

async function runAndTime(context: Context, pipeline: Pipeline): Promise<number> {
  const { task } = context;
  const { variables, options } = context.state;
  const { commands } = pipeline;
  const startMs = performance.now();
  task.isInLoop = context.loopDepth > 0;
  const members = commands.length > 1 ? commands.map(() => withOwnStep(context)) : [context];
  const exitCodes =
    commands.length > 1 ? await runPiped(context, members, pipeline) : [await runCommand(context, commands[0]!)];
  notePipeline(context, members);
  if (task.lateSignal !== undefined) [task.signal, task.lateSignal] = [task.lateSignal, undefined];
  if (failsByItself(pipeline)) variables.setList('PIPESTATUS', exitCodes.map(String));
  if (pipeline.isTimed) printError(context, timeText(performance.now() - startMs, variables.get('TIMEFORMAT')));
  return exitCodes.findLast((each) => each !== 0 || !options.has('pipefail')) ?? 0;
}

/** What `time` prints. The shell measures only the real time. */
function timeText(ms: number, format = '\nreal\t%3lR'): string {
  if (/%\d?l?[USP]/.test(format)) throw new Unsupported('processor time in TIMEFORMAT');
  const duration = (_: string, decimals = '3', long = '') => {
    const seconds = ((long ? ms % 60_000 : ms) / 1000).toFixed(Number(decimals));
    return long ? `${Math.floor(ms / 60_000)}m${seconds}s` : seconds;
  };
  return format && `${format.replace(/%(\d)?(l)?R/g, duration)}\n`;
}

/** Runs each command in its own task, and returns their exit codes. @param members the context of each command */
async function runPiped(context: Context, members: readonly Context[], { commands }: Pipeline): Promise<number[]> {
  const pipes = commands.slice(1).map(() => new Pipe());
  const inOwnShell = context.state.options.has('lastpipe') ? commands.at(-1) : undefined;
  const tasks = commands
    .filter((command) => command !== inOwnShell)
    .map((command, index) => {
      const [source, sink] = [pipes[index - 1], pipes[index]];
      const subshell = subshellOf(members[index]!);
      if (source) subshell.channels.set(0, { source });
      if (sink) subshell.channels.set(1, { sink });
      return context.task.startChild(async (task) => {
        const exitCode = await runToEnd({ ...subshell, task }, (own) => runCommand(own, command));
        if (source) source.isReaderGone = true;
        if (sink) {
          await waitForWriters({ ...subshell, task }, sink);
          sink.isWriterDone = true;
        }
        return exitCode;
      });
    });
  const exitCodes: number[] = [];
  noteCommand(context, commands.at(-1)!);
  try {
    const channels = new Map(context.channels).set(0, { source: pipes.at(-1)! });
    if (inOwnShell) exitCodes[tasks.length] = await runCommand({ ...members.at(-1)!, channels }, inOwnShell);
  } finally {
    if (inOwnShell) pipes.at(-1)!.isReaderGone = true;
    for (const [index, task] of tasks.entries()) exitCodes[index] = await context.task.join(task);
  }
  return exitCodes;
}

/** Sets `$LINENO` and `$BASH_COMMAND`. */
function noteCommand({ state, trap }: Context, { type, line, source }: CommandNode): void {
  state.line = line;
  if (!trap && failingCommands.includes(type)) state.commandSource = source;
}

function runCommand(context: Context, command: CommandNode): Promise<number> {
  return followCommand(context, command, (own) => runAndClean(own, command));
}

function runAndClean(outer: Context, command: CommandNode): Promise<number> {
  const { state } = outer;
  const earlierReaders = [...state.outputReaders];
  noteCommand(outer, command);
  return withScratchFiles(outer, async (context) => {
    try {
      if (command.type === 'Simple') return await runSimpleCommand(context, command);
      const exitCode = await withRedirections(context, command, (redirected) =>
        runCompound(redirected, command).catch((error: unknown) => exitCodeOfFailure(redirected, error)),
      );
      if (exitCode !== undefined) return exitCode;
      state.exitCode = 1;
      if (!context.isTested && !failingCommands.includes(command.type)) await reactToFailure(context);
      return 1;
    } catch (error) {
      return exitCodeOfFailure(context, error);
    } finally {
      if (state.outputReaders.length > 0) await closeUnusedReaders(context, earlierReaders);
    }
  });
}

function exitCodeOfFailure(context: Context, error: unknown): number {
  if (!(error instanceof CommandError)) throw error;
  complain(context, error.message);
  return error.exitCode;
}

/** Ends each `>(...)` to which nothing can write after this command. */
async function closeUnusedReaders(context: Context, earlierReaders: readonly OutputReader[]): Promise<void> {
  const { state, channels } = context;
  for (const reader of state.outputReaders.toReversed()) {
    if (!earlierReaders.includes(reader)) channels.delete(reader.descriptor);
    else if (context.isRedirected) continue;
    if (!writesTo(channels, reader.pipe) && !hasWriters(context, reader.pipe)) await closeReader(context, reader);
  }
}

/** The value of `((...))`. @throws CommandError */
function calculated(context: Context, expression: Word): Promise<bigint> {
  return expandArithmetic(context, expression).catch((error: unknown) => {
    throw error instanceof ArithmeticError ? new CommandError(`((: ${error.message}`) : error;
  });
}

async function runCompound(context: Context, command: Compound & CommandNode): Promise<number> {
  const { state } = context;
  switch (command.type) {
    case 'Unsupported':
      throw new Unsupported(command.keyword);
    case 'Function': {
      const { name, body } = command;
      if (/[$'"\\]/.test(name)) throw new CommandError(`\`${name}': not a valid identifier`);
      state.functions.set(name, { name, body, file: state.calls[0]?.file ?? state.scriptName ?? 'main' });
      return 0;
    }
    case 'Group':
      return runStatements(context, command.body);
    case 'Subshell':
      // A job is a subshell already.
      if (context.keepsRedirectionsOf === command)
        return runStatements({ ...context, keepsRedirectionsOf: onlyCommandOf(command.body) }, command.body);
      return runToEnd(subshellOf(context, { loopDepth: 0 }), (subshell) => runStatements(subshell, command.body));
    case 'If':
      for (const { condition, body } of command.clauses) {
        if ((await runCondition(context, condition)) === 0) return runStatements(context, body);
      }
      return runStatements(context, command.elseBody);
    case 'While':
    case 'Until':
      return runLoop(context, command.body, async (loop) => {
        const hasSucceeded = (await runCondition(loop, command.condition)) === 0;
        return hasSucceeded === (command.type === 'While');
      });
    case 'For':
      return runFor(context, command);
    case 'CountingFor':
      return runLoop(context, command.body, async (_, round) => {
        state.line = command.line;
        await calculated(context, round === 0 ? command.init : command.update);
        return command.condition.length === 0 || (await calculated(context, command.condition)) !== 0n;
      });
    case 'Case':
      return runCase(context, command);
    case 'Arithmetic':
      return Number((await calculated(context, command.expression)) === 0n);
    case 'Conditional':
      return Number(!(await isTrue(context, command.condition)));
  }
}

async function runFor(context: Context, { variable: name, words, body }: CommandOf<'For'>): Promise<number> {
  const { variables, parameters } = context.state;
  if (!isVariableName(name)) throw new CommandError(`\`${name}': not a valid identifier`);
  const values = words ? await expandWords(context, words) : parameters;
  return runLoop(context, body, async (_, round) => {
    const [value, variable] = [values[round], variables.findOwn(name)];
    if (value === undefined) return false;
    if (variable?.isReference) variable.values.set('0', value);
    else store(context, { name }, value);
    return true;
  });
}

/** @param beginRound prepares a round, and returns false if the loop ends */
async function runLoop(
  outer: Context,
  body: readonly Statement[],
  beginRound: (loop: Context, round: number) => Promise<boolean>,
): Promise<number> {
  const context = { ...outer, loopDepth: outer.loopDepth + 1 };
  let exitCode = 0;
  for (let round = 0; ; round++) {
    await context.task.takeBreak();
    try {
      if (!(await beginRound(context, round))) return exitCode;
      exitCode = await runStatements(context, body);
    } catch (error) {
      if (!(error instanceof LoopJump)) throw error;
      if (error.levels > 1) throw new LoopJump(error.kind, error.levels - 1);
      exitCode = 0;
      if (error.kind === 'break') return exitCode;
    }
  }
}

async function runCase(context: Context, { word, items }: CommandOf<'Case'>): Promise<number> {
  const text = await expandText(context, word);
  askInputs(context);
  let exitCode = 0;
  let fallsThrough = false;
  for (const { patterns, body, terminator } of items) {
    let isMatch = fallsThrough;
    for (const pattern of patterns) isMatch ||= matchesPattern(context.state, await piecesOf(context, pattern), text);
    if (!isMatch) continue;
    exitCode = await runStatements(context, body);
    if (terminator === ';;') break;
    fallsThrough = terminator === ';&';
  }
  return exitCode;
}
