import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { shellQuote } from '../../src/base/text/shell';
import { answerCall } from '../../src/entry/commands';
import { shellClocks } from '../../src/features/common/command/scripts/shellClock';
import { currentHost } from '../../src/host/host';
import { portableShell } from '../../src/host/portableShell';
import { toolNames } from '../../src/kafka/tools/registry';
import { hasGnuShell } from '../machine';
import { projectFolder } from '../process/sandbox';
import { answerLines, type Command } from './transcript';

/** The answer to a command line. */
export type Answer = Pick<Command, 'out' | 'err' | 'endsLine'> & { readonly exitCode: number };

/** The exact texts of a command line, and its exit code. */
export interface Printed {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/** It stops only a command that hangs, and not one on a busy machine. */
const commandTimeoutMs = 170_000;

/** Tools that read standard input. Within a loop, other tools must not read the loop's input. */
const readers: readonly string[] = ['kafka-acls', 'kafka-console-producer', 'kafka-metadata-shell', 'zookeeper-shell'];

/**
 * A bash with its own cluster. It passes calls of kafka-lab and of Kafka's tools to the test's process, because
 * starting a Node process for each call would take most of a test's time. The tests in test/process check the
 * behaviour of real processes: streams, signals and the bundle.
 *
 * The recordings were made with GNU's `timeout`, `sed` and `wc`. Without them, as on a Mac, the portable
 * shell replaces bash, because its programs behave like GNU's.
 */
export class ReplayShell {
  /** `scriptOnPath` finds our `timeout` by the start of this name. */
  private readonly folder = mkdtempSync(join(tmpdir(), 'kafka-lab-run-replay-'));
  /** The shell starts in this folder. */
  readonly workFolder = join(this.folder, 'work');
  private readonly shell;

  /**
   * @param answer runs the calls. By default, the sources run them
   * @param usesScriptClock `sleep`, `date` and `timeout` follow a script clock, as in a lab
   */
  constructor({ answer = answerCall, usesScriptClock = false } = {}) {
    const tools = new Map(['kafka-lab', ...toolNames].map((name) => [name, { readsInput: readers.includes(name) }]));
    const shell = hasGnuShell ? currentHost().shell : portableShell();
    const clock = usesScriptClock ? shellClocks.test : undefined;
    this.shell = shell.startForLab(this.folder, tools, answer, this.createBinFolder(), commandTimeoutMs, clock);
  }

  /** Runs a command line with a standard input. @throws ShellEndedError if bash has ended */
  async run(command: string, stdin = ''): Promise<Answer> {
    return answerOf(await this.print(command, stdin));
  }

  /** Like `run`, with the exact texts. */
  async print(command: string, stdin = ''): Promise<Printed> {
    const [input, out, err] = ['in', 'out', 'err'].map((name) => join(this.folder, name));
    writeFileSync(input!, stdin);
    const { exitCode } = await this.shell.run(
      `{ ${command}\n} <${shellQuote(input!)} >${shellQuote(out!)} 2>${shellQuote(err!)}`,
    );
    return { stdout: readFileSync(out!, 'utf8'), stderr: readFileSync(err!, 'utf8'), exitCode };
  }

  /** Creates a folder with a link to each command. Programs such as `timeout` cannot call a shell function. */
  private createBinFolder(): string {
    const folder = join(this.folder, 'bin');
    mkdirSync(folder);
    const { bin } = JSON.parse(readFileSync(join(projectFolder, 'package.json'), 'utf8')) as {
      bin: Record<string, string>;
    };
    for (const [name, target] of Object.entries(bin)) symlinkSync(join(projectFolder, target), join(folder, name));
    return folder;
  }

  remove(): void {
    this.shell.close();
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/** Formats the texts like a recording. */
export function answerOf({ stdout, stderr, exitCode }: Printed): Answer {
  return { ...answerLines(stdout, stderr), exitCode };
}
