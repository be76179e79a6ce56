import { realProgramCodes } from '../../../host/process/scriptClock';
import type { CommandStreams } from '../../common/command/context';
import { shellClocks } from '../../common/command/scripts/shellClock';
import { runSleep, runTimeout } from './bashWaits';
import { runDate } from './scriptDate';

/**
 * `sleep`, `timeout` and `date` for a real bash.
 * @param argv the program's name, its process id, and its arguments
 */
export async function runClockProgram(
  [name, id, ...args]: readonly string[],
  streams: CommandStreams,
  runKafkaLab: (argv: readonly string[], streams: CommandStreams) => Promise<number>,
): Promise<number> {
  const call = { parentId: Number(id), args, streams, runKafkaLab };
  if (name === 'timeout') return runTimeout(call);
  const clock = shellClocks.user(streams);
  if (!clock?.advance) return realProgramCodes.otherClock;
  if (args.includes('--help') || args.includes('--version')) return realProgramCodes.onlyThisCall;
  if (name === 'date') return runDate(clock, args, streams);
  return runSleep(call, clock.nowMs);
}
