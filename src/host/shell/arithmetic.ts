import { type Context, complain } from './context';
import { ArithmeticError, FatalError, LineError } from './errors';
import { noteParameter, noteStored } from './leads';
import { noteAssignment, specialValue } from './specialVariables';
import { isVariableName } from './variables';

/** A variable, or an element of an array. */
export interface Place {
  readonly name: string;
  /** The expanded text between the brackets. */
  readonly subscript?: string | undefined;
}

type Operation = (left: bigint, right: bigint) => bigint | boolean;

/** The operators between two values. Later rows bind more tightly. */
const levels: readonly Readonly<Record<string, Operation>>[] = [
  { '||': (left, right) => left !== 0n || right !== 0n },
  { '&&': (left, right) => left !== 0n && right !== 0n },
  { '|': (left, right) => left | right },
  { '^': (left, right) => left ^ right },
  { '&': (left, right) => left & right },
  { '==': (left, right) => left === right, '!=': (left, right) => left !== right },
  {
    '<': (left, right) => left < right,
    '<=': (left, right) => left <= right,
    '>': (left, right) => left > right,
    '>=': (left, right) => left >= right,
  },
  { '<<': (left, right) => left << (right & 63n), '>>': (left, right) => left >> (right & 63n) },
  { '+': (left, right) => left + right, '-': (left, right) => left - right },
  { '*': (left, right) => left * right, '/': (left, right) => left / right, '%': (left, right) => left % right },
  { '**': power },
];
const operations = new Map(levels.flatMap((level) => Object.entries(level)));

const placeToken = String.raw`[A-Za-z_]\w*(?:\[(?:\\.|[^[\]\\]|\[(?:[^[\]]|\[[^\]]*\])*\])*\])?`;
/** Two signs are one token only beside a variable, and not in `1--2`. */
const stepToken = String.raw`(?<=(?:\b[A-Za-z_]\w*|\])\s*)(?:\+\+|--)|(?:\+\+|--)(?=\s*[A-Za-z_])`;
const tokenPattern = new RegExp(
  String.raw`${placeToken}|\d[\w#@]*|${stepToken}|\*\*|&&|\|\||(?:<<|>>|[-+*/%&|^<>=!])=?|\S`,
  'g',
);
const allDigits = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_';
const assignmentOperator = /^(?:<<|>>|[-+*/%&|^])?=$/;
const maxNesting = 200;

const wrap = (value: bigint | boolean): bigint => BigInt.asIntN(64, BigInt(value));

function power(base: bigint, exponent: bigint): bigint {
  if (exponent === 0n) return 1n;
  const half = power(base, exponent / 2n);
  return wrap(half * half * (exponent % 2n === 1n ? base : 1n));
}

/** The value of an expression without `$`, in 64 bits. @throws FatalError */
export function calculate(context: Context, expression: string, nesting = 0): bigint {
  if (/^[1-9]\d*$/.test(expression)) return wrap(BigInt(expression));
  return new Calculation(context, expression.trim(), nesting).result();
}

/** The key under which a place is stored. Undefined for an empty key, and for an index before the first element. */
export function keyOf(context: Context, { name, subscript }: Place, nesting = 0): string | undefined {
  const { variables } = context.state;
  if (subscript === undefined) return '0';
  if (variables.find(name)?.kind === 'associative') return subscript || undefined;
  const given = calculate(context, subscript, nesting);
  const index = given < 0n ? variables.nextIndex(name) + given : given;
  return index < 0n ? undefined : String(index);
}

/** Assigns a text, as the variable's attributes demand. Returns the stored value. @throws LineError */
export function store(context: Context, place: Place, text: string, { append = false } = {}): string {
  const { variables, options } = context.state;
  const { name, subscript } = place;
  const key = keyOf(context, place);
  if (key === undefined) throw new LineError(`${name}[${subscript}]: bad array subscript`);
  const before = append ? (variables.get(name, key) ?? '') : '';
  const variable = variables.change(name);
  let value = variable.isInteger ? String(wrap(calculate(context, before) + calculate(context, text))) : before + text;
  if (variable.isLowerCase) value = value.toLowerCase();
  if (variable.isUpperCase) value = value.toUpperCase();
  variables.set(name, value, subscript === undefined ? undefined : key);
  if (options.has('allexport')) variable.isExported = true;
  noteAssignment(context, name, value);
  noteStored(context, name, { isPart: append || subscript !== undefined });
  return value;
}

/** Splits "a[1]" into its name and its subscript. */
export function splitSubscript(text: string): Place {
  const [, name = text, subscript] = /^(\w+)\[(.+)\]$/s.exec(text) ?? [];
  return { name, subscript };
}

class Calculation {
  private readonly tokens: string[];
  /** Greater than 0 in a branch that is only parsed, such as the right side of `0 && x++`. */
  private skipDepth = 0;

  constructor(
    private readonly context: Context,
    private readonly expression: string,
    private readonly nesting: number,
  ) {
    this.tokens = expression.match(tokenPattern) ?? [];
  }

  result(): bigint {
    if (this.nesting > maxNesting) this.fail('expression recursion level exceeded');
    const value = this.tokens.length === 0 ? 0n : this.list();
    if (this.tokens.length > 0) this.fail('syntax error in expression');
    return value;
  }

  private fail(reason: string): never {
    throw new ArithmeticError(`${this.expression}: ${reason}`);
  }

  private take(token: string): boolean {
    if (this.tokens[0] !== token) return false;
    this.tokens.shift();
    return true;
  }

  private list(): bigint {
    let value = this.assignment();
    while (this.take(',')) value = this.assignment();
    return value;
  }

  private assignment(): bigint {
    const [place = '', operator = ''] = this.tokens;
    if (!isPlace(place) || !assignmentOperator.test(operator)) return this.choice();
    this.tokens.splice(0, 2);
    const target = this.locate(place);
    if (operator === '=') return this.store(target, this.assignment());
    return this.store(target, this.apply(operator.slice(0, -1), this.load(target), this.assignment()));
  }

  private choice(): bigint {
    const condition = this.binary(0);
    if (!this.take('?')) return condition;
    const ifTrue = this.skipIf(condition === 0n, () => this.list());
    if (!this.take(':')) this.fail("`:' expected for conditional expression");
    const ifFalse = this.skipIf(condition !== 0n, () => this.assignment());
    return condition === 0n ? ifFalse : ifTrue;
  }

  private binary(level: number): bigint {
    if (level === levels.length) return this.unary();
    let value = this.binary(level + 1);
    while (Object.hasOwn(levels[level]!, this.tokens[0] ?? '')) {
      const operator = this.tokens.shift()!;
      const isDecided = operator === (value === 0n ? '&&' : '||');
      const right = this.skipIf(isDecided, () => this.binary(operator === '**' ? level : level + 1));
      value = this.apply(operator, value, right);
    }
    return value;
  }

  private unary(): bigint {
    const token = this.tokens.shift() ?? '';
    if (token === '+') return this.unary();
    if (token === '-') return wrap(-this.unary());
    if (token === '~') return ~this.unary();
    if (token === '!') return wrap(this.unary() === 0n);
    if (token === '++' || token === '--') {
      if (!isPlace(this.tokens[0] ?? '')) return this.unary();
      const place = this.locate(this.tokens.shift()!);
      return this.store(place, this.apply(token[0]!, this.load(place), 1n));
    }
    if (token === '(') {
      const value = this.list();
      return this.take(')') ? value : this.fail("missing `)'");
    }
    if (/^\d/.test(token)) return this.number(token);
    if (!isPlace(token)) this.fail('syntax error: operand expected');
    const place = this.locate(token);
    const value = this.load(place);
    if (this.take('++')) this.store(place, wrap(value + 1n));
    else if (this.take('--')) this.store(place, wrap(value - 1n));
    return value;
  }

  private number(token: string): bigint {
    const [, prefix = '', digits = ''] = /^([1-9]\d*#|0x|0(?=.))?(.*)$/i.exec(token)!;
    const base = Number.parseInt(prefix, 10) || { '': 10, '0': 8 }[prefix] || 16;
    if (base < 2 || base > allDigits.length) this.fail('invalid arithmetic base');
    let value = 0n;
    for (const digit of digits) {
      const digitValue = allDigits.indexOf(base <= 36 ? digit.toLowerCase() : digit);
      if (digitValue < 0 || digitValue >= base) this.fail('value too great for base');
      value = value * BigInt(base) + BigInt(digitValue);
    }
    return wrap(value);
  }

  private skipIf(isSkipped: boolean, parse: () => bigint): bigint {
    this.skipDepth += Number(isSkipped);
    const value = parse();
    this.skipDepth -= Number(isSkipped);
    return value;
  }

  private apply(operator: string, left: bigint, right: bigint): bigint {
    if (this.skipDepth > 0) return 0n;
    if (right === 0n && (operator === '/' || operator === '%')) this.fail('division by 0');
    if (right < 0n && operator === '**') this.fail('exponent less than 0');
    return wrap(operations.get(operator)!(left, right));
  }

  /** Calculates the subscript once, because it may have an effect, as in `a[i++] += 1`. */
  private locate(token: string): Place {
    const { name, subscript: typed } = splitSubscript(token);
    if (typed === undefined || this.skipDepth > 0) return { name };
    const subscript = typed.replace(/\\(.)|['"]/gs, '$1');
    const key = keyOf(this.context, { name, subscript }, this.nesting + 1);
    if (key === undefined) complain(this.context, `${name}: bad array subscript`);
    return { name, subscript: key ?? subscript };
  }

  private load({ name, subscript }: Place): bigint {
    if (this.skipDepth > 0) return 0n;
    const { variables, options } = this.context.state;
    const text = specialValue(this.context, name) ?? variables.get(name, subscript);
    noteParameter(this.context, name, [], subscript);
    if (text === undefined && options.has('nounset') && !variables.find(name)?.isAssigned)
      throw new FatalError(`${name}: unbound variable`);
    return calculate(this.context, text ?? '', this.nesting + 1);
  }

  private store(place: Place, value: bigint): bigint {
    if (this.skipDepth > 0) return value;
    if (this.context.state.variables.find(place.name)?.isReadOnly) this.fail('readonly variable');
    store(this.context, place, String(value));
    return value;
  }
}

const isPlace = (token: string): boolean => isVariableName(splitSubscript(token).name);
