import { wrapLine } from '../../../../base/text/columns';
import { translatorFor } from '../../../../base/text/language';
import { markdownLines } from '../../../../base/text/markdownLines';
import { loadPaint, type Paint } from '../../../../base/text/paint';
import type { Phrase, Translator } from '../../../../base/text/phrase';
import { tableLines } from '../../../../base/text/table';
import { currentHost } from '../../../../host/host';
import type { CliContext } from '../../../common/command/context';
import { forLearner } from '../../../common/command/hints/promptWords';
import { ShownCommands } from '../../../common/command/hints/shownCommands';
import { isBesideGuide } from '../../../common/command/printing/guide';
import { proseColumns } from '../../../common/command/printing/proseColumns';
import { lessonRows } from '../../../common/command/printing/scrolling';
import { heightOf } from '../../labs/commands/pages';

/** Where the text of a drill goes. `DrillPrinter` describes the members. */
export type DrillOutput = Omit<
  DrillPrinter,
  'columns' | 'rows' | 'linesOf' | 'rowsOf' | 'fitsScreen' | 'firstThatFits'
>;

/** Prints the texts of drills in one language. */
export class DrillPrinter {
  readonly translate: Translator;
  readonly columns: number;
  readonly rows: number;
  private collected: string[] | undefined;
  private readonly shown = new ShownCommands();

  private constructor(
    private readonly context: CliContext,
    readonly paint: Paint,
    readonly language: string,
  ) {
    this.translate = forLearner(context, translatorFor(language));
    this.columns = proseColumns(context);
    // The page's terminal is too low for any text of a drill, so its height is no reason to shorten one.
    const rows = isBesideGuide(context) ? lessonRows : currentHost().terminal.rows || lessonRows;
    this.rows = context.columns === undefined ? Number.POSITIVE_INFINITY : rows;
  }

  static async create(context: CliContext, language: string): Promise<DrillPrinter> {
    return new DrillPrinter(context, await loadPaint(context.colour), language);
  }

  /** Prints each phrase as one line, however long it is. Commands can be copied from such lines. */
  lines(...phrases: readonly Phrase[]): void {
    const lines = phrases.map((phrase) => this.translate(phrase));
    if (this.collected) this.collected.push(...lines);
    else for (const line of lines) this.context.out(line);
  }

  /** Returns the lines that `action` prints, instead of printing them. */
  linesOf(action: () => void): readonly string[] {
    const lines: string[] = [];
    this.collected = lines;
    this.shown.allowNoteAgain();
    action();
    this.collected = undefined;
    return lines;
  }

  /** The rows that these lines take on the terminal, which breaks a long line. */
  rowsOf(lines: readonly string[]): number {
    return heightOf(lines, { columns: this.context.columns || this.columns });
  }

  /** The prompt needs the last row. */
  fitsScreen(lines: readonly string[]): boolean {
    return this.rowsOf(lines) < this.rows;
  }

  /** @param pages ever shorter forms of one text. If none fits, the result is the last one */
  firstThatFits(pages: readonly (readonly string[])[]): readonly string[] {
    return pages.find((lines) => this.fitsScreen(lines)) ?? pages.at(-1)!;
  }

  prose(phrase: Phrase): void {
    this.lines(...wrapLine(this.translate(phrase), this.columns));
  }

  heading(phrase: Phrase): void {
    this.lines('', this.paint.heading(this.translate(phrase)), '');
  }

  markdown(text: string): void {
    const shownText = this.shown.inMarkdown(text);
    this.lines(...markdownLines(shownText, this.columns, this.paint), ...this.shown.takeNote());
  }

  commands(commands: readonly string[]): void {
    const lines = commands.map((command) => `  $ ${this.shown.text(command)}`);
    this.lines(...this.shown.takeNote(), ...lines);
  }

  table(head: readonly Phrase[], rows: readonly (readonly Phrase[])[]): void {
    const cells = (row: readonly Phrase[]) => row.map((cell) => this.translate(cell));
    this.lines(...tableLines(this.paint, cells(head), () => rows.map(cells), this.context.columns));
  }
}

/** A duration as minutes and seconds, such as "12:05". */
export function minutesText(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
