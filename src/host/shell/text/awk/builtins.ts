import { clockOf } from '../../clock';
import type { Context } from '../../context';
import { randomOf } from '../../random';
import { dateText } from '../dateText';
import type { Pattern } from '../patterns';
import type { Memory } from './memory';
import type { AwkStreams } from './streams';
import { type Expression, isPlace, type Place } from './syntax';
import { fatal, formatted, inputValue, limit, numberOf, type Value } from './values';

/** What a function may use of the interpreter. */
interface RunningProgram {
  readonly context: Context;
  readonly memory: Memory;
  readonly streams: AwkStreams;
  readonly random: { next(): number; restart(seed: number): number };
  readonly timeZone: string | undefined;
  values(expressions: readonly Expression[]): Promise<Value[]>;
  text(expression: Expression): Promise<string>;
  pattern(expression: Expression): Promise<Pattern>;
  reference(place: Place): Promise<{ get(): Value; set(value: Value): void }>;
}

type Builtin = (awk: RunningProgram, args: readonly Expression[]) => Promise<Value>;

const wholeRecord: Expression = { kind: 'field', index: { kind: 'constant', value: 0 } };

const onValues =
  (action: (awk: RunningProgram, ...values: Value[]) => Value | Promise<Value>): Builtin =>
  async (awk, args) =>
    action(awk, ...(await awk.values(args)));
const onNumbers = (action: (...numbers: number[]) => number) =>
  onValues((_, ...values) => action(...values.map(numberOf)));
const onTexts = (action: (...texts: string[]) => Value) =>
  onValues((awk, ...values) => action(...values.map(awk.memory.text)));

const lengthOf = (text: string): number => [...text].length;

/** Replaces the content of the array that an argument names. The first value gets the key `first`. */
function fill(
  awk: RunningProgram,
  argument: Expression,
  texts: readonly (string | undefined)[],
  first: number,
): number {
  if (argument.kind !== 'variable') throw fatal('an argument is not an array');
  const array = awk.memory.array(argument.name);
  array.clear();
  for (const [index, text] of texts.entries())
    if (text !== undefined) array.set(String(index + first), inputValue(text));
  return array.size;
}

function substitution(isGlobal: boolean): Builtin {
  return async (awk, [source, replacement, target = wholeRecord]) => {
    const pattern = await awk.pattern(source!);
    const template = await awk.text(replacement!);
    if (!isPlace(target)) throw fatal('the third argument of sub and gsub must be a variable');
    const place = await awk.reference(target);
    let count = 0;
    const result = pattern.replace(awk.memory.text(place.get()), ([text], number) => {
      if (number > 1 && !isGlobal) return undefined;
      count++;
      return template.replace(/\\\\(?=&)|\\&|&/g, (mark) => (mark === '&' ? text : mark[1]!));
    });
    if (count > 0) place.set(result);
    return count;
  };
}

const gensub: Builtin = async (awk, [source, replacement, which, target = wholeRecord]) => {
  const pattern = await awk.pattern(source!);
  const [template, choice] = [await awk.text(replacement!), await awk.text(which!)];
  return pattern.replace(await awk.text(target), (match, number) => {
    if (!/^g/i.test(choice) && number !== (Number(choice) || 1)) return undefined;
    return template.replace(/\\(\D)|\\(\d)|&/g, (_, plain, group = 0) => plain ?? match[group] ?? '');
  });
};

const match: Builtin = async (awk, [target, source, groups]) => {
  const text = await awk.text(target!);
  const found = (await awk.pattern(source!)).matches(text).next().value;
  if (groups) fill(awk, groups, found ?? [], 0);
  awk.memory.set('RLENGTH', found ? lengthOf(found[0]) : -1);
  awk.memory.set('RSTART', found ? lengthOf(text.slice(0, found.index)) + 1 : 0);
  return awk.memory.get('RSTART');
};

const split: Builtin = async (awk, [target, array, given]) => {
  const text = await awk.text(target!);
  let separator: string | Pattern = awk.memory.setting('FS');
  if (given) separator = await (given.kind === 'pattern' ? awk.pattern(given) : awk.text(given));
  return fill(awk, array!, awk.memory.split(text, separator), 1);
};

const length: Builtin = async (awk, [target = wholeRecord]) =>
  (target.kind === 'variable' ? awk.memory.existingArray(target.name)?.size : undefined) ??
  lengthOf(await awk.text(target));

const substr = onValues((awk, text, from, count = Number.POSITIVE_INFINITY) => {
  const start = Math.max(0, Math.trunc(numberOf(from)) - 1);
  return [...awk.memory.text(text)].slice(start, start + Math.max(0, Math.trunc(numberOf(count)))).join('');
});

const systime = ({ context }: RunningProgram): number => Math.floor(clockOf(context).nowMs / 1000);

const strftime = onValues((awk, format = '%a %b %e %H:%M:%S %Z %Y', seconds = systime(awk)) =>
  dateText(awk.memory.text(format), numberOf(seconds) * 1000, awk.timeZone),
);

/** Each function, after its smallest and its greatest number of arguments. */
const builtins: Readonly<Record<string, readonly [min: number, max: number, Builtin]>> = {
  atan2: [2, 2, onNumbers(Math.atan2)],
  close: [1, 1, onValues((awk, name) => awk.streams.close(awk.memory.text(name)))],
  cos: [1, 1, onNumbers(Math.cos)],
  exp: [1, 1, onNumbers(Math.exp)],
  fflush: [0, 1, (awk) => awk.streams.flush().then(() => 0)],
  gensub: [3, 4, gensub],
  gsub: [2, 3, substitution(true)],
  index: [2, 2, onTexts((text, part) => (text.includes(part) ? lengthOf(text.slice(0, text.indexOf(part))) + 1 : 0))],
  int: [1, 1, onNumbers(Math.trunc)],
  length: [0, 1, length],
  log: [1, 1, onNumbers(Math.log)],
  match: [2, 3, match],
  rand: [0, 0, async (awk) => awk.random.next()],
  sin: [1, 1, onNumbers(Math.sin)],
  split: [2, 3, split],
  sprintf: [
    1,
    Number.POSITIVE_INFINITY,
    onValues((awk, format, ...values) => formatted(awk.memory.text(format), values)),
  ],
  sqrt: [1, 1, onNumbers(Math.sqrt)],
  srand: [0, 1, onValues((awk, seed = randomOf(awk.context.state)(2 ** 31)) => awk.random.restart(numberOf(seed)))],
  strftime: [0, 2, strftime],
  sub: [2, 3, substitution(false)],
  substr: [2, 3, substr],
  system: [1, 1, onValues((awk, line) => awk.streams.run(awk.memory.text(line)))],
  systime: [0, 0, onValues(systime)],
  tolower: [1, 1, onTexts((text) => text.toLowerCase())],
  toupper: [1, 1, onTexts((text) => text.toUpperCase())],
};

export const builtinNames: readonly string[] = Object.keys(builtins);

/** @throws CommandError */
export function callBuiltin(awk: RunningProgram, name: string, args: readonly Expression[]): Promise<Value> {
  const [min, max, builtin] = builtins[name]!;
  if (args.length < min || args.length > max) throw limit(`${name} cannot have ${args.length} arguments in this shell`);
  return builtin(awk, args);
}
