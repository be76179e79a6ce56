import { UnknownEncoding } from '../../../base/text/unknownEncoding';
import { lenientText, userText } from '../../../base/text/userText';
import { unlessFailed } from '../../../base/unlessFailed';
import { useAndClose } from '../../../base/useAndClose';
import type { FileSystem } from '../../interfaces/files';
import { notFoundExitCode } from '../../process/exitCodes';
import { runCall } from '../calls';
import { isTerminal, readWholeFile } from '../channels';
import { type Command, type Context, calledContext, readAll } from '../context';
import { CannotRun, CommandError, onFile, ShellLimit, Unsupported, usageExitCode } from '../errors';
import { runText } from '../parse';
import { deviceOf } from '../redirections';
import { hasFolder, hostPath, searchFolders } from '../shellPaths';
import { beginScript, newState, type ShellState } from '../shellState';
import { runToEnd } from '../subshell';
import { calledWatch } from '../watching';
import { parseOptions } from './options';
import { applyOptions } from './settings';

const bashLine = /^#!.*\b(?:ba|da)?sh\b/;

/** The path of the script that a command's name stands for. */
export function findScript(state: ShellState, name: string): string | undefined {
  const { system, variables } = state;
  if (hasFolder(system, name)) return system.files.exists(hostPath(state, name)) ? name : undefined;
  return searchFolders(system, variables.get('PATH') ?? '')
    .map((each) => `${each}/${name}`)
    .find((path) => system.files.exists(hostPath(state, path)) && isScript(system.files, hostPath(state, path)));
}

/** bash ends with this code if a script is a binary file. */
const cannotExecuteExitCode = 126;

export function isScript(files: FileSystem, path: string): boolean {
  const start = new Uint8Array(256);
  const readStart = () => useAndClose(files.open(path, 'read'), (file) => start.subarray(0, file.read(start)));
  return unlessFailed(() => isScriptText(lenientText(readStart()))) ?? false;
}

const isScriptText = (text: string): boolean => !text.includes('\0') && (!text.startsWith('#!') || bashLine.test(text));

async function readScript(context: Context, name: string): Promise<string> {
  const device = deviceOf(context, name);
  const bytes = device
    ? await readAll({ ...context, channels: new Map([[0, device]]) })
    : onFile(name, () => readWholeFile(context.state.system.files, hostPath(context.state, name)));
  try {
    return userText(bytes, name);
  } catch (error) {
    throw error instanceof UnknownEncoding ? new CommandError(error.message, cannotExecuteExitCode) : error;
  }
}

/** The context of a new bash: it has only the exported variables and functions. */
function newShell(caller: Context, name: string): Context {
  const { system, folder, variables, functions, exportedFunctions } = caller.state;
  const state = newState(system, folder, variables.environment());
  state.startMs = system.time.elapsedMs(state);
  for (const [each, definition] of functions) {
    if (!exportedFunctions.has(each)) continue;
    state.functions.set(each, definition);
    state.exportedFunctions.add(each);
  }
  const channels = new Map(caller.channels);
  const { task, process, session, runner, scratchFiles, callDepth } = calledContext(caller, name);
  const watch = calledWatch(caller.watch);
  return { state, channels, task, process, session, runner, scratchFiles, callDepth, watch, loopDepth: 0 };
}

/** Runs `./script.sh`. The file needs no permission to execute, because Windows has none. @throws CommandError */
export async function runScriptFile(context: Context, name: string, args: readonly string[]): Promise<number> {
  const { files } = context.state.system;
  const path = hostPath(context.state, name);
  if (!files.exists(path)) throw new CannotRun(`${name}: No such file or directory`, notFoundExitCode);
  if (!isScript(files, path)) {
    if (files.status(path).isDirectory()) throw new CannotRun(`${name}: Is a directory`, cannotExecuteExitCode);
    throw new ShellLimit(`${name}: this shell runs only scripts for bash`, cannotExecuteExitCode);
  }
  return bash(context, [...optionsInFirstLine(await readScript(context, name)), '--', name, ...args]);
}

/** The shell has no files for its start. */
const startFileOption = /^(?:--login|--noprofile|--norc|-l)$/;

/** The arguments for `set` in a line such as `#!/usr/bin/env -S bash -eo pipefail`. */
export function optionsInFirstLine(script: string): string[] {
  const words = /^#!.*?\b(?:ba|da)?sh[ \t]+(.*)/.exec(script)?.[1]?.match(/[^\s'"]+/g) ?? [];
  return words.filter((word) => !startFileOption.test(word) && !/^--?$/.test(word));
}

async function bash(caller: Context, args: readonly string[]): Promise<number> {
  const context = newShell(caller, 'bash');
  const { state } = context;
  const given = [...args];
  while (startFileOption.test(given[0] ?? '')) given.shift();
  if (/^--(?:version|help|posix|rcfile|restricted|verbose)$/.test(given[0] ?? ''))
    throw new Unsupported(`bash ${given[0]}`);
  const own: string[] = [];
  const words = applyOptions(state, given, (letter) => 'cils'.includes(letter) && own.push(letter) > 0);
  if (own.includes('i')) throw new Unsupported('bash -i');
  if (/^--?$/.test(words[0] ?? '')) words.shift();
  const first = own.includes('s') ? undefined : words.shift();
  let text: string;
  if (own.includes('c')) {
    if (first === undefined) throw new CommandError('-c: option requires an argument', usageExitCode);
    text = first;
    state.scriptName = words.shift() ?? 'bash';
  } else if (first !== undefined) {
    if (!deviceOf(caller, first) && !state.system.files.exists(hostPath(state, first))) {
      throw new CannotRun(`${first}: No such file or directory`, notFoundExitCode, first);
    }
    text = await readScript(caller, first);
    beginScript(state, first);
    caller.session.watcher?.noteScriptFile(first, hostPath(state, first), /* isSourced */ false);
  } else if (isTerminal(caller.channels.get(0))) {
    throw new ShellLimit('this shell cannot start a second prompt. Name a script, or use -c', usageExitCode);
  } else {
    text = await readScript(caller, '/dev/stdin');
    state.scriptName = 'bash';
  }
  state.parameters = words;
  return runToEnd(context, () => runText(context, text));
}

/** The builtin `source`. */
export const source: Command = async (caller, words) => {
  const [name, ...args] = parseOptions(words, '').operands;
  if (name === undefined) throw new CommandError('filename argument required', usageExitCode);
  const file = (caller.state.options.has('sourcepath') && findScript(caller.state, name)) || name;
  const text = await readScript(caller, file).catch((error: unknown) => {
    const isUnreadable = error instanceof CommandError && error.missingFile === undefined;
    throw isUnreadable ? new CannotRun(error.message, error.exitCode) : error;
  });
  caller.session.watcher?.noteScriptFile(file, hostPath(caller.state, file), /* isSourced */ true);
  return runSourced(caller, file, text, args);
};

/** Runs the text of a file in the caller's shell. */
export function runSourced(caller: Context, file: string, text: string, args: readonly string[] = []): Promise<number> {
  const run = (context: Context) => runText({ ...context, isSourced: true }, text);
  return runCall(caller, { name: 'source', file }, args.length > 0 ? args : undefined, run);
}

/** `bash` and `sh`. */
export const scriptCommands: Readonly<Record<string, Command>> = { bash, sh: bash };
