import type { ConsoleEntry } from './lab';

/**
 * Parses the text of a console block. `$ ` begins a command. `> ` continues a command that is not complete (a backslash
 * at the end, an open quote, a here-document). The other lines are the command's output. Lines before the first command
 * are ignored.
 */
export function parseConsoleEntries(text: string): readonly ConsoleEntry[] {
  const entries: { command: string; expectedOutput: string }[] = [];
  for (const line of text.split(/(?<=\n)/)) {
    const last = entries.at(-1);
    const plain = line.replace(/\n$/, '');
    if (plain.startsWith('$ ')) entries.push({ command: plain.slice(2), expectedOutput: '' });
    else if (last && last.expectedOutput === '' && /^>( |$)/.test(plain) && isIncomplete(last.command))
      last.command += `\n${plain.slice(2)}`;
    else if (last) last.expectedOutput += line.endsWith('\n') ? line : `${line}\n`;
  }
  return entries;
}

/** The text of a block with these entries. */
export function consoleText(entries: readonly ConsoleEntry[]): string {
  return entries.map(({ command, expectedOutput }) => `${withPrompts(command)}\n${expectedOutput}`).join('');
}

function withPrompts(command: string): string {
  return `$ ${command.split('\n').join('\n> ')}`.replace(/^> $/gm, '>');
}

/** Whether a command needs more lines: it ends in a backslash, or a here-document or a quote is not closed. */
export function isIncomplete(command: string): boolean {
  if (/(^|[^\\])(\\\\)*\\$/.test(command)) return true;
  const hereDocument = /(?<!<)<<-?\s*(['"]?)(\w+)\1/.exec(command);
  if (hereDocument) return !command.split('\n').slice(1).includes(hereDocument[2]!);
  let quote = '';
  for (let at = 0; at < command.length; at++) {
    const char = command[at]!;
    if (char === '\\' && quote !== "'") at++;
    else if (quote === '' && (char === "'" || char === '"')) quote = char;
    else if (char === quote) quote = '';
  }
  return quote !== '';
}
