import { parseGnuOptions } from '../commands/options';
import type { Command } from '../context';
import { CommandError } from '../errors';
import { withinTimeLimit } from '../timeLimit';
import { LineReader, Printer } from './lines';

/** The number `digits` / 10^`scale`. */
interface Decimal {
  readonly digits: bigint;
  readonly scale: number;
}

/** Longer numbers would take too much time. */
const maxDigits = 100_000;
/** bc continues a longer number in the next line. */
const lineLength = 68;

const whole = (value: number | boolean): Decimal => ({ digits: BigInt(value), scale: 0 });
const powerOfTen = (exponent: number): bigint => 10n ** BigInt(exponent);

/** bc never rounds. It drops digits. */
const digitsAt = ({ digits, scale }: Decimal, wanted: number): bigint =>
  wanted >= scale ? digits * powerOfTen(wanted - scale) : digits / powerOfTen(scale - wanted);
const withScale = (number: Decimal, scale: number): Decimal => ({ digits: digitsAt(number, scale), scale });
const negated = ({ digits, scale }: Decimal): Decimal => ({ digits: -digits, scale });
const product = (left: Decimal, right: Decimal): Decimal => ({
  digits: left.digits * right.digits,
  scale: left.scale + right.scale,
});

function sum(left: Decimal, right: Decimal): Decimal {
  const scale = Math.max(left.scale, right.scale);
  return { digits: digitsAt(left, scale) + digitsAt(right, scale), scale };
}

function quotient(left: Decimal, right: Decimal, scale: number): Decimal {
  if (right.digits === 0n) throw new CommandError('Divide by zero');
  return { digits: digitsAt(left, scale + right.scale) / right.digits, scale };
}

function power(base: Decimal, { digits, scale: exponentScale }: Decimal, scale: number): Decimal {
  const exponent = Math.abs(Number(digits));
  if (exponentScale > 0) throw new CommandError('the exponent must be a whole number');
  if (exponent * (String(base.digits).length + base.scale) > maxDigits)
    throw new CommandError('the exponent is too large');
  const exact = { digits: base.digits ** BigInt(exponent), scale: base.scale * exponent };
  return digits < 0n
    ? quotient(whole(1), exact, scale)
    : withScale(exact, Math.min(exact.scale, Math.max(scale, base.scale)));
}

function squareRoot(number: Decimal, minScale: number): Decimal {
  if (number.digits < 0n) throw new CommandError('Square root of a negative number');
  if (number.digits === 0n || number.digits === powerOfTen(number.scale)) return withScale(number, 0);
  const scale = Math.max(minScale, number.scale);
  const square = digitsAt(number, 2 * scale);
  let root = powerOfTen(Math.ceil(String(square).length / 2));
  while (root * root > square) root = (root + square / root) / 2n;
  return { digits: root, scale };
}

const difference = (left: Decimal, right: Decimal): bigint => sum(left, negated(right)).digits;

const operations: Readonly<Record<string, (left: Decimal, right: Decimal, scale: number) => Decimal>> = {
  '||': (left, right) => whole(left.digits !== 0n || right.digits !== 0n),
  '&&': (left, right) => whole(left.digits !== 0n && right.digits !== 0n),
  '==': (left, right) => whole(difference(left, right) === 0n),
  '!=': (left, right) => whole(difference(left, right) !== 0n),
  '<': (left, right) => whole(difference(left, right) < 0n),
  '<=': (left, right) => whole(difference(left, right) <= 0n),
  '>': (left, right) => whole(difference(left, right) > 0n),
  '>=': (left, right) => whole(difference(left, right) >= 0n),
  '+': sum,
  '-': (left, right) => sum(left, negated(right)),
  '*': (left, right, scale) =>
    withScale(product(left, right), Math.min(left.scale + right.scale, Math.max(scale, left.scale, right.scale))),
  '/': quotient,
  '%': (left, right, scale) => sum(left, negated(product(quotient(left, right, scale), right))),
};

/** From the weakest to the strongest. */
const levels = [['||'], ['&&'], ['==', '!=', '<', '<=', '>', '>='], ['+', '-'], ['*', '/', '%']];
const sumLevel = 3;

function textOf({ digits, scale }: Decimal): string {
  if (digits === 0n) return '0';
  const text = String(digits).replace('-', '').padStart(scale, '0');
  const number = (digits < 0n ? '-' : '') + (scale > 0 ? `${text.slice(0, -scale)}.${text.slice(-scale)}` : text);
  return number.match(new RegExp(`.{1,${lineLength}}`, 'g'))!.join('\\\n');
}

const missingWords = /^(?:[io]base|last|if|else|while|for|define|print|read|halt|length|limits|auto|return)$/;

class Calculator {
  private readonly variables = new Map<string, Decimal>();
  private tokens: string[] = [];

  constructor(private scale: number) {}

  /** Returns what a statement prints. @throws CommandError */
  run(statement: string): string {
    this.tokens = statement.match(/\d+\.?\d*|\.\d+|[a-z][a-z\d_]*|[-+*/%<>=!]=|&&|\|\||\+\+|--|\S/g) ?? [];
    if (this.tokens.length === 0) return '';
    const isAssignment = /^[-+*/%]?=$/.test(this.tokens[1] ?? '');
    const result = this.binary(isAssignment ? sumLevel : 0);
    if (this.tokens.length > 0) throw this.refusal(this.tokens[0]);
    return isAssignment ? '' : `${textOf(result)}\n`;
  }

  private refusal(token = 'the end of the line'): CommandError {
    return new CommandError(`syntax error at ${token}. This shell's bc has arithmetic, variables, scale and sqrt`);
  }

  private take(...tokens: readonly string[]): string | undefined {
    return tokens.includes(this.tokens[0] ?? '') ? this.tokens.shift() : undefined;
  }

  private binary(level: number): Decimal {
    const operators = levels[level];
    if (!operators) return this.power();
    let left = this.binary(level + 1);
    for (let operator = this.take(...operators); operator; operator = this.take(...operators))
      left = operations[operator]!(left, this.binary(level + 1), this.scale);
    return left;
  }

  private power(): Decimal {
    const base = this.operand();
    return this.take('^') ? power(base, this.power(), this.scale) : base;
  }

  private operand(): Decimal {
    const token = this.tokens.shift();
    if (token === '-') return negated(this.operand());
    if (token === 'sqrt' && this.tokens[0] === '(') return squareRoot(this.operand(), this.scale);
    if (token === '(') {
      const inner = this.binary(0);
      if (!this.take(')')) throw this.refusal(this.tokens[0]);
      return inner;
    }
    if (token && /^\.?\d/.test(token))
      return { digits: BigInt(token.replace('.', '')), scale: token.split('.')[1]?.length ?? 0 };
    if (!token || !/^[a-z]/.test(token) || missingWords.test(token) || this.tokens[0] === '(')
      throw this.refusal(token);
    return this.variable(token);
  }

  private variable(name: string): Decimal {
    const old = name === 'scale' ? whole(this.scale) : (this.variables.get(name) ?? whole(0));
    const operator = this.take('=', '+=', '-=', '*=', '/=', '%=');
    if (!operator) return old;
    const given = this.binary(sumLevel);
    const value = operations[operator[0]!]?.(old, given, this.scale) ?? given;
    if (name === 'scale') this.scale = Math.min(Math.max(0, Number(digitsAt(value, 0))), maxDigits);
    else this.variables.set(name, value);
    return value;
  }
}

/** A calculator with exact decimals. It has no functions, loops or other bases, and ends at the first error. */
export const bc: Command = async (context, args) => {
  const { options, operands } = parseGnuOptions(args, 'lq', { mathlib: 'l', quiet: 'q' });
  const calculator = new Calculator(options.has('l') ? 20 : 0);
  const printer = new Printer(context);
  for (const name of [...operands, '-']) {
    const reader = new LineReader(context, name);
    for (let line = await reader.next(); line !== undefined; line = await reader.next()) {
      for (const statement of line.replace(/\/\*.*?\*\/|#.*/g, '').split(';')) {
        if (statement.trim() === 'quit') return 0;
        await printer.write(withinTimeLimit(() => calculator.run(statement)));
        await printer.flush();
      }
    }
  }
  return 0;
};
