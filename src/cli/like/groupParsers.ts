import type { AddEntry, EntryParser } from './entryParser';

const lastColumn = 'CLIENT-ID';
const usedColumns = ['GROUP', 'TOPIC', 'PARTITION', 'CURRENT-OFFSET', 'LOG-END-OFFSET', 'LAG'];

/** The parsers for the tables of kafka-consumer-groups. Their `isFirstLine` also tracks the current table and row. */
export interface GroupTable {
  /** Whether a line belongs to a table without offsets, such as the one of --members. */
  isInOtherTable(line: string): boolean;
  /** Ends the current table. Call it for an empty line. */
  end(): void;
  readonly parsers: readonly EntryParser[];
}

/** Lines of `kafka-consumer-groups --describe`: the heading of a table, and a line for each partition. */
export function groupTable(): GroupTable {
  let columns: readonly string[] = [];
  let kind: 'none' | 'offsets' | 'other' = 'none';
  /** The number of words in the current row so far. While words are missing, the next line may continue the row. */
  let wordCount = 0;
  const isHeading = (line: string) => /^\s*GROUP\s+[A-Z#-]+/.test(line);
  const heading: EntryParser = {
    isFirstLine: (line) => {
      if (!isHeading(line)) return false;
      kind = /^\s*GROUP\s+TOPIC\s+PARTITION/.test(line) ? 'offsets' : 'other';
      columns = wordsOf(line);
      // No row is incomplete, so the next line cannot continue one.
      wordCount = Number.POSITIVE_INFINITY;
      return true;
    },
    read(lines) {
      // A heading adds nothing to the cluster, so the returned function is empty. Undefined would mean a parse error.
      if (kind === 'other') return () => undefined;
      const names = [...usedColumns, lastColumn];
      const found = joinWrappedRow(lines, (row) => names.every((name) => row.includes(name)));
      if (!found) return undefined;
      columns = found;
      return () => undefined;
    },
    expected: [
      'the heading of kafka-consumer-groups --describe: {0} CONSUMER-ID HOST CLIENT-ID',
      usedColumns.join(' '),
    ],
  };
  const row: EntryParser = {
    isFirstLine: (line) => {
      // The pattern matches the end of a wrapped heading.
      if (kind !== 'offsets' || /^\s*(?:[A-Z-]+\s+)*CLIENT-ID\s*$/.test(line)) return false;
      const count = wordsOf(line).length;
      // A whole row may lack the last column, because the client's id can be empty.
      const isWholeRow = count >= columns.length - 1;
      const isContinuation = !isWholeRow && wordCount < columns.length - 1;
      if (isContinuation) wordCount += count;
      else if (/^\s*\S+\s+\S+\s+\d/.test(line)) wordCount = count;
      else return false;
      return !isContinuation;
    },
    read: (lines) => readRow(columns, lines),
    expected: [
      'an offset of kafka-consumer-groups --describe, such as: {0}',
      ['{0} (group, topic, partition, current offset, log end offset, lag)', 'readers  orders  0  5  7  2  -  -  -'],
    ],
  };
  return {
    isInOtherTable: (line) => kind === 'other' && !isHeading(line),
    end: () => {
      kind = 'none';
    },
    parsers: [heading, row],
  };
}

function readRow(columns: readonly string[], lines: readonly string[]): AddEntry | undefined {
  // The last column is missing if the client's id is empty.
  const row = joinWrappedRow(lines, ({ length }) => length === columns.length || length === columns.length - 1);
  const cell = (name: string) => row?.[columns.indexOf(name)] ?? '';
  const [group, topic] = [cell('GROUP'), cell('TOPIC')];
  const numbers = ['PARTITION', 'CURRENT-OFFSET', 'LOG-END-OFFSET', 'LAG'].map((name) => numberOf(cell(name)));
  const [partition, offset, endOffset] = numbers;
  // The topic "-" means a row without a partition. It only shows that the group exists.
  if (topic === '-') return ({ groups }) => void groups.set(group, groups.get(group) ?? []);
  if (numbers.includes(null) || typeof partition !== 'number') return undefined;
  return ({ groups }) => {
    const offsets = groups.get(group) ?? [];
    offsets.push({ topic, partition, offset: offset!, endOffset: endOffset! });
    groups.set(group, offsets);
  };
}

/** A number; undefined for "-", and null for something else. */
function numberOf(text: string): number | null | undefined {
  if (text === '-') return undefined;
  return /^-?\d{1,16}$/.test(text) ? Number(text) : null;
}

function wordsOf(line: string): readonly string[] {
  return line.split(/\s+/).filter((word) => word !== '');
}

/**
 * Joins the lines of a wrapped row, and returns its words. A line break may be between two words or inside a word, so
 * both are tried. Returns undefined if neither gives a complete row.
 */
function joinWrappedRow(
  [first = '', ...others]: readonly string[],
  isComplete: (row: readonly string[]) => boolean,
): readonly string[] | undefined {
  const [next, ...rest] = others;
  if (next === undefined) {
    const row = wordsOf(first);
    return isComplete(row) ? row : undefined;
  }
  return (
    joinWrappedRow([`${first} ${next}`, ...rest], isComplete) ?? joinWrappedRow([first + next, ...rest], isComplete)
  );
}
