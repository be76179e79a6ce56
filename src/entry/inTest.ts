import {
  type CommandResult,
  type ResultNotes,
  resultFileVariable,
  resultLanguageVariable,
  type TestRequest,
} from '../base/text/commandResult';
import { unlessFailed } from '../base/unlessFailed';
import { currentClusterProblem, fromCurrentCluster } from '../features/waysIn/scripts/clusterProblem';
import { missingPartOf } from '../features/waysIn/scripts/missingSetUp';
import { fileSystem } from '../host/host';
import type { Environment } from '../host/interfaces/processes';
import { clusterKindCommand } from '../host/process/dockerNames';
import { scriptClockCommand } from '../host/process/scriptClock';
import { serverProcessCommand } from '../host/process/serverProcess';
import type { RunningCommand } from '../host/terminal/streams';

/** What a test in a real bash asks of this command. The test is another process, so it gets the result in a file. */
export function testInBash(words: readonly string[], environment: Environment): TestRequest | undefined {
  const { [resultFileVariable]: path, [resultLanguageVariable]: language } = environment;
  if (!path || isPartOfShell(words)) return undefined;
  return {
    // A job may outlive its test, whose folder is then gone.
    passOn: (result) =>
      unlessFailed(() => fileSystem().write(path, `${JSON.stringify(result)}\n`, { ifExists: 'append' })),
    language,
    wantsHint: () => true,
  };
}

/** These commands run the script, or stand for its `sleep`, `date` and `timeout`. */
function isPartOfShell([name, first = '']: readonly string[]): boolean {
  const isHelper = name === 'kafka-lab' && ['shell', scriptClockCommand, serverProcessCommand].includes(first);
  return isHelper || name === clusterKindCommand;
}

/** Adds what only a test asks for to the result of its command, and passes the result on. */
export function resultInTest(notes: ResultNotes, exitCode: number, command: RunningCommand): CommandResult {
  const clusterProblem = notes.needsHint ? currentClusterProblem(command) : undefined;
  const missingPart = notes.needsHint ? fromCurrentCluster(command, (view) => missingPartOf(notes, view)) : undefined;
  const result = { ...notes.resultWith(exitCode), clusterProblem, missingPart };
  notes.test?.passOn?.(result);
  return result;
}
