import type { Command } from 'commander';
import type { Sentence } from '../base/text/korean/sentences';
import { areOpposites } from '../base/text/nearestWord';
import type { Phrase } from '../base/text/phrase';
import type { CliContext } from '../features/common/command/context';
import { showsHints } from '../features/common/command/hints/hint';
import { worksNow } from '../features/course/exams/worksNow';
import { guessCommands } from './guesses';
import { answerToWord, hintAtUsage, otherCalls } from './usageHints';

const maxSuggestions = 3;

/** Messages of commander, each with the sentence that replaces it. The groups of the pattern fill the placeholders. */
const simpleErrors: readonly (readonly [pattern: RegExp, sentence: Sentence])[] = [
  [/^missing required argument '(.*)'$/, "missing required argument '{0}'"],
  [/^option '(?:-\w, )?(--[\w-]+).*' argument missing$/, "option '{0}' needs a value"],
  [
    /^option '(?:-\w, )?(--[\w-]+).*' cannot be used with option '(?:-\w, )?(--[\w-]+).*'$/,
    "option '{0}' cannot be used with option '{1}'",
  ],
  [
    /^too many arguments for '(.*)'\. Expected (\d+) arguments? but got (\d+)\.$/,
    "too many arguments for '{0}': it takes {1}, but got {2}",
  ],
];

interface UsageError {
  readonly problem: Phrase;
  /** A further line for a terminal. */
  readonly hint?: Phrase | undefined;
}

/**
 * Turns an error message of commander into a phrase that can be translated. It suggests what the user may have meant.
 * @param program has all commands, and is used for nothing else
 */
export function usageError(text: string, program: Command, context: CliContext): UsageError {
  const message = text.trim().replace(/^error: /, '');
  const [, kind, word = '', similar] =
    /^unknown (command|option) '(.*)'(?:\n\(Did you mean (?:one of )?(.*)\?\))?$/.exec(message) ?? [];
  if (kind === 'command') return unknownCommand(word, program, context);
  const similarNames = similar?.split(', ').filter((name) => !areOpposites(word, name)) ?? [];
  const problem: Phrase = kind === 'option' ? ["unknown option '{0}'", word] : translatable(message);
  const hasWrongArguments = /^(?:command-argument value|missing required argument|too many arguments)/.test(message);
  if (!showsHints(context.streams) || (kind !== 'option' && !hasWrongArguments))
    return { problem: withSuggestions(problem, similarNames) };
  const calls = otherCalls(program, context);
  if (calls.length > 0) return { problem, hint: ['Try: {0}', oneOf(calls)] };
  // The error of a wrong value says what to write.
  const saysWay =
    similarNames.length > 0 || (message.startsWith('command-argument') && !message.includes("argument 'id'"));
  const hint = saysWay ? undefined : hintAtUsage(hasWrongArguments ? 'arguments' : 'option', program, context);
  return { problem: withSuggestions(problem, similarNames), hint };
}

function translatable(message: string): Phrase {
  const argument = /^command-argument value '(.*)' is invalid for argument '(.*)'\. (.*)$/s.exec(message);
  if (argument)
    return valueError(
      "'{0}' is not a valid value of the argument <{1}>. {2}",
      argument[1]!,
      argument[2]!,
      argument[3]!,
    );
  const option = /^option '(?:-\w, )?(--[\w-]+).*' argument '(.*)' is invalid\. (.*)$/s.exec(message);
  if (option) return valueError("'{0}' is not a valid value of {1}. {2}", option[2]!, option[1]!, option[3]!);
  for (const [pattern, sentence] of simpleErrors) {
    const match = pattern.exec(message);
    if (match) return [sentence, ...match.slice(1)];
  }
  return message;
}

function unknownCommand(word: string, program: Command, context: CliContext): UsageError {
  const { argv } = context;
  const unknown: Phrase = ["unknown command '{0}'", word];
  const parent = program.commands.find((command) => command.name() === argv[0]);
  const rest = argv.slice(argv.indexOf(word, parent ? 1 : 0) + 1);
  const answer = parent || !showsHints(context.streams) ? undefined : answerToWord([word, ...rest], context);
  if (answer) return { problem: unknown, hint: answer };
  const suggestions = guessCommands({ parent: parent ?? program, word, rest }, context);
  if (!parent || suggestions.length > 0) return { problem: withSuggestions(unknown, suggestions) };
  const choices = subcommandNames(parent).filter((name) => worksNow([parent.name(), name], context));
  return { problem: choices.length > 0 ? ['{0}. Choose one of: {1}', unknown, choices.join(', ')] : unknown };
}

/**
 * The error for an invalid value of an argument or option.
 * @param parserMessage commander's list of the allowed choices, or a phrase as JSON. Our own value parsers write their
 * phrase as JSON (`invalidValue`), because commander passes on only text.
 */
function valueError(sentence: Sentence, value: string, name: string, parserMessage: string): Phrase {
  const choices = /^Allowed choices are (.*)\.$/.exec(parserMessage)?.[1];
  const advice: Phrase = choices ? ['Allowed choices are {0}.', choices] : JSON.parse(parserMessage);
  // `advice` is a text, or an array of a sentence and its values.
  // If `advice` already contains the invalid value, `sentence` is left out.
  return value !== '' && advice.includes(value) ? advice : [sentence, value, name, advice];
}

function withSuggestions(problem: Phrase, suggestions: readonly Phrase[]): Phrase {
  if (suggestions.length === 0) return problem;
  return ['{0} (Did you mean {1}?)', problem, oneOf(suggestions)];
}

const oneOf = (suggestions: readonly Phrase[]): Phrase =>
  suggestions.slice(0, maxSuggestions).reduce((one, other) => ['{0}, or {1}', one, other]);

const subcommandNames = ({ commands }: Command): readonly string[] => commands.map((command) => command.name());
