import type { CommandResult } from '../../base/text/commandResult';
import { PhraseError } from '../../base/text/phrase';
import type { RunningCommand, Streams } from '../terminal/streams';
import type { FileSystem, Paths } from './files';
import type { Need } from './needs';
import type { Invocation, Processes, ProgramResult, User } from './processes';

/** Returns a whole number from 0 to `bound` - 1. */
export type Random = (bound: number) => number;

/** What a script sees of a file instead of the real time and the permissions that the user's umask gives. */
export interface FileFacts {
  readonly mtimeMs: number;
  readonly mode: number | undefined;
}

/** What a system keeps for all its shells, so that their output is the same in each run. */
export interface RepeatableSystem {
  /** The generators of `$RANDOM`, `mktemp` and the like, by the seed and the `fileId` of the cluster. */
  readonly generators?: Map<string, Random> | undefined;
  /** By the path without symbolic links. */
  readonly fileFacts?: Map<string, FileFacts>;
}

/** All that a shell without bash sees of the system on which it runs: the `Host`, or a simulated container. */
export interface ShellSystem extends RepeatableSystem {
  readonly files: FileSystem;
  readonly paths: Paths;
  readonly user: User;
  readonly processes: Pick<Processes, 'ownId'>;
  /** See `Host`. */
  noteRefusal?(need: Need): void;
}

/** A request from the shell to this process to run a tool. */
export interface ToolCall {
  /** Working directory of the shell when it called. */
  readonly folder: string;
  /** The shell's KAFKA_LAB_HOME; '' for none. */
  readonly home: string;
  /**
   * The shell's KAFKA_LAB_FROM. It says where the simulated clients run: 'here' (this computer), 'inside' (the network
   * of the brokers' containers) or 'outside' (another computer). The place decides which addresses they can reach.
   */
  readonly from?: string;
  readonly name: string;
  readonly argv: readonly string[];
  /** All of standard input. */
  readonly input: Uint8Array;
  /** The tool runs beside the other parts of its script. It uses these streams instead of `input` and the result. */
  readonly inScript?: Pick<Invocation, 'environment' | 'sleep' | 'script' | 'timeLimit'> & {
    readonly streams: Streams;
  };
  /** The language of kafka-lab's own output; English if it is not set. */
  readonly language?: string;
  /** The width for kafka-lab's own output; no limit if it is not set. */
  readonly shownColumns?: number;
  /** See `Invocation`. */
  readonly givesUpAfterMs?: number;
}

/** The result of one of our commands, with its output. */
export type ToolResult = CommandResult & ProgramResult;

/** A command's output on both streams together, as on a terminal. */
export interface ShellResult {
  readonly output: string;
  readonly exitCode: number;
}

/** The shell ended before its command did, because of `exit` or the time limit. */
export class ShellEndedError extends PhraseError {}

/** A command has reached its time limit. */
export class ShellTimeoutError extends ShellEndedError {
  constructor(command: string, timeoutMs: number) {
    super(['This command did not finish within {0} s: {1}', timeoutMs / 1000, command]);
  }
}

/** The shell of a lab. Functions, variables and the working directory remain from one command to the next. */
export interface LabShell {
  /** Runs one command, of one line or more. @throws ShellEndedError */
  run(command: string): Promise<ShellResult>;
  /** Ends the shell with everything that it has started. */
  close(): void | Promise<void>;
  /** Whether jobs of `&` run in this process. They may have the cluster's file open. */
  readonly hasJobs?: boolean;
  /** These jobs do no more work. They end before the next command, and their last output is dropped. */
  abandonJobs?(): void;
}

/** A command that the user's shell has asked for. */
export interface StubCall {
  readonly name: string;
  readonly argv: readonly string[];
  readonly folder: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly umask: number;
  readonly output: 'terminal' | 'pipe' | 'file';
}

/** The simulated disks of the current command's cluster. Their paths are those of the nodes' settings. */
export interface ShellDisks {
  /** The directories, and the host's folder at which relative paths begin. Undefined without a usable cluster. */
  dirs(): { readonly paths: readonly string[]; readonly relativeTo: string } | undefined;
  status(path: string): { readonly isFolder: boolean; readonly size: number; readonly modifiedMs: number } | undefined;
  /** Undefined if the path is no folder. */
  list(path: string): readonly string[] | undefined;
  /** Undefined if the path is no file, or if its content is not simulated. */
  read(path: string): Uint8Array | undefined;
  /** `cd` may enter the folders, because the shell's tools find their files from there too. */
  readonly canBeEntered?: true;
  /** The words of the command that removes these paths. */
  removal(paths: readonly string[]): readonly string[];
}

/** The processes and ports of the current command's cluster, at one moment. */
export interface ShellServers {
  readonly processes: readonly ServerProcess[];
  /** The line that Kafka's script starts for a call of one of its tools. Undefined for a server or another command. */
  commandLineOf(words: readonly string[]): string | undefined;
  /** What a connection to this address finds. */
  probe(host: string, port: number): 'open' | 'refused' | 'unknown-host';
}

/** The Java process of a node, or of ZooKeeper. */
export interface ServerProcess {
  /** Each start gives a new one. */
  readonly id: number;
  readonly commandLine: string;
  readonly isFrozen: boolean;
  /** It has got the signal to stop, and ends within `ShellClock.stoppingMs`. */
  readonly isStopping?: boolean;
  ignores?(signal: string): boolean;
  /** The words of the command that has the effect of a signal such as TERM. Undefined if the signal has none. */
  commandFor(signal: string): readonly string[] | undefined;
}

/** The time for `date` and `sleep`. */
export interface ShellClock {
  readonly nowMs: number;
  /** It applies if the variable TZ is not set. Default: the computer's. */
  readonly timeZone?: string | undefined;
  /** The cluster's file. */
  readonly path?: string;
  /** The cluster's seed. */
  readonly seed?: string | undefined;
  /** Differs for each new file of a cluster, so that its random numbers begin again. For a shell that outlives it. */
  readonly fileId?: number;
  readonly isLive?: boolean;
  /** The time until the nodes that kafka-server-stop has signalled have ended. */
  readonly stoppingMs?: number;
  /** The shell follows a simulated clock, so its commands work one at a time. */
  readonly takesTurns?: boolean;
  /** A `sleep` that moves the clock still takes up to this real time, so that a user can follow a loop. */
  readonly realWaitMs?: number;
  /** The words of the command that moves the clock. Undefined if `sleep` does not move it. */
  readonly advance?: (ms: number) => readonly string[];
  /** Why the cluster's clock cannot be read. `nowMs` is then the computer's time. */
  readonly failure?: string;
}

export interface ShellTools {
  readonly makeFolder: () => string;
  readonly names: readonly string[];
  /** The streams of the command that starts the shell. */
  readonly streams: Streams;
  readonly needsOwnProcess: (call: StubCall) => boolean;
  /** Runs a tool in this process. */
  readonly run: (call: StubCall, streams: Streams, invocation: Invocation) => Promise<CommandResult>;
  /** Only a shell that contains `ls`, `cat` and `rm` can show the disks. */
  readonly disks?: (command: RunningCommand) => ShellDisks;
  /** For `ps`, `pgrep`, `nc -z` and `kill`, if the shell contains them. */
  readonly servers?: (command: RunningCommand) => Promise<ShellServers>;
  /** The cluster's clock, if the shell should use it instead of the computer's. @throws DiskFullError */
  readonly clock?: (command: RunningCommand) => ShellClock | undefined;
  /** Whether `run` handles the `dockerNames`. Otherwise they are the computer's programs, so a true must stay true. */
  readonly simulatesDocker?: (command: RunningCommand) => boolean;
}

/** A command that a lab's shell passes to this process. */
export interface LabTool {
  readonly readsInput: boolean;
  /** For one of the `dockerNames`: it is the computer's program until a call finds a cluster from a compose file. */
  readonly mayBeReal?: boolean;
}

/** A script as the user named it. */
export interface ScriptFile {
  readonly path: string;
  readonly args: readonly string[];
}

export interface Script {
  /** Undefined if the script was read from standard input. Its commands then get an empty input. */
  readonly file?: ScriptFile | undefined;
  readonly bytes: Uint8Array;
  /** Whether `bytes` differs from what was read. */
  readonly isConverted: boolean;
}

/** The shell behind the prompt of `kafka-lab shell`. */
export interface PromptShell {
  /** `run` gives a tool the terminal in this process, so the prompt need not run any tool itself. */
  readonly runsEveryTool?: true;
  /** Runs a line on the terminal. Later commands have the folder and the environment that the line leaves. */
  run(line: string, lastExitCode: number): Promise<number>;
}

/** A shell with the language of bash. The tools that it calls run in this process. */
export interface Shell {
  /** The shell in which the user types commands at this moment. 'windows' stands for cmd and PowerShell. */
  readonly userShell: 'bash' | 'windows';
  /** Whether a lab's shell starts other programs. Otherwise it has only the tools and its own commands. */
  readonly startsPrograms: boolean;
  /**
   * @param folder a folder for the shell's files. The shell starts in its subfolder `work`
   * @param tools names of the commands that `answerCall` handles
   * @param linksFolder a folder for PATH with links to these commands, for programs that the shell starts. It is
   * used only with `startsPrograms`
   * @param timeoutMs time limit of a command, real time
   * @param clock that of a simulated cluster. Without it, the shell waits in real time
   */
  startForLab(
    folder: string,
    tools: ReadonlyMap<string, LabTool>,
    answerCall: (call: ToolCall) => Promise<ProgramResult>,
    linksFolder: string,
    timeoutMs?: number,
    clock?: ShellTools['clock'],
    servers?: ShellTools['servers'],
  ): LabShell;
  /** Runs the user's script, and returns its exit code. */
  runScript(script: Script, tools: ShellTools): Promise<number>;
  /** While `action` runs, Ctrl-C stops only the running line. */
  withPromptShell<T>(tools: ShellTools, action: (shell: PromptShell) => Promise<T>): Promise<T>;
  /** The same with the built-in shell. Undefined if `withPromptShell` has that shell. */
  readonly withBuiltInPrompt?: Shell['withPromptShell'];
  /** Whether a loop, a quote or a here-document is open at the end of a text. */
  needsMoreInput(text: string): boolean;
  /** Turns a command that was typed at the prompt into the language of bash. Default: it is in that language. */
  fromTyped?(text: string): string;
}
