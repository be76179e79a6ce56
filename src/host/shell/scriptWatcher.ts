import type { CommandResult } from '../../base/text/commandResult';
import type { Phrase } from '../../base/text/phrase';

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
  /** That call stands before `||` or `&&`, which does not handle a failure in here. */
  readonly isCalledInList?: boolean | undefined;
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
  /**
   * Gets each failure that the script does not handle. Returns whether the script may go on.
   * @param isBeforeAnd a later success of the same command still handles it
   */
  noteUnhandled(result: CommandResult, site: Site | undefined, isBeforeAnd: boolean): boolean;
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

/** The part of a `Context` that only a script with a watcher has. */
export interface Watch {
  readonly site?: Site | undefined;
  /** The `caller` of the next site. */
  readonly caller?: Site | undefined;
  /** See `Site`. */
  readonly isCalledInList?: boolean;
  /** Gets the failure of each statement directly inside `site`. */
  readonly last: { failure?: { readonly site: Site; readonly exitCode: number } | undefined };
  readonly question?: Question | undefined;
}

/** A place at which the script reads an exit code, or at which a pipe hides it. */
export interface Question {
  /** A 'condition' follows `if`, `while` or `until`. 'pipe' and 'grep' stand for the last command of a pipeline. */
  readonly kind: 'condition' | '!' | '||' | '&&' | 'pipe' | 'grep';
  readonly site: Site | undefined;
  readonly outer: Question | undefined;
  readonly failures: Failure[];
  isAnswered?: true;
}

export interface Failure {
  readonly result: CommandResult;
  readonly site: Site | undefined;
  /** The exit code of its pipeline is 0. */
  isHidden?: boolean;
  isBeforeAnd?: boolean;
}
