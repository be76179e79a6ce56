import { displayWidth } from '../../../base/text/columns';
import { english } from '../../../base/text/phrase';
import type { Canvas } from '../../common/command/printing/canvas';
import { ownRows } from '../../common/command/printing/ownText';
import type { Finding } from './finding';

/** The size of a report, unless the window is smaller. */
export const reportSize = { columns: 80, rows: 10 } as const;

export interface ReportCanvas extends Canvas {
  readonly columns: number;
  readonly rows: number;
  /** The report follows another program's text. So it is marked as ours, and tells only what that text lacks. */
  readonly followsTool: boolean;
}

export function findingLines({ text, tone, beginsWithName }: Finding, canvas: ReportCanvas): readonly string[] {
  const line = canvas.translate(text);
  // A Korean sentence has no capital, and a Latin letter at its start belongs to a name.
  const keepsCase = beginsWithName || line !== english(text);
  const sentence = keepsCase ? line : line.charAt(0).toUpperCase() + line.slice(1);
  const rows = rowsOf(canvas.followsTool ? `kafka-lab: ${sentence}` : sentence, canvas.columns);
  return tone ? rows.map(canvas.paint[tone]) : rows;
}

/** It differs from that of a drawing, which may follow. */
const indent = '  ';

/** The rows of a text that continues the finding above it. */
export function indentedRows(text: string, columns: number): readonly string[] {
  return rowsOf(indent + text, columns);
}

/** A line breaks between its sentences if that takes no further row. */
function rowsOf(line: string, columns: number): readonly string[] {
  const [first = '', ...others] = line.split(/(?<=\.) /);
  const rows = [first];
  for (const sentence of others) {
    const longer = `${rows.at(-1)} ${sentence}`;
    if (displayWidth(longer) <= columns) rows[rows.length - 1] = longer;
    else rows.push(indent + sentence);
  }
  const wrapped = ownRows(line, columns).map((row) => row.replace(/^ +/, indent));
  return rows.length <= wrapped.length && rows.every((row) => displayWidth(row) <= columns) ? rows : wrapped;
}
