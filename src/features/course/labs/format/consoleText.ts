import { needsMoreLines } from '../../../../base/text/typedWords';
import { needsMoreInput } from '../../../../host/shell/needsMoreInput';
import type { ConsoleEntry } from './lab';

/** The search for a command's end reads the command again for each line. */
const maxLinesWithoutPrompt = 200;

/**
 * Parses the text of a console block. `$ ` begins a command. If it is not complete (a backslash at the end, an open
 * quote, a here-document), the next lines continue it, with or without `> `. An open loop or pipe needs the `> `. The
 * other lines are the command's output. Lines before the first command are ignored.
 */
export function parseConsoleEntries(text: string): readonly ConsoleEntry[] {
  const sections = text.split(/(?<=\n)(?=\$ )/).filter((section) => section.startsWith('$ '));
  return sections.map((section) => parseEntry(section.replace(/\n$/, '').split('\n')));
}

function parseEntry(lines: readonly string[]): ConsoleEntry {
  const hasPrompt = (line = '') => /^>( |$)/.test(line);
  const outputFrom = (index: number) => [...lines.slice(index), ''].join('\n');
  let command = lines[0]!.slice(2);
  let end = 1;
  while (hasPrompt(lines[end]) && needsMoreInput(command)) command += `\n${lines[end++]!.slice(2)}`;
  const prompted = { command, expectedOutput: outputFrom(end) };
  if (!needsMoreLines(command)) return prompted;
  for (const line of lines.slice(end, end + maxLinesWithoutPrompt)) {
    command += `\n${hasPrompt(line) ? line.slice(2) : line}`;
    end++;
    if (!needsMoreLines(command))
      return { command, expectedOutput: outputFrom(end), written: lines.slice(0, end).join('\n') };
  }
  return prompted;
}

export function consoleText(entries: readonly ConsoleEntry[]): string {
  return entries.map((entry) => `${entry.written ?? withPrompts(entry.command)}\n${entry.expectedOutput}`).join('');
}

function withPrompts(command: string): string {
  return `$ ${command.split('\n').join('\n> ')}`.replace(/^> $/gm, '>');
}
