import { defaultProfileId, profiles } from './base/profiles/profiles';
import { english } from './base/text/phrase';
import { clockDistanceHint } from './features/clock/clockDistance';
import { hintAtByteOrderMark } from './features/command/byteOrderHint';
import { reachableCluster } from './features/command/commandEnvironment';
import { flushBeforeWait, pause, terminalColumns, wholeInput, withProgress } from './features/command/commandStreams';
import type { CliContext } from './features/command/context';
import { ignoreFailedSearch, printHintLine, showsHints } from './features/command/hint';
import { LabOutput } from './features/command/labOutput';
import { localized } from './features/command/language';
import { readRecorder } from './features/command/lastRead';
import { reportFailure } from './features/command/reportFailure';
import { scriptSleep, scriptWithSleepers } from './features/command/scriptSleep';
import { type ToolRun, type ToolUse, ToolWatcher } from './features/command/toolWatcher';
import { hintAtSimulation, mayConfuseWithRealKafka } from './features/path/realToolHints';
import { NoClusterError } from './host/files/fileErrors';
import { readTextIfReadable } from './host/files/wholeText';
import { currentHost } from './host/host';
import { currentCommand, unseededRandom } from './host/process/commandState';
import type { Streams } from './host/terminal/streams';
import { missingToolMessage, runClassHint, tools } from './kafka/tools/registry';
import type { Tool, ToolContext } from './kafka/tools/tool';
import { readPreparedText } from './storage/files/preparedFiles';
import { currentPaths } from './storage/locations/clusterPaths';
import {
  currentRecorder,
  followForegroundScripts,
  isReplayed,
  openSession,
  openSessions,
} from './storage/sessions/openSessions';
import { pathExists } from './storage/store/clusterFile';

/** Creates the context of kafka-lab's own features, which give hints and run servers. */
type OpenContext = (streams: Streams) => Promise<CliContext>;

/** Every byte order mark begins with this byte or a higher one. */
const lowestMarkByte = 0xef;

const speedNotice = ['The speed figures come from a simulation, and say nothing about the speed of Kafka.'] as const;

/** The options with a time that the user may have taken from `date`. */
const absoluteTime = /(?:^| )--(?:to-datetime|time)[ =]\d/;

/** The calls whose waits may take long. */
const waitingCall = /^kafka-console-consumer .*--timeout-ms|^kafka-consumer-perf-test | --throughput[ =][0.]*[1-9]/s;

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
    const { hintForTool } = await import('./features/explain/hints');
    const { helpOf } = await import('./kafka/tools/withoutCluster');
    const context = await openContext(streams);
    const hint = await hintForTool(context, run, async (profile, subcommand) =>
      helpOf(await tools[name]!(), profile, subcommand),
    );
    const view = name === 'kafka-topics' && !hidesHints ? openSessions().at(-1)?.view : undefined;
    const advice = view && (await import('./features/servers/keptDisks')).keptDisksAdvice(view, argv);
    return advice ? localized(context, advice) : hint;
  };
  const findNotice = async (use: ToolUse) =>
    (await import('./features/explain/notices')).noticeForTool(await openContext(streams), use);
  const watcher = new ToolWatcher(
    words,
    hintStreams,
    (run) => findHint(run).catch(ignoreFailedSearch),
    async (use) => (hidesHints ? undefined : findNotice(use).catch(ignoreFailedSearch)),
  );
  try {
    const exitCode = await runTool(name, argv, streams, openContext, watcher);
    await watcher.atEnd(exitCode, openSessions().at(-1));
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

/** Without a cluster, a tool has the default profile and no seed. */
async function runBeforeInit(tool: Tool, argv: readonly string[], { output }: Streams): Promise<number> {
  const { runWithoutCluster } = await import('./kafka/tools/withoutCluster');
  return runWithoutCluster(tool, {
    argv,
    profile: profiles[defaultProfileId],
    environment: { random: { bytes: (length) => Uint8Array.from({ length }, () => unseededRandom(256)) } },
    out: (line) => output.write(1, `${line}\n`),
    err: (line, end = '\n') => output.write(2, line + end),
    write: (text) => output.write(1, text),
  });
}

async function runTool(
  name: string,
  argv: readonly string[],
  streams: Streams,
  openContext: OpenContext,
  watcher?: ToolWatcher,
): Promise<number> {
  const { output, isTerminal } = streams;
  const tool = await tools[name]?.();
  if (tool && mayConfuseWithRealKafka(streams)) await hintAtSimulation(name, () => openContext(streams));
  if (tool?.runsWithoutCluster?.(argv) && !pathExists(currentPaths.path)) return runBeforeInit(tool, argv, streams);
  const script = waitingCall.test([name, ...argv].join(' ')) ? await scriptWithSleepers(streams) : undefined;
  const clusterPath = currentPaths.path;
  const session = openSession(clusterPath, output, [name, ...argv]);
  watcher?.noteCluster(session);
  const labOutput = isTerminal(2) && !isReplayed() ? LabOutput.ifForLearner(streams) : undefined;
  const state = currentCommand();
  const printLine = (stream: 1 | 2, line: string, end = '\n') => {
    session.finishSlice();
    const text = labOutput ? labOutput.textFor(stream, line) : line;
    if (text === undefined) return;
    watcher?.noteLine(stream, line);
    output.write(stream, text + end);
  };
  const { profile } = session.view;
  const missingReason = missingToolMessage(name, profile);
  if (!tool || missingReason !== undefined) {
    output.printMessage(missingReason ?? `${name} is not simulated`);
    watcher?.noteLine(2, missingReason ?? '');
    return 1;
  }
  // If the real release has no script for this tool, the hint shows the call with kafka-run-class.
  const hint = runClassHint(name, profile);
  if (hint !== undefined && isTerminal(1)) printHintLine(streams, hint);
  const pauseAfterHint = async (ms: number, isWoken?: () => boolean) => {
    if (ms > 0 && watcher?.mayHintBeforeWait) await watcher.beforeWait();
    return pause(streams, ms, isWoken);
  };
  let hasReadInput = false;
  const cluster = reachableCluster(session, [name, ...argv], (line) => printLine(2, line));
  const context: ToolContext = {
    argv,
    profile,
    openJmx: cluster.openJmx,
    get disks() {
      return cluster.disks;
    },
    get zooKeeper() {
      return cluster.zooKeeper;
    },
    environment: {
      ...cluster.environment,
      noteError: () => {
        state.hasLoggedError = true;
      },
      noteClient: watcher?.noteClient,
      noteRead: watcher && !streams.hidesHints ? readRecorder(session) : undefined,
    },
    openServers: async () => {
      const words = [name, ...argv];
      const cli = await openContext(watcher ? { ...streams, holdHint: watcher.holdHint } : streams);
      const script = { cli, cause: { kind: 'command', words } as const, hasTerminal: isTerminal(1) };
      return (await import('./features/servers/servers')).serversOf({ ...script, pause: pauseAfterHint });
    },
    noteFailure: (thrown) => {
      currentCommand().toolFailure = thrown;
    },
    out: (line) => printLine(1, line),
    err: (line, end) => printLine(2, line, end),
    write: (text) => output.write(1, text),
    writeBytes: (bytes) => {
      state.hasPrintedRecord = true;
      watcher?.noteRecord();
      output.write(1, bytes);
    },
    pause: async (ms, isWoken) => {
      // Other processes may move the clock during the pause. They must know that this process's consumers are alive.
      session.runningMembers.storeOwnMembers();
      // For a long-running tool every pause is a wait, even with an interval of 0.
      const exitCode = await pauseAfterHint(session.waitsInRealTime ? Math.max(1, ms) : ms, isWoken);
      followForegroundScripts(clusterPath, output);
      // Every read first runs the expired timers. This empty read runs the timers that expired during the pause.
      session.read(() => undefined);
      return exitCode;
    },
    workWhileOthersBlock: (work) => {
      // A command of a link works only in its stretches.
      if (isReplayed()) return undefined;
      return currentHost().processes.workWhileOthersBlock?.((blockedMs) => {
        work(blockedMs);
        session.runningMembers.storeOwnMembers();
        currentRecorder()?.beginWait();
        flushBeforeWait(streams);
      });
    },
    hasChanged: () => session.changes.haveOthersChanged(),
    get waitsInRealTime() {
      return session.waitsInRealTime;
    },
    set waitsInRealTime(waitsInRealTime) {
      session.waitsInRealTime = waitsInRealTime;
    },
    isClockManual: session.clock().mode !== 'live',
    canWaitInRealTime: !currentCommand().isInner,
    joinScript: () =>
      (script || isReplayed()) && session.beginPauses() ? scriptSleep(session, streams, script) : undefined,
    beginPacing: (needsEvenRate) => session.beginPacing(context.canWaitInRealTime, needsEvenRate),
    groupWrites: (isOn) => session.useSlices(isOn),
    noteWaitingRecords: (areWaiting) => session.waitingWriters.noteOwn(areWaiting),
    readFile: (path, encoding) => {
      const text = readTextIfReadable(path, encoding) ?? readPreparedText(path, encoding);
      if (text === undefined) watcher?.noteUnreadFile(path);
      if (text && text.charCodeAt(0) >= lowestMarkByte) hintAtByteOrderMark(streams, text, path);
      return text;
    },
    readInput: () => wholeInput(streams),
    prepareToPoll: async () => streams.waitForInput?.('takeInput'),
    pollInput: () => {
      const chunk = streams.takeInput();
      if (typeof chunk === 'string' || hasReadInput) return chunk;
      hasReadInput = true;
      if (chunk[0]! >= lowestMarkByte) hintAtByteOrderMark(streams, chunk);
      return chunk;
    },
    checkError: () => output.checkError(),
    get isTerminal() {
      return isTerminal(0) && isTerminal(1);
    },
    get columns() {
      return terminalColumns(streams);
    },
    readLine: async (prompt, meanwhile) => {
      if (watcher?.mayHintBeforeWait) await watcher.beforeWait();
      flushBeforeWait(streams);
      const run = () => {
        meanwhile?.run();
        flushBeforeWait(streams);
      };
      const work = meanwhile && { ...meanwhile, run };
      const recorder = currentRecorder();
      recorder?.beginWait();
      const line = await (streams.readLine
        ? streams.readLine(prompt, work)
        : currentHost().terminal.readLine(prompt, work));
      recorder?.noteLine(line);
      return line;
    },
  };
  return withProgress(streams, english, async () => tool(context)).finally(() => {
    script?.end?.();
    labOutput?.endFolding();
  });
}
