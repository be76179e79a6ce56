import { parse } from 'yaml';
import { isKorean, koreanStem } from '../../../../base/text/korean/queries';
import { keyOf } from '../../../../base/text/similarNames';
import { fileSystem } from '../../../../host/host';
import { join } from '../../../../host/paths';
import type { Term } from './entries';

/** fixtures/explain/synonyms.yaml */
interface Synonyms {
  readonly general: readonly string[];
  readonly vague: readonly string[];
  /** The Korean words for each English one. */
  readonly words: Readonly<Record<string, readonly string[]>>;
  /** What people say for a setting, besides the words of its name. */
  readonly settings: Readonly<Record<string, readonly string[]>>;
  readonly prevention: {
    readonly words: readonly string[];
    /** The words for a harm, by the term that protects against it. */
    readonly protections: Readonly<Record<string, readonly string[]>>;
  };
}

export function readSynonyms(packageFolder: string): Synonyms {
  return parse(fileSystem().readText(join(packageFolder, 'fixtures', 'explain', 'synonyms.yaml')));
}

/** The name of a term or a setting, and the words of one of its spellings. */
interface Spelling {
  readonly name: string;
  readonly words: readonly string[];
}

export interface SearchResult {
  /** The terms and settings that the query names, the nearest first. */
  readonly names: readonly string[];
  /** The query says nothing but the first name. */
  readonly isExact: boolean;
}

const maxNames = 5;
/** One specific word weighs more than two general ones: "consumer group rebalance" is about the rebalance. */
const specificWeight = 3;
/** People leave this part out of a setting's name. */
const optionalPart = /^enable\.|\.(?:enable|ms)$/;

/** Finds terms and settings in a Korean query, whatever its particles, its spacing and its order of words. */
export class KoreanSearch {
  private readonly synonyms: Synonyms;
  private readonly generalWords: ReadonlySet<string>;
  /** The English words for each Korean one, without its blanks. */
  private readonly meanings = new Map<string, readonly string[]>();
  /** Splits a text at the known words. A single syllable is a part of too many other words, so it must be a stem. */
  private readonly knownWord: RegExp;
  /** Of equal matches the first one wins: a Korean name, then an English one, then a setting. */
  private readonly spellings: readonly Spelling[];

  constructor(packageFolder: string, terms: readonly Term[], settings: Iterable<string>) {
    this.synonyms = readSynonyms(packageFolder);
    this.generalWords = new Set(this.synonyms.general.map(keyOf));
    const entries = Object.entries(this.synonyms.words);
    for (const [english, words] of entries) {
      for (const word of words) this.meanings.set(word.replaceAll(' ', ''), english.split(' ').map(keyOf));
    }
    const known = [...entries.flatMap(([, words]) => words), ...this.synonyms.vague].filter((word) => word.length > 1);
    known.sort((one, other) => other.length - one.length);
    this.knownWord = new RegExp(`(${known.join('|').replaceAll(' ', ' ?')})`);
    const spellingsOf = (name: string, texts: readonly string[]) =>
      texts.map((text) => ({ name, words: this.wordsOf(text) }));
    this.spellings = [
      ...terms.flatMap(({ word, ko }) => spellingsOf(word, ko ? [ko.title, ...(ko.also ?? [])] : [])),
      ...terms.flatMap(({ word, also = [] }) => spellingsOf(word, [word, ...also])),
      ...[...settings].flatMap((name) =>
        spellingsOf(name, [name, name.replace(optionalPart, ''), ...(this.synonyms.settings[name] ?? [])]),
      ),
    ];
  }

  search(query: string): SearchResult {
    const asked = this.wordsOf(query);
    const matches = this.spellings.filter(
      ({ words }) => words.length > 0 && words.every((word) => asked.includes(word)),
    );
    // The last noun of a Korean phrase is its subject.
    const position = ({ words }: Spelling) => Math.max(...words.map((word) => asked.indexOf(word)));
    matches.sort((one, other) => this.weightOf(other) - this.weightOf(one) || position(other) - position(one));
    const isPartOfOther = ({ words }: Spelling) =>
      matches.some((other) => other.words.length > words.length && words.every((word) => other.words.includes(word)));
    const names = new Set(matches.filter((match) => !isPartOfOther(match)).map(({ name }) => name));
    return { names: [...names].slice(0, maxNames), isExact: matches[0]?.words.length === asked.length };
  }

  /** For a query without a whole name: the names that have one of its words. Those with the fewest words come first. */
  namesWithWordOf(query: string): readonly string[] {
    const asked = this.wordsOf(query);
    const spellings = this.spellings.filter(({ words }) => words.some((word) => asked.includes(word)));
    spellings.sort((one, other) => one.words.length - other.words.length);
    return [...new Set(spellings.map(({ name }) => name))].slice(0, maxNames);
  }

  /** The different words of a text, in English as far as the synonyms know them. */
  private wordsOf(text: string): readonly string[] {
    const words = text
      .normalize('NFC')
      .split(this.knownWord)
      .flatMap((piece, index) => (index % 2 === 1 ? this.meaningOf(piece.replaceAll(' ', '')) : this.stemsOf(piece)));
    const clearWords = words.filter((word) => !this.synonyms.vague.includes(word));
    return [...new Set(clearWords.length > 0 ? clearWords : words)];
  }

  private stemsOf(text: string): readonly string[] {
    const words = text.match(/\p{Script=Hangul}+|[a-z\d]+/giu) ?? [];
    return words.flatMap((word) => this.meaningOf(isKorean(word) ? koreanStem(word) : keyOf(word)));
  }

  private meaningOf(word: string): readonly string[] {
    return word === '' ? [] : (this.meanings.get(word) ?? [word]);
  }

  private weightOf({ words }: Spelling): number {
    return words.reduce((sum, word) => sum + (this.generalWords.has(word) ? 1 : specificWeight), 0);
  }
}
