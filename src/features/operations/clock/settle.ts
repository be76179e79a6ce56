import { durationPhrase } from '../../../base/text/durations';
import { loadPaint } from '../../../base/text/paint';
import { fixedCommand, type Phrase } from '../../../base/text/phrase';
import { runWaiting } from '../../../base/waiting';
import { zooKeeperNotes } from '../../../sim/story/zooKeeperFailure';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { waitForClients } from '../../../storage/sessions/passTime';
import { assertChecks, parseChecks } from '../../common/checks/assert';
import { evaluateCheck } from '../../common/checks/check';
import { type CliContext, CliUsageError } from '../../common/command/context';
import { isFreePlay } from '../../common/command/hints/freePlay';
import { showsHints } from '../../common/command/hints/hint';
import { terminalCanvas } from '../../common/command/printing/canvas';
import { eventLines, eventOverview } from '../../views/status/events';

export interface SettleOptions {
  readonly until?: readonly string[];
  /** Cluster time, ms. */
  readonly limit?: number;
}

/** Two of the controller's checks for preferred leaders fit into this time. */
const defaultLimitMs = 600_000;
/** With their causes, this many events fit a terminal of 24 rows. */
const maxEvents = 6;

/** `kafka-lab settle` */
export async function settleCluster(context: CliContext, { until, limit }: SettleOptions): Promise<void> {
  if (limit !== undefined && !until) throw new CliUsageError(['--limit needs --until']);
  const checks = until && parseChecks(until);
  const session = context.open();
  session.waits.useRealTime(false);
  // In free play, the report of every change says what has happened.
  const tellsEvents = showsHints(context.streams) && !isFreePlay(context.streams);
  const start = tellsEvents && session.read((view) => [view.nowMs, view.past.nextOffset()] as const);
  const havePassed = () => checks!.every((check) => evaluateCheck(session.view, check).passed);
  if (checks) await runWaiting(session.waits.until(havePassed, limit ?? defaultLimitMs));
  else await runWaiting(session.waits.untilSettled());
  // Consumers in other processes need real time to react to the new cluster time.
  waitForClients(session, context.wallClock);
  if (start) await printWhatHappened(context, session, ...start);
  if (until) await assertChecks(context, until, { format: 'text' });
}

async function printWhatHappened(
  context: CliContext,
  session: ClusterSession,
  startMs: number,
  firstOffset: number,
): Promise<void> {
  // Standard error would show colour codes as text.
  const canvas = { ...(await terminalCanvas(context)), paint: await loadPaint(undefined) };
  const { translate } = canvas;
  const [movedMs, groups] = session.read(
    (view) => [view.nowMs - startMs, view.events.groupedSince(firstOffset, translate)] as const,
  );
  const hasMore = groups.length > maxEvents;
  const moved: Phrase = hasMore
    ? [
        'The clock moved by {0}. These are the last events. See all: {1}',
        durationPhrase(movedMs),
        fixedCommand`kafka-lab events`,
      ]
    : ['The clock moved by {0}.', durationPhrase(movedMs)];
  // A live clock moves a little while the command runs.
  context.err(translate(groups.length === 0 && movedMs < 500 ? ['There was nothing to wait for.'] : moved));
  const events = groups.slice(-maxEvents).map((group) => eventOverview(group, translate));
  for (const line of eventLines(events, canvas)) context.err(line);
  for (const note of session.read(zooKeeperNotes)) context.err(translate(note));
}
