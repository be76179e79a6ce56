import { unlessFailed } from '../../../base/unlessFailed';
import { readLine, readStatements } from '../../../host/shell/parser/commands';
import { Scanner } from '../../../host/shell/parser/scanner';
import { type CommandOf, literalOf, type Word } from '../../../host/shell/syntax';
import { nodesIn } from './scriptLines';

// What the text of a script says about its commands. A real bash does not tell us what it has run.

/** The simple commands at any depth, up to a line that cannot be parsed. bash also runs the lines before that one. */
function simpleCommandsIn(text: string): readonly CommandOf<'Simple'>[] {
  const scanner = new Scanner(text, { firstLine: 1, aliasOf: () => undefined, warn: () => undefined }, readStatements);
  const commands: CommandOf<'Simple'>[] = [];
  for (;;) {
    const statements = unlessFailed(() => readLine(scanner));
    if (!statements) return commands;
    for (const node of nodesIn(statements)) if ('type' in node && node.type === 'Simple') commands.push(node);
  }
}

/** The characters of a word, and undefined for each expansion. */
function piecesOf(word: Word): readonly (string | undefined)[] {
  return word.flatMap((part) => {
    if (part.type === 'DoubleQuoted') return piecesOf(part.parts);
    return part.type === 'Literal' || part.type === 'Quoted' ? part.value : undefined;
  });
}

/** The files that the script reads with `.` or `source`. An expansion before a path is taken for its folder. */
export function sourcedPathsIn(text: string): readonly string[] {
  const paths: string[] = [];
  for (const { words } of simpleCommandsIn(text)) {
    const [name, file] = words;
    if (!file || !['.', 'source'].includes(literalOf(name) ?? '')) continue;
    const pieces = piecesOf(file);
    const path = pieces.slice(pieces.lastIndexOf(undefined) + 1).join('');
    if (!pieces.includes(undefined)) paths.push(path);
    else if (path.startsWith('/')) paths.push(`.${path}`);
  }
  return paths;
}

/** The line of a command that has run. It is known only if a single line has a command with all these words. */
export function lineOfCommand(words: readonly string[], text: string): number | undefined {
  const fitting = simpleCommandsIn(text).filter((command) => {
    const written = command.words.map((word) => piecesOf(word).join(''));
    return words.every((word) => written.some((each) => each.includes(word)));
  });
  const lines = new Set(fitting.map(({ line }) => line));
  return lines.size === 1 ? fitting[0]!.line : undefined;
}
