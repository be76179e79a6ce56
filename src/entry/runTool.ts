import { LimitReached } from '../base/jvm/limit';
import type { Profile } from '../base/profiles/profile';
import type { ClientClock } from '../base/protocol/network';
import type { Translator } from '../base/text/phrase';
import { english } from '../base/text/phrase';
import { pause, terminalColumns, withProgress } from '../features/common/command/commandStreams';
import type { CliContext, CommandStreams } from '../features/common/command/context';
import { printHintLine } from '../features/common/command/hints/hint';
import { readRecorder } from '../features/common/command/hints/lastRead';
import { terminalTranslator } from '../features/common/command/language';
import { LabOutput } from '../features/common/command/printing/labOutput';
import { exitCodeOfStop } from '../features/common/command/reportFailure';
import { reachableCluster } from '../features/common/command/toolRuns/commandEnvironment';
import { RequestTrace } from '../features/common/command/toolRuns/requestTrace';
import { toolInput } from '../features/common/command/toolRuns/toolInput';
import { problemOfServers, ToolProblems } from '../features/common/command/toolRuns/toolProblems';
import { toolWaits } from '../features/common/command/toolRuns/toolWaits';
import type { ToolWatcher } from '../features/common/command/toolRuns/toolWatcher';
import { waitForStartingServers } from '../features/operations/servers/afterStart';
import { currentHost, fileSystem } from '../host/host';
import type { Invocation } from '../host/interfaces/processes';
import { missingToolMessage, runClassHint, tools } from '../kafka/tools/registry';
import type { ToolContext } from '../kafka/tools/tool';
import { Addresses } from '../sim/model/addresses';
import { hasProcess } from '../sim/model/liveness';
import { currentPaths } from '../storage/locations/clusterPaths';
import type { ClusterSession } from '../storage/sessions/clusterSession';
import { isReplayed, openSession, openSessions } from '../storage/sessions/openSessions';
import { pathExists } from '../storage/store/clusterFile';
import { runBeforeInit } from './runBeforeInit';

/** Creates the context of kafka-lab's own features, which give hints and run servers. */
export type OpenContext = (streams: CommandStreams) => Promise<CliContext>;

/** Runs one of Kafka's tools, and returns its exit code. Its problems are then in the notes of the streams. */
export async function runTool(
  name: string,
  argv: readonly string[],
  streams: CommandStreams,
  openContext: OpenContext,
  watcher?: ToolWatcher,
): Promise<number> {
  const problems = new ToolProblems(streams.notes, watcher?.trace ?? new RequestTrace());
  let exitCode: number | undefined;
  try {
    exitCode = await runOnCluster(name, argv, streams, openContext, problems, watcher);
    return exitCode;
  } catch (error) {
    exitCode = exitCodeOfStop(error);
    throw error;
  } finally {
    if (exitCode !== undefined) problems.end(exitCode, openSessions(streams.invocation).at(-1)?.view);
  }
}

/** Opens the cluster, and runs the tool with a `ToolContext` for it. */
async function runOnCluster(
  name: string,
  argv: readonly string[],
  streams: CommandStreams,
  openContext: OpenContext,
  problems: ToolProblems,
  watcher: ToolWatcher | undefined,
): Promise<number> {
  const { output, isTerminal, notes } = streams;
  const tool = await tools[name]?.();
  if (tool?.runsWithoutCluster?.(argv) && !pathExists(currentPaths.path)) return runBeforeInit(tool, argv, streams);
  const clusterPath = currentPaths.path;
  const open = () => openSession(clusterPath, streams, [name, ...argv]);
  const first = open();
  const session = lacksServer(first, argv) && (await waitForStartingServers(name, streams)) ? open() : first;
  watcher?.noteCluster(session);
  const labOutput = isTerminal(2) && !isReplayed(streams.invocation) ? LabOutput.unlessTurnedOff(streams) : undefined;
  const printLine = (stream: 1 | 2, line: string, end = '\n') => {
    session.finishSlice();
    const text = labOutput ? labOutput.textFor(stream, line) : line;
    if (text === undefined) return;
    problems.noteLine(stream, line);
    watcher?.noteLine(stream, line);
    output.write(stream, text + end);
  };
  const { profile } = session.view;
  const translate: Translator = (phrase) => terminalTranslator(streams)(phrase);
  const missingReason = missingToolMessage(name, profile);
  if (!tool || missingReason !== undefined) {
    output.printMessage(translate(missingReason ?? `${name} is not simulated`));
    watcher?.noteLine(2, english(missingReason ?? ''));
    problems.report({ missing: english(missingReason ?? name), isIn: (other) => worksIn(name, other) }, profile);
    return 1;
  }
  // If the real release has no script for this tool, the hint shows the call with kafka-run-class.
  const hint = runClassHint(name, profile);
  if (hint !== undefined && isTerminal(1)) printHintLine(streams, translate(hint));
  const pauseAfterHint = async (ms: number, isWoken?: () => boolean, sleep?: Invocation['sleep']) => {
    if (ms > 0 && watcher?.mayHintBeforeWait) await watcher.beforeWait();
    return pause(streams, ms, isWoken, sleep);
  };
  const cluster = reachableCluster(session, [name, ...argv], (line) => printLine(2, line), problems.trace);
  const giveUpIfLate = giveUpCheck(streams.invocation, cluster.environment.clock);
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
      noteErrorLine: (message) => {
        problems.notePrintedError(message);
        giveUpIfLate();
      },
      noteClient: watcher?.noteClient,
      noteServers: (servers) => {
        const problem = problemOfServers(session.view, servers);
        if (problem) notes.report(problem);
      },
      noteRead: watcher && !streams.hidesHints ? readRecorder(session) : undefined,
    },
    openServers: async () => {
      const words = [name, ...argv];
      const cli = await openContext(watcher ? { ...streams, holdHint: watcher.holdHint } : streams);
      const script = { cli, cause: { kind: 'command', words } as const, hasTerminal: isTerminal(1) };
      return (await import('../features/operations/servers/servers')).serversOf({ ...script, pause: pauseAfterHint });
    },
    reportProblem: (problem) => {
      problems.report(problem, profile);
      if (!notes.exception) giveUpIfLate();
    },
    noteParsed: (parsed) => {
      problems.noteParsed(parsed);
      watcher?.noteParsed(parsed);
    },
    out: (line) => printLine(1, line),
    err: (line, end) => printLine(2, line, end),
    write: (text) => output.write(1, text),
    writeBytes: (bytes) => {
      notes.recordCount++;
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

/** The check after an error that a tool survives. See `givesUpAfterMs`. */
function giveUpCheck({ givesUpAfterMs }: Invocation, clock: ClientClock): () => void {
  const giveUpMs = givesUpAfterMs && clock.ownMs + givesUpAfterMs;
  return () => {
    if (giveUpMs && clock.ownMs >= giveUpMs) throw new LimitReached('The tool keeps failing.');
  };
}

/** Whether the arguments name ports, but none of a node that has joined. */
function lacksServer({ view }: ClusterSession, argv: readonly string[]): boolean {
  const addresses = new Addresses(view);
  const ports = argv.join().match(/(?<=:)\d{4,5}\b/g);
  const nodes = ports?.map((port) => addresses.listenerOnThisComputer(Number(port))?.node);
  return nodes?.some((node) => node?.incarnationRegistered && hasProcess(node)) === false;
}
