import { needsMoreLines } from '../../../base/text/typedWords';

/** The commands of a pasted text. If it begins with "$ " like the text of a lab, prompts and output are left out. */
export function pastedCommands(text: string): string {
  const prompt = /^\s*\$ +/;
  if (!prompt.test(text)) return text.replace(/\n+$/, '');
  const lines: string[] = [];
  let openCommand: string | undefined;
  for (const line of text.split('\n')) {
    if (openCommand === undefined && !prompt.test(line)) continue;
    const typed = openCommand === undefined ? line.replace(prompt, '') : line;
    const command = openCommand === undefined ? typed : `${openCommand}\n${typed}`;
    openCommand = needsMoreLines(command) || /(?:\||&&) *$/.test(command) ? command : undefined;
    lines.push(typed);
  }
  return lines.join('\n');
}
