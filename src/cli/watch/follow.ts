import { LogTail } from '../../nodeLogs/logTail';
import { fileFingerprint } from '../../runtime/fileFingerprint';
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
import { headLines, screenLines, type TextStyle } from './layout';
import { HistoryReplay } from './past';
import { readScreenData, type ScreenData } from './screenData';
import { afterKey, initialOptions, type ViewOptions } from './viewOptions';

/** How often the screen updates a live clock, and checks whether the user has started or left a lab, ms. */
const secondMs = 1000;

/**
 * Shows the cluster on a screen until the user ends it. The cluster's file is open only while it is read, so that other
 * commands can replace it. If the user starts or leaves a lab, the screen changes to that cluster.
 */
export async function follow(context: CliContext, screen: Screen, wakeUp: WakeUp, style: TextStyle): Promise<void> {
  const past = new HistoryReplay();
  const view = new WatchedCluster(context, past, style.tell, new LogTail(context.installedAt));
  const printable = (line: string) => context.colour?.printed(line) ?? visible(line);
  const fitToScreen = (lines: readonly string[]) => lines.map((line) => cutLine(printable(line), screen.columns));
  let drawnState = '';
  let lines: readonly string[] = [];
  try {
    do {
      for (const key of screen.takeKeys()) view.press(key, screen.rows);
      if (view.options.hasEnded) return;
      const hasChanged = view.refresh(screen.rows);
      const size = `${screen.columns} ${screen.rows}`;
      const state = `${size} ${view.seconds}`;
      if (!hasChanged && state === drawnState) continue;
      const { data, options } = view;
      if (typeof data === 'string') lines = fitToScreen([data, '', style.tell(['q quit'])]);
      else {
        const content = { ...data, overview: advancedBy(data.overview, view.seconds * secondMs) };
        const onlyClockMoved = !hasChanged && drawnState.startsWith(`${size} `) && !hasExpiringSession(data.overview);
        // If only the clock has moved, draw only the head: that costs less than the whole screen every second.
        const head = onlyClockMoved ? fitToScreen(headLines(content, style, screen)) : [];
        lines = onlyClockMoved
          ? [...head, ...lines.slice(head.length)]
          : fitToScreen(screenLines(content, options, style, screen));
      }
      drawnState = state;
      screen.draw(lines);
    } while (await sleepUntilChange(context, wakeUp, typeof view.data === 'string' ? undefined : view.path));
  } finally {
    past.close();
  }
}

/** The last overview of the cluster, and the user's choices. */
class WatchedCluster {
  options: ViewOptions = initialOptions;
  /** The data for the screen, or an error message if there is no cluster. */
  data: ScreenData | string = '';
  path = '';
  private mark = '';
  private lastOptions: unknown;
  private rows = 0;
  private lastReadMs = 0;
  private pathCheckedMs = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly context: CliContext,
    private readonly past: HistoryReplay,
    private readonly tell: Tell,
    private readonly logs: LogTail,
  ) {}

  press(key: string, rows: number): void {
    const { topics, lastOffset } = typeof this.data === 'string' ? { topics: [], lastOffset: -1 } : this.data;
    this.options = afterKey(this.options, key, { page: rows >> 1, topics, lastOffset });
  }

  /** Whole seconds that a live clock has moved since the last read. */
  get seconds(): number {
    if (typeof this.data === 'string' || this.data.place || this.data.overview.clockMode === 'manual') return 0;
    return Math.floor((this.context.wallClock() - this.lastReadMs) / secondMs);
  }

  /**
   * Reads the cluster again if its file has changed, an event is due, or the user wants another view. Returns whether
   * it did.
   */
  refresh(rows: number): boolean {
    const { context, data, options } = this;
    const nowMs = context.wallClock();
    if (nowMs - this.pathCheckedMs >= secondMs) {
      this.pathCheckedMs = nowMs;
      this.path = context.path;
    }
    const mark = fileFingerprint(this.path);
    const dueInMs = typeof data === 'string' ? undefined : data.dueInMs;
    const isDue = dueInMs !== undefined && nowMs - this.lastReadMs >= dueInMs;
    if (mark === this.mark && options === this.lastOptions && rows <= this.rows && !isDue) return false;
    this.mark = mark;
    this.rows = rows;
    this.lastReadMs = nowMs;
    try {
      this.data = context.at(this.path, (session) =>
        session.read((view) => readScreenData(view, this.past, options, rows, this.tell, this.logs)),
      );
      this.options = { ...options, until: this.data.place?.offset, steps: 0 };
    } catch (error) {
      // The file is being replaced, or there is no cluster.
      if (error instanceof NoClusterError) this.data = this.tell(noClusterHere(context, error));
      else this.data = error instanceof Error ? error.message : String(error);
    }
    this.lastOptions = this.options;
    return true;
  }
}

/** Whether a broker's session is about to expire. The screen shows the remaining time. */
function hasExpiringSession({ brokers }: ClusterOverview): boolean {
  return brokers.some(({ sessionLeftMs }) => sessionLeftMs !== null);
}

/** The same overview `ms` later, if nothing has happened in that time. */
function advancedBy(overview: ClusterOverview, ms: number): ClusterOverview {
  if (ms === 0) return overview;
  return {
    ...overview,
    nowMs: overview.nowMs + ms,
    brokers: overview.brokers.map((broker) =>
      broker.sessionLeftMs === null ? broker : { ...broker, sessionLeftMs: Math.max(0, broker.sessionLeftMs - ms) },
    ),
  };
}
