import { type CommandResult, ResultNotes, resultFileVariable } from '../base/text/commandResult';
import { ColourCodes } from '../base/text/visible';
import { printNoticeForNodes } from '../features/advice/explain/hints/notices';
import { activityIn, currentActivity } from '../features/common/activity/current';
import {
  flushBeforeWait,
  hasColour,
  pause,
  terminalColumns,
  wholeInput,
} from '../features/common/command/commandStreams';
import type { CliContext, CommandStreams } from '../features/common/command/context';
import { reportOldFile } from '../features/common/command/hints/oldFileHint';
import { requireInstalledTool } from '../features/common/command/installedTool';
import { terminalTranslator } from '../features/common/command/language';
import { ownRows, printOwnMessage } from '../features/common/command/printing/ownText';
import { reportFailure, reportLostOutput } from '../features/common/command/reportFailure';
import { runInTurn } from '../features/common/command/scripts/inTurn';
import { pauseWithNotice } from '../features/common/command/scripts/realWaits';
import { runInTimeLimit } from '../features/common/command/scripts/timeLimit';
import { stepRunOf } from '../features/common/command/toolRuns/labRun';
import type { DockerContext } from '../features/operations/docker/call';
import { followPendingServers, hasPendingServers } from '../features/operations/servers/pendingServers';
import { waitForServedPorts } from '../features/waysIn/serve/servedPorts';
import { currentHost, fileSystem } from '../host/host';
import type { CommandState } from '../host/interfaces/processes';
import type { ToolCall, ToolResult } from '../host/interfaces/shell';
import type { Pager } from '../host/interfaces/terminal';
import {
  bashScriptAround,
  type CommandListener,
  currentCommand,
  innerCommandState,
  runWithState,
  withListener,
} from '../host/process/commandState';
import { clusterKindCommand, dockerNames } from '../host/process/dockerNames';
import { mayChangeClockMode, scriptClockCommand } from '../host/process/scriptClock';
import { serverProcessCommand } from '../host/process/serverProcess';
import { capturingStreams, type Streams } from '../host/terminal/streams';
import { toolNames } from '../kafka/tools/registry';
import { addStepRun } from '../storage/files/stepRuns';
import { clusterHome, currentPaths, foregroundFolderOf } from '../storage/locations/clusterPaths';
import { CommandRecorder } from '../storage/sessions/commandRecorder';
import {
  closeSessions,
  currentRecorder,
  openSession,
  openSessions,
  withRecorder,
  withSession,
} from '../storage/sessions/openSessions';
import { resultInTest, testInBash } from './inTest';
import { runCli } from './runCli';
import { runTool } from './runTool';
import { runToolInTest } from './runToolInTest';
import { runToolWithHint } from './runToolWithHint';

// The numbers in `isTerminal` and `output.write` are file descriptors: 0 is stdin, 1 is stdout and 2 is stderr.

/** A context for code that is no command, such as a service of the page. Nobody reads its result. */
export function serviceContext(streams: Streams, commandWords: readonly string[]): Promise<CliContext> {
  return cliContext([], { ...streams, notes: new ResultNotes(commandWords) }, commandWords);
}

/**
 * The context for a command of kafka-lab.
 * @param commandWords the whole command line as typed
 */
async function cliContext(
  argv: readonly string[],
  streams: CommandStreams,
  commandWords: readonly string[],
  pager?: Pager,
): Promise<CliContext> {
  const { output, isTerminal } = streams;
  const { userFolder } = await import('../storage/locations/userFolder');
  const { readCall } = await import('../cli/readCall');
  // The random text marks kafka-lab's own colour codes, so that they differ from colour codes in a user's data.
  const codes = new ColourCodes(String(Math.random()).slice(2));
  const columns = terminalColumns(streams);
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
    runAttached: async (name, words) => streams.notes.adopt(await runCommand(name, words, streams)),
    reportProblem: (problem) => streams.notes.report(problem),
    runAsProgram,
    readCall,
    streams,
    runCaptured: (name, words) => {
      const { folder, environment, ownsProcess } = currentCommand();
      closeSessions();
      const state = innerCommandState({ folder, environment, ownsProcess });
      return runCaptured(state, { name, argv: words, input: new Uint8Array() });
    },
    nextKey: async (options) => {
      flushBeforeWait(streams);
      return currentHost().terminal.readKey(options);
    },
    withCluster: (path, action) => withSession(path, output, action),
    flush: () => flushBeforeWait(streams),
    reportProgress: (report) => streams.progress?.report(report),
    pause: async (ms, isWoken) => ((await pause(streams, ms, isWoken)) === undefined ? 'slept' : 'interrupted'),
    readInput: () => wholeInput(streams),
    userFolder: userFolder(),
    wallClock: Date.now,
    out: (line) => {
      for (const row of ownRows(line, columns)) print(codes.forTerminal(row));
    },
    print,
    err: (line) => printOwnMessage(streams, line),
    get isInteractive() {
      return isTerminal(0) && isTerminal(1);
    },
    get colour() {
      return hasColour(streams, 1) ? codes : undefined;
    },
    get errorColour() {
      return hasColour(streams, 2) ? codes : undefined;
    },
    columns,
    get home() {
      return clusterHome();
    },
    language: streams.language,
    replacedSentences: streams.replacedSentences,
    packageFolder: currentHost().packageFolder,
  };
}

async function dockerContext(
  argv: readonly string[],
  streams: CommandStreams,
  words: readonly string[],
): Promise<DockerContext> {
  const context = await cliContext(argv, streams, words);
  // A copy would read the context's getters too early.
  return Object.assign(context, { printNoticeForNodes: () => printNoticeForNodes(context) });
}

/** Only a terminal and a test get hints, so a script need not load their code unless it asks for the report. */
function toolRunnerFor(streams: CommandStreams): typeof runToolWithHint {
  const { environment } = currentCommand();
  if (streams.notes.test) return runToolInTest;
  return streams.isTerminal(2) || environment.KAFKA_LAB_REPORT ? runToolWithHint : runTool;
}

/** A lab's shell gets a command's output only at its end, so `docker exec k yes` would never end. In characters. */
const maxCallOutput = 50_000_000;

/**
 * Runs a command inside this process, on behalf of a shell that this process started (for example for a lab). `home`
 * and `from` are the shell's KAFKA_LAB_HOME and KAFKA_LAB_FROM (where the client runs in the simulated network).
 */
export function answerCall(call: ToolCall): Promise<ToolResult> {
  const { environment: inherited, ownsProcess } = currentCommand();
  const { folder, home, from, inScript } = call;
  const environment = { ...(inScript?.environment ?? inherited), KAFKA_LAB_HOME: home, KAFKA_LAB_FROM: from };
  const state = innerCommandState({ folder, environment, ownsProcess });
  state.givesUpAfterMs = call.givesUpAfterMs;
  if (inScript) Object.assign(state, { sleep: inScript.sleep, script: inScript.script, timeLimit: inScript.timeLimit });
  return runCaptured(state, call, maxCallOutput);
}

/** Runs a command with its own state, and collects its output. After `maxLength` characters, its pipe breaks. */
export async function runCaptured(
  state: CommandState,
  call: Omit<ToolCall, 'folder' | 'home' | 'from'>,
  maxLength = Number.POSITIVE_INFINITY,
): Promise<ToolResult> {
  const { name, argv, input, inScript, language, shownColumns } = call;
  const texts: { stream: 1 | 2; text: string }[] = [];
  let length = 0;
  const collect = (stream: 1 | 2, text: string): void => {
    length += text.length;
    if (length > maxLength) throw Object.assign(new Error('Broken pipe'), { code: 'EPIPE' });
    texts.push({ stream, text });
  };
  const streams = inScript?.streams ?? capturingStreams(input, collect);
  const result = await runWithState(state, () => runCommand(name, argv, { ...streams, language, shownColumns }));
  streams.output.flush();
  if (result.exception) call.noteFailure?.(result.exception);
  return { ...result, texts };
}

/** Runs kafka-lab, a tool of Kafka or the simulated `docker`. Prints unexpected errors. */
export async function runCommand(name: string, argv: readonly string[], streams: Streams): Promise<CommandResult> {
  const notes = new ResultNotes([name, ...argv]);
  return notes.resultWith(await runWithNotes(name, argv, { ...streams, notes }));
}

/** Like `runCommand`, but it also finishes the output. If a part of it is lost, the command fails. */
export async function runAsProgram(name: string, argv: readonly string[], given: Streams): Promise<CommandResult> {
  const words = [name, ...argv];
  const { test, environment } = currentCommand();
  const notes = new ResultNotes(
    words,
    test ?? (environment[resultFileVariable] ? testInBash(words, environment) : undefined),
  );
  const streams = { ...given, notes };
  const run = async () => {
    const ownCode = await runWithNotes(name, argv, streams);
    const writeError = streams.output.finish();
    const exitCode = writeError === undefined ? ownCode : reportLostOutput(streams, writeError, ownCode);
    return notes.test ? resultInTest(notes, exitCode, streams.output) : notes.resultWith(exitCode);
  };
  const script = bashScriptAround();
  return script ? runInTurn(script, argv, streams, run) : run();
}

/** Returns the exit code. The rest of the result is in the notes of the streams. */
async function runWithNotes(name: string, argv: readonly string[], streams: CommandStreams): Promise<number> {
  const { timeLimit, environment } = currentCommand();
  let keptFile: string | undefined;
  const listener: CommandListener = {
    warn: (message) => printOwnMessage(streams, terminalTranslator(streams)(message)),
    noteReadFile: (path, bytes) => currentRecorder()?.noteFile(path, bytes),
    noteUnreadFile: (path) => {
      streams.notes.unreadFile = path;
    },
    noteKeptFile: (path) => {
      keptFile = path;
    },
  };
  const run = async () => {
    const exitCode = await withListener(listener, () => runNamedCommand(name, argv, streams));
    if (keptFile !== undefined) reportOldFile(streams, keptFile);
    return exitCode;
  };
  return timeLimit || environment.KAFKA_LAB_TIMEOUTS ? runInTimeLimit(argv, streams, run) : run();
}

async function runNamedCommand(name: string, argv: readonly string[], streams: CommandStreams): Promise<number> {
  const isTool = toolNames.includes(name);
  const words = [isTool ? name : 'kafka-lab', ...argv];
  // Most commands never wait, and start faster without this code.
  let pauseForWait: CommandState['pauseForWait'];
  // A prompt runs many commands with one state.
  Object.assign(currentCommand(), {
    chosenLanguage: undefined,
    isSignalled: false,
    pauseForWait: (ms: number, isWoken: () => boolean) => {
      pauseForWait ??= pauseWithNotice(streams, isTool);
      return pauseForWait(ms, isWoken);
    },
  });
  try {
    if (!isTool && (name === clusterKindCommand || dockerNames.includes(name))) {
      const { runDockerProgram } = await import('../features/operations/docker/programs');
      return await runDockerProgram(name, argv, streams, (own, ownWords) => dockerContext(own, streams, ownWords));
    }
    if (!isTool && argv[0] === scriptClockCommand) {
      const { runClockProgram } = await import('../features/operations/clock/scriptClock');
      return await runClockProgram(argv.slice(1), streams, (own) => runNamedCommand(name, own, streams));
    }
    if (!isTool && argv[0] === serverProcessCommand) {
      requireInstalledTool('serve');
      const { runServerProcess } = await import('../features/operations/servers/serverProcess');
      return await runServerProcess(await cliContext(argv.slice(1), streams, words));
    }
    if (currentActivity().recordsMoves) {
      if (isTool) streams = { ...streams, hidesHints: true };
      const { runInDrill } = await import('../features/course/drills/playing/learnerCommand');
      const exitCode = await runInDrill(await cliContext(argv, streams, words), words, streams);
      if (exitCode !== undefined) return exitCode;
    }
    const recorder = new CommandRecorder(words, {
      from: currentCommand().environment.KAFKA_LAB_FROM,
      isTerminal: () => isTool && streams.isTerminal(0) && streams.isTerminal(1),
    });
    const exitCode = await withRecorder(recorder, () =>
      isTool
        ? toolRunnerFor(streams)(name, argv, recorder.listeningTo(streams), (own) => cliContext(argv, own, words))
        : runCli(argv, streams, (pager) => cliContext(argv, streams, words, pager)),
    );
    if (isTool || !['lab', 'learn', 'test'].includes(argv[0] ?? ''))
      noteRunInLab({ ...streams.notes.resultWith(exitCode), words });
    return exitCode;
  } catch (error) {
    return reportFailure(error, streams, terminalTranslator(streams));
  } finally {
    const hasUsedCluster = openSessions().length > 0;
    closeSessions();
    if (hasUsedCluster) await letServersFollow(() => cliContext(argv, streams, words)).catch(() => undefined);
    if (!isTool && mayChangeClockMode.test(argv[0] ?? '')) bashScriptAround()?.forgetClockMode();
  }
}

/** The next line of a script may look at a server's port, process or log file. */
async function letServersFollow(openContext: () => Promise<CliContext>): Promise<void> {
  const { path } = currentPaths;
  if (!fileSystem().exists(foregroundFolderOf(path))) return;
  waitForServedPorts(path);
  if (hasPendingServers(path)) followPendingServers(await openContext());
}

function noteRunInLab(result: CommandResult): void {
  try {
    const home = clusterHome();
    const id = activityIn(home).clusterId;
    if (id === undefined) return;
    addStepRun(home, id, stepRunOf(result));
  } catch {
    // The command has done its work. Without the note, the lab only knows less.
  }
}
