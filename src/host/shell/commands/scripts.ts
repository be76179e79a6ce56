import { toText } from '../../../base/bytes';
import { decodedText, isWindowsText } from '../../../base/text/textEncoding';
import { unlessFailed } from '../../../base/unlessFailed';
import { useAndClose } from '../../../base/useAndClose';
import type { FileSystem } from '../../interfaces/files';
import { cannotExecuteExitCode, notFoundExitCode } from '../../process/exitCodes';
import { isTerminal, readWholeFile } from '../channels';
import { type Command, type Context, calledContext, readAll } from '../context';
import { CommandError, Leave, onFile, usageExitCode } from '../errors';
import { runText } from '../parse';
import { deviceOf } from '../redirections';
import { hasFolder, hostPath, searchFolders } from '../shellPaths';
import { newState, type ShellState } from '../shellState';
import { runToEnd } from '../subshell';
import { applyOptions } from './settings';

const bashLine = /^#!.*\b(?:ba|da)?sh\b/;

/** The path of the script that a command's name stands for. */
export function findScript(state: ShellState, name: string): string | undefined {
  const { system, variables } = state;
  if (hasFolder(system, name)) return system.files.exists(hostPath(state, name)) ? name : undefined;
  return searchFolders(system, variables.get('PATH') ?? '')
    .map((each) => `${each}/${name}`)
    .find((path) => isScript(system.files, hostPath(state, path)));
}

export function isScript(files: FileSystem, path: string): boolean {
  const start = new Uint8Array(256);
  const readStart = () => useAndClose(files.open(path, 'read'), (file) => start.subarray(0, file.read(start)));
  return unlessFailed(() => isScriptText(decodedText(readStart()))) ?? false;
}

const isScriptText = (text: string): boolean => !text.includes('\0') && (!text.startsWith('#!') || bashLine.test(text));

/** Windows writes byte order marks, UTF-16 and CR LF. */
async function readScript(context: Context, name: string): Promise<string> {
  const device = deviceOf(context.channels, name);
  const bytes = device
    ? await readAll({ ...context, channels: new Map([[0, device]]) })
    : onFile(name, () => readWholeFile(context.state.system.files, hostPath(context.state, name)));
  return isWindowsText(bytes) ? decodedText(bytes) : toText(bytes);
}

/** The context of a new bash: it has only the exported variables and functions. */
function newShell(caller: Context, name: string): Context {
  const { system, folder, variables, functions, exportedFunctions } = caller.state;
  const state = newState(system, folder, variables.environment());
  for (const [each, definition] of functions) {
    if (!exportedFunctions.has(each)) continue;
    state.functions.set(each, definition);
    state.exportedFunctions.add(each);
  }
  const channels = new Map(caller.channels);
  const { task, process, session, runner, scratchFiles, callDepth } = calledContext(caller, name);
  return { state, channels, task, process, session, runner, scratchFiles, callDepth, loopDepth: 0 };
}

/** Runs `./script.sh`. The file needs no permission to execute, because Windows has none. @throws CommandError */
export async function runScriptFile(context: Context, name: string, args: readonly string[]): Promise<number> {
  const { files } = context.state.system;
  const path = hostPath(context.state, name);
  if (!files.exists(path)) throw new CommandError(`${name}: No such file or directory`, notFoundExitCode);
  if (!isScript(files, path)) {
    const reason = files.status(path).isDirectory() ? 'Is a directory' : 'this shell runs only scripts for bash';
    throw new CommandError(`${name}: ${reason}`, cannotExecuteExitCode);
  }
  const options = /^#!\S+ +(-\w+)/.exec(await readScript(context, name))?.slice(1) ?? [];
  return bash(context, [...options, '--', name, ...args]);
}

async function bash(caller: Context, args: readonly string[]): Promise<number> {
  const context = newShell(caller, 'bash');
  const { state } = context;
  const commandAt = args.findIndex((word, index) => /^-\w*c\w*$/.test(word) && args.slice(0, index).every(isOption));
  const words = applyOptions(state, withoutLetterC(args, commandAt));
  const [first, ...rest] = words[0] === '--' ? words.slice(1) : words;
  let text: string;
  if (commandAt >= 0) {
    if (first === undefined) throw new CommandError('-c: option requires an argument', usageExitCode);
    text = first;
    state.scriptName = rest.shift() ?? 'bash';
  } else if (first === undefined && isTerminal(caller.channels.get(0))) {
    throw new CommandError('this shell cannot start a second prompt. Name a script, or use -c', usageExitCode);
  } else {
    if (
      first !== undefined &&
      !deviceOf(caller.channels, first) &&
      !state.system.files.exists(hostPath(state, first))
    ) {
      throw new CommandError(`${first}: No such file or directory`, notFoundExitCode);
    }
    text = await readScript(caller, first ?? '/dev/stdin');
    state.scriptName = first ?? 'bash';
  }
  state.parameters = rest;
  return runToEnd(context, () => runText(context, text));
}

const isOption = (word: string): boolean => word.startsWith('-') || word === 'pipefail';

function withoutLetterC(args: readonly string[], index: number): string[] {
  if (index < 0) return [...args];
  const others = args[index]!.replace('c', '');
  return others === '-' ? args.toSpliced(index, 1) : args.with(index, others);
}

/** The builtin `source`. */
export const source: Command = async (caller, [name, ...args]) => {
  if (name === undefined) throw new CommandError('filename argument required', usageExitCode);
  const { state } = caller;
  const { parameters } = state;
  const text = await readScript(caller, name);
  if (args.length > 0) state.parameters = args;
  try {
    return await runText({ ...calledContext(caller, name), isSourced: true }, text);
  } catch (error) {
    if (error instanceof Leave && error.what === 'function') return error.exitCode;
    throw error;
  } finally {
    if (args.length > 0) state.parameters = parameters;
  }
};

/** `bash` and `sh`. */
export const scriptCommands: Readonly<Record<string, Command>> = { bash, sh: bash };
