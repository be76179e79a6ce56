import { defaultProfileId, profiles } from './base/profiles/profiles';
import { english, type Translator } from './base/text/phrase';
import { ColourCodes } from './base/text/visible';
import { hintAtByteOrderMark } from './features/command/byteOrderHint';
import { reachableCluster } from './features/command/commandEnvironment';
import type { CliContext } from './features/command/context';
import { printHintLine, showsHints } from './features/command/hint';
import { userTranslator } from './features/command/language';
import { ToolWatcher } from './features/command/toolWatcher';
import { hintAtSimulation, warnOfRealTool } from './features/path/realToolHints';
import { NoClusterError } from './host/files/fileErrors';
import { readTextIfReadable } from './host/files/wholeText';
import { currentHost } from './host/host';
import type { CommandState } from './host/interfaces/processes';
import type { ToolCall, ToolResult } from './host/interfaces/shell';
import type { Pager } from './host/interfaces/terminal';
import { currentCommand, innerCommandState, runWithState, unseededRandom } from './host/process/commandState';
import { clusterKindCodes, clusterKindCommand, dockerNames } from './host/process/dockerNames';
import { interruptedExitCode } from './host/process/exitCodes';
import { BrokenPipeError } from './host/terminal/output';
import { capturingStreams, InputInterrupted, type Streams } from './host/terminal/streams';
import { missingToolMessage, runClassHint, toolNames, tools } from './kafka/tools/registry';
import type { Tool, ToolContext } from './kafka/tools/tool';
import { clusterHome, currentPaths } from './storage/locations/clusterPaths';
import { isDrillRunning } from './storage/locations/drillFolder';
import { failureText } from './storage/sessions/failureText';
import {
  closeSessions,
  currentRecorder,
  isReplayed,
  openSession,
  openSessions,
  withRecorder,
  withSession,
} from './storage/sessions/openSessions';
import { StepRecorder } from './storage/sessions/stepRecorder';
import { pathExists } from './storage/store/clusterFile';

// The numbers in `isTerminal` and `output.write` are file descriptors: 0 is stdin, 1 is stdout and 2 is stderr.

/** Every byte order mark begins with this byte or a higher one. */
const lowestMarkByte = 0xef;

/** Whether a person has typed the command, on a computer that may also have a real Kafka. */
function mayConfuseWithRealKafka(streams: Streams): boolean {
  return streams.belongsToUser === true && streams.isTerminal(1) && showsHints(streams) && currentHost().isInstalled;
}

/** Runs one of Kafka's tools, such as kafka-topics. On a terminal, a hint follows if the user is stuck. */
async function runToolWithHint(name: string, argv: readonly string[], streams: Streams): Promise<number> {
  if (!showsHints(streams) || isReplayed()) return runTool(name, argv, streams);
  const words = [name, ...argv] as const;
  const watcher = new ToolWatcher(words, streams, async (run) => {
    const { hintForTool } = await import('./features/explain/hints');
    const { helpOf } = await import('./kafka/tools/withoutCluster');
    try {
      return await hintForTool(await cliContext(argv, streams, words), run, async (profile, subcommand) =>
        helpOf(await tools[name]!(), profile, subcommand),
      );
    } catch (error) {
      // A failed search for a hint must not change the result of the tool.
      if (currentCommand().environment.KAFKA_LAB_DEBUG !== undefined) throw error;
      return undefined;
    }
  });
  try {
    const exitCode = await runTool(name, argv, streams, watcher);
    await watcher.atEnd(exitCode, openSessions().at(-1));
    return exitCode;
  } catch (error) {
    if (!(error instanceof NoClusterError)) throw error;
    const exitCode = reportFailure(error, streams, english);
    await watcher.atEnd(exitCode, undefined);
    return exitCode;
  }
}

/** A course creates the id of its cluster before anything else exists. */
async function printRandomUuid(tool: Tool, argv: readonly string[], { output }: Streams): Promise<number> {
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
  watcher?: ToolWatcher,
): Promise<number> {
  const { output, isTerminal } = streams;
  const tool = await tools[name]?.();
  if (tool && mayConfuseWithRealKafka(streams))
    await hintAtSimulation(name, () => cliContext(argv, streams, [name, ...argv]));
  if (tool && name === 'kafka-storage' && argv[0] === 'random-uuid' && !pathExists(currentPaths.path))
    return printRandomUuid(tool, argv, streams);
  const session = openSession(currentPaths.path, output, [name, ...argv]);
  watcher?.noteCluster(session);
  const printLine = (stream: 1 | 2, line: string, end = '\n') => {
    watcher?.noteLine(stream, line);
    output.write(stream, line + end);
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
  const context: ToolContext = {
    argv,
    // The tool's access to the cluster: Kafka's clients, the nodes' disks, ZooKeeper and JMX.
    ...reachableCluster(session, [name, ...argv], (line) => printLine(2, line)),
    openServers: async () => {
      const words = [name, ...argv];
      const cli = await cliContext(argv, watcher ? { ...streams, holdHint: watcher.holdHint } : streams, words);
      const script = { cli, cause: { kind: 'command', words } as const, hasTerminal: isTerminal(1) };
      return (await import('./features/servers/servers')).serversOf({ ...script, pause: pauseAfterHint });
    },
    out: (line) => printLine(1, line),
    err: (line, end) => printLine(2, line, end),
    write: (text) => output.write(1, text),
    writeBytes: (bytes) => {
      watcher?.noteRecord();
      output.write(1, bytes);
    },
    pause: async (ms, isWoken) => {
      // Other processes may move the clock during the pause. They must know that this process's consumers are alive.
      session.runningMembers.storeOwnMembers();
      // For a long-running tool every pause is a wait, even with an interval of 0.
      const exitCode = await pauseAfterHint(session.waitsInRealTime ? Math.max(1, ms) : ms, isWoken);
      // Every read first runs the expired timers. This empty read runs the timers that expired during the pause.
      session.read(() => undefined);
      return exitCode;
    },
    workWhileOthersBlock: (work) => {
      // A command of a link works only in its steps.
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
    isClockManual: session.clock().mode === 'manual',
    canWaitInRealTime: !currentCommand().isInner,
    readFile: (path, encoding) => {
      const text = readTextIfReadable(path, encoding);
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
      const recorder = currentRecorder();
      recorder?.beginWait();
      const line = await (streams.readLine
        ? streams.readLine()
        : currentHost().terminal.readLine(prompt, meanwhile && { ...meanwhile, run }));
      recorder?.noteLine(line);
      return line;
    },
  };
  return withProgress(streams, english, async () => tool(context));
}

/**
 * Flushes the output and sleeps for `ms`, or until `isWoken` returns true. Returns an exit code if a signal ends the
 * sleep. The sleep starts before the flush, because a program that reads the output may send a signal immediately.
 */
async function pause(streams: Streams, ms: number, isWoken?: () => boolean): Promise<number | undefined> {
  const recorder = currentRecorder();
  if (ms > 0) recorder?.beginWait();
  const sleeping = currentCommand().sleep(ms, isWoken);
  flushBeforeWait(streams);
  const exitCode = await sleeping;
  if (exitCode !== undefined) {
    if (ms <= 0) recorder?.beginWait();
    recorder?.noteSignal(exitCode);
  }
  return exitCode;
}

async function wholeInput(streams: Streams): Promise<Uint8Array> {
  await streams.waitForInput?.('readInput');
  return streams.readInput();
}

function terminalColumns({ isTerminal, shownColumns }: Streams): number | undefined {
  return isTerminal(1) && currentCommand().ownsProcess ? currentHost().terminal.columns : shownColumns;
}

function flushBeforeWait({ output, progress }: Streams): void {
  output.flush();
  progress?.pause();
}

/** These commands use the terminal themselves, or work for other programs until the user stops them. */
const commandsWithoutProgress: ReadonlySet<string> = new Set(['shell', 'watch', 'web', 'serve']);

function withProgress<T>({ progress }: Streams, translate: Translator | undefined, run: () => Promise<T>): Promise<T> {
  return progress ? progress.during(translate, run) : run();
}

/**
 * The context for a command of kafka-lab.
 * @param commandWords the whole command line as typed
 */
export async function cliContext(
  argv: readonly string[],
  streams: Streams,
  commandWords: readonly string[],
  pager?: Pager,
): Promise<CliContext> {
  const { output, isTerminal } = streams;
  const { userFolder } = await import('./storage/locations/userFolder');
  // The random text marks kafka-lab's own colour codes, so that they differ from colour codes in a user's data.
  const codes = new ColourCodes(String(Math.random()).slice(2));
  const print = (lines: string) => {
    if (pager) return pager.add(`${lines}\n`);
    // Throws BrokenPipeError if the program that reads standard output has closed the pipe.
    output.requireReader();
    output.write(1, `${lines}\n`);
  };
  return {
    argv,
    get path() {
      return currentPaths.path;
    },
    get ownPath() {
      return currentPaths.ownPath;
    },
    open: () => openSession(currentPaths.path, output, commandWords),
    runCall: async (call) => {
      output.flush();
      closeSessions();
      if (currentCommand().ownsProcess) await currentHost().processes.handleSignals();
      return answerCall(call);
    },
    runAttached: (name, words) => runCommand(name, words, streams),
    runAsProgram,
    streams,
    runCaptured: (name, words) => {
      const { folder, environment, ownsProcess } = currentCommand();
      closeSessions();
      const state = innerCommandState({ folder, environment, ownsProcess });
      return runCaptured(state, { name, argv: words, input: new Uint8Array() });
    },
    nextKey: async () => {
      flushBeforeWait(streams);
      return currentHost().terminal.readKey();
    },
    withCluster: (path, action) => withSession(path, output, action),
    flush: () => flushBeforeWait(streams),
    reportProgress: (step) => streams.progress?.report(step),
    pause: async (ms, isWoken) => ((await pause(streams, ms, isWoken)) === undefined ? 'slept' : 'interrupted'),
    readInput: () => wholeInput(streams),
    userFolder: userFolder(),
    wallClock: Date.now,
    out: (line) => print(codes.forTerminal(line)),
    print,
    err: output.printMessage,
    get isInteractive() {
      return isTerminal(0) && isTerminal(1);
    },
    get colour() {
      return !currentCommand().environment.NO_COLOR && isTerminal(1) ? codes : undefined;
    },
    columns: terminalColumns(streams),
    get home() {
      return clusterHome();
    },
    language: streams.language,
    replacedSentences: streams.replacedSentences,
    packageFolder: currentHost().packageFolder,
  };
}

async function runCli(argv: readonly string[], streams: Streams): Promise<number> {
  const { output, isTerminal } = streams;
  const { rememberCluster } = await import('./storage/locations/userFolder');
  const { cli } = await import('./cli/cli');
  const pager = isTerminal(1) ? currentHost().terminal.pagerFor(argv) : undefined;
  const context = await cliContext(argv, streams, ['kafka-lab', ...argv], pager);
  try {
    const showsProgress = !commandsWithoutProgress.has(argv[0] ?? '');
    const translate: Translator = (phrase) => userTranslator(context)(phrase);
    const exitCode = await withProgress(streams, showsProgress ? translate : undefined, () => cli(context));
    if (exitCode === 0 && argv[0] === 'init' && showsHints(streams)) await warnOfNewCluster(context);
    // Labs and the web page run commands too. Do not remember their folders: the user did not choose them.
    if (exitCode === 0 && streams.belongsToUser)
      rememberCluster(() => (pathExists(currentPaths.path) ? clusterHome() : undefined));
    return exitCode;
  } catch (error) {
    return reportFailure(error, streams, userTranslator(context));
  } finally {
    pager?.end((text) => output.write(1, text));
    // The warning comes last, so that a long text does not push it off the screen.
    if (mayConfuseWithRealKafka(streams)) warnOfRealTool(context);
  }
}

async function warnOfNewCluster(context: CliContext): Promise<void> {
  const { argv, streams } = context;
  // Only these options, or the answers to the questions of `init`, can give a cluster too few brokers.
  const mayHaveFewBrokers = argv.length === 1 || argv.some((word) => word.startsWith('--broker'));
  if (!mayHaveFewBrokers || argv.some((word) => /^(?:-h|--help|--quiet)$/.test(word)) || isReplayed()) return;
  const hint = (await import('./features/explain/hints')).hintForNewCluster(context);
  if (hint !== undefined) printHintLine(streams, hint);
}

/**
 * Runs a command inside this process, on behalf of a shell that this process started (for example for a lab). `home`
 * and `from` are the shell's KAFKA_LAB_HOME and KAFKA_LAB_FROM (where the client runs in the simulated network).
 */
export function answerCall(call: ToolCall): Promise<ToolResult> {
  const { environment: inherited, ownsProcess } = currentCommand();
  const environment = { ...inherited, KAFKA_LAB_HOME: call.home, KAFKA_LAB_FROM: call.from };
  return runCaptured(innerCommandState({ folder: call.folder, environment, ownsProcess }), call);
}

/** Runs a command with its own state, and collects its output. */
export async function runCaptured(
  state: CommandState,
  { name, argv, input, language, shownColumns }: Omit<ToolCall, 'folder' | 'home' | 'from'>,
): Promise<ToolResult> {
  const texts: { stream: 1 | 2; text: string }[] = [];
  const streams = capturingStreams(input, (stream, text) => texts.push({ stream, text }));
  const exitCode = await runWithState(state, () => runCommand(name, argv, { ...streams, language, shownColumns }));
  streams.output.flush();
  return { texts, exitCode };
}

/** Runs the simulated `docker`, `docker-compose` or `sudo`. The history stores each as a line of `docker`. */
async function runDockerCommand(name: string, typed: readonly string[], streams: Streams): Promise<number> {
  const { dockerArguments } = await import('./features/docker/commandLine');
  const { runDocker } = await import('./features/docker/docker');
  const argv = dockerArguments(name, typed);
  const words = ['docker', ...(argv ?? [])];
  const context = await cliContext(argv ?? [], streams, words);
  try {
    return await withRecorder(new StepRecorder(words), () => runDocker(context, argv));
  } catch (error) {
    return reportFailure(error, streams, userTranslator(context));
  }
}

/** Runs kafka-lab, a tool of Kafka or the simulated `docker`, and returns its exit code. Prints unexpected errors. */
export async function runCommand(name: string, argv: readonly string[], streams: Streams): Promise<number> {
  const isTool = toolNames.includes(name);
  const words = [isTool ? name : 'kafka-lab', ...argv];
  try {
    if (name === clusterKindCommand)
      return clusterKindCodes[(await import('./features/docker/clusterKind')).clusterKind(streams.output)];
    if (dockerNames.includes(name)) return await runDockerCommand(name, argv, streams);
    if (isDrillRunning()) {
      if (isTool) streams = { ...streams, hidesHints: true };
      const { runInDrill } = await import('./features/drills/learnerCommand');
      const exitCode = await runInDrill(await cliContext(argv, streams, words), words, streams);
      if (exitCode !== undefined) return exitCode;
    }
    const recorder = new StepRecorder(words, {
      from: currentCommand().environment.KAFKA_LAB_FROM,
      isTerminal: () => isTool && streams.isTerminal(0) && streams.isTerminal(1),
    });
    return await withRecorder(recorder, () =>
      isTool ? runToolWithHint(name, argv, recorder.listeningTo(streams)) : runCli(argv, streams),
    );
  } catch (error) {
    return reportFailure(error, streams, english);
  } finally {
    closeSessions();
  }
}

/** Like `runCommand`, but it also finishes the output. If a part of it is lost, the command fails. */
export async function runAsProgram(name: string, argv: readonly string[], streams: Streams): Promise<number> {
  const { output } = streams;
  const exitCode = await runCommand(name, argv, streams);
  const writeError = output.finish();
  if (writeError === undefined) return exitCode;
  const note = exitCode === 0 ? '. Any changes that the command made are saved' : '';
  output.printMessage(`kafka-lab: standard output cannot be written (${writeError}): some of its text is lost${note}`);
  output.flush();
  return exitCode === 0 ? 1 : exitCode;
}

/** Prints the error that ended a command, and returns the exit code. */
function reportFailure(error: unknown, { output }: Streams, translate: Translator): number {
  if (error instanceof BrokenPipeError) return 0;
  if (error instanceof InputInterrupted) return interruptedExitCode;
  for (const line of failureText(error, openSessions(), currentCommand().environment.KAFKA_LAB_DEBUG !== undefined))
    output.printMessage(translate(line));
  return 1;
}
