import { toBytes, toText } from '../../base/bytes';
import { translatorFor } from '../../base/text/language';
import { PhraseError } from '../../base/text/phrase';
import { shellText } from '../../base/text/shell';
import { decodedText, isWindowsText } from '../../base/text/textEncoding';
import type { CommandState } from '../../host/interfaces/processes';
import type { ShellDisks, StubCall } from '../../host/interfaces/shell';
import { posixPaths } from '../../host/memory/posixPaths';
import { currentCommand, runWithState } from '../../host/process/commandState';
import { dockerNames } from '../../host/process/dockerNames';
import { Collector } from '../../host/shell/channels';
import { optionsInFirstLine } from '../../host/shell/commands/scripts';
import { ShellSession } from '../../host/shell/shellSession';
import { Output } from '../../host/terminal/output';
import { capturingStreams, type Streams } from '../../host/terminal/streams';
import { toolNames } from '../../kafka/tools/registry';
import { shellClock } from '../command/shellClock';
import { shellDisks } from '../command/shellDisks';
import { type Call, needsProcess } from './arguments';
import { type ScriptFiles, scriptUser } from './scriptFiles';
import { ScriptTime } from './scriptTime';
import type { RunResult, ShellOptions } from './types';

const defaultTimeoutMs = 30_000;
const fixedVariables = { HOME: scriptUser.homeFolder, USER: scriptUser.name, PATH: '/usr/bin:/bin', LANG: 'C.UTF-8' };
/** These commands of kafka-lab open files by themselves. In others, a path is data or is on a simulated disk. */
const fileCommands = ['export', 'import', 'init', 'lab', 'log', 'timeline'];
/** The paths in these commands of docker are those of a container. */
const containerCommands = ['exec', 'run'];

/** What a script needs from its cluster. */
export interface ScriptCluster {
  readonly files: ScriptFiles;
  /** The state of a command that uses the cluster, with these further variables. */
  stateWith(variables: CommandState['environment']): CommandState;
  runTool(state: CommandState, call: Call, streams: Streams): Promise<number>;
}

/** The text of a script from any editor. */
export function scriptText(script: string | Uint8Array): string {
  const bytes = typeof script === 'string' ? toBytes(script) : script;
  return isWindowsText(bytes) ? decodedText(bytes) : toText(bytes);
}

/** Runs the script of `cluster.shell` in a new shell. @throws PhraseError if it does not end in time */
export async function runTestScript(cluster: ScriptCluster, text: string, options: ShellOptions): Promise<RunResult> {
  const { input = '', language = 'en', args = [], env = {}, timeoutMs = defaultTimeoutMs } = options;
  const printed = { 1: new Collector(), 2: new Collector() };
  const output = new Output((stream, bytes) => printed[stream].write(new Uint8Array(bytes)));
  const streams = { ...capturingStreams(Buffer.from(input), () => undefined), output, language };
  const inCluster = <T>(action: () => T) => runWithState(cluster.stateWith({}), action);
  const clock = () => inCluster(() => shellClock(output));
  const time = new ScriptTime(() => clock()?.nowMs, timeoutMs);
  const variables = Object.entries(env).flatMap(([name, value]) => (value === undefined ? [] : [[name, `${value}`]]));
  const { system } = cluster.files;
  // A script may remove them, so each script creates them.
  for (const folder of [scriptUser.homeFolder, scriptUser.tempFolder])
    system.files.makeFolder(folder, { recursive: true });
  const session = new ShellSession({
    system,
    folder: scriptUser.homeFolder,
    environment: { ...fixedVariables, ...Object.fromEntries(variables) },
    isInteractive: false,
    extraPrograms: time.programs,
    tools: {
      names: ['kafka-lab', ...toolNames],
      run: (call, toolStreams) => runTool(cluster, time, call, toolStreams),
      simulatesDocker: () => true,
      disks: () => disksOf(shellDisks(output), inCluster),
      clock,
    },
  });
  const exitCode = await runWithState({ ...cluster.stateWith({}), sleep: time.sleepOfShell }, async () => {
    const failure = await session.run(
      shellText(['set', ...optionsInFirstLine(text), '--', ...args.map(String)]),
      streams,
    );
    if (failure !== 0) return failure;
    return session.runScript('script', text, streams);
  });
  output.flush();
  if (time.hasReachedLimit)
    throw new PhraseError(['The script did not end within {0} ms. If it needs longer, set timeoutMs', `${timeoutMs}`]);
  return { stdout: toText(printed[1].bytes()), stderr: toText(printed[2].bytes()), exitCode };
}

async function runTool(cluster: ScriptCluster, time: ScriptTime, call: StubCall, streams: Streams): Promise<number> {
  const { files } = cluster;
  if (needsProcess(call)) {
    const refusal = ['kafka-lab {0} needs a process of its own. Start it with cluster.env', call.argv[0]!] as const;
    streams.output.printMessage(translatorFor(streams.language)(refusal));
    return 1;
  }
  const state: CommandState = {
    ...cluster.stateWith(call.environment),
    folder: files.realPath(call.folder),
    readFile: files.readInScript,
    sleep: time.sleepOfTool(currentCommand().sleep),
  };
  const opensFiles =
    call.name === 'kafka-lab'
      ? call.argv.some((word) => fileCommands.includes(word))
      : dockerNames.includes(call.name) && !call.argv.some((word) => containerCommands.includes(word));
  const withRealPath = (word: string) => {
    const [, option = '', path] = /^(--[\w-]+=)?((?:\/|\.\.\/).*)/s.exec(word) ?? [];
    return path === undefined ? word : option + files.realPath(posixPaths.resolve(call.folder, path));
  };
  const takeInput = () => {
    const chunk = streams.takeInput();
    if (typeof chunk !== 'string') time.noteProgress();
    return chunk;
  };
  time.noteProgress();
  const argv = opensFiles ? call.argv.map(withRealPath) : call.argv;
  return cluster
    .runTool(state, { name: call.name, argv }, { ...streams, takeInput })
    .finally(() => time.noteProgress());
}

/** The shell asks with its own variables, which do not name the cluster. */
function disksOf(disks: ShellDisks, inCluster: <T>(action: () => T) => T): ShellDisks {
  return {
    dirs: () => ({ paths: inCluster(disks.dirs)?.paths ?? [], relativeTo: scriptUser.homeFolder }),
    status: (path) => inCluster(() => disks.status(path)),
    list: (path) => inCluster(() => disks.list(path)),
    read: (path) => inCluster(() => disks.read(path)),
    removal: disks.removal,
  };
}
