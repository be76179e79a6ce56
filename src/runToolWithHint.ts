import { english } from './base/text/phrase';
import { ignoreFailedSearch, printHintLine, showsHints } from './features/common/command/hint';
import { localized } from './features/common/command/language';
import { reportFailure } from './features/common/command/reportFailure';
import { type ToolRun, type ToolUse, ToolWatcher } from './features/common/command/toolWatcher';
import { hintAtSimulation, mayConfuseWithRealKafka } from './features/common/commandsOnPath/realToolHints';
import { clockDistanceHint, clockJumpHint } from './features/operations/clock/clockDistance';
import { NoClusterError } from './host/files/fileErrors';
import { currentCommand } from './host/process/commandState';
import type { Streams } from './host/terminal/streams';
import { tools } from './kafka/tools/registry';
import { type OpenContext, runTool } from './runTool';
import { isReplayed, openSessions } from './storage/sessions/openSessions';

const speedNotice = ['The speed figures come from a simulation, and say nothing about the speed of Kafka.'] as const;

/** The options with a time that the user may have taken from `date`. */
const absoluteTime = /(?:^| )--(?:to-datetime|time)[ =]\d/;

/** Runs one of Kafka's tools, such as kafka-topics. On a terminal, a hint follows if the user is stuck. */
export async function runToolWithHint(
  name: string,
  argv: readonly string[],
  streams: Streams,
  openContext: OpenContext,
): Promise<number> {
  // A drill hides the hints about its cluster, but not those about a tool's options.
  const { hidesHints } = streams;
  const hintStreams = hidesHints ? { ...streams, hidesHints: false } : streams;
  if (!showsHints(hintStreams) || isReplayed()) return runTool(name, argv, streams, openContext);
  const words = [name, ...argv] as const;
  const findHint = async (run: ToolRun) => {
    const { hintForTool } = await import('./features/advice/explain/hints/hints');
    const { helpOf } = await import('./kafka/tools/withoutCluster');
    const { labHidesCause } = await import('./features/course/labs/attempt/hiddenCause');
    const hidesCluster = hidesHints || labHidesCause();
    const context = await openContext(hidesCluster ? { ...streams, hidesHints: true } : streams);
    const hint = await hintForTool(context, run, async (profile, subcommand) =>
      helpOf(await tools[name]!(), profile, subcommand),
    );
    const view = name === 'kafka-topics' && !hidesCluster ? openSessions().at(-1)?.view : undefined;
    const advice = view && (await import('./features/operations/servers/keptDisks')).keptDisksAdvice(view, argv);
    return advice ? localized(context, advice) : hint;
  };
  const findNotice = async (use: ToolUse) =>
    (await import('./features/advice/explain/hints/notices')).noticeForTool(await openContext(streams), use);
  const watcher = new ToolWatcher(
    words,
    hintStreams,
    (run) => findHint(run).catch(ignoreFailedSearch),
    async (use) => (hidesHints ? undefined : findNotice(use).catch(ignoreFailedSearch)),
  );
  try {
    if (tools[name] && mayConfuseWithRealKafka(streams)) await hintAtSimulation(name, () => openContext(streams));
    const exitCode = await runTool(name, argv, streams, openContext, watcher);
    const session = openSessions().at(-1);
    const jump = session && (exitCode !== 0 || currentCommand().hasLoggedError) && clockJumpHint(session);
    await watcher.atEnd(exitCode, session);
    if (jump) printHintLine(hintStreams, localized(await openContext(streams), jump));
    const clock = exitCode === 0 && absoluteTime.test(argv.join(' ')) ? openSessions().at(-1)?.clock() : undefined;
    const distance = clock && clockDistanceHint(clock);
    if (distance) printHintLine(hintStreams, localized(await openContext(streams), distance));
    if (exitCode === 0 && name.endsWith('-perf-test') && !argv.some((word) => /^(?:-h|--help|--version)$/.test(word)))
      printHintLine(hintStreams, localized(await openContext(streams), speedNotice));
    return exitCode;
  } catch (error) {
    if (!(error instanceof NoClusterError)) throw error;
    const exitCode = reportFailure(error, streams, english);
    await watcher.atEnd(exitCode, undefined);
    return exitCode;
  }
}
