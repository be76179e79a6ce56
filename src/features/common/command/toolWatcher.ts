import type { Streams } from '../../../host/terminal/streams';
import type { StartedClient } from '../../../kafka/clients/environment';
import type { FailedActionEntry } from '../../../sim/model/failedActions';
import { isBroker, isDownWithSession } from '../../../sim/model/liveness';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { printHintLine } from './hint';
import { RequestTrace } from './requestTrace';

/** What a tool has done so far. */
export interface ToolRun extends ToolUse {
  readonly trace: RequestTrace;
  readonly hasEnded: boolean;
  /** The tool's first lines since the last search for a hint. */
  readonly lines: readonly string[];
  /** The tool has failed, has logged a problem, or waits without a result. */
  readonly isStuck: boolean;
  readonly hasReadRecords: boolean;
  /** The last file that the tool could not read. */
  readonly unreadFile: string | undefined;
  /** The last failed action of the cluster before the tool began. */
  readonly earlierFailureId: number;
  /** The cluster has not changed between that action and the tool's beginning. */
  readonly followsFailure: boolean;
}

/** What a tool may have set or used, although the simulation does not enforce it. */
export interface ToolUse {
  /** The command line as typed. */
  readonly words: readonly [name: string, ...argv: string[]];
  readonly clients: readonly (StartedClient | 'zookeeper-client')[];
  /** The offset in the history of the first record that the tool could write. */
  readonly firstOffset: number;
}

const maxLines = 30;
/** After this many lines, a hint has left a small screen. */
const screenLines = 24;
/** An exit code above this one means that a signal ended the tool. */
const signalBase = 128;

/**
 * Follows a tool whose standard error is a terminal, and prints one hint when the tool waits or ends. It searches for a
 * hint only after a sign of a problem, because the search loads the explanations. Before the hint, it prints one notice
 * if the tool has set or used something without an effect.
 */
export class ToolWatcher {
  readonly trace = new RequestTrace();
  private hasEnded = false;
  private lines: string[] = [];
  private hasLoggedProblem = false;
  private hasReadRecords = false;
  private hasWaited = false;
  private unreadFile: string | undefined;
  private lastFailure: FailedActionEntry | undefined;
  private followsFailure = false;
  /** The hint of a start or stop script. A hint from the explanations replaces it. */
  private heldHint: string | undefined;
  private printedHint: string | undefined;
  private linesSinceHint = 0;
  private readonly clients: ToolUse['clients'][number][] = [];
  private firstOffset = 0;
  private notice: 'unsearched' | 'none' | 'printed' = 'unsearched';

  constructor(
    private readonly words: ToolRun['words'],
    private readonly streams: Streams,
    private readonly findHint: (run: ToolRun) => Promise<string | undefined>,
    private readonly findNotice: (use: ToolUse) => Promise<string | undefined>,
  ) {}

  /** The watcher uses `view` outside a transaction, because links count the transactions of a command. */
  noteCluster({ view }: ClusterSession): void {
    this.lastFailure = view.past.failedActions(1).at(-1);
    this.firstOffset = view.past.nextOffset();
    this.followsFailure = this.lastFailure?.action.kind === 'start' && this.lastFailure.nextOffset === this.firstOffset;
  }

  readonly noteClient = (client: ToolUse['clients'][number]): void => {
    this.clients.push(client);
  };

  noteLine(stream: 1 | 2, line: string): void {
    if (this.lines.length < maxLines) this.lines.push(line);
    if (stream === 1) return;
    this.linesSinceHint++;
    this.hasLoggedProblem ||= /^\[.*?\] (?:WARN|ERROR) /.test(line);
  }

  noteRecord(): void {
    this.hasReadRecords = true;
  }

  noteUnreadFile(path: string): void {
    this.unreadFile = path;
  }

  readonly holdHint = (text: string): void => {
    this.heldHint = text;
  };

  /** Whether the tool should call `beforeWait` before it waits in real time. */
  get mayHintBeforeWait(): boolean {
    return this.notice === 'unsearched' || this.mayFindHint;
  }

  private get mayFindHint(): boolean {
    if (this.heldHint !== undefined) return true;
    return this.printedHint === undefined && (this.hasLoggedProblem || this.isFirstWaitForRecords);
  }

  async beforeWait(): Promise<void> {
    if (this.notice === 'unsearched') {
      const hasPrompt = this.words[0] === 'kafka-console-producer' && this.streams.isTerminal(0);
      if ((await this.printNotice()) && hasPrompt) this.streams.output.write(2, '>');
    }
    if (!this.mayFindHint) return;
    const isStuck = this.hasLoggedProblem || this.isFirstWaitForRecords;
    this.hasWaited = true;
    await this.printHint(isStuck, isStuck);
  }

  /** @param session undefined if the tool has no open cluster */
  async atEnd(exitCode: number, session: ClusterSession | undefined): Promise<void> {
    this.hasEnded = true;
    // A start script that has failed has used nothing.
    if (this.notice !== 'printed' && (exitCode === 0 || this.clients.length > 0)) await this.printNotice();
    if (this.printedHint !== undefined && this.heldHint === undefined) {
      if (this.linesSinceHint >= screenLines) printHintLine(this.streams, this.printedHint);
      return;
    }
    const hasFailed = (exitCode !== 0 && exitCode < signalBase) || this.heldHint !== undefined;
    const isStuck = hasFailed || (!this.hasReadRecords && (this.hasLoggedProblem || this.trace.lacksAnswer));
    await this.printHint(isStuck, isStuck || this.followsFailure || (session !== undefined && waitsForClock(session)));
  }

  private get isFirstWaitForRecords(): boolean {
    return !this.hasWaited && !this.hasReadRecords && this.words[0].endsWith('-consumer');
  }

  private async printHint(isStuck: boolean, shouldSearch: boolean): Promise<void> {
    const { words, lines, hasReadRecords, unreadFile, followsFailure, heldHint } = this;
    const run = {
      words,
      lines,
      trace: this.trace,
      hasEnded: this.hasEnded,
      clients: this.clients,
      firstOffset: this.firstOffset,
      isStuck,
      hasReadRecords,
      unreadFile,
      followsFailure,
      earlierFailureId: this.lastFailure?.id ?? 0,
    };
    this.lines = [];
    this.hasLoggedProblem = false;
    this.heldHint = undefined;
    const hint = (shouldSearch ? await this.findHint(run) : undefined) ?? heldHint;
    if (hint === undefined) return;
    this.printLine(hint);
    // A script's hint describes one moment, so it is not repeated at the end.
    if (hint !== heldHint) this.printedHint = hint;
    this.linesSinceHint = 0;
  }

  private async printNotice(): Promise<boolean> {
    const text = await this.findNotice({ words: this.words, clients: this.clients, firstOffset: this.firstOffset });
    this.notice = text === undefined ? 'none' : 'printed';
    if (text !== undefined) this.printLine(text);
    return text !== undefined;
  }

  private printLine(text: string): void {
    const { output } = this.streams;
    output.flush();
    // The console producer's prompt has no line end.
    if (!output.isAtLineStart && this.streams.isTerminal(1)) output.write(2, '\n');
    printHintLine(this.streams, text);
  }
}

/** Whether a broker is down, but the cluster cannot notice it, because the clock stands still. */
function waitsForClock(session: ClusterSession): boolean {
  return (
    session.clock().mode !== 'live' && session.view.nodes().some((node) => isBroker(node) && isDownWithSession(node))
  );
}
