/** Byte order marks of UTF-16, which some editors write, with the names of their encodings. */
const utf16 = [
  ['\u00ff\u00fe', 'utf-16le'],
  ['\u00fe\u00ff', 'utf-16be'],
] as const;

/**
 * The text of a file, whatever editor saved it: without a byte order mark, with `\n` at the ends of lines, and with
 * plain blanks in place of the no-break ones that are copied from web pages.
 */
export function savedText(bytes: Uint8Array): string {
  return decodedText(bytes).replaceAll('\u00a0', ' ');
}

/** Like `savedText`, but it keeps no-break spaces, because they may be data. */
export function decodedText(bytes: Uint8Array): string {
  const mark = Buffer.from(bytes.subarray(0, 2)).toString('latin1');
  const encoding = utf16.find(([each]) => each === mark)?.[1] ?? 'utf-8';
  const decoded = new TextDecoder(encoding).decode(bytes);
  const text = decoded.replace(/^\ufeff+/, '');
  return text.includes('\n') ? text.replaceAll('\r\n', '\n') : text.replaceAll('\r', '\n');
}

/** Encodes a text like the original file: with the same byte order mark and line ends. */
export function encodeLike(original: Buffer, text: string): Buffer {
  const start = original.subarray(0, 3).toString('latin1');
  const lines = original.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text;
  return Buffer.from(start === '\u00ef\u00bb\u00bf' ? `\ufeff${lines}` : lines);
}
