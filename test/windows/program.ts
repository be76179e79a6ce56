import type { ChildProcessWithoutNullStreams, SpawnOptionsWithoutStdio } from 'node:child_process';
import { setTimeout } from 'node:timers/promises';
import { spawn } from '../childProcess.mjs';

export interface Answer {
  readonly stdout: string;
  readonly stderr: string;
  /** Null if the process was killed. */
  readonly exitCode: number | null;
}

/** A started process. Its streams are pipes. */
export class Program {
  readonly child: ChildProcessWithoutNullStreams;
  /** Resolves when the process has ended. */
  readonly answer: Promise<Answer>;
  stdout = '';
  stderr = '';
  isRunning = true;

  /** @param input null leaves the standard input open */
  constructor(file: string, args: readonly string[], input: string | Uint8Array | null, how: SpawnOptionsWithoutStdio) {
    this.child = spawn(file, args, how);
    // A process may end without reading its input.
    this.child.stdin.on('error', () => undefined);
    if (input !== null) this.child.stdin.end(input);
    this.child.stdout.setEncoding('utf8').on('data', (text: string) => (this.stdout += text));
    this.child.stderr.setEncoding('utf8').on('data', (text: string) => (this.stderr += text));
    this.child.on('error', (error) => (this.stderr += error.message));
    this.answer = new Promise((done) =>
      this.child.on('close', (exitCode) => {
        this.isRunning = false;
        done({ stdout: this.stdout, stderr: this.stderr, exitCode });
      }),
    );
  }

  /** Waits until the standard output or the standard error matches. @throws if the process ends first */
  async waitFor(pattern: RegExp): Promise<RegExpExecArray> {
    for (;;) {
      const found = pattern.exec(this.stdout) ?? pattern.exec(this.stderr);
      if (found) return found;
      if (!this.isRunning) throw new Error(`The process ended before it printed ${pattern}. ${this.describe()}`);
      await setTimeout(20);
    }
  }

  /** Ends the process at once, as the Task Manager does. */
  kill(): void {
    this.child.kill();
  }

  describe(): string {
    return `${this.child.spawnargs.join(' ')} has printed:\n${this.stdout}${this.stderr}`;
  }
}
