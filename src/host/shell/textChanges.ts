import { patternRegex, patternSource } from '../../base/patterns';
import { LineError, Unsupported } from './errors';
import { quotedText, withDollarEscapes } from './escapes';
import { type Piece, patternOf } from './fields';

type Change = (text: string) => string;

const upper: Change = (text) => text.replace(/./gsu, (each) => sameLength(each, each.toUpperCase()));
const lower: Change = (text) => text.replace(/./gsu, (each) => sameLength(each, each.toLowerCase()));
/** bash changes the case of single characters, so it keeps ß. */
const sameLength = (before: string, after: string): string => (after.length === before.length ? after : before);

const transformations: Readonly<Record<string, Change>> = {
  '@Q': (text) => quotedText(text),
  '@E': withDollarEscapes,
  '@U': upper,
  '@u': (text) => text.replace(/./su, upper),
  '@L': lower,
};

/** What an operator of `${...}`, such as `##` or `//`, does to each value. @throws FatalError */
export function changeOf(
  operator: string,
  [pieces = [], replacement = []]: readonly Piece[][],
  options: ReadonlySet<string>,
): Change {
  const pattern = patternOf(pieces);
  const isDoubled = operator[0] === operator[1];
  switch (operator[0]) {
    case '#':
    case '%':
      return removal(patternRegex(pattern), { isPrefix: operator[0] === '#', isLongest: isDoubled });
    case '/':
      return substitution(operator, pattern, replacement, options);
    case '^':
    case ',': {
      const [change, regex] = [operator[0] === '^' ? upper : lower, patternRegex(pattern || '?')];
      return (text) => text.replace(isDoubled ? /./gsu : /./su, (each) => (regex.test(each) ? change(each) : each));
    }
    default:
      if (Object.hasOwn(transformations, operator)) return transformations[operator]!;
      if (/^~|^@[AKkP]/.test(operator)) throw new Unsupported(`\${name${operator}}`);
      throw new LineError(`${operator}: bad substitution`);
  }
}

function removal(regex: RegExp, { isPrefix, isLongest }: { isPrefix: boolean; isLongest: boolean }): Change {
  return (text) => {
    for (let step = 0; step <= text.length; step++) {
      const length = isLongest ? text.length - step : step;
      const cut = isPrefix ? length : text.length - length;
      const isInsideCharacter = (text.codePointAt(cut - 1) ?? 0) > 0xffff;
      const [before, after] = [text.slice(0, cut), text.slice(cut)];
      if (!isInsideCharacter && regex.test(isPrefix ? before : after)) return isPrefix ? after : before;
    }
    return text;
  };
}

function substitution(
  operator: string,
  pattern: string,
  replacement: readonly Piece[],
  options: ReadonlySet<string>,
): Change {
  const [start, end] = [operator === '/#' ? '^' : '', operator === '/%' ? '$' : ''];
  const flags = `su${operator === '//' ? 'g' : ''}${options.has('nocasematch') ? 'i' : ''}`;
  const regex = new RegExp(`${start}(?:${patternSource(pattern)})${end}`, flags);
  // An unquoted & stands for the matched text.
  const textFor = (match: string, { kind, text }: Piece) =>
    kind === 'quoted' || !options.has('patsub_replacement')
      ? text
      : text.replace(/\\([&\\])|&/g, (_, escaped?: string) => escaped ?? match);
  return (text) => {
    const mayBeEmpty = start + end !== '' || (text === '' && pattern !== '');
    return text.replace(regex, (match) =>
      match === '' && !mayBeEmpty ? '' : replacement.map((piece) => textFor(match, piece)).join(''),
    );
  };
}
