import type { Phrase } from './phrase';

// An exit code does not say whether a command has done its job: many of Kafka's tools exit with 0 after an error. So
// in a test, each of our commands notes what it has left undone. `kafka-lab test` judges only these notes.

/** Why a command has not done its job, or a part of it. */
export interface Problem {
  /**
   * A golden file can expect only an 'error'. A script can handle that, a 'failed-assert', and the 'missing-input' of
   * a program such as cat. An 'unknown-option' is the usual way in which one of Kafka's tools cannot run.
   */
  readonly severity: 'error' | 'failed-assert' | 'missing-input' | 'unknown-option' | 'cannot-run';
  /** Golden files list it, so it must not depend on names, times or seeds. Example: TopicExistsException. */
  readonly kind: string;
  readonly message: Phrase;
  /** What would let the script run. It replaces the hint of a terminal. */
  readonly advice?: Phrase | undefined;
  /** The path of a file that the command lacks. */
  readonly missingFile?: string | undefined;
}

export interface CommandOutcome {
  /** The command line. */
  readonly words: readonly string[];
  /** One for each kind. A command that has done its job has none. */
  readonly problems: readonly Problem[];
  /** Undefined while the command runs. */
  readonly exitCode?: number | undefined;
  /** What a terminal would have shown after the command. */
  readonly hint?: string | undefined;
  /** The first line of `explain` at the command's end, if the cluster had a problem. */
  readonly clusterProblem?: Phrase | undefined;
}

export interface OutcomeListener {
  /** It is called at the end of a command, and before that at each new problem, because a signal may kill it. */
  note(outcome: CommandOutcome): void;
  /** That of the test's result. The commands themselves print English. */
  readonly language: string | undefined;
  /** Whether the search for a hint is worth its time after this command has failed. */
  wantsHint(words: readonly string[]): boolean;
}

/** The notes of a running command. */
export class OutcomeNotes {
  readonly problems: Problem[] = [];
  /** The last file that the command has tried to read, and could not. */
  unreadFile: string | undefined;
  /** That of the last tool that has run inside this command, as in `docker exec`. */
  innerExitCode: number | undefined;
  hint: string | undefined;
  private isHintWanted: boolean | undefined;

  constructor(
    readonly words: readonly string[],
    readonly listener: OutcomeListener,
  ) {}

  note(problem: Problem): void {
    if (this.problems.some(({ kind }) => kind === problem.kind)) return;
    this.problems.push(problem.severity === 'error' ? this.withMissingPart(problem) : problem);
    this.listener.note({ words: this.words, problems: this.problems });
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

  /** Ask it at the command's end. */
  get needsHint(): boolean {
    this.isHintWanted ??= this.problems.length > 0 && this.listener.wantsHint(this.words);
    return this.isHintWanted;
  }
}

export function cannotRun(message: Phrase, advice?: Phrase): Problem {
  return { severity: 'cannot-run', kind: 'CannotRun', message, advice };
}

export const meansCannotRun = ({ severity }: Problem): boolean =>
  severity === 'cannot-run' || severity === 'unknown-option';
