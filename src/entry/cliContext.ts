import { ColourCodes } from '../base/text/visible';
import {
  flushBeforeWait,
  hasColour,
  pause,
  terminalColumns,
  wholeInput,
} from '../features/common/command/commandStreams';
import type { CliContext, CommandStreams } from '../features/common/command/context';
import { ownRows, printOwnMessage } from '../features/common/command/printing/ownText';
import { currentHost } from '../host/host';
import type { Invocation } from '../host/interfaces/processes';
import type { ToolCall, ToolResult } from '../host/interfaces/shell';
import type { Pager } from '../host/interfaces/terminal';
import { currentCommand, innerInvocation } from '../host/process/commandState';
import { clusterHome, currentPaths } from '../storage/locations/clusterPaths';
import { closeSessions, openSession, withSession } from '../storage/sessions/openSessions';

// The numbers in `isTerminal` and `output.write` are file descriptors: 0 is stdin, 1 is stdout and 2 is stderr.

/** The ways in which a command runs other commands. See `entry/commands`. */
interface Runners {
  readonly runCommand: CliContext['runAsProgram'];
  readonly runAsProgram: CliContext['runAsProgram'];
  readonly runCaptured: (
    invocation: Invocation,
    call: Pick<ToolCall, 'name' | 'argv' | 'input'>,
  ) => Promise<ToolResult>;
  readonly answerCall: CliContext['runCall'];
}

/**
 * The context for a command of kafka-lab.
 * @param commandWords the whole command line as typed
 */
export async function newCliContext(
  { runCommand, runAsProgram, runCaptured, answerCall }: Runners,
  argv: readonly string[],
  streams: CommandStreams,
  commandWords: readonly string[],
  pager?: Pager,
): Promise<CliContext> {
  const { output, isTerminal, invocation } = streams;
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
    invocation,
    get path() {
      return currentPaths.path;
    },
    get ownPath() {
      return currentPaths.ownPath;
    },
    open: () => openSession(currentPaths.path, streams, commandWords),
    runCall: async (call) => {
      output.flush();
      // A lab's shell and a trial call this under an invocation of their own.
      const caller = currentCommand();
      closeSessions(caller);
      if (caller.ownsProcess) await currentHost().processes.handleSignals();
      return answerCall(call);
    },
    runAttached: async (name, words) => {
      const result = await runCommand(name, words, streams);
      closeSessions(invocation);
      return streams.notes.adopt(result);
    },
    reportProblem: (problem) => streams.notes.report(problem),
    runAsProgram,
    readCall,
    streams,
    runCaptured: (name, words) => {
      const { folder, environment, ownsProcess } = currentCommand();
      closeSessions(invocation);
      const inner = innerInvocation({ folder, environment, ownsProcess });
      return runCaptured(inner, { name, argv: words, input: new Uint8Array() });
    },
    nextKey: async (options) => {
      flushBeforeWait(streams);
      return currentHost().terminal.readKey(options);
    },
    withCluster: (path, action) => withSession(path, streams, action),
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
