import { printEnvelope } from '../../../base/text/envelope';
import { timeText } from '../../../base/text/timeText';
import { runWaiting } from '../../../base/waiting';
import type { ClockMode } from '../../../storage/sessions/clock';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { passTime } from '../../../storage/sessions/passTime';
import type { CliContext } from '../../common/command/context';
import { printHintLine } from '../../common/command/hints/hint';
import { localized } from '../../common/command/language';
import type { FormatOption } from '../../common/command/printing/output';
import { clockDistanceHint } from './clockDistance';

/** While a producer has unfinished records, a simulated clock moves in steps of this time, ms. */
const writerStepMs = 1000;
/** Steps take real time. This many are enough for the default of delivery.timeout.ms. */
const maxWriterSteps = 150;
/** The longest wait for a producer after a step, in ms of real time. */
const maxWriterWaitMs = 5000;

/** `kafka-lab clock show` */
export function showClock(context: CliContext, options: FormatOption): void {
  const session = context.open();
  const { mode, nowMs } = session.read((view) => ({ mode: session.clock().mode, nowMs: view.nowMs }));
  const text =
    mode === 'live' ? '{0} (live: it follows the wall clock)' : '{0} (simulated: it moves only when something waits)';
  if (options.format === 'json') printEnvelope(context.print, 'clock', { mode, nowMs });
  else context.out(localized(context, [text, timeText(nowMs)]));
  const distance = clockDistanceHint(session.clock());
  if (distance) printHintLine(context.streams, localized(context, distance));
}

/** `kafka-lab clock advance` */
export async function advanceClock(context: CliContext, ms: number): Promise<void> {
  const session = context.open();
  session.waits.useRealTime(false);
  const hasWriters = session.clock().mode !== 'live' && Number.isFinite(session.waitingWriters.workedMs);
  const movesInSteps = hasWriters && !context.invocation.isInner && session.waits.beginPauses();
  const leftMs = movesInSteps ? await stepWhileWritersWait(context, session, ms) : ms;
  if (leftMs !== undefined) await runWaiting(passTime(session, leftMs, context.wallClock));
}

/** Lets running producers retry after each step. Returns the rest of the time, or undefined after Ctrl-C. */
async function stepWhileWritersWait(
  context: CliContext,
  session: ClusterSession,
  ms: number,
): Promise<number | undefined> {
  const { waitingWriters } = session;
  const readNowMs = () => session.read((view) => view.nowMs);
  const endMs = readNowMs() + ms;
  // A producer's own retries move the clock too.
  const leftMs = () => Math.max(0, endMs - readNowMs());
  for (let step = 0; step < maxWriterSteps && leftMs() > 0 && Number.isFinite(waitingWriters.workedMs); step++) {
    await runWaiting(session.waits.sleep(Math.min(writerStepMs, leftMs())));
    const { nowMs } = session.view;
    const waitEndMs = context.wallClock() + maxWriterWaitMs;
    if ((await context.pause(maxWriterWaitMs, () => waitingWriters.workedMs >= nowMs)) === 'interrupted')
      return undefined;
    if (context.wallClock() >= waitEndMs) break;
  }
  return leftMs();
}

/** `kafka-lab clock manual`, `clock script` and `clock live` */
export function chooseClockMode(context: CliContext, mode: ClockMode): void {
  context.open().setClockMode(mode);
}
