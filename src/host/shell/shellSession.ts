import type { Environment } from '../interfaces/processes';
import type { ShellClock, ShellSystem } from '../interfaces/shell';
import { changedInvocation, currentCommand } from '../process/commandState';
import { signalExitCodes } from '../process/exitCodes';
import type { Streams } from '../terminal/streams';
import { type Channels, OwnInput, OwnOutput } from './channels';
import { sleepFor } from './clock';
import { ownCommandNames } from './commandSearch';
import type { Context, Session, StartProcess } from './context';
import { Leave, usageExitCode } from './errors';
import { interpreter } from './interpreter';
import { exitCodeOfSignal, reportEndedJobs } from './jobs';
import { runText } from './parse';
import { repeatableFiles } from './repeatableFiles';
import type { ScriptWatcher } from './scriptWatcher';
import { hostPath, searchFolders, shellPath } from './shellPaths';
import { beginScript, newState, type SessionSystem, type ShellState } from './shellState';
import { ShellTime } from './shellTime';
import { exitCodeAfter, runToEnd } from './subshell';
import { Scheduler, type Sleep, type Task } from './tasks';
import { firstWatch } from './watching';

// The shell without bash needs only a `ShellSystem`. It borrows some programs from just-bash. The text
// programs (sed, awk, grep) are ours, because those of just-bash give wrong results without an error. Each paragraph in
// test/host/shell/scripts must print the same in this shell and in bash.

const realBashAdvice = '. A test gets the real bash with cluster.env, and a lab with --shell';

export interface SessionOptions {
  readonly system: ShellSystem;
  readonly folder: string;
  readonly environment: Environment;
  readonly tools: Session['tools'];
  readonly extraPrograms?: Session['extraPrograms'];
  /** With it, a job of `&` also runs between two lines. Without it, the job runs only while a line does. */
  readonly startProcess?: StartProcess | undefined;
  /** Without it, the shell runs only the tools, its own commands and scripts. */
  readonly programs?: Session['programs'];
  /** Whether a user types the lines. Then aliases work, and jobs are reported. Default: true. */
  readonly isInteractive?: boolean;
  /** No wait takes real time, and jobs run in the same order on every computer. */
  readonly simulatesTime?: boolean;
  /** With it, a script does not wait for the jobs that it leaves behind. */
  readonly watcher?: ScriptWatcher | undefined;
  /** For a shell without a watcher that runs inside a command of a test, as in `docker exec`. */
  readonly noteFailure?: ScriptWatcher['noteFailure'] | undefined;
  readonly reportProblem?: Session['reportProblem'];
}

/** `$$` in a shell that simulates time. Jobs get the following numbers in every shell. */
const firstProcessId = 1000;

/** A shell with the language of bash. Its folder, variables, functions, aliases and options stay from line to line. */
export class ShellSession {
  /** Whether the last line ended the shell, with `exit` or because of `set -e`. Further lines still work. */
  hasExited = false;
  readonly time: ShellTime;
  /** The message, if a part of bash that the shell lacks has ended a line or the script. */
  refusal: string | undefined;
  private readonly state: ShellState;
  private readonly scheduler: Scheduler;
  private readonly jobTasks = new Map<Task, Channels>();
  private readonly channels: Channels = new Map();
  private readonly systemFolders: readonly string[];
  private input: OwnInput | undefined;

  constructor(private readonly options: SessionOptions) {
    const { tools, simulatesTime = false } = options;
    this.scheduler = new Scheduler(simulatesTime);
    this.time = new ShellTime(
      () => this.input && tools.clock?.({ invocation: currentCommand(), output: this.input.streams.output }),
      simulatesTime,
    );
    this.state = newState(this.ownSystem(), options.folder, options.environment);
    const folders = ['/usr/bin', '/bin', ...searchFolders(options.system, options.environment.PATH ?? '')];
    this.systemFolders = folders.map((folder) => hostPath(this.state, folder));
    this.state.isInteractive = options.isInteractive ?? true;
    if (this.state.isInteractive) this.state.options.add('expand_aliases');
  }

  /** Whether `set -e` is on. */
  get stopsAtFailure(): boolean {
    return this.state.options.has('errexit');
  }

  /** The host's path of the working directory. */
  get folder(): string {
    return this.state.folder;
  }

  set folder(folder: string) {
    this.state.folder = folder;
    this.exportVariable('PWD', shellPath(this.state.system, folder));
  }

  /** The exported variables. */
  get environment(): Environment {
    return this.state.variables.environment();
  }

  /** `$?` */
  get exitCode(): number {
    return this.state.exitCode;
  }

  set exitCode(exitCode: number) {
    this.state.exitCode = exitCode;
  }

  get hasJobs(): boolean {
    return this.jobTasks.size > 0;
  }

  get clock(): ShellClock {
    return this.time.clock(this.state);
  }

  exportVariable(name: string, value: string): void {
    this.state.variables.export(name, value);
  }

  commandNames(): readonly string[] {
    const { functions, aliases } = this.state;
    const { tools, extraPrograms } = this.options;
    const names = [...tools.names, ...ownCommandNames, ...(extraPrograms?.keys() ?? [])];
    return [...new Set([...names, ...functions.keys(), ...aliases.keys()])];
  }

  /**
   * Runs a complete command, and returns its exit code.
   * @param sleep the shell waits only with it. If it returns an exit code, as after Ctrl-C, the line ends
   */
  async run(line: string, streams: Streams, sleep: Sleep = currentCommand().sleep): Promise<number> {
    this.hasExited = false;
    return this.runInTask(streams, sleep, async (context) => {
      try {
        this.state.exitCode = await runText(context, line);
      } catch (error) {
        this.hasExited = error instanceof Leave;
        if (this.hasExited) await runToEnd(context, () => Promise.reject(error));
        else this.state.exitCode = exitCodeAfter(context, error);
      }
      if (context.session.isStopped) this.state.exitCode = usageExitCode;
      if (this.state.isInteractive) reportEndedJobs(context);
      return this.state.exitCode;
    });
  }

  /**
   * Runs a whole script. Its jobs cannot outlive this process, so it also waits for them.
   * @param setUp runs first, in the same shell. The script runs only if it returns 0
   */
  async runScript(
    name: string,
    text: string,
    streams: Streams,
    setUp?: (context: Context) => Promise<number>,
  ): Promise<number> {
    const { sleep } = currentCommand();
    beginScript(this.state, name);
    const { watcher } = this.options;
    const run = async (context: Context) => {
      const work = async () => (await setUp?.(context)) || runText(context, text);
      const exitCode = await work().catch((error: unknown) => exitCodeAfter(context, error));
      watcher?.noteEnd(exitCode, context.watch!.last.failure?.site);
      return exitCode;
    };
    const exitCode = await this.runInTask(streams, sleep, (context) => runToEnd(context, run));
    await (watcher ? this.endLeftJobs(watcher, streams, sleep) : this.scheduler.runRest(sleep));
    return this.refusal ? usageExitCode : exitCode;
  }

  /** A job of the last line has not begun yet, and its failure must count too. */
  private async endLeftJobs(watcher: ScriptWatcher, streams: Streams, sleep: Sleep): Promise<void> {
    if (this.hasJobs) {
      watcher.noteLeftJobs();
      const letJobsWork = (context: Context) => sleepFor(context, 0).catch(() => undefined);
      await this.runInTask(streams, sleep, (context) => letJobsWork(context).then(() => 0));
    }
    for (const { task, text } of this.state.jobs) if (this.jobTasks.has(task)) watcher.noteKilledJob(text);
    await this.killJobs();
  }

  /** Tells the jobs to end. */
  close(): void {
    for (const task of this.jobTasks.keys()) task.kill(signalExitCodes.SIGHUP);
  }

  /** Kills the jobs that run only while a line does, and waits until their tools have closed their files. */
  async killJobs(): Promise<void> {
    const signal = exitCodeOfSignal('KILL');
    for (const task of this.jobTasks.keys()) task.kill(signal);
    await this.scheduler.runRest(async () => signal);
  }

  private ownSystem(): SessionSystem {
    const { system } = this.options;
    const { files, paths, user, generators, fileFacts } = system;
    let lastJobId = firstProcessId;
    return {
      files: fileFacts ? repeatableFiles(files, fileFacts, () => this.clock.nowMs) : files,
      paths,
      user,
      generators,
      ...(fileFacts && { fileFacts }),
      ...(system.noteRefusal && { noteRefusal: system.noteRefusal }),
      processes: this.time.isSimulated ? { ownId: firstProcessId } : system.processes,
      time: this.time,
      newJobId: () => ++lastJobId,
    };
  }

  private runInTask(streams: Streams, sleep: Sleep, action: (context: Context) => Promise<number>): Promise<number> {
    const { state, channels, scheduler, jobTasks, systemFolders } = this;
    const isFirstLine = !this.input;
    const input = this.connect(streams);
    this.time.forgetClock();
    if (isFirstLine && this.time.isSimulated) state.startMs = this.time.elapsedMs(state);
    const { tools, startProcess, programs, extraPrograms = new Map(), watcher, reportProblem } = this.options;
    const caller = currentCommand();
    const stopScript = (message?: string) => {
      if (session.isStopped) return;
      session.isStopped = true;
      this.refusal = message;
      // The shell of a container also ends the script that has called docker.
      if (message && state.isInteractive && caller.stopScript) caller.stopScript(message);
      else if (message) input.streams.output.write(2, `${message}\n`);
      input.streams.output.flush();
      main.kill(signalExitCodes.SIGTERM);
      if (!state.isInteractive) this.close();
    };
    const session: Session = {
      tools,
      startProcess,
      programs,
      extraPrograms,
      jobTasks,
      systemFolders,
      own: input,
      stop: (message) => stopScript(state.isInteractive || !message ? message : message + realBashAdvice),
      isStopped: false,
      watcher,
      reportProblem,
    };
    const noteFailure = watcher?.noteFailure.bind(watcher) ?? this.options.noteFailure;
    const shared = {
      state,
      channels,
      session,
      process: state.isInteractive ? caller : changedInvocation(caller, { stopScript }),
      runner: interpreter,
      watch: noteFailure && firstWatch(noteFailure),
    };
    const main = scheduler.start((task) => action({ ...shared, task, scratchFiles: [], loopDepth: 0, callDepth: 0 }));
    return scheduler.runUntilEnd(main, sleep);
  }

  private connect(streams: Streams): OwnInput {
    if (!this.input) {
      this.input = new OwnInput(streams);
      this.channels.set(0, { source: this.input });
      for (const stream of [1, 2] as const) this.channels.set(stream, { sink: new OwnOutput(this.input, stream) });
    }
    this.input.use(streams);
    return this.input;
  }
}
