import type { ProfileId } from '../../../base/profiles/profile';
import type { Message } from '../../../base/text/phrase';
import { lenientText, userText } from '../../../base/text/userText';
import { currentHost, fileSystem } from '../../../host/host';
import { basename, dirname } from '../../../host/paths';
import { absolutePath, pathToOpen } from '../../../host/process/commandState';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { parseStoredPlan } from '../../../storage/files/createCluster';
import { fileBytes } from '../../common/command/arguments/fileBytes';
import { writeUserFile } from '../../common/command/arguments/outputFile';
import type { CliContext } from '../../common/command/context';
import { differingLines, withLineEnd } from '../../course/labs/running/runBlocks';
import { inBash } from './inBash';
import { inBuiltInShell } from './inBuiltInShell';
import { runScript, type ScriptResult, type TestScript } from './scriptRun';
import { goldenFileOf } from './testFiles';
import type { TestResult } from './testResult';

export interface ScriptOptions {
  readonly profile: ProfileId | undefined;
  /** Each one gives a run, until one fails. Undefined leaves the seed to the script. */
  readonly seeds: Iterable<bigint | undefined>;
  readonly usesGolden: boolean;
  readonly update: boolean;
  readonly limitMs: number;
  /** It is called before each run. */
  readonly reportProgress: (seed: bigint | undefined) => void;
}

/** Of a failed script. */
const shownOutputLines = 10;
const maxShownLength = 500;

/** @throws UnknownEncoding, ClusterFileError */
export function readScript(path: string, limitMs: number): TestScript {
  return { text: userText(fileBytes(path), path), name: basename(path), folder: dirname(absolutePath(path)), limitMs };
}

export async function testOneScript(
  context: CliContext,
  path: string,
  options: ScriptOptions,
): Promise<Omit<TestResult, 'realMs'>> {
  const { profile } = options;
  const script = readScript(path, options.limitMs);
  let result: Omit<TestResult, 'realMs'> = {
    path,
    profile,
    failure: undefined,
    details: [],
    isDifference: false,
    runs: 0,
    clusterMs: 0,
  };
  for (const seed of options.seeds) {
    options.reportProgress(seed);
    const { output, failure, facts = 0, missing } = await runInAnyShell(context, { ...script, profile, seed });
    const neededBashFor = missing ?? result.neededBashFor;
    result = { ...result, seed, failure, neededBashFor, runs: result.runs + 1, clusterMs: result.clusterMs + facts };
    if (failure) return { ...result, details: lastLinesOf(output) };
    if (options.usesGolden) return { ...result, ...judgeOutput(context, goldenFileOf(path), output, options.update) };
  }
  return result;
}

const clusterTimeOf = (view: StoredCluster): number => view.nowMs - parseStoredPlan(view.meta('made')!).startMs;

async function runInAnyShell(context: CliContext, script: TestScript): Promise<ScriptResult<number>> {
  const first = await runScript(context, script, inBuiltInShell, clusterTimeOf);
  const { missing } = first;
  if (missing === undefined) return first;
  if (currentHost().shell.startsPrograms)
    return { ...(await runScript(context, script, inBash, clusterTimeOf)), missing };
  const failure: Message = ['needs bash for {0}, and this computer has none', missing];
  return { ...first, output: '', failure, missing: undefined };
}

function lastLinesOf(output: string): readonly string[] {
  const lines = output.trimEnd().split(/\r?\n/).slice(-shownOutputLines);
  return lines.join('') === '' ? [] : lines.map((line) => line.slice(0, maxShownLength));
}

function judgeOutput(context: CliContext, golden: string, output: string, update: boolean): Partial<TestResult> {
  // Git may give the golden file and the script's own data other line ends.
  const actual = withLineEnd(output.replace(/\r+\n/g, '\n'));
  const exists = fileSystem().exists(pathToOpen(golden));
  const expected = exists ? withLineEnd(lenientText(fileBytes(golden))) : undefined;
  if (expected === actual.replace(/^\ufeff+/, '')) return { golden };
  if (update) {
    writeUserFile(context, golden, actual, 'kafka-lab');
    return { golden, isUpdated: true };
  }
  if (expected === undefined) return {};
  return { golden, failure: ['differs from {0}', golden], details: shortDiff(expected, actual), isDifference: true };
}

const contextLines = 2;
/** The time of a diff grows with the square of its length. */
const maxComparedLines = 2000;

/** The changed lines, with a few equal ones around them. */
function shortDiff(expected: string, actual: string): readonly string[] {
  const [before, after] = [expected.split(/^/m), actual.split(/^/m)];
  const firstChange = before.findIndex((line, at) => line !== after[at]);
  const start = Math.max(0, (firstChange < 0 ? before.length : firstChange) - contextLines);
  const partOf = (lines: readonly string[]) => lines.slice(start, start + maxComparedLines).join('');
  const lines = differingLines(partOf(before), partOf(after));
  const isShown = (at: number) =>
    lines.slice(Math.max(0, at - contextLines), at + contextLines + 1).some((line) => !line.startsWith(' '));
  return lines.flatMap((line, at) => {
    if (isShown(at)) return [line];
    return isShown(at - 1) ? ['  ...'] : [];
  });
}
