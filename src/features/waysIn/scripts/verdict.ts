import { type KnownResult, type MissingPart, meansCannotRun, type Problem } from '../../../base/text/commandResult';
import type { Phrase } from '../../../base/text/phrase';

/** A statement of a script. */
export interface Place {
  /** A path for the user. */
  readonly file: string;
  readonly line: number | undefined;
  readonly command: string;
  /** The statement that has called the function or the file around this one. */
  readonly caller?: Place | undefined;
}

export const placeText = ({ file, line }: Place): string => (line === undefined ? file : `${file}:${line}`);

/** Something that has gone wrong in a script. */
export interface Finding {
  /** It follows the name of the script, such as "exits with 1". */
  readonly reason: Phrase;
  readonly place?: Place | undefined;
  /** The command's error. */
  readonly message?: Phrase | undefined;
  /** What would help. A line after its first one is a command. */
  readonly hint?: Phrase | undefined;
  /** How the script can handle this error, if it is on purpose. */
  readonly wayOn?: Phrase | undefined;
  /** The first line of `explain` at that moment. */
  readonly clusterProblem?: Phrase | undefined;
  readonly missingPart?: MissingPart | undefined;
  /** We have ended the script at its time limit. */
  readonly isOverTime?: true;
}

/** The first error of one tool and kind that the script has not handled. */
export interface ScriptError extends Finding {
  /** Its line in a golden file, such as "kafka-topics: TopicExistsException". */
  readonly name: string;
}

/**
 * Judges one run of a script from the results of our commands, in both shells. It knows no golden file, so it only
 * lists the errors that such a file could expect.
 */
export class Verdict {
  /** The first failure that `--update` cannot accept. */
  failure: Finding | undefined;
  /** The script itself, and not only its set-up, has called one of our commands. */
  hasCalledUs = false;
  /** The runs of `assert` and `settle --until` that have held, without those of the set-up. */
  assertCount = 0;
  /** The names of all errors, also of those that the script has handled. */
  readonly allErrorNames = new Set<string>();
  /** The latest of our commands, if it has failed. A script that exits after it often does so because of it. */
  lastFailed: Finding | undefined;
  private readonly errorsByName = new Map<string, ScriptError>();
  private readonly deferred: (() => void)[] = [];
  private hasSetUpCluster = false;

  constructor(public isInSetUp: boolean) {}

  get errors(): readonly ScriptError[] {
    return [...this.errorsByName.values()];
  }

  /** Call it for each of our commands, also for one that the script handles. */
  noteResult(result: KnownResult, place: Place | undefined): void {
    const { words, problems, exitCode } = result;
    if (this.failure) return;
    this.hasCalledUs ||= !this.isInSetUp;
    // `docker exec` passes on the exit code of its tool, whose result has the problem.
    const failed = problems[0] ? result : result.inner?.findLast((each) => each.problems[0]);
    this.lastFailed = failed && findingOf(failed, failed.problems[0]!, place);
    for (const problem of problems) this.allErrorNames.add(nameOf(words, problem));
    if (exitCode === 0 && !this.isInSetUp && isAssert(words)) this.assertCount++;
    if (words[0] !== 'kafka-lab' || words[1] !== 'init') return;
    if (this.isInSetUp) this.hasSetUpCluster ||= exitCode === 0;
    else if (this.hasSetUpCluster && problems[0]?.severity === 'error') {
      const message = ['The set-up has called init already. Only one of the two files may do that.'] as const;
      this.fail({ reason: ['a command cannot run'], place, message });
    }
  }

  /** Call it after `noteResult`, unless the script handles the failure. */
  noteUnhandled(result: KnownResult, place: Place | undefined, wayOn?: Phrase): void {
    if (this.failure) return;
    const worst = result.problems.find(this.isFatal);
    if (worst) return this.fail({ ...findingOf(result, worst, place), wayOn });
    for (const problem of result.problems) {
      const name = nameOf(result.words, problem);
      if (!this.errorsByName.has(name))
        this.errorsByName.set(name, { ...findingOf(result, problem, place), wayOn, name });
    }
  }

  /** For a failure that the script may still handle. `judge` runs when the script or its set-up is over. */
  defer(judge: () => void): void {
    this.deferred.push(judge);
  }

  /** No golden file can excuse it. */
  isFatal = ({ severity }: Problem): boolean => severity !== 'error' || this.isInSetUp;

  /** An earlier failure that the script has not handled comes first. */
  fail(finding: Finding): void {
    this.judgeDeferred();
    this.failure ??= this.isInSetUp ? { ...finding, reason: ['in the set-up, {0}', finding.reason] } : finding;
  }

  endSetUp(): void {
    this.judgeDeferred();
    this.lastFailed = undefined;
    this.isInSetUp = false;
  }

  /** @param ending where the exit code comes from, and the state of the cluster there */
  endScript(exitCode: number, ending: Pick<Finding, 'place' | 'clusterProblem'> = {}): void {
    this.judgeDeferred();
    if (exitCode !== 0) this.fail({ ...ending, reason: ['exits with {0}', exitCode] });
    else if (this.isInSetUp) this.fail({ reason: ['exit ends the shell before the script has run'] });
  }

  judgeDeferred(): void {
    for (const judge of this.deferred.splice(0)) judge();
  }
}

const nameOf = (words: readonly string[], { kind }: Problem): string => `${toolOf(words)}: ${kind}`;

/** An assert with --condition only answers a question. */
function isAssert([name, command, ...args]: readonly string[]): boolean {
  if (name !== 'kafka-lab' || args.some((word) => /^(?:--condition|--help|-h)$/.test(word))) return false;
  return command === 'assert' || (command === 'settle' && args.some((word) => /^--until\b/.test(word)));
}

/** kafka-lab and docker count as one tool for each of their commands. */
function toolOf([name = '', command = '']: readonly string[]): string {
  return ['kafka-lab', 'docker'].includes(name) && /^[a-z-]+$/.test(command) ? `${name} ${command}` : name;
}

function findingOf(result: KnownResult, problem: Problem, place: Place | undefined): Finding {
  const { words, hint, clusterProblem, missingPart } = result;
  const facts = { place, message: problem.message, hint: problem.advice ?? hint };
  // The state of the cluster is not the reason why a command cannot run.
  if (meansCannotRun(problem)) return { ...facts, reason: ['a command cannot run'] };
  if (problem.severity === 'missing-input') return { ...facts, reason: ['a file is missing'] };
  if (problem.severity === 'unwanted-success') return { ...facts, reason: ['{0} should have failed', toolOf(words)] };
  const reason: Phrase = problem.severity === 'error' ? ['{0} has an error', toolOf(words)] : ['an assert fails'];
  return { ...facts, reason, clusterProblem, missingPart };
}
