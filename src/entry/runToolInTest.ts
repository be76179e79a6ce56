import { english } from '../base/text/phrase';
import { reportFailure } from '../features/common/command/reportFailure';
import { noteEndOfTool } from '../features/common/command/toolRuns/toolOutcome';
import { ToolWatcher } from '../features/common/command/toolRuns/toolWatcher';
import { toolReporter } from '../features/views/changes/reporter';
import { currentCommand } from '../host/process/commandState';
import type { Streams } from '../host/terminal/streams';
import { readToolCall } from '../kafka/tools/readToolCall';
import { openSessions } from '../storage/sessions/openSessions';
import { type OpenContext, runTool } from './runTool';
import { noteSearches } from './runToolWithHint';

/** It prints nothing while the tool runs. */
class SilentWatcher extends ToolWatcher {
  override get mayHintBeforeWait(): boolean {
    return false;
  }
}

/** Runs one of Kafka's tools for `kafka-lab test`. The hint after a failure goes into its outcome. */
export async function runToolInTest(
  name: string,
  argv: readonly string[],
  streams: Streams,
  openContext: OpenContext,
): Promise<number> {
  const { outcome, environment } = currentCommand();
  const words = [name, ...argv] as const;
  const searches = noteSearches(streams, (own) => openContext({ ...own, language: outcome!.listener.language }));
  const watcher = new SilentWatcher(words, streams, searches);
  const command = { streams, words, openContext: () => openContext(streams) };
  const report = environment.KAFKA_LAB_REPORT && toolReporter(command, () => readToolCall(name, argv).changes);
  const exitCode = await runTool(name, argv, { ...streams, hidesHints: true }, openContext, watcher).catch(
    (error: unknown) => reportFailure(error, streams, english),
  );
  const run = watcher.endedRun(exitCode);
  noteEndOfTool(run, exitCode, openSessions().at(-1)?.view);
  if (outcome!.needsHint) {
    const slip = await searches.slip(run);
    outcome!.hint = slip?.isCause ? slip.text : ((await searches.hint(run)) ?? slip?.text);
  }
  if (report) await report(exitCode === 0);
  return exitCode;
}
