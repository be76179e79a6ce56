import { toBytes, toText } from '../../../base/bytes';
import { currentPlatform } from '../../../base/platform';
import { parseSetting } from '../../../base/profiles/settingValues';
import type { Header } from '../../../base/protocol/recordFields';
import type { Properties } from '../../parsing/keyValues';

/** A record read from a line of the standard input. */
export interface LineRecord {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly Header[];
}

/** The KafkaException with which the reader refuses its configuration or a line. */
export class ReaderError extends Error {
  /** @param missingInLine the name of the separator that a line lacks */
  constructor(
    message: string,
    readonly missingInLine?: string,
  ) {
    super(message);
  }
}

const noHeaders: readonly Header[] = [];

/** The properties that `lineReader` reads. */
export function readerPropertyNames(messageStyle: 'short' | 'detailed'): readonly string[] {
  const later = ['parse.headers', 'headers.delimiter', 'headers.separator', 'headers.key.separator', 'null.marker'];
  return ['topic', 'parse.key', 'key.separator', 'ignore.error', ...(messageStyle === 'detailed' ? later : [])];
}

/** Converts lines to records. @throws ReaderError */
export type LineReader = (lines: Iterable<Uint8Array>) => Iterable<LineRecord>;

/**
 * Creates a reader like Kafka's LineMessageReader.
 * @param messageStyle 'short' for 2.8, whose reader has short error messages and reads neither headers nor null markers
 * @throws ReaderError if the properties are invalid
 */
export function lineReader(properties: Properties, messageStyle: 'short' | 'detailed'): LineReader {
  const isSet = (name: string) => parseSetting.boolean(properties.get(name) ?? '');
  const settings = {
    parseKey: isSet('parse.key'),
    keySeparator: properties.get('key.separator') ?? '\t',
    parseHeaders: messageStyle === 'detailed' && isSet('parse.headers'),
    headersDelimiter: properties.get('headers.delimiter') ?? '\t',
    headersSeparator: properties.get('headers.separator') ?? ',',
    headersKeySeparator: properties.get('headers.key.separator') ?? ':',
    ignoreError: isSet('ignore.error'),
    nullMarker: messageStyle === 'detailed' ? properties.get('null.marker') : undefined,
  };
  if (messageStyle === 'detailed') checkSeparators(settings);
  if (!settings.parseKey && !settings.parseHeaders && settings.nullMarker === undefined) return plainRecords;
  let lineNumber = 0;
  return (lines) => parseRecords(lines, settings, messageStyle, () => ++lineNumber);
}

type ReaderSettings = Readonly<
  Record<'keySeparator' | 'headersDelimiter' | 'headersSeparator' | 'headersKeySeparator', string>
> & {
  readonly parseKey: boolean;
  readonly parseHeaders: boolean;
  readonly ignoreError: boolean;
  readonly nullMarker: string | undefined;
};

function checkSeparators(settings: ReaderSettings): void {
  const { keySeparator, headersDelimiter, headersSeparator, headersKeySeparator, nullMarker } = settings;
  const pairs: readonly (readonly [name: string, value: string | undefined, otherName: string, other: string])[] = [
    ['headers.delimiter', headersDelimiter, 'headers.separator', headersSeparator],
    ['headers.delimiter', headersDelimiter, 'headers.key.separator', headersKeySeparator],
    ['headers.separator', headersSeparator, 'headers.key.separator', headersKeySeparator],
    ['null.marker', nullMarker, 'key.separator', keySeparator],
    ['null.marker', nullMarker, 'headers.separator', headersSeparator],
    ['null.marker', nullMarker, 'headers.delimiter', headersDelimiter],
    ['null.marker', nullMarker, 'headers.key.separator', headersKeySeparator],
  ];
  for (const [name, value, otherName, otherValue] of pairs)
    if (value === otherValue) throw new ReaderError(`${name} and ${otherName} may not be equal`);
}

function* plainRecords(lines: Iterable<Uint8Array>): Iterable<LineRecord> {
  for (const line of lines)
    yield {
      key: null,
      value: currentPlatform().algorithms.isUtf8(line) ? line : decodedAsJava(line),
      headers: noHeaders,
    };
}

/** Java decodes the line and encodes it again, so that invalid bytes become U+FFFD. */
function decodedAsJava(line: Uint8Array): Uint8Array {
  return toBytes(toText(line));
}

function* parseRecords(
  lines: Iterable<Uint8Array>,
  settings: ReaderSettings,
  messageStyle: 'short' | 'detailed',
  nextLineNumber: () => number,
): Iterable<LineRecord> {
  const { nullMarker } = settings;
  const bytes = (text: string | null) => (text === null || text === nullMarker ? null : toBytes(text));
  for (const raw of lines) {
    const lineNumber = nextLineNumber();
    const line = toText(raw);
    const readField = (enabled: boolean, from: number, delimiter: string, name: string): string | null => {
      if (!enabled) return null;
      const index = line.indexOf(delimiter, from);
      if (index !== -1) return line.slice(from, index);
      if (settings.ignoreError) return null;
      throw new ReaderError(
        messageStyle === 'short'
          ? `No key found on line ${lineNumber}: ${line}`
          : `No ${name} found on line number ${lineNumber}: '${line}'`,
        name,
      );
    };
    const headers = readField(settings.parseHeaders, 0, settings.headersDelimiter, 'headers delimiter');
    const headersEnd = headers === null ? 0 : headers.length + settings.headersDelimiter.length;
    const key = readField(settings.parseKey, headersEnd, settings.keySeparator, 'key separator');
    const value = line.slice(headersEnd + (key === null ? 0 : key.length + settings.keySeparator.length));
    yield {
      key: bytes(key),
      value: bytes(value),
      headers: headers === null || headers === nullMarker ? noHeaders : splitHeaders(headers, settings, lineNumber),
    };
  }
}

function splitHeaders(text: string, settings: ReaderSettings, lineNumber: number): Header[] {
  return text.split(settings.headersSeparator).map((pair) => {
    const index = pair.indexOf(settings.headersKeySeparator);
    if (index === -1) {
      if (settings.ignoreError) return { key: pair, value: null };
      throw new ReaderError(`No header key separator found in pair '${pair}' on line number ${lineNumber}`);
    }
    const key = pair.slice(0, index);
    if (key === settings.nullMarker)
      throw new ReaderError(
        `Header keys should not be equal to the null marker '${settings.nullMarker}' as they can't be null`,
      );
    const value = pair.slice(index + settings.headersKeySeparator.length);
    return { key, value: value === settings.nullMarker ? null : toBytes(value) };
  });
}
