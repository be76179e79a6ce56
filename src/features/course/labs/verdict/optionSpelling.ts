import { nearestWord } from '../../../../base/text/nearestWord';
import type { CallShape } from './callShape';

/** What a learner has typed for an option of the lab's command. */
export interface Spelling {
  /** With its value. */
  readonly text: string;
  /** False if a tool may accept it with the same effect. */
  readonly differs: boolean;
}

const synonyms: readonly RegExp[] = [
  /^(?:bootstrap-server|broker-list)$/,
  /^(?:include|whitelist)$/,
  /^(?:command-config|(?:producer|consumer|admin)\.config)$/,
  /^(?:\w+-)?property$/,
  /^(?:request-required-)?acks$/,
  /^(?:entity-name|topic)$/,
  /^(?:entity-name|broker)$/,
  /^(?:entity-name|group)$/,
];

const hasDash = (word: string): boolean => /^\s*[\p{Pd}\u2212]+\p{L}/u.test(word);

const bareName = (word: string): string =>
  word
    .replace(/[\p{Pd}\u2212]/gu, '-')
    .replace(/^[\s-]+|[\s=:].*/gs, '')
    .toLowerCase();

/**
 * Finds an option also with a wrong dash, a wrong letter, a wrong value or another of its names.
 * @param option as the lab's command has it, with its value
 */
export function spellingOf(option: string, { words }: CallShape, meant: CallShape): Spelling | undefined {
  const [name, value] = [bareName(option), option.replace(/^\S+ ?/, '')];
  const isSynonym = (bare: string): boolean => synonyms.some((names) => names.test(name) && names.test(bare));
  const isOtherOption = (bare: string, at: number): boolean =>
    bare.endsWith('property')
      ? words[at + 1] !== value && meant.words.includes(words[at + 1] ?? '')
      : bare !== name && meant.words.includes(`--${bare}`);
  for (const [at, word] of words.entries()) {
    const bare = bareName(word);
    if (isOtherOption(bare, at) || (words[at - 1] === '--entity-type' && !hasDash(word))) continue;
    // Most of Kafka's tools accept the beginning of a name, and a single dash.
    const isName = name.startsWith(bare) || isSynonym(bare);
    const isMisspelt = bare === bareName(name + value) || nearestWord(bare, [name]) !== undefined;
    if (hasDash(word) ? !isName && !isMisspelt : bare !== name) continue;
    const next = words[at + 1] ?? '';
    const typedValue = value === '' || hasDash(next) ? '' : next;
    const [head = '', attached = typedValue] = word.split(/=(.*)/s);
    const mayWork =
      isName && [`-${bare}`, `--${bare}`].includes(head) && (attached === value || value === meant.server);
    return { text: `${word} ${typedValue}`.trim(), differs: !mayWork };
  }
  return undefined;
}
