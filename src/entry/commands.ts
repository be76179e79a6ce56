import { type CommandResult, ResultNotes, resultFileVariable } from '../base/text/commandResult';
import { printNoticeForNodes } from '../features/advice/explain/hints/notices';
import { activityIn, currentActivity } from '../features/common/activity/current';
import { commandStreams } from '../features/common/command/commandStreams';
import type { CliContext, CommandStreams } from '../features/common/command/context';
import { reportOldFile } from '../features/common/command/hints/oldFileHint';
import { requireInstalledTool } from '../features/common/command/installedTool';
import { terminalTranslator } from '../features/common/command/language';
import { printOwnMessage } from '../features/common/command/printing/ownText';
import { reportFailure, reportLostOutput } from '../features/common/command/reportFailure';
import { runInTurn } from '../features/common/command/scripts/inTurn';
import { pauseWithNotice } from '../features/common/command/scripts/realWaits';
import { runInTimeLimit } from '../features/common/command/scripts/timeLimit';
import { stepRunOf } from '../features/common/command/toolRuns/labRun';
import type { DockerContext } from '../features/operations/docker/call';
import { followPendingServers, hasPendingServers } from '../features/operations/servers/pendingServers';
import { waitForServedPorts } from '../features/waysIn/serve/servedPorts';
import { fileSystem } from '../host/host';
import type { Invocation } from '../host/interfaces/processes';
import type { ToolCall, ToolResult } from '../host/interfaces/shell';
import type { Pager } from '../host/interfaces/terminal';
import {
  bashScriptAround,
  type CommandListener,
  changedInvocation,
  currentCommand,
  innerInvocation,
  runWithInvocation,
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
import { closeSessions, openSessions, recorderOf, withRecorder } from '../storage/sessions/openSessions';
import type { WaitState } from '../storage/sessions/waits';
import { newCliContext } from './cliContext';
import { resultInTest, testInBash } from './inTest';
import { runCli } from './runCli';
import { runTool } from './runTool';
import { runToolInTest } from './runToolInTest';
import { runToolWithHint } from './runToolWithHint';

/** A context for code that is no command, such as a service of the page. Nobody reads its result. */
export function serviceContext(streams: Streams, commandWords: readonly string[]): Promise<CliContext> {
  return cliContext([], commandStreams(streams, currentCommand(), new ResultNotes(commandWords)), commandWords);
}

function cliContext(
  argv: readonly string[],
  streams: CommandStreams,
  words: readonly string[],
  pager?: Pager,
): Promise<CliContext> {
  return newCliContext({ runCommand, runAsProgram, runCaptured, answerCall }, argv, streams, words, pager);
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
  const { environment } = streams.invocation;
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
  const invocation = changedInvocation(innerInvocation({ folder, environment, ownsProcess }), {
    givesUpAfterMs: call.givesUpAfterMs,
    ...(inScript && { sleep: inScript.sleep, script: inScript.script, timeLimit: inScript.timeLimit }),
  });
  return runCaptured(invocation, call, maxCallOutput);
}

/** Runs a command with its own invocation, and collects its output. After `maxLength` characters, its pipe breaks. */
export async function runCaptured(
  invocation: Invocation,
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
  const result = await runWithInvocation(invocation, () =>
    runCommand(name, argv, { ...streams, language, shownColumns }),
  );
  streams.output.flush();
  return { ...result, texts };
}

/** Runs kafka-lab, a tool of Kafka or the simulated `docker`. Prints unexpected errors. */
export async function runCommand(name: string, argv: readonly string[], streams: Streams): Promise<CommandResult> {
  const notes = new ResultNotes([name, ...argv]);
  return notes.resultWith(await runWithNotes(name, argv, commandStreams(streams, currentCommand(), notes)));
}

/** Like `runCommand`, but it also finishes the output. If a part of it is lost, the command fails. */
export async function runAsProgram(name: string, argv: readonly string[], given: Streams): Promise<CommandResult> {
  const words = [name, ...argv];
  const invocation = currentCommand();
  const { test, environment } = invocation;
  const notes = new ResultNotes(
    words,
    test ?? (environment[resultFileVariable] ? testInBash(words, environment) : undefined),
  );
  const run = async (streams: CommandStreams) => {
    const ownCode = await runWithNotes(name, argv, streams);
    const writeError = streams.output.finish();
    const exitCode = writeError === undefined ? ownCode : reportLostOutput(streams, writeError, ownCode);
    return notes.test ? resultInTest(notes, exitCode, streams) : notes.resultWith(exitCode);
  };
  const streams = commandStreams(given, invocation, notes);
  const script = bashScriptAround(invocation);
  return script ? runInTurn(script, argv, streams, run) : run(streams);
}

/** Returns the exit code. The rest of the result is in the notes of the streams. */
async function runWithNotes(name: string, argv: readonly string[], streams: CommandStreams): Promise<number> {
  const { timeLimit, environment } = streams.invocation;
  const run = (own: CommandStreams) => runListening(name, argv, own);
  return timeLimit || environment.KAFKA_LAB_TIMEOUTS ? runInTimeLimit(argv, streams, run) : run(streams);
}

/** Runs a command that hears what the code for files has to tell it. */
async function runListening(name: string, argv: readonly string[], streams: CommandStreams): Promise<number> {
  let keptFile: string | undefined;
  const listener: CommandListener = {
    warn: (message) => printOwnMessage(streams, terminalTranslator(streams)(message)),
    noteReadFile: (path, bytes) => recorderOf(streams.invocation)?.noteFile(path, bytes),
    noteUnreadFile: (path) => {
      streams.notes.unreadFile = path;
    },
    noteKeptFile: (path) => {
      keptFile = path;
    },
  };
  const exitCode = await withListener(listener, () => runNamedCommand(name, argv, streams));
  if (keptFile !== undefined) reportOldFile(streams, keptFile);
  return exitCode;
}

async function runNamedCommand(name: string, argv: readonly string[], given: CommandStreams): Promise<number> {
  const isTool = toolNames.includes(name);
  const words = [isTool ? name : 'kafka-lab', ...argv];
  // Most commands never wait, and start faster without this code.
  let pauseForWait: WaitState['pause'];
  const waitState: WaitState = {
    isSignalled: false,
    pause: (ms, isWoken) => {
      pauseForWait ??= pauseWithNotice(streams, isTool);
      return pauseForWait(ms, isWoken);
    },
  };
  let streams: CommandStreams = { ...given, waitState };
  const { invocation } = streams;
  try {
    if (!isTool && (name === clusterKindCommand || dockerNames.includes(name))) {
      const { runDockerProgram } = await import('../features/operations/docker/programs');
      return await runDockerProgram(name, argv, streams, (own, ownWords) => dockerContext(own, streams, ownWords));
    }
    if (!isTool && argv[0] === scriptClockCommand) {
      const { runClockProgram } = await import('../features/operations/clock/scriptClock');
      return await runClockProgram(argv.slice(1), streams, (own, ownStreams) => runNamedCommand(name, own, ownStreams));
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
      from: invocation.environment.KAFKA_LAB_FROM,
      deadline: invocation.timeLimit?.deadline,
      isTerminal: () => isTool && streams.isTerminal(0) && streams.isTerminal(1),
    });
    const exitCode = await withRecorder(invocation, recorder, () =>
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
    const hasUsedCluster = openSessions(invocation).length > 0;
    closeSessions(invocation);
    if (hasUsedCluster)
      await letServersFollow(invocation, () => cliContext(argv, streams, words)).catch(() => undefined);
    if (!isTool && mayChangeClockMode.test(argv[0] ?? '')) bashScriptAround(invocation)?.forgetClockMode();
  }
}

/** The next line of a script may look at a server's port, process or log file. */
async function letServersFollow(invocation: Invocation, openContext: () => Promise<CliContext>): Promise<void> {
  const { path } = currentPaths;
  if (!fileSystem().exists(foregroundFolderOf(path))) return;
  waitForServedPorts(invocation, path);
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
