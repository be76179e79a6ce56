import { cutLine } from '../../base/text/columns';
import type { Phrase, Translator } from '../../base/text/phrase';
import { escapeControls } from '../../base/text/visible';
import { listenToWork } from '../process/workCount';

/** The line appears after the command has worked for this time, ms. */
const delayMs = 1000;
const redrawMs = 200;

/** The part of a command's output that `Progress` uses. */
interface StatusOutput {
  readonly printedBytes: number;
  readonly isAtLineStart: boolean;
  showStatus(line: string): void;
  eraseStatus(): void;
}

/** What `Progress` needs to know about the process's streams. */
export interface ProgressScreen {
  /** The width of the terminal at standard error. Undefined if there is no terminal that can erase a line. */
  readonly columns: () => number | undefined;
  readonly standardOutput: () => 'file' | 'pipe' | 'device';
  readonly nowMs: () => number;
  /** Whether the present work belongs to a command of another terminal that shares this process. */
  readonly isWorkOfOthers?: () => boolean;
}

/** A part of a command's work, and how far it is. */
export interface ProgressReport {
  readonly task: Phrase;
  readonly done?: number;
  readonly total?: number;
  /** Each unit takes about the same time, so the line can say how long the rest takes. */
  readonly isEven?: boolean;
}

/**
 * One line on a terminal's standard error, which shows that a slow command is working. Work on a cluster's file updates
 * the line, so a command needs no code for it. A command that knows how far it is calls `report`.
 */
export class Progress {
  /** Undefined if the running command shows no progress. */
  private translate: Translator | undefined;
  private lastReport: ProgressReport | undefined;
  /** When the present work began. Undefined after a wait, until the next unit of work. */
  private startMs: number | undefined;
  private nextDrawMs = 0;
  private printedBytes = 0;

  constructor(
    private readonly output: StatusOutput,
    private readonly screen: ProgressScreen,
  ) {}

  /** Shows the progress while a command runs. Without `translate` it shows none. */
  async during<T>(translate: Translator | undefined, command: () => Promise<T>): Promise<T> {
    const ofOuterCommand = this.translate;
    this.translate = translate;
    listenToWork(() => this.update());
    this.update();
    try {
      return await command();
    } finally {
      this.pause();
      this.translate = ofOuterCommand;
    }
  }

  report(report: ProgressReport): void {
    this.lastReport = report;
    this.update();
  }

  /** Erases the line, because the command waits or gives the terminal to other code. */
  pause(): void {
    this.output.eraseStatus();
    this.lastReport = undefined;
    this.startMs = undefined;
  }

  private update(): void {
    const { output, screen, translate } = this;
    if (!translate || screen.isWorkOfOthers?.()) return;
    const nowMs = screen.nowMs();
    if (this.startMs === undefined) {
      this.startMs = nowMs;
      this.nextDrawMs = nowMs + delayMs;
    }
    if (nowMs < this.nextDrawMs) return;
    this.nextDrawMs = nowMs + redrawMs;
    const columns = screen.columns();
    if (columns === undefined || this.wouldDisturbOutput()) return;
    const line = translate(timedPhrase(this.lastReport ?? { task: ['Working'] }, (nowMs - this.startMs) / 1000));
    // A line that fills the terminal's width would wrap, and could not be erased.
    output.showStatus(cutLine(escapeControls(line), columns - 1));
  }

  private wouldDisturbOutput(): boolean {
    const { printedBytes, isAtLineStart } = this.output;
    const hasJustPrinted = printedBytes !== this.printedBytes;
    this.printedBytes = printedBytes;
    const target = this.screen.standardOutput();
    // The program that reads a pipe may print on the same terminal at any time.
    if (target === 'pipe') return printedBytes > 0 || !isAtLineStart;
    return target === 'device' && (hasJustPrinted || !isAtLineStart);
  }
}

function timedPhrase(report: ProgressReport, seconds: number): Phrase {
  const { isEven, done, total } = report;
  if (!isEven || !done || !total) return ['{0} ({1} s)', reportPhrase(report), Math.floor(seconds)];
  return ['{0} (about {1} s left)', reportPhrase(report), Math.ceil((seconds * (total - done)) / done)];
}

function reportPhrase({ task, done, total }: ProgressReport): Phrase {
  return done === undefined || total === undefined ? task : ['{0}: {1} of {2}', task, done, total];
}
