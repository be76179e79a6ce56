/** True in `npm run test:long`, which runs the tests at full size. `npm test` runs them with smaller numbers. */
export const isLong = process.env.KAFKA_LAB_LONG === '1';

/** Prints a measured figure for docs/RELIABILITY.md: `npm run test:long | grep figure:`. */
export function printFigure(text: string): void {
  if (isLong) console.log(`figure: ${text}`);
}
