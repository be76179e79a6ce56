/** Java types that argparse4j converts a value to. Without a type the value stays text. */
export type ArgparseType = 'String' | 'Integer' | 'Long' | 'Short' | 'Double';

/** An option of an argparse4j parser, as data. */
export interface ArgparseArgument {
  readonly flags: readonly [string, ...string[]];
  readonly help: string;
  readonly action?: 'store' | 'append' | 'store-true' | 'version' | 'help';
  readonly type?: ArgparseType;
  readonly choices?: readonly (string | number)[];
  /** The option has one or more values, `nargs("+")`. */
  readonly many?: true;
  /** The placeholder for the value in the help text; default: the option's name in upper case. */
  readonly metavar?: string;
  readonly required?: true;
  readonly defaultValue?: string | number;
}

/** An argument without a flag. A parser of Kafka's tools has either commands or at most one such argument. */
export interface ArgparsePositional {
  readonly name: string;
  readonly help: string;
  readonly wordCount: 'one' | 'at-most-one' | 'any' | 'at-least-one';
  readonly type?: ArgparseType;
}

/** Arguments with their own title, or arguments that exclude each other. */
export interface ArgparseGroup {
  readonly title?: string;
  readonly description?: string;
  /** At most one of the arguments may be given. */
  readonly exclusive?: true;
  /** In an exclusive group: one of the arguments must be given. */
  readonly required?: true;
  readonly arguments: readonly ArgparseArgument[];
}

export interface ArgparseParser {
  readonly description?: string;
  /** Help texts end in "(default: x)". */
  readonly defaultHelp?: true;
  /** In the order in which the real tool adds them. The usage line shows -h first, and then this order. */
  readonly arguments: readonly (ArgparseArgument | ArgparseGroup)[];
  readonly commands?: ArgparseCommands;
  readonly positional?: ArgparsePositional;
  readonly withoutHelp?: true;
}

/** The commands of a parser, in the order in which its help lists them. */
export interface ArgparseCommands {
  readonly title?: string;
  readonly metavar?: string;
  readonly parsers: readonly ArgparseCommand[];
}

/** A command, which has a parser of its own. */
export interface ArgparseCommand extends ArgparseParser {
  readonly name: string;
  readonly help: string;
}

/** The parser that reads the next words of the command line, with the parsers that lead to it. */
export interface ParserPath {
  /** The tool's name. */
  readonly prog: string;
  /** Empty if `parser` is the tool's own parser, and not the parser of a command. */
  readonly parents: readonly (ArgparseParser | ArgparseCommand)[];
  readonly parser: ArgparseParser | ArgparseCommand;
}

const helpArgument: ArgparseArgument = {
  flags: ['-h', '--help'],
  action: 'help',
  help: 'show this help message and exit',
};

const isGroup = (entry: ArgparseArgument | ArgparseGroup): entry is ArgparseGroup => 'arguments' in entry;

export function groupsOf(parser: ArgparseParser): readonly ArgparseGroup[] {
  return parser.arguments.filter(isGroup);
}

/** All options of a parser, including those in groups, but not its positional argument. Help comes first. */
export function argumentsOf(parser: ArgparseParser): readonly ArgparseArgument[] {
  return [
    ...(parser.withoutHelp ? [] : [helpArgument]),
    ...parser.arguments.flatMap((entry) => (isGroup(entry) ? entry.arguments : [entry])),
  ];
}

export function exclusiveGroupOf(parser: ArgparseParser, argument: ArgparseArgument): ArgparseGroup | undefined {
  return groupsOf(parser).find((group) => group.exclusive && group.arguments.includes(argument));
}

/** The name of an argument's value: its first long flag without the leading hyphens. */
export function argumentName({ flags }: ArgparseArgument): string {
  return (flags.find((flag) => flag.startsWith('--')) ?? flags[0]).replace(/^-+/, '');
}

export const takesValue = ({ action = 'store' }: ArgparseArgument): boolean =>
  action === 'store' || action === 'append';
