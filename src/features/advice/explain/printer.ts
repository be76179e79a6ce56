import { displayWidth, wrapWords } from '../../../base/text/columns';
import { translatorFor } from '../../../base/text/language';
import { markdownLines } from '../../../base/text/markdownLines';
import { loadPaint, type Paint } from '../../../base/text/paint';
import type { Phrase, Translator } from '../../../base/text/phrase';
import { english } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';
import type { ClusterEvent } from '../../../sim/model/event';
import { causePhrase } from '../../../sim/story/causeText';
import type { CliContext } from '../../common/command/context';
import { ShownCommands } from '../../common/command/hints/shownCommands';
import { userLanguage } from '../../common/command/language';
import type { Canvas } from '../../common/command/printing/canvas';
import { proseColumns } from '../../common/command/printing/proseColumns';
import { freeRows, lessonRows, rowsOfLine, windowRows } from '../../common/command/printing/scrolling';
import { CauseHeadings } from '../../views/status/causeHeadings';

const minColumns = 40;

/** The number of spaces before the lines of a block. */
export const blockIndent = 4;

/** A row of a table: a label and its text. */
export interface Row {
  readonly label: Phrase;
  readonly text: Phrase;
  /** If true, `text` is plain text, such as a setting's value. Otherwise it is Markdown. */
  readonly isPlainText?: boolean;
}

/** A failure and its best fix need about this many rows. In a lower window, scrolling is better than losing the fix. */
const minPageRows = 14;

/** A pipe has no height. An answer there is as long as on a terminal of 24 rows, beside its two prompts. */
const rowsInPipe = 22;

/** Prints explanations for people, in lines that fit the terminal. */
export class ExplainPrinter {
  private readonly shown = new ShownCommands();
  private rowCount = 0;
  private needsGap = false;
  /** False if the window is too low for blank lines. */
  partsBlocks = true;
  /** Of the events that were printed since the last heading. */
  private causeHeadings: CauseHeadings | undefined;

  private constructor(
    private readonly context: CliContext,
    readonly paint: Paint,
    readonly translate: Translator,
    private readonly columns: number,
    private readonly isSilent = false,
  ) {}

  static async open(context: CliContext, language = userLanguage(context)): Promise<ExplainPrinter> {
    const columns = proseColumns(context, minColumns);
    return new ExplainPrinter(context, await loadPaint(context.colour), translatorFor(language), columns);
  }

  printHeading(text: Phrase): void {
    this.causeHeadings = undefined;
    this.printWholeLine(this.paint.heading(this.translate(text)));
  }

  printBlankLine(): void {
    this.printWholeLine('');
  }

  /** The next line begins a block. It gets a blank line above it, unless it is the first one. */
  beginBlock(title?: Phrase): void {
    this.needsGap = this.partsBlocks && this.rowCount > 0;
    if (title) this.printPainted(title, 'heading');
  }

  printPainted(text: Phrase, tone: keyof Paint, indent = 0): void {
    this.causeHeadings = undefined;
    for (const row of this.rowsOfText(text, indent)) this.printWholeLine(this.paint[tone](row));
  }

  /** Prints a clause, such as "broker 1 is frozen", as a sentence. */
  printClause(clause: Phrase, indent: number): void {
    const text = this.translate(clause);
    // A Korean sentence has no capital, and the name of a setting or a partition keeps its case.
    const hasCapital = text === english(clause) && /^[a-z]+ /.test(text);
    this.printText(`${hasCapital ? text.charAt(0).toUpperCase() + text.slice(1) : text}.`, indent);
  }

  get canvas(): Canvas {
    return { paint: this.paint, translate: this.translate, columns: this.columns };
  }

  printWholeLine(line: string): void {
    if (this.needsGap) {
      this.needsGap = false;
      this.printBlankLine();
    }
    this.rowCount += rowsOfLine(line, this.context.columns ?? Infinity);
    if (!this.isSilent) this.context.out(line);
  }

  /** The rows that `print` would add. Nothing is printed. */
  rowsOf(print: (printer: ExplainPrinter) => void): number {
    const silent = new ExplainPrinter(this.context, this.paint, this.translate, this.columns, /* isSilent */ true);
    silent.rowCount = this.rowCount;
    silent.needsGap = this.needsGap;
    print(silent);
    return silent.rowCount - this.rowCount;
  }

  /** A silent printer that lays an answer out as for a pipe. */
  get inPipe(): ExplainPrinter {
    const context = Object.create(this.context, { columns: { value: undefined } }) as CliContext;
    return new ExplainPrinter(context, this.paint, this.translate, Infinity, /* isSilent */ true);
  }

  /** The most detail with which `print` fits the screen. @param cuts what a full screen gives up, in this order */
  fitting<Detail>(
    whole: Detail,
    cuts: readonly Partial<Detail>[],
    print: (printer: ExplainPrinter, detail: Detail) => void,
    rows = Number.isFinite(this.rowsLeft) ? this.rowsLeft : rowsInPipe - this.rowCount,
  ): Detail {
    let detail = whole;
    for (const cut of cuts) {
      if (this.rowsOf((silent) => print(silent, detail)) <= rows) break;
      detail = { ...detail, ...cut };
    }
    return detail;
  }

  /**
   * The rows that an answer may fill, so that its first line stays in view. In a low window, as in the web app, the
   * typed command may scroll away. Undefined in a pipe.
   */
  get answerRows(): number | undefined {
    const rows = windowRows(this.context);
    if (!Number.isFinite(rows) || this.context.columns === undefined) return undefined;
    return rows - (rows < lessonRows ? 1 : 2);
  }

  /** The rows that are left on the screen. Infinite in a pipe. */
  get rowsLeft(): number {
    return Math.max(freeRows(this.context), minPageRows) - this.rowCount;
  }

  /** Each line is indented by `indent` blanks. */
  printMarkdown(markdown: Phrase, indent = 0): void {
    const text = this.shown.inMarkdown(this.translate(markdown));
    for (const line of markdownLines(text, this.columns - indent, this.paint))
      this.printWholeLine(' '.repeat(indent) + line);
    this.printNote(indent);
  }

  /** Prints plain text. Each line is indented by `indent` blanks, and continuation lines by two more. */
  printText(text: Phrase, indent = 0): void {
    for (const row of this.rowsOfText(text, indent)) this.printWholeLine(row);
  }

  private rowsOfText(phrase: Phrase, indent: number): readonly string[] {
    const text = this.translate(phrase);
    const lines = displayWidth(text) <= this.columns - indent ? [text] : wrapWords(text, this.columns - indent - 2);
    return lines.map((line, index) => ' '.repeat(index === 0 ? indent : indent + 2) + line);
  }

  /**
   * Prints an event below its cause.
   * @param printedCommand a command that was already printed; it is not repeated as the cause
   */
  printEvent({ timeMs, subject, what, cause }: ClusterEvent, printedCommand = ''): void {
    const isPrinted = cause.kind === 'command' && shellText(cause.words) === printedCommand;
    const causeText = this.translate(causePhrase(cause));
    const { paint, translate, columns } = this;
    this.causeHeadings ??= new CauseHeadings({ paint, translate, columns: columns - 2 });
    const heading = isPrinted ? [] : this.causeHeadings.above({ timeMs, cause, why: causeText });
    for (const row of heading) this.printWholeLine(`  ${row}`);
    this.printText(`${subject}: ${what}`, isPrinted ? 2 : 4);
  }

  printTable(rows: readonly Row[]): void {
    const { translate } = this;
    const translatedRows = rows.map((row) => ({ ...row, label: translate(row.label), text: translate(row.text) }));
    const width = Math.max(...translatedRows.map(({ label }) => displayWidth(label))) + 2;
    const columns = this.columns - width;
    for (const { label, text, isPlainText } of translatedRows)
      for (const [index, line] of (isPlainText
        ? wrapWords(text, columns)
        : markdownLines(this.shown.inMarkdown(text), columns, this.paint)
      ).entries()) {
        const prefix = index === 0 ? label : '';
        this.printWholeLine(this.paint.faint(prefix) + ' '.repeat(width - displayWidth(prefix)) + line);
      }
    this.printNote(0);
  }

  /** Prints commands so that the user can copy them. */
  printCommands(commands: readonly Phrase[], indent = 2): void {
    const prefix = ' '.repeat(indent);
    for (const command of commands)
      for (const [index, line] of this.shown.lines(this.translate(command), this.columns - indent - 2).entries())
        this.printWholeLine(`${prefix}${index === 0 ? this.paint.good('$') : ' '} ${line}`);
    this.printNote(indent);
  }

  private printNote(indent: number): void {
    for (const note of this.shown.takeNote()) this.printWholeLine(' '.repeat(indent) + this.translate(note));
  }
}
