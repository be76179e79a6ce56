const gap = '  ';

/** Makes the columns of a command's output as narrow as their texts allow. Aligned columns stay aligned. */
export function narrowColumns(text: string): readonly string[] {
  const lines = text.split('\n');
  const isRow = (line: string) => line.trim().includes(gap) && !line.includes('\t');
  const rows = lines.filter(isRow);
  const isPadding = (at: number) =>
    at >= gap.length && rows.every((row) => row.slice(at - gap.length, at + 1).trim() === '');
  return lines.map((line) =>
    isRow(line) ? line.replace(/ /g, (space, at) => (isPadding(at) ? '' : space)) : line.replaceAll('\t', gap),
  );
}
