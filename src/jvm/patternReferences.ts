import type { PatternNode } from './patternNode';

/**
 * Whether JavaScript's engine matches the back references of a pattern like Java. That is so if each reference is
 * case-sensitive, and its group has always matched before it. The engines differ for a group that has not matched, or
 * that matched in an earlier repetition or in an empty one.
 */
export function referencesWorkLikeJava(root: PatternNode, groupCount: number): boolean {
  let isSame = true;
  /** Gets the groups that have always matched before a node, and returns those that have always matched after it. */
  const visit = (node: PatternNode, before: readonly number[]): readonly number[] => {
    if (node.kind === 'reference' && node.number <= groupCount)
      isSame &&= before.includes(node.number) && !node.ignoresCase;
    if (node.kind === 'sequence') return node.parts.reduce((groups, part) => visit(part, groups), before);
    if (node.kind === 'alternatives') for (const part of node.parts) visit(part, before);
    if (!('part' in node)) return before;
    const after = visit(node.part, before);
    if (node.kind === 'capture') return [...after, node.number];
    // When Java takes back a repetition, it restores only the repeated group, and not the groups inside it.
    if (node.kind === 'repeat')
      return node.part.kind === 'capture' && !canBeEmpty(node) ? [...before, node.part.number] : before;
    // JavaScript matches a look-behind from right to left, so its groups can get other texts.
    return node.kind === 'look' && (node.isNegative || node.isBehind) ? before : after;
  };
  visit(root, []);
  return isSame;
}

function canBeEmpty(node: PatternNode): boolean {
  if (node.kind === 'sequence') return node.parts.every(canBeEmpty);
  if (node.kind === 'alternatives') return node.parts.some(canBeEmpty);
  if (node.kind === 'repeat') return node.counts.min === 0 || canBeEmpty(node.part);
  return node.kind === 'capture' || node.kind === 'atomic' ? canBeEmpty(node.part) : node.kind !== 'set';
}
