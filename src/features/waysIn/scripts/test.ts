import type { ProfileId } from '../../../base/profiles/profile';
import { printEnvelope } from '../../../base/text/envelope';
import { loadPaint } from '../../../base/text/paint';
import { type Phrase, phraseOf } from '../../../base/text/phrase';
import { currentHost } from '../../../host/host';
import { currentCommand } from '../../../host/process/commandState';
import { stopwatchMs } from '../../../host/process/wallClock';
import { writeOutput } from '../../common/command/arguments/outputFile';
import { CheckFailed, type CliContext, CliUsageError } from '../../common/command/context';
import { requireInstalledTool } from '../../common/command/installedTool';
import type { FormatOption } from '../../common/command/printing/output';
import { junitMark, junitXml, resultData } from './testData';
import { isMarkdown, testFilesOf } from './testFiles';
import { testMarkdown } from './testMarkdown';
import { testOneScript } from './testOneScript';
import { TestPrinter } from './testPrinter';
import type { TestResult } from './testResult';

export interface TestOptions extends FormatOption {
  readonly update?: boolean;
  readonly profile?: readonly ProfileId[];
  readonly seed?: bigint;
  readonly seeds?: number;
  /** In seconds of real time, for each run of a script. */
  readonly timeout: number;
  readonly junit?: string;
}

/** V8 lets the heap of a long run grow to four times its live data. A limit slows down a short run. */
const longRunTests = 10;

/** `kafka-lab test`. @throws CheckFailed if a test fails */
export async function runTests(context: CliContext, paths: readonly string[], options: TestOptions): Promise<void> {
  requireInstalledTool('scripts');
  const files = testFilesOf(paths);
  const variation = variationOf(options);
  if (variation && options.update)
    throw new CliUsageError(['--update cannot be used with {0}, because such runs have no golden file', variation]);
  const markdown = files.find(isMarkdown);
  if (variation && markdown !== undefined)
    throw new CliUsageError(['{0} applies only to scripts. {1} chooses its own cluster', variation, markdown]);
  const profiles = options.profile ? [...new Set(options.profile)] : [undefined];
  const cases = files.flatMap((path) => profiles.map((profile) => ({ path, profile })));
  const printer =
    options.format === 'json' ? undefined : new TestPrinter(context, await loadPaint(context.colour), cases);
  const results: TestResult[] = [];
  for (const { path, profile } of cases) {
    const reportProgress = (seed?: bigint) => {
      const task: Phrase = seed === undefined ? path : ['{0} with the seed {1}', path, `${seed}`];
      context.reportProgress({ task, ...(cases.length > 1 && { done: results.length, total: cases.length }) });
    };
    const result = await testFile(context, path, profile, options, reportProgress);
    results.push(result);
    if (results.length === longRunTests && currentCommand().ownsProcess) currentHost().processes.limitHeapGrowth(20);
    printer?.printResult(result);
    context.flush();
  }
  if (printer) printer.printSummary(results);
  else printEnvelope(context.print, 'test', results.map(resultData));
  if (options.junit !== undefined) writeOutput(context, options.junit, junitXml(results), junitMark);
  if (results.some(({ failure }) => failure)) throw new CheckFailed();
}

/** The option that gives the scripts other clusters than their golden files have seen. */
function variationOf({ profile, seed, seeds }: TestOptions): string | undefined {
  if (profile) return '--profile';
  if (seeds !== undefined) return '--seeds';
  return seed === undefined ? undefined : '--seed';
}

function* seedsOf({ seed, seeds }: TestOptions): Iterable<bigint | undefined> {
  if (seeds === undefined) yield seed;
  else for (let each = 1n; each <= seeds; each++) yield each;
}

/** A file that cannot be read fails like any other test, so that the others still run. */
async function testFile(
  context: CliContext,
  path: string,
  profile: ProfileId | undefined,
  options: TestOptions,
  reportProgress: (seed?: bigint) => void,
): Promise<TestResult> {
  const startMs = stopwatchMs();
  const update = options.update === true;
  const usesGolden = variationOf(options) === undefined;
  const limitMs = options.timeout * 1000;
  reportProgress();
  const run = isMarkdown(path)
    ? testMarkdown(context, path, update)
    : testOneScript(context, path, { profile, seeds: seedsOf(options), usesGolden, update, limitMs, reportProgress });
  const result = await run.catch((error: unknown) => {
    if (!(error instanceof Error && 'phrase' in error)) throw error;
    return { path, profile, failure: phraseOf(error), details: [], isDifference: false, runs: 0, clusterMs: 0 };
  });
  return { ...result, realMs: stopwatchMs() - startMs };
}
