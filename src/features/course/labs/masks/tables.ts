/**
 * Whether the lines are a table of ToolsUtils.prettyPrintTable. Its header has cells that are padded to the width of
 * their column, with a tab after each.
 */
export function isTable(lines: readonly string[]): boolean {
  return /^\w+ *\t(?:\w[\w()]* *\t)+$/.test(lines[0] ?? '');
}

/** The cells of a row, each with its padding. */
export function tableCells(line: string): (readonly [cell: string, padding: string])[] {
  return line.split('\t').map((text) => [text.trimEnd(), text.slice(text.trimEnd().length)]);
}
