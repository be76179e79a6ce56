import { toText } from '../../../base/bytes';
import { translatorFor } from '../../../base/text/language';
import { shellLine, shellText } from '../../../base/text/shell';
import { userText, withPlainLines } from '../../../base/text/userText';
import { currentHost } from '../../../host/host';
import type { ShellDisks, StubCall } from '../../../host/interfaces/shell';
import { currentCommand, runWithState } from '../../../host/process/commandState';
import { interruptedExitCode } from '../../../host/process/exitCodes';
import { Collector } from '../../../host/shell/channels';
import { optionsInFirstLine } from '../../../host/shell/commands/scripts';
import type { ScriptWatcher } from '../../../host/shell/context';
import { ShellSession } from '../../../host/shell/shellSession';
import { Output } from '../../../host/terminal/output';
import { capturingStreams, type Streams } from '../../../host/terminal/streams';
import { toolNames } from '../../../kafka/tools/registry';
import { shellClocks } from '../../common/command/scripts/shellClock';
import { shellDisks } from '../../common/command/scripts/shellDisks';
import { type Call, needsProcess } from './arguments';
import { ScriptLimit, ScriptTimeout } from './scriptLimit';
import { clusterVariables } from './testComputer';
import type { RunResult, ShellOptions } from './types';

const defaultTimeoutMs = 30_000;

/** Runs kafka-lab or one of Kafka's tools as the current command. */
type RunCall = (call: Call, streams: Streams) => Promise<number>;

export interface ScriptResult extends RunResult {
  /** We end a command that would wait for ever. That is no failure, unless `set -e` skips the rest of the script. */
  readonly hasFailed: boolean;
}

/** The text of a script from any editor. @throws UnknownEncoding */
export function scriptText(script: string | Uint8Array): string {
  return typeof script === 'string' ? withPlainLines(script) : userText(script, 'script');
}

/** A script of `kafka-lab test`. Its errors go to its standard output, in their order. */
interface TestedFile {
  readonly name: string;
  readonly folder: string;
  readonly watcher: ScriptWatcher;
}

/** Runs the script of `cluster.shell` or `kafka-lab test` in a new shell. @throws ScriptTimeout */
export async function runTestScript(
  runCall: RunCall,
  text: string,
  options: ShellOptions,
  file?: TestedFile,
): Promise<ScriptResult> {
  const { input = '', language = 'en', args = [], env = {}, timeoutMs = defaultTimeoutMs } = options;
  const printed = { 1: new Collector(), 2: new Collector() };
  const output = new Output((stream, bytes) => printed[file ? 1 : stream].write(new Uint8Array(bytes)));
  const streams = { ...capturingStreams(Buffer.from(input), () => undefined), output, language };
  const limit = new ScriptLimit(timeoutMs);
  const { sleep, runWithinLimit } = limit;
  const variables = Object.entries(env).flatMap(([name, value]) => (value === undefined ? [] : [[name, `${value}`]]));
  const system = currentHost();
  // A script may remove them, so each script creates them.
  for (const folder of [system.user.homeFolder, system.user.tempFolder])
    system.files.makeFolder(folder, { recursive: true });
  let hasEndedTool = false;
  const session = new ShellSession({
    system,
    folder: file?.folder ?? system.user.homeFolder,
    watcher: file?.watcher,
    environment: { ...currentCommand().environment, ...Object.fromEntries(variables) },
    isInteractive: false,
    simulatesTime: true,
    tools: {
      names: ['kafka-lab', ...toolNames],
      run: async (call, toolStreams) => {
        if (file && needsProcess(call)) file.watcher.noteMissing(shellLine`kafka-lab ${call.argv[0]!}`);
        const toolExitCode = await runToolOnTestCluster(runCall, call, toolStreams);
        hasEndedTool ||= toolExitCode === interruptedExitCode;
        return toolExitCode;
      },
      simulatesDocker: () => true,
      disks: () => disksOf(shellDisks(output)),
      clock: () => inCluster(() => shellClocks.test(output)),
    },
  });
  const exitCode = await runWithState({ ...currentCommand(), ownsProcess: false, sleep, runWithinLimit }, async () => {
    const failure = await session.run(
      shellText(['set', ...optionsInFirstLine(text), '--', ...args.map(String)]),
      streams,
    );
    if (failure !== 0) return failure;
    return session.runScript(file?.name ?? 'script', text, streams);
  });
  output.flush();
  const texts = { stdout: toText(printed[1].bytes()), stderr: toText(printed[2].bytes()) };
  const isEndedByUs = hasEndedTool && exitCode === interruptedExitCode && !session.stopsAtFailure;
  if (!limit.isReached) return { ...texts, exitCode, hasFailed: exitCode !== 0 && !isEndedByUs };
  const reason = translatorFor(language)([
    'The script did not end within {0} ms. If it needs longer, set timeoutMs',
    `${timeoutMs}`,
  ]);
  throw new ScriptTimeout(reason, texts.stdout, texts.stderr);
}

async function runToolOnTestCluster(runCall: RunCall, call: StubCall, streams: Streams): Promise<number> {
  if (needsProcess(call)) {
    const refusal = ['kafka-lab {0} needs a process of its own. Start it with cluster.env', call.argv[0]!] as const;
    streams.output.printMessage(translatorFor(streams.language)(refusal));
    return 1;
  }
  return inCluster(() => runCall(call, streams));
}

/** The shell's own variables do not name the cluster. */
function inCluster<T>(action: () => T): T {
  const command = currentCommand();
  return runWithState({ ...command, environment: { ...command.environment, ...clusterVariables } }, action);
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
