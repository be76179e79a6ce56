import { currentPlatform } from '../platform';
import { matchesWithinSteps } from './backtracking';
import { LimitReached } from './limit';
import type { PatternNode } from './patternNode';
import { compileRe2 } from './re2';

/** JavaScript's engine needs only a few milliseconds to try this number of backtracking paths. */
const maxSafePaths = 1_000_000;
const timeLimitMs = 2000;
/** `matchesWithinSteps` makes about this many steps within the time limit. */
const maxSteps = 20_000_000;
const asciiCodes = Array.from({ length: 128 }, (_, code) => code);

/**
 * Returns a function that tests whether a whole text matches a Java pattern. Normally it uses JavaScript's engine.
 * That engine needs exponential time for patterns such as `([a-z]+-?)+`, which Java finishes quickly. So the function
 * uses RE2 for those patterns. If the text is not ASCII, or RE2 cannot express the pattern, JavaScript's engine runs
 * with a time limit. The function throws LimitReached after that time, or if the pattern is too big for the engine.
 * @param root the syntax tree of the pattern
 */
export function createMatcher(root: PatternNode): (text: string) => boolean {
  let native: RegExp | undefined;
  let re2Pattern: ReturnType<typeof compileRe2> | undefined;
  return (text) => {
    try {
      const isSafe = countPaths(root, text.length) <= maxSafePaths;
      if (!isSafe && /^[\0-\x7f]*$/.test(text)) {
        re2Pattern ??= compileRe2(toRegexSource(root, asciiClass));
        if (re2Pattern.ok) return re2Pattern.value.matches(text);
      }
      native ??= new RegExp(`^${toRegexSource(root, (set) => set)}$`, 'v');
      if (isSafe) return native.test(text);
      const { algorithms } = currentPlatform();
      return algorithms.testWithin?.(native, text, timeLimitMs) ?? matchesWithinSteps(root, text, maxSteps);
    } catch {
      throw new LimitReached('The pattern is too big or takes too long. Make it simpler.');
    }
  };
}

/** An upper limit for the number of ways in which a node can match the start of a text of this length. */
function countPaths(node: PatternNode, length: number): number {
  if ('parts' in node) {
    const paths = node.parts.map((part) => countPaths(part, length));
    return node.kind === 'sequence' ? paths.reduce((a, b) => a * b, 1) : paths.reduce((a, b) => a + b, 1);
  }
  const inner = 'part' in node ? countPaths(node.part, length) : 1;
  if (node.kind !== 'repeat') return inner;
  const iterations = Math.min(node.counts.max, node.counts.min + length);
  return (iterations + 1) * inner ** iterations;
}

/**
 * Rewrites a character class as a flat list of its ASCII characters, because RE2 does not support nested classes.
 * @param set one character or a character class, in JavaScript's syntax
 */
function asciiClass(set: string): string {
  const member = new RegExp(set, 'v');
  const codes = asciiCodes.filter((code) => member.test(String.fromCharCode(code)));
  // RE2 refuses an empty class, so \x80 is always added. It never matches, because the text is ASCII.
  return `[\\x80${codes.map((code) => `\\x{${code.toString(16)}}`).join('')}]`;
}

/** The syntax of each assertion. `boundary` is a word boundary, and `inside` is any other position. */
const assertions = { start: '^', end: '$', boundary: '\\b', inside: '\\B' } as const;

/** Writes a pattern in JavaScript's syntax. RE2 accepts it too, unless it has look-around or back references. */
function toRegexSource(root: PatternNode, convertSet: (set: string) => string): string {
  let atomicGroups = 0;
  const write = (node: PatternNode, inLookBehind: boolean): string => {
    switch (node.kind) {
      case 'set':
        return convertSet(node.source);
      case 'assertion':
        return assertions[node.at];
      case 'sequence':
        return node.parts.map((part) => write(part, inLookBehind)).join('');
      case 'alternatives':
        return node.parts.length === 0
          ? '(?!)'
          : `(?:${node.parts.map((part) => write(part, inLookBehind)).join('|')})`;
      case 'repeat': {
        const { min, max } = node.counts;
        const counts = `{${min},${Number.isFinite(max) ? max : ''}}`;
        return `(?:${write(node.part, inLookBehind)})${counts}${node.isLazy ? '?' : ''}`;
      }
      case 'capture':
        return `(?<g${node.number}>${write(node.part, inLookBehind)})`;
      case 'reference':
        return `\\k<g${node.number}>`;
      case 'look':
        return `(?${node.isBehind ? '<' : ''}${node.isNegative ? '!' : '='}${write(node.part, node.isBehind)})`;
      case 'atomic': {
        // JavaScript has no atomic groups. A look-ahead with a back reference does the same, but not in a look-behind.
        const name = `a${atomicGroups++}`;
        return inLookBehind ? write(node.part, true) : `(?=(?<${name}>${write(node.part, false)}))\\k<${name}>`;
      }
    }
  };
  return write(root, false);
}
