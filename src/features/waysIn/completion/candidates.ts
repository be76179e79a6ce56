import type { Phrase } from '../../../base/text/phrase';
import type { ClusterView } from '../../../sim/model/turn';
import type { ToolHelp } from './toolHelp';

/** A word that the user can type next. */
export interface Candidate {
  readonly text: string;
  /** A short description, or ''. */
  readonly description: Phrase;
  /** The word is not complete, so no space is added. For example, the user types a value after "retention.ms=". */
  readonly isPartial?: true;
}

/** The words that can come next in a line, or 'files' if a file name comes next. */
export type Completions = readonly Candidate[] | 'files';

/** Candidates without a description. */
export const candidatesOf = (texts: Iterable<string | number>): readonly Candidate[] =>
  Array.from(texts, (text) => ({ text: String(text), description: '' }));

/** Completes the last item of a list in one word ("a,b,c"). Items that the list already has are not offered again. */
export function completeList(current: string, candidates: readonly Candidate[]): readonly Candidate[] {
  const comma = current.lastIndexOf(',');
  if (comma < 0) return candidates;
  const prefix = current.slice(0, comma + 1);
  const usedItems = new Set(prefix.split(','));
  return candidates
    .filter(({ text }) => !usedItems.has(text))
    .map((candidate) => ({ ...candidate, text: prefix + candidate.text }));
}

/** The words of drills that the Tab key offers. */
export interface DrillWords {
  /** Whether a running drill closes this command. Its arguments could show a fault. */
  isClosed(command: readonly string[]): boolean;
  drills(): readonly Candidate[];
  causes(): readonly Candidate[];
  applications(): readonly Candidate[];
}

export interface CompletionSources {
  /** Reads the help of a command. The command may include subcommands. */
  readonly help: (command: readonly string[]) => Promise<ToolHelp>;
  /** Runs `action` on the cluster's state and returns its result. Undefined if there is no cluster. */
  readonly read: <T>(action: (view: ClusterView) => T) => T | undefined;
  /** All commands that can start a line. */
  readonly commands: readonly string[];
  /** The names of the cluster's saved states (`kafka-lab snapshot`). */
  readonly snapshots: () => readonly string[];
  /** The labs that come with the package: the number of each lab, with its title as the description. */
  readonly labs: () => readonly Candidate[];
  /** The names of the opened links (`kafka-lab open`). */
  readonly links?: () => readonly string[];
  readonly drills?: DrillWords;
}
