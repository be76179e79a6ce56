import { toBytes, toText } from '../../../base/bytes';
import { gunzip, gzip } from '../../../base/gzip';
import { currentPlatform } from '../../../base/platform';
import { fixedCommand } from '../../../base/text/phrase';
import { CliRefusal } from '../../common/command/context';
import { type Link, linkFormat, linkLimits } from './link';
import { invalidLink, linkFromJson, linkToJson } from './linkJson';

/** Every format begins like this: "kl", its number, "x", and a checksum of the number and the data. */
const header = /kl(\d{1,4})x([0-9a-f]{8})/g;
const beginning = /(?<![a-z])kl\d+(?:x|\b)/;

/** What programs put around a link and into it: signs and spaces, also percent-encoded or as HTML. */
const separator = /%(?:25)*[0-9a-f]{2}|&(?:amp;)*(?:[a-z]+|#x?[0-9a-f]+);|<w?br ?\/?>|[^0-9a-z]/i;
/** The search for a link gives up after it has hashed this many characters. */
const maxHashedCharacters = 50_000_000;

interface Frame {
  readonly format: number;
  readonly data: string;
}

/** Chat programs and shells change the two signs of Base64, so a letter and a digit stand for each. */
const escapes: Readonly<Record<string, string>> = { Z: 'Z0', '+': 'Z1', '/': 'Z2' };
const escapedSigns = 'Z+/';

/** The first digits of a text's SHA-256, in hex. */
export function shortHash(text: string, digits: number): string {
  return toText(currentPlatform().algorithms.hash('sha256').update(text).digest(), 'hex').slice(0, digits);
}

/** The part of a link after the "#". It has only letters and digits. */
export function fragmentOf(link: Link): string {
  return framed(linkToJson(link));
}

/** The fragment for a JSON text. */
export function framed(json: string, format = linkFormat): string {
  const data = toText(gzip(toBytes(json)), 'base64')
    .replaceAll('=', '')
    .replace(/[Z+/]/g, (sign) => escapes[sign]!);
  return `kl${format}x${checksumOf(format, data)}${data}`;
}

const checksumOf = (format: number, data: string): string => shortHash(`${format}x${data}`, 8);

/**
 * Reads the link in a text, such as a mail. The link may have any address or none. Of several links, the last counts.
 * @throws CliRefusal if the text has no link, or if the link is damaged, invalid or above a limit
 */
export function readLink(text: string): Link {
  const words = text.split(separator).filter((word) => word !== '');
  const frame = intactFrame(words);
  if (!frame) throw refusalOf(words);
  if (frame.format > linkFormat)
    throw new CliRefusal([
      'A newer kafka-lab made this link (format {0}, this one knows {1}). Update kafka-lab',
      frame.format,
      linkFormat,
    ]);
  return linkFromJson(unpacked(frame.data));
}

/** A link may be broken into many words, and other words may follow. So only its checksum shows where it ends. */
function intactFrame(words: readonly string[]): Frame | undefined {
  const letters = words.join('');
  const wordEnds = new Uint8Array(letters.length + 1);
  let length = 0;
  for (const word of words) {
    length += word.length;
    wordEnds[length] = 1;
  }
  // Gzip ends with the highest byte of a size, which is "A" here. That finds an end that has lost its space.
  const mayEndAt = (end: number) => wordEnds[end] === 1 || letters[end - 1] === 'A';
  let hashedCharacters = 0;
  for (const { 0: start, 1: digits, 2: checksum, index } of [...letters.matchAll(header)].reverse()) {
    const format = Number(digits);
    const lastEnd = Math.min(letters.length, index + linkLimits.characters);
    for (let end = index + start.length; end <= lastEnd; end++) {
      if (!mayEndAt(end)) continue;
      const data = letters.slice(index + start.length, end);
      if (checksumOf(format, data) === checksum) return { format, data };
      hashedCharacters += end - index;
      if (hashedCharacters > maxHashedCharacters) return undefined;
    }
  }
  return undefined;
}

function refusalOf(words: readonly string[]): CliRefusal {
  const first = words.find((word) => beginning.test(word));
  if (first === undefined && words.join('').search(header) < 0)
    return new CliRefusal(['This is not a link of kafka-lab. A link has #kl1x in it']);
  if (first !== undefined && first.length > linkLimits.characters)
    return new CliRefusal([
      'The link has {0} characters, and the limit is {1}. Ask for a file from: {2}',
      first.length,
      linkLimits.characters,
      fixedCommand`kafka-lab export`,
    ]);
  return new CliRefusal(['The link is cut off or was changed. Copy the whole link, or ask for it again']);
}

function unpacked(data: string): string {
  const packed = toBytes(
    data.replace(/Z([012])/g, (_, digit: string) => escapedSigns[Number(digit)]!),
    'base64',
  );
  try {
    return toText(gunzip(packed, linkLimits.unpackedBytes));
  } catch {
    throw invalidLink(['its data cannot be unpacked, or has more than {0} bytes', linkLimits.unpackedBytes]);
  }
}
