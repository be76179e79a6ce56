import { displayWidth } from '../../../../base/text/columns';

import type { Translator } from '../../../../base/text/phrase';
import type { CliContext } from '../../../common/command/context';

export interface ScreenSize {
  readonly columns: number;
  readonly rows: number;
}

/** The rows that lines take on a screen. The terminal wraps a line that is too wide. */
export function heightOf(lines: readonly string[], { columns }: Pick<ScreenSize, 'columns'>): number {
  return lines.reduce((rows, line) => rows + Math.max(1, Math.ceil(displayWidth(line) / columns)), 0);
}

/**
 * Splits lines into pages, between paragraphs if possible. It fills the last page first, because that page stays on
 * the screen while the learner types.
 * @param rowsBelow the rows that must stay free below the last page. The other pages leave one row free
 */
export function pagesOf(lines: readonly string[], size: ScreenSize, rowsBelow: number): readonly (readonly string[])[] {
  const pages: (readonly string[])[] = [];
  // A page does not consist of the heading alone.
  const thirdParagraph = lines.flatMap((line, index) => (line === '' && index > 0 ? [index] : []))[1] ?? 0;
  let end = lines.length;
  while (end > 0) {
    const freeRows = size.rows - (pages.length === 0 ? rowsBelow : 1);
    let start = end - 1;
    while (start > 0 && heightOf(lines.slice(start - 1, end), size) <= freeRows) start--;
    const paragraphStart = lines.indexOf('', thirdParagraph < end ? Math.max(start, thirdParagraph) : start);
    if (start > 0 && paragraphStart >= 0 && paragraphStart < end) start = paragraphStart;
    pages.unshift(lines.slice(start, end));
    end = start;
  }
  return pages;
}

/** Waits for a key between two pages. Returns false if the learner quits with q or Ctrl-C. */
export async function waitForNextPage({ streams, nextKey }: CliContext, translate: Translator): Promise<boolean> {
  const prompt = translate(['-- Press Enter to read on --']);
  streams.output.write(1, prompt);
  const key = await nextKey();
  streams.output.write(1, `\r${' '.repeat(displayWidth(prompt))}\r`);
  return key === 'on';
}
