import { unlessFailed } from '../../../base/unlessFailed';
import { currentCommand } from '../../../host/process/commandState';
import { realProgramCodes } from '../../../host/process/scriptClock';
import { durationMs } from '../../../host/shell/commands/options';
import type { Streams } from '../../../host/terminal/streams';
import { bashScriptAround } from '../../common/command/scriptSleep';
import { shellClocks } from '../../common/command/shellClock';
import { runDate } from './scriptDate';

/** A loop that its script has left behind must not run at full speed. */
const leftBehindWaitMs = 1000;

/**
 * `sleep` and `date` for a real bash.
 * @param argv the program's name, its process id, and its arguments
 */
export async function runClockProgram(
  [name, id, ...args]: readonly string[],
  streams: Streams,
  runKafkaLab: (argv: readonly string[]) => Promise<number>,
): Promise<number> {
  const clock = shellClocks.user(streams.output);
  if (!clock?.advance) return realProgramCodes.otherClock;
  if (args.includes('--help') || args.includes('--version')) return realProgramCodes.onlyThisCall;
  if (name === 'date') return runDate(clock, args, streams);
  const ms = unlessFailed(() => args.map((each) => durationMs(each)).reduce((sum, each) => sum + each));
  const sleeper = bashScriptAround()?.newSleeper(() => clock.nowMs);
  if (!sleeper || ms === undefined || !Number.isFinite(ms)) return realProgramCodes.onlyThisCall;
  try {
    const signal = await sleeper.sleep(ms);
    if (signal !== undefined) return signal;
    if (!sleeper.isInScript(Number(id))) {
      sleeper.end();
      return (await currentCommand().sleep(Math.min(ms, leftBehindWaitMs))) ?? 0;
    }
    // Other commands may have moved the clock during the wait.
    const movedMs = (shellClocks.user(streams.output)?.nowMs ?? Number.POSITIVE_INFINITY) - clock.nowMs;
    const restMs = Math.round(ms - Math.max(0, movedMs));
    return restMs > 0 ? await runKafkaLab(clock.advance(restMs).slice(1)) : 0;
  } finally {
    sleeper.end();
  }
}
