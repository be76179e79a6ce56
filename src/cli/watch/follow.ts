import { LogTail } from '../../nodeLogs/logTail';
import { fileMark } from '../../runtime/fileMark';
import type { Screen } from '../../runtime/terminalScreen';
import type { WakeUp } from '../../runtime/wakeUp';
import { NoClusterError } from '../../store/fileErrors';
import { cutLine } from '../../text/columns';
import type { Tell } from '../../text/phrase';
import { visible } from '../../text/visible';
import type { CliContext } from '../context';
import { noClusterHere } from '../elsewhere';
import type { ClusterOverview } from '../overview/overview';
import { sleepUntilChange } from '../sleepUntilChange';
import { headLines, type Ink, screenLines } from './layout';
import { type Found, look } from './look';
import { Past } from './past';
import { afterKey, firstWishes, type Wishes } from './wishes';

/** How often the screen updates a live clock, and checks whether the user has started or left a lab, ms. */
const secondMs = 1000;

/**
 * Shows the cluster on a screen until the user ends it. The cluster's file is open only while it is read, so that other
 * commands can replace it. If the user starts or leaves a lab, the screen changes to that cluster.
 */
export async function follow(context: CliContext, screen: Screen, wakeUp: WakeUp, ink: Ink): Promise<void> {
  const past = new Past();
  const view = new WatchedCluster(context, past, ink.tell, new LogTail(context.installedAt));
  const printed = (line: string) => context.colour?.printed(line) ?? visible(line);
  const fitted = (lines: readonly string[]) => lines.map((line) => cutLine(printed(line), screen.columns));
  let drawn = '';
  let lines: readonly string[] = [];
  try {
    do {
      for (const key of screen.takeKeys()) view.press(key, screen.rows);
      if (view.wishes.hasEnded) return;
      const isOther = view.lookAgain(screen.rows);
      const size = `${screen.columns} ${screen.rows}`;
      const state = `${size} ${view.seconds}`;
      if (!isOther && state === drawn) continue;
      const { found, wishes } = view;
      if (typeof found === 'string') lines = fitted([found, '', ink.tell(['q quit'])]);
      else {
        const seen = { ...found, overview: later(found.overview, view.seconds * secondMs) };
        const isClockAlone = !isOther && drawn.startsWith(`${size} `) && !hasRunningSessions(found.overview);
        // If only the clock has moved, draw only the head: that costs less than the whole screen every second.
        const head = isClockAlone ? fitted(headLines(seen, ink, screen)) : [];
        lines = isClockAlone ? [...head, ...lines.slice(head.length)] : fitted(screenLines(seen, wishes, ink, screen));
      }
      drawn = state;
      screen.draw(lines);
    } while (await sleepUntilChange(context, wakeUp, typeof view.found === 'string' ? undefined : view.path));
  } finally {
    past.close();
  }
}

/** The last overview of the cluster, and the user's choices. */
class WatchedCluster {
  wishes: Wishes = firstWishes;
  /** If there is no cluster, the message about that. */
  found: Found | string = '';
  path = '';
  private mark = '';
  private lookedFor: unknown;
  private rows = 0;
  private lookedMs = 0;
  private askedPathMs = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly context: CliContext,
    private readonly past: Past,
    private readonly tell: Tell,
    private readonly logs: LogTail,
  ) {}

  press(key: string, rows: number): void {
    const { topics, lastOffset } = typeof this.found === 'string' ? { topics: [], lastOffset: -1 } : this.found;
    this.wishes = afterKey(this.wishes, key, { page: rows >> 1, topics, lastOffset });
  }

  /** Whole seconds that a live clock has moved since the last read. */
  get seconds(): number {
    if (typeof this.found === 'string' || this.found.place || this.found.overview.clockMode === 'manual') return 0;
    return Math.floor((this.context.wallClock() - this.lookedMs) / secondMs);
  }

  /**
   * Reads the cluster again if its file has changed, an event is due, or the user wants another view. Returns whether
   * it did.
   */
  lookAgain(rows: number): boolean {
    const { context, found, wishes } = this;
    const nowMs = context.wallClock();
    if (nowMs - this.askedPathMs >= secondMs) {
      this.askedPathMs = nowMs;
      this.path = context.path;
    }
    const mark = fileMark(this.path);
    const dueInMs = typeof found === 'string' ? undefined : found.dueInMs;
    const isDue = dueInMs !== undefined && nowMs - this.lookedMs >= dueInMs;
    if (mark === this.mark && wishes === this.lookedFor && rows <= this.rows && !isDue) return false;
    this.mark = mark;
    this.rows = rows;
    this.lookedMs = nowMs;
    try {
      this.found = context.at(this.path, (session) =>
        session.read((view) => look(view, this.past, wishes, rows, this.tell, this.logs)),
      );
      this.wishes = { ...wishes, until: this.found.place?.offset, steps: 0 };
    } catch (error) {
      // The file is being replaced, or there is no cluster.
      if (error instanceof NoClusterError) this.found = this.tell(noClusterHere(context, error));
      else this.found = error instanceof Error ? error.message : String(error);
    }
    this.lookedFor = this.wishes;
    return true;
  }
}

/** A session is running out. The screen shows the remaining time. */
function hasRunningSessions({ brokers }: ClusterOverview): boolean {
  return brokers.some(({ sessionLeftMs }) => sessionLeftMs !== null);
}

/** The same overview `ms` later, if nothing has happened in that time. */
function later(overview: ClusterOverview, ms: number): ClusterOverview {
  if (ms === 0) return overview;
  return {
    ...overview,
    nowMs: overview.nowMs + ms,
    brokers: overview.brokers.map((broker) =>
      broker.sessionLeftMs === null ? broker : { ...broker, sessionLeftMs: Math.max(0, broker.sessionLeftMs - ms) },
    ),
  };
}
