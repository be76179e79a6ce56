import type { Context } from '../../context';
import { timeZoneOf } from '../dateText';
import type { Pattern } from '../patterns';
import { callBuiltin } from './builtins';
import { type Cell, Memory } from './memory';
import { AwkStreams } from './streams';
import type { Expression, Jump, Place, Program, Rule, Statement } from './syntax';
import { compare, fatal, formatted, inputValue, isTrue, numberOf, stringOf, type Value } from './values';

type Of<Node, Kind> = Node & { readonly kind: Kind };

const maxCallDepth = 10_000;

function divisor(number: number): number {
  if (number === 0) throw fatal('division by zero attempted');
  return number;
}

const arithmetic: Readonly<Record<string, (left: number, right: number) => number>> = {
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '/': (left, right) => left / divisor(right),
  '%': (left, right) => left % divisor(right),
  '^': (left, right) => left ** right,
};

/** The operators that are true for a smaller, an equal and a greater left side. */
const trueComparisons = [
  ['<', '<=', '!='],
  ['<=', '==', '>='],
  ['>', '>=', '!='],
];

/** `exit` or `next` inside a function. */
class Unwinding {
  constructor(readonly jump: Jump) {}
}

/** As in other awks, the numbers are the same in each run until `srand` is called. */
class Random {
  private seed = 0;
  private state = 0;

  next(): number {
    this.state += 0x9e3779b9;
    const mix = (bits: number) => Math.imul(bits ^ (bits >>> 16), 0x45d9f3b);
    return (mix(mix(mix(this.state | 0))) >>> 0) / 2 ** 32;
  }

  /** Returns the previous seed. */
  restart(seed: number): number {
    const previous = this.seed;
    [this.seed, this.state] = [seed, seed];
    return previous;
  }
}

export class Interpreter {
  readonly memory = new Memory();
  readonly random = new Random();
  readonly streams: AwkStreams;
  private readonly openRanges = new Set<Rule>();
  private zone: { readonly name: string | undefined } | undefined;
  private exitCode = 0;
  private returned: Value;
  private callDepth = 0;

  constructor(
    readonly context: Context,
    private readonly program: Program,
  ) {
    this.streams = new AwkStreams(context, this.memory);
  }

  get timeZone(): string | undefined {
    this.zone ??= { name: timeZoneOf(this.context) };
    return this.zone.name;
  }

  /** Returns the exit code. @throws CommandError */
  async run(): Promise<number> {
    const { program, streams, memory } = this;
    const caught = (work: Promise<Jump | undefined>) =>
      work.catch((error: unknown) => (error instanceof Unwinding ? error.jump : Promise.reject(error)));
    try {
      let jump = await caught(this.execute({ kind: 'block', body: program.begin }));
      while (jump !== 'exit' && program.rules.length + program.end.length > 0) {
        const record = await streams.nextRecord();
        if (record === undefined) break;
        memory.setField(0, record);
        jump = await caught(this.applyRules());
        if (jump === 'nextfile') streams.skipFile();
      }
      await caught(this.execute({ kind: 'block', body: program.end }));
    } finally {
      await streams.closeAll();
    }
    return this.exitCode & 0xff;
  }

  async values(expressions: readonly Expression[]): Promise<Value[]> {
    const values: Value[] = [];
    for (const each of expressions) values.push(await this.evaluate(each));
    return values;
  }

  async text(expression: Expression): Promise<string> {
    return this.memory.text(await this.evaluate(expression));
  }

  async pattern(expression: Expression): Promise<Pattern> {
    return this.memory.pattern(expression.kind === 'pattern' ? expression.source : await this.text(expression));
  }

  async reference(place: Place): Promise<{ get(): Value; set(value: Value): void }> {
    const { memory } = this;
    if (place.kind === 'variable')
      return { get: () => memory.get(place.name), set: (value) => memory.set(place.name, value) };
    if (place.kind === 'field') {
      const index = Math.trunc(numberOf(await this.evaluate(place.index)));
      return { get: () => memory.field(index), set: (value) => memory.setField(index, value) };
    }
    const [key, array] = [await this.key(place.keys), memory.array(place.name)];
    // Reading an element creates it.
    if (!array.has(key)) array.set(key, undefined);
    return { get: () => array.get(key), set: (value) => void array.set(key, value) };
  }

  private async key(keys: readonly Expression[]): Promise<string> {
    return (await this.values(keys)).map(this.memory.text).join(this.memory.setting('SUBSEP'));
  }

  private async test(expression: Expression | undefined): Promise<boolean> {
    return expression === undefined || isTrue(await this.evaluate(expression));
  }

  private async applyRules(): Promise<Jump | undefined> {
    for (const rule of this.program.rules) {
      if (!this.openRanges.has(rule) && !(await this.test(rule.start))) continue;
      if (await this.test(rule.end)) this.openRanges.delete(rule);
      else this.openRanges.add(rule);
      const jump = await this.execute(rule.action);
      if (jump) return jump;
    }
    return undefined;
  }

  private async execute(statement: Statement): Promise<Jump | undefined> {
    switch (statement.kind) {
      case 'block':
        for (const each of statement.body) {
          const jump = await this.execute(each);
          if (jump) return jump;
        }
        return undefined;
      case 'expression':
        return void (await this.evaluate(statement.expression));
      case 'print':
      case 'printf':
        return void (await this.print(statement));
      case 'if': {
        const branch = (await this.test(statement.test)) ? statement.yes : statement.no;
        return branch && this.execute(branch);
      }
      case 'loop':
      case 'each':
        return this.loop(statement);
      case 'delete': {
        const array = this.memory.array(statement.name);
        return void (statement.keys ? array.delete(await this.key(statement.keys)) : array.clear());
      }
      case 'jump':
        this.returned = statement.value && (await this.evaluate(statement.value));
        if (statement.jump === 'exit' && statement.value) this.exitCode = numberOf(this.returned);
        return statement.jump;
    }
  }

  private async loop(loop: Of<Statement, 'loop' | 'each'>): Promise<Jump | undefined> {
    // The order of the keys is not defined. With whole numbers, users expect it to be ascending.
    const keys = loop.kind === 'each' ? [...this.memory.array(loop.name).keys()] : [];
    if (keys.every((key) => /^\d+$/.test(key))) keys.sort((first, second) => Number(first) - Number(second));
    for (let round = 0; ; round++) {
      if (loop.kind === 'each') {
        if (round === keys.length) return undefined;
        (await this.reference(loop.place)).set(keys[round]);
      } else {
        if (round > 0 && loop.step) await this.evaluate(loop.step);
        if ((round > 0 || !loop.testsAfter) && !(await this.test(loop.test))) return undefined;
      }
      const jump = await this.execute(loop.body);
      if (jump && jump !== 'continue') return jump === 'break' ? undefined : jump;
      await this.context.task.takeBreak();
    }
  }

  private async print({ kind, args, to }: Of<Statement, 'print' | 'printf'>): Promise<void> {
    const { memory, streams } = this;
    const values = args.length > 0 ? await this.values(args) : [memory.field(0)];
    const printer = to ? streams.printerFor(to.operator, await this.text(to.target)) : streams.output;
    if (kind === 'printf') return printer.write(formatted(memory.text(values[0]), values.slice(1)));
    const texts = values.map((value) => stringOf(value, memory.setting('OFMT')));
    return printer.write(texts.join(memory.setting('OFS')) + memory.setting('ORS'));
  }

  private async evaluate(expression: Expression): Promise<Value> {
    const { memory } = this;
    switch (expression.kind) {
      case 'constant':
        return expression.value;
      case 'pattern':
        return Number(memory.pattern(expression.source).test(memory.text(memory.field(0))));
      case 'variable':
        return memory.get(expression.name);
      case 'element':
      case 'field':
        return (await this.reference(expression)).get();
      case 'list':
        if (expression.items.length > 1) throw fatal('syntax error: a list in parentheses needs "in"');
        return this.evaluate(expression.items[0]!);
      case 'in':
        return Number(memory.array(expression.name).has(await this.key(expression.keys)));
      case 'not':
        return Number(!(await this.test(expression.operand)));
      case 'binary':
        return this.combine(expression);
      case 'choice':
        return this.evaluate((await this.test(expression.test)) ? expression.yes : expression.no);
      case 'assign':
        return this.assign(expression);
      case 'call':
        return this.call(expression);
      case 'getline':
        return this.getline(expression);
    }
  }

  private async combine({ operator, left, right }: Of<Expression, 'binary'>): Promise<Value> {
    const first = await this.evaluate(left);
    if (operator === '&&') return Number(isTrue(first) && (await this.test(right)));
    if (operator === '||') return Number(isTrue(first) || (await this.test(right)));
    if (operator === ' ') return this.memory.text(first) + (await this.text(right));
    if (operator.endsWith('~'))
      return Number((await this.pattern(right)).test(this.memory.text(first)) === (operator === '~'));
    const second = await this.evaluate(right);
    const calculate = arithmetic[operator];
    if (calculate) return calculate(numberOf(first), numberOf(second));
    return Number(trueComparisons[compare(first, second) + 1]!.includes(operator));
  }

  private async assign({ operator, place, value, givesOld }: Of<Expression, 'assign'>): Promise<Value> {
    const given = await this.evaluate(value);
    const reference = await this.reference(place);
    const old = operator === '' ? 0 : numberOf(reference.get());
    const result = operator === '' ? given : arithmetic[operator]!(old, numberOf(given));
    reference.set(result);
    return givesOld ? old : result;
  }

  private async call({ name, args }: Of<Expression, 'call'>): Promise<Value> {
    const { memory } = this;
    const definition = this.program.functions.get(name);
    if (!definition) return callBuiltin(this, name, args);
    if (this.callDepth >= maxCallDepth) throw fatal(`${name}: the calls are nested too deeply`);
    const cells: Cell[] = [];
    for (const each of args) {
      const mayBeArray = each.kind === 'variable' && each.name !== 'NF' && memory.cell(each.name).value === undefined;
      cells.push(mayBeArray ? { passed: memory.cell(each.name) } : { value: await this.evaluate(each) });
    }
    await this.context.task.takeBreak();
    const { locals } = memory;
    memory.locals = new Map(definition.parameters.map((parameter, index) => [parameter, cells[index] ?? {}]));
    this.callDepth++;
    try {
      const jump = await this.execute(definition.body);
      if (jump && jump !== 'return') throw new Unwinding(jump);
      return jump && this.returned;
    } finally {
      memory.locals = locals;
      this.callDepth--;
    }
  }

  private async getline({ place, from }: Of<Expression, 'getline'>): Promise<number> {
    const { streams } = this;
    const record = await (from
      ? streams.recordFrom(from.operator, await this.text(from.target))
      : streams.nextRecord());
    if (typeof record !== 'string') return record === null ? -1 : 0;
    if (place) (await this.reference(place)).set(inputValue(record));
    else this.memory.setField(0, record);
    return 1;
  }
}
