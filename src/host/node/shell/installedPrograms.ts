import { type ChildProcess, spawn } from 'node:child_process';
import { accessSync, constants, statSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { succeeds, unlessFailed } from '../../../base/unlessFailed';
import { currentHost, fileSystem } from '../../host';
import { cannotExecuteExitCode, interruptedExitCode, notFoundExitCode } from '../../process/exitCodes';
import { isScript } from '../../shell/commands/scripts';
import type { ComputerPrograms, StartedProgram } from '../../shell/context';
import { CommandError } from '../../shell/errors';
import { hasFolder, hostPath, searchFolders } from '../../shell/shellPaths';
import { releaseConsole } from '../terminal/windowsConsole';

const extensions = ['.com', '.exe', '.bat', '.cmd'];
const batchFile = /\.(?:bat|cmd)$/i;
/** The program waits if this much of its output has not been read. */
const maxWaitingBytes = 1 << 20;

/** The programs of Windows, such as node, npm and notepad. Unlike cmd, it never searches the working directory. */
export const windowsPrograms: ComputerPrograms = {
  find: (name, { folder, environment }) => {
    const paths = candidates(name, folder, environment.PATH);
    const endings = extensions.some((each) => name.toLowerCase().endsWith(each)) ? [''] : extensions;
    return paths.flatMap((path) => endings.map((ending) => path + ending)).find(isExecutable);
  },
  start: (path, args, { folder, environment }, shared) => {
    const isBatch = batchFile.test(path);
    const cmd = process.env.ComSpec ?? 'cmd.exe';
    const [file, words] = isBatch ? [cmd, ['/d', '/s', '/c', batchLine([path, ...args])]] : [path, args];
    const stdio = shared.map((isShared) => (isShared ? 'inherit' : 'pipe'));
    if (shared[0]) releaseConsole();
    try {
      return new ChildProgram(
        spawn(file, words, { cwd: folder, env: environment, stdio, windowsVerbatimArguments: isBatch }),
      );
    } catch (error) {
      throw new CommandError(`${path}: ${(error as Error).message}`, cannotExecuteExitCode);
    }
  },
};

/** The shell runs shell scripts itself, because their first line may ask for bash. */
export const unixPrograms: ComputerPrograms = {
  ...windowsPrograms,
  find: (name, { folder, environment }) => {
    const path = candidates(name, folder, environment.PATH).find(isExecutable);
    return path === undefined || isScript(fileSystem(), path) ? undefined : path;
  },
};

function candidates(name: string, folder: string, searchPath = ''): readonly string[] {
  const system = currentHost();
  const folders = searchFolders(system, searchPath).filter((each) => isAbsolute(each));
  return hasFolder(system, name) ? [hostPath({ system, folder }, name)] : folders.map((each) => join(each, name));
}

/** On Windows, every file is executable. */
function isExecutable(path: string): boolean {
  return succeeds(() => accessSync(path, constants.X_OK)) && unlessFailed(() => statSync(path).isFile()) === true;
}

/** The command line with which cmd runs a batch file. @throws CommandError if cmd would change a word */
export function batchLine(words: readonly string[]): string {
  if (words.some((word) => /["%\r\n]/.test(word))) {
    throw new CommandError(`${words[0]}: a batch file cannot get ", % or a line break`, cannotExecuteExitCode);
  }
  // The program behind the batch file would read a last backslash as an escape of the quote.
  const quoted = (word: string) => (/^[\w.:/\\@+-]+$/.test(word) ? word : `"${word.replace(/\\+$/, '$&$&')}"`);
  return `"${words.map(quoted).join(' ')}"`;
}

class ChildProgram implements StartedProgram {
  exitCode: number | undefined;
  private output: { stream: 1 | 2; bytes: Uint8Array }[] = [];
  private outputBytes = 0;

  constructor(private readonly child: ChildProcess) {
    // A program may end without reading its input.
    child.stdin?.on('error', () => undefined);
    child.stdout?.on('data', (bytes: Buffer) => this.addOutput(1, bytes));
    child.stderr?.on('data', (bytes: Buffer) => this.addOutput(2, bytes));
    child.on('error', (error) => {
      this.addOutput(2, Buffer.from(`${error.message}\n`));
      this.exitCode ??= notFoundExitCode;
    });
    child.on('close', (code) => {
      this.exitCode ??= code ?? interruptedExitCode;
    });
  }

  get wantsInput(): boolean {
    const { stdin } = this.child;
    return stdin?.writable === true && !stdin.writableNeedDrain;
  }

  get hasOutput(): boolean {
    return this.output.length > 0;
  }

  giveInput(chunk: Uint8Array | 'end'): void {
    if (chunk === 'end') this.child.stdin?.end();
    else this.child.stdin?.write(chunk);
  }

  takeOutput(): readonly { stream: 1 | 2; bytes: Uint8Array }[] {
    this.outputBytes = 0;
    this.child.stdout?.resume();
    return this.output.splice(0);
  }

  kill(): void {
    if (this.exitCode !== undefined) return;
    this.child.kill();
    for (const pipe of this.child.stdio) pipe?.destroy();
  }

  private addOutput(stream: 1 | 2, bytes: Uint8Array): void {
    this.output.push({ stream, bytes });
    this.outputBytes += bytes.length;
    if (this.outputBytes > maxWaitingBytes) this.child.stdout?.pause();
  }
}
