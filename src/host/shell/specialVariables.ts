import type { Context } from './context';
import { Unsupported } from './errors';
import { randomOf } from './random';
import { optionNames, optionsByLetter } from './shellOptions';

type Compute = (context: Context) => string | number | undefined;

/** The parameters whose value the shell calculates at each use. */
const computed: ReadonlyMap<string, Compute> = new Map(
  Object.entries<Compute>({
    '?': ({ state }) => state.exitCode,
    '#': ({ state }) => state.parameters.length,
    '!': ({ state }) => state.jobs.at(-1)?.id,
    '-': ({ state }) =>
      Object.keys(optionsByLetter)
        .filter((letter) => state.options.has(optionsByLetter[letter]!))
        .join(''),
    $: ({ state }) => state.system.processes.ownId,
    0: ({ state }) => state.scriptName ?? 'bash',
    _: ({ state }) => state.lastArgument,
    BASH_COMMAND: ({ state }) => state.commandSource,
    BASH_SUBSHELL: ({ state }) => state.subshellDepth,
    BASHOPTS: ({ state }) => optionNames.shopt.filter((name) => state.options.has(name)).join(':'),
    BASHPID: ({ state }) => {
      if (state.subshellDepth > 0) throw new Unsupported('$BASHPID in a subshell');
      return state.system.processes.ownId;
    },
    EPOCHSECONDS: ({ state }) => Math.floor(state.system.time.clock(state).nowMs / 1000),
    LINENO: ({ state }) => state.line,
    RANDOM: ({ state }) => randomOf(state)(32_768),
    SECONDS: ({ state }) => Math.floor((state.system.time.elapsedMs(state) - state.startMs) / 1000),
    SHELLOPTS: ({ state }) => optionNames.set.filter((name) => state.options.has(name)).join(':'),
  }),
);

/** bash sets these, so an empty value would be wrong. */
const missing = /^(?:BASH_(?:ALIASES|ARGC|ARGV0?|CMDS)|DIRSTACK|GROUPS|HOSTTYPE|MACHTYPE)$/;

/** The value of a parameter that is no ordinary variable. @throws Unsupported */
export function specialValue(context: Context, name: string): string | undefined {
  const { parameters, variables } = context.state;
  if (computed.has(name)) return computed.get(name)!(context)?.toString();
  if (missing.test(name) && !variables.find(name)) throw new Unsupported(`$${name}`);
  return /^\d/.test(name) ? parameters[Number(name) - 1] : undefined;
}

/** An assignment to some variables changes the shell. */
export function noteAssignment({ state }: Context, name: string, value: string): void {
  if (name === 'OPTIND') state.optionLetters = 0;
  if (name === 'SECONDS') state.startMs = state.system.time.elapsedMs(state) - (Number(value) || 0) * 1000;
}
