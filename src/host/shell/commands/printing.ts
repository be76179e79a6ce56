import { store } from '../arithmetic';
import { requirePlace } from '../assignments';
import { clockOf } from '../clock';
import { type Command, type Context, complain, print } from '../context';
import { CommandError, Unsupported, usageExitCode } from '../errors';
import { beforeZeroByte, hexEscapes, quotedText, unescaped, unescapedWithQuotes } from '../escapes';
import { asBytes, asCharacters, bytesOf } from '../rawBytes';
import { dateText, timeZoneOf } from '../text/dateText';
import { floatText, integerText, padded, radixes } from '../text/numberFormats';
import { parseOptions } from './options';

const echoEscape = new RegExp(String.raw`\\(?:0[0-7]{0,3}|${hexEscapes}|[^1-7])`, 'gs');
/** For %b, an octal escape needs no zero at its start. */
const argumentEscape = new RegExp(String.raw`\\[1-7][0-7]{0,2}|${echoEscape.source}`, 'gs');
const formatToken = new RegExp(
  String.raw`\\(?:[0-7]{1,3}|${hexEscapes}|[^%])|%([-+ #0']*)(\*|\d*)(?:\.(\*|\d*))?[hlL]*(\(.*?\)T|.?)|[^\\%]+|.`,
  'gs',
);

/** Replaces the escapes of `echo -e`. The escape \c ends all output. */
function withEscapes(text: string, escapes: RegExp): { readonly text: string; readonly isCut: boolean } {
  const cut = [...text.matchAll(escapes)].find(([sequence]) => sequence === '\\c')?.index;
  return { text: text.slice(0, cut).replace(escapes, unescaped), isCut: cut !== undefined };
}

const echo: Command = async (context, args) => {
  const words = [...args];
  let letters = context.state.options.has('xpg_echo') ? 'e' : '';
  while (/^-[neE]+$/.test(words[0] ?? '')) letters += words.shift();
  const line = words.join(' ') + (letters.includes('n') ? '' : '\n');
  const hasEscapes = letters.lastIndexOf('e') > letters.lastIndexOf('E');
  await print(context, bytesOf(hasEscapes ? withEscapes(line, echoEscape).text : line));
  return 0;
};

const printf: Command = async (context, args) => {
  const { options, operands } = parseOptions(args, 'v:');
  const [format, ...words] = operands;
  if (format === undefined) throw new CommandError('usage: printf [-v var] format [arguments]', usageExitCode);
  const formatter = new Formatter(context, words);
  const text = formatter.format(format);
  const variable = options.get('v');
  if (variable === undefined) await print(context, bytesOf(text));
  else store(context, await requirePlace(context, variable, usageExitCode), beforeZeroByte(asCharacters(text)));
  return formatter.exitCode;
};

class Formatter {
  exitCode = 0;
  private usedCount = 0;
  private isCut = false;

  constructor(
    private readonly context: Context,
    private readonly args: readonly string[],
  ) {}

  /** Repeats the format until all arguments are used. */
  format(format: string): string {
    const tokens = [...format.matchAll(formatToken)];
    let text = '';
    do {
      for (const token of tokens) {
        const [source] = token;
        if (source[0] === '%') text += source === '%%' ? '%' : this.convert(token);
        else text += source[0] === '\\' ? unescapedWithQuotes(source) : source;
        if (this.isCut) return text;
      }
    } while (this.usedCount > 0 && this.usedCount < this.args.length);
    return text;
  }

  private next(): string {
    return this.args[this.usedCount++] ?? '';
  }

  private convert([, flags = '', widthText, precisionText, letter = '']: RegExpExecArray): string {
    const width = Number(widthText === '*' ? this.integer() : widthText);
    const precision =
      precisionText === undefined ? undefined : Number(precisionText === '*' ? this.integer() : precisionText);
    const conversion = { flags, width, precision, letter };
    const pad = (text: string) => padded(text, conversion);
    if (letter === 's') return pad(asBytes(this.next()).slice(0, precision));
    if (letter === 'c') return pad(asBytes(this.next()).charAt(0));
    if (letter === 'q') return pad(asBytes(quoted(this.next())));
    if (letter === 'b') {
      const { text, isCut } = withEscapes(asBytes(this.next()), argumentEscape);
      this.isCut = isCut;
      return pad(text.slice(0, precision));
    }
    if (Object.hasOwn(radixes, letter)) return integerText(this.inRange(this.integer(), letter), conversion);
    if (/^[eEfFgG]$/.test(letter)) return floatText(this.float(), conversion);
    if (/^[aAnQ]$/.test(letter)) throw new Unsupported(`printf %${letter}`);
    if (!letter.endsWith(')T')) throw new CommandError(`\`${letter}': invalid format character`);
    const seconds = this.usedCount < this.args.length ? Number(this.integer()) : -1;
    const timeMs = seconds < 0 ? clockOf(this.context).nowMs : seconds * 1000;
    return pad(dateText(letter.slice(1, -2) || '%X', timeMs, timeZoneOf(this.context)).slice(0, precision));
  }

  /** A number that does not fit into 64 bits becomes the nearest one that does. */
  private inRange(value: bigint, letter: string): bigint {
    const isSigned = letter === 'd' || letter === 'i';
    const max = 2n ** (isSigned ? 63n : 64n) - 1n;
    const min = isSigned ? -max - 1n : -max;
    if (value >= min && value <= max) return BigInt.asIntN(64, value);
    complain(this.context, `printf: warning: ${value}: Numerical result out of range`);
    return BigInt.asIntN(64, isSigned && value < min ? min : max);
  }

  private float(): number {
    const word = this.next();
    if (!Number.isNaN(Number(word))) return Number(word);
    this.refuse(word);
    return Number.parseFloat(word) || 0;
  }

  private refuse(word: string): void {
    complain(this.context, `printf: ${word}: invalid number`);
    this.exitCode = 1;
  }

  private integer(): bigint {
    const word = this.next();
    if (/^['"]/.test(word)) return BigInt(/^.\p{Cs}/u.test(word) ? bytesOf(word)[1]! : (word.codePointAt(1) ?? 0));
    const [start, sign, digits = '0'] = /^\s*([-+]?)(0x[\da-f]+|0[0-7]*|\d+)?/i.exec(word)!;
    if (start !== word) this.refuse(word);
    return BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
  }
}

function quoted(word: string): string {
  return word === '' ? "''" : quotedText(word, (text) => text.replace(/[ !"$&'()*,;<>?[\\\]^`{|}]|^[#~]/g, '\\$&'));
}

/** `echo` and `printf`. */
export const printBuiltins: Readonly<Record<string, Command>> = { echo, printf };
