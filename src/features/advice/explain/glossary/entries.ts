import { parse } from 'yaml';
import { type ProfileId, profilesSince } from '../../../../base/profiles/releases';
import { languageCodes, type Translations } from '../../../../base/text/language';
import { keyOf, similarNames } from '../../../../base/text/similarNames';
import { fileSystem } from '../../../../host/host';
import { join } from '../../../../host/paths';
import type { Finder, StartFailures } from '../logLines/findings';
import type { Meaning } from './meanings';
import type { SettingsOfKafkaClass } from './readers';

/** An explanation in one language. */
interface EntryText {
  readonly title: string;
  /** Markdown; `{name}` in it is that configuration's value in the cluster. */
  readonly text: string;
  /** Other common names for the explained term. */
  readonly also?: readonly string[];
  /** One-line ways out for a terminal. The first one whose `{facts}` are all known is printed. */
  readonly hints?: readonly string[];
}

/** The profiles to which an entry applies. The default is all profiles. */
interface ProfileFilter {
  readonly profiles?: readonly ProfileId[];
}

/** A term of Kafka, as in fixtures/explain/words.yaml. */
export interface Term extends EntryText, Translations<EntryText>, ProfileFilter {
  /** The term's main name, such as "isr". */
  readonly word: string;
  /** Example commands for the term. They run in a cluster with the topic orders on brokers 1, 2 and 3. */
  readonly see: readonly string[];
  /** Texts that these commands print, in this order. A test checks them. */
  readonly shows: readonly string[];
  /** Related terms. */
  readonly more: readonly string[];
}

/** The effect of a configuration in the simulation, as in fixtures/explain/configs.yaml. */
export interface ConfigEffect extends Translations<string>, ProfileFilter {
  readonly configs: readonly string[];
  readonly text: string;
  /** Where the simulation does not follow Kafka. */
  readonly except?: Translations<string> & { readonly text: string };
}

/** Something that is stored but not enforced, as in fixtures/explain/noEffect.yaml. */
export interface NoEffect extends Translations<string>, ProfileFilter {
  readonly subject: string;
  /** Patterns for the names of settings, separated by blanks. */
  readonly names?: string;
  readonly clientNames?: string;
  /** What Kafka would do. Undefined if a learner could not observe it. */
  readonly text?: string;
}

/** An error message of the tools, as in fixtures/explain/errors.yaml. */
export interface ToolError extends EntryText, Translations<EntryText>, ProfileFilter {
  /** Regular expressions that match the message within a line. They ignore case. */
  readonly says: readonly string[];
  /** The entry fits many causes. It is used only if no other entry explains the line. */
  readonly isGeneral?: boolean;
  /** The message names no cause. If its line also has the exception, the exception's entry answers. */
  readonly pointsToException?: boolean;
  /** A tool may print no line for this problem, so the `hints` are also tried without one. */
  readonly isOftenSilent?: boolean;
  /** Searches the cluster for the cause. What it finds is also the hint on a terminal. */
  readonly finds?: Finder;
  /** With `finds: start`, only these failures explain the line. The default is all. */
  readonly startFailures?: StartFailures;
  /** Commands that help to find the cause. */
  readonly way?: readonly string[];
  /** Commands that reproduce the error, for a test. The last one prints it. They use the same cluster as `Term.see`. */
  readonly provoke?: readonly string[];
}

/** A field in the output of --describe, as in fixtures/explain/fields.yaml. */
export interface Field extends Translations<string> {
  /** The labels that have this meaning, as the tools print them. */
  readonly fields: readonly string[];
  readonly text: string;
}

/** The meaning of lines that nodes and clients log, as in fixtures/explain/logs.yaml. */
export interface LogSubject extends Omit<ToolError, 'says' | 'provoke' | 'profiles'> {
  /** The key of the entry. `subjectOfLine` returns this key for the log lines that the entry explains. */
  readonly subject: string;
  /** Finds lines that no template has, and lines that mean something else than the rest of their passage. */
  readonly says?: ToolError['says'];
}

interface Tables {
  readonly logs: readonly LogSubject[];
  readonly words: readonly Term[];
  readonly configs: readonly ConfigEffect[];
  readonly noEffect: readonly NoEffect[];
  readonly meanings: readonly Meaning[];
  readonly errors: readonly ToolError[];
  readonly fields: readonly Field[];
  /** Each entry names a Java class of Kafka, and the settings that this class reads. */
  readonly settings: readonly SettingsOfKafkaClass[];
}

/** Caches the tables by their paths, because `kafka-lab shell` runs many commands in one process. */
const tables = new Map<string, unknown>();

export function readTable<Name extends keyof Tables>(packageFolder: string, name: Name): Tables[Name] {
  const path = join(packageFolder, 'fixtures', 'explain', `${name}.yaml`);
  if (!tables.has(path)) tables.set(path, parseEntries(fileSystem().readText(path)));
  return tables.get(path) as Tables[Name];
}

/** `since: 3.9-kraft` in an entry stands for this profile and all later ones. */
export function parseEntries(source: string): readonly object[] {
  return (parse(source) as readonly { readonly since?: ProfileId }[]).map(({ since, ...entry }) =>
    since ? { ...entry, profiles: [...profilesSince(since)] } : entry,
  );
}

export function entrySources(packageFolder: string, name: keyof Tables): readonly string[] {
  const text = fileSystem().readText(join(packageFolder, 'fixtures', 'explain', `${name}.yaml`));
  return text.split(/^(?=- )/m).slice(1);
}

/** An entry of logs.yaml or errors.yaml, with only the parts that a search needs. */
export interface IndexedEntry {
  /** The value of the first key. It is the `title` in errors.yaml. */
  readonly subject: string;
  readonly says: readonly string[];
  readonly isGeneral: boolean;
  readonly hasHints: boolean;
  readonly finds: Finder | undefined;
  readonly isOftenSilent: boolean;
  /** Parses the whole entry. */
  readonly read: () => LogSubject | ToolError;
}

/** Lists the entries of a table without the YAML parser. Parsing both tables would take longer than a whole command. */
export function readIndex(packageFolder: string, name: 'logs' | 'errors'): readonly IndexedEntry[] {
  return entrySources(packageFolder, name).map((source) => {
    const says = /^ {2}says:\r?\n((?: {4}.*\r?\n)+)/m.exec(source)?.[1] ?? '';
    return {
      subject: /: (.*)/.exec(source)![1]!,
      says: [...says.matchAll(/'(.*)'/g)].map(([, pattern]) => pattern!.replaceAll("''", "'")),
      isGeneral: source.includes('\n  isGeneral: true'),
      hasHints: source.includes('\n  hints:'),
      finds: /\n {2}finds: (\S+)/.exec(source)?.[1] as Finder | undefined,
      isOftenSilent: source.includes('\n  isOftenSilent: true'),
      read: () => (parse(source) as readonly (LogSubject | ToolError)[])[0]!,
    };
  });
}

/** The first entry that applies to a profile. If none does, the first entry. */
export function entryForProfile<T extends ProfileFilter>(entries: readonly T[], profile: ProfileId): T | undefined {
  return entries.find(({ profiles }) => !profiles || profiles.includes(profile)) ?? entries[0];
}

/**
 * Finds a term by any of its names. `spelling` is what the user typed. A term has several entries if its explanation
 * differs between profiles.
 */
export function findTerms(terms: readonly Term[], spelling: string): readonly Term[] {
  const searchKey = keyOf(spelling);
  const found =
    terms.find(({ word }) => keyOf(word) === searchKey) ?? terms.find((term) => keysOf(term).includes(searchKey));
  return found ? terms.filter(({ word }) => word === found.word) : [];
}

/** Returns a function that checks whether a spelling means this term. */
export function termMatcher(term: Term): (spelling: string) => boolean {
  const keys = new Set(keysOf(term));
  return (spelling) => keys.has(keyOf(spelling));
}

export function findName(names: Iterable<string>, spelling: string): string | undefined {
  const searchKey = keyOf(spelling);
  for (const name of names) if (keyOf(name) === searchKey) return name;
  return undefined;
}

/** Suggests terms and configurations for a name that is neither. */
export function similarTerms(terms: readonly Term[], configs: Iterable<string>, spelling: string): readonly string[] {
  return similarNames(spelling, [...terms.map((term) => ({ name: term.word, keys: keysOf(term) })), ...configs]);
}

function keysOf(entry: Term): readonly string[] {
  const texts = [entry, ...languageCodes.flatMap((code) => entry[code] ?? [])];
  return [entry.word, ...texts.flatMap(({ title, also = [] }) => [title, ...also])].map(keyOf);
}
