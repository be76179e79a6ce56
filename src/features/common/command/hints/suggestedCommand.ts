import { type CommandValue, filledCommand, shellText, windowsText } from '../../../../base/text/shell';
import { usesWindowsShell } from './shownCommands';

/** A command that a message suggests, quoted for the user's shell. Its words may be paths of this computer. */
export function suggestedCommand(words: readonly string[]): string {
  return usesWindowsShell() ? windowsText(words) : shellText(words);
}

/** The tag of such a command: suggested`kafka-lab explain ${group}`. No value can add a word or run a program. */
export function suggested(texts: TemplateStringsArray, ...values: readonly CommandValue[]): string {
  return filledCommand(texts, values, suggestedCommand);
}

/** The command that explains a node such as "broker 1", or a name. The empty subject means the whole cluster. */
export function explainCommand(subject: string): string {
  const isNode = /^(?:broker|controller) \d+$/.test(subject);
  const words = isNode ? subject.split(' ') : [subject].filter((word) => word !== '');
  return suggested`kafka-lab explain ${subject.startsWith('-') ? ['--', ...words] : words}`;
}
