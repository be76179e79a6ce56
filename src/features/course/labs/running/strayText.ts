import type { Message } from '../../../../base/text/phrase';
import type { ConsoleBlock, Problem } from '../format/lab';
import { readConsoleGroups } from '../format/readLab';

const openBlock: Message = ['this line is inside a console block. Close the block before it'];
const lostPrompt: Message = ['this line looks like a command. Begin it with "$ ", or delete it'];

/** Kinds of lines that an author writes, and that few commands print. */
const authorsLines: readonly (readonly [RegExp, Message])[] = [
  [/^\s*(?:``|~~~)/, openBlock],
  [/^ {0,3}#{2,3}\s/, openBlock],
  [/^\s*\$\s*[a-z./]/, lostPrompt],
  [/^(?:bin\/)?(?:kafka-[a-z.-]+|docker)(?= )(?: \w[\w-]*){0,3}(?: --.*)?$/, lostPrompt],
];

/** The first line that an update would delete as old output, although it seems to be the author's text. */
export function strayTextProblem(oldText: string, newText: string): Problem | undefined {
  const newEntries = blocksOf(newText).flatMap(({ entries }) => entries);
  const keptLines = new Set(newEntries.flatMap(({ expectedOutput }) => linesOf(expectedOutput)));
  const printsSuchLines = (command: string, kind: RegExp): boolean =>
    newEntries.some((each) => each.command === command && linesOf(each.expectedOutput).some((line) => kind.test(line)));
  for (const block of blocksOf(oldText)) {
    for (const { command, expectedOutput } of block.entries)
      for (const text of linesOf(expectedOutput).filter((line) => !keptLines.has(line))) {
        const found = authorsLines.find(([kind]) => kind.test(text) && !printsSuchLines(command, kind));
        if (found)
          return { line: block.line + 1 + linesOf(oldText.slice(block.start)).indexOf(text), message: found[1] };
      }
    if (block.end === oldText.length) return { line: block.line, message: ['this console block is never closed'] };
  }
  return undefined;
}

const blocksOf = (text: string): readonly ConsoleBlock[] => readConsoleGroups(text).flatMap(({ blocks }) => blocks);
const linesOf = (text: string): readonly string[] => text.split('\n').map((line) => line.trimEnd());
