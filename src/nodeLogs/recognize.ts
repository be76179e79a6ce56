import { type LogTexts, placePattern } from './texts';

/** A part of a line must have this many characters of a known text, unless it names the logger. */
const leastKnown = 16;

/** The subject of a line that a node of any release logs, or of its beginning; undefined if it is unknown. */
export function subjectOfLine({ passages, definitions }: LogTexts, line: string): string | undefined {
  let best: { readonly subject?: string; readonly score: number } = { score: leastKnown - 1 };
  for (const { subject, rows } of passages.values())
    for (const { kind, name, text } of rows) {
      if (kind === 'include') continue;
      const loggers = definitions.get(name)!.map((row) => row.text.split(' '));
      const namesLogger = loggers.some(([logger]) => line.includes(`(${logger})`));
      // Clients log some of the same texts. Only the prefix shows that a node wrote them.
      const prefix = Math.max(...loggers.map(([, ...words]) => knownLength(words.join(' '), line)));
      if (loggers[0]![0]!.includes('.clients.') && prefix === 0) continue;
      const known = knownLength(text.split(' !! ')[0]!, line);
      const score = known + prefix + (namesLogger ? leastKnown : 0);
      if (known > 0 && score > best.score) best = { subject, score };
    }
  return best.subject;
}

/** The length of a text's fixed parts that the line has in their order, up to the first missing one. */
function knownLength(text: string, line: string): number {
  let [length, from] = [0, 0];
  // Durations and other numbers differ in the lines of a real cluster.
  for (const part of text.split(placePattern).flatMap((each, index) => (index % 2 === 0 ? each.split(/\d+/) : []))) {
    const at = line.indexOf(part.trim(), from);
    if (at < 0) break;
    length += part.length;
    from = at + part.trim().length;
  }
  return length;
}
