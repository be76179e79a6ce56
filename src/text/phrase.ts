import type { Sentence } from './korean/sentences';

/**
 * A text that can be translated: either a string that is the same in all languages, or a sentence with values for its
 * placeholders. The sentence is the English one. Its translation is in `text/korean`, and a missing one does not
 * compile. A phrase is plain data, so that it can be stored.
 */
export type Phrase = string | readonly [sentence: Sentence, ...places: (Phrase | number)[]];

/** Translates a phrase into one language. */
export type Tell = (phrase: Phrase | number) => string;

/** `{0}` is a placeholder. In a Korean sentence, `{0}{이/가}` adds the particle that fits the value. */
const placeholder = /\{(\d)\}(?:\{([^/}]+)\/([^}]+)\})?/;

/** A placeholder with its particles, and the text up to the next placeholder. */
interface Part {
  readonly at: number;
  readonly particles: readonly [one: string, other: string] | undefined;
  readonly text: string;
}

/**
 * Splits a sentence at its placeholders. The result is cached, because one event may translate a sentence 100,000
 * times.
 */
function partsOf(sentence: string): readonly [start: string, ...Part[]] {
  const [start, ...pieces] = sentence.split(placeholder);
  const parts: Part[] = [];
  for (let piece = 0; piece < pieces.length; piece += 4) {
    const [at, one, other, text] = pieces.slice(piece);
    parts.push({ at: Number(at), particles: one === undefined ? undefined : [one, other!], text: text! });
  }
  return [start!, ...parts];
}

/**
 * Returns a function that translates phrases.
 * @param translate returns the translated sentence
 * @param endsInConsonant chooses between the two forms of a particle
 */
export function createTranslator(
  translate: (sentence: Sentence) => string,
  endsInConsonant: (text: string, particle: string) => boolean = () => false,
): Tell {
  const cache = new Map<Sentence, ReturnType<typeof partsOf>>();
  const tell: Tell = (phrase) => {
    if (typeof phrase !== 'object') return String(phrase);
    const [sentence] = phrase;
    let parts = cache.get(sentence);
    if (!parts) cache.set(sentence, (parts = partsOf(translate(sentence))));
    let result: string = parts[0];
    for (let each = 1; each < parts.length; each++) {
      const { at, particles, text } = parts[each] as Part;
      const value = tell(phrase[at + 1] ?? '');
      result += value;
      if (particles) result += particles[endsInConsonant(value, particles[0]) ? 0 : 1];
      result += text;
    }
    return result;
  };
  return tell;
}

/** Formats phrases in English, without a translation. */
export const english: Tell = createTranslator((sentence) => sentence);

/** "1 partition", "2 partitions". */
export function counted(
  count: number,
  noun: 'broker' | 'controller' | 'group' | 'member' | 'partition' | 'record' | 'topic',
): Phrase {
  return count === 1 ? [`1 ${noun}`] : [`{0} ${noun}s`, count];
}

/** Joins phrases into one. Returns undefined for an empty list. */
export function joined(phrases: readonly Phrase[], sentence: '{0}; {1}' | '{0}, {1}' = '{0}; {1}'): Phrase | undefined {
  return phrases.length === 0 ? undefined : phrases.reduce((one, other) => [sentence, one, other]);
}
