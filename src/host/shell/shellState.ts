import type { Environment } from '../interfaces/processes';
import type { ShellSystem } from '../interfaces/shell';
import type { Pipe } from './channels';
import type { LastExit } from './outcomes';
import { defaultOptions } from './shellOptions';
import { shellPath } from './shellPaths';
import type { ShellTime } from './shellTime';
import type { CommandNode } from './syntax';
import type { Task } from './tasks';
import { Variables } from './variables';

/** A command that was started with `&`. */
export interface Job {
  /** The number in `%1`. */
  readonly number: number;
  /** The number in `$!`. No process of the host has it. */
  readonly id: number;
  readonly text: string;
  readonly task: Task;
  /** That of the shell that has started it. */
  readonly subshellDepth: number;
  /** The user knows that the job has ended. */
  isReported?: true;
}

export interface ShellFunction {
  readonly name: string;
  readonly file: string;
  readonly body: CommandNode;
}

/** A running function, sourced file or script. */
export interface Call {
  readonly name: string;
  /** The file that has its code. */
  readonly file: string;
  /** The caller's line. */
  readonly line: number;
}

/** The command in `>(...)`. */
export interface OutputReader {
  readonly pipe: Pipe;
  readonly task: Task;
  /** The number in /dev/fd/63. */
  readonly descriptor: number;
}

/** The system as one session sees it. */
export interface SessionSystem extends ShellSystem {
  readonly time: ShellTime;
  /** The next value of `$!`. */
  newJobId(): number;
}

/** What one command leaves for the next one. */
export interface ShellState {
  /** The shell's only way to files. Its subshells and scripts have the same one. */
  readonly system: SessionSystem;
  /** The host's path of the working directory. */
  folder: string;
  readonly variables: Variables;
  readonly functions: Map<string, ShellFunction>;
  readonly exportedFunctions: Set<string>;
  readonly aliases: Map<string, string>;
  /** The long names of `set -o`, and the names of `shopt`. */
  readonly options: Set<string>;
  /** Commands by the name of a signal without SIG, or by EXIT, ERR or RETURN. */
  readonly traps: Map<string, string>;
  /** A subshell lists these, until it changes a trap. They do not run in it. */
  parentTraps?: ReadonlyMap<string, string> | undefined;
  readonly jobs: Job[];
  /** The signals from `kill`. They take effect after the running command. */
  readonly pendingSignals: string[];
  /** In a subshell, the shell that `$$` stands for. */
  readonly mainShell?: ShellState;
  outputReaders: OutputReader[];
  /** The innermost is first. Change it with `showCalls`. */
  calls: readonly Call[];
  /** The host's paths that `popd` returns to. */
  pushedFolders: readonly string[];
  readonly subshellDepth: number;
  /** A subshell gets it at the first use. See `processIdOf`. */
  processId?: number | undefined;
  /** Set by an assignment to RANDOM. */
  randomSeed?: number | undefined;
  /** `$BASH_COMMAND` */
  commandSource: string;
  /** `$_` */
  lastArgument: string;
  /** `$1` and the following. */
  parameters: readonly string[];
  /** `$?` */
  exitCode: number;
  /** Only in a script with a watcher. */
  lastExit?: LastExit | undefined;
  /** The exit code of the last `$(...)` in the running command. */
  substitutionExitCode: number;
  /** `$0`; undefined for typed lines. */
  scriptName: string | undefined;
  /** The shell runs a command behind `&`. */
  isJob?: true;
  line: number;
  /** The first shell of a session with a terminal. It reports its jobs. */
  isInteractive: boolean;
  /** How many letters `getopts` has read of a word such as -ab. */
  optionLetters: number;
  /** The value of `ShellTime.elapsedMs` at which SECONDS was 0. */
  startMs: number;
}

const reservedNames = [
  'GROUPS',
  'DIRSTACK',
  'FUNCNAME',
  'HISTCMD',
  'BASH_ARGC',
  'BASH_ARGV',
  'BASH_LINENO',
  'BASH_SOURCE',
];

/** The state of a shell that has just started. */
export function newState(system: SessionSystem, folder: string, environment: Environment): ShellState {
  const variables = Variables.fromEnvironment(environment);
  variables.export('PWD', shellPath(system, folder));
  variables.set('IFS', ' \t\n');
  variables.set('OPTIND', '1');
  variables.set('BASH_VERSION', '5.2.0(1)-release');
  variables.setList('BASH_VERSINFO', ['5', '2', '0', '1', 'release']);
  const userId = system.user.name === 'root' ? '0' : '1000';
  const defaults = {
    BASH: '/bin/bash',
    SHELL: '/bin/bash',
    OSTYPE: 'linux-gnu',
    HOSTNAME: 'localhost',
    PS4: '+ ',
    SHLVL: '1',
    PPID: '1',
    UID: userId,
    EUID: userId,
  };
  for (const [name, value] of Object.entries(defaults)) if (!variables.find(name)) variables.set(name, value);
  for (const name of ['PPID', 'UID', 'EUID', 'SHELLOPTS', 'BASHOPTS', 'BASH_VERSINFO'])
    variables.change(name).isReadOnly = true;
  for (const name of reservedNames) if (!variables.find(name)) variables.reserve(name);
  return {
    system,
    folder,
    variables,
    functions: new Map(),
    exportedFunctions: new Set(),
    aliases: new Map(),
    options: new Set(defaultOptions),
    traps: new Map(),
    jobs: [],
    pendingSignals: [],
    outputReaders: [],
    calls: [],
    pushedFolders: [],
    subshellDepth: 0,
    commandSource: '',
    lastArgument: '',
    parameters: [],
    exitCode: 0,
    substitutionExitCode: 0,
    scriptName: undefined,
    line: 1,
    isInteractive: false,
    optionLetters: 0,
    startMs: 0,
  };
}

/** Sets the running calls, and the arrays that show them. */
export function showCalls(state: ShellState, calls: readonly Call[]): void {
  const { variables } = state;
  state.calls = calls;
  const isInFunction = calls.some(({ name, line }) => name !== 'source' && line > 0);
  variables.reserve('FUNCNAME', isInFunction ? calls.map(({ name }) => name) : []);
  variables.reserve(
    'BASH_SOURCE',
    calls.map(({ file }) => file),
  );
  variables.reserve(
    'BASH_LINENO',
    calls.map(({ line }) => String(line)),
  );
}

/** Makes a new shell that of a script file. */
export function beginScript(state: ShellState, file: string): void {
  state.scriptName = file;
  showCalls(state, [{ name: 'main', file, line: 0 }]);
}

/** `$BASHPID`, and for a job also `$!`. */
export function processIdOf(state: ShellState): number {
  state.processId ??= state.mainShell ? state.system.newJobId() : state.system.processes.ownId;
  return state.processId;
}

/** Whether the locale makes each byte a character. */
export function countsBytes({ variables }: ShellState): boolean {
  const locale = variables.get('LC_ALL') || variables.get('LC_CTYPE') || variables.get('LANG');
  return locale === 'C' || locale === 'POSIX';
}

/** The state of a subshell. Its changes do not reach the parent. */
export function copyState(state: ShellState): ShellState {
  return {
    ...state,
    variables: state.variables.copy(),
    functions: new Map(state.functions),
    exportedFunctions: new Set(state.exportedFunctions),
    aliases: new Map(state.aliases),
    options: new Set(state.options),
    traps: new Map([...state.traps].filter(([name]) => name === 'ERR' && state.options.has('errtrace'))),
    parentTraps: state.parentTraps ?? state.traps,
    jobs: [...state.jobs],
    pendingSignals: [],
    processId: undefined,
    randomSeed: undefined,
    mainShell: state.mainShell ?? state,
    outputReaders: [],
    subshellDepth: state.subshellDepth + 1,
    isInteractive: false,
  };
}
