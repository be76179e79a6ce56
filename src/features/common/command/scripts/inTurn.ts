import { type RealTimeCause, realTimeNote } from '../../../../base/text/realTimeNote';
import type { BashScript } from '../../../../host/interfaces/processes';
import { scriptClockCommand } from '../../../../host/process/scriptClock';
import { withChanges } from '../commandStreams';
import type { CommandStreams } from '../context';
import { scriptClockIfReadable } from './shellClock';

/** Runs a command of a script in a real shell: after the earlier jobs, and before the jobs that it wakes. */
export async function runInTurn<T>(
  script: BashScript,
  [first, program]: readonly string[],
  streams: CommandStreams,
  run: (streams: CommandStreams) => Promise<T>,
): Promise<T> {
  const { output, language, invocation } = streams;
  const isClockProgram = first === scriptClockCommand;
  if (invocation.isInTurn || (isClockProgram && program !== 'sleep')) return run(streams);
  const printNote = (cause: RealTimeCause) => {
    output.printMessage(realTimeNote(language, cause));
    output.flush();
  };
  const letJobsWork = async (state: 'starting' | 'ending') => {
    const hasWaited = await script.letJobsWork(state);
    const leftCause = script.takeNote();
    if (leftCause) printNote(leftCause);
    if (hasWaited) return;
    printNote('busy-job');
    script.leaveNote('busy-job');
  };
  if (!isClockProgram && scriptClockIfReadable(streams)) await letJobsWork('starting');
  const result = await withChanges(streams, { isInTurn: true }, run);
  await letJobsWork('ending');
  return result;
}
