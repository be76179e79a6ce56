import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Mutant } from './mutatedCopy';

/** Some tests of a file, by their indexes in it. */
export interface Tests {
  readonly file: string;
  readonly from: number;
  readonly to?: number;
  readonly except: readonly number[];
}

/** A line from worker.ts: a test begins, or the run has ended. */
export interface Progress {
  readonly test?: { readonly index: number; readonly name: string };
  readonly hasPassed?: boolean;
}

export interface Outcome {
  /** 'hung' also means that the process crashed. */
  readonly result: 'passed' | 'failed' | 'hung';
  /** The last test that began. Undefined if the file could not be loaded. */
  readonly test: Progress['test'];
  /** The mutants whose code ran, in the order of their first runs. */
  readonly reached: readonly Mutant[];
  readonly tookMs: number;
}

/** A test file may take this long to load, ms. */
const longestLoadMs = 60_000;
/** An overdue test has this long to end by an error of switch.ts, ms. That saves the start of a new process. */
const graceMs = 2000;

/** Vitest in the mutated copy of the project. It runs tests with any of the mutants switched on. */
export class TestProcess {
  private running: { readonly vitest: ChildProcess; socket?: Socket } | undefined;
  private jobs = 0;

  constructor(private readonly folder: string) {}

  /** Runs tests until one fails, or takes longer than `longestMs`. */
  async run(tests: Tests, mutants: readonly Mutant[], longestMs: number): Promise<Outcome> {
    this.switchOn(mutants);
    const socket = this.running?.socket ?? (await this.start());
    const startedMs = performance.now();
    socket.write(`${JSON.stringify(tests)}\n`);
    let last: Progress = {};
    let isOverdue = false;
    const interrupt = () => {
      isOverdue = true;
      this.writeJob({ isOverdue });
      watchdog = setTimeout(() => this.stop(), graceMs);
    };
    let watchdog = setTimeout(interrupt, longestLoadMs);
    const lines = createInterface({ input: socket });
    for await (const line of lines) {
      const progress = JSON.parse(line) as Progress;
      // The test that was overdue is the suspect, even if it ends after all.
      last = { ...last, ...progress, ...(isOverdue && { test: last.test }) };
      if (last.hasPassed !== undefined) break;
      if (isOverdue) continue;
      clearTimeout(watchdog);
      watchdog = setTimeout(interrupt, longestMs);
    }
    clearTimeout(watchdog);
    lines.close();
    const ids = readFileSync(join(this.folder, 'reached'), 'utf8').split('\n');
    const reached = mutants
      .filter(({ id }) => ids.includes(id))
      .sort((one, other) => ids.indexOf(one.id) - ids.indexOf(other.id));
    const facts = { test: last.test, reached, tookMs: performance.now() - startedMs };
    if (last.hasPassed === undefined) this.stop();
    if (last.hasPassed === undefined || isOverdue) return { result: 'hung', ...facts };
    return { result: last.hasPassed ? 'passed' : 'failed', ...facts };
  }

  /** Ends Vitest and the processes that its tests started. The next run starts it again. */
  stop(): void {
    if (this.running?.vitest.exitCode === null) process.kill(-this.running.vitest.pid!, 'SIGKILL');
    this.running = undefined;
  }

  private switchOn(mutants: readonly Mutant[]): void {
    this.writeJob({ number: this.jobs++, mutants: mutants.map(({ id }) => id) });
    writeFileSync(join(this.folder, 'reached'), '');
    // Some tests run commands as another user.
    chmodSync(join(this.folder, 'reached'), 0o666);
  }

  private writeJob(job: object): void {
    // A running test must not read half a file.
    writeFileSync(join(this.folder, 'job.new'), JSON.stringify(job));
    renameSync(join(this.folder, 'job.new'), join(this.folder, 'job'));
  }

  private async start(): Promise<Socket> {
    const path = join(this.folder, 'socket');
    const server = createServer().listen(path);
    const vitest = spawn('node_modules/.bin/vitest', ['run', '--config', 'test/mutants/vitest.config.mts'], {
      cwd: join(this.folder, 'project'),
      env: { ...process.env, MUTANTS_SOCKET: path },
      stdio: ['ignore', 'ignore', 'pipe'],
      detached: true,
    });
    this.running = { vitest };
    let errors = '';
    vitest.stderr.on('data', (text) => (errors += text));
    const [socket] = await Promise.race([once(server, 'connection'), once(vitest, 'close').then(() => [])]);
    server.close();
    if (!socket) throw new Error(`Vitest did not start:\n${errors}`);
    this.running.socket = socket;
    return socket;
  }
}
