import type { Assertion, PatternNode } from './patternNode';

type NodeOf<Kind extends PatternNode['kind']> = Extract<PatternNode, { kind: Kind }>;

/** Matches the rest of the pattern from this position. */
type Rest = (position: number) => boolean;

/** 1 matches forwards. -1 matches backwards, inside a look-behind. */
type Direction = 1 | -1;

/** How many steps may still be made. Each match lowers the number. */
interface Steps {
  left: number;
}

/**
 * Tests whether a whole text matches, like JavaScript's engine, whose steps cannot be counted.
 * @throws Error if no steps are left, or if the call stack overflows
 */
export function matchesWithinSteps(root: PatternNode, text: string, steps: Steps): boolean {
  const characters = [...text];
  return new Backtracking(characters, steps).match(root, 0, 1, (position) => position === characters.length);
}

class Backtracking {
  private captures: readonly (readonly string[] | undefined)[] = [];
  private readonly sets = new Map<string, RegExp>();

  constructor(
    private readonly characters: readonly string[],
    private readonly steps: Steps,
  ) {}

  match(node: PatternNode, position: number, direction: Direction, rest: Rest): boolean {
    if (--this.steps.left < 0) throw new Error('Too many steps');
    switch (node.kind) {
      case 'set':
        return this.isInSet(node.source, direction > 0 ? position : position - 1) && rest(position + direction);
      case 'assertion':
        return this.holds(node.at, position) && rest(position);
      case 'sequence':
        return this.matchParts(direction > 0 ? node.parts : node.parts.toReversed(), 0, position, direction, rest);
      case 'alternatives':
        return node.parts.some((part) => this.match(part, position, direction, rest));
      case 'repeat':
        return this.matchRepeat(node, 0, position, direction, rest);
      case 'capture':
        return this.match(node.part, position, direction, (end) => {
          this.steps.left -= this.captures.length;
          const captures = [...this.captures];
          captures[node.number] = this.characters.slice(Math.min(position, end), Math.max(position, end));
          return this.withCaptures(captures, () => rest(end));
        });
      case 'reference': {
        const captured = this.captures[node.number] ?? [];
        const start = direction > 0 ? position : position - captured.length;
        const isEqual = captured.every((character, index) => character === this.characters[start + index]);
        return isEqual && rest(position + direction * captured.length);
      }
      case 'look': {
        const first = this.firstMatch(node.part, position, node.isBehind ? -1 : 1);
        if (node.isNegative) return !first && rest(position);
        return first !== undefined && this.withCaptures(first.captures, () => rest(position));
      }
      case 'atomic': {
        if (direction < 0) return this.match(node.part, position, direction, rest);
        const first = this.firstMatch(node.part, position, direction);
        return first !== undefined && this.withCaptures(first.captures, () => rest(first.end));
      }
    }
  }

  private matchParts(
    parts: readonly PatternNode[],
    index: number,
    position: number,
    direction: Direction,
    rest: Rest,
  ): boolean {
    if (index === parts.length) return rest(position);
    return this.match(parts[index]!, position, direction, (end) =>
      this.matchParts(parts, index + 1, end, direction, rest),
    );
  }

  private matchRepeat(node: NodeOf<'repeat'>, count: number, position: number, direction: Direction, rest: Rest) {
    const isOptional = count >= node.counts.min;
    // An optional round must not be empty, or the repetition would never end.
    const afterRound: Rest = (end) =>
      !(isOptional && end === position) && this.matchRepeat(node, count + 1, end, direction, rest);
    const anotherRound = (): boolean =>
      count < node.counts.max &&
      this.withCaptures(this.capturesOutside(node.part), () => this.match(node.part, position, direction, afterRound));
    if (!isOptional) return anotherRound();
    return node.isLazy ? rest(position) || anotherRound() : anotherRound() || rest(position);
  }

  /** Each round of a repetition forgets what the groups inside it have captured. */
  private capturesOutside(node: PatternNode): typeof this.captures {
    if (this.captures.length === 0) return this.captures;
    return this.captures.map((captured, number) => (this.hasGroup(node, number) ? undefined : captured));
  }

  private hasGroup(node: PatternNode, number: number): boolean {
    this.steps.left--;
    if (node.kind === 'capture' && node.number === number) return true;
    if ('parts' in node) return node.parts.some((part) => this.hasGroup(part, number));
    return 'part' in node && this.hasGroup(node.part, number);
  }

  private firstMatch(node: PatternNode, position: number, direction: Direction) {
    let first: { readonly end: number; readonly captures: Backtracking['captures'] } | undefined;
    this.match(node, position, direction, (end) => {
      first = { end, captures: this.captures };
      return true;
    });
    return first;
  }

  private withCaptures(captures: typeof this.captures, action: () => boolean): boolean {
    const before = this.captures;
    this.captures = captures;
    const matches = action();
    this.captures = before;
    return matches;
  }

  private holds(assertion: Assertion, position: number): boolean {
    if (assertion === 'start') return position === 0;
    if (assertion === 'end') return position === this.characters.length;
    const isBoundary = this.isInSet('\\w', position - 1) !== this.isInSet('\\w', position);
    return isBoundary === (assertion === 'boundary');
  }

  private isInSet(source: string, index: number): boolean {
    if (!this.sets.has(source)) this.sets.set(source, new RegExp(source, 'v'));
    const character = this.characters[index];
    return character !== undefined && this.sets.get(source)!.test(character);
  }
}
