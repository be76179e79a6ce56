import { displayWidth, wrapLine } from './columns';

const tabColumns = 8;
const fieldGap = '  ';

/** Replaces tabs with spaces, up to the same columns as on a terminal. */
export function withoutTabs(line: string): string {
  let result = '';
  for (const part of line.split(/(\t)/))
    result += part === '\t' ? ' '.repeat(tabColumns - (result.length % tabColumns)) : part;
  return result;
}

/**
 * Fits a line of a tool's output into `columns`. If it is too long, its tabs become narrow gaps, and it is wrapped at
 * a tab. So a field such as `Isr: 1,2,3` stays in one line.
 */
export function fittedOutput(line: string, columns: number): readonly string[] {
  const expanded = withoutTabs(line);
  if (displayWidth(expanded) <= columns || !line.includes('\t')) return wrapLine(expanded, columns);
  const [first = '', ...others] = line.replace(/^\t/, fieldGap).split('\t');
  const indent = /^ */.exec(first)![0] + fieldGap.repeat(2);
  const lines = [first.trimEnd()];
  for (const field of others.map((each) => each.trim()).filter((each) => each !== '')) {
    const longer = lines.at(-1) + fieldGap + field;
    if (displayWidth(longer) <= columns) lines[lines.length - 1] = longer;
    else lines.push(indent + field);
  }
  return lines.flatMap((each) => wrapLine(each, columns));
}
