/** A terminal's size, and the number of cells that it gives to a character. */
export interface Grid {
  readonly columns: number;
  readonly rows: number;
  widthOf(codePoint: number): number;
}

/** A text as the terminal wraps it. */
export interface Layout {
  /** A row that ends in "\r\n" is not wrapped. */
  readonly rows: readonly string[];
  readonly cursor: { readonly row: number; readonly column: number };
}

const tabColumns = 8;
const colourOrCharacter = /\u001b\[[\d;:]*m|./gsu;

/** Wraps a text with colours, tabs and line feeds. The cursor is between `before` and `after`. */
export function layOut(before: string, after: string, { columns, widthOf }: Grid): Layout {
  const rows: string[] = [];
  let row = '';
  let column = 0;
  let cursor: Layout['cursor'] | undefined;
  let offset = 0;
  const endRow = (end = '') => {
    rows.push(row + end);
    row = '';
    column = 0;
  };
  // The final space is the cell of a cursor at the end. After a full row, it makes the terminal wrap.
  for (const [part] of `${before}${after} `.matchAll(colourOrCharacter)) {
    const width = part.startsWith('\u001b') || part === '\n' ? 0 : Math.max(widthOf(part.codePointAt(0)!), 0);
    if (column + (part === '\t' ? 1 : width) > columns) endRow();
    if (offset >= before.length) cursor ??= { row: rows.length, column: Math.min(column, columns - 1) };
    offset += part.length;
    if (part === '\n') endRow('\r\n');
    else if (part === '\t') {
      const spaces = Math.min(tabColumns - (column % tabColumns), columns - column);
      row += ' '.repeat(spaces);
      column += spaces;
    } else {
      row += part;
      column += width;
    }
  }
  endRow();
  return { rows, cursor: cursor! };
}

const moved = (count: number, direction: 'A' | 'C') => (count > 0 ? `\u001b[${count}${direction}` : '');

/**
 * The last rows of a terminal, which show the line or the menu that the user edits. Its methods return the text to
 * write. The area begins in the first column.
 */
export class EditArea {
  private shown: { readonly before: string; readonly after: string; readonly row: number } | undefined;

  /** Replaces the area's content. If that is higher than the terminal, it shows the rows around the cursor. */
  show(before: string, after: string, grid: Grid): string {
    const { rows, cursor } = layOut(before, after, grid);
    const firstRow = Math.max(0, cursor.row - grid.rows + 1);
    const visible = rows.slice(firstRow, firstRow + grid.rows);
    const row = cursor.row - firstRow;
    const typed = firstRow === 0 && after === '' ? this.addedText(before, row) : undefined;
    // A screen reader speaks all that is written. So a typed character is written alone.
    const text =
      typed ??
      `${this.erase()}${visible.join('').replace(/\r\n$/, '')}\u001b[0m\r` +
        `${moved(visible.length - 1 - row, 'A')}${moved(cursor.column, 'C')}`;
    this.shown = { before, after, row };
    return text;
  }

  /** Empties the area. The cursor is then at its beginning. */
  erase(): string {
    const { shown } = this;
    this.shown = undefined;
    return shown ? `\r${moved(shown.row, 'A')}\u001b[J` : '';
  }

  /** The text that was added at the end, within the same row. Undefined after any other change. */
  private addedText(before: string, row: number): string | undefined {
    const { shown } = this;
    if (shown?.after !== '' || shown.row !== row || !before.startsWith(shown.before)) return undefined;
    const added = before.slice(shown.before.length);
    return added.includes('\t') ? undefined : added;
  }
}
