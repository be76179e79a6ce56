import type { StoredCluster } from '../model/storedCluster';
import type { NodeLogLine } from './loggedCluster';
import { NodeLogs } from './nodeLogs';
import { readLogTexts } from './texts';

/** A log line for `kafka-lab watch` and the web page. `offset` identifies the last history record before the line. */
export type TailLine = Pick<NodeLogLine, 'timeMs' | 'node' | 'level' | 'message'> & { readonly offset: number };

const maxLines = 6;
/** Reading more records than this would take a second or longer. */
const defaultMaxNewRecords = 20_000;
const maxMessageLength = 400;

/** The last important lines of all nodes, at any moment of the history. */
export class LogTail {
  private logs: NodeLogs | undefined;
  private lines: TailLine[] = [];

  /**
   * @param packageFolder the folder of the installed kafka-lab package, which has the templates of the lines
   * @param maxNewRecords if the history has more unread records than this, no lines are shown
   */
  constructor(
    private readonly packageFolder: string,
    private readonly maxNewRecords = defaultMaxNewRecords,
  ) {}

  /** @param offset the last history record to include. If it is undefined, the result is for the current time. */
  linesAt(view: StoredCluster, offset?: number): readonly TailLine[] {
    if (!this.logs?.canContinueWith(view)) {
      this.lines = [];
      this.logs = new NodeLogs(view, readLogTexts(this.packageFolder), {
        includesNode: () => true,
        includesLine: ({ isImportant }) => isImportant,
        onLine: (line) => this.addLine(line),
      });
    }
    if ((offset ?? view.past.lastOffset()) - this.logs.offset > this.maxNewRecords) return [];
    this.logs.read(view, offset);
    if (offset === undefined) return this.lines.slice(-maxLines);
    const untilMs = view.recordTimeMs(offset) ?? view.nowMs;
    const end = this.lines.findLastIndex((line) => line.offset <= offset && line.timeMs <= untilMs) + 1;
    return this.lines.slice(Math.max(0, end - maxLines), end);
  }

  private addLine({ timeMs, node, level, message }: NodeLogLine): void {
    const { lines } = this;
    const { offset } = this.logs!;
    // Skip a warning that is already visible, because its repetitions would hide all other lines. A warning longer than
    // `maxMessageLength` is never skipped, because the stored copy is shortened.
    if (level === 'WARN' && lines.slice(-maxLines).some((line) => line.message === message)) return;
    // At most `maxLines` lines are shown for one record and time, so older lines of that moment can be dropped.
    const oldestVisible = lines.at(-maxLines);
    if (oldestVisible?.offset === offset && oldestVisible.timeMs === timeMs) lines.splice(-maxLines, 1);
    lines.push({ timeMs, node, level, message: message.slice(0, maxMessageLength), offset });
  }
}
