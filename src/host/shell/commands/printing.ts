import { toBytes, toText } from '../../../base/bytes';
import { shellText } from '../../../base/text/shell';
import { assignText } from '../assignments';
import { type Command, type Context, complain, print } from '../context';
import { CommandError, usageExitCode } from '../errors';
import { captureUtility } from './borrowedPrograms';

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
  const bytes = toBytes(await formatter.format(asBytes(format)), 'latin1');
  if (variable === undefined) await print(context, bytes);
  else assignText(context.state, variable, toText(bytes));
  return formatter.exitCode;
};

const radixes: Readonly<Record<string, number>> = { d: 10, i: 10, u: 10, o: 8, x: 16, X: 16 };

class Formatter {
  exitCode = 0;
  private usedCount = 0;
  private isCut = false;

  constructor(
    private readonly context: Context,
    private readonly args: readonly string[],
  ) {}

  /** Repeats the format until all arguments are used. */
  async format(format: string): Promise<string> {
    const tokens = [...format.matchAll(formatToken)];
    let text = '';
    do {
      for (const token of tokens) {
        const [source] = token;
        if (source[0] === '%') text += source === '%%' ? '%' : await this.convert(token);
        else text += source[0] === '\\' ? unescaped(source).replace(/^\\(["'?])/, '$1') : source;
        if (this.isCut) return text;
      }
    } while (this.usedCount > 0 && this.usedCount < this.args.length);
    return text;
  }

  private next(): string {
    return this.args[this.usedCount++] ?? '';
  }

  private async convert([, flags = '', widthText, precisionText, letter = '']: RegExpExecArray): Promise<string> {
    const width = Number(widthText === '*' ? this.integer() : widthText);
    const precision =
      precisionText === undefined ? undefined : Number(precisionText === '*' ? this.integer() : precisionText);
    const pad = (text: string) =>
      flags.includes('-') || width < 0 ? text.padEnd(Math.abs(width)) : text.padStart(width);
    if (letter === 's') return pad(asBytes(this.next()).slice(0, precision));
    if (letter === 'c') return pad(asBytes(this.next()).charAt(0));
    if (letter === 'q') return pad(asBytes(quoted(this.next())));
    if (letter === 'b') {
      const { text, isCut } = withEscapes(asBytes(this.next()));
      this.isCut = isCut;
      return pad(text.slice(0, precision));
    }
    if (Object.hasOwn(radixes, letter)) return pad(integerText(this.integer(), letter, flags, width, precision));
    if (!/^[eEfFgG]$|T$/.test(letter)) throw new CommandError(`\`${letter}': invalid format character`);
    const decimals = precision === undefined ? '' : `.${precision}`;
    const conversion = `%${flags.replace("'", '')}${width || ''}${decimals}${letter}`;
    const args = [toText(toBytes(conversion, 'latin1')), this.next() || (letter.endsWith('T') ? '-1' : '0')];
    return toText(await captureUtility(this.context, 'printf', args), 'latin1');
  }

  private integer(): bigint {
    const word = this.next();
    if (/^['"]/.test(word)) return BigInt(word.codePointAt(1) ?? 0);
    const [start, sign, digits = '0'] = /^\s*([-+]?)(0x[\da-f]+|0[0-7]*|\d+)?/i.exec(word)!;
    if (start !== word) {
      complain(this.context, `printf: ${word}: invalid number`);
      this.exitCode = 1;
    }
    return BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
  }
}

function integerText(
  value: bigint,
  letter: string,
  flags: string,
  width: number,
  precision: number | undefined,
): string {
  const isSigned = letter === 'd' || letter === 'i';
  const isNegative = isSigned && value < 0n;
  const digits = BigInt.asUintN(64, isNegative ? -value : value).toString(radixes[letter]);
  let prefix = '';
  if (isNegative) prefix = '-';
  else if (isSigned) prefix = ['+', ' '].find((sign) => flags.includes(sign)) ?? '';
  else if (flags.includes('#') && value !== 0n) prefix = { o: '0', x: '0x', X: '0x' }[letter] ?? '';
  const fillsWidth = flags.includes('0') && !flags.includes('-');
  const text = prefix + digits.padStart(precision ?? (fillsWidth ? width - prefix.length : 0), '0');
  return letter === 'X' ? text.toUpperCase() : text;
}

function quoted(word: string): string {
  return word === '' || /\p{Cc}/u.test(word)
    ? shellText([word])
    : word.replace(/[ !"$&'()*,;<>?[\\\]^`{|}]|^[#~]/g, '\\$&');
}

/** `echo` and `printf`. */
export const printBuiltins: Readonly<Record<string, Command>> = { echo, printf };
