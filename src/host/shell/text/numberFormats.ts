/** The parts of a conversion of printf, such as %-8.2f. */
export interface Conversion {
  readonly flags: string;
  readonly width: number;
  readonly precision: number | undefined;
  readonly letter: string;
}

/** The letters of the conversions for whole numbers. */
export const radixes: Readonly<Record<string, number>> = { d: 10, i: 10, u: 10, o: 8, x: 16, X: 16 };

export function padded(text: string, { flags, width }: Conversion): string {
  return flags.includes('-') || width < 0 ? text.padEnd(Math.abs(width)) : text.padStart(width);
}

const signOf = (isNegative: boolean, flags: string): string =>
  isNegative ? '-' : (['+', ' '].find((sign) => flags.includes(sign)) ?? '');

const zeroWidth = ({ flags, width }: Conversion, prefix: string): number =>
  flags.includes('0') && !flags.includes('-') ? width - prefix.length : 0;

/** A whole number as C prints it. */
export function integerText(value: bigint, conversion: Conversion): string {
  const { letter, flags, precision } = conversion;
  const isSigned = letter === 'd' || letter === 'i';
  const digits = (isSigned ? value : BigInt.asUintN(64, value)).toString(radixes[letter]).replace('-', '');
  let prefix = isSigned ? signOf(value < 0n, flags) : '';
  if (!isSigned && flags.includes('#') && value !== 0n) prefix = { o: '0', x: '0x', X: '0x' }[letter] ?? '';
  const text = prefix + digits.padStart(precision ?? zeroWidth(conversion, prefix), '0');
  return padded(letter === 'X' ? text.toUpperCase() : text, conversion);
}

/** JavaScript prints at most 100 decimals. The rest of them shows whether a number lies exactly between two results. */
const maxDecimals = 70;

/** C rounds an exact half to the even digit, but JavaScript rounds it up. */
function rounded(print: (decimals: number) => string, decimals: number): string {
  const kept = Math.min(decimals, maxDecimals);
  const half = /^(.*[02468])\.?50{29}(e.*)?$/.exec(print(kept + 30));
  return half ? half[1]! + (half[2] ?? '') : print(kept);
}

function fixed(value: number, decimals: number): string {
  if (value >= 1e21) return BigInt(value) + (0).toFixed(Math.min(decimals, maxDecimals)).slice(1);
  return rounded((count) => value.toFixed(count), decimals);
}

const exponential = (value: number, decimals: number): string =>
  rounded((count) => value.toExponential(count), decimals).replace(/(?<=e[-+])\d$/, '0$&');

function shortest(value: number, digits: number, keepsZeros: boolean): string {
  const long = exponential(value, digits - 1);
  const exponent = Number(long.split('e')[1]);
  const text = exponent < -4 || exponent >= digits ? long : fixed(value, digits - 1 - exponent);
  return keepsZeros ? text : text.replace(/(?:\.|(\.\d*?[1-9]))0*(?=e|$)/, '$1');
}

/** A number as C prints it with %e, %f or %g. */
export function floatText(value: number, conversion: Conversion): string {
  const { letter, flags, precision = 6 } = conversion;
  const sign = signOf(value < 0 || Object.is(value, -0), flags);
  const size = Math.abs(value);
  const kind = letter.toLowerCase();
  let digits = Number.isNaN(value) ? 'nan' : 'inf';
  if (Number.isFinite(value)) {
    if (kind === 'g') digits = shortest(size, precision || 1, flags.includes('#'));
    else digits = (kind === 'e' ? exponential : fixed)(size, precision);
    if (flags.includes('#')) digits = digits.replace(/^\d+(?=e|$)/, '$&.');
    digits = digits.padStart(zeroWidth(conversion, sign), '0');
  }
  return padded(sign + (kind === letter ? digits : digits.toUpperCase()), conversion);
}
