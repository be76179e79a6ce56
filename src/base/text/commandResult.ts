import type { JavaException } from '../jvm/exception';
import type { Phrase } from './phrase';

// An exit code does not say whether a command has done its job: many of Kafka's tools exit with 0 after an error. So
// each of our commands returns a result with what it has left undone. Tests, labs and hints judge only these facts.

/** Why a command has not done its job, or a part of it. */
export interface Problem {
  /**
   * A golden file can expect only an 'error'. A script can handle that, a 'failed-assert', the 'missing-input' of
   * a program such as cat, and an 'unwanted-success' after `!`. An 'unknown-option' is the usual way in which one of
   * Kafka's tools cannot run.
   */
  readonly severity: 'error' | 'failed-assert' | 'missing-input' | 'unwanted-success' | 'unknown-option' | 'cannot-run';
  /** Golden files list it, so it must not depend on names, times or seeds. Example: TopicExistsException. */
  readonly kind: string;
  readonly message: Phrase;
  /** What would let the script run. It replaces the hint of a terminal. */
  readonly advice?: Phrase | undefined;
  /** The path of a file that the command lacks. */
  readonly missingFile?: string | undefined;
  /** The tool has refused its command line, so it has not asked the cluster. */
  readonly isInArguments?: true;
}

/** What a script expects in its cluster, and a set-up could create. */
export type MissingPart =
  | { readonly kind: 'topic' }
  | { readonly kind: 'group'; readonly group: string; readonly topic: string | undefined; readonly server: string };

export interface CommandResult {
  /** The command line. */
  readonly words: readonly string[];
  readonly exitCode: number;
  /** One for each kind. A command that has done its job has none. */
  readonly problems: readonly Problem[];
  /** The exception with which a tool of Kafka has ended. */
  readonly exception?: JavaException | undefined;
  /**
   * Kafka's text of the last error that a tool or its client has printed. The tool may still have done its job: a
   * client retries, and a consumer logs the end of its --timeout-ms as an error.
   */
  readonly printedError?: string | undefined;
  /** The streams on which a tool has printed its errors. */
  readonly errorStreams?: readonly (1 | 2)[] | undefined;
  /** The number of records that a consumer has printed. */
  readonly recordCount?: number | undefined;
  /** The results of the tools that have run inside the command, as in `docker exec`. */
  readonly inner?: readonly CommandResult[] | undefined;
  /** Only in a test, for one of `inner`: the script in the container has handled its errors. */
  readonly isHandled?: true;
  /** Only in a test: what a terminal would have shown after the command. */
  readonly hint?: string | undefined;
  /** Only in a test: the first line of `explain` at the command's end, if the cluster had a problem. */
  readonly clusterProblem?: Phrase | undefined;
  /** Only in a test: what the failed command has not found in the cluster. */
  readonly missingPart?: MissingPart | undefined;
}

/** All that is known of a command that may still run, or that a signal has killed. Then it has no exit code. */
export type KnownResult = Omit<CommandResult, 'exitCode'> & { readonly exitCode?: number | undefined };

/** What a test asks of its commands. */
export interface TestRequest {
  /** That of the test's report. The commands themselves print English. */
  readonly language: string | undefined;
  /** Whether the search for a hint is worth its time after this command has failed. */
  wantsHint(words: readonly string[]): boolean;
  /** Gets the result at each new problem, because a signal may kill the command, and again at the end. */
  passOn?(result: KnownResult): void;
}

/** In a real bash, it names the file to which each command of a test appends its result as a line of JSON. */
export const resultFileVariable = 'KAFKA_LAB_TEST_RESULTS';
/** There it has the language of the `TestRequest`. */
export const resultLanguageVariable = 'KAFKA_LAB_TEST_RESULT_LANGUAGE';

/** Collects the result of one command while it runs. */
export class ResultNotes implements KnownResult {
  readonly problems: Problem[] = [];
  readonly inner: CommandResult[] = [];
  exception: JavaException | undefined;
  printedError: string | undefined;
  errorStreams: readonly (1 | 2)[] | undefined;
  recordCount = 0;
  hint: string | undefined;
  /** The last file that the command has tried to read, and could not. */
  unreadFile: string | undefined;
  private isHintWanted: boolean | undefined;

  constructor(
    readonly words: readonly string[],
    readonly test?: TestRequest,
  ) {}

  report(problem: Problem): void {
    if (this.problems.some(({ kind }) => kind === problem.kind)) return;
    this.problems.push(problem.severity === 'error' ? this.withMissingPart(problem) : problem);
    this.test?.passOn?.({ words: this.words, problems: this.problems });
  }

  /** Takes over the result of a command that has done this one's job, and returns its exit code. */
  adopt({ exitCode, problems, exception, printedError, errorStreams, recordCount = 0 }: CommandResult): number {
    for (const problem of problems) this.report(problem);
    this.exception = exception;
    this.printedError = printedError;
    this.errorStreams = errorStreams;
    this.recordCount += recordCount;
    return exitCode;
  }

  /** Ask it at the command's end. */
  get needsHint(): boolean {
    this.isHintWanted ??= this.problems.length > 0 && this.test?.wantsHint(this.words);
    return this.isHintWanted === true;
  }

  resultWith(exitCode: number): CommandResult {
    const { words, problems, exception, printedError, errorStreams, recordCount, inner, hint } = this;
    return { words, exitCode, problems, exception, printedError, errorStreams, recordCount, inner, hint };
  }

  /** An error that follows from a missing file or class means that the command cannot run. */
  private withMissingPart(problem: Problem): Problem {
    const { unreadFile } = this;
    // Java's message is only the name of what is missing.
    if (unreadFile !== undefined)
      return {
        ...problem,
        severity: 'cannot-run',
        message: ['It cannot read the file {0}.', unreadFile],
        missingFile: unreadFile,
      };
    if (problem.kind !== 'ClassNotFoundException') return problem;
    return { ...problem, severity: 'cannot-run', message: ['It cannot load the class {0}.', problem.message] };
  }
}

/** The result of a program of which only the exit code is known. */
export function exitedWith(words: readonly string[], exitCode: number): CommandResult {
  return { words, exitCode, problems: [] };
}

/** The command has run, and has left something undone. */
export function undone(kind: string, message: Phrase): Problem {
  return { severity: 'error', kind, message };
}

/** The command is wrong, or the simulation lacks it. */
export function cannotRun(message: Phrase, advice?: Phrase): Problem {
  return { severity: 'cannot-run', kind: 'CannotRun', message, advice };
}

export const meansCannotRun = ({ severity }: Problem): boolean =>
  severity === 'cannot-run' || severity === 'unknown-option';
