import { type Sink, writesTo } from './channels';
import { type Context, errorText, printError } from './context';
import { CommandError, FatalError, Leave, LoopJump, Signalled, Unsupported, WrongSyntax } from './errors';
import { withOwnStep } from './leads';
import { runText } from './parse';
import { copyState, type OutputReader, type ShellState } from './shellState';
import { exitCodeFor, signalNames } from './signals';
import type { Task } from './tasks';
import { noteObstacle, noteWrongSyntax } from './watching';

const shellsByTask = new WeakMap<Task, readonly ShellState[]>();

/** The shells and subshells that run in a task, the outermost first. */
export const shellsIn = (task: Task): readonly ShellState[] => shellsByTask.get(task) ?? [];

export function subshellOf(context: Context, changes: Partial<Context> = {}): Context {
  return { ...context, state: copyState(context.state), channels: new Map(context.channels), ...changes };
}

/** Runs the whole life of a shell or subshell, with its traps. Returns its exit code, and never throws. */
export async function runToEnd(context: Context, action: (context: Context) => Promise<number>): Promise<number> {
  const { state, session, task } = context;
  shellsByTask.set(task, [...shellsIn(task), state]);
  state.exitCode = await action(context).catch((error: unknown) => exitCodeAfter(context, error));
  shellsByTask.set(task, shellsIn(task).slice(0, -1));
  if (state.traps.size > 0 && !session.isStopped) await runLastTraps(context);
  for (const reader of state.outputReaders.toReversed()) await closeReader(context, reader);
  return state.exitCode;
}

async function runLastTraps(context: Context): Promise<void> {
  const { state, task } = context;
  // The commands of a trap could not run in a task that has a signal.
  const { signal } = task;
  task.signal = undefined;
  for (const name of [signalNames.find((each) => exitCodeFor(each) === signal) ?? '', 'EXIT']) {
    await runTrap(context, name).catch((error: unknown) => {
      state.exitCode = exitCodeAfter(context, error);
    });
  }
  task.signal ??= signal;
}

/** Whether another job that runs can still write to a sink. */
export function hasWriters({ session, task }: Context, sink: Sink): boolean {
  return [...session.jobTasks].some(([job, channels]) => job !== task && writesTo(channels, sink));
}

/** A pipe ends only after the jobs that have inherited it. A signal ends this wait. */
export async function waitForWriters(context: Context, sink: Sink): Promise<void> {
  const { task } = context;
  const isOver = () => task.signal !== undefined || sink.isReaderGone === true || !hasWriters(context, sink);
  if (!isOver()) await task.scheduler.wait(isOver, Number.POSITIVE_INFINITY);
}

/** Ends the input of a `>(...)`. Unlike bash, it waits for the command, so that the order of the output is fixed. */
export async function closeReader(context: Context, reader: OutputReader): Promise<void> {
  const { state, task } = context;
  await waitForWriters(context, reader.pipe);
  reader.pipe.isWriterDone = true;
  await task.join(reader.task);
  state.outputReaders = state.outputReaders.filter((each) => each !== reader);
}

/** Runs the command of a trap, if there is one. It does not change `$?`. */
export async function runTrap(context: Context, name: string): Promise<void> {
  const { state } = context;
  const { exitCode, lastExit, line, variables } = state;
  const command = state.traps.get(name);
  if (command === undefined || context.trap?.name === name) return;
  const pipeStatus = variables.entries('PIPESTATUS').map(([, value]) => value);
  await runText(
    { ...withOwnStep(context), isTested: false, trap: { name, exitCode } },
    command,
    name === 'EXIT' ? 1 : line,
  );
  Object.assign(state, { exitCode, lastExit, line });
  variables.setList('PIPESTATUS', pipeStatus);
}

/** Runs the traps for the signals from `kill`. @throws Signalled if a signal has none */
export async function handleSignals(context: Context): Promise<void> {
  const { pendingSignals, traps } = context.state;
  for (const name of pendingSignals.splice(0)) {
    if (name === 'KILL') traps.clear();
    if (!traps.has(name)) throw new Signalled(exitCodeFor(name));
    await runTrap(context, name);
  }
}

/** Prints the error that has ended a shell or a typed line, and returns the exit code. */
export function exitCodeAfter(context: Context, error: unknown): number {
  if (error instanceof Leave || error instanceof Signalled) return error.exitCode;
  if (error instanceof LoopJump) return 0;
  if (error instanceof WrongSyntax) noteWrongSyntax(context, error);
  if (error instanceof Unsupported) noteObstacle(context, { kind: 'limit', message: error.message });
  if (error instanceof Unsupported) context.session.stop(errorText(context, error));
  else printError(context, `${errorText(context, error)}\n`);
  return error instanceof FatalError || error instanceof CommandError ? error.exitCode : 1;
}
