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
/** Lines that are missing now may be those of the last few tools that have printed nothing. */
const maxSilentTools = 3;

/** One added `sleep` would change this time in every later line. */
const logTime = /^\[\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}\]/gm;

const withoutLogTimes = (text: string): string => text.replace(logTime, '[time]');

interface Row {
  readonly sign: '-' | '+' | ' ';
  readonly text: string;
  readonly mark: OutputMark | undefined;
}

/** Compares a script's output with its golden file. The result is empty if they agree. */
export function outputDiff(expected: string, actual: string, marks: readonly OutputMark[]): readonly DiffPart[] {
  if (withoutLogTimes(expected) === withoutLogTimes(actual)) return [];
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
  const isEqual = (one = '\n', other = '\n') => one === other || withoutLogTimes(one) === withoutLogTimes(other);
  const firstChange = before.findIndex((text, at) => !isEqual(text, after[at]));
  const start = Math.max(0, (firstChange < 0 ? before.length : firstChange) - contextLines);
  const partOf = (lines: readonly string[]) => lines.slice(start, start + maxComparedLines);
  const printerOf = (line: number) => marks.findLast((mark) => mark.line <= line && !mark.isSilent);
  const changes = diffArrays(partOf(before), partOf(after), { comparator: isEqual });
  let line = start;
  for (const [at, { added, removed, value }] of changes.entries()) {
    if (!removed) {
      for (const text of value) yield { sign: added ? '+' : ' ', text, mark: printerOf(line++) };
      continue;
    }
    const replacing = changes[at + 1]?.added ? changes[at + 1]!.value.length : 0;
    const silent = marks.findLast((mark) => mark.line === line && mark.isSilent);
    for (const [index, text] of value.entries()) {
      const mark =
        replacing > 0 ? printerOf(line + Math.min(index, replacing - 1)) : (silent ?? printerOf(Math.max(0, line - 1)));
      yield { sign: '-', text, mark };
    }
  }
}

/** The commands before a silent one that may also have printed the missing lines. */
function otherCandidatesOf(mark: OutputMark | undefined, marks: readonly OutputMark[]): readonly DiffPart[] {
  if (!mark?.isSilent) return [];
  const others = marks.filter((each) => each.isSilent && each.line === mark.line && each !== mark);
  return others.slice(1 - maxSilentTools).map(({ place }) => ({ place, lines: [] }));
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
