import { withoutScriptEnding } from './commandNames';
import { shellTokens, splitShellWords } from './typedWords';

// What bash, cmd and PowerShell read in the same way. The lists allow only what is known to be safe. For example,
// PowerShell splits an unquoted word at a comma, and splits -a.b and -a:b. It also drops an empty word, and it passes a
// word without spaces to cmd without its quotes. cmd expands % and ! inside quotes, and PowerShell 7 ~.

const programName = /^(?:(?:kafka|zookeeper|connect)-[a-z0-9-]+|node|npm)$/;
const bareWord = /^(?:-|-[a-z]+|-\d+|--[a-z][\w.:=/+-]*|[\p{L}\p{N}_./][\p{L}\p{N}_.:=/+-]*)$/u;
const quotedWord = /^(?!--?$)[\p{L}\p{N} _.,:;=/+@*?()[\]{}#'-]+$/u;

/**
 * The command as one line that has the same meaning in bash, cmd and PowerShell. It gets double quotes where it needs
 * them. Undefined if there is no such line, as for a pipe, a redirection, a variable or JSON.
 */
export function portableCommand(command: string): string | undefined {
  if (splitShellWords(command).needsShell) return undefined;
  const [first, ...args] = shellTokens(command).filter(({ kind }) => kind === 'word');
  // Windows would open a name with .sh as a document.
  const name = withoutScriptEnding(first?.text ?? '');
  if (!programName.test(name)) return undefined;
  const words = [name];
  for (const { text: value, pieces } of args) {
    const isQuoted = pieces.some(({ kind }) => kind === 'quoted');
    if (!isQuoted && bareWord.test(value)) words.push(value);
    else if (quotedWord.test(value)) words.push(`"${value}"`);
    else return undefined;
  }
  return words.join(' ');
}
