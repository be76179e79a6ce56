import { needsMoreLines } from '../../../base/text/typedWords';

const prompt = /^\s*\$ +/;

/** Whether a text begins with "$ ", like a block of the README or of a lab. */
export const isTranscript = (text: string): boolean => prompt.test(text);

/** The commands of a pasted text. The prompts and the output of a transcript are left out. */
export function pastedCommands(text: string): string {
  if (!isTranscript(text)) return text.replace(/\n+$/, '');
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
