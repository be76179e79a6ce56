import { toBytes } from '../../../base/bytes';
import { jsonValueOf } from '../../../base/schemas';
import { storedWords } from '../../../base/secrets/storedWords';
import type { CommandOutcome, Problem } from '../../../base/text/commandOutcome';
import { shellQuote, shellText } from '../../../base/text/shell';
import { currentHost, fileSystem } from '../../../host/host';
import { basename, join } from '../../../host/paths';
import { currentCommand, innerCommandState, runWithState } from '../../../host/process/commandState';
import { outcomeFileVariable, outcomeLanguageVariable } from '../../../host/process/outcome';
import { optionsInFirstLine } from '../../../host/shell/commands/scripts';
import { bytesOf, textOf } from '../../../host/shell/rawBytes';
import { homeFolderName } from '../../../storage/locations/clusterPaths';
import { conditionAdvice } from '../../common/command/scripts/setUpAdvice';
import { choiceVariables } from '../../common/command/scripts/testedScript';
import { launcherOf } from '../../common/commandsOnPath/links';
import { currentClusterProblem } from './clusterProblem';
import { maxOutputMegabytes, ScriptOutput } from './scriptOutput';
import { limitFailure, type ScriptShell, type TestScript } from './scriptRun';
import { type Place, Verdict } from './verdict';

/** The line that follows the outcomes of the set-up in their file. */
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
  const [start, outcomes, setUpOutput, temporary] = [
    inScratch(startName),
    inScratch('outcomes'),
    inScratch('set-up-output'),
    inScratch('tmp'),
  ];
  files.makeFolder(temporary);
  for (const path of [outcomes, setUpOutput]) files.write(path, '');
  files.write(start, startLines(script, scratch, setUpOutput, outcomes).join('\n'));
  const environment = {
    ...withoutUsersSettings(),
    ...choiceVariables(script),
    KAFKA_LAB_HOME: inScratch(homeFolderName),
    KAFKA_LAB_TEST_LANGUAGE: 'en',
    [outcomeFileVariable]: outcomes,
    [outcomeLanguageVariable]: script.language,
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
  const verdict = verdictOf(files.readText(outcomes), script);
  const output = new ScriptOutput();
  // The temporary folder has another name in each run.
  output.write(bytesOf(textOf(verdict.isInSetUp ? files.read(setUpOutput) : run.output).replaceAll(scratch, '')));
  output.isTooLong = run.exceededLimit === 'outputBytes';
  if (run.exceededLimit) verdict.fail(limitFailure(script, output));
  const state = innerCommandState({ folder: scratch, environment, ownsProcess: false });
  const readProblem = () => runWithState(state, () => currentClusterProblem(context.streams.output));
  verdict.endScript(run.exitCode, { clusterProblem: run.exitCode === 0 ? undefined : readProblem() });
  return { verdict, output, notes: [], notesForFailure: [], usedFiles: [], sourcedFiles: sourcedFilesOf(script) };
};

/** bash does not tell us, so the text must. A variable before a path is taken for the script's folder. */
function sourcedFilesOf({ text, setUp, folder }: TestScript): readonly string[] {
  const commands = `${setUp?.text ?? ''}\n${text}`.matchAll(
    /^(?:[^#\n]*[\s;&|({])?(?:\.|source)\s.*?(?<![$\w])((?:[\w.-]+\/)*[\w.-]+\.sh)\b/gm,
  );
  return Array.from(commands, ([, path]) => join(folder!, path!));
}

/** Only the permission to start real programs is meant for the script too. */
function withoutUsersSettings(): Record<string, string | undefined> {
  const isKept = (name: string) => name === 'KAFKA_LAB_ALLOW' || !/^(?:KAFKA_LAB_|COLUMNS$|LANGUAGE$)/.test(name);
  return Object.fromEntries(Object.entries(currentCommand().environment).filter(([name]) => isKept(name)));
}

/**
 * What bash runs before the script. The bash that starts `kafka-lab shell` reads this file too, and skips it. The
 * script's own bash empties it, because with a compose file, each inner script would read it again.
 */
function startLines(
  { text, setUp, folder }: TestScript,
  scratch: string,
  setUpOutput: string,
  outcomes: string,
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
      `cd ${shellQuote(folder!)} && echo ${shellQuote(endOfSetUp)} >> ${shellQuote(outcomes)} || exit`,
    );
  }
  return [...lines, ...setOptionsOf(text), ''];
}

/** We cannot see what bash does with an exit code, so no failure counts as handled. */
function verdictOf(outcomeLines: string, script: TestScript): Verdict {
  const verdict = new Verdict(script.setUp !== undefined);
  const lines = outcomeLines.split('\n');
  const outcomes = lines.map((line) => jsonValueOf(line) as CommandOutcome | undefined);
  const ended = new Set(
    outcomes
      .filter((each) => each?.exitCode !== undefined && each.problems.length > 0)
      .map((each) => shellText(each!.words)),
  );
  for (const [at, outcome] of outcomes.entries()) {
    if (lines[at] === endOfSetUp) verdict.endSetUp();
    // Only the outcome at the end of a command has its hint.
    if (!outcome || (outcome.exitCode === undefined && ended.has(shellText(outcome.words)))) continue;
    const source = verdict.isInSetUp ? script.setUp! : { path: script.path ?? script.name, text: script.text };
    const place = outcome.problems.length > 0 ? placeOf(outcome.words, source) : undefined;
    const problems = outcome.problems.map(asInBash);
    verdict.noteOutcome({ ...outcome, problems }, place);
    if (problems.length > 0) verdict.noteUnhandled({ ...outcome, problems }, place);
  }
  return verdict;
}

function asInBash(problem: Problem): Problem {
  // No `!` can expect that a release lacks an option, so a golden file may.
  if (problem.severity === 'unknown-option') return { ...problem, severity: 'error' };
  return problem.severity === 'failed-assert' ? { ...problem, advice: conditionAdvice } : problem;
}

/** The line is known only if a single one has all words of the command. */
function placeOf(words: readonly string[], { path, text }: { readonly path: string; readonly text: string }): Place {
  const lines = text.split('\n');
  const fitting = [...lines.keys()].filter(
    (at) => !/^\s*#/.test(lines[at]!) && words.every((word) => lines[at]!.includes(word)),
  );
  return {
    file: path,
    line: fitting.length === 1 ? fitting[0]! + 1 : undefined,
    command: shellText(storedWords(words)),
  };
}
