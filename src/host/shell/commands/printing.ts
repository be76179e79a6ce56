import { toBytes, toText } from '../../../base/bytes';
import { shellText } from '../../../base/text/shell';
import { assignText } from '../assignments';
import { clockOf } from '../clock';
import { type Command, type Context, complain, print } from '../context';
import { CommandError, usageExitCode } from '../errors';
import { dateText, timeZoneOf } from '../text/dateText';
import { floatText, integerText, padded, radixes } from '../text/numberFormats';

// An escape such as \xff gives a byte that is no text. So this file works with strings that have one character for
// each byte.

const asBytes = (text: string): string => toText(toBytes(text), 'latin1');

const letterEscapes: Readonly<Record<string, string>> = {
  a: '\u0007',
  b: '\b',
  e: '\u001b',
  E: '\u001b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
};
const hexEscapes = 'x[0-9a-fA-F]{1,2}|u[0-9a-fA-F]{1,4}|U[0-9a-fA-F]{1,8}';
const echoEscape = new RegExp(String.raw`\\(?:0[0-7]{0,3}|${hexEscapes}|.)`, 'gs');
const formatToken = new RegExp(
  String.raw`\\(?:[0-7]{1,3}|${hexEscapes}|[^%])|%([-+ #0']*)(\*|\d*)(?:\.(\*|\d*))?[hlL]*(\(.*?\)T|.?)|[^\\%]+|.`,
  'gs',
);

function unescaped(sequence: string): string {
  const [, letter = '', ...rest] = sequence;
  if (/[0-7]/.test(letter)) return String.fromCharCode(Number.parseInt(sequence.slice(1), 8) & 0xff);
  if (rest.length === 0) return letterEscapes[letter] ?? sequence;
  const code = Number.parseInt(rest.join(''), 16);
  return letter === 'x' ? String.fromCharCode(code) : asBytes(String.fromCodePoint(Math.min(code, 0x10ffff)));
}

/** Replaces the escapes of `echo -e`. The escape \c ends all output. */
function withEscapes(text: string): { readonly text: string; readonly isCut: boolean } {
  const cut = [...text.matchAll(echoEscape)].find(([sequence]) => sequence === '\\c')?.index;
  return { text: text.slice(0, cut).replace(echoEscape, unescaped), isCut: cut !== undefined };
}

const echo: Command = async (context, args) => {
  const words = [...args];
  let letters = '';
  while (/^-[neE]+$/.test(words[0] ?? '')) letters += words.shift();
  const line = words.join(' ') + (letters.includes('n') ? '' : '\n');
  const hasEscapes = letters.lastIndexOf('e') > letters.lastIndexOf('E');
  await print(context, hasEscapes ? toBytes(withEscapes(asBytes(line)).text, 'latin1') : line);
  return 0;
};

const printf: Command = async (context, args) => {
  const words = [...args];
  const variable = words[0] === '-v' ? words.splice(0, 2)[1] : undefined;
  if (words[0] === '--') words.shift();
  const format = words.shift();
  if (format === undefined) throw new CommandError('usage: printf [-v var] format [arguments]', usageExitCode);
  const formatter = new Formatter(context, words);
  const bytes = toBytes(formatter.format(asBytes(format)), 'latin1');
  if (variable === undefined) await print(context, bytes);
  else assignText(context.state, variable, toText(bytes));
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
        else text += source[0] === '\\' ? unescaped(source).replace(/^\\(["'?])/, '$1') : source;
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
      const { text, isCut } = withEscapes(asBytes(this.next()));
      this.isCut = isCut;
      return pad(text.slice(0, precision));
    }
    if (Object.hasOwn(radixes, letter)) return integerText(BigInt.asIntN(64, this.integer()), conversion);
    if (/^[eEfFgG]$/.test(letter)) return floatText(this.float(), conversion);
    if (!letter.endsWith(')T')) throw new CommandError(`\`${letter}': invalid format character`);
    const seconds = this.usedCount < this.args.length ? Number(this.integer()) : -1;
    const timeMs = seconds < 0 ? clockOf(this.context).nowMs : seconds * 1000;
    return pad(dateText(letter.slice(1, -2) || '%X', timeMs, timeZoneOf(this.context)));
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
    if (/^['"]/.test(word)) return BigInt(word.codePointAt(1) ?? 0);
    const [start, sign, digits = '0'] = /^\s*([-+]?)(0x[\da-f]+|0[0-7]*|\d+)?/i.exec(word)!;
    if (start !== word) this.refuse(word);
    return BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
  }
}

function quoted(word: string): string {
  return word === '' || /\p{Cc}/u.test(word)
    ? shellText([word])
    : word.replace(/[ !"$&'()*,;<>?[\\\]^`{|}]|^[#~]/g, '\\$&');
}

/** `echo` and `printf`. */
export const printBuiltins: Readonly<Record<string, Command>> = { echo, printf };
