import type { Part, Scenario } from '../format/lab';
import { commandsIn } from '../running/solutions';
import { callsTool } from '../verdict/callShape';

interface Room {
  readonly rowsOf: (part: Part) => number;
  readonly maxRows: number;
}

/**
 * Splits a step's text after its last question, so that each portion fits the screen. A portion ends with a call of one
 * of our tools, because outside `kafka-lab shell` only such a call shows that the learner has come so far.
 */
export function inPortions(
  parts: readonly Part[],
  scenario: Scenario,
  { rowsOf, maxRows }: Room,
): readonly (readonly Part[])[] {
  const starts = [0];
  let firstOnScreen = parts.findLastIndex(({ kind }) => kind === 'question') + 1;
  let possibleStart = firstOnScreen;
  for (let at = firstOnScreen; at < parts.length; at++) {
    const lastCommand = commandsIn([parts[at]!], scenario).at(-1);
    if (lastCommand === undefined) continue;
    const rows = () => parts.slice(firstOnScreen, at + 1).reduce((sum, part) => sum + rowsOf(part), 0);
    if (possibleStart > firstOnScreen && rows() > maxRows) {
      starts.push(possibleStart);
      firstOnScreen = possibleStart;
    }
    if (callsTool(lastCommand)) possibleStart = at + 1;
  }
  return starts.map((start, index) => parts.slice(start, starts[index + 1]));
}
