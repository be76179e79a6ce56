/**
 * Compares texts by their UTF-16 code units, as Java does. Equal texts must give 0. Otherwise their order after a sort
 * depends on the JavaScript engine.
 */
export function compareTexts(one: string, other: string): number {
  if (one === other) return 0;
  return one < other ? -1 : 1;
}
