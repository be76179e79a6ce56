import { escapePattern, extendedRegex, patternRegex } from '../../base/patterns';
import { succeeds, unlessFailed } from '../../base/unlessFailed';
import type { FileStatus } from '../interfaces/files';
import { calculate } from './arithmetic';
import { isTerminal } from './channels';
import type { Command, Context } from './context';
import { CommandError, usageExitCode } from './errors';
import { expandText, piecesOf } from './expansion';
import { patternOf } from './fields';
import { hostPath } from './shellPaths';
import type { Condition } from './syntax';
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
  return succeeds(() => context.state.system.files.requireAccess(hostPath(context.state, name), access)) && name !== '';
}

type UnaryTest = (context: Context, operand: string) => boolean | undefined;

const isLink: UnaryTest = (context, name) => statusOf(context, name, { followsLink: false })?.isSymbolicLink();

const unaryTests: ReadonlyMap<string, UnaryTest> = new Map<string, UnaryTest>([
  ['-z', (_, text) => text === ''],
  ['-n', (_, text) => text !== ''],
  ['-e', (context, name) => name === '/dev/null' || statusOf(context, name) !== undefined],
  ['-f', (context, name) => statusOf(context, name)?.isFile()],
  ['-d', (context, name) => statusOf(context, name)?.isDirectory()],
  ['-s', (context, name) => (statusOf(context, name)?.size ?? 0) > 0],
  ['-r', (context, name) => hasAccess(context, name, 'read')],
  ['-w', (context, name) => hasAccess(context, name, 'write')],
  ['-x', (context, name) => ((statusOf(context, name)?.mode ?? 0) & 0o111) !== 0],
  ['-L', isLink],
  ['-h', isLink],
  ['-t', ({ channels }, descriptor) => isTerminal(channels.get(Number(descriptor)))],
  ['-v', ({ state }, name) => state.variables.get(name) !== undefined],
  ['-o', ({ state }, name) => state.options.has(name)],
]);

function testUnary(context: Context, operator: string, operand: string): boolean {
  const test = unaryTests.get(operator);
  if (!test) throw new CommandError(`${operator}: unary operator expected`, usageExitCode);
  return test(context, operand) ?? false;
}

const binaryOperator = /^(?:==?|!=|<|>|-(?:eq|ne|lt|le|gt|ge|nt|ot|ef))$/;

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
    case 'CondWord':
      return (await expandText(context, condition.word)) !== '';
    case 'CondNot':
      return !(await isTrue(context, condition.operand));
    case 'CondGroup':
      return isTrue(context, condition.expression);
    case 'CondAnd':
      return (await isTrue(context, condition.left)) && isTrue(context, condition.right);
    case 'CondOr':
      return (await isTrue(context, condition.left)) || isTrue(context, condition.right);
    case 'CondUnary':
      return testUnary(context, condition.operator, await expandText(context, condition.operand));
    case 'CondBinary':
      return compare(context, condition);
  }
}

async function compare(context: Context, condition: Extract<Condition, { type: 'CondBinary' }>): Promise<boolean> {
  const { operator } = condition;
  const { variables } = context.state;
  const left = await expandText(context, condition.left);
  if (!operator.includes('=')) {
    const right = await expandText(context, condition.right);
    return testBinary(context, [left, operator, right], (text) => calculate(variables, text));
  }
  const pieces = await piecesOf(context, condition.right.parts);
  if (operator !== '=~') return patternRegex(patternOf(pieces)).test(left) !== (operator === '!=');
  const expression = pieces.map(({ kind, text }) => (kind === 'quoted' ? escapePattern(text) : text)).join('');
  const groups = regexOf(expression).exec(left) ?? [];
  variables.setList(
    'BASH_REMATCH',
    Array.from(groups, (group) => group ?? ''),
  );
  return groups.length > 0;
}

function regexOf(expression: string): RegExp {
  try {
    return extendedRegex(expression);
  } catch {
    throw new CommandError(`${expression}: invalid regular expression`, usageExitCode);
  }
}

function integerOf(text: string): bigint {
  if (!/^\s*[-+]?\d+\s*$/.test(text)) throw new CommandError(`${text}: integer expression expected`, usageExitCode);
  return BigInt(text);
}

function testWords(context: Context, words: readonly string[]): boolean {
  const [first = '', second = ''] = words;
  if (words.length <= 1) return first !== '';
  if (words.length === 3 && binaryOperator.test(second)) return testBinary(context, words, integerOf);
  for (const connective of ['-o', '-a']) {
    const at = indexOutsideParentheses(words, connective);
    if (at === undefined) continue;
    const results = [words.slice(0, at), words.slice(at + 1)].map((side) => testWords(context, side));
    return connective === '-o' ? results.includes(true) : !results.includes(false);
  }
  if (first === '!') return !testWords(context, words.slice(1));
  if (words.length === 2) return testUnary(context, first, second);
  if (first === '(' && words.at(-1) === ')') return testWords(context, words.slice(1, -1));
  const reason = words.length === 3 ? `${second}: binary operator expected` : 'too many arguments';
  throw new CommandError(reason, usageExitCode);
}

function indexOutsideParentheses(words: readonly string[], wanted: string): number | undefined {
  let depth = 0;
  for (const [index, word] of words.entries()) {
    if (word === wanted && depth === 0 && index > 0 && index < words.length - 1) return index;
    depth += Number(word === '(') - Number(word === ')');
  }
  return undefined;
}

/** The builtins `test` and `[`. */
export const testBuiltins: Readonly<Record<string, Command>> = {
  test: (context, args) => (testWords(context, args) ? 0 : 1),
  '[': (context, args) => {
    if (args.at(-1) !== ']') throw new CommandError("missing `]'", usageExitCode);
    return testWords(context, args.slice(0, -1)) ? 0 : 1;
  },
};
