import { isUtf8 } from 'node:buffer';
import type { Properties } from '../../parsing/keyValues';
import type { Header } from '../../protocol/records';
import { Thrown } from '../thrown';

/** A record read from a line of the standard input. */
export interface LineRecord {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly Header[];
}

/** The reader refuses its configuration or a line (a KafkaException). */
export class ReaderError extends Error {}

const noHeaders: readonly Header[] = [];
const lineFeed = 10;
const carriageReturn = 13;
/**
 * The longest line that fits into the tool's heap of 512 MB, bytes. A longer one doubles a StringBuilder, which then
 * needs too much memory. Recordings with a line of 100 MB show this for 2.8 and 4.3.
 */
const longestLineBytes = 67_125_246;

/** Converts lines to records. @throws ReaderError */
export type LineReader = (lines: Iterable<Uint8Array>) => Iterable<LineRecord>;

/**
 * Creates a reader like LineMessageReader (kafka.tools.ConsoleProducer$LineMessageReader,
 * org.apache.kafka.tools.LineMessageReader). @throws ReaderError if its configuration is invalid
 */
export function lineReader(properties: Properties, words: 'terse' | 'named'): LineReader {
  const isSet = (name: string) => properties.get(name)?.trim().toLowerCase() === 'true';
  const reader = {
    parseKey: isSet('parse.key'),
    keySeparator: properties.get('key.separator') ?? '\t',
    parseHeaders: words === 'named' && isSet('parse.headers'),
    headersDelimiter: properties.get('headers.delimiter') ?? '\t',
    headersSeparator: properties.get('headers.separator') ?? ',',
    headersKeySeparator: properties.get('headers.key.separator') ?? ':',
    ignoreError: isSet('ignore.error'),
    nullMarker: words === 'named' ? properties.get('null.marker') : undefined,
  };
  if (words === 'named') refuseEqual(reader);
  if (!reader.parseKey && !reader.parseHeaders && reader.nullMarker === undefined) return plain;
  let lineNumber = 0;
  return (lines) => parsed(lines, reader, words, () => ++lineNumber);
}

type Reader = Readonly<
  Record<'keySeparator' | 'headersDelimiter' | 'headersSeparator' | 'headersKeySeparator', string>
> & {
  readonly parseKey: boolean;
  readonly parseHeaders: boolean;
  readonly ignoreError: boolean;
  readonly nullMarker: string | undefined;
};

function refuseEqual(reader: Reader): void {
  const { keySeparator, headersDelimiter, headersSeparator, headersKeySeparator, nullMarker } = reader;
  const pairs: readonly (readonly [string, string | undefined, string, string])[] = [
    ['headers.delimiter', headersDelimiter, 'headers.separator', headersSeparator],
    ['headers.delimiter', headersDelimiter, 'headers.key.separator', headersKeySeparator],
    ['headers.separator', headersSeparator, 'headers.key.separator', headersKeySeparator],
    ['null.marker', nullMarker, 'key.separator', keySeparator],
    ['null.marker', nullMarker, 'headers.separator', headersSeparator],
    ['null.marker', nullMarker, 'headers.delimiter', headersDelimiter],
    ['null.marker', nullMarker, 'headers.key.separator', headersKeySeparator],
  ];
  for (const [a, first, b, second] of pairs)
    if (first === second) throw new ReaderError(`${a} and ${b} may not be equal`);
}

/** Splits a stream of bytes into lines, as java.io.BufferedReader does. */
export class LineSplitter {
  /** The pieces of an incomplete line. They are joined only once, because a line can be very long. */
  private begun: Uint8Array[] = [];
  private begunBytes = 0;
  /** The last line ended in a carriage return. A line feed after it belongs to the same line end. */
  private skipsLineFeed = false;

  /** Returns the lines that are now complete. @throws Thrown if a line is longer than the tool's heap can hold */
  *add(piece: Uint8Array): Iterable<Uint8Array> {
    let at = this.skipsLineFeed && piece[0] === lineFeed ? 1 : 0;
    if (piece.length > 0) this.skipsLineFeed = false;
    const hasReturns = piece.includes(carriageReturn);
    while (at < piece.length) {
      let end = piece.indexOf(lineFeed, at);
      const carriage = hasReturns ? piece.indexOf(carriageReturn, at) : -1;
      const isReturn = carriage !== -1 && (end === -1 || carriage < end);
      if (isReturn) end = carriage;
      this.begin(piece.subarray(at, end === -1 ? undefined : end));
      if (end === -1) return;
      at = end + (isReturn && piece[end + 1] === lineFeed ? 2 : 1);
      this.skipsLineFeed = isReturn && end + 1 === piece.length;
      yield this.take();
    }
  }

  /** Returns the rest after the last line end. */
  *end(): Iterable<Uint8Array> {
    if (this.begunBytes > 0) yield this.take();
  }

  private begin(bytes: Uint8Array): void {
    this.begun.push(bytes);
    this.begunBytes += bytes.length;
    if (this.begunBytes > longestLineBytes)
      throw new Thrown({ exception: 'java.lang.OutOfMemoryError', message: 'Java heap space' });
  }

  private take(): Uint8Array {
    const line = this.begun.length === 1 ? this.begun[0]! : Buffer.concat(this.begun);
    this.begun = [];
    this.begunBytes = 0;
    return line;
  }
}

function* plain(lines: Iterable<Uint8Array>): Iterable<LineRecord> {
  for (const line of lines) yield { key: null, value: isUtf8(line) ? line : decodedAsJava(line), headers: noHeaders };
}

/** Java decodes the line and encodes it again, so that invalid bytes become U+FFFD. */
function decodedAsJava(line: Uint8Array): Uint8Array {
  return Buffer.from(Buffer.from(line.buffer, line.byteOffset, line.length).toString());
}

function* parsed(
  lines: Iterable<Uint8Array>,
  reader: Reader,
  words: 'terse' | 'named',
  nextLineNumber: () => number,
): Iterable<LineRecord> {
  const { nullMarker } = reader;
  const bytes = (text: string | null) => (text === null || text === nullMarker ? null : Buffer.from(text));
  for (const raw of lines) {
    const lineNumber = nextLineNumber();
    const line = Buffer.from(raw.buffer, raw.byteOffset, raw.length).toString();
    const cut = (enabled: boolean, from: number, demarcation: string, name: string): string | null => {
      if (!enabled) return null;
      const index = line.indexOf(demarcation, from);
      if (index !== -1) return line.slice(from, index);
      if (reader.ignoreError) return null;
      throw new ReaderError(
        words === 'terse'
          ? `No key found on line ${lineNumber}: ${line}`
          : `No ${name} found on line number ${lineNumber}: '${line}'`,
      );
    };
    const headers = cut(reader.parseHeaders, 0, reader.headersDelimiter, 'headers delimiter');
    const headersEnd = headers === null ? 0 : headers.length + reader.headersDelimiter.length;
    const key = cut(reader.parseKey, headersEnd, reader.keySeparator, 'key separator');
    const value = line.slice(headersEnd + (key === null ? 0 : key.length + reader.keySeparator.length));
    yield {
      key: bytes(key),
      value: bytes(value),
      headers: headers === null || headers === nullMarker ? noHeaders : splitHeaders(headers, reader, lineNumber),
    };
  }
}

function splitHeaders(text: string, reader: Reader, lineNumber: number): Header[] {
  return text.split(reader.headersSeparator).map((pair) => {
    const index = pair.indexOf(reader.headersKeySeparator);
    if (index === -1) {
      if (reader.ignoreError) return { key: pair, value: null };
      throw new ReaderError(`No header key separator found in pair '${pair}' on line number ${lineNumber}`);
    }
    const key = pair.slice(0, index);
    if (key === reader.nullMarker)
      throw new ReaderError(
        `Header keys should not be equal to the null marker '${reader.nullMarker}' as they can't be null`,
      );
    const value = pair.slice(index + reader.headersKeySeparator.length);
    return { key, value: value === reader.nullMarker ? null : Buffer.from(value) };
  });
}
