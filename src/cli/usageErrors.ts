import type { Command } from 'commander';

/** Most commands that an error suggests. */
const suggestedAtMost = 3;

/**
 * Says in plain words what is wrong with a command line that commander refused, and suggests the right command.
 * @param text commander's own message
 */
export function usageError(text: string, program: Command, argv: readonly string[]): string {
  const message = text.trim();
  const argument = /^error: command-argument value '(.*)' is invalid for argument '(.*)'\. (.*)$/s.exec(message);
  if (argument) return plainRefusal(argument[1]!, `a valid ${argument[2]}`, argument[3]!);
  const option = /^error: option '(?:-\w, )?(--[\w-]+).*' argument '(.*)' is invalid\. (.*)$/s.exec(message);
  if (option) return plainRefusal(option[2]!, `a valid value of ${option[1]}`, option[3]!);
  const unknown = /^error: unknown command '(.*)'(?:\n.*)?$/.exec(message)?.[1];
  const meant = unknown === undefined ? [] : homesOf(unknown, program, argv.slice(argv.indexOf(unknown) + 1));
  if (meant.length > 0) return `${message} (Did you mean ${meant.slice(0, suggestedAtMost).join(', or ')}?)`;
  return message.replace(/\n(?=\(Did you mean )/, ' ');
}

/** A check's own sentence is enough if it repeats the value. */
function plainRefusal(value: string, wanted: string, advice: string): string {
  return `error: ${advice.includes(value) && value !== '' ? advice : `'${value}' is not ${wanted}. ${advice}`}`;
}

/** Commands that have a subcommand of that name, with the rest of the line as the user typed it. */
function homesOf(name: string, program: Command, rest: readonly string[]): readonly string[] {
  return program.commands
    .filter((command) => command.commands.some((each) => each.name() === name))
    .map((command) => [program.name(), command.name(), name, ...rest].join(' '));
}
