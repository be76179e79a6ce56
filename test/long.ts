/** True in `npm run test:long`, which runs the tests at full size. `npm test` runs them with smaller numbers. */
export const isLong = process.env.KAFKA_LAB_LONG === '1';

/**
 * For cases that all test the same rule. A long run has all of them, and another run every nth one.
 * @param turn gives different callers different cases
 */
export function everyNth<T>(nth: number, cases: readonly T[], turn = 0): T[] {
  return cases.filter((_, index) => isLong || index % nth === turn % nth);
}

/** One of the cases, or all in a long run. Callers with consecutive turns together have all. */
export const oneInTurn = <T>(turn: number, cases: readonly T[]): T[] => everyNth(cases.length, cases, turn);

/** Prints a measured figure for docs/RELIABILITY.md: `npm run test:long | grep figure:`. */
export function printFigure(text: string): void {
  if (isLong) console.log(`figure: ${text}`);
}
