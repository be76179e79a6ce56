import type { CliContext } from '../../common/command/context';
import { fitsScreen, freeRows } from '../../common/command/printing/scrolling';
import type { ListSizes } from './draw';

/** The order in which the lists of `status` give up rows, each with the size at which it stops. */
const cuts: readonly (readonly [list: keyof ListSizes, minSize: number])[] = [
  ['groups', 5],
  ['brokers', 9],
  ['partitions', 6],
  ['events', 2],
  ['groups', 2],
  ['partitions', 3],
  ['events', 0],
  ['brokers', 3],
  ['partitions', 1],
];

/** Shortens the lists until the whole status fits the screen, or until each has its smallest size. */
export function shortenedStatus(
  context: CliContext,
  fullSizes: ListSizes,
  draw: (sizes: ListSizes) => readonly string[],
  linesBelow: readonly string[],
): readonly string[] {
  if (!Number.isFinite(freeRows(context))) return draw(fullSizes);
  const sizes = { ...fullSizes };
  for (const [list] of cuts) sizes[list] = Math.min(sizes[list], freeRows(context));
  let lines = draw(sizes);
  for (const [list, minSize] of cuts) {
    while (sizes[list] > minSize && !fitsScreen(context, [...lines, ...linesBelow])) {
      sizes[list]--;
      lines = draw(sizes);
    }
  }
  return lines;
}
