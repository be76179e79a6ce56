import { type RealTimeCause, realTimeNote } from '../../../../base/text/realTimeNote';
import type { BashScript } from '../../../../host/interfaces/processes';
import { currentCommand } from '../../../../host/process/commandState';
import { scriptClockCommand } from '../../../../host/process/scriptClock';
import type { Streams } from '../../../../host/terminal/streams';
import { scriptClockIfReadable } from './shellClock';

/** Runs a command of a script in a real shell: after the earlier jobs, and before the jobs that it wakes. */
export async function runInTurn<T>(
  script: BashScript,
  [first, program]: readonly string[],
  { output, language }: Streams,
  run: () => Promise<T>,
): Promise<T> {
  const command = currentCommand();
  const isClockProgram = first === scriptClockCommand;
  if (command.isInTurn || (isClockProgram && program !== 'sleep')) return run();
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
  if (!isClockProgram && scriptClockIfReadable(output)) await letJobsWork('starting');
  command.isInTurn = true;
  const result = await run().finally(() => (command.isInTurn = false));
  await letJobsWork('ending');
  return result;
}
