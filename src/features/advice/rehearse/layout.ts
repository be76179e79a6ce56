import { fitLine } from '../../../base/text/fitLine';
import type { Phrase } from '../../../base/text/phrase';
import { tableLines } from '../../../base/text/table';
import type { Canvas } from '../../common/command/printing/canvas';

/** The maximum number of rows in a table without `--all`. */
const maxRows = 60;

/** Translates a sentence, gives it a colour, and breaks it into lines. */
export function sentenceLines(canvas: Canvas, sentence: Phrase, colour = (text: string) => text): Iterable<string> {
  return fitLine(colour(canvas.translate(sentence)), canvas.columns);
}

/** A table. Without `showAll` it has only the first rows of a long list. */
export function* limitedTable(
  head: readonly Phrase[],
  rows: readonly (readonly string[])[],
  { paint, translate, columns }: Canvas,
  showAll: boolean,
): Iterable<string> {
  const shownRows = showAll ? rows : rows.slice(0, maxRows);
  yield* tableLines(paint, head.map(translate), () => shownRows, columns);
  const omittedCount = rows.length - shownRows.length;
  if (omittedCount > 0)
    yield translate(['Not listed: {0} (use --all)', omittedCount === 1 ? ['1 line'] : ['{0} lines', omittedCount]]);
}

/** "1.5 GB". The units are decimal, because throttles are usually decimal numbers. */
export function sizeText(bytes: number): string {
  const power = Math.min(Math.floor((String(bytes).length - 1) / 3), 4);
  return power === 0 ? `${bytes} B` : `${(bytes / 1000 ** power).toFixed(1)} ${'kMGT'[power - 1]}B`;
}
