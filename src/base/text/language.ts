import { korean, type Sentence } from './korean/sentences';
import { createTranslator, type Translator } from './phrase';

/** Digits whose Korean names end in a consonant: yeong, il, sam, yuk, chil, pal. */
const consonantDigits = '013678';
/** Digits whose Korean names end in ㄹ. After ㄹ the particle is 로, as after a vowel. */
const rieulDigits = '178';
const firstHangulSyllable = 0xac00;
/** The number of possible final consonants of a Hangul syllable, including none. */
const finalConsonantCount = 28;
/** The index of the final consonant ㄹ (rieul). */
const rieulIndex = 8;

/**
 * Whether a text ends in a consonant when it is read aloud in Korean. This decides which form of a particle follows.
 * @param particle the particle in the form that it has after a consonant, such as 으로 (after a vowel it is 로)
 */
function endsInConsonant(text: string, particle: string): boolean {
  const last = text.match(/[\p{L}\p{N}]/gu)?.at(-1) ?? '';
  const treatsRieulAsVowel = particle === '으로';
  if (/\d/.test(last)) return consonantDigits.includes(last) && !(treatsRieulAsVowel && rieulDigits.includes(last));
  if (/[\uac00-\ud7a3]/.test(last)) {
    const finalIndex = (last.charCodeAt(0) - firstHangulSyllable) % finalConsonantCount;
    return finalIndex > 0 && !(treatsRieulAsVowel && finalIndex === rieulIndex);
  }
  // In Korean, the names of the Latin letters m and n end in a consonant, and the names of l and R end in ㄹ.
  // A lower-case r ends a word such as ZooKeeper, which is read with a final vowel.
  return /[mn]/i.test(last) || (/[lLR]/.test(last) && !treatsRieulAsVowel);
}

/** The languages other than English, by their codes. A table of sentences is loaded when it is first used. */
const translators = { ko: tableTranslator(() => korean, endsInConsonant) };

type LanguageCode = keyof typeof translators;

/** The codes of the languages other than English. */
export const languageCodes = Object.keys(translators) as readonly LanguageCode[];

/** Translations by language code, as in the texts of `kafka-lab explain` (the folder fixtures/explain). */
export type Translations<Text> = { readonly [Code in LanguageCode]?: Text };

function tableTranslator(
  loadTable: () => Readonly<Record<Sentence, string>>,
  needsConsonantForm?: typeof endsInConsonant,
): Translator {
  // An event that an older kafka-lab stored may have a sentence that is no longer in the table. It stays English.
  return createTranslator((sentence) => loadTable()[sentence] ?? sentence, needsConsonantForm);
}

/** An entry's text in a language; undefined for English and for a language without a translation. */
export function translationOf<Text>(entry: Translations<Text>, language = 'en'): Text | undefined {
  return Object.hasOwn(translators, language) ? entry[language as LanguageCode] : undefined;
}

/** A text of a lab or an exam (`en`), and its translations. */
export type Texts = Translations<string> & { readonly en: string };

/** The text in a language, or else the original. */
export function textIn(texts: Texts, language: string): string {
  return translationOf(texts, language) ?? texts.en;
}

/** Files store these sentences in their events, and JSON prints them. A screen has the present word for the state. */
const rewordedEvents: Readonly<Partial<Record<Sentence, string>>> = {
  'process frozen': 'process paused',
  'is frozen: leaders and ISRs cannot change': 'is paused: leaders and ISRs cannot change',
  '{0} sent with acks=0 to a leader that is frozen': '{0} sent with acks=0 to a leader that is paused',
};

const englishForScreens = createTranslator((sentence) => rewordedEvents[sentence] ?? sentence);

/** Returns the function that translates phrases. A language without translations gives English. */
export function translatorFor(language: string | undefined): Translator {
  return translationOf(translators, language) ?? englishForScreens;
}
