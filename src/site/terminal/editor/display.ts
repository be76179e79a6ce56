import { EditArea, type Grid, layOut } from './editArea';
import type { OutputQueue } from './outputQueue';
import { SafeOutput, safeText } from './safeOutput';

/** Switches to the alternate screen, hides the cursor and disables line wrapping. `leaveScreen` undoes it. */
const enterScreen = '\u001b[?1049h\u001b[?25l\u001b[?7l\u001b[2J';
const leaveScreen = '\u001b[?7h\u001b[?25h\u001b[?1049l';
const eraseLine = '\r\u001b[K';
const resetColours = '\u001b[0m';
/** An unfinished line of output that is longer than this is no prompt. */
const maxPromptLength = 1000;

/** What the user edits. The cursor is between `before` and `after`. */
export interface EditedText {
  readonly before: string;
  readonly after: string;
  /** An unfinished line of output is its prompt, like the ">" of the console producer. */
  readonly followsOutput: boolean;
}

/** Writes to a terminal. It keeps the text that the user edits below all output. */
export class Display {
  /** Whether a command such as `kafka-lab watch` has the whole screen. */
  hasScreen = false;
  private readonly safeOutput = new SafeOutput();
  private readonly area = new EditArea();
  private edited: EditedText | undefined;
  /** The output after the last line end. */
  private openLine = '';
  /** The output that the edit area has taken over as its prompt. */
  private outputPrompt = '';
  private screenLines: readonly string[] = [];
  private resizings = 0;

  constructor(
    private readonly queue: OutputQueue,
    readonly grid: Grid,
  ) {}

  /** Prints text that may come from anywhere, such as a record. */
  print(text: string): void {
    this.hideEdited();
    this.write(this.safeOutput.add(text));
    this.showEdited();
  }

  /** Shows the text that the user edits, or removes it. */
  edit(edited: EditedText | undefined): void {
    this.edited = edited;
    if (edited) this.showEdited();
    else this.hideEdited();
  }

  /** Removes all lines. Without `keepsScrollback`, also those that have left the screen. */
  clear({ keepsScrollback }: { readonly keepsScrollback: boolean }): void {
    this.hideEdited();
    this.openLine = '';
    this.queue.control(
      keepsScrollback ? `${'\n'.repeat(this.grid.rows - 1)}\u001b[H\u001b[J` : '\u001b[H\u001b[2J\u001b[3J',
    );
    this.showEdited();
  }

  /** Calls `changeSize` when all earlier text is written, and then wraps the edited text again. */
  resize(changeSize: () => void): void {
    this.hideEdited();
    this.resizings++;
    this.queue.control('', () => {
      changeSize();
      this.resizings--;
      this.screenLines = [];
      this.showEdited();
    });
  }

  /** Takes the whole screen, and writes the lines that have changed. */
  drawScreen(lines: readonly string[]): void {
    if (!this.hasScreen) this.queue.control(enterScreen);
    this.hasScreen = true;
    for (let row = 0; row < this.grid.rows; row++) {
      const line = lines[row] ?? '';
      if (line !== this.screenLines[row]) this.queue.write(`\u001b[${row + 1};1H\u001b[K${safeText(line)}`);
    }
    this.screenLines = lines;
  }

  closeScreen(): void {
    if (this.hasScreen) this.queue.control(leaveScreen);
    this.hasScreen = false;
    this.screenLines = [];
  }

  /** Ends an unfinished line of output, and its colours. */
  endLine(): void {
    this.write(this.safeOutput.end());
    this.write(resetColours + (/^(?:\u001b\[[\d;:]*m)*$/.test(this.openLine) ? '' : '\n'));
    this.openLine = '';
  }

  private write(text: string): void {
    this.queue.write(text);
    const lineEnd = text.lastIndexOf('\n');
    const line = lineEnd < 0 ? this.openLine + text : text.slice(lineEnd + 1);
    this.openLine = line.endsWith(eraseLine) ? '' : line.slice(-maxPromptLength);
  }

  private hideEdited(): void {
    this.queue.write(this.area.erase());
    this.write(this.outputPrompt);
    this.outputPrompt = '';
  }

  private showEdited(): void {
    const { edited, openLine, grid } = this;
    if (!edited || this.resizings > 0 || this.hasScreen) return;
    if (openLine !== '' && edited.followsOutput && this.isPrompt(openLine)) {
      this.write(eraseLine);
      this.outputPrompt = openLine;
    } else if (openLine !== '') this.endLine();
    this.queue.write(this.area.show(this.outputPrompt + edited.before, edited.after, grid));
  }

  private isPrompt(line: string): boolean {
    return line.length < maxPromptLength && !/\r|\u001b\[K/.test(line) && layOut(line, '', this.grid).rows.length === 1;
  }
}
