import type { Paint } from '../../../../base/text/paint';
import type { Phrase } from '../../../../base/text/phrase';
import { withoutTabs } from '../../../../base/text/tabs';
import { suggested } from '../../../common/command/hints/suggestedCommand';

/** Explains how to read a diff, and how to update the file. */
export function diffAdvice(file: string): Phrase {
  return [
    'Lines with "-" are in the file, lines with "+" are the real output. To write the output into the file: {0}',
    suggested`kafka-lab lab run ${file} --update`,
  ];
}

/** Indents and colours a line of a diff. The line's first two characters are its marker, such as "+ " or "- ". */
export function differenceLine(line: string, paint: Paint): string {
  const text = `    ${line.slice(0, 2)}${withoutTabs(line.slice(2))}`;
  if (line.startsWith('+')) return paint.good(text);
  return line.startsWith('-') ? paint.bad(text) : text;
}
