import { FatalError } from './errors';
import { isVariableName, type Variables } from './variables';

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

const tokenPattern =
  /[A-Za-z_]\w*(?:\[(?:[^[\]]|\[[^\]]*\])*\])?|\d[\w#]*|\+\+|--|\*\*|&&|\|\||(?:<<|>>|[-+*/%&|^<>=!])=?|\S/g;
const assignmentOperator = /^(?:<<|>>|[-+*/%&|^])?=$/;
const maxNesting = 100;

const wrap = (value: bigint | boolean): bigint => BigInt.asIntN(64, BigInt(value));

function power(base: bigint, exponent: bigint): bigint {
  if (exponent === 0n) return 1n;
  const half = power(base, exponent / 2n);
  return wrap(half * half * (exponent % 2n === 1n ? base : 1n));
}

/** The value of an expression without `$`, in 64 bits. @throws FatalError */
export function calculate(variables: Variables, expression: string, nesting = 0): bigint {
  if (/^[1-9]\d*$/.test(expression)) return wrap(BigInt(expression));
  return new Calculation(variables, expression.trim(), nesting).result();
}

/** The key of an array's element. @param subscript the expanded text between the brackets */
export function keyOf(variables: Variables, name: string, subscript: string, nesting = 0): string {
  if (variables.find(name)?.kind === 'associative') return subscript;
  const index = Number(calculate(variables, subscript, nesting));
  return String(index < 0 ? variables.nextIndex(name) + index : index);
}

/** Splits "a[1]" into its name and its subscript. */
export function splitSubscript(text: string): readonly [name: string, subscript: string | undefined] {
  const [, name = text, subscript] = /^(\w+)\[(.*)\]$/s.exec(text) ?? [];
  return [name, subscript];
}

class Calculation {
  private readonly tokens: string[];
  /** Greater than 0 in a branch that is only parsed, such as the right side of `0 && x++`. */
  private skipDepth = 0;

  constructor(
    private readonly variables: Variables,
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
    throw new FatalError(`${this.expression}: ${reason}`);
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
    const right = this.assignment();
    return this.store(place, operator === '=' ? right : this.apply(operator.slice(0, -1), this.load(place), right));
  }

  private choice(): bigint {
    const condition = this.binary(0);
    if (!this.take('?')) return condition;
    const ifTrue = this.skipIf(condition === 0n, () => this.assignment());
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
    // In `1--2`, the two signs are no decrement.
    if (Object.hasOwn(levels[level]!, '-') && this.take('--')) return wrap(value + this.binary(level));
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
      const place = this.tokens.shift()!;
      return this.store(place, this.apply(token[0]!, this.load(place), 1n));
    }
    if (token === '(') {
      const value = this.list();
      return this.take(')') ? value : this.fail("missing `)'");
    }
    if (/^\d/.test(token)) return this.number(token);
    if (!isPlace(token)) this.fail('syntax error: operand expected');
    const value = this.load(token);
    if (this.take('++')) this.store(token, wrap(value + 1n));
    else if (this.take('--')) this.store(token, wrap(value - 1n));
    return value;
  }

  private number(token: string): bigint {
    const [, prefix = '', digits = ''] = /^(\d+#|0x|0(?=.))?(.*)$/i.exec(token)!;
    const base = Number.parseInt(prefix, 10) || { '': 10, '0': 8 }[prefix] || 16;
    let value = 0n;
    for (const digit of digits) {
      const digitValue = Number.parseInt(digit, base);
      if (Number.isNaN(digitValue)) this.fail('value too great for base');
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

  private locate(place: string): readonly [name: string, key: string | undefined] {
    const [name, subscript] = splitSubscript(place);
    return [name, subscript && keyOf(this.variables, name, subscript, this.nesting + 1)];
  }

  private load(place: string): bigint {
    if (this.skipDepth > 0) return 0n;
    return calculate(this.variables, this.variables.get(...this.locate(place)) ?? '', this.nesting + 1);
  }

  private store(place: string, value: bigint): bigint {
    if (this.skipDepth > 0) return value;
    const [name, key] = this.locate(place);
    this.variables.set(name, String(value), key);
    return value;
  }
}

const isPlace = (token: string): boolean => isVariableName(splitSubscript(token)[0]);
