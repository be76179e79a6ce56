import { displayWidth } from '../../../../base/text/columns';
import type { Translator } from '../../../../base/text/phrase';
import { currentHost } from '../../../../host/host';
import type { Key } from '../../../../host/interfaces/terminal';
import type { CliContext } from '../../../common/command/context';
import { canOfferShell } from '../../../common/command/hints/shellOffer';
import { ownRows } from '../../../common/command/printing/ownText';
import { rowsOfLine } from '../../../common/command/printing/scrolling';

export interface ScreenSize {
  readonly columns: number;
  readonly rows: number;
}

/** The rows that lines take on a screen. The terminal wraps code that is too wide. */
export function heightOf(lines: readonly string[], { columns }: Pick<ScreenSize, 'columns'>): number {
  return lines.flatMap((line) => ownRows(line, columns)).reduce((rows, line) => rows + rowsOfLine(line, columns), 0);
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

/** Prints pages, and waits for a key between them. Returns false if the learner quits, or begins the next command. */
export async function showPages(
  context: CliContext,
  pages: readonly (readonly string[])[],
  translate: Translator,
): Promise<boolean> {
  for (const [index, page] of pages.entries()) {
    const key = index === 0 ? 'on' : await waitForKey(context, translate);
    if (key === 'text') await leaveForCommand(context, pages.slice(index).flat(), translate);
    if (key !== 'on') return false;
    for (const line of page) context.out(line);
  }
  return true;
}

async function waitForKey({ streams, nextKey }: CliContext, translate: Translator): Promise<Key> {
  const prompt = translate(['-- Press Enter to read on --']);
  streams.output.write(1, prompt);
  const key = await nextKey({ keepsText: true });
  streams.output.write(1, `\r${' '.repeat(displayWidth(prompt))}\r`);
  return key;
}

/** Our own prompt gets the typed text. Nothing can hand it back to the user's shell, which would run only its end. */
async function leaveForCommand(context: CliContext, unread: readonly string[], translate: Translator): Promise<void> {
  context.flush();
  const command = canOfferShell() ? await currentHost().terminal.readLine('') : undefined;
  for (const line of unread) context.out(line);
  if (command) context.out(translate(['The text was still waiting for Enter, so this has not run: {0}', command]));
}
