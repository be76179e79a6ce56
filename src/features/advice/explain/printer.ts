import { displayWidth, wrapWords } from '../../../base/text/columns';
import { translatorFor } from '../../../base/text/language';
import { markdownLines } from '../../../base/text/markdownLines';
import { loadPaint, type Paint } from '../../../base/text/paint';
import type { Phrase, Translator } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';
import type { ClusterEvent } from '../../../sim/model/event';
import { causePhrase } from '../../../sim/story/causeText';
import type { CliContext } from '../../common/command/context';
import { ShownCommands } from '../../common/command/hints/shownCommands';
import { userLanguage } from '../../common/command/language';
import { proseColumns } from '../../common/command/printing/proseColumns';
import { freeRows, scrollsAway } from '../../common/command/printing/scrolling';
import { CauseHeadings } from '../../views/status/causeHeadings';

const minColumns = 40;

/** A row of a table: a label and its text. */
export interface Row {
  readonly label: Phrase;
  readonly text: Phrase;
  /** If true, `text` is plain text, such as a setting's value. Otherwise it is Markdown. */
  readonly isPlainText?: boolean;
}

/** A cause and its best fix need about this many rows. In a lower window, scrolling is better than losing the fix. */
const minPageRows = 14;

/** Prints explanations for people, in lines that fit the terminal. */
export class ExplainPrinter {
  private readonly shown = new ShownCommands();
  private rowCount = 0;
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

  printWholeLine(line: string): void {
    this.rowCount++;
    if (!this.isSilent) this.context.out(line);
  }

  /** The rows that `print` would add. Nothing is printed. */
  rowsOf(print: (printer: ExplainPrinter) => void): number {
    const silent = new ExplainPrinter(this.context, this.paint, this.translate, this.columns, /* isSilent */ true);
    silent.rowCount = this.rowCount;
    print(silent);
    return silent.rowCount - this.rowCount;
  }

  /** The most detail with which `print` fits the screen. @param cuts what a full screen gives up, in this order */
  fitting<Detail>(
    whole: Detail,
    cuts: readonly Partial<Detail>[],
    print: (printer: ExplainPrinter, detail: Detail) => void,
  ): Detail {
    let detail = whole;
    for (const cut of cuts) {
      if (this.rowsOf((silent) => print(silent, detail)) <= this.rowsLeft) break;
      detail = { ...detail, ...cut };
    }
    return detail;
  }

  /** Whether the first line has left the screen when the prompt returns. */
  get hasScrolled(): boolean {
    return scrollsAway(this.context, this.rowCount);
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
    for (const [index, line] of wrapWords(this.translate(text), this.columns - indent - 2).entries())
      this.printWholeLine(' '.repeat(index === 0 ? indent : indent + 2) + line);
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
  printCommands(commands: readonly string[], indent = 2): void {
    const prefix = ' '.repeat(indent);
    for (const command of commands)
      for (const [index, line] of this.shown.lines(command, this.columns - indent - 2).entries())
        this.printWholeLine(`${prefix}${index === 0 ? this.paint.good('$') : ' '} ${line}`);
    this.printNote(indent);
  }

  private printNote(indent: number): void {
    for (const note of this.shown.takeNote()) this.printWholeLine(' '.repeat(indent) + this.translate(note));
  }
}
