import { type AddEntry, addNothing, type EntryParser, joinWrappedRow, type Output, wordsOf } from './entryParser';

const usedColumns = ['GROUP', 'TOPIC', 'PARTITION', 'CURRENT-OFFSET', 'LOG-END-OFFSET', 'LAG'];
const usualColumns = [...usedColumns, 'CONSUMER-ID', 'HOST', 'CLIENT-ID'];
const knownColumns = new Set([...usualColumns, 'LEADER-EPOCH', 'OWNER']);
/** The names of the columns in kafka-consumer-offset-checker, the tool of the oldest releases. */
const oldColumns: Readonly<Record<string, string>> = {
  PID: 'PARTITION',
  OFFSET: 'CURRENT-OFFSET',
  LOGSIZE: 'LOG-END-OFFSET',
};

const offsetsHeading = /^\s*(?:(?:GROUP,?\s+)?TOPIC,?\s+PARTITION(?!\s+NEW)|Group\s+Topic\s+Pid)/;
/** The headings of --members, --state, --list and --reset-offsets. */
const otherHeading =
  /^\s*(?:GROUP\s+[A-Z#-]{4}|CONSUMER-ID\s+HOST\s+CLIENT-ID\s+#|COORDINATOR \(ID\)|TOPIC\s+PARTITION)/;
/** A row of those tables has a member's host, a group's state, or ends with a partition and its new offset. */
const otherRow = /\s\/[\d.:a-f]+\s|\s(?:Stable|Empty|Dead|\w+Rebalance|Assigning|Reconciling)\b|\s\d+\s+\d+\s*$/;
const inactiveGroup = /^\s*Consumer group '(.+)' has no active members\.\s*$/;

/** Old releases separate the cells with commas, and write some names with spaces. */
function cellsOf(line: string): readonly string[] {
  return wordsOf(
    line.replaceAll(', ', ' ').replace(/CURRENT OFFSET|LOG END OFFSET/g, (name) => name.replaceAll(' ', '-')),
  );
}

function columnsOf(line: string): readonly string[] {
  return cellsOf(line).map((name) => oldColumns[name.toUpperCase()] ?? name.toUpperCase());
}

/** Parsers for the tables of `kafka-consumer-groups --describe`. */
export function groupParsers(output: Output): readonly EntryParser[] {
  const { cluster, command } = output;
  // grep removes the heading.
  let columns = command.tool === 'kafka-consumer-groups' && command.filter !== undefined ? usualColumns : undefined;
  let isInOtherTable = false;
  /** For releases whose table has no column for the group. */
  let namedGroup = command.options.get('--group');
  const heading: EntryParser = {
    isFirstLine: (line) => offsetsHeading.test(line),
    read(lines) {
      const isWhole = (names: readonly string[]) =>
        names.every((name) => knownColumns.has(name)) && usedColumns.slice(1).every((name) => names.includes(name));
      const names = joinWrappedRow(lines, isWhole, columnsOf);
      if (!names) return undefined;
      return () => {
        [columns, isInOtherTable] = [[...names], false];
        if (command.options.has('--all-groups') && command.filter === undefined) cluster.completeLists.add('groups');
      };
    },
    expected: [
      'the heading of kafka-consumer-groups --describe: {0} CONSUMER-ID HOST CLIENT-ID',
      usedColumns.join(' '),
    ],
  };
  const row: EntryParser = {
    isFirstLine: (line) => columns !== undefined && startsRow(columns, cellsOf(line)),
    read: (lines) => readRow(output, columns!, lines, namedGroup),
    expected: [
      'an offset of kafka-consumer-groups --describe, such as: {0}',
      ['{0} (group, topic, partition, current offset, log end offset, lag)', 'readers  orders  0  5  7  2  -  -  -'],
    ],
  };
  const oneLine = (isFirstLine: (line: string) => boolean, read: (line: string) => AddEntry): EntryParser => ({
    isFirstLine,
    read: (lines) => (lines.length === 1 ? read(lines[0]!) : undefined),
  });
  return [
    heading,
    row,
    oneLine(
      (line) => otherHeading.test(line),
      () => () => {
        [columns, isInOtherTable] = [undefined, true];
      },
    ),
    oneLine(
      (line) => isInOtherTable && otherRow.test(line),
      () => addNothing,
    ),
    oneLine(
      (line) => inactiveGroup.test(line),
      (line) => () => {
        namedGroup = inactiveGroup.exec(line)![1];
      },
    ),
  ];
}

/** Whether a line begins a row. The wrapped rest of a row has numbers or dashes where a row has its topic. */
function startsRow(columns: readonly string[], cells: readonly string[]): boolean {
  const at = columns.indexOf('TOPIC');
  const [topic = '', partition = '', ...rest] = cells.slice(at, at + 4);
  const isLong = cells.length >= columns.length - 1;
  if (topic === '-') return partition === '-' && isLong;
  if (!/^[\w.-]+$/.test(topic) || !/^\d+$/.test(partition) || (/^\d+$/.test(topic) && !isLong)) return false;
  return rest.length === 0 || rest.some((cell) => numberOf(cell) !== null);
}

function readRow(
  { cluster }: Output,
  columns: readonly string[],
  lines: readonly string[],
  namedGroup: string | undefined,
): AddEntry | undefined {
  const numbersOf = (cells: readonly string[]) =>
    usedColumns.slice(2).map((name) => numberOf(cells[columns.indexOf(name)] ?? ''));
  const row = joinWrappedRow(
    lines,
    (cells) => {
      const numbers = numbersOf(cells);
      const [, offset, endOffset, lag] = numbers;
      if (numbers.includes(null)) return false;
      if (lines.length === 1) return true;
      // The lag shows whether a line break was inside a number.
      return cells.length <= columns.length && (lag === undefined || lag === endOffset! - offset!);
    },
    cellsOf,
  );
  if (!row) return undefined;
  const [group = namedGroup, topic] = [row[columns.indexOf('GROUP')], row[columns.indexOf('TOPIC')]!];
  const [partition, offset, endOffset] = numbersOf(row).map((number) => (number! >= 0 ? number! : undefined));
  return (location) => {
    if (group === undefined) {
      cluster.unreadLines.push(location);
      return;
    }
    const offsets = cluster.groups.get(group) ?? [];
    cluster.groups.set(group, offsets);
    // A row without a partition only shows that the group exists.
    if (partition !== undefined) offsets.push({ topic, partition, offset, endOffset });
  };
}

/** A number; undefined if the tool does not know it, and null for another text. */
function numberOf(text: string): number | null | undefined {
  if (text === '-' || text === 'unknown') return undefined;
  return /^-?\d{1,16}$/.test(text) ? Number(text) : null;
}
