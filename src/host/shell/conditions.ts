import { escapeRegex } from '../../base/patterns';
import { succeeds, unlessFailed } from '../../base/unlessFailed';
import type { FileStatus } from '../interfaces/files';
import { calculate, keyOf } from './arithmetic';
import { placeNamed } from './assignments';
import { isTerminal, Pipe } from './channels';
import { type Command, type Context, complain } from './context';
import { ArithmeticError, CommandError, Unsupported, usageExitCode } from './errors';
import { expandText, piecesOf } from './expansion';
import { matchesPattern, type Piece } from './fields';
import { noteFileRead } from './leads';
import { deviceOf } from './redirections';
import { hostPath } from './shellPaths';
import { specialValue } from './specialVariables';
import { binaryOperator, type Condition, unaryOperator } from './syntax';
import { bracketExpression, Pattern, translatePattern } from './text/patterns';
import { VisibleFiles } from './visibleFiles';

/** Undefined if the file does not exist or cannot be examined. */
function statusOf(context: Context, name: string, { followsLink = true } = {}): FileStatus | undefined {
  return unlessFailed(() => {
    const path = hostPath(context.state, name);
    if (name === '') return undefined;
    const { files } = context.state.system;
    const real = followsLink ? files.statusIfExists(path) : files.entryIfExists(path);
    return real ?? new VisibleFiles(context).simulatedStatus(path);
  });
}

function hasAccess(context: Context, name: string, access: 'read' | 'write'): boolean {
  if (isDevice(context, name)) return true;
  return succeeds(() => context.state.system.files.requireAccess(hostPath(context.state, name), access)) && name !== '';
}

/** Whether the path is that of a tool or of one of the shell's programs, which need no file. */
const isOwnProgram = (context: Context, path: string): boolean =>
  /^(?:\/usr)?\/bin\/[^/]+$/.test(path) && context.runner.pathOf(context, path) !== undefined;

const isDevice = (context: Context, name: string): boolean => unlessFailed(() => deviceOf(context, name)) !== undefined;

async function isSet(context: Context, text: string): Promise<boolean> {
  const { variables } = context.state;
  if (/^\w+$/.test(text) && specialValue(context, text) !== undefined) return true;
  const place = await placeNamed(context, text);
  const variable = place && variables.find(place.name);
  if (!place || !variable) return false;
  if (variable.kind !== 'associative' && /^[@*]$/.test(place.subscript ?? '')) return variable.values.size > 0;
  return variable.values.has(keyOf(context, place) ?? '');
}

type UnaryTest = (context: Context, operand: string) => Promise<boolean> | boolean | undefined;

const exists: UnaryTest = (context, name) => isDevice(context, name) || statusOf(context, name) !== undefined;
const hasModeBit =
  (bits: number): UnaryTest =>
  (context, name) =>
    ((statusOf(context, name)?.mode ?? 0) & bits) !== 0;
const hasFileType =
  (type: number): UnaryTest =>
  (context, name) =>
    ((statusOf(context, name)?.mode ?? 0) & 0o170000) === type;
const isLink: UnaryTest = (context, name) => statusOf(context, name, { followsLink: false })?.isSymbolicLink();

const unaryTests: ReadonlyMap<string, UnaryTest> = new Map<string, UnaryTest>([
  ['-z', (_, text) => text === ''],
  ['-n', (_, text) => text !== ''],
  ['-e', exists],
  ['-a', exists],
  ['-b', hasFileType(0o060000)],
  ['-c', (context, name) => /^\/dev\/(?:null|zero|u?random)$/.test(name) || hasFileType(0o020000)(context, name)],
  [
    '-p',
    (context, name) =>
      name === '/dev/stdin' ? context.channels.get(0)?.source instanceof Pipe : hasFileType(0o010000)(context, name),
  ],
  ['-S', hasFileType(0o140000)],
  ['-k', hasModeBit(0o1000)],
  ['-g', hasModeBit(0o2000)],
  ['-u', hasModeBit(0o4000)],
  ['-f', (context, name) => statusOf(context, name)?.isFile()],
  ['-d', (context, name) => statusOf(context, name)?.isDirectory()],
  ['-s', (context, name) => (statusOf(context, name)?.size ?? 0) > 0],
  ['-r', (context, name) => hasAccess(context, name, 'read')],
  ['-w', (context, name) => hasAccess(context, name, 'write')],
  ['-x', hasModeBit(0o111)],
  ['-L', isLink],
  ['-h', isLink],
  ['-t', ({ channels }, descriptor) => isTerminal(channels.get(Number(descriptor)))],
  ['-v', isSet],
  ['-R', ({ state }, name) => state.variables.findOwn(name)?.isReference],
  ['-o', ({ state }, name) => state.options.has(name)],
]);

async function testUnary(context: Context, operator: string, operand: string): Promise<boolean> {
  if (!unaryOperator.test(operator)) throw new CommandError(`${operator}: unary operator expected`, usageExitCode);
  if (/[aefrsx]/.test(operator) && isOwnProgram(context, operand)) return true;
  if (operator === '-s') noteFileRead(context, hostPath(context.state, operand));
  const test = unaryTests.get(operator);
  if (!test && statusOf(context, operand)) throw new Unsupported(`the test ${operator}`);
  return (await test?.(context, operand)) ?? false;
}

function testBinary(context: Context, words: readonly string[], toNumber: (text: string) => bigint): boolean {
  const [left = '', operator = '', right = ''] = words;
  const changeMs = (name: string) => statusOf(context, name)?.mtimeMs ?? Number.NEGATIVE_INFINITY;
  const realPath = (name: string) =>
    statusOf(context, name) && context.state.system.files.realPath(hostPath(context.state, name));
  if (operator === '=' || operator === '==') return left === right;
  if (operator === '!=') return left !== right;
  if (operator === '<') return left < right;
  if (operator === '>') return left > right;
  if (operator === '-nt') return changeMs(left) > changeMs(right);
  if (operator === '-ot') return changeMs(left) < changeMs(right);
  if (operator === '-ef') return realPath(left) !== undefined && realPath(left) === realPath(right);
  const difference = toNumber(left) - toNumber(right);
  if (difference === 0n) return ['-eq', '-le', '-ge'].includes(operator);
  return (difference < 0n ? ['-ne', '-lt', '-le'] : ['-ne', '-gt', '-ge']).includes(operator);
}

/** Evaluates the expression in `[[ ... ]]`. @throws CommandError */
export async function isTrue(context: Context, condition: Condition): Promise<boolean> {
  switch (condition.type) {
    case 'Not':
      return !(await isTrue(context, condition.operand));
    case '&&':
      return (await isTrue(context, condition.left)) && isTrue(context, condition.right);
    case '||':
      return (await isTrue(context, condition.left)) || isTrue(context, condition.right);
    case 'Unary':
      return testUnary(context, condition.operator, await expandText(context, condition.operand));
    case 'Binary':
      return compare(context, condition);
  }
}

async function compare(context: Context, condition: Extract<Condition, { type: 'Binary' }>): Promise<boolean> {
  const { operator } = condition;
  const { variables, options } = context.state;
  const left = await expandText(context, condition.left);
  if (!operator.includes('=')) {
    const right = await expandText(context, condition.right);
    try {
      return testBinary(context, [left, operator, right], (text) => calculate(context, text));
    } catch (error) {
      if (!(error instanceof ArithmeticError)) throw error;
      complain(context, `[[: ${error.message}`);
      return false;
    }
  }
  const pieces = await piecesOf(context, condition.right);
  if (operator !== '=~') return matchesPattern(context.state, pieces, left) !== (operator === '!=');
  const groups =
    regexOf(pieces, { ignoresCase: options.has('nocasematch') })
      .matches(left)
      .next().value ?? [];
  variables.setList(
    'BASH_REMATCH',
    Array.from(groups, (group) => group ?? ''),
  );
  return groups.length > 0;
}

const escapeOrBrackets = new RegExp(String.raw`\\.|${bracketExpression}`, 'gs');

function regexOf(pieces: readonly Piece[], { ignoresCase }: { ignoresCase: boolean }): Pattern {
  let expression = '';
  for (const { kind, text } of pieces) {
    const isInBrackets = expression.replace(escapeOrBrackets, '').includes('[');
    expression += kind === 'quoted' && !isInBrackets ? escapeRegex(text) : text;
  }
  const compile = () =>
    new Pattern(translatePattern(expression, { program: 'grep', isExtended: true }), ignoresCase ? 'iu' : 'u');
  // Unlike grep, bash refuses a repetition of nothing.
  const pattern = /^[*+?{]/.test(expression) ? undefined : unlessFailed(compile);
  if (!pattern) throw new CommandError(`${expression}: invalid regular expression`, usageExitCode);
  return pattern;
}

function integerOf(text: string): bigint {
  if (!/^\s*[-+]?\d+\s*$/.test(text)) throw new CommandError(`${text}: integer expression expected`, usageExitCode);
  return BigInt(text);
}

/** Up to four words, their number decides which of them are operators. */
async function testWords(context: Context, words: readonly string[]): Promise<boolean> {
  const [first = '', second = '', third = ''] = words;
  const { length } = words;
  if (length <= 1) return first !== '';
  if (length === 3 && binaryOperator.test(second)) return testBinary(context, words, integerOf);
  if (length === 3 && second === '-a') return first !== '' && third !== '';
  if (length === 3 && second === '-o') return first !== '' || third !== '';
  if (length <= 4 && first === '!') return !(await testWords(context, words.slice(1)));
  if (length === 2) return testUnary(context, first, second);
  if (length <= 4 && first === '(' && words.at(-1) === ')') return testWords(context, words.slice(1, -1));
  if (length === 3) throw new CommandError(`${second}: binary operator expected`, usageExitCode);
  const rest = [...words];
  const result = await takeExpression(context, rest);
  if (rest.length > 0) throw new CommandError('too many arguments', usageExitCode);
  return result;
}

/** Evaluates terms that are joined by -a and -o, and removes their words. */
async function takeExpression(context: Context, words: string[]): Promise<boolean> {
  let result = await takeTerm(context, words);
  while (words[0] === '-a' || words[0] === '-o') {
    if (words.shift() === '-o') return (await takeExpression(context, words)) || result;
    result = (await takeTerm(context, words)) && result;
  }
  return result;
}

async function takeTerm(context: Context, words: string[]): Promise<boolean> {
  const first = words.shift();
  if (first === undefined) throw new CommandError('argument expected', usageExitCode);
  if (first === '!') return !(await takeTerm(context, words));
  if (first === '(') {
    const result = await takeExpression(context, words);
    if (words.shift() !== ')') throw new CommandError("`)' expected", usageExitCode);
    return result;
  }
  if (words.length >= 2 && binaryOperator.test(words[0]!))
    return testBinary(context, [first, ...words.splice(0, 2)], integerOf);
  return words.length > 0 && unaryOperator.test(first) ? testUnary(context, first, words.shift()!) : first !== '';
}

const test: Command = async (context, args) => ((await testWords(context, args)) ? 0 : 1);

/** The builtins `test` and `[`. */
export const testBuiltins: Readonly<Record<string, Command>> = {
  test,
  '[': (context, args) => {
    if (args.at(-1) !== ']') throw new CommandError("missing `]'", usageExitCode);
    return test(context, args.slice(0, -1));
  },
};
