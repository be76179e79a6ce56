import { type OutcomeListener, OutcomeNotes } from '../base/text/commandOutcome';
import { unlessFailed } from '../base/unlessFailed';
import { currentClusterProblem } from '../features/waysIn/scripts/clusterProblem';
import { fileSystem } from '../host/host';
import { currentCommand } from '../host/process/commandState';
import { clusterKindCommand, dockerNames } from '../host/process/dockerNames';
import { cannotExecuteExitCode, isSignalExitCode } from '../host/process/exitCodes';
import { noteCannotRun, noteError, outcomeFileVariable, outcomeLanguageVariable } from '../host/process/outcome';
import { scriptClockCommand } from '../host/process/scriptClock';
import { serverProcessCommand } from '../host/process/serverProcess';
import type { Output } from '../host/terminal/output';

/** Runs a command of a test, and tells the test whether the command has done its job. Returns its exit code. */
export async function withOutcome(
  words: readonly [name: string, ...argv: string[]],
  output: Output,
  run: () => Promise<number>,
): Promise<number> {
  const command = currentCommand();
  const listener = command.outcomeListener ?? listenerInBash();
  if (!listener || isPartOfShell(words)) return run();
  const outer = command.outcome;
  const notes = new OutcomeNotes(words, listener);
  command.outcome = notes;
  try {
    const exitCode = await run();
    if (outer) outer.innerExitCode = exitCode;
    if (dockerNames.includes(words[0])) noteExitOfDocker(notes, exitCode);
    const clusterProblem = notes.needsHint ? currentClusterProblem(output) : undefined;
    listener.note({ words, problems: notes.problems, exitCode, hint: notes.hint, clusterProblem });
    return exitCode;
  } finally {
    command.outcome = outer;
  }
}

/** These commands run the script, or stand for its `sleep`, `date` and `timeout`. */
function isPartOfShell([name, first = '']: readonly string[]): boolean {
  const isHelper = name === 'kafka-lab' && ['shell', scriptClockCommand, serverProcessCommand].includes(first);
  return isHelper || name === clusterKindCommand;
}

/** The exit code of `docker exec` is that of any program in the container. One of Kafka's tools has its own outcome. */
function noteExitOfDocker({ problems, innerExitCode }: OutcomeNotes, exitCode: number): void {
  if (problems.length > 0 || exitCode === 0 || exitCode === innerExitCode || isSignalExitCode(exitCode)) return;
  if (exitCode >= cannotExecuteExitCode) noteCannotRun(['exits with {0}', exitCode]);
  else noteError('Failed', ['exits with {0}', exitCode]);
}

function listenerInBash(): OutcomeListener | undefined {
  const { [outcomeFileVariable]: path, [outcomeLanguageVariable]: language } = currentCommand().environment;
  if (!path) return undefined;
  return {
    // A job may outlive its test, whose folder is then gone.
    note: (outcome) =>
      unlessFailed(() => fileSystem().write(path, `${JSON.stringify(outcome)}\n`, { ifExists: 'append' })),
    language,
    wantsHint: () => true,
  };
}
