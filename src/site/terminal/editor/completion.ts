import { displayWidth, padEnd } from '../../../base/text/columns';
import { escapeControls } from '../../../base/text/visible';

const maxListed = 100;

/** The text that Tab adds to the typed word: what all candidates have in common after it. */
export function commonCompletion(candidates: readonly string[], typed: string): string {
  let common = [...(candidates[0] ?? '')];
  for (const candidate of candidates) {
    const characters = [...candidate];
    const difference = common.findIndex((character, index) => character !== characters[index]);
    if (difference >= 0) common = common.slice(0, difference);
  }
  return escapeControls(common.join('').slice(typed.length));
}

/** The candidates as lines with columns. A long list is cut, and ends with the number of the others. */
export function candidateLines(candidates: readonly string[], columns: number): string[] {
  const listed = candidates.toSorted().slice(0, maxListed).map(escapeControls);
  const width = Math.max(...listed.map(displayWidth)) + 2;
  const perLine = Math.max(1, Math.floor(columns / width));
  const lines: string[] = [];
  for (let start = 0; start < listed.length; start += perLine) {
    const cells = listed.slice(start, start + perLine).map((each) => padEnd(each, width));
    lines.push(cells.join('').trimEnd());
  }
  return candidates.length > maxListed ? [...lines, `… +${candidates.length - maxListed}`] : lines;
}
