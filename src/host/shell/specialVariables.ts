import type { Context } from './context';
import { Unsupported } from './errors';
import { randomOf } from './random';
import { optionNames, optionsByLetter } from './shellOptions';
import { processIdOf, type ShellState } from './shellState';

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
    BASHPID: ({ state }) => processIdOf(state),
    EPOCHREALTIME: ({ state }) => `${(state.system.time.clock(state).nowMs / 1000).toFixed(3)}000`,
    EPOCHSECONDS: ({ state }) => Math.floor(state.system.time.clock(state).nowMs / 1000),
    LINENO: ({ state }) => state.line,
    RANDOM: ({ state }) => nextRandom(state),
    SECONDS: ({ state }) => Math.floor((state.system.time.elapsedMs(state) - state.startMs) / 1000),
    SHELLOPTS: ({ state }) => optionNames.set.filter((name) => state.options.has(name)).join(':'),
    SRANDOM: ({ state }) => randomOf(state)(2 ** 16) * 2 ** 16 + randomOf(state)(2 ** 16),
  }),
);

/** After `RANDOM=seed`, the numbers are those of bash, from the generator of Park and Miller. */
function nextRandom(state: ShellState): number {
  if (state.randomSeed === undefined) return randomOf(state)(32_768);
  state.randomSeed = ((state.randomSeed || 123_459_876) * 16_807) % (2 ** 31 - 1);
  return ((state.randomSeed >> 16) ^ state.randomSeed) & 32_767;
}

/** bash sets these, so an empty value would be wrong. */
const missing = /^(?:BASH_(?:ALIASES|ARGC|ARGV0?|CMDS)|DIRSTACK|GROUPS|HOSTTYPE|MACHTYPE)$/;

/** The value of a parameter that is no ordinary variable. @throws Unsupported */
export function specialValue(context: Context, name: string): string | undefined {
  const { parameters, variables } = context.state;
  if (computed.has(name)) return computed.get(name)!(context)?.toString();
  if (missing.test(name) && (!variables.find(name) || variables.find(name)?.isReserved))
    throw new Unsupported(`$${name}`);
  return /^\d/.test(name) ? parameters[Number(name) - 1] : undefined;
}

/** An assignment to some variables changes the shell. */
export function noteAssignment({ state }: Context, name: string, value: string): void {
  if (name === 'OPTIND') state.optionLetters = 0;
  if (name === 'RANDOM') state.randomSeed = Number(value) >>> 0;
  if (name === 'SECONDS') state.startMs = state.system.time.elapsedMs(state) - (Number(value) || 0) * 1000;
}
