import { currentHost } from '../../../../host/host';
import type { CommandState } from '../../../../host/interfaces/processes';
import { currentCommand } from '../../../../host/process/commandState';
import { stopwatchMs } from '../../../../host/process/wallClock';
import type { Streams } from '../../../../host/terminal/streams';
import { pause } from '../commandStreams';
import { printHintLine } from '../hints/hint';
import { terminalTranslator } from '../language';
import { manualPath } from '../printing/guidePage';

/** After this time, a person wonders whether the script hangs. */
const noticeAfterMs = 5000;

/** The `pauseForWait` of one command. If a script waits for long, it says why. */
export function pauseWithNotice(streams: Streams): NonNullable<CommandState['pauseForWait']> {
  let firstWaitMs: number | undefined;
  let isNoticeDue = true;
  return (ms, isWoken) => {
    firstWaitMs ??= stopwatchMs();
    const noticeMs = firstWaitMs + noticeAfterMs;
    return pause(streams, ms, () => {
      if (isNoticeDue && stopwatchMs() >= noticeMs) {
        isNoticeDue = false;
        if (currentCommand().caller?.() === 'script') printNotice(streams);
      }
      return isWoken();
    });
  };
}

function printNotice(streams: Streams): void {
  const page = manualPath(currentHost().packageFolder, 'reference/time.md');
  const text = terminalTranslator(streams)([
    'the clock is live, so this script waits as long as on Kafka. To run it without waits, see {0}',
    page,
  ]);
  printHintLine(streams, text);
  streams.output.flush();
}
