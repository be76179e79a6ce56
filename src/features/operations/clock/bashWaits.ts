import { passedSleepNote, realTimeNote } from '../../../base/text/realTimeNote';
import { unlessFailed } from '../../../base/unlessFailed';
import { currentHost } from '../../../host/host';
import { bashScriptAround } from '../../../host/process/commandState';
import { interruptedExitCode } from '../../../host/process/exitCodes';
import { realProgramCodes } from '../../../host/process/scriptClock';
import { sleepMs } from '../../../host/shell/commands/options';
import { parseTimeout } from '../../../host/shell/commands/timeoutCall';
import { currentPaths } from '../../../storage/locations/clusterPaths';
import { withChanges } from '../../common/command/commandStreams';
import type { CommandStreams } from '../../common/command/context';
import { bashTimeoutAround } from '../../common/command/scripts/bashScript';
import { scriptClockIfReadable, shellClocks } from '../../common/command/scripts/shellClock';

/** A call of our `sleep` or `timeout` program in a real bash. */
interface WaitCall {
  /** The program's process. */
  readonly parentId: number;
  readonly args: readonly string[];
  readonly streams: CommandStreams;
  readonly runKafkaLab: (argv: readonly string[], streams: CommandStreams) => Promise<number>;
}

/** A loop that its script has left behind must not run at full speed. */
const leftBehindWaitMs = 1000;

export async function runSleep(call: WaitCall, startMs: number): Promise<number> {
  const ms = unlessFailed(() => sleepMs(call.args));
  if (ms === undefined || !bashScriptAround(call.streams.invocation)) return realProgramCodes.onlyThisCall;
  return sleepUntil(call, startMs, startMs + Math.round(ms));
}

async function sleepUntil(call: WaitCall, startMs: number, endMs: number): Promise<number> {
  const { invocation } = call.streams;
  const timeout = bashTimeoutAround(invocation);
  const untilMs = Math.min(endMs, timeout?.deadline.atMs ?? endMs);
  if (!Number.isFinite(untilMs)) return realProgramCodes.onlyThisCall;
  let isOverdue = false;
  const sleeper = bashScriptAround(invocation)!.newSleeper(
    () => startMs,
    (cause) => {
      if (cause === 'moved-clock') isOverdue = true;
      else call.streams.output.printMessage(realTimeNote(call.streams.language, cause));
      call.streams.output.flush();
    },
  );
  try {
    const ending = await sleeper.sleepForProgram(Math.max(0, untilMs - startMs), call.parentId);
    if (ending === 'left-behind') {
      sleeper.end();
      return (await invocation.sleep(Math.min(endMs - startMs, leftBehindWaitMs))) ?? 0;
    }
    if (ending !== undefined) return ending;
    const exitCode = await moveClockTo(call, untilMs, isOverdue, untilMs - startMs);
    if (exitCode !== 0 || timeout?.deadline.atMs !== untilMs) return exitCode;
    await timeout.expire();
    // A shell reacts to SIGINT only after its child has ended.
    if ((await invocation.sleep(0)) === interruptedExitCode) return interruptedExitCode;
  } finally {
    sleeper.end();
  }
  // Node cannot see whether the script ignores the signal. If it does, the parent is still there.
  return withChanges(call.streams, { sleep: async () => undefined }, (streams) =>
    sleepUntil({ ...call, streams }, untilMs, endMs),
  );
}

/**
 * Prints two lines for the program. The first has this process's id and the number of words before the command, or one
 * of `realProgramCodes`. The second has the exit code, unless the command's own applies.
 */
export async function runTimeout(call: WaitCall): Promise<number> {
  const { output } = call.streams;
  const print = (stream: 1 | 2, text: string) => {
    output.write(stream, text);
    output.flush();
  };
  const clock = shellClocks.user(call.streams);
  const script = bashScriptAround(call.streams.invocation);
  const timeout = unlessFailed(() => parseTimeout(call.args));
  if (!clock || !script || !timeout) {
    print(1, `${clock ? realProgramCodes.onlyThisCall : realProgramCodes.otherClock}\n`);
    return 0;
  }
  const { ownId, exists } = currentHost().processes;
  const lastSignal = await script.watchTimeout({
    parentId: call.parentId,
    clusterPath: currentPaths.path,
    deadlines: timeout.signals.map(({ afterMs, signal }) => ({ atMs: clock.nowMs + afterMs, signal })),
    sparesChildren: timeout.sparesChildren,
    nowMs: () => (scriptClockIfReadable(call.streams) ?? clock).nowMs,
    startCommand: () => print(1, `${ownId} ${call.args.length - timeout.words.length}\n`),
    moveClockTo: async (atMs, isOverdue) => void (await moveClockTo(call, atMs, isOverdue)),
    onSignal: (signal) => print(2, timeout.reportOf(signal)),
  });
  if (exists(call.parentId)) print(1, `${timeout.exitCodeAfter(lastSignal) ?? ''}\n`);
  return 0;
}

/** Other commands may have moved the clock during the wait. */
async function moveClockTo(
  { streams, runKafkaLab }: WaitCall,
  untilMs: number,
  isOverdue: boolean,
  maxMs = Number.POSITIVE_INFINITY,
): Promise<number> {
  // Only a sleep has a length. The watcher of a `timeout` must go on to send its signal.
  const isSleep = Number.isFinite(maxMs);
  const clock = isSleep ? shellClocks.user(streams) : scriptClockIfReadable(streams);
  const restMs = Math.min(maxMs, untilMs - (clock?.nowMs ?? untilMs));
  if (restMs < 0 && isSleep) streams.output.printMessage(passedSleepNote(streams.language, -restMs));
  if (!clock?.advance || restMs <= 0) return 0;
  if (isOverdue) {
    streams.output.printMessage(realTimeNote(streams.language));
    bashScriptAround(streams.invocation)?.leaveNote('moved-clock');
  }
  streams.output.flush();
  const words = clock.advance(restMs).slice(1);
  return withChanges(streams, { isSleepOfScript: true }, (own) => runKafkaLab(words, own));
}
