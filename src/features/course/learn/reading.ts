import { markdownLines } from '../../../base/text/markdownLines';
import { loadPaint } from '../../../base/text/paint';
import { currentHost } from '../../../host/host';
import type { CliContext } from '../../common/command/context';
import { userTranslator } from '../../common/command/language';
import { withoutLinks } from '../../common/command/printing/guidePage';
import { heightOf, showPages } from '../labs/commands/pages';
import { markdownBlocksOf } from '../labs/format/markdown';

/** Wider prose is hard to read. */
const maxColumns = 100;
/** The next offer and the prompt follow the last page. */
const rowsBelowText = 4;

/** Shows Markdown on a terminal, one screen at a time. A pipe gets it unchanged. */
export async function showText(context: CliContext, markdown: string): Promise<void> {
  if (!context.streams.isTerminal(1)) return markdown.trimEnd().split('\n').forEach(context.out);
  const columns = context.columns || 80;
  const rows = context.isInteractive ? currentHost().terminal.rows || 24 : Infinity;
  const paint = await loadPaint(context.colour);
  const render = (block: string) => markdownLines(block, Math.min(columns, maxColumns), paint);
  const pages: string[][] = [[]];
  const fits = (lines: readonly string[], freeRows: number) =>
    heightOf([...pages.at(-1)!, ...lines], { columns }) <= rows - freeRows;
  for (const passage of passagesOf(withoutLinks(markdown), render)) {
    if (pages.at(-1)!.length > 0 && !fits(passage, rowsBelowText)) pages.push([]);
    for (const line of passage) {
      if (!fits([line], 1)) pages.push([]);
      pages.at(-1)!.push(line);
    }
  }
  await showPages(context, pages, userTranslator(context));
}

/** The lines that stay on one screen if they can: a heading with what follows, and code or a list with its text. */
function passagesOf(markdown: string, render: (block: string) => readonly string[]): readonly (readonly string[])[] {
  const passages: string[][] = [];
  let previousType: string | undefined;
  for (const { token } of markdownBlocksOf(markdown, 0)) {
    if (token.type === 'space') continue;
    const isIntroduced = previousType === 'paragraph' && ['code', 'list'].includes(token.type);
    if (!isIntroduced && previousType !== 'heading') passages.push([]);
    const needsGap = previousType !== undefined && !(isIntroduced && token.type === 'list');
    passages.at(-1)!.push(...(needsGap ? [''] : []), ...render(token.raw));
    previousType = token.type;
  }
  return passages;
}
