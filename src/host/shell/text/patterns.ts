import { CommandError, ShellLimit, usageExitCode } from '../errors';
import { withinTimeLimit } from '../timeLimit';

/** The kinds of regular expressions. In those of grep, \t and \n are only letters. */
export interface Dialect {
  readonly program: 'grep' | 'sed' | 'awk';
  readonly isExtended: boolean;
}

const wordCharacter = String.raw`[\p{L}\p{N}_]`;

/** The places at which no word goes on to the left, and to the right. */
export const [afterNoWord, beforeNoWord] = [`(?<!${wordCharacter})`, `(?!${wordCharacter})`];
const wordStart = `${afterNoWord}(?=${wordCharacter})`;
const wordEnd = `(?<=${wordCharacter})${beforeNoWord}`;

const operatorEscapes: Readonly<Record<string, string>> = {
  w: wordCharacter,
  W: wordCharacter.replace('[', '[^'),
  s: String.raw`\s`,
  S: String.raw`\S`,
  b: `(?:${wordStart}|${wordEnd})`,
  B: `(?!${wordStart}|${wordEnd})`,
  '<': wordStart,
  '>': wordEnd,
  '`': '^',
  "'": '$',
};

const classes: Readonly<Record<string, string>> = {
  alnum: String.raw`\p{L}0-9`,
  alpha: String.raw`\p{L}`,
  blank: String.raw` \t`,
  cntrl: String.raw`\p{Cc}`,
  digit: '0-9',
  graph: String.raw`\p{L}\p{M}\p{N}\p{P}\p{S}`,
  lower: String.raw`\p{Ll}`,
  print: String.raw`\p{L}\p{M}\p{N}\p{P}\p{S}\p{Zs}`,
  punct: String.raw`\p{P}\p{S}`,
  space: String.raw`\s`,
  upper: String.raw`\p{Lu}`,
  xdigit: '0-9A-Fa-f',
};

const invalid = (reason: string): CommandError =>
  new CommandError(`invalid regular expression: ${reason}`, usageExitCode);

/** The content of a JavaScript class for a name such as "digit". @throws CommandError */
export function characterClass(name: string): string {
  if (!Object.hasOwn(classes, name)) throw invalid(`there is no class [:${name}:]`);
  return classes[name]!;
}

/** The JavaScript expression that matches exactly this text. */
export const literal = (text: string): string =>
  text.replace(/[^\w ]/gu, (character) => `\\u{${character.codePointAt(0)!.toString(16)}}`);

const controlEscapes: Readonly<Record<string, string>> = { a: '\u0007', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

/** The escapes of sed that stand for one character. */
export const sedEscape = String.raw`\\(?:[afnrtv]|x[\da-fA-F]{1,2}|o[0-7]{1,3}|d\d{1,3})`;

/** The escapes of awk that stand for one character. */
export const awkEscape = String.raw`\\(?:[abfnrtv]|x[\da-fA-F]{1,2}|[0-7]{1,3})`;

/** The character for an escape of sed or awk. A code above 127 gives a byte, as `textOf` keeps it. */
export function escapedCharacter(sequence: string): string {
  const letter = sequence[1]!;
  if (!/[xod0-7]/.test(letter)) return controlEscapes[letter] ?? (letter === 'b' ? '\b' : letter);
  const code = Number.parseInt(sequence.replace(/^\\[xod]?/, ''), { x: 16, d: 10 }[letter] ?? 8) & 0xff;
  return String.fromCharCode(code < 0x80 ? code : 0xdc00 + code);
}

/** A bracket expression of sed or grep. A backslash does not protect its closing bracket. */
export const bracketExpression = String.raw`\[\^?\]?(?:\[:\w+:\]|[^\]])*\]`;

export const awkBracketExpression = String.raw`\[\^?\]?(?:\[:\w+:\]|\\.|[^\]\\])*\]`;

const noEscape = '(?!)';
const syntaxes = {
  grep: { escape: noEscape, bracket: bracketExpression, escapeInBracket: noEscape },
  sed: { escape: sedEscape, bracket: bracketExpression, escapeInBracket: sedEscape },
  awk: { escape: awkEscape, bracket: awkBracketExpression, escapeInBracket: String.raw`${awkEscape}|\\.` },
} as const;

function translateBracket(source: string, { program }: Dialect): string {
  if (/^\[:\w+:\]$/.test(source) && program !== 'awk') throw invalid(`write [${source}] instead of ${source}`);
  const [, negation = '', content = ''] = /^\[(\^?)(.*)\]$/s.exec(source)!;
  if (/\[([.=]).+\1\]/.test(content))
    throw new ShellLimit('invalid regular expression: this shell has no [. .] and no [= =]', usageExitCode);
  const item = new RegExp(String.raw`\[:(\w+):\]|(${syntaxes[program].escapeInBracket})|.`, 'gsu');
  const items = content.replace(item, (text, name, sequence, at) => {
    if (name) return characterClass(name);
    const isRange = text === '-' && at > 0 && at < content.length - 1 && !content.slice(0, at).endsWith(':]');
    return isRange ? text : literal(sequence ? escapedCharacter(sequence) : text);
  });
  return `[${negation}${items}]`;
}

/** Translates an expression of POSIX, with GNU's additions, into JavaScript. @throws CommandError */
export function translatePattern(source: string, dialect: Dialect): string {
  const { escape: sequence, bracket } = syntaxes[dialect.program];
  const mark = dialect.isExtended ? '' : String.raw`\\`;
  const token = new RegExp(
    String.raw`(${sequence})|(${bracket})|(\*|${mark}[+?]|${mark}\{(?:\d+|\d*,\d*)${mark}\})|${mark}([()|])|\\(.)|.`,
    'gsu',
  );
  const outerGroups: string[][] = [];
  let parts: string[] = [];
  for (const { 0: text, 1: character, 2: set, 3: count, 4: operator, 5: escaped, index } of source.matchAll(token)) {
    const isFirst = parts.length === 0 || parts.at(-1) === '|';
    if (character) parts.push(literal(escapedCharacter(character)));
    else if (set) parts.push(translateBracket(set, dialect));
    else if (count && !isFirst && parts.at(-1) !== '^')
      parts.push(`(?:${parts.pop()})${count.replaceAll('\\', '').replace('{,', '{0,')}`);
    else if (count) parts.push(dialect.isExtended && dialect.program === 'grep' ? '' : literal(count.at(-1)!));
    else if (operator === '|') parts.push(operator);
    else if (operator === '(') {
      outerGroups.push(parts);
      parts = [];
    } else if (operator && outerGroups.length > 0) parts = [...outerGroups.pop()!, `(${parts.join('')})`];
    else if (escaped) parts.push(translateEscape(escaped, dialect));
    else if (text === '[' || text === '\\') throw invalid(`unmatched ${text}`);
    else if (text === '^' && (dialect.isExtended || isFirst)) parts.push(text);
    else if (text === '$' && (dialect.isExtended || /^(?:$|\\[)|])/.test(source.slice(index + 1)))) parts.push(text);
    else parts.push(text === '.' ? text : literal(text));
  }
  if (outerGroups.length > 0) throw invalid('unmatched (');
  return parts.join('');
}

function translateEscape(character: string, { program, isExtended }: Dialect): string {
  if (/[1-9]/.test(character)) return `(?:\\${character})`;
  if (!isExtended && /[){]/.test(character)) throw invalid(`unmatched \\${character}`);
  return operatorEscapes[program === 'awk' && character === 'y' ? 'b' : character] ?? literal(character);
}

export class Pattern {
  readonly expression: RegExp;
  /** A repeated group, as in (a+)+, can take exponential time. A time limit for all patterns would be slow. */
  private readonly mayRunAway: boolean;
  /** By the place before which they cannot end. */
  private readonly longerExpressions = new Map<number, RegExp>();

  /**
   * @param source in the syntax of JavaScript
   * @param prefersLongest POSIX takes the longest alternative, but JavaScript and Perl take the first one
   * @throws CommandError
   */
  constructor(
    source: string,
    flags = 'u',
    private readonly prefersLongest = source.includes('|'),
  ) {
    this.mayRunAway = /\)[*+{]/.test(source.replace(/\(\?:[^()|]*\)/g, 'x'));
    try {
      this.expression = new RegExp(source, `gs${flags}`);
    } catch (error) {
      throw invalid((error as Error).message.replace(/^.*: /s, '').toLowerCase());
    }
  }

  test(text: string): boolean {
    this.expression.lastIndex = 0;
    return this.search(this.expression, text) !== null;
  }

  private search(expression: RegExp, text: string): RegExpExecArray | null {
    return this.mayRunAway ? withinTimeLimit(() => expression.exec(text)) : expression.exec(text);
  }

  /** The matches from left to right. As in POSIX, an empty one cannot follow another match directly. */
  *matches(text: string): Generator<RegExpExecArray, undefined> {
    let lastEnd = -1;
    for (let from = 0; from <= text.length; ) {
      this.expression.lastIndex = from;
      const first = this.search(this.expression, text);
      if (!first) return;
      const match = this.prefersLongest ? this.longest(first, text) : first;
      const end = match.index + match[0].length;
      if (end > lastEnd) yield match;
      lastEnd = end;
      from = match[0] === '' ? end + ((text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1) : end;
    }
  }

  /** Replaces each match for which the function returns a text. It also gets the number of the match, from 1. */
  replace(text: string, replacement: (match: RegExpExecArray, number: number) => string | undefined): string {
    let [result, copied, number] = ['', 0, 0];
    for (const match of this.matches(text)) {
      result += text.slice(copied, match.index) + (replacement(match, ++number) ?? match[0]);
      copied = match.index + match[0].length;
    }
    return result + text.slice(copied);
  }

  private longest(match: RegExpExecArray, text: string): RegExpExecArray {
    const { source, flags } = this.expression;
    const minEnd = [...text.slice(0, match.index + match[0].length)].length + 1;
    const expression =
      this.longerExpressions.get(minEnd) ?? new RegExp(`(?:${source})(?<=.{${minEnd}})`, flags.replace('g', 'y'));
    this.longerExpressions.set(minEnd, expression);
    expression.lastIndex = match.index;
    const longer = this.search(expression, text);
    return longer ? this.longest(longer, text) : match;
  }
}
