import { toBytes } from '../../base/bytes';
import type { Problem } from '../../base/text/commandResult';
import { unlessFailed } from '../../base/unlessFailed';
import type { Invocation } from '../interfaces/processes';
import type { ShellTools } from '../interfaces/shell';
import type { Streams } from '../terminal/streams';
import { type Channels, Collector, Pipe, type Source } from './channels';
import { brokenPipeExitCode, CommandError, FatalError, Signalled } from './errors';
import { noteComplaint, notePrint, noteSource } from './leads';
import type { ScriptWatcher, Watch } from './scriptWatcher';
import type { ShellState } from './shellState';
import type { CommandNode, Statement } from './syntax';
import type { Task } from './tasks';

/** Runs an action as a new process of the host, which Ctrl-C does not reach. */
export type StartProcess = (action: () => Promise<void>) => void;

type Place = Pick<Invocation, 'folder' | 'environment'>;

/** A running program of the computer. No method waits. */
export interface StartedProgram {
  /** It is set when the program has ended and all of its output has arrived. */
  readonly exitCode: number | undefined;
  readonly wantsInput: boolean;
  readonly hasOutput: boolean;
  giveInput(chunk: Uint8Array | 'end'): void;
  takeOutput(): readonly { readonly stream: 1 | 2; readonly bytes: Uint8Array }[];
  /** It does nothing if the program has ended. */
  kill(): void;
}

export interface ComputerPrograms {
  /** The host's path of the program for a command's name; undefined if there is none. */
  find(name: string, place: Place): string | undefined;
  /**
   * @param shared for each standard stream, whether the program gets that of this process instead of a pipe
   * @throws CommandError
   */
  start(path: string, args: readonly string[], place: Place, shared: readonly boolean[]): StartedProgram;
}

/** What all subshells of a session share. */
export interface Session {
  readonly tools: Pick<ShellTools, 'names' | 'run' | 'disks' | 'servers' | 'clock' | 'simulatesDocker'> & {
    /** The tool that a command calls, if the tools have a fixed place. Default: any folder and ending will do. */
    readonly find?: (command: string, place: Place) => string | undefined;
  };
  /** Further programs. They replace the shell's programs and builtins of the same name. */
  readonly extraPrograms: ReadonlyMap<string, Command>;
  readonly startProcess: StartProcess | undefined;
  readonly programs: ComputerPrograms | undefined;
  /** Has the streams of the running line, or of the last one. */
  readonly own: { readonly streams: Streams };
  /** All jobs that run, also those of subshells, with their descriptors. */
  readonly jobTasks: Map<Task, Channels>;
  /** The folders of the first PATH. The tools and the shell's programs stand in for their files. */
  readonly systemFolders: readonly string[];
  /** Ends the script, or the typed line, with all its subshells. No redirection hides the message, and no trap runs. */
  stop(message?: string): void;
  isStopped: boolean;
  readonly watcher: ScriptWatcher | undefined;
  /** Gets what a shell without a watcher cannot run, if that fails the command around the shell. */
  readonly reportProblem: ((problem: Problem) => void) | undefined;
}

/** Lets a command such as `eval` or `xargs` run other commands. */
export interface Runner {
  runStatements(context: Context, statements: readonly Statement[]): Promise<number>;
  runCommand(context: Context, command: CommandNode): Promise<number>;
  /** Runs a command whose words are expanded. It is no function and no alias. */
  runWords(context: Context, words: readonly string[]): Promise<number>;
  isBuiltin(name: string): boolean;
  /** The shell's path of the program that a name stands for; undefined if there is none. */
  pathOf(context: Context, name: string): string | undefined;
}

/** Where a command runs. */
export interface Context {
  /** The command moves the clock for a `sleep`, which has already waited for the other jobs. */
  readonly isSleep?: true;
  readonly state: ShellState;
  readonly channels: Channels;
  readonly task: Task;
  /** The host's command that runs this task. */
  readonly process: Invocation;
  readonly session: Session;
  readonly runner: Runner;
  /** The host's paths of files that the running command removes at its end. */
  readonly scratchFiles: string[];
  /** The command is a condition, so `set -e` does not apply. */
  readonly isTested?: boolean;
  /** Only in a script with a watcher. */
  readonly watch?: Watch | undefined;
  readonly isInFunction?: boolean;
  readonly isSourced?: boolean;
  readonly loopDepth: number;
  /** The number of functions and scripts around the command. */
  readonly callDepth: number;
  /** The trap that runs, with `$?` at its start. */
  readonly trap?: { readonly name: string; readonly exitCode: number };
  /** This command's redirections are never undone, because it is `exec` or the only command of a job. */
  readonly keepsRedirectionsOf?: CommandNode | undefined;
  /** A command around this one has redirections, so descriptors outside `channels` may be open. */
  readonly isRedirected?: boolean;
  /** The arguments of a declaration that were typed as `name=(...)`, without quotes. */
  readonly arrayArguments?: readonly string[];
}

/** A builtin, or a program that the shell contains. Returns its exit code. @throws CommandError */
export type Command = (context: Context, args: readonly string[]) => Promise<number> | number;

const maxCallDepth = 500;

/** The context inside a function or a script. @throws FatalError after endless recursion */
export function calledContext(context: Context, name: string): Context {
  if (context.callDepth >= maxCallDepth) {
    throw new FatalError(`${name}: maximum function nesting level exceeded (${maxCallDepth})`);
  }
  return { ...context, callDepth: context.callDepth + 1 };
}

/** Writes to standard output, and waits if the pipe is full. @throws Signalled if the reader has gone */
export async function print(context: Context, content: string | Uint8Array): Promise<void> {
  if (content.length === 0) return;
  const { channels, task } = context;
  notePrinter(context);
  notePrint(context);
  const sink = channels.get(1)?.sink;
  if (!sink) throw new CommandError('write error: Bad file descriptor');
  if (sink.isReaderGone) throw new Signalled(brokenPipeExitCode);
  sink.write(typeof content === 'string' ? toBytes(content) : content);
  if (sink.isFull) await task.waitUntil(() => !sink.isFull);
}

/** Prints lines on standard output, and returns the exit code 0. */
export async function printLines(context: Context, lines: readonly string[]): Promise<number> {
  await print(context, lines.map((line) => `${line}\n`).join(''));
  return 0;
}

/** Writes to standard error. A failure, such as a full disk, is ignored: there is no place to report it. */
export function printError(context: Context, text: string): void {
  notePrinter(context);
  if (text === '') return;
  noteComplaint(context);
  unlessFailed(() => context.channels.get(2)?.sink?.write(toBytes(text)));
}

/** Call it before a command writes. Another job may have begun a statement since this command did. */
export function notePrinter({ session, watch }: Context): void {
  if (session.watcher) session.watcher.site = watch?.site;
}

/** How a message of the shell begins. */
export function placeInScript({ calls, scriptName }: ShellState, line: number): string {
  return scriptName === undefined ? 'bash' : `${calls[0]?.file ?? scriptName}: line ${line}`;
}

/** The message of an error, with the place where it has happened. */
export function errorText({ state }: Context, error: unknown): string {
  const place = (error instanceof FatalError && error.place) || placeInScript(state, state.line);
  return `${place}: ${error instanceof Error ? error.message : error}`;
}

/** Prints a message of the shell itself. */
export function complain(context: Context, message: string, line = context.state.line): void {
  printError(context, `${placeInScript(context.state, line)}: ${message}\n`);
}

/** @throws CommandError if the descriptor is not open for reading */
export function inputOf(context: Context, descriptor = 0): Source {
  const source = context.channels.get(descriptor)?.source;
  if (!source) throw new CommandError(`${descriptor}: Bad file descriptor`);
  noteSource(context, source);
  return source;
}

/**
 * The pieces of an input as they arrive.
 * @param onlyForOutput the command has no other effect than its output, so it ends when its own reader has gone
 */
export async function* chunksOf(
  { task, channels }: Context,
  source: Source,
  { onlyForOutput = false } = {},
): AsyncIterable<Uint8Array> {
  const sink = channels.get(1)?.sink;
  if (onlyForOutput && sink instanceof Pipe) sink.noteFilter(source);
  // A real filter ends only at its next write, and that decides how long a paced writer goes on.
  const isPaced = () => source instanceof Pipe && source.isPaced;
  const isUseless = () => onlyForOutput && sink?.isReaderGone === true && !isPaced();
  for (;;) {
    await task.takeBreak();
    await task.waitUntil(() => source.isReady() || isUseless());
    const chunk = source.take();
    if (chunk === 'end') return;
    if (chunk === 'nothing') throw new Signalled(brokenPipeExitCode);
    if (isPaced() && sink instanceof Pipe) sink.isPaced = true;
    yield chunk;
  }
}

/** Reads standard input up to its end. */
export async function readAll(context: Context): Promise<Uint8Array> {
  const collector = new Collector();
  for await (const chunk of chunksOf(context, inputOf(context))) collector.write(chunk);
  return collector.bytes();
}
