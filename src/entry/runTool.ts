import { errorKindOf, rootCauseOf } from '../base/jvm/exception';
import { LimitReached } from '../base/jvm/limit';
import type { Profile } from '../base/profiles/profile';
import type { Translator } from '../base/text/phrase';
import { english } from '../base/text/phrase';
import { pause, terminalColumns, withProgress } from '../features/common/command/commandStreams';
import type { CliContext } from '../features/common/command/context';
import { printHintLine } from '../features/common/command/hints/hint';
import { readRecorder } from '../features/common/command/hints/lastRead';
import { terminalTranslator } from '../features/common/command/language';
import { LabOutput } from '../features/common/command/printing/labOutput';
import { reachableCluster } from '../features/common/command/toolRuns/commandEnvironment';
import { toolInput } from '../features/common/command/toolRuns/toolInput';
import { adviceForRelease, noteUnknownHosts } from '../features/common/command/toolRuns/toolOutcome';
import { toolWaits } from '../features/common/command/toolRuns/toolWaits';
import type { ToolWatcher } from '../features/common/command/toolRuns/toolWatcher';
import { waitForStartingServers } from '../features/operations/servers/afterStart';
import { currentHost, fileSystem } from '../host/host';
import type { CommandState } from '../host/interfaces/processes';
import { currentCommand } from '../host/process/commandState';
import { noteCannotRun, noteError } from '../host/process/outcome';
import type { Streams } from '../host/terminal/streams';
import { missingToolMessage, runClassHint, tools } from '../kafka/tools/registry';
import type { ToolContext } from '../kafka/tools/tool';
import { Addresses } from '../sim/model/addresses';
import { hasProcess } from '../sim/model/liveness';
import { currentPaths } from '../storage/locations/clusterPaths';
import type { ClusterSession } from '../storage/sessions/clusterSession';
import { isReplayed, openSession } from '../storage/sessions/openSessions';
import { pathExists } from '../storage/store/clusterFile';
import { runBeforeInit } from './runBeforeInit';

/** Creates the context of kafka-lab's own features, which give hints and run servers. */
export type OpenContext = (streams: Streams) => Promise<CliContext>;

/** Opens the cluster, and runs the tool with a `ToolContext` for it. */
export async function runTool(
  name: string,
  argv: readonly string[],
  streams: Streams,
  openContext: OpenContext,
  watcher?: ToolWatcher,
): Promise<number> {
  const { output, isTerminal } = streams;
  const tool = await tools[name]?.();
  if (tool?.runsWithoutCluster?.(argv) && !pathExists(currentPaths.path)) return runBeforeInit(tool, argv, streams);
  const state = currentCommand();
  const clusterPath = currentPaths.path;
  const open = () => openSession(clusterPath, output, [name, ...argv]);
  const first = open();
  const session = lacksServer(first, argv) && (await waitForStartingServers(name, streams)) ? open() : first;
  watcher?.noteCluster(session);
  const labOutput = isTerminal(2) && !isReplayed() ? LabOutput.unlessTurnedOff(streams) : undefined;
  const printLine = (stream: 1 | 2, line: string, end = '\n') => {
    session.finishSlice();
    const text = labOutput ? labOutput.textFor(stream, line) : line;
    if (text === undefined) return;
    watcher?.noteLine(stream, line);
    output.write(stream, text + end);
  };
  const { profile } = session.view;
  const translate: Translator = (phrase) => terminalTranslator(streams)(phrase);
  const noteUndone: ToolContext['noteUndone'] = (error, message) => {
    if (!state.outcome) return;
    if (typeof error === 'string') noteError(error, message ?? error);
    else noteError(errorKindOf(error), message ?? rootCauseOf(error).message ?? error.exception);
  };
  const noteMissing: ToolContext['noteMissing'] = (message, isIn) => {
    if (state.outcome) noteCannotRun(message, adviceForRelease(profile, isIn));
  };
  const missingReason = missingToolMessage(name, profile);
  if (!tool || missingReason !== undefined) {
    output.printMessage(translate(missingReason ?? `${name} is not simulated`));
    watcher?.noteLine(2, english(missingReason ?? ''));
    noteMissing(english(missingReason ?? name), (other) => worksIn(name, other));
    return 1;
  }
  // If the real release has no script for this tool, the hint shows the call with kafka-run-class.
  const hint = runClassHint(name, profile);
  if (hint !== undefined && isTerminal(1)) printHintLine(streams, translate(hint));
  const pauseAfterHint = async (ms: number, isWoken?: () => boolean, sleep?: CommandState['sleep']) => {
    if (ms > 0 && watcher?.mayHintBeforeWait) await watcher.beforeWait();
    return pause(streams, ms, isWoken, sleep);
  };
  const cluster = reachableCluster(session, [name, ...argv], (line) => printLine(2, line), watcher?.trace);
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
    environment: watchedEnvironment(cluster.environment, session, streams, watcher),
    openServers: async () => {
      const words = [name, ...argv];
      const cli = await openContext(watcher ? { ...streams, holdHint: watcher.holdHint } : streams);
      const script = { cli, cause: { kind: 'command', words } as const, hasTerminal: isTerminal(1) };
      return (await import('../features/operations/servers/servers')).serversOf({ ...script, pause: pauseAfterHint });
    },
    noteFailure: (thrown) => {
      currentCommand().toolFailure = thrown;
      watcher?.noteError(thrown.message ?? thrown.exception);
      noteUndone(thrown);
    },
    noteUndone,
    noteMissing,
    noteParsed: watcher?.noteParsed,
    noteErrorMessage: watcher?.noteError,
    out: (line) => printLine(1, line),
    err: (line, end) => printLine(2, line, end),
    write: (text) => output.write(1, text),
    writeBytes: (bytes) => {
      state.hasPrintedRecord = true;
      watcher?.noteRecord();
      output.write(1, bytes);
    },
    ...toolWaits(session, clusterPath, streams, pauseAfterHint),
    get waitsInRealTime() {
      return session.waitsInRealTime;
    },
    set waitsInRealTime(waitsInRealTime) {
      session.waitsInRealTime = waitsInRealTime;
    },
    groupWrites: (isOn) => session.useSlices(isOn),
    bytesOnDisk: currentHost().isInstalled ? () => fileSystem().status(clusterPath).size : undefined,
    reportProgress: (done, total) => streams.progress?.report({ task: ['Records sent'], done, total, isEven: true }),
    noteWaitingRecords: (areWaiting) => session.waitingWriters.noteOwn(areWaiting),
    ...toolInput(streams, watcher),
    checkError: () => output.checkError(),
    get columns() {
      return terminalColumns(streams);
    },
  };
  return withProgress(streams, translate, async () => tool(context)).finally(() => labOutput?.endFolding());
}

function worksIn(name: string, profile: Profile): boolean {
  const lacksZooKeeper = name.startsWith('zookeeper-') && !('zookeeper.connect' in profile.serverProperties);
  return !lacksZooKeeper && missingToolMessage(name, profile) === undefined;
}

/** Lets hints and labs learn what the tool's clients do. */
function watchedEnvironment(
  environment: ToolContext['environment'],
  session: ClusterSession,
  { hidesHints }: Streams,
  watcher: ToolWatcher | undefined,
): ToolContext['environment'] {
  const state = currentCommand();
  const giveUpMs = state.givesUpAfterMs && environment.clock.ownMs + state.givesUpAfterMs;
  return {
    ...environment,
    noteError: (message) => {
      watcher?.noteError(message);
      state.hasLoggedError = true;
      if (giveUpMs && environment.clock.ownMs >= giveUpMs) throw new LimitReached('The tool keeps failing.');
    },
    noteClient: watcher?.noteClient,
    noteServers: state.outcome && ((servers) => noteUnknownHosts(session.view, servers)),
    noteRead: watcher && !hidesHints ? readRecorder(session) : undefined,
  };
}

/** Whether the arguments name ports, but none of a node that has joined. */
function lacksServer({ view }: ClusterSession, argv: readonly string[]): boolean {
  const addresses = new Addresses(view);
  const ports = argv.join().match(/(?<=:)\d{4,5}\b/g);
  const nodes = ports?.map((port) => addresses.listenerOnThisComputer(Number(port))?.node);
  return nodes?.some((node) => node?.incarnationRegistered && hasProcess(node)) === false;
}
