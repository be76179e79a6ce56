import { displayWidth, wrapCommand, wrapLine } from './columns';

const codeIndent = '    ';
/** It begins a line that must not be wrapped. Unicode reserves this character for a program's own use. */
const wholeLineMark = '\ufdd0';
/** A placeholder for a space inside a command. */
const noBreakMark = '\ufdd1';

const wordStart = /(?<=^|[ (`]|\u001b\[[\d;]*m)/;
const program = /(?:(?:kafka|zookeeper)-[\w.-]+|docker|cd|cat|echo|eval|export|printf|seq|grep|mv|rm|npm) /;
const shellSyntax = /[A-Z_]+=|& |for \/f |(?:until|while) (?:[[!]|kafka-)/;
const shellWord = /(?:(?<![a-z])'[^']*'|"(?:\\.|[^"\\])*"|\S)+/;
/** A command ends at punctuation, a gap, another script, or a word that only sentences have. */
const spaceInCommand =
  /(?<![\w'")][.,:?]|`) (?![( \u0080-\uffff]|(?:the|is|are|does|has|can|cannot|that|to|of|and|or|with) )/;
const commandStart = `${wordStart.source}(?=${program.source}|${shellSyntax.source})`;
const afterPrompt = /(?<=^ *(?:\u001b\[[\d;]*m)*\$(?:\u001b\[[\d;]*m)* ).+/;
const commands = new RegExp(
  `${afterPrompt.source}|${commandStart}${shellWord.source}(?:${spaceInCommand.source}${shellWord.source})*`,
  'g',
);

/** Marks code or data, which a line break would change. `fitLine` removes the mark. */
export function keptWhole(line: string): string {
  return line.includes(' ') ? wholeLineMark + line : line;
}

/**
 * Wraps a line of kafka-lab's own text between words, so that each command in it can still be pasted. A line with the
 * indent of code stays as it is.
 * @param columns undefined if there is no limit
 * @param continuesCommands whether the user's shell continues a line after a backslash
 */
export function fitLine(line: string, columns: number | undefined, continuesCommands = true): readonly string[] {
  if (line.startsWith(wholeLineMark)) return [line.slice(wholeLineMark.length)];
  if (!columns || displayWidth(line) <= columns || line.startsWith(codeIndent)) return [line];
  const commandColumns = columns - codeIndent.length;
  const rows: string[] = [];
  let start = 0;
  const addText = (text: string) => {
    if (text.trim() !== '')
      rows.push(...wrapBetweenCommands(start > 0 ? codeIndent + text.trim() : text.trimEnd(), columns));
  };
  for (const { 0: command, index } of line.matchAll(commands)) {
    const before = line.slice(start, index);
    const isOffered = before.endsWith(': ') && index + command.length === line.length;
    if (!isOffered && displayWidth(command) <= commandColumns) continue;
    const parts = continuesCommands ? wrapCommand(command, commandColumns) : [command];
    const beginsLine = start === 0 && displayWidth(before) <= codeIndent.length;
    if (!beginsLine) addText(before);
    rows.push(...parts.map((part, at) => (at === 0 && beginsLine ? before : codeIndent) + part));
    start = index + command.length;
  }
  addText(line.slice(start));
  return rows;
}

function wrapBetweenCommands(text: string, columns: number): readonly string[] {
  const marked = text.replace(commands, (command) => command.replaceAll(' ', noBreakMark));
  return wrapLine(marked, columns).map((row) => row.replaceAll(noBreakMark, ' '));
}
