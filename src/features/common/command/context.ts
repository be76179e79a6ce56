import type { CommandResult, Problem, ResultNotes } from '../../../base/text/commandResult';
import { english, type Message, PhraseError, type ReplacedSentences } from '../../../base/text/phrase';
import type { ColourCodes } from '../../../base/text/visible';
import type { CallReader } from '../../../base/typedCall';
import type { Invocation } from '../../../host/interfaces/processes';
import type { ToolCall, ToolResult } from '../../../host/interfaces/shell';
import type { Key, KeyOptions } from '../../../host/interfaces/terminal';
import type { ProgressReport } from '../../../host/terminal/progress';
import type { Streams } from '../../../host/terminal/streams';
import type { CommandCause } from '../../../sim/model/causes';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import type { WaitState } from '../../../storage/sessions/waits';

/** The streams of a running command, with all that printing and waiting depend on. */
export interface CommandStreams extends Streams {
  readonly invocation: Invocation;
  /** Besides its two outputs, a command writes the notes for its result. */
  readonly notes: ResultNotes;
  readonly waitState: WaitState;
  /** The --lang of the command, for the lines on standard error that have no context. */
  readonly notices: { language: string | undefined };
}

/** The input, output and files of a kafka-lab command. Commands use this object, and never `process`. */
export interface CliContext {
  readonly argv: readonly string[];
  readonly invocation: Invocation;
  /** Path of the cluster's file. The file may not exist. */
  readonly path: string;
  /**
   * The path for a cluster of the working directory itself, which `kafka-lab init` creates. `path` may differ, for
   * example if a parent folder has a cluster.
   */
  readonly ownPath: string;
  /** The folder of the user's own cluster file. While a lab is active, `path` points to the lab's cluster instead. */
  readonly home: string;
  /** Opens the cluster's file at `path`. The session is closed when the command ends. */
  readonly open: () => ClusterSession;
  /** Runs `action` on the cluster's file at a path, and closes the file afterwards. */
  readonly withCluster: <T>(path: string, action: (session: ClusterSession) => T) => T;
  /** Like `runCaptured` below, but in the folder and with the input that `call` names. */
  readonly runCall: (call: ToolCall) => Promise<ToolResult>;
  /** Like `runCaptured`, but the command prints to this command's streams, and gives it its result and exit code. */
  readonly runAttached: (name: string, argv: readonly string[]) => Promise<number>;
  /** Runs a command in this process as if it were a program with these streams. */
  readonly runAsProgram: (name: string, argv: readonly string[], streams: Streams) => Promise<CommandResult>;
  /** This command's own streams, for a shell that runs inside it. */
  readonly streams: CommandStreams;
  /** Adds to the command's result that it has left something undone. It prints nothing. */
  readonly reportProblem: (problem: Problem) => void;
  /** Runs kafka-lab or a Kafka tool in this process, and returns its output. Closes every open session. */
  readonly runCaptured: (name: string, argv: readonly string[]) => Promise<ToolResult>;
  readonly readCall: CallReader;
  readonly readInput: () => Promise<Uint8Array>;
  /** Usually ~/.local/share/kafka-lab. This folder remains when clusters are deleted. Undefined if there is none. */
  readonly userFolder: string | undefined;
  /** The real time, ms since the epoch. */
  readonly wallClock: () => number;
  /** Writes the buffered output. A command must call it before it waits or asks a question. */
  flush(): void;
  /** Says how far the command is. After a second, a terminal shows it on standard error until the next output. */
  readonly reportProgress: (report: ProgressReport) => void;
  /**
   * Flushes the output and sleeps for `ms` of real time, or until `isWoken` returns true. Returns `interrupted` if the
   * user ends the command.
   */
  readonly pause: (ms: number, isWoken?: () => boolean) => Promise<'slept' | 'interrupted'>;
  /**
   * Prints a line to standard output. Control characters, including line breaks, become visible text. On a terminal,
   * `fitLine` wraps it.
   */
  out(line: string): void;
  /** Prints lines to standard output as they are. The caller must escape control characters in untrusted text. */
  print(lines: string): void;
  /** Like `out`, but to standard error. */
  err(line: string): void;
  /** Standard input and output are a terminal, so the command can ask the user. */
  readonly isInteractive: boolean;
  /** Undefined if the output has no colours. */
  readonly colour: ColourCodes | undefined;
  /** The same for standard error. */
  readonly errorColour: ColourCodes | undefined;
  /** Waits for a key. Returns 'end' for q, Escape, Ctrl-C and Ctrl-D, and 'on' (continue) for other keys. */
  readonly nextKey: (options?: KeyOptions) => Promise<Key>;
  /** Columns of the terminal; undefined if there is none. */
  readonly columns: number | undefined;
  /** The language of the locale, such as "ko"; undefined for none. */
  readonly language: string | undefined;
  /** The value of the option --lang that every command has. It is set before the command runs. */
  chosenLanguage?: string;
  /** Sentences that this command replaces by others, as during a drill. */
  readonly replacedSentences?: ReplacedSentences | undefined;
  readonly packageFolder: string;
}

/** The cause that the history stores with this command's changes: the command line as the user typed it. */
export function causeOf({ argv }: CliContext): CommandCause {
  return { kind: 'command', words: ['kafka-lab', ...argv] };
}

/** The command cannot do what the user asked. `cli` prints the phrase on one line, and returns exit code 1. */
export class CliRefusal extends PhraseError {}

/** The command line is wrong. `cli` prints the problem on one line, and returns exit code 2. */
export class CliUsageError extends Error {
  constructor(readonly problem: Message) {
    super(english(problem));
  }
}

/** Ends the command with this exit code. The command has already printed the reason. */
export class CliExit extends Error {
  constructor(readonly exitCode: number) {
    super(`exit code ${exitCode}`);
  }
}

/** A check has failed, such as one of `lab check`. The command has already printed the result. The exit code is 1. */
export class CheckFailed extends Error {}

/** The answer of `assert --condition` is no. The exit code is 1, but the command has done its job. */
export class ConditionIsFalse extends Error {}
