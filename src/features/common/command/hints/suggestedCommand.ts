import { shellText, windowsText } from '../../../../base/text/shell';
import { usesWindowsShell } from './shownCommands';

/** A command that a message suggests, quoted for the user's shell. Its words may be paths of this computer. */
export function suggestedCommand(words: readonly string[]): string {
  return usesWindowsShell() ? windowsText(words) : shellText(words);
}
