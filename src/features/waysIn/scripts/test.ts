import type { ProfileId } from '../../../base/profiles/profile';
import { printEnvelope } from '../../../base/text/envelope';
import { loadPaint } from '../../../base/text/paint';
import { type Phrase, phraseOf } from '../../../base/text/phrase';
import { userText } from '../../../base/text/userText';
import { withWriteErrors } from '../../../host/files/fileErrors';
import { currentHost, fileSystem } from '../../../host/host';
import { dirname } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import { stopwatchMs } from '../../../host/process/wallClock';
import { fileBytes } from '../../common/command/arguments/fileBytes';
import { writeOutput, writeUserFile } from '../../common/command/arguments/outputFile';
import { CheckFailed, type CliContext, CliRefusal, CliUsageError } from '../../common/command/context';
import { requireInstalledTool } from '../../common/command/installedTool';
import { localized, userLanguage } from '../../common/command/language';
import type { FormatOption } from '../../common/command/printing/output';
import type { SetUp, TestScript } from './scriptRun';
import { junitMark, junitXml, resultData } from './testData';
import { isFolder, isMarkdown, scriptsBelow, testFilesOf } from './testFiles';
import { testMarkdown } from './testMarkdown';
import { testOneScript } from './testOneScript';
import { leftOutNote, TestPrinter } from './testPrinter';
import type { PendingResult, TestResult } from './testResult';
import type { Finding } from './verdict';

export interface TestOptions extends FormatOption {
  readonly update?: boolean;
  readonly shell?: boolean;
  readonly setup?: string;
  readonly profile?: readonly ProfileId[];
  readonly seed?: bigint;
  readonly seeds?: number;
  /** In seconds of real time, for each run of a script. */
  readonly timeout: number;
  readonly junit?: string;
  /** The words after `--`. */
  readonly args: readonly string[];
}

/** V8 lets the heap of a long run grow to four times its live data. A limit slows down a short run. */
const longRunTests = 10;

type TimedResult = PendingResult & Pick<TestResult, 'realMs'>;

/** `kafka-lab test`. @throws CheckFailed if a test fails */
export async function runTests(context: CliContext, paths: readonly string[], options: TestOptions): Promise<void> {
  requireInstalledTool('scripts');
  const setUp = options.setup === undefined ? undefined : readSetUp(options.setup);
  const files = testFilesOf(paths).filter((path) => absolutePath(path) !== setUp?.absolutePath);
  refuseWrongOptions(paths, files, options);
  const profiles = options.profile ? [...new Set(options.profile)] : [undefined];
  const cases = files.flatMap((path) => profiles.map((profile) => ({ path, profile })));
  const printer =
    options.format === 'json' ? undefined : new TestPrinter(context, await loadPaint(context.colour), cases, options);
  const pending: TimedResult[] = [];
  const finished = new Map<TimedResult, TestResult>();
  const finish = (result: TimedResult) => {
    finished.set(result, saved(context, result));
    printer?.printResult(finished.get(result)!);
    context.flush();
  };
  for (const { path, profile } of cases) {
    const reportProgress = (seed?: bigint) => {
      const task: Phrase = seed === undefined ? path : ['{0} with the seed {1}', path, `${seed}`];
      context.reportProgress({ task, ...(cases.length > 1 && { done: pending.length, total: cases.length }) });
    };
    const result = await testFile(context, { path, profile, setUp }, options, reportProgress);
    if (pending.push(result) === longRunTests && context.invocation.ownsProcess)
      currentHost().processes.limitHeapGrowth(20);
    // A later script may read this file with `.`, and it is then no test.
    if (!result.hasNoCalls) finish(result);
  }
  const isSourced = (path: string) =>
    pending.some((other) => other.path !== path && other.sourcedFiles?.includes(absolutePath(path)));
  const helpers = pending.filter(({ path, hasNoCalls }) => hasNoCalls && isSourced(path));
  // Files that read only each other still need a result.
  for (const result of pending)
    if (!finished.has(result) && (!helpers.includes(result) || helpers.length === pending.length)) finish(result);
  const results = pending.map((result) => finished.get(result)).filter((result) => result !== undefined);
  const taken = new Set([...files.map(absolutePath), setUp?.absolutePath]);
  const leftOut = scriptsBelow(paths).filter((path) => !taken.has(absolutePath(path)) && !isSourced(path));
  if (printer) printer.printSummary(results, leftOut);
  else {
    printEnvelope(context.print, 'test', results.map(resultData));
    if (leftOut.length > 0) context.err(localized(context, leftOutNote(leftOut)));
  }
  if (options.junit !== undefined) writeReport(context, options.junit, junitXml(results));
  if (results.some(({ failure }) => failure)) throw new CheckFailed();
}

/** @throws CliRefusal, UnknownEncoding */
function readSetUp(path: string): SetUp {
  return { path, absolutePath: absolutePath(path), text: userText(fileBytes(path), path) };
}

/** @throws CliUsageError, CliRefusal */
function refuseWrongOptions(paths: readonly string[], files: readonly string[], options: TestOptions): void {
  const { update, shell, profile, seed, seeds, setup, args } = options;
  const seedOption = seeds !== undefined ? '--seeds' : seed !== undefined && '--seed';
  if (seedOption && update)
    throw new CliUsageError(['--update cannot be used with {0}, because such runs have no golden file', seedOption]);
  const ofScripts =
    seedOption || (profile && '--profile') || (setup !== undefined && '--setup') || (args.length > 0 && '--');
  const markdown = files.find(isMarkdown);
  if (ofScripts && markdown !== undefined)
    throw new CliUsageError(['{0} applies only to scripts. {1} chooses its own cluster', ofScripts, markdown]);
  if (files.length === 0) throw new CliUsageError(['{0} is the set-up. Name a script to test too', setup!]);
  const folder = paths.find(isFolder);
  if (shell && folder !== undefined)
    throw new CliUsageError([
      '--shell gives scripts all your rights, so name each file, and not the folder {0}',
      folder,
    ]);
  if (shell && !currentHost().shell.startsPrograms)
    throw new CliRefusal(['--shell needs bash on Linux or macOS. On Windows, use WSL']);
}

function* seedsOf({ seed, seeds }: TestOptions): Iterable<bigint | undefined> {
  if (seeds === undefined) yield seed;
  else for (let each = 1n; each <= seeds; each++) yield each;
}

/** A file that cannot be read or written fails like any other test, so that the others still run. */
function failureOf(error: unknown): Finding {
  if (!(error instanceof Error && 'phrase' in error)) throw error;
  return { reason: phraseOf(error) };
}

async function testFile(
  context: CliContext,
  { path, profile, setUp }: { readonly path: string } & Pick<TestScript, 'profile' | 'setUp'>,
  options: TestOptions,
  reportProgress: (seed?: bigint) => void,
): Promise<TimedResult> {
  const startMs = stopwatchMs();
  const mode = { update: options.update === true, isInBash: options.shell === true };
  const language = options.format === 'json' ? 'en' : userLanguage(context);
  const choices = { profile, setUp, language, args: options.args, limitMs: options.timeout * 1000 };
  reportProgress();
  const run = isMarkdown(path)
    ? testMarkdown(context, path, mode)
    : testOneScript(context, path, { ...mode, ...choices, seeds: seedsOf(options), reportProgress });
  const result = await run.catch((error: unknown) => {
    return { path, profile, failure: failureOf(error), isInBash: mode.isInBash, runs: 0, clusterMs: 0 };
  });
  return { ...result, realMs: stopwatchMs() - startMs };
}

function saved(context: CliContext, { newGolden, sourcedFiles, ...result }: TimedResult): TestResult {
  try {
    if (newGolden) writeUserFile(context, result.golden!, newGolden, 'kafka-lab');
    return result;
  } catch (error) {
    return { ...result, isUpdated: false, failure: failureOf(error) };
  }
}

function writeReport(context: CliContext, path: string, xml: string): void {
  withWriteErrors(path, () => fileSystem().makeFolder(dirname(absolutePath(path)), { recursive: true }));
  writeOutput(context, path, xml, junitMark);
}
