import { displayWidth } from '../../../../base/text/columns';

/** What a tool leaves on a screen of 24 rows. The other rows are for a hint, the verdict of a lab and the prompt. */
const keptRows = 12;
const columns = 80;
/** So many characters tell two messages apart. */
const comparedLength = 40;

/** The last lines that a tool has printed on the terminal. */
export class ScreenTail {
  private readonly lines: string[] = [];

  add(line: string): void {
    if (this.lines.push(line) > 4 * keptRows) this.lines.splice(0, this.lines.length - keptRows);
  }

  /** Whether the beginning of this text has not scrolled away. A tool may wrap and pad it. */
  shows(text: string): boolean {
    let [visible, rows] = ['', 0];
    for (const line of this.lines.join('\n').split('\n').reverse()) {
      rows += Math.ceil(displayWidth(line) / columns) || 1;
      if (rows > keptRows) break;
      visible = line + visible;
    }
    const withoutSpaces = (each: string) => each.replaceAll(/\s/g, '');
    return withoutSpaces(visible).includes(withoutSpaces(text).slice(0, comparedLength));
  }
}
