import type { Call } from './call';
import { certain } from './correction';
import type { Slip } from './slip';

// A word processor or a web page replaces the characters that a shell needs by others that look alike.

const longDash = /[\u2010-\u2015\u2212\uff0d]/g;
const oddSpace = /[\u00a0\u2007\u202f\u3000]/;
const invisible = /[\u200b\ufeff\u00ad\r]/g;
const openingQuote = /(?<=^|=)[\u201c\u201d\u201e\u2018\u2019]/;
const closingQuote = /[\u201c\u201d\u2018\u2019]$/;

export function* characterSlips(call: Call): Iterable<Slip> {
  const { argv } = call;
  // A separator may be any character.
  const isFreeText = (at: number) => call.values().some((each) => each.valueAt === at && /=.$|^.$/s.test(each.value));
  const mendEach = (mendWord: (word: string, at: number) => string | readonly string[]) => {
    const mended = argv.flatMap((word, at) => (isFreeText(at) ? word : mendWord(word, at)));
    return mended.join('\n') === argv.join('\n') ? undefined : certain(call.withArgv(mended));
  };

  const withSpaces = mendEach((word) =>
    word === '' ? word : word.replace(invisible, '').split(oddSpace).filter(Boolean),
  );
  if (withSpaces)
    yield { text: ['The command has an invisible character, perhaps from copying it.'], mended: withSpaces };

  const withHyphens = mendEach((word) => {
    const plain = word.replace(longDash, '-');
    return plain === word && !word.startsWith('---') ? word : plain.replace(/^-+(?=[a-z]{2})/i, '--');
  });
  if (withHyphens)
    yield { text: ['A long dash is no hyphen, and an option begins with two hyphens.'], mended: withHyphens };

  const inOneLine = mendEach((word, at) =>
    call.reading.strayAt.includes(at) && /^(?:\\$| $| --)/.test(word) ? word.slice(1) || [] : word,
  );
  if (inOneLine)
    yield { text: ['A backslash continues a command only at the very end of a line, in bash.'], mended: inOneLine };

  const from = argv.findIndex((word, at) => openingQuote.test(word) && !isFreeText(at));
  const to = argv.findIndex((word, at) => at >= from && closingQuote.test(word));
  if (from < 0 || to < 0) return;
  const quoted = argv.slice(from, to + 1).join(' ');
  yield {
    text: ['The shell does not know curly quotes, so they are a part of the value.'],
    mended: certain(call.spliced(from, to - from + 1, quoted.replace(openingQuote, '').replace(closingQuote, ''))),
  };
}
