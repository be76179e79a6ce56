import { withDollarEscapes } from '../escapes';
import {
  type ArrayElement,
  type Assignment,
  addPart,
  literal,
  type Parameter,
  type Word,
  type WordPart,
} from '../syntax';
import { type Scanner, wordEnds } from './scanner';

/** What is special in a kind of text. */
interface Quoting {
  /** The characters that begin a quote. */
  readonly quotes: string;
  /** The characters that a backslash escapes. Default: all. */
  readonly escapable?: string;
}

const unquoted: Quoting = { quotes: `'"` };
const inDoubleQuotes: Quoting = { quotes: '', escapable: '$`"\\' };
const inHereDocument: Quoting = { quotes: '', escapable: '$`\\' };
const inArithmetic: Quoting = { quotes: '"', escapable: '$`"\\' };
/** The word in "${name:-word}". */
const inQuotedOperand: Quoting = { quotes: '"', escapable: '$`"\\}' };

const variableName = /[A-Za-z_]\w*/y;

/**
 * Reads up to one of the characters in `ends`.
 * @param brackets an opening and a closing character, between which nothing ends the text
 */
function readParts(scanner: Scanner, ends: string, quoting: Quoting, brackets = ''): WordPart[] {
  const parts: WordPart[] = [];
  let depth = 0;
  while (scanner.next !== '' && (depth > 0 || !ends.includes(scanner.next))) {
    if (scanner.take('\\\n')) continue;
    const { next } = scanner;
    if (next === brackets[0]) depth++;
    else if (next === brackets[1] && depth > 0) depth--;
    addPart(parts, readSpecialPart(scanner, quoting) ?? literal(scanner.take(/\w+|./sy)!));
  }
  return parts;
}

function readEnclosed(scanner: Scanner, closer: string, quoting: Quoting, opener?: string): Word {
  const { at } = scanner;
  const parts = readParts(scanner, closer, quoting, opener && opener + closer);
  scanner.close(closer, at);
  return parts;
}

function readRawText(scanner: Scanner, content: RegExp, closer: string): string {
  const { at } = scanner;
  const text = scanner.take(content)!;
  scanner.close(closer, at);
  return text;
}

/** Reads a quote, an escaped character or an expansion, if one begins here. */
function readSpecialPart(scanner: Scanner, quoting: Quoting): WordPart | undefined {
  const { quotes, escapable } = quoting;
  if (!'\\\'"`$'.includes(scanner.next)) return undefined;
  const escaped = scanner.peek(/\\./suy)?.slice(1);
  if (escaped !== undefined && (escapable?.includes(escaped) ?? true)) {
    scanner.take(`\\${escaped}`);
    return { type: 'Quoted', value: escaped };
  }
  if (quotes.includes("'") && scanner.take("'")) return { type: 'Quoted', value: readRawText(scanner, /[^']*/y, "'") };
  if (quoting === inQuotedOperand && scanner.peek(/'[^'"$`\\\n]*'/y)) return literal(scanner.take(/'[^']*'/y)!);
  if (quotes !== '' && scanner.take("$'")) {
    return { type: 'Quoted', value: withDollarEscapes(readRawText(scanner, /(?:\\.|[^'])*/sy, "'")) };
  }
  if (quotes !== '' && scanner.take(/\$?"/y)) {
    return { type: 'DoubleQuoted', parts: readEnclosed(scanner, '"', inDoubleQuotes) };
  }
  if (scanner.take('`')) {
    const escapes = quoting === inDoubleQuotes ? /\\([$`\\"])/g : /\\([$`\\])/g;
    return { type: 'Backquoted', text: readRawText(scanner, /(?:\\.|[^`])*/sy, '`').replace(escapes, '$1') };
  }
  return scanner.attempt(() => (scanner.take(/\$(?:\\\n)*/y) ? readAfterDollar(scanner, quoting) : undefined));
}

function readAfterDollar(scanner: Scanner, quoting: Quoting): WordPart | undefined {
  const expression = scanner.take('[') ? readEnclosed(scanner, ']', inArithmetic, '[') : readArithmetic(scanner);
  if (expression) return { type: 'Arithmetic', expression };
  if (scanner.take('(')) return { type: 'CommandSubstitution', body: scanner.readSubstitution() };
  const start = scanner.at;
  if (scanner.take('{')) {
    const parameter = readParameter(scanner, quoting);
    if (parameter && scanner.take('}')) return parameter;
    readParts(scanner, '}', unquoted);
    scanner.close('}', start);
    return { type: 'BadSubstitution', source: `$${scanner.sourceFrom(start)}` };
  }
  const variable = scanner.take(variableName);
  const name = variable ?? scanner.take(/[\d@*#?$!-]/y);
  return name === undefined ? undefined : { type: 'Parameter', name, isBare: variable !== undefined, operands: [] };
}

/** Reads what is between the braces of `${...}`. */
export function readParameter(scanner: Scanner, quoting = unquoted): Parameter | undefined {
  const prefix = scanner.take(/#(?=\w|[@*#?$!-]\})|!(?=[\w@*#?])/y);
  const variable = scanner.take(variableName);
  const name = variable ?? scanner.take(/\d+|[@*#?$!-]/y);
  if (name === undefined) return undefined;
  const subscript = variable === undefined ? undefined : readSubscript(scanner);
  const operator = scanner.take(/:?[-=?+]|:(?!\})|##?|%%?|\/[/#%]?|\^\^?|,,?|~~?|@[A-Za-z]?|\*/y);
  if ((prefix === '#' && operator) || subscript?.length === 0) return undefined;
  const operands = operator ? readOperands(scanner, operator, quoting) : [];
  return { type: 'Parameter', prefix, name, subscript, operator, operands };
}

function readOperands(scanner: Scanner, operator: string, quoting: Quoting): Word[] {
  if (/^[@*]/.test(operator)) return [];
  if (operator === ':') {
    const offset = readParts(scanner, ':}', inArithmetic, '?:');
    return scanner.take(':') ? [offset, readParts(scanner, '}', inArithmetic)] : [offset];
  }
  if (operator.startsWith('/')) {
    const start = operator === '//' && scanner.take('/') ? [literal('/')] : [];
    const pattern = [...start, ...readParts(scanner, '/}', unquoted)];
    return [pattern, scanner.take('/') ? readParts(scanner, '}', unquoted) : []];
  }
  const isQuotedValue = quoting !== unquoted && /[-=?+]/.test(operator);
  return [readParts(scanner, '}', isQuotedValue ? inQuotedOperand : unquoted)];
}

function readSubscript(scanner: Scanner): Word | undefined {
  return scanner.attempt(() => {
    if (!scanner.take('[')) return undefined;
    const subscript = readParts(scanner, ']', unquoted, '[]');
    return scanner.take(']') ? subscript : undefined;
  });
}

/** Reads `((...))`. Undefined for other text, such as the two subshells in `((a); b)`. */
export function readArithmetic(scanner: Scanner): Word | undefined {
  return scanner.attempt(() => {
    if (!scanner.take('((')) return undefined;
    const expression = readExpression(scanner, ')');
    return scanner.take('))') ? expression : undefined;
  });
}

export const readExpression = (scanner: Scanner, ends: string): Word => readParts(scanner, ends, inArithmetic, '()');

/** Reads the whole text, in which only expansions are special. */
export const readHereText = (scanner: Scanner): Word => readParts(scanner, '', inHereDocument);

/** Reads the word after `=~`, in which parentheses and bars need no quotes. */
export const readRegex = (scanner: Scanner): Word => readParts(scanner, ' \t\n;&)<>', unquoted, '()');

/** Reads a word. It has no parts if none begins here. */
export function readWord(scanner: Scanner): Word {
  const parts: WordPart[] = [];
  for (;;) {
    for (const part of readParts(scanner, wordEnds, unquoted)) addPart(parts, part);
    const last = parts.at(-1);
    const direction = scanner.next;
    if ((direction === '<' || direction === '>') && scanner.take(`${direction}(`)) {
      parts.push({ type: 'ProcessSubstitution', direction, body: scanner.readSubstitution() });
    } else if (last?.type === 'Literal' && /[@?*+!]$/.test(last.value) && scanner.take('(')) {
      const choices = readEnclosed(scanner, ')', unquoted, '(');
      for (const part of [literal('('), ...choices, literal(')')]) addPart(parts, part);
    } else return parts;
  }
}

export function requireWord(scanner: Scanner): Word {
  scanner.skipBlanks();
  const word = readWord(scanner);
  if (word.length === 0) throw scanner.unexpected();
  return word;
}

export function readAssignment(scanner: Scanner): Assignment | undefined {
  return scanner.attempt(() => {
    const name = scanner.take(variableName);
    if (name === undefined) return undefined;
    const target = readTarget(scanner);
    return target && { name, ...target, value: scanner.next === '(' ? [readArray(scanner)] : readWord(scanner) };
  });
}

/** Reads `=`, `+=` or `[subscript]=`. */
function readTarget(scanner: Scanner): Omit<ArrayElement, 'value'> | undefined {
  const subscript = readSubscript(scanner);
  const sign = scanner.take(/\+?=/y);
  return sign === undefined ? undefined : { subscript, append: sign === '+=' };
}

/** Reads the parentheses of `name=(...)`. */
export function readArray(scanner: Scanner): Extract<WordPart, { type: 'Array' }> {
  const start = scanner.at;
  scanner.expect('(');
  const elements: ArrayElement[] = [];
  for (scanner.skipEmptyLines(); scanner.peek(/[^)]/y); scanner.skipEmptyLines()) {
    const target = scanner.next === '[' ? scanner.attempt(() => readTarget(scanner)) : undefined;
    elements.push(target ? { ...target, value: readWord(scanner) } : { append: false, value: requireWord(scanner) });
  }
  scanner.close(')', start);
  return { type: 'Array', elements };
}
