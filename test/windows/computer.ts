import assert from 'node:assert/strict';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { type Answer, Program } from './program';
import { settings } from './settings';

const { shimFolder } = settings;
/** The installed package. */
export const packageFolder = join(shimFolder, 'node_modules', 'kafka-lab');

const systemFolder = join(process.env.SystemRoot!, 'System32');
/** The variables that Windows sets for every program. Others, such as HOME and LANG, are usually missing. */
const systemVariables = ['SystemRoot', 'SystemDrive', 'windir', 'ComSpec', 'PATHEXT', 'OS', 'USERNAME', 'ProgramFiles'];

/** The cmd of wine cannot run npm.cmd if the path of the temporary folder has a space. */
export const npmEnvironment = settings.isWine ? { TEMP: settings.workFolder, TMP: settings.workFolder } : {};

export interface RunOptions {
  /** The standard input. Null leaves it open. The default is an empty input. */
  readonly input?: string | Uint8Array | null;
  /** Variables that are added or replaced. */
  readonly environment?: Readonly<Record<string, string>>;
  /** The working folder, relative to the computer's `folder`. */
  readonly folder?: string;
}

/** A user of Windows who has installed the package. All folders have a space and Korean letters in their path. */
export class Computer {
  /** USERPROFILE */
  readonly home = mkdtempSync(join(settings.workFolder, '사용자 '));
  /** The working folder of commands. */
  readonly folder = this.createFolder('카프카 실습');
  readonly environment: Readonly<Record<string, string>> = {
    ...Object.fromEntries(systemVariables.flatMap((name) => (process.env[name] ? [[name, process.env[name]]] : []))),
    Path: [shimFolder, dirname(process.execPath), systemFolder, join(systemFolder, 'WindowsPowerShell/v1.0')].join(';'),
    USERPROFILE: this.home,
    APPDATA: this.createFolder('AppData/Roaming'),
    LOCALAPPDATA: this.createFolder('AppData/Local'),
    TEMP: this.createFolder('AppData/Local/Temp'),
    TMP: this.createFolder('AppData/Local/Temp'),
  };
  private readonly programs: Program[] = [];

  /** Types a line into cmd, which finds npm's shims on the PATH. */
  cmd(line: string, options: RunOptions = {}): Promise<Answer> {
    return this.startInCmd(line, options).answer;
  }

  /** Like `cmd`, but the line must succeed. Returns its standard output. */
  async type(line: string, options: RunOptions = {}): Promise<string> {
    return outputOf(line, await this.cmd(line, options));
  }

  /** Like `cmd`, but returns at once. */
  startInCmd(line: string, options: RunOptions = {}): Program {
    return this.startProgram(this.environment.ComSpec!, ['/d', '/s', '/c', `"${line}"`], options, { isVerbatim: true });
  }

  /** Runs a command of the package without cmd. Spaces separate the words of a string. */
  run(command: string | readonly string[], options: RunOptions = {}): Promise<Answer> {
    return this.start(command, options).answer;
  }

  /** Like `run`, but the command must succeed. Returns its standard output. */
  async output(command: string | readonly string[], options: RunOptions = {}): Promise<string> {
    return outputOf(String(command), await this.run(command, options));
  }

  /** Like `run`, but returns at once. The program is the Node process of the command itself. */
  start(command: string | readonly string[], options: RunOptions = {}): Program {
    const [name, ...args] = typeof command === 'string' ? command.split(' ') : command;
    const { bin } = JSON.parse(readFileSync(join(packageFolder, 'package.json'), 'utf8'));
    return this.startProgram(process.execPath, [join(packageFolder, bin[name!]), ...args], options);
  }

  /** Starts any program. The harness ends it after the case. */
  startProgram(file: string, args: readonly string[], options: RunOptions = {}, { isVerbatim = false } = {}): Program {
    const program = new Program(file, args, options.input === undefined ? '' : options.input, {
      cwd: this.path(options.folder ?? '.'),
      env: { ...this.environment, ...options.environment },
      windowsVerbatimArguments: isVerbatim,
    });
    this.programs.push(program);
    return program;
  }

  /** Runs a line with bash and the same package on Linux, in this computer's folder. It works only under wine. */
  runOnLinux(line: string, { input = '', folder = '.' }: { input?: string; folder?: string } = {}): Answer {
    const request = { line, input, folder: this.path(folder), environment: this.environment };
    writeSync(1, `run on Linux: ${JSON.stringify(request)}\n`);
    const chunks: Buffer[] = [];
    while (chunks.at(-1)?.includes('\n') !== true) {
      const chunk = Buffer.alloc(2 ** 16);
      const length = readSync(0, chunk);
      assert.ok(length > 0, 'run.mjs has ended');
      chunks.push(chunk.subarray(0, length));
    }
    return JSON.parse(Buffer.concat(chunks).toString());
  }

  /** The full path of a file in `folder`. */
  path(name: string): string {
    return resolve(this.folder, name);
  }

  read(name: string): string {
    return readFileSync(this.path(name), 'utf8');
  }

  write(name: string, content: string | Uint8Array): void {
    mkdirSync(dirname(this.path(name)), { recursive: true });
    writeFileSync(this.path(name), content);
  }

  describeRunning(): string {
    return this.programs
      .filter(({ isRunning }) => isRunning)
      .map((program) => program.describe())
      .join('\n');
  }

  endPrograms(): void {
    for (const program of this.programs) program.kill();
  }

  private createFolder(name: string): string {
    const folder = join(this.home, name);
    mkdirSync(folder, { recursive: true });
    return folder;
  }
}

function outputOf(command: string, { stdout, stderr, exitCode }: Answer): string {
  assert.equal(exitCode, 0, `${command} ended with ${exitCode}:\n${stdout}${stderr}`);
  return stdout;
}

/** Installs the package as the README says, with npm for Windows. */
export async function installPackage(computer: Computer): Promise<void> {
  const options = [`--prefix=${shimFolder}`, ...settings.npmOptions].map((option) => `"${option}"`).join(' ');
  const line = `npm install --global ${options} "${settings.packageFile}"`;
  const { stdout, stderr, exitCode } = await computer.cmd(line, { environment: npmEnvironment });
  assert.ok(exitCode === 0 && existsSync(join(shimFolder, 'kafka-lab.cmd')), `${stdout}${stderr}`);
  if (settings.isWine) adaptShimsToWine(shimFolder);
}

/**
 * npm's shims leave their script with a `goto` that fails, before they start Node in the same line. The cmd of wine
 * drops the rest of that line, so this removes the `goto`. The program and its arguments stay as npm wrote them.
 */
export function adaptShimsToWine(folder: string): void {
  for (const name of readdirSync(folder).filter((each) => each.endsWith('.cmd'))) {
    const path = join(folder, name);
    writeFileSync(path, readFileSync(path, 'utf8').replace('goto #_undefined_# 2>NUL || title %COMSPEC% & ', ''));
  }
}
