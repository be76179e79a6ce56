import type { Message } from '../../text/phrase';
import type { SavedCluster } from './savedCluster';

/** Adds an entry's data to what is known about the real cluster. `location` is its file and line, for messages. */
export type AddEntry = (cluster: SavedCluster, location: Message) => void;

/**
 * Parses one kind of entry in a tool's output. An entry is usually one line. It has several lines if it is formatted
 * JSON, or if a terminal or an email has wrapped it.
 */
export interface EntryParser {
  /** Whether a line begins such an entry. */
  isFirstLine(line: string): boolean;
  /** Reads an entry from its lines. Returns undefined if they are not a whole entry. */
  read(lines: readonly string[]): AddEntry | undefined;
  /** What was expected, with an example, for the error message. */
  readonly expected: Message;
}

/** Parses broker ids such as "1,2,3". A missing or blank text, or "N/A", gives []. Any other text gives undefined. */
export function idList(text: string | undefined): readonly number[] | undefined {
  const withoutSpaces = text?.replaceAll(/\s/g, '') ?? '';
  if (withoutSpaces === '' || withoutSpaces === 'N/A') return [];
  return /^\d{1,9}(?:,\d{1,9})*$/.test(withoutSpaces) ? withoutSpaces.split(',').map(Number) : undefined;
}
