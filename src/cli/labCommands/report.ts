import { readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { handInIn, handInKind, type Result, resultOf } from '../../labs/handIn';
import { savedText } from '../../labs/savedText';
import { readBytes } from '../../runtime/wholeText';
import { beginning } from '../../store/clusterFile';
import { printEnvelope } from '../../text/envelope';
import { loadPaint } from '../../text/paint';
import { tableLines } from '../../text/table';
import { visible } from '../../text/visible';
import { type CliContext, CliRefusal, NotDone } from '../context';
import { writeOutput } from '../outputFile';

interface ReportOptions {
  readonly format: 'text' | 'csv' | 'json';
  /** Path of a CSV file for a spreadsheet. */
  readonly out?: string;
}

/** Largest size of a hand-in, bytes. */
const mostBytes = 16 << 20;
/** A hand-in is recognised by its first bytes. This is their number. */
const headBytes = 4096;

const columns: readonly (readonly [title: string, cell: (result: Result) => string | number])[] = [
  ['Name', ({ name }) => name],
  ['Lab', ({ lab }) => lab],
  ['Steps done', ({ stepsDone }) => stepsDone],
  ['Finished', ({ finished }) => (finished ? 'yes' : 'no')],
  ['Right answers', ({ rightAnswers, answers }) => `${rightAnswers} of ${answers}`],
  ['Hints', ({ hints }) => hints],
  ['Solutions', ({ solutions }) => solutions],
  ['Failed checks', ({ failedChecks }) => failedChecks],
  ['Minutes', ({ minutes }) => minutes],
];
/** This column is shown only if a learner skipped a step. */
const skippedColumn: (typeof columns)[number] = ['Skipped steps', ({ stepsSkipped }) => stepsSkipped];

/**
 * `kafka-lab lab report`: prints the results of a class as a table, by name and lab.
 * @throws CliRefusal if none of the files is a hand-in
 * @throws NotDone if one of them cannot be read
 */
export async function report(context: CliContext, places: readonly string[], options: ReportOptions): Promise<void> {
  const results: Result[] = [];
  let missed = 0;
  for (const file of places.flatMap(filesAt)) {
    const handedIn = statSync(file).size <= mostBytes ? handInIn(savedText(readBytes(file))) : undefined;
    // macOS may store a Korean name as separate letters, which sort and align differently.
    if (handedIn) results.push(resultOf({ ...handedIn, name: handedIn.name.normalize() }));
    else if (looksHandedIn(file)) {
      missed++;
      context.err(`${file} was handed in and cannot be read: it is damaged or incomplete. Ask for it again`);
    } else if (places.includes(file)) context.err(`${file} is not a hand-in`);
  }
  results.sort((one, other) => compare(one.name, other.name) || compare(one.lab, other.lab));
  if (results.length === 0)
    throw new CliRefusal('There is no hand-in. A learner writes one with: kafka-lab lab hand-in');
  await printResults(context, results, options);
  if (missed > 0) throw new NotDone();
}

async function printResults(
  context: CliContext,
  results: readonly Result[],
  { format, out }: ReportOptions,
): Promise<void> {
  if (out === undefined && format === 'json') return printEnvelope(context.print, 'lab-report', results);
  const shown = results.some(({ stepsSkipped }) => stepsSkipped > 0) ? [...columns, skippedColumn] : columns;
  const head = shown.map(([title]) => title).join();
  const rowsAsCsv = () => results.map((result) => shown.map(([, cell]) => csvCell(cell(result))).join());
  if (out !== undefined) {
    // Excel reads a file as UTF-8 only if it begins with a byte order mark.
    writeOutput(out, `\ufeff${[head, ...rowsAsCsv()].join('\r\n')}\r\n`, `\ufeff${columns[0]![0]},${columns[1]![0]}`);
    return context.out(`Wrote ${resolve(out)}`);
  }
  if (format === 'csv') {
    context.print(head);
    for (const row of rowsAsCsv()) context.print(row);
    return undefined;
  }
  const paint = await loadPaint(context.colour);
  const rows = () => results.map((result) => shown.map(([, cell]) => String(cell(result))));
  for (const line of tableLines(
    paint,
    shown.map(([title]) => title),
    rows,
    context.columns,
  ))
    context.out(line);
  return undefined;
}

/** Whether a file begins like those that `lab hand-in` writes. */
function looksHandedIn(path: string): boolean {
  const head = savedText(beginning(path, headBytes));
  return /^\s*\{/.test(head) && head.includes(`"${handInKind}"`);
}

/** A file, or the files below a folder that are hand-ins or end with .json. */
function filesAt(place: string): readonly string[] {
  try {
    if (!statSync(place).isDirectory()) return [place];
    return readdirSync(place, { recursive: true, encoding: 'utf8' })
      .filter((name) => !name.includes('node_modules'))
      .map((name) => join(place, name))
      .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile())
      .filter((path) => path.endsWith('.json') || looksHandedIn(path));
  } catch (error) {
    throw new CliRefusal(`${place} cannot be read: ${(error as Error).message}`);
  }
}

/** A cell that no spreadsheet treats as a formula. */
function csvCell(value: string | number): string {
  const text = visible(String(value));
  const safe = /^[=+\-@]/.test(text) ? `'${text}` : text;
  return /[",]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

function compare(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0;
}
