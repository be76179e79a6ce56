import type { Command } from 'commander';
import { korean, type Sentence } from '../text/korean/sentences';
import type { Phrase } from '../text/phrase';
import { toolNames } from '../tools/registry';

/** The maximum number of commands that an error suggests. */
const maxSuggestions = 3;

/**
 * Says in plain words what is wrong with a command line that commander refused, and suggests the right command.
 * @param text commander's own message
 */
export function usageError(text: string, program: Command, argv: readonly string[]): Phrase {
  return ['error: {0} (--help shows how)', problemIn(text.trim().replace(/^error: /, ''), program, argv)];
}

function problemIn(message: string, program: Command, argv: readonly string[]): Phrase {
  const argument = /^command-argument value '(.*)' is invalid for argument '(.*)'\. (.*)$/s.exec(message);
  if (argument) return invalidValue("'{0}' is not a valid {1}. {2}", argument[1]!, argument[2]!, argument[3]!);
  const option = /^option '(?:-\w, )?(--[\w-]+).*' argument '(.*)' is invalid\. (.*)$/s.exec(message);
  if (option) return invalidValue("'{0}' is not a valid value of {1}. {2}", option[2]!, option[1]!, option[3]!);
  const missing = /^missing required argument '(.*)'$/.exec(message);
  if (missing) return ["missing required argument '{0}'", missing[1]!];
  const [, kind, word = '', similar] =
    /^unknown (command|option) '(.*)'(?:\n\(Did you mean (?:one of )?(.*)\?\))?$/.exec(message) ?? [];
  if (kind === undefined) return message;
  const spellings = similar?.split(', ') ?? [];
  if (kind === 'option') return withSuggestions(["unknown option '{0}'", word], spellings);
  const problem: Phrase = ["unknown command '{0}'", word];
  const parent = program.commands.find((command) => command.name() === argv[0]);
  const suggestions = suggestCommands(word, argv.slice(argv.indexOf(word) + 1), program, parent);
  if (parent && suggestions.length + spellings.length === 0)
    return ['{0}. Choose one of: {1}', problem, namesIn(parent).join(', ')];
  return withSuggestions(problem, suggestions.length > 0 ? suggestions : spellings);
}

/** @param advice the parser's message. If it is a translated sentence, its placeholder `{0}` gets the value */
function invalidValue(sentence: Sentence, value: string, name: string, advice: string): Phrase {
  const isSentence = Object.hasOwn(korean, advice);
  const hint: Phrase = isSentence ? [advice as Sentence, value] : advice;
  // Advice that repeats the value is enough.
  return value !== '' && advice.includes(isSentence ? '{0}' : value) ? hint : [sentence, value, name, hint];
}

function withSuggestions(problem: Phrase, commands: readonly Phrase[]): Phrase {
  if (commands.length === 0) return problem;
  const all = commands.slice(0, maxSuggestions).reduce((one, other) => ['{0}, or {1}', one, other]);
  return ['{0} (Did you mean {1}?)', problem, all];
}

const namesIn = ({ commands }: Command): readonly string[] => commands.map((command) => command.name());

/** The command lines that the user may have meant by an unknown word. @param parent the command before the word */
function suggestCommands(word: string, rest: readonly string[], program: Command, parent?: Command): readonly string[] {
  const line = (...words: readonly string[]) => [program.name(), ...words, ...rest].join(' ');
  if (parent) {
    const [name, subcommands] = [parent.name(), namesIn(parent)];
    if (word === 'restart' && subcommands.includes('stop')) return [`${line(name, 'stop')} && ${line(name, 'start')}`];
    if (word === 'restart' && subcommands.includes('reset')) return [line(name, 'reset')];
    if (subcommands.includes(rest[0] ?? '')) return [[program.name(), name, rest[0], word, ...rest.slice(1)].join(' ')];
    const completions = subcommands.filter((each) => word !== '' && each.startsWith(word));
    if (completions.length > 0) return completions.map((each) => line(name, each));
    if (namesIn(program).includes(word)) return [line(word)];
  }
  const tool = toolNames.find((each) => each === word || each === `kafka-${word}`);
  if (tool !== undefined) return [[tool, ...rest].join(' ')];
  return program.commands.filter((each) => namesIn(each).includes(word)).map((each) => line(each.name(), word));
}
