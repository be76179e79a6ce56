import { type KnownResult, meansCannotRun, type Problem } from '../../../base/text/commandResult';
import type { Phrase } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';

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
  /** The first line of `explain` at that moment. */
  readonly clusterProblem?: Phrase | undefined;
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
  /** The latest of our commands, if it has failed. A script that exits after it often does so because of it. */
  lastFailed: Finding | undefined;
  private readonly errorsByName = new Map<string, ScriptError>();
  /** The failures before `&&` by their command line, until the same command succeeds. */
  private readonly awaited = new Map<string, () => void>();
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
    this.lastFailed = problems[0] && findingOf(result, problems[0], place);
    if (!problems[0] && exitCode === 0) this.awaited.delete(shellText(words));
    if (words[0] !== 'kafka-lab' || words[1] !== 'init') return;
    if (this.isInSetUp) this.hasSetUpCluster ||= exitCode === 0;
    else if (this.hasSetUpCluster && problems[0]?.severity === 'error') {
      const message = ['The set-up has called init already. Only one of the two files may do that.'] as const;
      this.fail({ reason: ['a command cannot run'], place, message });
    }
  }

  /** Call it after `noteResult`, unless the script handles the failure. See `ScriptWatcher.noteUnhandled`. */
  noteUnhandled(result: KnownResult, place: Place | undefined, isBeforeAnd = false): void {
    if (this.failure) return;
    if (isBeforeAnd) {
      this.awaited.set(shellText(result.words), () => this.noteUnhandled(result, place));
      return;
    }
    const worst = result.problems.find(({ severity }) => severity !== 'error' || this.isInSetUp);
    if (worst) return this.fail(findingOf(result, worst, place));
    for (const problem of result.problems) {
      const name = `${toolOf(result.words)}: ${problem.kind}`;
      if (!this.errorsByName.has(name)) this.errorsByName.set(name, { ...findingOf(result, problem, place), name });
    }
  }

  fail(finding: Finding): void {
    this.failure ??= this.isInSetUp ? { ...finding, reason: ['in the set-up, {0}', finding.reason] } : finding;
  }

  endSetUp(): void {
    this.judgeAwaited();
    this.lastFailed = undefined;
    this.isInSetUp = false;
  }

  /** @param ending where the exit code comes from, and the state of the cluster there */
  endScript(exitCode: number, ending: Pick<Finding, 'place' | 'clusterProblem'> = {}): void {
    this.judgeAwaited();
    if (exitCode !== 0) this.fail({ ...ending, reason: ['exits with {0}', exitCode] });
    else if (this.isInSetUp) this.fail({ reason: ['exit ends the shell before the script has run'] });
  }

  private judgeAwaited(): void {
    for (const judge of this.awaited.values()) judge();
    this.awaited.clear();
  }
}

/** kafka-lab and docker count as one tool for each of their commands. */
function toolOf([name = '', command = '']: readonly string[]): string {
  return ['kafka-lab', 'docker'].includes(name) && /^[a-z-]+$/.test(command) ? `${name} ${command}` : name;
}

function findingOf(result: KnownResult, problem: Problem, place: Place | undefined): Finding {
  const { words, hint, clusterProblem } = result;
  const facts = { place, message: problem.message, hint: problem.advice ?? hint };
  // The state of the cluster is not the reason why a command cannot run.
  if (meansCannotRun(problem) || problem.severity === 'missing-input')
    return { ...facts, reason: ['a command cannot run'] };
  const reason: Phrase = problem.severity === 'error' ? ['{0} has an error', toolOf(words)] : ['an assert fails'];
  return { ...facts, reason, clusterProblem };
}
