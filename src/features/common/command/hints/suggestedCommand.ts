import type { Command, Message } from '../../../../base/text/phrase';
import { commandText } from '../../../../base/text/phrase';
import type { TemplateWord } from '../../../../base/text/shell';
import { type CommandValue, templateWords } from '../../../../base/text/shell';
import { usesWindowsShell } from './shownCommands';

export const usersShell = (): Command[0] => (usesWindowsShell() ? '$windows' : '$posix');

/** A command that a message suggests to this user. Its words may be paths of this computer. */
export function suggestedCommand(words: readonly string[]): Command {
  return [usersShell(), ...words];
}

/** The tag of such a command: suggested`kafka-lab explain ${group}`. No value can add a word or run a program. */
export function suggested(texts: TemplateStringsArray, ...values: readonly CommandValue[]): Message {
  const commandOf = (words: readonly TemplateWord[]): Message => {
    const at = words.findIndex(({ text, hasValue }) => !hasValue && (text === '&&' || text === '>'));
    if (at < 0) return suggestedCommand(words.map(({ text }) => text));
    return [
      words[at]!.text === '>' ? '{0} > {1}' : '{0} && {1}',
      commandOf(words.slice(0, at)),
      commandOf(words.slice(at + 1)),
    ];
  };
  return commandOf(templateWords(texts, values));
}

/** The command that explains a node such as "broker 1", or a name. The empty subject means the whole cluster. */
export function explainCommand(subject: string, ...options: readonly string[]): Command {
  const isNode = /^(?:broker|controller) \d+$/.test(subject);
  const words = isNode ? subject.split(' ') : [subject].filter((word) => word !== '');
  const args = subject.startsWith('-') ? [...options, '--', ...words] : [...words, ...options];
  return suggestedCommand(['kafka-lab', 'explain', ...args]);
}

/** For a printer that lays a command out as a line of its own. */
export const suggestedLine = (words: readonly string[]): string => commandText(suggestedCommand(words));
