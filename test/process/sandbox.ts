import type { ChildProcess } from 'node:child_process';
import { cpSync, existsSync, lchownSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { shellText } from '../../src/base/text/shell';
import { addonName } from '../../src/host/loader/addonFile';
import { removeTree } from '../../src/host/node/removal';
import { needBuild } from '../builtPackage.mjs';
import { spawn, spawnSync } from '../childProcess.mjs';
import { mustBeChecked } from '../uncheckedFailures';
import type { ResourceUsage } from './answering';
import { answerInOneProcess } from './oneProcess';

export const projectFolder = resolve(import.meta.dirname, '../..');
/** The shell text that starts kafka-lab without a PATH. */
export const launcherText = shellText([process.execPath, join(projectFolder, 'bin', 'kafka-lab.cjs')]);

export interface Answer {
  readonly stdout: string;
  readonly stderr: string;
  /** Null if the process was killed. */
  readonly exitCode: number | null;
}

/** A line in which spaces separate the words, or the words. Use words for a path of the project: it may have spaces. */
type Command = string | readonly string[];

/** As root the tests can use a second user and a full disk. */
export const isRoot = process.getuid?.() === 0;
/** The user id and group id of the Unix user "nobody". */
const nobodyId = 65534;
const spawnAsNobody = { uid: nobodyId, gid: nobodyId, cwd: '/' };

/**
 * Whether a test can run commands as a normal user. This is not possible if only root can read the project's folder.
 */
export function canRunWithoutRights(): boolean {
  if (!isRoot) return true;
  const argv = [join(projectFolder, 'bin', 'kafka-lab.cjs'), '--help'];
  return spawnSync(process.execPath, argv, spawnAsNobody).status === 0;
}

/** Whether tests can mount a small or read-only disk. */
export function canMountDisks(): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-lab-disk-'));
  const mounted = spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=1m', 'none', folder]).status === 0;
  if (mounted) spawnSync('umount', [folder]);
  rmSync(folder, { recursive: true });
  return mounted;
}

function answerOf(child: ChildProcess): Promise<Answer> {
  let stdout = '';
  let stderr = '';
  child.stdout!.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  child.stderr!.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  return new Promise((done) => child.on('close', (exitCode) => done({ stdout, stderr, exitCode })));
}

/**
 * A temporary folder with links to the tools, and with a KAFKA_LAB_HOME for one cluster. `shell`, `onTerminal` and
 * `start` use a new process for each command. The other methods that run commands reuse one process.
 */
export class Sandbox {
  readonly folder = mkdtempSync(join(tmpdir(), 'kafka-lab-test-'));
  readonly home = join(this.folder, 'home');
  readonly file = join(this.home, 'cluster.db');
  private isMounted = false;
  private readonly links = join(this.folder, 'path');

  /** Runs a command in a shared process, for tests that are not about processes. */
  run(command: Command, environment: Readonly<Record<string, string>> = {}): Answer {
    return this.answer(command, environment, this.folder)[0];
  }

  /** Like `run`, in a subfolder, which is created. KAFKA_LAB_HOME is empty by default, so the command searches. */
  runIn(subfolder: string, command: string, environment: Readonly<Record<string, string>> = {}): Answer {
    const folder = join(this.folder, subfolder);
    mkdirSync(folder, { recursive: true });
    return this.answer(command, { KAFKA_LAB_HOME: '', ...environment }, folder)[0];
  }

  /** Like `run`, in the language that a new process would take from its locale. */
  runInLanguage(language: string, command: Command): Answer {
    return this.answer(command, {}, this.folder, { language })[0];
  }

  /** Like `run`, and also returns the command's processor time and the peak memory of all measured commands. */
  measure(command: string): readonly [Answer, ResourceUsage] {
    // Other options give these commands a process of their own.
    return this.answer(command, { NODE_OPTIONS: '--title=measured' }, this.folder);
  }

  /** Runs a command in the shared process, with `folder` as its working directory. */
  private answer(
    command: Command,
    environment: Readonly<Record<string, string>>,
    folder: string,
    { uid, language }: { readonly uid?: number; readonly language?: string } = {},
  ): readonly [Answer, ResourceUsage] {
    // Some tests delete the folder after each command.
    mkdirSync(this.folder, { recursive: true });
    const [name, ...argv] = typeof command === 'string' ? command.split(' ') : command;
    const { KAFKA_LAB_HOME: home = this.home, NODE_OPTIONS: options, ...others } = environment;
    const call = { folder, home, name: name!, argv, language, environment: others };
    const { texts, exitCode, used } = answerInOneProcess(call, { ...(uid && { uid }), ...(options && { options }) });
    const printed = (wanted: 1 | 2) =>
      texts
        .filter(({ stream }) => stream === wanted)
        .map(({ text }) => text)
        .join('');
    return [mustBeChecked([name, ...argv].join(' '), { stdout: printed(1), stderr: printed(2), exitCode }), used];
  }

  /** Runs a line in a shell with the tools on its PATH. */
  shell(line: string, environment: Readonly<Record<string, string>> = {}): Answer {
    this.linkTools(line);
    const path = `${this.links}:${process.env.PATH}`;
    const { stdout, stderr, status } = spawnSync('bash', ['--norc', '-c', line], {
      cwd: this.folder,
      env: this.environment({ PATH: path, ...environment }),
      encoding: 'utf8',
      maxBuffer: 1 << 29,
    });
    return mustBeChecked(line, { stdout, stderr, exitCode: status });
  }

  /** Like `shell`, but other tests can run meanwhile. */
  startShell(line: string, environment: Readonly<Record<string, string>> = {}): Promise<Answer> {
    this.linkTools(line);
    const child = spawn('bash', ['--norc', '-c', line], {
      cwd: this.folder,
      env: this.environment({ PATH: `${this.links}:${process.env.PATH}`, ...environment }),
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    return answerOf(child);
  }

  /**
   * Runs a command on a new terminal (util-linux's script), and returns the whole output.
   * @param typed the inputs in order: when the text `shown` appears, the method types `keys`
   */
  async onTerminal(
    command: string,
    typed: readonly (readonly [shown: string, keys: string])[],
    environment: Readonly<Record<string, string>> = {},
  ): Promise<string> {
    this.linkTools(command);
    const child = spawn('script', ['-qec', command, '/dev/null'], {
      cwd: this.folder,
      env: this.environment({ PATH: `${this.links}:${process.env.PATH}`, ...environment }),
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    let text = '';
    let from = 0;
    const remainingInputs = [...typed];
    for await (const bytes of child.stdout.setEncoding('utf8')) {
      text += bytes;
      const at = remainingInputs.length > 0 ? text.indexOf(remainingInputs[0]![0], from) : -1;
      if (at < 0) continue;
      from = text.length;
      child.stdin.write(remainingInputs.shift()![1]);
    }
    return text.replaceAll('\r', '');
  }

  /**
   * Runs a command as a normal user, who becomes the owner of the folder. If the tests run as root, that user is
   * "nobody".
   */
  runWithoutRights(command: string, environment: Readonly<Record<string, string>> = {}): Answer {
    if (!isRoot) return this.run(command, environment);
    this.changeOwner(nobodyId);
    return this.asNobody(command, environment);
  }

  /** Runs a command as the user "nobody". The tests must run as root. */
  asNobody(command: string, environment: Readonly<Record<string, string>> = {}): Answer {
    return this.answer(command, environment, '/', { uid: nobodyId })[0];
  }

  /** Changes the owner of the folder and its content. Only root can do this. */
  changeOwner(uid: number): void {
    lchownSync(this.folder, uid, uid);
    for (const path of readdirSync(this.folder, { recursive: true, encoding: 'utf8' }))
      lchownSync(join(this.folder, path), uid, uid);
  }

  /**
   * Starts a command with this standard input. Null leaves the input open. The promise resolves when the command ends.
   */
  start(
    command: string,
    input: string | null = '',
    environment: Readonly<Record<string, string>> = {},
  ): { readonly child: ChildProcess; readonly answer: Promise<Answer> } {
    const [name, ...argv] = command.split(' ');
    const child = spawn(process.execPath, [this.linkTool(name!), ...argv], {
      cwd: this.folder,
      env: this.environment(environment),
      stdio: ['pipe', 'pipe', 'pipe'],
    });
    // A killed process does not read its input any more.
    child.stdin.on('error', () => undefined);
    if (input !== null) child.stdin.end(input);
    return { child, answer: answerOf(child) };
  }

  /**
   * Mounts a tmpfs at the home folder.
   * @param options the value of `mount -o`: "size=2m" for a new disk, or "remount,ro" to change the mounted disk
   */
  mountHome(options: string): void {
    mkdirSync(this.home, { recursive: true });
    const { status, stderr } = spawnSync('mount', ['-t', 'tmpfs', '-o', options, 'none', this.home]);
    if (status !== 0) throw new Error(String(stderr));
    this.isMounted = true;
  }

  /** Copies the built package and its SQLite addon, for tests that damage them. Returns the folder of the copy. */
  copyPackage(name = 'package'): string {
    needBuild();
    const copy = join(this.folder, name);
    const built = [
      'modules.js',
      'debugging.cjs',
      'sources.json.gz',
      'repair.cjs',
      'kafkaClient.cjs',
      `sqlite/${addonName()}`,
    ].map((each) => `dist/${each}`);
    for (const path of ['package.json', 'bin/kafka-lab.cjs', 'fixtures/explain/noEffect.yaml', ...built])
      cpSync(join(projectFolder, path), join(copy, path), { recursive: true, dereference: true });
    return copy;
  }

  remove(): void {
    if (this.isMounted) spawnSync('umount', ['-l', this.home]);
    removeTree(this.folder);
  }

  /** Links the tools that a command line uses into a folder on its PATH. */
  private linkTools(line: string): void {
    for (const [name] of line.matchAll(/\b(?:kafka-[a-z-]+|zookeeper-shell)\b/g)) this.linkTool(name);
  }

  private linkTool(name: string): string {
    mkdirSync(this.links, { recursive: true });
    const link = join(this.links, name);
    if (!existsSync(link)) symlinkSync(join(projectFolder, 'bin', 'kafka-lab.cjs'), link);
    return link;
  }

  private environment(more: Readonly<Record<string, string>>): Record<string, string> {
    // A command gets the colours of a usual terminal, wherever the tests run.
    const unwanted = ['KAFKA_LAB_DEBUG', 'NO_COLOR', 'FORCE_COLOR', 'CI'];
    const inherited = Object.entries(process.env).filter(([name]) => !unwanted.includes(name));
    // `script` runs its command in $SHELL. bash makes a single command the terminal's foreground job, so that it counts
    // as typed. dash starts it as its child, like a script.
    const usualTerminal = { TERM: 'xterm', SHELL: '/bin/bash' };
    return { ...Object.fromEntries(inherited), ...usualTerminal, KAFKA_LAB_HOME: this.home, ...more };
  }
}
