import { signalExitCodes } from '../process/exitCodes';
import { type Context, complain } from './context';
import { CommandError, FatalError, Leave, LoopJump, Signalled } from './errors';
import { runText } from './parse';
import { copyState } from './shellState';

export function subshellOf(context: Context, changes: Partial<Context> = {}): Context {
  return { ...context, state: copyState(context.state), channels: new Map(context.channels), ...changes };
}

/** Runs the whole life of a shell or subshell, with its traps. Returns its exit code, and never throws. */
export async function runToEnd(context: Context, action: (context: Context) => Promise<number>): Promise<number> {
  const { state, task } = context;
  state.exitCode = await action(context).catch((error: unknown) => exitCodeAfter(context, error));
  if (state.traps.size === 0) return state.exitCode;
  // The commands of a trap could not run in a task that has a signal.
  const { signal } = task;
  task.signal = undefined;
  const signalName = Object.entries(signalExitCodes).find(([, exitCode]) => exitCode === signal)?.[0];
  for (const name of [signalName?.slice('SIG'.length) ?? '', 'EXIT']) {
    await runTrap(context, name).catch((error: unknown) => {
      state.exitCode = exitCodeAfter(context, error);
    });
  }
  task.signal ??= signal;
  return state.exitCode;
}

/** Runs the command of a trap, if there is one. It does not change `$?`. */
export async function runTrap(context: Context, name: string): Promise<void> {
  const { state } = context;
  const { exitCode } = state;
  const command = state.traps.get(name);
  if (command === undefined) return;
  await runText({ ...context, isTested: true }, command);
  state.exitCode = exitCode;
}

/** Prints the error that has ended a shell or a typed line, and returns the exit code. */
export function exitCodeAfter(context: Context, error: unknown): number {
  if (error instanceof Leave || error instanceof Signalled) return error.exitCode;
  if (error instanceof LoopJump) return 0;
  complain(context, error instanceof Error ? error.message : String(error));
  return error instanceof FatalError || error instanceof CommandError ? error.exitCode : 1;
}
