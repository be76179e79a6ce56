import { storedWords } from '../../../../base/secrets/storedWords';
import type { CommandResult, Problem } from '../../../../base/text/commandResult';
import { isSignalExitCode } from '../../../../host/process/exitCodes';
import { syntaxOf } from '../../../../kafka/tools/readToolCall';
import type { StepRun } from '../../../../storage/files/stepRuns';

// How a lab weighs the result of a command. Unfinished labs have stored these texts, and compare them with new ones.

/** The `problem` of a consumer that has printed no record. */
export const readNothing = 'no records';

/** The `problem` after an error that neither the exit code nor an exception shows. */
const hiddenError = 'logged error';

export function stepRunOf(result: CommandResult): StepRun {
  return { words: storedWords(result.words), hasFailed: isFailureCode(result.exitCode), problem: problemInLab(result) };
}

/** See `StepRun.problem`. */
export function problemInLab(result: CommandResult): string | undefined {
  const { words, exitCode, exception, printedError, recordCount, inner = [] } = result;
  if (isFailureCode(exitCode)) return `exit ${exception?.exception ?? exitCode}`;
  // A learner may end any command with Ctrl-C, so what that leaves undone does not count.
  const hasProblem = exitCode === 0 && [result, ...inner].some(({ problems }) => problems.some(isToldInLab));
  if (syntaxOf(words)?.prints !== 'records')
    return exception?.exception ?? (hasProblem || printedError !== undefined ? hiddenError : undefined);
  if (!recordCount) return readNothing;
  // A consumer also prints an error when its --timeout-ms ends it.
  return hasProblem ? hiddenError : undefined;
}

/** As on Kafka, a learner must find a failed start with -daemon in the node's log. */
const isToldInLab = ({ kind }: Problem): boolean => kind !== 'StartFailed';

const isFailureCode = (exitCode: number): boolean => exitCode > 0 && !isSignalExitCode(exitCode);
