import type { Sentence } from './korean/sentences';
import { shellText, templateWords, windowsText } from './shell';

/**
 * A text that can be translated: either a string that is the same in all languages, or an English sentence followed by
 * the values for its placeholders. Translations are in `text/korean`. A sentence without a translation does not
 * compile. A phrase is plain data, so that it can be stored.
 */
export type Phrase = string | Message;

/** A phrase that has a translation. Errors use this type, so that an English-only text does not compile. */
export type Message = readonly [sentence: Sentence, ...values: (Phrase | number)[]] | Command;

/** A command that a text suggests: the kind of the user's shell, and the words. Only a translator quotes them. */
export type Command = readonly [shell: keyof typeof quoting, ...words: string[]];

const quoting = { $posix: shellText, $windows: windowsText } as const;

export const isCommand = (phrase: Message): phrase is Command => phrase[0] === '$posix' || phrase[0] === '$windows';

/** The tag of a command whose words every shell reads alike: fixed ones, ids, and names without special characters. */
export function fixedCommand(texts: TemplateStringsArray, ...values: readonly (string | number)[]): Command {
  return ['$posix', ...templateWords(texts, values).map(({ text }) => text)];
}

/** The command as the user types it, for a printer that lays it out as code. */
export function commandText([shell, ...words]: Command): string {
  return quoting[shell](words);
}

/** Replaces the commands in a phrase and in its values. */
export function withCommands(phrase: Message, replace: (command: Command) => Command): Message {
  if (isCommand(phrase)) return replace(phrase);
  const [sentence, ...values] = phrase;
  return [sentence, ...values.map((value) => (typeof value === 'object' ? withCommands(value, replace) : value))];
}

/** Translates a phrase into one language. */
export type Translator = (phrase: Phrase | number) => string;

/**
 * Matches a placeholder such as `{0}`. A Korean particle has two forms, and the last sound of the word before it
 * selects the form. So a translation lists both: `{0}{이/가}`, or `'{0}'{이/가}` for a value in quotes.
 */
const placeholder = /\{(\d)\}('?)(?:\{([^/}]+)\/([^}]+)\})?/;
/** `split` returns the four groups of `placeholder`, and then the text after it. */
const piecesPerPlaceholder = 5;

/** A placeholder, and the text up to the next placeholder. */
interface Part {
  readonly valueIndex: number;
  readonly closingQuote: string;
  readonly particles: readonly [afterConsonant: string, afterVowel: string] | undefined;
  readonly text: string;
}

function splitSentence(sentence: string): readonly [start: string, ...Part[]] {
  const [start, ...pieces] = sentence.split(placeholder);
  const parts: Part[] = [];
  for (let at = 0; at < pieces.length; at += piecesPerPlaceholder) {
    const [digit, closingQuote = '', afterConsonant, afterVowel = '', text = ''] = pieces.slice(at);
    const particles = afterConsonant === undefined ? undefined : ([afterConsonant, afterVowel] as const);
    parts.push({ valueIndex: Number(digit), closingQuote, particles, text });
  }
  return [start!, ...parts];
}

/**
 * Returns a function that translates phrases.
 * @param lookUp returns the translation of a sentence, still with its placeholders
 * @param endsInConsonant whether `text` ends in a consonant, so that it takes `particle`, the first of the two forms
 */
export function createTranslator(
  lookUp: (sentence: Sentence) => string,
  endsInConsonant: (text: string, particle: string) => boolean = () => false,
): Translator {
  // One command may print the same sentence 100,000 times, so each sentence is split only once.
  const cache = new Map<Sentence, ReturnType<typeof splitSentence>>();
  const translate: Translator = (phrase) => {
    if (typeof phrase !== 'object') return String(phrase);
    if (isCommand(phrase)) return commandText(phrase);
    const [sentence] = phrase;
    let parts = cache.get(sentence);
    if (!parts) {
      parts = splitSentence(lookUp(sentence));
      cache.set(sentence, parts);
    }
    let result: string = parts[0];
    for (let at = 1; at < parts.length; at++) {
      const { valueIndex, closingQuote, particles, text } = parts[at] as Part;
      const value = translate(phrase[valueIndex + 1] ?? '');
      result += value + closingQuote;
      if (particles) result += particles[endsInConsonant(value, particles[0]) ? 0 : 1];
      result += text;
    }
    return result;
  };
  return translate;
}

/** For each sentence that must not be printed, another one that takes the same values. */
export type ReplacedSentences = Readonly<Partial<Record<Sentence, Sentence>>>;

/** Replaces sentences in a phrase and in its values. */
export function withSentences(phrase: Phrase | number, replaced: ReplacedSentences): Phrase | number {
  if (typeof phrase !== 'object' || isCommand(phrase)) return phrase;
  const [sentence, ...values] = phrase;
  return [replaced[sentence] ?? sentence, ...values.map((value) => withSentences(value, replaced))];
}

export const english: Translator = createTranslator((sentence) => sentence);

/** Equal for two phrases with the same sentence and the same values. It tells whether a text was said already. */
export const phraseKey = (phrase: Phrase): string => JSON.stringify(phrase);

export function distinctPhrases<Some extends Phrase>(phrases: readonly Some[]): readonly Some[] {
  return [...new Map(phrases.map((phrase) => [phraseKey(phrase), phrase])).values()];
}

/** A text that is printed unchanged, because it comes from Kafka or a library, or is already translated. */
export const verbatim = (text: string): Message => ['{0}', text];

/** An error whose text is translated for the user. `message` is the English text. */
export class PhraseError extends Error {
  constructor(readonly phrase: Message) {
    super(english(phrase));
  }
}

/** The text of anything that was thrown. */
export function phraseOf(error: unknown): Phrase {
  if (!(error instanceof Error)) return String(error);
  return 'phrase' in error ? (error.phrase as Phrase) : error.message;
}

/** A number with its noun in singular or plural: "1 partition", "2 partitions". */
export function countPhrase(
  count: number,
  noun: 'broker' | 'command' | 'controller' | 'group' | 'member' | 'partition' | 'record' | 'snapshot' | 'topic',
): Phrase {
  return count === 1 ? [`1 ${noun}`] : [`{0} ${noun}s`, count];
}

/** "orders-0", or "3000 partitions, such as orders-0". */
export function somePartitions(count: number, firstName: string): Phrase {
  return count === 1 ? firstName : ['{0}, such as {1}', countPhrase(count, 'partition'), firstName];
}

/** "broker 1" or "controller 101". A node with both roles is called a broker. */
export function nodePhrase(role: 'broker' | 'controller' | 'combined', id: number): Message {
  return [role === 'controller' ? 'controller {0}' : 'broker {0}', id];
}

/** Joins phrases into one. Returns undefined for an empty list. */
export function joinPhrases(
  phrases: readonly Phrase[],
  sentence: '{0}; {1}' | '{0}, {1}' = '{0}; {1}',
): Phrase | undefined {
  return phrases.length === 0 ? undefined : phrases.reduce((one, other) => [sentence, one, other]);
}

type MoreSentence = '{0}, and {1} more' | '{0} and {1} more';

/** The items that a text lists, and the number of those that it leaves out, if there are any. */
export function andMore(listed: Phrase, otherCount: number, sentence: MoreSentence = '{0}, and {1} more'): Phrase {
  return otherCount > 0 ? [sentence, listed, otherCount] : listed;
}

/** At most `max` names, and the number of the others. */
export function firstNames(names: readonly string[], max: number, sentence?: MoreSentence): Phrase {
  return andMore(names.slice(0, max).join(', '), names.length - max, sentence);
}

/** What a command does. A `recovery` brings back nodes or links, or lets time pass. An `outage` ends a process. */
export type Change = 'recovery' | 'outage';

/** JSON omits a property of an array, so a stored message has no offer. */
type MessageWithOffer = Message & { readonly offer?: Change; readonly argv?: readonly string[] };

/** Marks a text that offers a command which no trial can run, such as one of docker or one with a placeholder. */
export function offering(offer: Change, text: Phrase): Message {
  const message: Message = typeof text === 'string' ? verbatim(text) : ([...text] as Message);
  return Object.assign(message, { offer });
}

/** A command of kafka-lab that a text offers. A trial can run it. */
export function offeredCommand(
  offer: Change,
  words: readonly (string | number)[],
  shell: Command[0] = '$posix',
): Message {
  const argv = words.map(String);
  return Object.assign(offering(offer, [shell, 'kafka-lab', ...argv]), { argv });
}

/** The phrases that `offering` has marked, among these and their values. */
export function offersIn(phrases: readonly (MessageWithOffer | string | number)[]): readonly MessageWithOffer[] {
  return phrases.flatMap((each) =>
    typeof each === 'object' ? [...(each.offer ? [each] : []), ...offersIn(each)] : [],
  );
}

/** The change that these phrases or their values offer. An outage comes first, because it can lose more. */
export function offeredChange(phrases: readonly (Message | string | number)[]): Change | undefined {
  const offers = offersIn(phrases);
  return (['outage', 'recovery'] as const).find((change) => offers.some(({ offer }) => offer === change));
}
