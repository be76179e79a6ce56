import { korean } from './korean/sentences';
import { english, type Tell, teller } from './phrase';

/** Digits whose Korean names end in a consonant: yeong, il, sam, yuk, chil, pal. */
const consonantDigits = '013678';
/** Digits whose Korean names end in ㄹ. After ㄹ the particle is 로, as after a vowel. */
const liquidDigits = '178';
const firstSyllable = 0xac00;
const endings = 28;
const liquid = 8;

/** Whether the Korean reading of a text ends in a consonant, so that the particle's first form follows. */
function endsInConsonant(text: string, particle: string): boolean {
  const last = text.match(/[\p{L}\p{N}]/gu)?.at(-1) ?? '';
  const takesLiquid = particle === '으로';
  if (/\d/.test(last)) return consonantDigits.includes(last) && !(takesLiquid && liquidDigits.includes(last));
  if (/[가-힣]/.test(last)) {
    const ending = (last.charCodeAt(0) - firstSyllable) % endings;
    return ending > 0 && !(takesLiquid && ending === liquid);
  }
  return /[mn]/i.test(last) || (/[lr]/i.test(last) && !takesLiquid);
}

/** An event that an earlier release stored may have a sentence that is no longer in the table. It stays English. */
const inKorean = teller((sentence) => korean[sentence] ?? sentence, endsInConsonant);

/** Returns the function that translates phrases. A language without translations gives English. */
export function tellIn(language: string | undefined): Tell {
  return language === 'ko' ? inKorean : english;
}
