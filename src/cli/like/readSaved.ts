import type { Message } from '../../text/phrase';
import { CliRefusal } from '../context';
import { configParsers } from './configParsers';
import type { EntryParser } from './entryParser';
import { groupTable } from './groupParsers';
import { isIgnoredLine, mayContinue } from './ignoredLines';
import { endOffsetParser, logDirsParser } from './logParsers';
import { reassignmentParser } from './reassignmentParser';
import { emptySavedCluster, type SavedCluster } from './savedCluster';
import { topicParser } from './topicParser';

/** A text that the user saved. */
export interface SavedText {
  /** The name of the text's file, for messages. */
  readonly name: string;
  /** Lines end with `\n`. */
  readonly text: string;
}

const maxExcerptLength = 80;

const ansiEscapeSequence = /\u001b\[[\d;?]*[A-Za-z]/g;

/**
 * Reads saved output of Kafka's tools, such as `kafka-topics --describe`.
 * @throws CliRefusal that names the first line that cannot be read, and what was expected there
 */
export function parseSavedOutput(texts: readonly SavedText[]): SavedCluster {
  const cluster = emptySavedCluster();
  for (const text of texts) readText(text, cluster);
  return cluster;
}

const describeCommands =
  'kafka-topics --describe, kafka-configs --describe, kafka-reassign-partitions --list, ' +
  'kafka-consumer-groups --describe, kafka-log-dirs --describe';
const expectedInput: Message = ['output of {0}', ['{0} or {1}', describeCommands, 'kafka-get-offsets']];

/** An entry is one line of a tool's output. It has several `lines` if a terminal or an email has wrapped it. */
interface PendingEntry {
  readonly parser: EntryParser;
  /** The number of the entry's first line. */
  readonly line: number;
  readonly lines: string[];
}

function readText({ name, text }: SavedText, cluster: SavedCluster): void {
  // `table` parses the tables of kafka-consumer-groups. Rows of tables without offsets, such as that of --members, are
  // skipped (`isInOtherTable`).
  const table = groupTable();
  const parsers = [
    topicParser,
    ...configParsers(),
    reassignmentParser,
    logDirsParser,
    endOffsetParser,
    ...table.parsers,
  ];
  const locationOf = (line: number): Message => ['{0}, line {1}', name, line];
  let entry: PendingEntry | undefined;
  // `parser.read` returns undefined if the lines are not a complete, valid entry.
  const finishEntry = () => {
    if (!entry) return;
    const { parser, line, lines } = entry;
    entry = undefined;
    const addEntry = parser.read(lines);
    if (!addEntry) throw parseError(locationOf, parser, line, lines);
    addEntry(cluster, locationOf(line));
  };
  /** Whether the next lines may be the wrapped rest of an ignored line. */
  let continuesIgnored = false;
  for (const [index, raw] of text.split('\n').entries()) {
    // An email quotes lines with ">".
    const line = raw.replaceAll(ansiEscapeSequence, '').replace(/^> ?/, '');
    // A line that does not begin an entry is appended to the current entry. There are two exceptions: an empty line
    // always ends the entry, and an ignored line ends it if the entry is complete.
    const parser = parsers.find((each) => each.isFirstLine(line));
    if (parser) {
      finishEntry();
      entry = { parser, line: index + 1, lines: [line] };
      continuesIgnored = false;
    } else if (line.trim() === '') {
      finishEntry();
      table.end();
      continuesIgnored = false;
    } else if (entry && !entry.parser.read(entry.lines)) entry.lines.push(line);
    else if (isIgnoredLine(line)) {
      finishEntry();
      continuesIgnored = mayContinue(line);
    } else if (entry) entry.lines.push(line);
    else if (!continuesIgnored && !table.isInOtherTable(line))
      throw new CliRefusal([
        '{0}. {1}',
        ['{0} cannot be read: {1}. Expected {2}', locationOf(index + 1), excerpt(line), expectedInput],
        ['If the line is not output of a tool, delete it or begin it with #'],
      ]);
  }
  finishEntry();
}

/** The error for an invalid entry. It shows the first line, or the extra line that follows a complete entry. */
function parseError(
  locationOf: (line: number) => Message,
  parser: EntryParser,
  line: number,
  lines: readonly string[],
): CliRefusal {
  const validLineCount = lines.findLastIndex(
    (_, index) => index > 0 && parser.read(lines.slice(0, index)) !== undefined,
  );
  const at = Math.max(validLineCount, 0);
  return new CliRefusal([
    '{0} cannot be read: {1}. Expected {2}',
    locationOf(line + at),
    excerpt(lines[at]!),
    parser.expected,
  ]);
}

function excerpt(line: string): string {
  const text = line.trim().replaceAll(/\s+/g, ' ');
  return `"${text.length > maxExcerptLength ? `${text.slice(0, maxExcerptLength)}...` : text}"`;
}
