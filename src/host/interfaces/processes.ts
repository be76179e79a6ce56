import type { Deadline, TimeLimit } from '../../base/deadline';
import type { TestRequest } from '../../base/text/commandResult';
import type { RealTimeCause } from '../../base/text/realTimeNote';
import type { WorkBudget } from '../../base/workBudget';

export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * What a command is given: its folder, environment, identity, caller and limits. It does not change. Several commands
 * can run in one process at the same time, so each has its own, and none changes the process's folder or environment.
 */
export interface Invocation {
  /** The absolute path of the working directory. */
  readonly folder: string;
  readonly environment: Environment;
  /** A text with which other commands check whether this command still runs. */
  readonly identity: string;
  /** The process belongs to kafka-lab, so the command may use its terminal and its signals. */
  readonly ownsProcess: boolean;
  /** The command's caller waits for its end. See `innerInvocation`. */
  readonly isInner?: true;
  /** Replaces the reading of the files that the user names. A drill records and replays these files. */
  readonly readFile?: (path: string) => Uint8Array;
  /** A drill or its replay runs the command, on the drill's cluster. */
  readonly isMoveOfDrill?: true;
  /** Lets the command sleep again after Ctrl-C, because it has a prompt of its own. */
  readonly forgetInterrupt?: (() => void) | undefined;
  /** Set for a tool of our own shell. The result is undefined if its `sleep` takes real time. */
  readonly script?: (() => ScriptWaits | undefined) | undefined;
  /** A command behind `&` or `timeout` counts as part of a script. Undefined if kafka-lab itself runs the command. */
  readonly caller?: (() => Caller) | undefined;
  /** The command moves the clock for a `sleep`, which has already waited for the other jobs. */
  readonly isSleepOfScript?: boolean | undefined;
  /** The command has its turn in a real shell, so the commands inside it need none. */
  readonly isInTurn?: boolean;
  /** The tool has other commands beside it that the script cannot see, as in the shell of a container. */
  readonly takesNoTurns?: boolean | undefined;
  /** Set inside a `timeout` of such a script. */
  readonly timeLimit?: TimeLimit | undefined;
  /** Set for a tool of a script in the shell without bash. It ends that script with a message. */
  readonly stopScript?: (message: string) => void;
  /** Set for a test's script. It runs a calculation, and breaks it off at the script's time limit. */
  readonly runWithinLimit?: <T>(calculate: () => T) => T;
  /** Limits a command of a link, a hand-in or a test. Commands that run inside it share the budget. */
  readonly workBudget?: WorkBudget | undefined;
  /** A tool ends if it logs an error after this much simulated time. */
  readonly givesUpAfterMs?: number | undefined;
  /** Set for the commands of a test. */
  readonly test?: TestRequest | undefined;
  /**
   * Sleeps for this real time (ms). It polls `shouldWake`, and returns early if that is true. Returns an exit code if
   * the command must end, for example after Ctrl-C.
   */
  readonly sleep: (ms: number, shouldWake?: () => boolean) => Promise<number | undefined>;
}

export type Caller = 'person' | 'script';

/** Lets a tool wait like a `sleep` of its script, so that it does not move the clock past the script's other parts. */
export interface ScriptWaits {
  /** A quick test that saves the other calls. */
  isAlone?(): boolean;
  /** Lets the other parts work until they wait. */
  letOthersWork(ignoresSignals: boolean): Promise<OtherWaits>;
  /** Returns when no other part can work before the end of this cluster time. The tool then moves the clock. */
  readonly sleep: (ms: number, shouldWake?: () => boolean, ignoresSignals?: boolean) => Promise<number | undefined>;
  /** The other parts need not wait for the tool until its next call. */
  end?(): void;
  /** Only with a simulated clock. */
  readonly turns?: ScriptTurns | undefined;
}

/** The waits in the other parts of a script. */
export interface OtherWaits {
  /** The time until the first one ends, or Infinity. */
  readonly wakingMs: number;
  /** It changes when one of them ends or begins. Without any, it is empty. */
  readonly ids: string;
}

/** The waits that do not move the clock. See base/jobOrder. Each returns the exit code after a signal. */
export interface ScriptTurns {
  /** Returns when there is input, or when the script can write none at the present time. */
  waitForWriters(hasInput: () => boolean): Promise<number | undefined>;
  /** Returns at the tool's first turn after `hasNews` has become true. */
  waitForNews(hasNews: () => boolean): Promise<number | undefined>;
  /** Whether the process with this identity waits in the script, so that it needs no real time to react. */
  includes?(identity: string): boolean;
}

/** A script in a real bash whose `sleep` and `date` are ours. */
export interface BashScript {
  /** The script is over when this process has ended. */
  readonly ownerId: number;
  /** The next `sleep` or `date` must ask again whether the cluster has a simulated clock. */
  forgetClockMode(): void;
  /** @param nowMs reads the cluster's time */
  newSleeper(nowMs: () => number, noteRealTime: (cause: RealTimeCause) => void): BashSleeper;
  /** Waits for the jobs that come before this command's start or end. False if they do not stop working. */
  letJobsWork(state: 'starting' | 'ending'): Promise<boolean>;
  /** The command has printed this note. If its standard error is redirected, a later command repeats the note. */
  leaveNote(cause: RealTimeCause): void;
  /** The note that this command has to repeat. */
  takeNote(): RealTimeCause | undefined;
  /** No `sleep` moves the clock during the action, although this process looks idle. */
  holdClock<T>(action: () => T): T;
  /** The earliest `timeout` around a command with these variables and this cluster file. */
  timeoutAround(environment: Environment, clusterPath: string): BashTimeout | undefined;
  /** Watches the command that our `timeout` program runs, until its end. Returns the last signal that was due. */
  watchTimeout(watch: TimeoutWatch): Promise<number | undefined>;
}

export interface BashTimeout extends TimeLimit {
  /** Reports that the deadline has come, and returns when the signal is sent. */
  expire(): Promise<void>;
}

export interface TimeoutWatch {
  /** The process of the `timeout` program. */
  readonly parentId: number;
  readonly clusterPath: string;
  /** The second one is that of --kill-after. */
  readonly deadlines: readonly Deadline[];
  /** The command's own children get no signal. */
  readonly sparesChildren: boolean;
  nowMs(): number;
  startCommand(): void;
  /** @param isOverdue the command has used up its real time */
  moveClockTo(atMs: number, isOverdue: boolean): Promise<void>;
  onSignal(signal: number): void;
}

/** This process as a part of a script in a real bash. After a sleep, the others wait until its next one or `end`. */
export interface BashSleeper extends ScriptWaits {
  end(): void;
  /**
   * The wait of our `sleep` program, whose process has this id.
   * @returns undefined if the clock must move now, 'left-behind' if no shell waits for the program, or the exit code
   */
  sleepForProgram(ms: number, programId: number): Promise<number | 'left-behind' | undefined>;
}

/** The process in which commands run, and the other processes that may use the same files. */
export interface Processes {
  /** No other running process in the same `namespace` has this number. */
  readonly ownId: number;
  /** Linux's number for the namespace of process ids. `exists` and `isRunning` see no process outside it. */
  readonly namespace?: string | undefined;
  exists(id: number): boolean;
  /** Whether the command with this `identity` runs. A suspended one counts only with `orSuspended`. */
  isRunning(identity: string, orSuspended?: boolean): boolean;
  /** The invocation of the command that started this process. Relative paths of `FileSystem` begin in its folder. */
  readonly ownCommand: Invocation;
  /** The invocation that `runWithInvocation` has given to the running code. */
  innerCommand(): Invocation | undefined;
  /** The invocation also applies to the action's promises and timers. */
  runWithInvocation<T>(invocation: Invocation, action: () => T): T;
  /** Blocks the whole process for this real time (ms). */
  sleepSync(ms: number): void;
  /**
   * Only on a host whose processes share one thread. While the current command sleeps and another one blocks in
   * `sleepSync`, the host calls `work` with the blocked time (ms). Returns a function that cancels this.
   */
  workWhileOthersBlock?(work: (blockedMs: number) => void): () => void;
  /** Lets the signals take effect that have arrived during synchronous work. */
  handleSignals(): Promise<void>;
  /** Runs `cleanUp` before a signal such as Ctrl-C ends the process. Returns a function that cancels this. */
  beforeSignalEnd(cleanUp: () => void): () => Promise<void>;
  /** The script that has given a command this PATH. */
  scriptOnPath?(path: string): BashScript | undefined;
  /** Undefined if no other process is starting a server. Otherwise it resolves when all these starts are over. */
  startingServers?(): Promise<void> | undefined;
  programSupport?(): ProgramSupport;
  /** Replaces what `ps` shows for this process. A text that is longer than the real command line is cut. */
  setCommandLine?(text: string): void;
  /** A hint to collect garbage whenever the heap has grown by this much. */
  limitHeapGrowth(percent: number): void;
}

/** What the commands on the PATH of a user's own program need from Node. */
export interface ProgramSupport {
  /** The path of the running Node. The PATH may have another one, or none. */
  readonly nodePath: string;
  /** It separates the folders of the PATH. */
  readonly delimiter: string;
  isExecutable(path: string): boolean;
  writeClockPrograms(pathFolder: string, launcher: string, shellId: number | undefined): void;
  /** Fills a new folder with programs that refuse to reach other computers. */
  writeRefusingStandIns(folder: string, language: string | undefined): void;
  guardDocker(folder: string, pathFolder: string, launcher: string): DockerOnPath;
  /** Runs a command without a terminal and without input. All that it has started ends with it. It needs bash. */
  runToEnd(
    words: readonly string[],
    place: Pick<Invocation, 'folder' | 'environment'>,
    limits: RunLimits,
  ): Promise<EndedRun>;
}

export interface RunLimits {
  /** Real time. */
  readonly ms: number;
  readonly outputBytes: number;
}

export interface EndedRun {
  /** Standard output and standard error, in their order. */
  readonly output: Uint8Array;
  readonly exitCode: number;
  readonly exceededLimit: keyof RunLimits | undefined;
}

export interface DockerOnPath {
  putOnPath(names: readonly string[]): void;
  noteCompose(): void;
}

/** The user who runs kafka-lab. */
export interface User {
  /** Undefined on systems without file owners. Then no owner is checked. */
  readonly id: number | undefined;
  /** @throws Error if the account has no name */
  readonly name: string;
  readonly homeFolder: string;
  /** The folder for the data of programs, if the system has another one than ~/.local/share. */
  readonly dataFolder?: string | undefined;
  readonly tempFolder: string;
  /** The environment variable that selects `tempFolder`. Default: TMPDIR. */
  readonly tempVariable?: string;
}

/** A shell asks for the completions of a line. */
export interface CompletionRequest {
  readonly folder: string;
  /** The shell's KAFKA_LAB_HOME; '' for none. */
  readonly home: string;
  /** The typed line up to the cursor. */
  readonly line: string;
}

/** A program's output in order, and its exit code. Stream 1 is standard output, and stream 2 is standard error. */
export interface ProgramResult {
  readonly texts: readonly { readonly stream: 1 | 2; readonly text: string }[];
  readonly exitCode: number;
}

/** Other programs that kafka-lab starts. No simulated command needs them. */
export interface Programs {
  /**
   * Runs a program. Its output goes to standard error, so it does not mix with our standard output.
   * @returns its exit code; 127 if it cannot be started, and 130 if a signal ends it
   */
  run(path: string, argv: readonly string[], input?: string): Promise<number>;
  /** Like `run`, but in this folder, and the output is returned. */
  capture(path: string, argv: readonly string[], input: Uint8Array, folder: string): Promise<ProgramResult>;
  /**
   * Runs a command of kafka-lab if this process ends without warning, as after `kill -9`.
   * @param entryPoint the path of bin/kafka-lab.cjs
   * @returns a function that cancels the command
   */
  onSuddenEnd(entryPoint: string, argv: readonly string[]): () => void;
  /**
   * Starts a command of kafka-lab that outlives this process, and belongs to no script. Returns whether it was started.
   * @param entryPoint the path of bin/kafka-lab.cjs
   */
  startDetached?: ((entryPoint: string, argv: readonly string[], variables: Environment) => boolean) | undefined;
  /** Starts the background process that answers a shell's Tab key, unless it runs. Errors are ignored. */
  ensureCompanion(shell: string, program: readonly string[], line: string): void;
  /** Works as that background process until it is no longer needed. */
  runCompanion(
    place: { readonly shell: number; readonly folder: string; readonly program: string },
    pause: (ms: number) => Promise<'slept' | 'interrupted'>,
    answer: (request: CompletionRequest) => Promise<string>,
  ): Promise<void>;
}
