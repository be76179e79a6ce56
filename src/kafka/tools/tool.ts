import type { JavaException } from '../../base/jvm/exception';
import type { Profile } from '../../base/profiles/profile';
import type { Phrase } from '../../base/text/phrase';
import type { Waiting } from '../../base/waiting';
import type { Disks } from '../../sim/broker/disks';
import type { JmxServers } from '../../sim/metrics/jmxServers';
import type { Pacing } from '../../sim/model/time';
import type { ZooKeeper } from '../../sim/zookeeper/zooKeeper';
import type { ClientEnvironment } from '../clients/environment';
import type { ParseOutcome } from '../parsing/parseOutcome';
import type { Servers } from './servers/servers';

// A tool has no access to Node's `process`. It gets all that it needs in a context, which has one part for each job.

/** How a tool was called, and the files that its arguments name. */
export interface ToolCall {
  readonly argv: readonly string[];
  readonly profile: Profile;
  /** kafka-run-class has started the tool's class, so its own script has not run. */
  readonly skipsScript?: true;
  /** The text of a file, or undefined if it cannot be read. Java reads properties as ISO-8859-1 (`latin1`). */
  readFile(path: string, encoding?: 'utf8' | 'latin1'): string | undefined;
}

/** What a tool tells its caller about an error. It becomes a `Problem` of the command's result. */
export type ToolProblem =
  /** The exception that ends the tool. */
  | { readonly fatal: JavaException }
  /** The tool goes on after this exception. The message is the tool's own, if it prints one. */
  | { readonly thrown: JavaException; readonly message?: string }
  /** An error without an exception. Golden files list its kind. If it needs no hint, a terminal gets none for it. */
  | { readonly kind: string; readonly message: string; readonly needsNoHint?: true }
  /** The tool does nothing, and does not say so. */
  | { readonly kind: string; readonly message: Phrase; readonly isSilent: true }
  /** The message for a tool or a class that this release lacks, and a question for the releases that have it. */
  | { readonly missing: string; readonly isIn: (profile: Profile) => boolean };

/** A tool's standard output and standard error. Hints, labs and tests also learn here how the tool has failed. */
export interface ToolOutput {
  /** Prints a line to standard output. The order between standard output and standard error is kept. */
  out(line: string): void;
  /**
   * Prints a line to standard error.
   * @param end the line end; a few messages of the real tools have none
   */
  err(line: string, end?: '\n' | ''): void;
  /** Prints text without a line end to standard output. */
  write(text: string): void;
  /** Prints bytes to standard output. */
  writeBytes(bytes: Uint8Array): void;
  /** Whether writing to standard output has failed (PrintStream.checkError). The tool has to report it itself. */
  checkError(): boolean;
  /** The width of the terminal at standard output, or undefined without one. */
  readonly columns: number | undefined;
  /** Gets each part of the tool's job that stays undone, whatever the exit code will be. The tool then prints it. */
  readonly reportProblem?: (problem: ToolProblem) => void;
  /** Gets the result of the tool's parser, before the command runs. */
  readonly noteParsed?: ((parsed: ParseOutcome<unknown>) => void) | undefined;
}

/** The only ways in which a tool reads and changes the cluster's state. */
export interface ToolCluster {
  /** The network, the clock and the random generator for the tool's clients. */
  readonly environment: ClientEnvironment;
  /** The nodes' disks, for tools that run on a broker's machine. */
  readonly disks: Disks;
  /** The cluster's ZooKeeper. In KRaft mode the object exists too, but it answers at no port. */
  readonly zooKeeper: ZooKeeper;
  /** Opens the JMX agents of the nodes. Only kafka-jmx needs them, so their code is loaded on the first call. */
  readonly openJmx: () => Promise<JmxServers>;
  /** Opens the processes of the simulated computer. Only the start and stop scripts need them. */
  readonly openServers: () => Promise<Servers>;
  /** The size of the cluster's file. The page lacks it, because its files are in memory. */
  readonly bytesOnDisk?: (() => number) | undefined;
}

/** A tool's standard input. */
export interface ToolInput {
  /** Reads the whole standard input. @throws IOException if that fails */
  readInput(): Promise<Uint8Array>;
  /** A tool awaits this before its first `pollInput`. */
  prepareToPoll(): Promise<void>;
  /** Reads standard input without waiting. 'nothing' means no bytes yet, 'end' no more bytes. @throws IOException */
  pollInput(): Uint8Array | 'nothing' | 'end';
  /** Whether standard input is a terminal, so that the user types lines. */
  readonly isTerminal: boolean;
  /**
   * Shows a prompt and reads a line; undefined at the end of the input. The up arrow shows earlier lines.
   * @param meanwhile work that is repeated during the wait
   */
  readLine(
    prompt: string,
    meanwhile?: { readonly intervalMs: number; readonly run: () => void },
  ): Promise<string | undefined>;
}

/** How a tool that keeps running spends its time. Its clients wait through `environment.clock`. */
export interface ToolPace {
  /**
   * Flushes the output and sleeps for `ms` of real time, or until `isWoken` returns true. Returns an exit code if the
   * user has pressed Ctrl-C. The tool must then end.
   */
  pause(ms: number, isWoken?: () => boolean): Promise<number | undefined>;
  /**
   * The `pause` of a tool that has nothing to do by itself. With a simulated clock, it has no end in real time, and
   * lasts until the tool's turn after a change of the cluster or after `hasWork`.
   */
  pauseUntilNews(ms: number, isWoken: () => boolean, hasWork: () => boolean): Promise<number | undefined>;
  /** Undefined if the tool must wait for its input in real time. Call it before the tool's first request. */
  beginScriptInput?(): ScriptInput | undefined;
  /** The tool is about to work once in each interval of real time. */
  noteRealInterval?(): void;
  /** For `runWithPauses`. See the method of `Processes`. */
  workWhileOthersBlock?(work: (blockedMs: number) => void): (() => void) | undefined;
  /**
   * The tool sets this field. While it is true, the tool's clients wait in real time, so that other processes can work.
   * While it is false, waiting moves the cluster's clock.
   */
  waitsInRealTime: boolean;
  /** Whether another process has changed the cluster since the last call. */
  hasChanged(): boolean;
  /** Whether a wait of this length would only leave a live clock ahead of the real time. */
  isWaitPointless(ms: number): Waiting<boolean>;
  /** On a live clock, the tool's waits take real time from now on, also if it was typed. */
  useRealTime(): void;
  /** Whether the cluster's clock moves only by commands. */
  readonly isClockManual: boolean;
  /** False in a lab file and in `cluster.run`, where a pause ends the tool. */
  readonly canWaitInRealTime: boolean;
  /** Like `pause`, in the cluster's time. With `endsAtChange`, it ends when another command changes the cluster. */
  pauseInScript(ms: number, options: { readonly endsAtChange: boolean }): Waiting<number | undefined>;
  /** Whether another job of the script may act within this time. The tool must then use `pauseInScript`. */
  isDisturbedByScript(withinMs: number): Waiting<boolean>;
  /** Whether the tool belongs to a link, and has used `pauseInScript` when it ran first. */
  replaysScriptPauses(): boolean;
  /** Set inside a `timeout` that counts the cluster's time. */
  readonly timeLimitMs: number | undefined;
  /** A tool with a rate calls this first. */
  beginPacing(needsEvenRate: boolean): Pacing;
  /** While it is on, many writes are faster, but the tool must await nothing. */
  groupWrites?(isOn: boolean): void;
  /** Shows on a terminal how many records a load has sent, and how long the others take. */
  reportProgress?(done: number, total: number): void;
  /** Tells `kafka-lab clock advance` whether the tool has unfinished records after its work at the present time. */
  noteWaitingRecords?(areWaiting: boolean): void;
}

/** Enough for a tool that sends its requests, prints the answers and ends. */
export type BasicContext = ToolCall & ToolOutput & ToolCluster;

/** All that a tool can get. */
export type ToolContext = BasicContext & ToolInput & ToolPace;

/** The waits for a pipe under a simulated clock. Each ends at new input, and returns the exit code after a signal. */
export interface ScriptInput {
  /** Waits until the script has written all that it can at the present time. */
  waitForWriters(hasInput: () => boolean): Promise<number | undefined>;
  /** Lets the script go on. A finite wait takes at most this cluster time, and ends at a change of the cluster. */
  wait(ms: number, hasInput: () => boolean): Waiting<number | undefined>;
}

/** Runs a tool and returns its exit code. */
export interface Tool<Context = ToolContext> {
  (context: Context): number | Promise<number>;
  /** Whether this call also runs if no cluster exists. It then gets only a `BareContext`. */
  runsWithoutCluster?: (argv: readonly string[]) => boolean;
}
