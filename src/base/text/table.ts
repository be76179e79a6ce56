import Table from 'cli-table3';
import { displayWidth, padEnd, wrapWords } from './columns';
import type { Paint } from './paint';
import { escapeForeignControls } from './visible';

const columnGap = 2;
/** Minimum width of a wrapped column, so that its lines stay readable. */
const minWrappedWidth = 20;
/** Indentation of the folded columns: those that do not fit beside the others, and are printed below them. */
const foldedIndent = '    ';
/** cli-table3 needs about 0.2 ms for a row, or 20 s for 100,000 partitions. Longer tables do not use it. */
const maxLibraryRows = 500;
const noBorders = Object.fromEntries(
  [
    ...['top', 'bottom'].flatMap((edge) => [edge, `${edge}-mid`, `${edge}-left`, `${edge}-right`]),
    ...['left', 'mid', 'right'].flatMap((edge) => [edge, `${edge}-mid`]),
    'middle',
  ].map((name) => [name, '']),
);

/** The cells of one line, or a string with the folded columns of a row. */
type Line = readonly string[] | string;

/**
 * Formats a table without borders. If the table is wider than the terminal, this function first wraps the text in the
 * cells. If that is not enough, it moves the last columns below the others, each with its title.
 * If a cell is coloured, its whole text must have the same colour.
 * @param head the titles of the columns
 * @param rawRows returns the rows. It is called more than once, so that long tables are not held in memory.
 * @param maxWidth width of the terminal, or undefined for no limit
 */
export function* tableLines(
  paint: Paint,
  head: readonly string[],
  rawRows: () => Iterable<readonly string[]>,
  maxWidth = Number.POSITIVE_INFINITY,
): Iterable<string> {
  function* rows(): Iterable<readonly string[]> {
    for (const row of rawRows()) yield row.map(escapeForeignControls);
  }
  const fullWidths = head.map(displayWidth);
  const minWidths = head.map(displayWidth);
  let rowCount = 0;
  for (const row of rows()) {
    rowCount++;
    for (const [at, cell] of row.entries()) {
      const width = displayWidth(cell);
      if (width <= fullWidths[at]! && width <= minWidths[at]!) continue;
      fullWidths[at] = Math.max(fullWidths[at]!, width);
      minWidths[at] = Math.max(minWidths[at]!, Math.min(width, Math.max(minWrappedWidth, longestWord(cell))));
    }
  }
  const { widths, folded } = fitColumns(fullWidths, minWidths, maxWidth);
  const columnCount = widths.length;
  const titles = head.slice(0, columnCount).map((title) => title && paint.heading(title));
  function* lines(): Iterable<Line> {
    yield* cellLines(titles, widths);
    for (const row of rows()) {
      yield* cellLines(row.slice(0, columnCount), widths);
      if (!folded) continue;
      // "-" means an empty cell.
      const rest = row
        .slice(columnCount)
        .flatMap((cell, at) => (cell === '-' ? [] : [`${paint.faint(`${head[columnCount + at]}:`)} ${cell}`]));
      for (const line of fillLines(rest, maxWidth - foldedIndent.length)) yield foldedIndent + line;
    }
  }
  if (rowCount > maxLibraryRows) {
    for (const line of lines()) yield typeof line === 'string' ? line : padded(line, widths);
    return;
  }
  const all = [...lines()];
  const drawn = drawnByLibrary(all.filter((line) => typeof line !== 'string')).values();
  for (const line of all) yield typeof line === 'string' ? line : drawn.next().value!;
}

/** A table without a head and without a limit of its width. Each row gives one line. */
export function alignedRows(rawRows: readonly (readonly string[])[]): readonly string[] {
  const rows = rawRows.map((row) => row.map(escapeForeignControls));
  if (rows.length <= maxLibraryRows) return drawnByLibrary(rows);
  const widths = rows[0]!.map((_, at) => rows.reduce((width, row) => Math.max(width, displayWidth(row[at]!)), 0));
  return rows.map((row) => padded(row, widths));
}

/** The latest tables, by their cells. A view that looks for a layout that fits the screen draws most of them again. */
const recentTables = new Map<string, readonly string[]>();
const maxRecentTables = 8;

function drawnByLibrary(rows: readonly (readonly string[])[]): readonly string[] {
  const key = JSON.stringify(rows);
  const lines = recentTables.get(key) ?? drawTable(rows);
  recentTables.delete(key);
  recentTables.set(key, lines);
  if (recentTables.size > maxRecentTables) recentTables.delete(recentTables.keys().next().value!);
  return lines;
}

function drawTable(rows: readonly (readonly string[])[]): readonly string[] {
  if (rows.length === 0) return [];
  const table = new Table({
    chars: noBorders,
    style: { head: [], border: [], 'padding-left': 0, 'padding-right': columnGap },
  });
  for (const row of rows) table.push([...row]);
  return table
    .toString()
    .split('\n')
    .map((line) => line.trimEnd());
}

function padded(cells: readonly string[], widths: readonly number[]): string {
  return cells
    .map((cell, at) => padEnd(cell, widths[at]!))
    .join(' '.repeat(columnGap))
    .trimEnd();
}

/** Returns the widths of the columns that fit side by side. `folded` is true if the other columns do not fit. */
function fitColumns(
  fullWidths: readonly number[],
  minWidths: readonly number[],
  maxWidth: number,
): { readonly widths: readonly number[]; readonly folded: boolean } {
  const widthOf = (widths: readonly number[]) =>
    widths.reduce((sum, width) => sum + width, 0) + columnGap * (widths.length - 1);
  for (let columnCount = fullWidths.length; ; columnCount--) {
    const widths = fullWidths.slice(0, columnCount);
    while (widthOf(widths) > maxWidth) {
      // Shrink the column that has the most spare width.
      const spare = widths.map((width, at) => width - minWidths[at]!);
      const maxSpare = Math.max(...spare);
      if (maxSpare <= 0) break;
      const at = spare.indexOf(maxSpare);
      widths[at] = widths[at]! - Math.min(maxSpare, widthOf(widths) - maxWidth);
    }
    if (columnCount === 1 || widthOf(widths) <= maxWidth) return { widths, folded: columnCount < fullWidths.length };
  }
}

/** The lines of one row. A row has several lines if one of its cells is wrapped. */
function* cellLines(cells: readonly string[], widths: readonly number[]): Iterable<Line> {
  const lines = cells.map((cell, at) => (displayWidth(cell) <= widths[at]! ? [cell] : wrapCell(cell, widths[at]!)));
  const height = Math.max(...lines.map(({ length }) => length));
  for (let line = 0; line < height; line++) yield widths.map((_, at) => lines[at]?.[line] ?? '');
}

/** Fills lines with texts, separated by spaces. A text that is too long is wrapped between words. */
function* fillLines(texts: readonly string[], maxWidth: number): Iterable<string> {
  let line = '';
  for (const text of texts) {
    const longer = line === '' ? text : `${line}  ${text}`;
    if (line !== '' && displayWidth(longer) > maxWidth) {
      yield* wrapWords(line, maxWidth);
      line = text;
    } else line = longer;
  }
  if (line !== '') yield* wrapWords(line, maxWidth);
}

/** Splits a cell into its opening colour codes, its text, and its closing colour codes. */
const colouredCell = /^((?:\u001b\[[0-9;]*m)*)(.*?)((?:\u001b\[[0-9;]*m)*)$/s;

/** The lines of a wrapped cell, each in the colour of the cell. */
function wrapCell(cell: string, maxWidth: number): readonly string[] {
  const [, open = '', text = '', close = ''] = colouredCell.exec(cell)!;
  return wrapWords(text, maxWidth).map((line) => open + line + close);
}

function longestWord(text: string): number {
  return Math.max(...text.split(' ').map(displayWidth));
}
