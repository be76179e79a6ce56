import { toText } from '../../../base/bytes';
import { awaited, runWaiting, type Waiting } from '../../../base/waiting';
import { printLog } from '../output';
import { InputChunks, LineSplitter } from '../standardInput';
import { Thrown } from '../thrown';
import type { Tool, ToolCall, ToolContext, ToolOutput } from '../tool';
import type { ShellRelease } from './command';
import { parseIntOption, ShellCrash } from './failures';
import { splitArguments, tlsOption } from './options';
import { InteractiveShell } from './shell';
import { versions } from './versions';

/** zookeeper-shell (org.apache.zookeeper.ZooKeeperMain, in the ZooKeeper version of the Kafka release). */
export const zooKeeperShell: Tool = async (context) => {
  const release = versions[context.profile.toolVersion];
  try {
    const exitCode = await runWaiting(runShell(context, release));
    if (exitCode !== 0 && release.logsExit)
      printLog(context, 'ERROR', `Exiting JVM with code ${exitCode}`, 'org.apache.zookeeper.util.ServiceUtils');
    return exitCode;
  } catch (error) {
    if (!(error instanceof ShellCrash || error instanceof Thrown)) throw error;
    const { exception } = error instanceof Thrown ? error.thrown : error;
    context.reportProblem?.({ thrown: { exception, message: error.message } });
    context.err(`Exception in thread "main" ${exception}: ${error.message}`);
    return 1;
  }
};

/** How often the shell checks its watches while it waits for a command, ms. */
const watchPollMs = 300;

function* runShell(context: ToolContext, release: ShellRelease): Waiting<number> {
  const { server, timeoutMs, command } = readArguments(context);
  context.out(`Connecting to ${server}`);
  const shell = new InteractiveShell(context, release, server, timeoutMs);
  if (command.length > 0) {
    yield* shell.run(command);
    return shell.exitCode;
  }
  context.out('Welcome to ZooKeeper!');
  context.out('JLine support is disabled');
  let lastCommand: readonly string[] = []; // A line with only a quote character repeats this command.
  if (context.isTerminal) {
    shell.connect();
    for (;;) {
      const line = yield* awaited(
        context.readLine(shell.prompt(), { intervalMs: watchPollMs, run: () => shell.printChanges() }),
      );
      if (line === undefined) break;
      lastCommand = yield* shell.runLine(line, lastCommand);
      if (shell.hasQuit) break;
    }
    return shell.exitCode;
  }
  // Each line runs when it arrives, because a script may set a watch and then change the cluster.
  yield* awaited(context.prepareToPoll());
  const [input, splitter] = [new InputChunks(context), new LineSplitter()];
  for (;;) {
    const chunk = input.nextChunk();
    // 'nothing' means that no new input has arrived yet.
    if (chunk === 'nothing') {
      const hasInput = () => input.peek() !== 'nothing';
      const ctrlCExitCode = yield* awaited(context.pauseUntilNews(watchPollMs, hasInput, hasInput));
      if (ctrlCExitCode !== undefined) return ctrlCExitCode;
      shell.printChanges();
      continue;
    }
    for (const line of chunk === 'end' ? splitter.end() : splitter.add(chunk)) {
      shell.connect();
      lastCommand = yield* shell.runLine(toText(line), lastCommand);
      if (shell.hasQuit) return shell.exitCode;
    }
    if (chunk === 'end') break;
  }
  if (input.readError) throw new ShellCrash('java.io.IOException', input.readError.message);
  return shell.exitCode;
}

/**
 * Reads the shell's own options, which come before the command (ZooKeeperMain.MyCommandOptions.parseOptions). Kafka's
 * script adds -server at the front.
 */
function readArguments(context: ToolCall & ToolOutput): {
  readonly server: string;
  readonly timeoutMs: number;
  readonly command: readonly string[];
} {
  const { server, timeout, command, withoutValue } = splitArguments(context.argv);
  if (withoutValue === tlsOption)
    throw new ShellCrash('java.lang.IllegalArgumentException', `Error: no filename provided with option ${tlsOption}`);
  if (withoutValue !== undefined) context.err(`Error: no argument found for option ${withoutValue}`);
  return { server, timeoutMs: grantedTimeoutMs(parseIntOption(timeout)), command };
}

/** The session timeout that the server grants: 2 to 20 ticks of 3 s, the default tickTime. */
function grantedTimeoutMs(requestedMs: number): number {
  return Math.min(Math.max(requestedMs, 6000), 60_000);
}
