import type { StoredCluster } from '../model/storedCluster';
import type { NodeLogLine } from './loggedCluster';
import { NodeLogs } from './nodeLogs';
import { readLogTexts } from './texts';

/** A line for `watch` and the page. `offset` is that of the last record of the history before it. */
export type TailLine = Pick<NodeLogLine, 'timeMs' | 'node' | 'level' | 'message'> & { readonly offset: number };

const shownLines = 6;
/** More new records than this would keep the screen waiting for a second or longer. */
const mostRecords = 20_000;
const longestMessage = 400;

/** The last important lines of all nodes, at any moment of the history. */
export class LogTail {
  private logs: NodeLogs | undefined;
  private lines: TailLine[] = [];

  constructor(private readonly installedAt: string) {}

  /** @param offset of the moment's last record; undefined for the present */
  at(view: StoredCluster, offset?: number): readonly TailLine[] {
    if (!this.logs?.isPastOf(view)) {
      this.lines = [];
      this.logs = new NodeLogs(view, readLogTexts(this.installedAt), {
        readsNode: () => true,
        readsLine: ({ isImportant }) => isImportant,
        take: (line) => this.keep(line),
      });
    }
    if ((offset ?? view.past.lastOffset()) - this.logs.offset > mostRecords) return [];
    this.logs.read(view, offset);
    if (offset === undefined) return this.lines.slice(-shownLines);
    const untilMs = view.recordTimeMs(offset) ?? view.nowMs;
    const end = this.lines.findLastIndex((line) => line.offset <= offset && line.timeMs <= untilMs) + 1;
    return this.lines.slice(Math.max(0, end - shownLines), end);
  }

  private keep({ timeMs, node, level, message }: NodeLogLine): void {
    const { lines } = this;
    const { offset } = this.logs!;
    // Repeated failures would hide all other lines.
    if (level === 'WARN' && lines.slice(-shownLines).some((line) => line.message === message)) return;
    const hidden = lines.at(-shownLines);
    if (hidden?.offset === offset && hidden.timeMs === timeMs) lines.splice(-shownLines, 1);
    lines.push({ timeMs, node, level, message: message.slice(0, longestMessage), offset });
  }
}
