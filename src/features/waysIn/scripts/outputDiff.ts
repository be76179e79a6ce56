import { diffArrays } from 'diff';
import type { OutputMark } from './scriptOutput';
import type { Place } from './verdict';

/** The changed lines of one command, with a few equal ones around them. */
export interface DiffPart {
  readonly place?: Place | undefined;
  /** "- " marks a line of the golden file, "+ " a printed one, and two spaces an equal one. */
  readonly lines: readonly string[];
}

const contextLines = 2;
/** The time of a diff grows with the square of its length. */
const maxComparedLines = 2000;
/** Lines that are missing now may be those of the last few programs that have printed nothing. */
const maxSilentPrograms = 3;

const logLine = /^\[\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}\](.*)/gm;
const randomGroup = /\bconsole-consumer-\d{1,5}\b/g;

/** One added `sleep` would change the time of each later log line, and one added consumer the number of each group. */
const withoutChance = (text: string): string =>
  text.replace(logLine, (_, message: string) => `[time]${message.replace(randomGroup, 'console-consumer-N')}`);

interface Row {
  readonly sign: '-' | '+' | ' ';
  readonly text: string;
  readonly mark: OutputMark | undefined;
}

/** Compares a script's output with its golden file. The result is empty if they agree. */
export function outputDiff(expected: string, actual: string, marks: readonly OutputMark[]): readonly DiffPart[] {
  if (withoutChance(expected) === withoutChance(actual)) return [];
  const groups = new Map<OutputMark | undefined, Row[]>();
  for (const row of rowsOf(linesOf(expected), linesOf(actual), marks)) {
    if (!groups.has(row.mark)) groups.set(row.mark, []);
    groups.get(row.mark)!.push(row);
  }
  return [...groups.values()]
    .filter((rows) => rows.some(({ sign }) => sign !== ' '))
    .flatMap((rows) => [
      ...otherCandidatesOf(rows[0]!.mark, marks),
      { place: rows[0]!.mark?.place, lines: shownLines(rows) },
    ]);
}

const linesOf = (text: string): readonly string[] => text.split('\n').slice(0, -1);

function* rowsOf(before: readonly string[], after: readonly string[], marks: readonly OutputMark[]): Iterable<Row> {
  const isEqual = (one = '\n', other = '\n') => one === other || withoutChance(one) === withoutChance(other);
  const firstChange = before.findIndex((text, at) => !isEqual(text, after[at]));
  const start = Math.max(0, (firstChange < 0 ? before.length : firstChange) - contextLines);
  const partOf = (lines: readonly string[]) => lines.slice(start, start + maxComparedLines);
  const changes = diffArrays(partOf(before), partOf(after), { comparator: isEqual });
  let line = start;
  for (const [at, { added, removed, value }] of changes.entries()) {
    if (!removed) {
      for (const text of value) yield { sign: added ? '+' : ' ', text, mark: printerOf(marks, line++) };
      continue;
    }
    const replacing = changes[at + 1]?.added ? changes[at + 1]!.value.length : 0;
    const owner = replacing > 0 ? undefined : ownerOfMissing(value, line, after, marks);
    for (const [index, text] of value.entries())
      yield { sign: '-', text, mark: owner ?? printerOf(marks, line + Math.min(index, replacing - 1)) };
  }
}

const printerOf = (marks: readonly OutputMark[], line: number): OutputMark | undefined =>
  marks.findLast((mark) => mark.line <= line && !mark.isSilent);

/** Two records or two rows of a table begin in the same way, apart from their numbers. */
const startOf = (text = ''): string => /^\s*\S*/.exec(text.replace(/\d+/g, '0'))![0];

/**
 * A golden file does not say which command has printed a line. So missing lines belong to the neighbour whose lines
 * look like them, or else to a program that has printed nothing there, or else to a neighbour without a fixed text.
 * @param line the printed line before which they are missing
 */
function ownerOfMissing(
  missing: readonly string[],
  line: number,
  printed: readonly string[],
  marks: readonly OutputMark[],
): OutputMark | undefined {
  const previous = line > 0 ? printerOf(marks, line - 1) : undefined;
  const next = line < printed.length ? printerOf(marks, line) : undefined;
  if (previous && (previous === next || startOf(printed[line - 1]) === startOf(missing[0]))) return previous;
  if (next && startOf(printed[line]) === startOf(missing.at(-1))) return next;
  const silent = marks.findLast((mark) => mark.line === line && mark.isSilent);
  const mayVary = (mark: OutputMark | undefined) => mark && !/^(?:echo|printf)\b[^$`|]*$/.test(mark.place.command);
  return silent ?? [previous, next].find(mayVary) ?? previous ?? next;
}

/** The commands before a silent one that may also have printed the missing lines. */
function otherCandidatesOf(mark: OutputMark | undefined, marks: readonly OutputMark[]): readonly DiffPart[] {
  if (!mark?.isSilent) return [];
  const others = marks.filter((each) => each.isSilent && each.line === mark.line && each !== mark);
  return others.slice(1 - maxSilentPrograms).map(({ place }) => ({ place, lines: [] }));
}

function shownLines(rows: readonly Row[]): readonly string[] {
  const isShown = (at: number) =>
    rows.slice(Math.max(0, at - contextLines), at + contextLines + 1).some(({ sign }) => sign !== ' ');
  const lines: string[] = [];
  for (const [at, { sign, text }] of rows.entries()) {
    if (isShown(at)) lines.push(`${sign} ${text}`);
    else if (at > 0 && isShown(at - 1)) lines.push('  ...');
  }
  return lines;
}
