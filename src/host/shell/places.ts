/** A task's place in its script: the place of its parent, and a number that grows with each new task. */
export type Place = readonly number[];

/** Earlier tasks come first, and a task comes after all that it has started. */
export function comparePlaces(one: Place, other: Place): number {
  const depth = one.findIndex((number, index) => index < other.length && number !== other[index]);
  return depth < 0 ? other.length - one.length : one[depth]! - other[depth]!;
}
