import type { CommandResult } from '../../base/text/commandResult';
import type { Phrase } from '../../base/text/phrase';
import type { Handling, Lead, Outcome, Step } from './outcomes';
import type { CommandNode } from './syntax';
import type { Task } from './tasks';

// What the shell tells `kafka-lab test` about its script: where it is, and which failures the script does not handle.

/** One run of a statement. */
export interface Site {
  /** As in `$BASH_SOURCE`. */
  readonly file: string;
  /** Undefined in a trap. */
  readonly line: number | undefined;
  readonly command: string;
  /** The statement that has called the function or the file around this one. */
  readonly caller: Site | undefined;
}

/** Why the shell itself cannot run a command. */
export type Obstacle =
  | { readonly kind: 'program'; readonly name: string }
  /** The cluster does not have it. */
  | { readonly kind: 'host'; readonly host: string; readonly port: number }
  /** bash or the computer's program would run it. */
  | { readonly kind: 'limit'; readonly message: string }
  | { readonly kind: 'mistake'; readonly message: Phrase; readonly missingFile?: string | undefined }
  /** A tool waits for something that no part of the script can do. */
  | { readonly kind: 'endless-wait' };

/** Follows a script that runs as a test. */
export interface ScriptWatcher {
  /** The statement that has begun or printed last. The shell sets it. */
  site: Site | undefined;
  /** See `TestRequest`. */
  readonly language: string | undefined;
  /** @param isAsked the script may handle a failure of the command, as in a loop that polls */
  wantsHint(words: readonly string[], isAsked: boolean): boolean;
  /** Gets each of our commands at its end. */
  noteResult(result: CommandResult, site: Site | undefined): void;
  /** Gets each command with a problem. The script may handle it later, so ask `handling` as late as possible. */
  noteFailure(result: CommandResult, site: Site | undefined, handling: () => Handling): void;
  /** The script can no longer handle this failure. Returns whether it may go on. */
  noteLastChance(result: CommandResult): boolean;
  /** Gets each command that could write directly to the script's output, at its end. */
  noteProgramEnd(words: readonly string[], site: Site): void;
  /** One of Kafka's tools cannot run, and `!` expects that. */
  noteExpected(site: Site | undefined): void;
  /** The script ends after this call. */
  noteObstacle(obstacle: Obstacle, site: Site | undefined): void;
  /** The script has asked for a program that this shell lacks, as with `command -v`. */
  noteAbsentProgram(name: string): void;
  /** The script has read a variable or an argument that is not set, and has given no default. */
  noteUnset(name: string): void;
  /** @param path the host's path of the file that `Site.file` calls `name` */
  noteScriptFile(name: string, path: string, isSourced: boolean): void;
  /**
   * The script's last command has ended, and its traps have not run yet.
   * @param site the innermost statement from which the exit code comes, unless that is 0
   */
  noteEnd(exitCode: number, site: Site | undefined): void;
  /** The script has ended, but has left jobs. They work until they wait, and are then killed. */
  noteLeftJobs(): void;
  noteKilledJob(command: string): void;
}

/** The part of a `Context` that only the shells of a test have. */
export interface Watch {
  readonly site?: Site | undefined;
  /** The `caller` of the next site. */
  readonly caller?: Site | undefined;
  /** Gets the failure of each statement directly inside `site`. */
  readonly last: { failure?: { readonly site: Site; readonly exitCode: number } | undefined };
  readonly noteFailure: ScriptWatcher['noteFailure'];
  /** The innermost running command. */
  readonly step: Step;
  /** `|| true` follows a command around this one. */
  readonly isWaived?: boolean;
  /** The last command of a pipeline after `!`. */
  readonly negated?: CommandNode | undefined;
  /** Those of the running function or script, by their text. */
  readonly leadsByArgument?: ReadonlyMap<string, readonly Lead[]> | undefined;
  /** By the host's path. */
  readonly leadsByFile: Map<string, Set<Lead>>;
  /** The failures before `&&` by their command line, until the same command succeeds. */
  readonly awaited: Map<string, Outcome[]>;
  readonly stepsByJob: WeakMap<Task, Step>;
}
