import type { Message } from '../../../base/text/phrase';
import { isNodeId } from '../../../sim/model/nodeIds';
import type { SavedCluster } from './savedCluster';
import type { SavedCommand } from './savedCommand';

/** The lines between two commands of a saved text. Each output gets new parsers, so no heading outlives its output. */
export interface Output {
  readonly cluster: SavedCluster;
  /** The command above the lines. It has no tool and no options if the text does not show it. */
  readonly command: SavedCommand;
  hasFailed: boolean;
  /** Actions that run after the last line of this output. */
  readonly atEnd: (() => void)[];
  /** Actions that run after all files, because they need facts that may come later. */
  readonly afterAllTexts: (() => void)[];
}

/** Adds an entry's data to what is known about the real cluster. `location` is its file and line, for messages. */
export type AddEntry = (location: Message) => void;

/**
 * Parses one kind of entry in a tool's output. An entry is usually one line. It has several lines if it is formatted
 * JSON, or if a terminal or an email has wrapped it.
 */
export interface EntryParser {
  /** Whether a line begins such an entry. */
  isFirstLine(line: string): boolean;
  /** Reads an entry from its lines, and changes nothing. Returns undefined if they are not exactly one entry. */
  read(lines: readonly string[]): AddEntry | undefined;
  /** What was expected, with an example. Without it, an invalid entry counts as unread and is not refused. */
  readonly expected?: Message;
  /** Why a line of the right form is invalid. */
  problemOf?(line: string): Message | undefined;
}

/** For an entry that is valid but says nothing about the cluster. */
export const addNothing: AddEntry = () => undefined;

/** A parser for entries that one pattern describes. `add` gets the groups of the pattern. */
export function patternParser(
  firstLine: RegExp,
  whole: RegExp,
  add: (groups: readonly string[], location: Message) => void,
): EntryParser {
  return {
    isFirstLine: (line) => firstLine.test(line),
    read(lines) {
      const found = whole.exec(lines.join('').trim()) ?? whole.exec(lines.join(' ').trim());
      return found ? (location) => add(found.slice(1), location) : undefined;
    },
  };
}

/** Parses broker ids such as "1,2,3". A missing or blank text, or "N/A", gives []. Any other text gives undefined. */
export function idList(text = ''): readonly number[] | undefined {
  if (text.trim() === '' || text.trim() === 'N/A') return [];
  const ids = text.split(',').map((id) => id.trim());
  return ids.every(isNodeId) ? ids.map(Number) : undefined;
}

export function wordsOf(line: string): readonly string[] {
  return line.match(/\S+/g) ?? [];
}

const maxLinesPerRow = 5;

/**
 * Joins the lines of a table's wrapped row, and returns its cells. A line break may be between two cells or inside a
 * cell, so both are tried. Returns undefined if neither gives a complete row.
 */
export function joinWrappedRow(
  [first = '', ...others]: readonly string[],
  isComplete: (cells: readonly string[]) => boolean,
  cellsOf = wordsOf,
): readonly string[] | undefined {
  if (others.length >= maxLinesPerRow) return undefined;
  const [next, ...rest] = others;
  if (next === undefined) {
    const cells = cellsOf(first);
    return isComplete(cells) ? cells : undefined;
  }
  return (
    joinWrappedRow([`${first} ${next}`, ...rest], isComplete, cellsOf) ??
    joinWrappedRow([first + next, ...rest], isComplete, cellsOf)
  );
}
