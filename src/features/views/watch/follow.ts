import { cutLine } from '../../../base/text/columns';
import { phraseOf, type Translator } from '../../../base/text/phrase';
import { escapeControls } from '../../../base/text/visible';
import { NoClusterError } from '../../../host/files/fileErrors';
import { fileFingerprint } from '../../../host/files/fileFingerprint';
import type { WakeUp } from '../../../host/files/wakeUp';
import type { Screen } from '../../../host/interfaces/terminal';
import { LogTail } from '../../../sim/nodeLogs/logTail';
import { withRecentFolders } from '../../../storage/locations/userFolder';
import { requireOpenViews } from '../../common/command/arguments/clusterPath';
import { sleepUntilChange } from '../../common/command/cluster/sleepUntilChange';
import type { CliContext } from '../../common/command/context';
import { forecastOf } from '../description/dryRun';
import { noChange } from '../description/forecast';
import type { ClusterOverview } from '../status/overview';
import { HistoryReplay } from './historyReplay';
import { headerLines, screenLines, type TextStyle } from './layout';
import { readScreenData, type ScreenData, scopeOfFilter } from './screenData';
import { afterKey, initialOptions, type ViewOptions } from './viewOptions';

/** Once a second, the screen updates a live clock and checks whether the user has started or left a lab. */
const secondMs = 1000;

/**
 * Shows the cluster on a screen until the user ends it. The cluster's file is open only while it is read, so that other
 * commands can replace it. If the user starts or leaves a lab, the screen changes to that cluster.
 * @param wakeUp ends the sleep between two updates, for example after a key press or a change of the file
 */
export async function follow(context: CliContext, screen: Screen, wakeUp: WakeUp, style: TextStyle): Promise<void> {
  const past = new HistoryReplay();
  const watched = new WatchedCluster(context, past, style.translate, new LogTail(context.packageFolder));
  const printable = (line: string) => context.colour?.forTerminal(line) ?? escapeControls(line);
  const fitToScreen = (lines: readonly string[]) => lines.map((line) => cutLine(printable(line), screen.columns));
  let drawnState = '';
  let lines: readonly string[] = [];
  try {
    do {
      for (const key of screen.takeKeys()) watched.press(key, screen.rows);
      if (watched.options.hasQuit) return;
      const hasChanged = await watched.refresh(screen.rows);
      const size = `${screen.columns} ${screen.rows}`;
      const state = `${size} ${watched.elapsedSeconds}`;
      if (!hasChanged && state === drawnState) continue;
      const { data, options } = watched;
      if (typeof data === 'string') lines = fitToScreen([data, '', style.translate(['q quit'])]);
      else {
        const content = { ...data, overview: advancedBy(data.overview, watched.elapsedSeconds * secondMs) };
        const onlyClockMoved = !hasChanged && drawnState.startsWith(`${size} `) && !countsDown(data);
        // If only the clock has moved, format only the header again. That is cheaper than the whole screen.
        const head = onlyClockMoved ? fitToScreen(headerLines(content, style, screen)) : [];
        lines = onlyClockMoved
          ? [...head, ...lines.slice(head.length)]
          : fitToScreen(screenLines(content, options, style, screen));
      }
      drawnState = state;
      screen.draw(lines);
      // The sleep returns false if the user ends the command. It watches the file only if the cluster could be read.
    } while (await sleepUntilChange(context, wakeUp, typeof watched.data === 'string' ? undefined : watched.path));
  } finally {
    past.close();
  }
}

/** The state of `kafka-lab watch`: the data that was last read from the cluster, and the user's view options. */
class WatchedCluster {
  options: ViewOptions = initialOptions;
  /** The data for the screen, or an error message if the cluster cannot be read. */
  data: ScreenData | string = '';
  path = '';
  /** The fingerprint of the file at the last read. It changes when the file changes. */
  private fingerprint = '';
  /** The options and the screen's height at the last read. */
  private lastOptions: ViewOptions | undefined;
  private forecast = noChange;
  private rows = 0;
  private lastReadMs = 0;
  private pathCheckedMs = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly context: CliContext,
    private readonly past: HistoryReplay,
    private readonly translate: Translator,
    private readonly logs: LogTail,
  ) {}

  press(key: string, rows: number): void {
    const { topics, lastOffset } = typeof this.data === 'string' ? { topics: [], lastOffset: -1 } : this.data;
    this.options = afterKey(this.options, key, { pageSize: Math.floor(rows / 2), topics, lastOffset });
  }

  /** Whole seconds that a live clock has moved since the last read. 0 while the past is shown (`position` is set). */
  get elapsedSeconds(): number {
    if (typeof this.data === 'string' || this.data.position || this.data.overview.clockMode !== 'live') return 0;
    return Math.floor((this.context.wallClock() - this.lastReadMs) / secondMs);
  }

  /**
   * Reads the cluster again if its file has changed, a timer of the cluster is due, the view options have changed, or
   * the screen has more rows than before. Returns true if it has tried to read the cluster.
   */
  async refresh(rows: number): Promise<boolean> {
    const { context, data, options } = this;
    const nowMs = context.wallClock();
    if (nowMs - this.pathCheckedMs >= secondMs) {
      this.pathCheckedMs = nowMs;
      this.path = context.path; // This getter finds the active cluster's file, which changes with the lab.
    }
    const fingerprint = fileFingerprint(this.path);
    const dueInMs = typeof data === 'string' ? undefined : data.dueInMs;
    const isDue = dueInMs !== undefined && nowMs - this.lastReadMs >= dueInMs;
    const hasClusterChanged = fingerprint !== this.fingerprint || isDue;
    if (!hasClusterChanged && options === this.lastOptions && rows <= this.rows) return false;
    this.fingerprint = fingerprint;
    this.rows = rows;
    this.lastReadMs = nowMs;
    try {
      requireOpenViews();
      if (hasClusterChanged || options.topic !== this.lastOptions?.topic)
        this.forecast = await forecastOf(context, { scope: scopeOfFilter(options.topic), path: this.path });
      this.data = context.withCluster(this.path, (session) =>
        session.read((view) =>
          readScreenData(view, this.past, options, rows, this.translate, this.logs, this.forecast),
        ),
      );
      // The read has moved through the history (arrow keys). Remember the new position.
      this.options = { ...options, untilOffset: this.data.position?.offset, chapters: 0 };
    } catch (error) {
      // The file is being replaced, or there is no cluster.
      if (error instanceof NoClusterError) this.data = this.translate(withRecentFolders(error.phrase));
      else this.data = this.translate(phraseOf(error));
    }
    this.lastOptions = this.options;
    return true;
  }
}

/** Whether the screen shows the time that remains until a session expires, or until a partition changes. */
function countsDown({ overview, description }: ScreenData): boolean {
  return (
    description.forecast.changes.length > 0 || overview.brokers.some(({ sessionLeftMs }) => sessionLeftMs !== null)
  );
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
