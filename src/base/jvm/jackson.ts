import { err, ok, type Result } from '../result';
import type { JavaException } from './exception';
import { describeChar, JacksonError, JacksonReader } from './jacksonReader';
import type { JacksonRelease } from './jacksonRelease';
import type { JsonNode, JsonNumber } from './jsonNode';
import { javaDoubleText } from './numbers';

export interface JsonSyntaxException extends JavaException<string> {
  /** `message`, and a line with the error's position if it has one. */
  readonly text: string;
  /** The number of characters that Jackson has read. */
  readonly position: number;
}

const maxDepth = 1000;
/** A message shows at most this number of characters of an unknown token. */
const maxTokenLength = 256;
const validValuesText = "(JSON String, Number, Array, Object or token 'null', 'true' or 'false')";
// Java's Character.isJavaIdentifierStart and isJavaIdentifierPart. The patterns are inside functions, so that they are
// compiled only when needed. Compiling them takes half a millisecond.
const startsIdentifier = (character: string) => /^[\p{L}\p{Nl}\p{Sc}\p{Pc}]$/u.test(character);
const isInIdentifier = (character: string) =>
  /^[\p{L}\p{Nl}\p{Sc}\p{Pc}\p{Nd}\p{Mn}\p{Mc}\0-\x08\x0e-\x1b\x7f-\x9f]$/u.test(character);

/**
 * Kafka's Json.tryParseFull: Jackson's `new ObjectMapper().readTree(String)`. It reads the first value and ignores the
 * text after it, but only white space may directly follow a top-level number. A repeated key keeps its first position
 * and gets the last value. Comments, single quotes, NaN and leading zeros are errors.
 */
export function parseJson(text: string, release: JacksonRelease): Result<JsonNode, JsonSyntaxException> {
  const reader = new JacksonReader(text, release);
  try {
    if (text === '') {
      const message = "The input string shouldn't be empty";
      const location = release.locationsIncludeInput ? 'line: -1, column: -1' : 'byte offset: #UNKNOWN';
      throw new JacksonError(
        'com.fasterxml.jackson.core.JsonParseException',
        message,
        `${message}\n at [Source: UNKNOWN; ${location}]`,
      );
    }
    if (reader.skipWhitespaceAndPeek() === '') return ok({ kind: 'missing' });
    const value = readValue(reader, 0);
    if (value.kind === 'number' && !reader.isAtEnd && !' \t\r\n'.includes(reader.peek())) {
      throw reader.unexpectedCharacterError('Expected space separating root-level values');
    }
    return ok(value);
  } catch (error) {
    if (error instanceof JacksonError) {
      return err({ exception: error.exception, message: error.message, text: error.text, position: reader.position });
    }
    throw error;
  }
}

function readValue(reader: JacksonReader, depth: number): JsonNode {
  const character = reader.peek();
  switch (character) {
    case '{':
      return readObject(reader, depth + 1);
    case '[':
      return readArray(reader, depth + 1);
    case '"':
      return { kind: 'string', value: readString(reader, 'string value') };
    case 't':
      return readToken(reader, 'true', { kind: 'boolean', value: true });
    case 'f':
      return readToken(reader, 'false', { kind: 'boolean', value: false });
    case 'n':
      return readToken(reader, 'null', { kind: 'null' });
    case 'N':
      return readToken(reader, 'NaN', undefined);
    case 'I':
      return readToken(reader, 'Infinity', undefined);
    case ']':
    case '}':
      if (depth > 0) break;
      throw unmatchedCloseError(reader, character);
  }
  if (/^[-+0-9]$/.test(character)) return readNumber(reader);
  if (startsIdentifier(character)) throw unknownTokenError(reader, reader.position);
  throw reader.unexpectedCharacterError(`expected a valid value ${validValuesText}`);
}

/** Reads a word such as `true`. `value` is undefined for NaN and Infinity, which Jackson knows but refuses. */
function readToken(reader: JacksonReader, token: string, value: JsonNode | undefined): JsonNode {
  const from = reader.position;
  for (const character of token) {
    if (reader.peek() !== character) throw unknownTokenError(reader, from);
    reader.position++;
  }
  const next = reader.peek();
  // As in Jackson, a character with a code below that of '0' always ends the word.
  if (next >= '0' && next !== ']' && next !== '}' && isInIdentifier(next)) throw unknownTokenError(reader, from);
  if (value === undefined)
    throw reader.parseError(`Non-standard token '${token}': enable ${reader.release.nonNumericFeature} to allow`);
  return value;
}

function unknownTokenError(reader: JacksonReader, from: number): JacksonError {
  while (reader.position - from < maxTokenLength && (reader.position === from || isInIdentifier(reader.peek())))
    reader.position++;
  const token = reader.text.slice(from, reader.position) + (reader.position - from < maxTokenLength ? '' : '...');
  // Newer releases report the position of the token's start. Older releases report its end.
  if (reader.release.pointsAtToken) reader.position = from;
  return reader.parseError(`Unrecognized token '${token}': was expecting ${validValuesText}`);
}

function unmatchedCloseError(reader: JacksonReader, character: string): JacksonError {
  reader.position++;
  const container = character === ']' ? 'Array' : 'Object';
  const location = reader.release.locationsIncludeInput ? 'line: 1, column: 0' : 'line: 1';
  const expectation = reader.release.reportsNoOpenContainer
    ? `no open ${container} to close`
    : `expected '${character === ']' ? '}' : ']'}' (for root starting at [Source: ${reader.source()}; ${location}])`;
  return reader.errorAtLastCharacter(`Unexpected close marker '${character}': ${expectation}`);
}

/** Reads the comma before a member, or the end of an object or array. There is no comma before the first member. */
function readSeparator(
  reader: JacksonReader,
  container: 'Object' | 'Array',
  start: number,
  isFirst: boolean,
): 'member' | 'end' {
  const character = reader.skipWhitespaceAndPeek();
  const close = container === 'Object' ? '}' : ']';
  if (character === '')
    throw reader.endOfInputError(
      `: expected close marker for ${container} (start marker at ${reader.location(start)})`,
    );
  if (character === close) {
    reader.position++;
    return 'end';
  }
  if (character === ']' || character === '}') {
    reader.position++;
    throw reader.errorAtLastCharacter(
      `Unexpected close marker '${character}': expected '${close}' (for ${container} starting at ` +
        `${reader.location(start)})`,
    );
  }
  if (isFirst) return 'member';
  if (character !== ',') throw reader.unexpectedCharacterError(`was expecting comma to separate ${container} entries`);
  reader.position++;
  if (reader.skipWhitespaceAndPeek() === '')
    throw reader.parseError(`Unexpected end-of-input within/between ${container} entries`);
  return 'member';
}

function readArray(reader: JacksonReader, depth: number): JsonNode {
  const start = enterContainer(reader, depth);
  const items: JsonNode[] = [];
  while (readSeparator(reader, 'Array', start, items.length === 0) === 'member') items.push(readValue(reader, depth));
  return { kind: 'array', items };
}

function readObject(reader: JacksonReader, depth: number): JsonNode {
  const start = enterContainer(reader, depth);
  const fields = new Map<string, JsonNode>();
  for (let isFirst = true; readSeparator(reader, 'Object', start, isFirst) === 'member'; isFirst = false) {
    if (reader.peek() !== '"') throw reader.unexpectedCharacterError('was expecting double-quote to start field name');
    const name = readString(reader, 'name');
    const colon = reader.skipWhitespaceAndPeek();
    if (colon === '') throw reader.endOfInputError(' within/between Object entries');
    if (colon !== ':') throw reader.unexpectedCharacterError('was expecting a colon to separate field name and value');
    reader.position++;
    if (reader.skipWhitespaceAndPeek() === '') throw reader.endOfInputError(' within/between Object entries');
    fields.set(name, readValue(reader, depth));
  }
  return { kind: 'object', fields };
}

/** Skips the opening bracket of an array or object, and returns its position. */
function enterContainer(reader: JacksonReader, depth: number): number {
  // We use the limit for all releases, although Jackson 2.10 has no limit except the size of the stack.
  if (depth > maxDepth) {
    const message =
      `Document nesting depth (${depth}) exceeds the maximum allowed (${maxDepth}, from ` +
      '`StreamReadConstraints.getMaxNestingDepth()`)';
    throw new JacksonError('com.fasterxml.jackson.core.exc.StreamConstraintsException', message, message);
  }
  return reader.position++;
}

const escapes: Readonly<Record<string, string>> = {
  '"': '"',
  '\\': '\\',
  '/': '/',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
};

/** Reads a JSON string or field name, from its opening to its closing quote. Returns the text without the quotes. */
function readString(reader: JacksonReader, kind: 'string value' | 'name'): string {
  reader.position++;
  let value = '';
  const plainText = /[^"\\\0-\x1f]*/y;
  for (;;) {
    plainText.lastIndex = reader.position;
    value += plainText.exec(reader.text)![0];
    reader.position = plainText.lastIndex;
    if (reader.isAtEnd)
      throw reader.endOfInputError(
        kind === 'name' ? ' in field name' : ': was expecting closing quote for a string value',
      );
    const character = reader.peek();
    reader.position++;
    if (character === '"') return value;
    if (character !== '\\') {
      throw reader.errorAtLastCharacter(
        `Illegal unquoted character (${describeChar(character)}): has to be escaped using backslash to be ` +
          `included in ${kind}`,
      );
    }
    value += readEscape(reader);
  }
}

function readEscape(reader: JacksonReader): string {
  if (reader.isAtEnd) throw reader.endOfInputError(' in character escape sequence');
  const character = reader.peek();
  reader.position++;
  if (character === 'u') return readUnicode(reader);
  const escaped = escapes[character];
  if (escaped === undefined)
    throw reader.errorAtLastCharacter(`Unrecognized character escape ${describeChar(character)}`);
  return escaped;
}

function readUnicode(reader: JacksonReader): string {
  let code = 0;
  for (let i = 0; i < 4; i++) {
    if (reader.isAtEnd) throw reader.endOfInputError(' in character escape sequence');
    const digit = parseInt(reader.peek(), 16);
    if (Number.isNaN(digit))
      throw reader.unexpectedCharacterError('expected a hex-digit for character escape sequence');
    reader.position++;
    code = code * 16 + digit;
  }
  return String.fromCharCode(code);
}

const isDigit = (character: string): boolean => character >= '0' && character <= '9';

/** Reads a number. The reader starts at the sign or first digit, and stops after the last character. */
function readNumber(reader: JacksonReader): JsonNumber {
  const from = reader.position;
  const sign = reader.peek();
  if (!isDigit(sign)) {
    reader.position++;
    if (!isDigit(reader.peek()) || sign === '+') throw signError(reader, sign);
  }
  const startsWithZero = reader.peek() === '0';
  reader.position++;
  if (startsWithZero && isDigit(reader.peek()))
    throw reader.parseError('Invalid numeric value: Leading zeroes not allowed');
  skipDigits(reader);
  const integerText = reader.text.slice(from, reader.position);
  let isInteger = true;
  // For an error in the fraction or the exponent, Jackson reports the position after the '.' or 'e'. If the number
  // starts with zero, Jackson reads it again from the beginning, and reports the exact position.
  let errorPosition: number | undefined;
  const fail = (expectation: string, character: string): JacksonError => {
    reader.position = startsWithZero ? reader.position + 1 : errorPosition!;
    return reader.unexpectedInNumberError(expectation, character);
  };
  if (reader.peek() === '.') {
    isInteger = false;
    errorPosition = ++reader.position;
    if (reader.isAtEnd) throw reader.unexpectedInNumberError('Decimal point not followed by a digit', '.');
    if (!isDigit(reader.peek())) throw fail('Decimal point not followed by a digit', reader.peek());
    skipDigits(reader);
  }
  if (reader.peek() === 'e' || reader.peek() === 'E') {
    isInteger = false;
    reader.position++;
    errorPosition ??= reader.position;
    if (reader.peek() === '+' || reader.peek() === '-') reader.position++;
    if (reader.isAtEnd) throw reader.endOfInputError('expected a digit for number exponent');
    if (!isDigit(reader.peek())) throw fail('Exponent indicator not followed by a digit', reader.peek());
    skipDigits(reader);
  }
  return isInteger ? integerNumber(integerText) : doubleNumber(Number(reader.text.slice(from, reader.position)));
}

function skipDigits(reader: JacksonReader): void {
  while (isDigit(reader.peek())) reader.position++;
}

/** The error for a sign without a number. The reader is after the sign. */
function signError(reader: JacksonReader, sign: string): JacksonError {
  const { release } = reader; // The texts and rules that differ between releases of Jackson.
  const infinity = /^(?:INF|Infinity)/.exec(reader.text.slice(reader.position))?.[0];
  if (infinity !== undefined) {
    reader.position += infinity.length;
    return reader.parseError(`Non-standard token '${sign}${infinity}': enable ${release.nonNumericFeature} to allow`);
  }
  if (reader.isAtEnd)
    return reader.endOfInputError(sign === '+' ? ' in a Number value' : `No digit following ${release.signWord}`);
  const character = reader.peek();
  reader.position++;
  if (release.hasMessagesForPlusAndDot && sign === '+') {
    return reader.unexpectedInNumberError(
      'JSON spec does not allow numbers to have plus signs: enable ' +
        '`JsonReadFeature.ALLOW_LEADING_PLUS_SIGN_FOR_NUMBERS` to allow',
      '+',
    );
  }
  if (release.hasMessagesForPlusAndDot && character === '.') {
    reader.position--;
    return reader.unexpectedCharacterError(
      "expected a valid value (JSON String, Number, Array, Object or token 'null', 'true' or 'false')",
    );
  }
  return reader.unexpectedInNumberError(
    'expected digit (0-9) to follow minus sign, for valid numeric value',
    character,
  );
}

function integerNumber(text: string): JsonNumber {
  // Up to 9 characters always fit into an int. This is faster than BigInt.
  if (text.length < 10) return { kind: 'number', type: 'int', text: String(Number(text)) };
  const value = BigInt(text);
  const fitsInto = (bits: number) => BigInt.asIntN(bits, value) === value;
  if (fitsInto(32)) return { kind: 'number', type: 'int', text: String(value) };
  return { kind: 'number', type: fitsInto(64) ? 'long' : 'bigInteger', text: String(value) };
}

function doubleNumber(value: number): JsonNumber {
  return { kind: 'number', type: 'double', text: javaDoubleText(value) };
}
