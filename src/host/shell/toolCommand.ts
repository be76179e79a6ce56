import type { TestRequest } from '../../base/text/commandResult';
import type { Invocation } from '../interfaces/processes';
import type { StubCall } from '../interfaces/shell';
import { changedInvocation, runWithInvocation } from '../process/commandState';
import { dockerNames } from '../process/dockerNames';
import { Output } from '../terminal/output';
import { InputInterrupted, type Streams } from '../terminal/streams';
import { Collector, isOwnOutput, isTerminal, nullChannel, OwnInput, Pipe } from './channels';
import { expireLimit, limitOfTool } from './clock';
import { type Context, notePrinter, readAll } from './context';
import { brokenPipeExitCode } from './errors';
import { noteResult } from './handling';
import { beginOutcome } from './leads';
import { noteRunningTool } from './runningTools';
import { scratchFile } from './scratchFiles';
import { shellPath, toolArgument } from './shellPaths';
import { letJobsWork, waitsOfTool } from './toolWaits';
import { VisibleFiles } from './visibleFiles';

/** The tool that a command calls, also with a folder and with .sh, .bat or .cmd; undefined if it calls none. */
export function toolNamed(context: Context, command: string): string | undefined {
  const { tools, own } = context.session;
  if (tools.find) return tools.find(command, placeOf(context));
  const name = shellPath(context.state.system, command)
    .replace(/^.*\//s, '')
    .replace(/\.(?:sh|bat|cmd)$/, '');
  if (tools.names.includes(name)) return name;
  // Windows ignores the case of a program's name.
  const program = name.toLowerCase().replace(/\.exe$/, '');
  if (!dockerNames.includes(program) || /\.(?:sh|bat|cmd)$/.test(command)) return undefined;
  const state = changedInvocation(context.process, placeOf(context));
  return runWithInvocation(state, () => tools.simulatesDocker?.({ invocation: state, output: own.streams.output }))
    ? program
    : undefined;
}

function placeOf({ state }: Context): Pick<StubCall, 'folder' | 'environment'> {
  return { folder: state.folder, environment: state.variables.environment() };
}

/** Runs kafka-lab or one of Kafka's tools in this process. */
export async function runToolInShell(context: Context, name: string, args: readonly string[]): Promise<number> {
  const { task, channels, session } = context;
  const argv: string[] = [];
  // The paths in a line for docker are those of a container.
  for (const word of args) argv.push(dockerNames.includes(name) ? word : await argumentFor(context, word));
  task.isInTool = !context.isSleep;
  if (!context.isSleep) await letJobsWork(context, 'starting');
  const place = placeOf(context);
  const forgetInterrupt = () => {
    task.signal = undefined;
    context.process.forgetInterrupt?.();
  };
  const limit = limitOfTool(context);
  // The shell of a container runs inside the limit of `docker exec`.
  const outerLimit = context.process.timeLimit;
  const isTyped = context.state.scriptName === undefined && !context.state.isJob && task.limits.length === 0;
  const outcome = context.watch && !context.isSleep ? beginOutcome(context) : undefined;
  const command = changedInvocation(context.process, {
    ...place,
    ...waitsOfTool(context, limit ? task.sleep : sleepOf(context, [name, ...args])),
    timeLimit: limit ?? outerLimit,
    forgetInterrupt,
    ...(outcome && session.watcher && { test: testRequestOf(context) }),
    caller: () => (isTyped ? 'person' : 'script'),
  });
  const streams = streamsOf(context);
  const kind = channels.get(1)?.sink instanceof Pipe ? 'pipe' : 'file';
  const call = { name, argv, ...place, umask: 0o022, output: streams.isTerminal(1) ? 'terminal' : kind } as const;
  const { time } = context.state.system;
  countTime(context);
  task.scheduler.timers.noteProgress();
  const noteEnd = noteRunningTool(context, [name, ...argv]);
  try {
    const result = await runWithInvocation(command, () => session.tools.run(call, streams, command));
    const { exitCode } = result;
    streams.output.flush();
    if (outcome) noteResult(context, outcome, result);
    if (
      exitCode === 0 &&
      context.state.isJob &&
      name.endsWith('-server-start') &&
      session.tools.servers &&
      argv[0] !== '-daemon'
    )
      await (await import('./commands/processPrograms')).noteServerOfJob(context, name, argv[0]!);
    return exitCode;
  } finally {
    noteEnd();
    task.isInTool = false;
    streams.output.flush();
    task.scheduler.timers.noteProgress();
    time.forgetClock();
    countTime(context);
    if (limit?.isReached) expireLimit(context, limit.untilMs);
    if (outerLimit?.isReached) task.kill(outerLimit.deadline.signal);
    await letJobsWork(context, 'ending');
  }
}

function testRequestOf({ session, isTested }: Context): TestRequest {
  const watcher = session.watcher!;
  return {
    language: watcher.language,
    wantsHint: (words) => watcher.wantsHint(words, isTested === true),
  };
}

/** A tool may replace the cluster or set its clock back, and the time that has passed until then must still count. */
function countTime({ state }: Context): void {
  if (state.system.time.isSimulated || state.scriptName !== undefined) state.system.time.elapsedMs(state);
}

/** A tool opens its files through the host, which does not know the shell's devices. */
async function argumentFor(context: Context, word: string): Promise<string> {
  const { system } = context.state;
  if (word === '/dev/stdin') return scratchFile(context, await readAll(context));
  if (word === '/dev/null' && !system.files.exists(word)) return scratchFile(context, new Uint8Array());
  const moved = toolArgument(system, word);
  // On Windows, /tmp is the user's folder for such files, but a simulated disk has its own /tmp.
  return moved !== word && new VisibleFiles(context).isOnDisks(word) ? word : moved;
}

/** With bash, `consumer | head` ends only at the next record. Here the consumer ends as soon as it would wait. */
function sleepOf({ task, channels }: Context, words: readonly string[]): Invocation['sleep'] {
  const programs = dockerNames.includes(words[0]!) ? words : words.slice(0, 1);
  if (!programs.some((each) => /-consumer(?:\.sh)?$/.test(each))) return task.sleep;
  const isUseless = () => channels.get(1)?.sink?.isReaderGone === true;
  return async (ms, shouldWake) => {
    const signal = await task.sleep(ms, () => isUseless() || (shouldWake?.() ?? false));
    return signal ?? (ms > 0 && isUseless() ? brokenPipeExitCode : undefined);
  };
}

function streamsOf(context: Context): Streams {
  const { channels, session } = context;
  const { progress, ...inherited } = session.own.streams;
  const source = channels.get(0)?.source ?? nullChannel.source!;
  // The progress line would be in the way of the other commands of a pipeline.
  const isAlone =
    isOwnOutput(channels, 1) && isOwnOutput(channels, 2) && !(source instanceof Pipe && !source.isWriterDone);
  return {
    ...inherited,
    ...(isAlone && progress && { progress }),
    ...(source instanceof OwnInput ? { readInput: () => source.readAll() } : wholeInputOf(context)),
    takeInput: () => {
      const chunk = source.take();
      if (typeof chunk !== 'string') context.task.scheduler.timers.noteProgress();
      return chunk;
    },
    output: isAlone && !session.watcher ? inherited.output : outputTo(context),
    isTerminal: (stream) => isTerminal(channels.get(stream)),
  };
}

function wholeInputOf(context: Context): Pick<Streams, 'waitForInput' | 'readInput'> {
  let input: Uint8Array = new Uint8Array();
  return {
    waitForInput: async (reader) => {
      if (reader === 'takeInput') return;
      const source = context.channels.get(0)?.source ?? nullChannel.source!;
      const collector = new Collector();
      for (let chunk = source.take(); chunk !== 'end'; chunk = source.take()) {
        if (chunk !== 'nothing') collector.write(chunk);
        else if (await context.task.sleep(Number.POSITIVE_INFINITY, () => source.isReady()))
          throw new InputInterrupted();
      }
      input = collector.bytes();
    },
    readInput: () => input,
  };
}

function outputTo(context: Context): Output {
  return new Output((stream, bytes) => {
    notePrinter(context);
    const sink = context.channels.get(stream)?.sink;
    if (!sink) throw new Error('Bad file descriptor');
    if (sink.isReaderGone) throw Object.assign(new Error('Broken pipe'), { code: 'EPIPE' });
    sink.write(new Uint8Array(bytes));
  });
}
