import { toBytes } from '../../../base/bytes';
import { jsonValueOf } from '../../../base/schemas';
import { storedWords } from '../../../base/secrets/storedWords';
import {
  type KnownResult,
  type Problem,
  resultFileVariable,
  resultLanguageVariable,
} from '../../../base/text/commandResult';
import { shellQuote, shellText } from '../../../base/text/shell';
import { currentHost, fileSystem } from '../../../host/host';
import type { Environment } from '../../../host/interfaces/processes';
import { basename, join } from '../../../host/paths';
import { innerInvocation, runWithInvocation } from '../../../host/process/commandState';
import { optionsInFirstLine } from '../../../host/shell/commands/scripts';
import { bytesOf, textOf } from '../../../host/shell/rawBytes';
import { homeFolderName } from '../../../storage/locations/clusterPaths';
import { conditionAdvice } from '../../common/command/scripts/setUpAdvice';
import { choiceVariables } from '../../common/command/scripts/testedScript';
import { launcherOf } from '../../common/commandsOnPath/links';
import { currentClusterProblem } from './clusterProblem';
import { lineOfCommand, sourcedPathsIn } from './scriptCommands';
import { maxOutputMegabytes, ScriptOutput } from './scriptOutput';
import { limitFailure, type ScriptShell, type TestScript } from './scriptRun';
import { type Place, Verdict } from './verdict';

/** The line that follows the results of the set-up in their file. */
const endOfSetUp = 'end of the set-up';
const startName = 'start';

/**
 * `--shell`: runs a script with `kafka-lab shell FILE`, in its real folder and with the user's rights. Its process can
 * be ended with all that it has started.
 */
export const inBash: ScriptShell = async (context, script, { scratch }) => {
  const files = fileSystem();
  const support = currentHost().processes.programSupport!();
  const inScratch = (name: string) => join(scratch, name);
  const [start, results, setUpOutput, temporary] = [
    inScratch(startName),
    inScratch('results'),
    inScratch('set-up-output'),
    inScratch('tmp'),
  ];
  files.makeFolder(temporary);
  for (const path of [results, setUpOutput]) files.write(path, '');
  files.write(start, startLines(script, scratch, setUpOutput, results).join('\n'));
  const environment = {
    ...withoutUsersSettings(context.invocation.environment),
    ...choiceVariables(script),
    KAFKA_LAB_HOME: inScratch(homeFolderName),
    KAFKA_LAB_TEST_LANGUAGE: 'en',
    [resultFileVariable]: results,
    [resultLanguageVariable]: script.language,
    XDG_DATA_HOME: scratch,
    TMPDIR: temporary,
    BASH_ENV: start,
    LC_ALL: 'C',
    TZ: 'UTC',
  };
  const run = await support.runToEnd(
    [support.nodePath, launcherOf(context), 'shell', '--', script.name, ...(script.args ?? [])],
    { folder: script.folder!, environment },
    { ms: script.limitMs, outputBytes: maxOutputMegabytes * 1e6 },
  );
  const verdict = verdictOf(files.readText(results), script);
  const output = new ScriptOutput();
  // The temporary folder has another name in each run.
  output.write(bytesOf(textOf(verdict.isInSetUp ? files.read(setUpOutput) : run.output).replaceAll(scratch, '')));
  output.isTooLong = run.exceededLimit === 'outputBytes';
  if (run.exceededLimit) verdict.fail(limitFailure(script, output));
  const state = innerInvocation({ folder: scratch, environment, ownsProcess: false });
  const readProblem = () =>
    runWithInvocation(state, () => currentClusterProblem({ invocation: state, output: context.streams.output }));
  verdict.endScript(run.exitCode, { clusterProblem: run.exitCode === 0 ? undefined : readProblem() });
  return { verdict, output, notes: [], notesForFailure: [], usedFiles: [], sourcedFiles: sourcedFilesOf(script) };
};

function sourcedFilesOf({ text, setUp, folder }: TestScript): readonly string[] {
  const paths = [setUp?.text ?? '', text].flatMap(sourcedPathsIn);
  return paths.map((path) => currentHost().paths.resolve(folder!, path));
}

/** Only the permission to start real programs is meant for the script too. */
function withoutUsersSettings(environment: Environment): Record<string, string | undefined> {
  const isKept = (name: string) => name === 'KAFKA_LAB_ALLOW' || !/^(?:KAFKA_LAB_|COLUMNS$|LANGUAGE$)/.test(name);
  return Object.fromEntries(Object.entries(environment).filter(([name]) => isKept(name)));
}

/**
 * What bash runs before the script. The bash that starts `kafka-lab shell` reads this file too, and skips it. The
 * script's own bash empties it, because with a compose file, each inner script would read it again.
 */
function startLines(
  { text, setUp, folder }: TestScript,
  scratch: string,
  setUpOutput: string,
  results: string,
): readonly string[] {
  const setOptionsOf = (script: string) => {
    const options = optionsInFirstLine(script);
    return options.length > 0 ? [shellText(['set', ...options])] : [];
  };
  const lines = ['case $- in *c*) return 0 ;; esac', 'unset BASH_ENV', `: > ${shellQuote(join(scratch, startName))}`];
  if (setUp) {
    // bash reads neither a byte order mark nor the line ends of Windows.
    const isPlain = textOf(fileSystem().read(setUp.absolutePath)) === setUp.text;
    const path = isPlain ? setUp.absolutePath : join(scratch, basename(setUp.absolutePath));
    if (!isPlain) fileSystem().write(path, toBytes(setUp.text));
    lines.push(
      ...setOptionsOf(setUp.text),
      `. ${shellQuote(path)} > ${shellQuote(setUpOutput)} 2>&1`,
      '{ _kl_code=$?; set +eux +o pipefail; } 2> /dev/null',
      '[ "$_kl_code" = 0 ] || exit "$_kl_code"',
      `cd ${shellQuote(folder!)} && echo ${shellQuote(endOfSetUp)} >> ${shellQuote(results)} || exit`,
    );
  }
  return [...lines, ...setOptionsOf(text), ''];
}

/** We cannot see what bash does with an exit code, so no failure counts as handled. */
function verdictOf(resultLines: string, script: TestScript): Verdict {
  const verdict = new Verdict(script.setUp !== undefined);
  const lines = resultLines.split('\n');
  const results = lines.map((line) => jsonValueOf(line) as KnownResult | undefined);
  const ended = new Set(
    results
      .filter((each) => each?.exitCode !== undefined && each.problems.length > 0)
      .map((each) => shellText(each!.words)),
  );
  for (const [at, result] of results.entries()) {
    if (lines[at] === endOfSetUp) verdict.endSetUp();
    // Only the result at the end of a command has its hint.
    if (!result || (result.exitCode === undefined && ended.has(shellText(result.words)))) continue;
    const source = verdict.isInSetUp ? script.setUp! : { path: script.path ?? script.name, text: script.text };
    const place = result.problems.length > 0 ? placeOf(result.words, source) : undefined;
    const problems = result.problems.map(asInBash);
    verdict.noteResult({ ...result, problems }, place);
    if (problems.length > 0) verdict.noteUnhandled({ ...result, problems }, place);
  }
  return verdict;
}

function asInBash(problem: Problem): Problem {
  // No `!` can expect that a release lacks an option, so a golden file may.
  if (problem.severity === 'unknown-option') return { ...problem, severity: 'error' };
  return problem.severity === 'failed-assert' ? { ...problem, advice: conditionAdvice } : problem;
}

function placeOf(words: readonly string[], { path, text }: { readonly path: string; readonly text: string }): Place {
  return { file: path, line: lineOfCommand(words, text), command: shellText(storedWords(words)) };
}
