import type { Profile } from '../../../base/profiles/profile';
import { type ArgparseParser, argumentName, argumentsOf, takesValue } from '../../../kafka/parsing/argparseParser';
import type { ParseOutcome } from '../../../kafka/parsing/parseOutcome';
import type { GivenOption, Reading } from '../../../kafka/parsing/reading';
import { readToolCall } from '../../../kafka/tools/readToolCall';
import { missingToolMessage, tools } from '../../../kafka/tools/registry';
import { parseOnly } from '../../../kafka/tools/withoutCluster';
import { refusalOf } from '../../common/command/toolRuns/toolProblems';

/** A command line: the tool's name and its arguments. */
export type Words = readonly string[];

/** An option of a tool, whichever library parses it. */
export interface KnownOption {
  readonly name: string;
  readonly value: 'none' | 'text' | 'number';
  readonly choices: readonly string[] | undefined;
  /** The subcommand after which the option must stand. */
  readonly command?: string | undefined;
}

export type OptionWithValue = Required<GivenOption>;

/** A command line, and what the tool's own parser makes of it. */
export class Call {
  readonly tool: string;
  /** Without the class of kafka-run-class. All indexes refer to these words. */
  readonly argv: readonly string[];
  readonly reading: Reading;
  readonly isAccepted: boolean;
  readonly refusal: string | undefined;

  /** @param files the texts that the tool has read. A second read of a pipe would block */
  constructor(
    readonly words: Words,
    parsed: ParseOutcome<unknown>,
    readonly profile: Profile,
    readonly files: ReadonlyMap<string, string>,
  ) {
    this.tool = words[0]!;
    this.reading = parsed.reading!;
    this.argv = this.reading.argv;
    this.isAccepted = parsed.kind === 'ok';
    this.refusal = refusalOf(parsed);
  }

  /** Parses another command line, and runs nothing. Undefined if the release lacks its tool. */
  async parse(words: Words, profile = this.profile): Promise<Call | undefined> {
    const [name = '', ...argv] = words;
    if (missingToolMessage(name, profile) !== undefined) return undefined;
    const readFile = (path: string) => this.files.get(path) ?? '';
    const parsed = await parseOnly(await tools[name]!(), { argv, profile, readFile });
    return parsed?.reading && new Call(words, parsed, profile, this.files);
  }

  /** The tool's name, or the class after kafka-run-class. */
  get program(): string {
    return this.withArgv([]).at(-1)!;
  }

  /** The tool's subcommands, such as "format" of kafka-storage. */
  get commands(): readonly string[] {
    const { grammar } = this.reading;
    return ('arguments' in grammar && grammar.commands?.parsers.map(({ name }) => name)) || [];
  }

  /** The index of the subcommand, or -1. It also looks at the words that the parser has not reached. */
  get commandAt(): number {
    return this.reading.command?.at ?? this.argv.findIndex((word) => this.commands.includes(word));
  }

  /** The full name of the subcommand. */
  private get command(): string | undefined {
    return this.reading.command?.name ?? this.argv[this.commandAt];
  }

  /** Whether the command may change the cluster. */
  get changes(): boolean {
    return readToolCall(this.tool, this.words.slice(1)).changes;
  }

  /** The options of the tool, and of its subcommand. Without a subcommand, those of all. */
  get options(): readonly KnownOption[] {
    const { grammar } = this.reading;
    if ('arguments' in grammar) {
      const chosen = this.command;
      const parsers = (grammar.commands?.parsers ?? []).filter(({ name }) => name === (chosen ?? name));
      return [...optionsOf(grammar), ...parsers.flatMap((parser) => optionsOf(parser, parser.name))];
    }
    return grammar.map(({ name, argument }) => ({
      name,
      value: argument ? kindOfValue(argument.type) : 'none',
      choices: argument?.oneOf?.map((each) => each.toLowerCase()),
    }));
  }

  option(name: string): KnownOption | undefined {
    return this.options.find((each) => each.name === name);
  }

  firstKnown(...names: readonly string[]): string | undefined {
    return names.find((name) => this.option(name));
  }

  /** It also looks at the words that the parser has not reached. */
  has(...names: readonly string[]): boolean {
    return this.argv.some((word) => word.startsWith('-') && names.includes(optionNameIn(word)));
  }

  /** Whether the parser has read all these options or subcommands, such as "reset-offsets execute". */
  does(action: string): boolean {
    const given = [this.command, ...this.reading.given.map(({ name }) => name)];
    return action.split(' ').every((name) => given.includes(name));
  }

  /** The given options of these names that have a value. Without names, all that have one. */
  values(...names: readonly string[]): readonly OptionWithValue[] {
    return this.reading.given.filter(
      (each): each is OptionWithValue => each.value !== undefined && (names.length === 0 || names.includes(each.name)),
    );
  }

  value(...names: readonly string[]): string | undefined {
    return this.values(...names)[0]?.value;
  }

  withArgv(argv: readonly string[]): Words {
    return [...this.words.slice(0, this.words.length - this.argv.length), ...argv];
  }

  /** The command line in which other words replace `count` words from the index `at`. */
  spliced(at: number, count: number, ...words: readonly string[]): Words {
    return this.withArgv(this.argv.toSpliced(at, count, ...words));
  }

  /** @param followingWords the number of words after the old value that the new one replaces too */
  withValue({ name, at, valueAt }: OptionWithValue, value: string, followingWords = 0): Words {
    return this.spliced(valueAt, 1 + followingWords, at === valueAt ? `--${name}=${value}` : value);
  }

  /** The command line in which other words replace an option and its value. */
  replacing({ at, valueAt = at }: GivenOption, ...words: readonly string[]): Words {
    return this.spliced(at, valueAt - at + 1, ...words);
  }
}

/** "topic" for `--topic=orders`. */
export const optionNameIn = (word: string): string => word.replace(/^-+/, '').split('=')[0]!;

const kindOfValue = (type = 'String'): KnownOption['value'] => (/^(?:String|Boolean)$/.test(type) ? 'text' : 'number');

function optionsOf(parser: ArgparseParser, command?: string): readonly KnownOption[] {
  return argumentsOf(parser).map((argument) => ({
    name: argumentName(argument),
    value: takesValue(argument) ? kindOfValue(argument.type) : 'none',
    choices: argument.choices?.map(String),
    command,
  }));
}
