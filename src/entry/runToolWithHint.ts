import { currentActivity } from '../features/common/activity/current';
import type { CommandStreams } from '../features/common/command/context';
import { ignoreFailedSearch, printHintLine, showsHints } from '../features/common/command/hints/hint';
import { localized, terminalTranslator } from '../features/common/command/language';
import { reportFailure } from '../features/common/command/reportFailure';
import {
  type NoteSearches,
  shortError,
  type ToolRun,
  ToolWatcher,
} from '../features/common/command/toolRuns/toolWatcher';
import { hintAtSimulation, mayConfuseWithRealKafka } from '../features/common/commandsOnPath/realToolHints';
import { isClusterHidden } from '../features/course/labs/attempt/hiddenCluster';
import { clockDistanceHint, clockJumpHint } from '../features/operations/clock/clockDistance';
import { toolReporter } from '../features/views/changes/reporter';
import { NoClusterError } from '../host/files/fileErrors';
import { readToolCall } from '../kafka/tools/readToolCall';
import { tools } from '../kafka/tools/registry';
import { isReplayed, openSessions } from '../storage/sessions/openSessions';
import { type OpenContext, runTool } from './runTool';

const speedNotice = ['The speed figures come from a simulation, and say nothing about the speed of Kafka.'] as const;

/** The options with a time that the user may have taken from `date`. */
const absoluteTime = /(?:^| )--(?:to-datetime|time)[ =]\d/;

/** Runs one of Kafka's tools, such as kafka-topics. A hint follows if the user is stuck, and the report of a change. */
export async function runToolWithHint(
  name: string,
  argv: readonly string[],
  streams: CommandStreams,
  openContext: OpenContext,
): Promise<number> {
  // A drill hides the hints about its cluster, but not those about a tool's options.
  const { hidesHints } = streams;
  const hintStreams = hidesHints ? { ...streams, hidesHints: false } : streams;
  const command = { streams, words: [name, ...argv], openContext: () => openContext(streams) };
  const startReport = () => toolReporter(command, () => readToolCall(name, argv).changes);
  if (!showsHints(hintStreams) || isReplayed(streams.invocation)) {
    const report = startReport();
    const exitCode = await runTool(name, argv, streams, openContext);
    await report?.(exitCode === 0);
    return exitCode;
  }
  const watcher = new ToolWatcher([name, ...argv], hintStreams, noteSearches(streams, openContext));
  try {
    if (tools[name] && mayConfuseWithRealKafka(streams))
      await hintAtSimulation(streams.invocation, name, () => openContext(streams));
    const report = startReport();
    const exitCode = await runTool(name, argv, streams, openContext, watcher);
    const session = openSessions(streams.invocation).at(-1);
    const jump = session && (exitCode !== 0 || streams.notes.printedError !== undefined) && clockJumpHint(session);
    await watcher.atEnd(exitCode, session);
    if (jump) printHintLine(hintStreams, localized(await openContext(streams), jump));
    const clock =
      exitCode === 0 && absoluteTime.test(argv.join(' '))
        ? openSessions(streams.invocation).at(-1)?.clock()
        : undefined;
    const distance = clock && clockDistanceHint(clock);
    if (distance) printHintLine(hintStreams, localized(await openContext(streams), distance));
    if (exitCode === 0 && name.endsWith('-perf-test') && !argv.some((word) => /^(?:-h|--help|--version)$/.test(word)))
      printHintLine(hintStreams, localized(await openContext(streams), speedNotice));
    await report?.(exitCode === 0);
    return exitCode;
  } catch (error) {
    if (!(error instanceof NoClusterError)) throw error;
    const exitCode = reportFailure(error, streams, terminalTranslator(streams));
    await watcher.atEnd(exitCode, undefined);
    return exitCode;
  }
}

export function noteSearches(streams: CommandStreams, openContext: OpenContext): NoteSearches {
  const currentView = () => openSessions(streams.invocation).at(-1)?.view;
  const slip = async (run: ToolRun) => {
    const session = openSessions(streams.invocation).at(-1);
    if (!session) return undefined;
    const { slipNote } = await import('../features/advice/slips/slipNote');
    const context = await openContext(streams);
    const note = await slipNote(run, {
      session,
      packageFolder: context.packageFolder,
      isClusterHidden: () => isClusterHidden(streams),
      errorOnCopy: async (plan, options) =>
        (await import('./runOnCopy')).errorOnCopy(plan, { ...options, view: session.view }, openContext),
    });
    return note && { ...note, text: localized(context, note.text) };
  };
  const notice = async (run: ToolRun) => {
    if (streams.hidesHints) return undefined;
    const [context, view] = [await openContext(streams), currentView()];
    if (view && run.words[0].endsWith('-election') && !(await isClusterHidden(streams))) {
      const { needlessElectionNote } = await import('../features/advice/explain/hints/reasons/needlessElection');
      const note = needlessElectionNote(view, run);
      if (note) return localized(context, note);
    }
    if (run.words[0] === 'kafka-configs' && view?.hasPartitionWithoutLeader() && !currentActivity().isFromMemory) {
      const { uncleanSettingNote } = await import('../features/advice/explain/hints/reasons/uncleanSetting');
      const note = uncleanSettingNote(view, run.firstOffset);
      if (note && !(await isClusterHidden(streams))) return localized(context, note);
    }
    return (await import('../features/advice/explain/hints/notices')).noticeForTool(context, run);
  };
  const hint = async (run: ToolRun) => {
    // In a round, a cause may be the answer.
    if (currentActivity().isFromMemory || (await isClusterHidden(streams))) return undefined;
    const [name] = run.words;
    const context = await openContext(streams);
    const view = name === 'kafka-topics' ? currentView() : undefined;
    const advice = view && (await import('../features/operations/servers/keptDisks')).keptDisksAdvice(view, run);
    if (advice) return localized(context, advice);
    return (await import('../features/advice/explain/hints/hints')).hintForTool(context, run);
  };
  return {
    slip: (run) => slip(run).catch(ignoreFailedSearch),
    notice: (run) => notice(run).catch(ignoreFailedSearch),
    hint: (run) => hint(run).catch(ignoreFailedSearch),
    repetition: async (error) => localized(await openContext(streams), ["Kafka's error was: {0}", shortError(error)]),
  };
}
