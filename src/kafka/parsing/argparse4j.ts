import { type ArgparseError, argparseError } from './argparseError';
import { argparseHelp } from './argparseHelp';
import {
  type ArgparseArgument,
  type ArgparseGroup,
  type ArgparseParser,
  type ArgparsePositional,
  argumentName,
  argumentsOf,
  exclusiveGroupOf,
  groupsOf,
  type ParserPath,
  takesValue,
} from './argparseParser';
import { suggestions } from './argparseSuggestions';
import { type ArgparseValue, convertWord } from './argparseValues';
import type { Reading } from './reading';

/** The result of parsing. The lines of the help go to standard output, those of an error to standard error. */
export type ArgparseResult =
  | {
      readonly kind: 'parsed';
      readonly command: string | undefined;
      readonly values: ReadonlyMap<string, ArgparseValue>;
    }
  | { readonly kind: 'help'; readonly lines: readonly string[] }
  | { readonly kind: 'version' }
  | ArgparseError;

/** Ends parsing from within nested calls. `parseArgparse` catches it. */
class ParseStopped extends Error {
  constructor(readonly result: Exclude<ArgparseResult, { kind: 'parsed' }>) {
    super(result.kind);
  }
}

const negativeNumber = /^-\d+$|^-\d*\.\d+$/;
const looksLikeFlag = (word: string): boolean => word === '--' || (/^-+[^-]/.test(word) && !negativeNumber.test(word));
/** The name of an option in messages, such as "-h/--help". */
const displayName = ({ flags }: ArgparseArgument): string => flags.join('/');

/** One run over a command line (ArgumentParserImpl.parseArgs). `path` has the current parser and its parents. */
class ParseRun {
  private index = 0;
  /** After the word "--", no word is an option. */
  private isAfterSeparator = false;
  /** The first error that `checkRequired` found. It is reported only if parsing finds no other error. */
  private missingArgumentError: ArgparseError | undefined;
  private command: string | undefined;
  private readonly values = new Map<string, ArgparseValue>();

  constructor(
    private readonly words: readonly string[],
    private readonly reading: Reading | undefined,
  ) {}

  run(path: ParserPath): ArgparseResult {
    this.parse(path);
    return this.missingArgumentError ?? { kind: 'parsed', command: this.command, values: this.values };
  }

  private parse(path: ParserPath): void {
    const { parser } = path;
    const used = new Set<ArgparseArgument>();
    for (const argument of argumentsOf(parser)) {
      if (argument.action === 'store-true') this.values.set(argumentName(argument), false);
      if (argument.defaultValue !== undefined) this.values.set(argumentName(argument), argument.defaultValue);
    }
    while (this.index < this.words.length) {
      const at = this.index;
      try {
        if (this.parseWord(path, used) === 'ended') return;
      } catch (stopped) {
        if (!(stopped instanceof ParseStopped && this.reading?.skipsMistakes)) throw stopped;
        this.index = Math.max(this.index, at + 1);
      }
    }
    const { positional } = parser;
    const lacksWords =
      positional && !this.values.has(positional.name) && ['one', 'at-least-one'].includes(positional.wordCount);
    if (parser.commands !== undefined || lacksWords) this.stop(argparseError(path, 'too few arguments'));
    this.checkRequired(path, used);
  }

  /** A command ends this parser's work, because the command's parser reads all other words. */
  private parseWord(path: ParserPath, used: Set<ArgparseArgument>): 'ended' | undefined {
    const { parser } = path;
    const word = this.words[this.index]!;
    if (word === '--' && !this.isAfterSeparator) {
      this.isAfterSeparator = true;
      this.index++;
    } else if (this.isFlag()) {
      this.parseFlag(path, used);
    } else if (parser.commands !== undefined && !this.isAfterSeparator) {
      this.checkRequired(path, used);
      this.parseCommand(path, word);
      return 'ended';
    } else if (parser.positional && this.addPositional(path, parser.positional, word)) {
      this.index++;
    } else {
      this.reading?.strayAt.push(this.index);
      this.stop(argparseError(path, `unrecognized arguments: '${this.words.slice(this.index).join(' ')}'`));
    }
    return undefined;
  }

  /** Stores a word that belongs to no option. Returns false if there are too many of them. */
  private addPositional(path: ParserPath, { name, wordCount, type }: ArgparsePositional, word: string): boolean {
    const texts = (this.values.get(name) as readonly string[] | undefined) ?? [];
    if (texts.length === 1 && ['one', 'at-most-one'].includes(wordCount)) return false;
    const converted = convertWord(word, type);
    if (!converted.ok) this.stop(argparseError(path, `argument ${name}: ${converted.error}`));
    this.values.set(name, [...texts, word]);
    return true;
  }

  private isFlag(): boolean {
    return this.index < this.words.length && !this.isAfterSeparator && looksLikeFlag(this.words[this.index]!);
  }

  private stop(result: Exclude<ArgparseResult, { kind: 'parsed' }>): never {
    throw new ParseStopped(result);
  }

  /** Finds a command by its name, or by an abbreviation that fits only one name. Its parser reads the other words. */
  private parseCommand(path: ParserPath, word: string): void {
    const commands = path.parser.commands!.parsers;
    const exact = commands.find(({ name }) => name === word);
    const matches = exact ? [exact] : commands.filter(({ name }) => word !== '' && name.startsWith(word));
    const names = commands.map(({ name }) => name);
    const candidates = matches.map(({ name }) => name).sort();
    if (candidates.length > 1)
      this.stop(argparseError(path, `ambiguous command: ${word} could match ${candidates.join(', ')}`));
    const [parser] = matches;
    if (parser === undefined) {
      this.reading?.strayAt.push(this.index);
      const choices = names.map((name) => `'${name}'`).join(', ');
      const hints = suggestions(word, names, (name) => name);
      return this.stop(argparseError(path, `invalid choice: '${word}' (choose from ${choices})`, hints));
    }
    if (this.reading) this.reading.command = { name: parser.name, at: this.index };
    this.index++;
    this.command = parser.name;
    this.parse({ prog: path.prog, parents: [...path.parents, path.parser], parser });
  }

  private parseFlag(path: ParserPath, used: Set<ArgparseArgument>): void {
    const word = this.words[this.index]!;
    const equals = word.indexOf('=');
    const flag = equals === -1 ? word : word.slice(0, equals);
    const argument = this.findFlag(path, flag);
    if (argument !== undefined) {
      this.index++;
      this.readOption(path, used, argument, equals === -1 ? undefined : word.slice(equals + 1));
    } else {
      this.parseShortFlags(path, used, word);
    }
  }

  /** Finds an option by its flag, or by an abbreviation that fits only one flag. */
  private findFlag(path: ParserPath, flag: string): ArgparseArgument | undefined {
    const known = argumentsOf(path.parser);
    const exact = known.find(({ flags }) => flags.includes(flag));
    if (exact !== undefined) return exact;
    const matches = known.flatMap(({ flags }) => flags.filter((each) => each.startsWith(flag)));
    if (matches.length > 1)
      this.stop(argparseError(path, `ambiguous option: ${flag} could match ${matches.sort().join(', ')}`));
    return known.find(({ flags }) => flags.some((each) => each === matches[0]));
  }

  /** Reads short flags in one word ("-abc"). If a flag needs a value, the rest of the word is that value. */
  private parseShortFlags(path: ParserPath, used: Set<ArgparseArgument>, word: string): void {
    const letters = word.startsWith('--') ? [] : [...word.slice(1)];
    for (const [i, letter] of letters.entries()) {
      const argument = argumentsOf(path.parser).find(({ flags }) => flags.includes(`-${letter}`));
      if (argument === undefined) break;
      const rest = letters.slice(i + 1).join('');
      if (takesValue(argument) || rest === '') this.index++;
      this.readOption(path, used, argument, takesValue(argument) && rest !== '' ? rest : undefined);
      if (takesValue(argument) || rest === '') return;
    }
    if (this.reading) this.reading.unknownAt = this.index;
    const body = word.replace(/^-+/, '');
    const flags = argumentsOf(path.parser).flatMap((argument) =>
      argument.flags.filter((flag) => flag.replace(/^-+/, '').length > 1),
    );
    const hints = body.length < 2 ? [] : suggestions(body, flags, (flag) => flag.replace(/^-+/, ''));
    this.stop(argparseError(path, `unrecognized arguments: '${word}'`, hints));
  }

  /** Reads and stores an option's value, or several if `many` is set. `inlineValue` is the value in "--name=value". */
  private readOption(
    path: ParserPath,
    used: Set<ArgparseArgument>,
    argument: ArgparseArgument,
    inlineValue: string | undefined,
  ): void {
    const refuse = (message: string): never =>
      this.stop(argparseError(path, `argument ${displayName(argument)}: ${message}`));
    const group = exclusiveGroupOf(path.parser, argument)?.arguments ?? [];
    const conflict = group.find((each) => each !== argument && used.has(each));
    if (conflict !== undefined) refuse(`not allowed with argument ${displayName(conflict)}`);
    used.add(argument);
    const given = { name: argumentName(argument), at: this.index - 1 };
    if (!takesValue(argument)) {
      this.reading?.given.push(given);
      if (inlineValue !== undefined) refuse(`ignore implicit argument '${inlineValue}'`);
      if (argument.action === 'help') this.stop({ kind: 'help', lines: argparseHelp(path) });
      if (argument.action === 'version') this.stop({ kind: 'version' });
      this.values.set(argumentName(argument), true);
      return;
    }
    const texts: string[] = inlineValue === undefined ? [] : [inlineValue];
    while (
      inlineValue === undefined &&
      (argument.many || texts.length === 0) &&
      this.index < this.words.length &&
      !this.isFlag()
    ) {
      texts.push(this.words[this.index++]!);
    }
    const values = texts.map((value, at) => ({ ...given, value, valueAt: this.index - texts.length + at }));
    this.reading?.given.push(...values);
    if (this.reading && texts.length === 0) this.reading.withoutValue = given.name;
    if (texts.length === 0) refuse(argument.many ? 'expected 1 argument(s)' : 'expected one argument');
    this.store(argument, texts, refuse);
  }

  private store(argument: ArgparseArgument, texts: readonly string[], refuse: (message: string) => never): void {
    const name = argumentName(argument);
    const { type, choices } = argument;
    const [value] = texts.map((text) => {
      const converted = convertWord(text, type);
      return converted.ok ? converted.value : refuse(converted.error);
    });
    if (choices?.includes(value!) === false) refuse(`invalid choice: '${value}' (choose from {${choices.join()}})`);
    if (argument.many) this.values.set(name, texts);
    else if (argument.action === 'append')
      this.values.set(name, [...((this.values.get(name) as readonly string[] | undefined) ?? []), String(value)]);
    else this.values.set(name, value!);
  }

  /**
   * Stores the error for a missing argument (checkRequiredArgument, checkRequiredMutex). If one parser has several
   * missing arguments, argparse4j reports the last one.
   */
  private checkRequired(path: ParserPath, used: ReadonlySet<ArgparseArgument>): void {
    const missing = argumentsOf(path.parser)
      .filter((argument) => argument.required && !used.has(argument))
      .at(-1);
    if (missing !== undefined)
      this.missingArgumentError ??= argparseError(path, `argument ${displayName(missing)} is required`);
    const isUnmet = (group: ArgparseGroup): boolean =>
      group.required === true && !group.arguments.some((argument) => used.has(argument));
    const unmet = groupsOf(path.parser)
      .filter((group) => group.exclusive && isUnmet(group))
      .at(-1);
    if (unmet !== undefined) {
      this.missingArgumentError ??= argparseError(
        path,
        `one of the arguments ${unmet.arguments.map((each) => `${displayName(each)} `).join('')}is required`,
      );
    }
  }
}

/** Parses the arguments of a tool that uses argparse4j 0.7.0. `prog` is the tool's name in messages. */
export function parseArgparse(
  prog: string,
  parser: ArgparseParser,
  args: readonly string[],
  reading?: Reading,
): ArgparseResult {
  try {
    return new ParseRun(args, reading).run({ prog, parents: [], parser });
  } catch (stopped) {
    if (stopped instanceof ParseStopped) return stopped.result;
    throw stopped;
  }
}
