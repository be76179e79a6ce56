import { english } from '../base/text/phrase';
import type { CommandStreams } from '../features/common/command/context';
import { reportFailure } from '../features/common/command/reportFailure';
import { ToolWatcher } from '../features/common/command/toolRuns/toolWatcher';
import { toolReporter } from '../features/views/changes/reporter';
import { readToolCall } from '../kafka/tools/readToolCall';
import { type OpenContext, runTool } from './runTool';
import { noteSearches } from './runToolWithHint';

/** It prints nothing while the tool runs. */
class SilentWatcher extends ToolWatcher {
  override get mayHintBeforeWait(): boolean {
    return false;
  }
}

/** Runs one of Kafka's tools for `kafka-lab test`. The hint after a failure goes into its result. */
export async function runToolInTest(
  name: string,
  argv: readonly string[],
  streams: CommandStreams,
  openContext: OpenContext,
): Promise<number> {
  const { environment } = streams.invocation;
  const { notes } = streams;
  const words = [name, ...argv] as const;
  const searches = noteSearches(streams, (own) => openContext({ ...own, language: notes.test?.language }));
  const watcher = new SilentWatcher(words, streams, searches);
  const command = { streams, words, openContext: () => openContext(streams) };
  const report = environment.KAFKA_LAB_REPORT && toolReporter(command, () => readToolCall(name, argv).changes);
  const exitCode = await runTool(name, argv, { ...streams, hidesHints: true }, openContext, watcher).catch(
    (error: unknown) => reportFailure(error, streams, english),
  );
  if (notes.needsHint) {
    const run = watcher.endedRun(exitCode);
    const slip = await searches.slip(run);
    notes.hint = slip?.isCause ? slip.text : ((await searches.hint(run)) ?? slip?.text);
  }
  if (report) await report(exitCode === 0);
  return exitCode;
}
