import { type Context, calledContext, placeInScript } from './context';
import { FatalError, Leave } from './errors';
import { type Call, type ShellFunction, showCalls } from './shellState';
import { runTrap } from './subshell';
import { calledWatch } from './watching';

/** The traps that a function gets from its caller only with an option. */
const optionsByTrap = { ERR: 'errtrace', RETURN: 'functrace' } as const;

/** Runs a function or a sourced file, up to its end or `return`. Without `args`, it shares its caller's parameters. */
export async function runCall(
  caller: Context,
  call: Omit<Call, 'line'>,
  args: readonly string[] | undefined,
  run: (context: Context) => Promise<number>,
): Promise<number> {
  const { state } = caller;
  const { parameters, calls, line } = state;
  const context = { ...calledContext(caller, call.name), watch: calledWatch(caller.watch, args !== undefined) };
  if (args) state.parameters = args;
  showCalls(state, [{ ...call, line }, ...calls]);
  try {
    const exitCode = await run(context).catch((error: unknown) => {
      if (error instanceof Leave && error.what === 'function') return error.exitCode;
      if (error instanceof FatalError) error.place ??= placeInScript(state, state.line);
      throw error;
    });
    await runTrap(context, 'RETURN');
    return exitCode;
  } finally {
    if (args) state.parameters = parameters;
    state.line = line;
    showCalls(state, calls);
  }
}

export async function callFunction(
  caller: Context,
  { name, file, body }: ShellFunction,
  args: readonly string[],
): Promise<number> {
  const { traps, options, variables } = caller.state;
  const hidden = new Map<string, string>();
  for (const [trap, option] of Object.entries(optionsByTrap)) {
    if (!traps.has(trap) || options.has(option)) continue;
    hidden.set(trap, traps.get(trap)!);
    traps.delete(trap);
  }
  const inFunction = { ...caller, isInFunction: true, loopDepth: 0 };
  try {
    return await variables.inNewScope('function', () =>
      runCall(inFunction, { name, file }, args, (context) => context.runner.runCommand(context, body)),
    );
  } finally {
    for (const [trap, command] of hidden) if (!traps.has(trap)) traps.set(trap, command);
  }
}
