import { toText } from '../../../base/bytes';
import { type CommandResult, cannotRun } from '../../../base/text/commandResult';
import { translatorFor } from '../../../base/text/language';
import { shellText } from '../../../base/text/shell';
import { userText, withPlainLines } from '../../../base/text/userText';
import { currentHost } from '../../../host/host';
import type { Environment, Invocation } from '../../../host/interfaces/processes';
import type { ShellDisks, StubCall } from '../../../host/interfaces/shell';
import { changedInvocation, runWithInvocation, withVariables } from '../../../host/process/commandState';
import { interruptedExitCode } from '../../../host/process/exitCodes';
import { Collector } from '../../../host/shell/channels';
import { optionsInFirstLine } from '../../../host/shell/commands/scripts';
import type { Context } from '../../../host/shell/context';
import { type SessionOptions, ShellSession } from '../../../host/shell/shellSession';
import { Output } from '../../../host/terminal/output';
import { capturingStreams, type RunningCommand, type Streams } from '../../../host/terminal/streams';
import { toolNames } from '../../../kafka/tools/registry';
import { shellAdvice } from '../../common/command/scripts/setUpAdvice';
import { shellClocks } from '../../common/command/scripts/shellClock';
import { shellDisks } from '../../common/command/scripts/shellDisks';
import { shellServers } from '../../common/command/scripts/shellServers';
import { type Call, needsProcess } from './arguments';
import { ScriptLimit, ScriptTimeout } from './scriptLimit';
import { clusterVariables } from './testComputer';
import type { RunResult, ShellOptions } from './types';

const defaultTimeoutMs = 30_000;

/** Runs kafka-lab or one of Kafka's tools as the current command. */
export type RunCall = (call: Call, streams: Streams) => Promise<CommandResult>;

export interface ScriptResult extends RunResult {
  /** We end a command that would wait for ever. That is no failure, unless `set -e` skips the rest of the script. */
  readonly hasFailed: boolean;
}

/** The text of a script from any editor. @throws UnknownEncoding */
export function scriptText(script: string | Uint8Array): string {
  return typeof script === 'string' ? withPlainLines(script) : userText(script, 'script');
}

/** Runs the script of `cluster.shell` in a new shell. @throws ScriptTimeout */
export async function runTestScript(
  invocation: Invocation,
  runCall: RunCall,
  text: string,
  options: ShellOptions,
): Promise<ScriptResult> {
  const { input = '', language = 'en', args = [], env = {}, timeoutMs = defaultTimeoutMs } = options;
  const printed = { 1: new Collector(), 2: new Collector() };
  const output = new Output((stream, bytes) => printed[stream].write(new Uint8Array(bytes)));
  const streams = { ...capturingStreams(Buffer.from(input), () => undefined), output, language };
  const limit = new ScriptLimit(timeoutMs);
  const variables = Object.entries(env).flatMap(([name, value]) => (value === undefined ? [] : [[name, `${value}`]]));
  let hasEndedTool = false;
  const runNotingEnd: RunCall = async (call, toolStreams) => {
    const result = await runCall(call, toolStreams);
    hasEndedTool ||= result.exitCode === interruptedExitCode;
    return result;
  };
  const session = testShell(runNotingEnd, { invocation, output }, { variables: Object.fromEntries(variables) });
  const exitCode = await runInTestShell(
    invocation,
    session,
    { name: 'script', text, args: args.map(String) },
    streams,
    limit,
  );
  const texts = { stdout: toText(printed[1].bytes()), stderr: toText(printed[2].bytes()) };
  const isEndedByUs = hasEndedTool && exitCode === interruptedExitCode && !session.stopsAtFailure;
  if (!limit.isReached) return { ...texts, exitCode, hasFailed: exitCode !== 0 && !isEndedByUs };
  const reason = translatorFor(language)([
    'The script did not end within {0} ms. If it needs longer, set timeoutMs',
    `${timeoutMs}`,
  ]);
  throw new ScriptTimeout(reason, texts.stdout, texts.stderr);
}

interface TestShellOptions extends Pick<SessionOptions, 'watcher'> {
  /** Default: the home folder. */
  readonly folder?: string | undefined;
  readonly variables?: Environment;
}

/** A new shell for `cluster.shell` or `kafka-lab test`, on the current simulated computer. */
export function testShell(
  runCall: RunCall,
  { invocation, output }: RunningCommand,
  options: TestShellOptions,
): ShellSession {
  const system = currentHost();
  // A script may remove them, so each script creates them.
  for (const folder of [system.user.homeFolder, system.user.tempFolder])
    system.files.makeFolder(folder, { recursive: true });
  return new ShellSession({
    system,
    folder: options.folder ?? system.user.homeFolder,
    watcher: options.watcher,
    environment: { ...invocation.environment, ...options.variables },
    isInteractive: false,
    simulatesTime: true,
    tools: {
      names: ['kafka-lab', ...toolNames],
      run: (call, streams) => runToolOnTestCluster(runCall, call, streams),
      simulatesDocker: () => true,
      disks: (command) => disksOf(shellDisks({ ...command, output })),
      servers: async () => inCluster((own) => shellServers({ invocation: own, output })),
      clock: () => inCluster((own) => shellClocks.test({ invocation: own, output })),
    },
  });
}

interface ShellScript {
  readonly name: string;
  readonly text: string;
  readonly args: readonly string[];
  /** See `ShellSession.runScript`. */
  readonly setUp?: ((context: Context) => Promise<number>) | undefined;
}

/** Runs a script in a shell from `testShell`, and returns its exit code. */
export function runInTestShell(
  invocation: Invocation,
  session: ShellSession,
  { name, text, args, setUp }: ShellScript,
  streams: Streams,
  limit: ScriptLimit,
): Promise<number> {
  const { sleep, runWithinLimit } = limit;
  const state = changedInvocation(invocation, { ownsProcess: false, sleep, runWithinLimit, workBudget: limit });
  return runWithInvocation(state, async () => {
    const failure = await session.run(shellText(['set', ...optionsInFirstLine(text), '--', ...args]), streams);
    return failure === 0 ? session.runScript(name, text, streams, setUp) : failure;
  }).finally(() => streams.output.flush());
}

async function runToolOnTestCluster(runCall: RunCall, call: StubCall, streams: Streams): Promise<CommandResult> {
  if (needsProcess(call)) {
    const refusal = ['kafka-lab {0} needs a process of its own. Start it with cluster.env', call.argv[0]!] as const;
    streams.output.printMessage(translatorFor(streams.language)(refusal));
    const problem = cannotRun(['kafka-lab {0} needs a process of its own.', call.argv[0]!], shellAdvice);
    return { words: [call.name, ...call.argv], problems: [problem], exitCode: 1 };
  }
  return inCluster(() => runCall(call, streams));
}

/** The shell's own variables do not name the cluster. */
export function inCluster<T>(action: (invocation: Invocation) => T): T {
  return withVariables(clusterVariables, action);
}

function disksOf(disks: ShellDisks): ShellDisks {
  return {
    dirs: () => ({ paths: inCluster(disks.dirs)?.paths ?? [], relativeTo: currentHost().user.homeFolder }),
    status: (path) => inCluster(() => disks.status(path)),
    list: (path) => inCluster(() => disks.list(path)),
    read: (path) => inCluster(() => disks.read(path)),
    removal: disks.removal,
  };
}
