import type { JavaException } from '../../../../base/jvm/exception';
import { shortened } from '../../../../base/text/columns';
import { isSignalExitCode } from '../../../../host/process/exitCodes';
import type { StartedClient } from '../../../../kafka/clients/environment';
import type { ParseOutcome } from '../../../../kafka/parsing/parseOutcome';
import type { FailedActionEntry } from '../../../../sim/model/failedActions';
import { isBroker, isDownWithSession } from '../../../../sim/model/liveness';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import type { CommandStreams } from '../context';
import { printHintLine } from '../hints/hint';
import { RequestTrace } from './requestTrace';
import { ScreenTail } from './screenTail';

/** What a tool has done so far. */
export interface ToolRun extends ToolUse {
  readonly trace: RequestTrace;
  /** Undefined for a script without a parser. */
  readonly parsed: ParseOutcome<unknown> | undefined;
  /** The texts of the files that the tool has read, by their paths. */
  readonly files: ReadonlyMap<string, string>;
  readonly hasEnded: boolean;
  /** The tool has printed an error or got no connection. Its exit code may still be 0. */
  readonly hasFailed: boolean;
  /** See `CommandResult`. */
  readonly exception: JavaException | undefined;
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

/** The searches for what a terminal gets besides Kafka's text. Each returns a text in the user's language. */
export interface NoteSearches {
  /** A mistake in the typed command. If it is the cause of the failure, no hint follows. */
  readonly slip: (run: ToolRun) => Promise<{ readonly text: string; readonly isCause: boolean } | undefined>;
  readonly notice: (run: ToolRun) => Promise<string | undefined>;
  readonly hint: (run: ToolRun) => Promise<string | undefined>;
  readonly repetition: (error: string) => Promise<string>;
}

/** Three rows of a small screen. */
const maxErrorLength = 200;

export const shortError = (error: string): string => shortened(error.trim().split('\n')[0]!, maxErrorLength);

const maxLines = 30;

/**
 * Follows a tool whose standard error is a terminal, and prints one hint when the tool waits or ends. It searches for a
 * hint only after a sign of a problem, because the search loads the explanations. Before the hint, it prints one note
 * on a slip, or else a notice if the tool has set or used something without an effect. At the end, the reason of a
 * failure is on the screen: the watcher repeats its hint, or else Kafka's error, if that has scrolled away.
 */
export class ToolWatcher {
  readonly trace = new RequestTrace();
  private lines: string[] = [];
  private hasLoggedProblem = false;
  private hasWaited = false;
  private unreadFile: string | undefined;
  private lastFailure: FailedActionEntry | undefined;
  private followsFailure = false;
  /** The hint of a start or stop script. A hint from the explanations replaces it. */
  private heldHint: string | undefined;
  private printedHint: string | undefined;
  private readonly screen = new ScreenTail();
  private parsed: ToolRun['parsed'];
  private readonly files = new Map<string, string>();
  protected exitCode: number | undefined;
  private readonly clients: ToolUse['clients'][number][] = [];
  private firstOffset = 0;
  private notice: 'unsearched' | 'none' | 'printed' = 'unsearched';

  constructor(
    private readonly words: ToolRun['words'],
    private readonly streams: CommandStreams,
    private readonly searches: NoteSearches,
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

  readonly noteParsed = (parsed: ParseOutcome<unknown>): void => {
    this.parsed = parsed;
  };

  noteLine(stream: 1 | 2, line: string): void {
    if (this.lines.length < maxLines) this.lines.push(line);
    if (this.streams.isTerminal(stream)) this.screen.add(line);
    if (stream === 1) return;
    this.hasLoggedProblem ||= /^\[.*?\] (?:WARN|ERROR) /.test(line);
  }

  noteRecord(): void {
    if (this.printedHint !== undefined || this.lastError !== undefined) this.screen.add('');
  }

  /** @param text undefined if the tool could not read the file */
  noteFile(path: string, text: string | undefined): void {
    if (text === undefined) this.unreadFile = path;
    else this.files.set(path, text);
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
    this.exitCode = exitCode;
    if (this.notice !== 'printed') await this.printNotice();
    if (this.printedHint === undefined || this.heldHint !== undefined) {
      const lacksResult = !this.hasReadRecords && (this.hasLoggedProblem || this.trace.lacksAnswer);
      // A consumer may have read only some of its partitions.
      const wasInterrupted = this.hasReadRecords && exitCode !== 0;
      const isStuck = this.hasFailed || lacksResult || wasInterrupted || this.heldHint !== undefined;
      const shouldSearch = isStuck || this.followsFailure || (session !== undefined && waitsForClock(session));
      if (await this.printHint(isStuck, shouldSearch)) return;
    }
    const reason = this.printedHint ?? this.lastError;
    if (reason === undefined || this.screen.shows(reason)) return;
    // The records that came after the hint show that its cause is gone.
    if (this.printedHint !== undefined && this.hasReadRecords) await this.printHint(true, true);
    else this.printLine(this.printedHint ?? (await this.searches.repetition(reason)));
  }

  /** In place of `atEnd`, for a caller that searches for a hint only if the tool has not done its job. */
  endedRun(exitCode: number): ToolRun {
    this.exitCode = exitCode;
    return { ...this.runSoFar(/* isStuck */ true), hasFailed: true };
  }

  protected get lastError(): string | undefined {
    return this.streams.notes.printedError;
  }

  private get hasReadRecords(): boolean {
    return this.streams.notes.recordCount > 0;
  }

  protected get hasFailed(): boolean {
    const { exitCode = 0, lastError, trace } = this;
    return (exitCode !== 0 && !isSignalExitCode(exitCode)) || lastError !== undefined || trace.isUnconnected;
  }

  private get isFirstWaitForRecords(): boolean {
    return !this.hasWaited && this.words[0].endsWith('-consumer');
  }

  private runSoFar(isStuck: boolean): ToolRun {
    return {
      words: this.words,
      parsed: this.parsed,
      files: this.files,
      lines: this.lines,
      trace: this.trace,
      hasEnded: this.exitCode !== undefined,
      hasFailed: this.hasFailed,
      exception: this.streams.notes.exception,
      clients: this.clients,
      firstOffset: this.firstOffset,
      isStuck,
      hasReadRecords: this.hasReadRecords,
      unreadFile: this.unreadFile,
      followsFailure: this.followsFailure,
      earlierFailureId: this.lastFailure?.id ?? 0,
    };
  }

  private async printHint(isStuck: boolean, shouldSearch: boolean): Promise<boolean> {
    const [run, { heldHint }] = [this.runSoFar(isStuck), this];
    this.lines = [];
    this.hasLoggedProblem = false;
    this.heldHint = undefined;
    const hint = (shouldSearch ? await this.searches.hint(run) : undefined) ?? heldHint;
    if (hint === undefined) return false;
    this.printLine(hint);
    // A script's hint describes one moment, so it is not repeated at the end.
    if (hint !== heldHint) this.printedHint = hint;
    return true;
  }

  private async printNotice(): Promise<boolean> {
    const run = this.runSoFar(this.hasFailed);
    const slip = await this.searches.slip(run);
    // A producer that works so far may still fail for another reason.
    if (slip?.isCause && (run.hasFailed || this.trace.consumer)) this.printedHint = slip.text;
    // A start script that has failed has used nothing.
    const mayHaveUsed = !this.exitCode || this.clients.length > 0;
    const text = slip?.text ?? (mayHaveUsed ? await this.searches.notice(run) : undefined);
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
    this.screen.add(text);
  }
}

/** Whether a broker is down, but the cluster cannot notice it, because the clock stands still. */
function waitsForClock(session: ClusterSession): boolean {
  return (
    session.clock().mode !== 'live' && session.view.nodes().some((node) => isBroker(node) && isDownWithSession(node))
  );
}
