import { currentHost } from '../../../../host/host';
import { stopwatchMs } from '../../../../host/process/wallClock';
import type { WaitState } from '../../../../storage/sessions/waits';
import { pause } from '../commandStreams';
import type { CommandStreams } from '../context';
import { printHintLine } from '../hints/hint';
import { terminalTranslator } from '../language';
import { manualPath } from '../printing/guidePage';
import { printOwnMessage } from '../printing/ownText';

/** After this time, a person wonders whether the script hangs. */
const noticeAfterMs = 5000;

/**
 * The `pause` for the waits of one command. If a script waits for long, it says why.
 * @param isTool Kafka's tools print nothing of ours into a pipe
 */
export function pauseWithNotice(streams: CommandStreams, isTool: boolean): NonNullable<WaitState['pause']> {
  let firstWaitMs: number | undefined;
  let isNoticeDue = true;
  return (ms, isWoken) => {
    firstWaitMs ??= stopwatchMs();
    const noticeMs = firstWaitMs + noticeAfterMs;
    return pause(streams, ms, () => {
      if (isNoticeDue && stopwatchMs() >= noticeMs) {
        isNoticeDue = false;
        if (streams.invocation.caller?.() === 'script') printNotice(streams, isTool);
      }
      return isWoken();
    });
  };
}

function printNotice(streams: CommandStreams, isTool: boolean): void {
  const page = manualPath(streams.invocation, currentHost().packageFolder, 'reference/time.md');
  const text = terminalTranslator(streams)([
    'the clock is live, so this script waits as long as on Kafka. To run it without waits, see {0}',
    page,
  ]);
  const isSilenced = streams.hidesHints || streams.invocation.environment.KAFKA_LAB_NO_HINTS;
  if (isTool || streams.isTerminal(2)) printHintLine(streams, text);
  else if (!isSilenced) {
    printOwnMessage(streams, `kafka-lab: ${text}`);
    printOwnMessage(streams, terminalTranslator(streams)(['See what it waits for: {0}', 'kafka-lab status']));
  }
  streams.output.flush();
}
