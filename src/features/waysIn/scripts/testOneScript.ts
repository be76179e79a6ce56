import type { Phrase } from '../../../base/text/phrase';
import { userText } from '../../../base/text/userText';
import { basename, dirname } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import { fileBytes } from '../../common/command/arguments/fileBytes';
import type { CliContext } from '../../common/command/context';
import { errorsHeading, type Golden, goldenBytes, goldenFileOf, outputText, readGolden } from './goldenFile';
import { inBash } from './inBash';
import { inBuiltInShell } from './inBuiltInShell';
import { type DiffPart, outputDiff } from './outputDiff';
import { clusterMsOf, runScript, type ScriptEnd, type ScriptResult, type TestScript } from './scriptRun';
import type { PendingResult } from './testResult';
import type { Finding } from './verdict';

export interface ScriptOptions extends Pick<TestScript, 'profile' | 'limitMs' | 'args' | 'setUp' | 'language'> {
  /** Each one gives a run, until one fails. Undefined leaves the seed to the script. */
  readonly seeds: Iterable<bigint | undefined>;
  readonly update: boolean;
  readonly isInBash: boolean;
  /** It is called before each run. */
  readonly reportProgress: (seed: bigint | undefined) => void;
}

/** Of a failed script. */
const shownOutputLines = 10;
const maxShownLength = 500;

const withoutCalls: Finding = { reason: ["calls neither kafka-lab nor one of Kafka's tools"] };

/** @throws UnknownEncoding, ClusterFileError */
export function readScript(path: string, limitMs: number): TestScript {
  const text = userText(fileBytes(path), path);
  return { text, path, name: basename(path), folder: dirname(absolutePath(path)), limitMs };
}

export async function testOneScript(context: CliContext, path: string, options: ScriptOptions): Promise<PendingResult> {
  const { seeds, update, isInBash, reportProgress, ...choices } = options;
  const { profile } = choices;
  const script = { ...readScript(path, choices.limitMs), ...choices };
  const golden = goldenFileOf(path, profile);
  const saved = readGolden(golden);
  const expectedErrors = (saved ?? (profile && readGolden(goldenFileOf(path))))?.errors ?? [];
  let result: PendingResult = { path, failure: undefined, isInBash, runs: 0, clusterMs: 0 };
  for (const seed of seeds) {
    reportProgress(seed);
    const end = await runScript(context, { ...script, seed }, isInBash ? inBash : inBuiltInShell, factsOf);
    const { verdict, sourcedFiles } = end;
    const errors = verdict.errors.map((error) => ({ ...error, isExpected: expectedErrors.includes(error.name) }));
    const unexpected = update ? undefined : errors.find(({ isExpected }) => !isExpected);
    const notes = notesOf(end, script, (unexpected ?? verdict.failure) !== undefined);
    const totals = { runs: result.runs + 1, clusterMs: result.clusterMs + (end.facts?.clusterMs ?? 0) };
    result = {
      ...result,
      ...totals,
      profile,
      seed,
      errors,
      notes,
      sourcedFiles,
      assertCount: verdict.assertCount,
      hasNoCalls: !verdict.hasCalledUs,
    };
    if (verdict.failure)
      return { ...result, failure: verdict.failure, lastFailed: verdict.lastFailed, lastOutput: lastLinesOf(end) };
    if (unexpected)
      return { ...result, failure: unexpected, isAcceptable: seed === undefined, lastOutput: lastLinesOf(end) };
    if (!verdict.hasCalledUs) return { ...result, failure: withoutCalls, lastOutput: lastLinesOf(end) };
    // Another seed gives other ids and placements, so only the list of errors holds for it.
    if (seed !== undefined || (!saved && !update)) continue;
    const actual = { output: outputText(end.output.bytes), errors: errors.map(({ name }) => name).sort() };
    // The list may keep an error that the script now handles, until the next --update.
    const isListed = (name: string) => update || actual.errors.includes(name) || !verdict.allErrorNames.has(name);
    const diff = saved && diffOf({ ...saved, errors: saved.errors.filter(isListed) }, actual, end);
    if (diff?.length === 0) return { ...result, golden };
    if (update)
      return {
        ...result,
        golden,
        isUpdated: true,
        newGolden: goldenBytes(actual),
      };
    return {
      ...result,
      golden,
      diff: diff!,
      isAcceptable: true,
      failure: { reason: ['differs from {0}', golden], place: diff![0]!.place },
    };
  }
  return result;
}

function notesOf(end: ScriptResult<Facts>, { setUp }: TestScript, hasFailed: boolean): readonly Phrase[] {
  const { verdict, facts } = end;
  const notes = [...end.notes, ...(hasFailed || !verdict.hasCalledUs ? end.notesForFailure : [])];
  const lacksTopic = [...verdict.errors, verdict.failure].some((each) => each?.missingPart?.kind === 'topic');
  if (hasFailed && lacksTopic && !setUp && facts?.hasTopics === false)
    notes.push(['Note: a test begins without topics. Create them in a script for --setup FILE.']);
  return notes;
}

interface Facts {
  readonly clusterMs: number;
  readonly hasTopics: boolean;
}

function factsOf(view: StoredCluster): Facts {
  const hasTopics = view.topics().some(({ name }) => !isInternalTopic(name));
  return { clusterMs: clusterMsOf(view), hasTopics };
}

function lastLinesOf({ output }: ScriptEnd): readonly string[] {
  const lines = outputText(output.bytes.subarray(-100_000)).trimEnd().split('\n').slice(-shownOutputLines);
  return lines.join('') === '' ? [] : lines.map((line) => line.slice(0, maxShownLength));
}

/** An expected error that no longer happens is a difference too, because it would excuse a later one. */
function diffOf(saved: Golden, actual: Golden, { output }: ScriptEnd): readonly DiffPart[] {
  const lines = [
    ...saved.errors.filter((name) => !actual.errors.includes(name)).map((name) => `- ${name}`),
    ...actual.errors.filter((name) => !saved.errors.includes(name)).map((name) => `+ ${name}`),
  ];
  const ofErrors = lines.length > 0 ? [{ lines: [`  ${errorsHeading.trimEnd()}`, ...lines] }] : [];
  return [...outputDiff(saved.output, actual.output, output.marks), ...ofErrors];
}
