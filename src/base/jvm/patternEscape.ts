import { succeeds } from '../unlessFailed';
import { alternatives, characterSet, type PatternNode, sequence } from './patternNode';
import type { PatternReader } from './patternReader';

/**
 * The meaning of an escape in a Java pattern. A set's `source` is a regex character class such as [0-9]. It can be
 * nested in another character class.
 */
export type Escape =
  | { readonly kind: 'character'; readonly code: number }
  | { readonly kind: 'set'; readonly source: string }
  /** An escape that becomes a node of the pattern's syntax tree, such as \b. */
  | { readonly kind: 'node'; readonly node: PatternNode }
  /** The back references \1 and \k<name>. */
  | { readonly kind: 'group'; readonly number: number }
  | { readonly kind: 'name'; readonly name: string };

const classEscapes: Readonly<Record<string, string>> = {
  d: '[0-9]',
  D: '[^0-9]',
  w: '[a-zA-Z_0-9]',
  W: '[^a-zA-Z_0-9]',
  s: '[ \\t-\\r]',
  S: '[^ \\t-\\r]',
  h: '[ \\t\\xA0\\u1680\\u180e\\u2000-\\u200a\\u202f\\u205f\\u3000]',
  H: '[^ \\t\\xA0\\u1680\\u180e\\u2000-\\u200a\\u202f\\u205f\\u3000]',
  v: '[\\n-\\r\\x85\\u2028\\u2029]',
  V: '[^\\n-\\r\\x85\\u2028\\u2029]',
};
/** Escapes that are not valid inside a character class. \R is a line break. \X is simplified to one character. */
const nodeEscapes: Readonly<Record<string, PatternNode>> = {
  A: { kind: 'assertion', at: 'start' },
  G: { kind: 'assertion', at: 'start' },
  Z: { kind: 'assertion', at: 'end' },
  z: { kind: 'assertion', at: 'end' },
  b: { kind: 'assertion', at: 'boundary' },
  B: { kind: 'assertion', at: 'inside' }, // Not at a word boundary.
  R: alternatives([sequence([characterSet('\\r'), characterSet('\\n')]), characterSet('[\\n-\\r\\x85\\u2028\\u2029]')]),
  X: characterSet('[\\s\\S]'),
};
const controlEscapes: Readonly<Record<string, number>> = { a: 7, e: 27, f: 12, n: 10, r: 13, t: 9 };
/** Java's own names for \p{Name}, with the members of their character classes in JavaScript's syntax. */
const properties: Readonly<Record<string, string>> = {
  Lower: 'a-z',
  Upper: 'A-Z',
  ASCII: '\\0-\\x7f',
  Alpha: 'a-zA-Z',
  Digit: '0-9',
  Alnum: 'a-zA-Z0-9',
  Punct: '!-\\/:-@\\[-`\\{-~',
  Graph: '!-~',
  Print: ' -~',
  Blank: ' \\t',
  Cntrl: '\\0-\\x1f\\x7f',
  XDigit: '0-9a-fA-F',
  Space: ' \\t-\\r',
  L1: '\\0-\\xff',
  all: '\\u{0}-\\u{10ffff}',
  LD: '\\p{L}\\p{Nd}',
  LC: '\\p{Lu}\\p{Ll}\\p{Lt}',
  javaLowerCase: '\\p{Lowercase}',
  javaUpperCase: '\\p{Uppercase}',
  javaAlphabetic: '\\p{Alphabetic}',
  javaLetter: '\\p{L}',
  javaDigit: '\\p{Nd}',
  javaLetterOrDigit: '\\p{L}\\p{Nd}',
  javaWhitespace: '\\t-\\r\\x1c-\\x20\\p{Zl}\\p{Zp}',
};

/**
 * The JavaScript pattern for one code point, valid inside and outside a character class. With `ignoresCase` it matches
 * both cases of an ASCII letter.
 */
export function literal(code: number, ignoresCase = false): string {
  const character = String.fromCodePoint(code);
  if (ignoresCase && /^[a-zA-Z]$/.test(character)) return `[${character.toLowerCase()}${character.toUpperCase()}]`;
  return /^\w$/.test(character) ? character : `\\u{${code.toString(16)}}`;
}

/** Reads an escape. The reader is at its backslash. */
export function readEscape(reader: PatternReader, position: 'in-class' | 'outside-class'): Escape {
  const character = reader.peekWithoutSkipping(1);
  reader.position += 2;
  if (character === 'x') return { kind: 'character', code: readHex(reader) };
  if (character === 'u') return { kind: 'character', code: readUnicode(reader) };
  if (controlEscapes[character] !== undefined) return { kind: 'character', code: controlEscapes[character] };
  if (classEscapes[character] !== undefined) return { kind: 'set', source: classEscapes[character] };
  if (position === 'outside-class') {
    if (/^[1-9]$/.test(character)) return { kind: 'group', number: Number(character) };
    if (nodeEscapes[character] !== undefined) return { kind: 'node', node: nodeEscapes[character] };
    if (character === 'k') {
      if (reader.read() !== '<') throw reader.error("\\k is not followed by '<' for named capturing group");
      return { kind: 'name', name: readGroupName(reader, reader.read()) };
    }
  }
  if (/^[a-zA-Z0-9]$/.test(character)) throw reader.error('Illegal/unsupported escape sequence');
  return { kind: 'character', code: character.codePointAt(0) ?? 0 };
}

/** Reads a group's name and the closing '>'. The caller has already read the name's `first` character. */
export function readGroupName(reader: PatternReader, first: string): string {
  if (!/^[a-zA-Z]$/.test(first)) throw reader.error('capturing group name does not start with a Latin letter');
  let name = first;
  let character = reader.read();
  for (; /^[a-zA-Z0-9]$/.test(character); character = reader.read()) name += character;
  if (character !== '>') throw reader.error("named capturing group is missing trailing '>'");
  return name;
}

const isHex = (character: string): boolean => /^[0-9a-fA-F]$/.test(character);

function readHex(reader: PatternReader): number {
  const first = reader.read();
  if (isHex(first)) {
    const second = reader.read();
    if (isHex(second)) return parseInt(first + second, 16);
  } else if (first === '{' && isHex(reader.peek())) {
    let code = 0;
    let character = reader.read();
    for (; isHex(character); character = reader.read()) {
      code = code * 16 + parseInt(character, 16);
      if (code > 0x10ffff) throw reader.error('Hexadecimal codepoint is too big');
    }
    if (character !== '}') throw reader.error('Unclosed hexadecimal escape sequence');
    return code;
  }
  throw reader.error('Illegal hexadecimal escape sequence');
}

function readUnicode(reader: PatternReader): number {
  let code = 0;
  for (let i = 0; i < 4; i++) {
    const character = reader.read();
    if (!isHex(character)) throw reader.error('Illegal Unicode escape sequence');
    code = code * 16 + parseInt(character, 16);
  }
  return code;
}

/** Converts \p{Name}, \PL and similar escapes to a character class. The reader is at the backslash. */
export function readProperty(reader: PatternReader): string {
  reader.position++;
  const negation = reader.peekWithoutSkipping() === 'P' ? '^' : '';
  let name: string;
  if (reader.advanceAndPeek() === '{') {
    reader.position++;
    const from = reader.position;
    while (!reader.isAtEnd && reader.peekWithoutSkipping() !== '}') reader.position++;
    name = reader.characters.slice(from, reader.position).join('');
    reader.position++;
    if (reader.position > reader.characters.length) throw reader.error('Unclosed character family');
    if (name === '') throw reader.error('Empty character family');
  } else {
    name = reader.peekWithoutSkipping() || '\0'; // At the end of the pattern, Java reads the character NUL.
    reader.position++;
  }
  const source = reader.flags.has('i')
    ? propertyMembers(name.replace(/^(?:Lower|Upper)$/, 'Alpha'))
    : propertyMembers(name);
  if (source !== undefined) return `[${negation}${source}]`;
  const [, key, value] = /^([^=]*)=(.*)$/.exec(name) ?? [];
  throw reader.error(
    key === undefined
      ? `Unknown character property name {${name}}`
      : `Unknown Unicode property {name=<${key.toLowerCase()}>, value=<${value}>}`,
  );
}

/** The members of the class \p{name} in JavaScript's syntax; undefined if the name is unknown. */
function propertyMembers(name: string): string | undefined {
  if (Object.hasOwn(properties, name)) return properties[name];
  const [, prefix, rest] = /^(Is|sc=|script=|gc=|general_category=|)(.*)$/i.exec(name)!;
  // Without a prefix, Java accepts only a general category such as "Lu". With a prefix, we try a script name first.
  if (prefix === '' && !/^[A-Z][a-z]?$/.test(name)) return undefined;
  const forms = prefix === '' ? [name] : [`Script=${rest}`, rest!];
  return forms
    .filter((form) => /^[\w=]+$/.test(form))
    .map((form) => `\\p{${form}}`)
    .find((source) => succeeds(() => new RegExp(source, 'v')));
}
