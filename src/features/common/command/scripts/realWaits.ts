import { currentHost } from '../../../../host/host';
import type { CommandState } from '../../../../host/interfaces/processes';
import { currentCommand } from '../../../../host/process/commandState';
import { stopwatchMs } from '../../../../host/process/wallClock';
import type { Streams } from '../../../../host/terminal/streams';
import { pause } from '../commandStreams';
import { printHintLine } from '../hints/hint';
import { terminalTranslator } from '../language';
import { manualPath } from '../printing/guidePage';
import { printOwnMessage } from '../printing/ownText';

/** After this time, a person wonders whether the script hangs. */
const noticeAfterMs = 5000;

/**
 * The `pauseForWait` of one command. If a script waits for long, it says why.
 * @param isTool Kafka's tools print nothing of ours into a pipe
 */
export function pauseWithNotice(streams: Streams, isTool: boolean): NonNullable<CommandState['pauseForWait']> {
  let firstWaitMs: number | undefined;
  let isNoticeDue = true;
  return (ms, isWoken) => {
    firstWaitMs ??= stopwatchMs();
    const noticeMs = firstWaitMs + noticeAfterMs;
    return pause(streams, ms, () => {
      if (isNoticeDue && stopwatchMs() >= noticeMs) {
        isNoticeDue = false;
        if (currentCommand().caller?.() === 'script') printNotice(streams, isTool);
      }
      return isWoken();
    });
  };
}

function printNotice(streams: Streams, isTool: boolean): void {
  const page = manualPath(currentHost().packageFolder, 'reference/time.md');
  const text = terminalTranslator(streams)([
    'the clock is live, so this script waits as long as on Kafka. To run it without waits, see {0}',
    page,
  ]);
  const isSilenced = streams.hidesHints || currentCommand().environment.KAFKA_LAB_NO_HINTS;
  if (isTool || streams.isTerminal(2)) printHintLine(streams, text);
  else if (!isSilenced) {
    printOwnMessage(streams, `kafka-lab: ${text}`);
    printOwnMessage(streams, terminalTranslator(streams)(['See what it waits for: {0}', 'kafka-lab status']));
  }
  streams.output.flush();
}
