import { type ArgparseResult, parseArgparse } from './argparse4j';
import { type ArgparseError, argparseError } from './argparseError';
import { argparseHelp } from './argparseHelp';
import type { ArgparseParser } from './argparseParser';
import type { ArgparseValue } from './argparseValues';
import { OptionsReader, readOptions } from './optionsReader';
import type { OutputLine, ParseOutcome } from './parseOutcome';
import type { Reading } from './reading';

/** Describes a tool that uses argparse4j. `O` is the type of the options that `read` returns. */
export interface ArgparseTool<O> {
  /** The tool's name in messages. */
  readonly prog: string;
  readonly parser: ArgparseParser;
  /** Exit status after the help text. Most of Kafka's tools return 1, as after an error. */
  readonly exitCodeAfterHelp: 0 | 1;
  readonly versionLine?: string;
  /** Prints a parser error in the tool's own format instead of argparse4j's. The exit status is always 1. */
  readonly showError?: (error: ArgparseError) => readonly OutputLine[];
  /** Checks and reads the options, in the order of the real tool. */
  readonly read: (line: ArgparseCommandLine<O>) => O;
}

const toLines = (texts: readonly string[], stream: OutputLine['stream']): readonly OutputLine[] =>
  texts.map((text) => ({ stream, text }));

/** The parsed arguments of a tool, by the names of their long flags. */
export class ArgparseCommandLine<O> extends OptionsReader {
  constructor(
    private readonly tool: ArgparseTool<O>,
    readonly command: string | undefined, // The subcommand, if the tool has any.
    private readonly values: ReadonlyMap<string, ArgparseValue>,
  ) {
    super();
  }

  /** Whether an option was given or has a default. False for a flag that was not given. */
  has(name: string): boolean {
    const value = this.values.get(name);
    return value !== undefined && value !== false;
  }

  /** The value of an option, or its default. */
  text(name: string): string | undefined {
    const value = this.values.get(name);
    return value === undefined ? undefined : String(value);
  }

  /** The values of an option that has several values or can be repeated. */
  texts(name: string): readonly string[] | undefined {
    return this.values.get(name) as readonly string[] | undefined;
  }

  /** The value of an option that argparse4j has converted to a number. */
  number(name: string): number | undefined {
    const value = this.values.get(name);
    return value === undefined ? undefined : Number(value);
  }

  /** Ends the tool with one line on standard error, as Kafka does for a TerseException. */
  exitWithMessage(message: string): never {
    this.print(message, 'stderr');
    return this.exit(1, message);
  }

  /** Ends the tool with an ArgumentParserException that the tool itself throws. argparse4j prints it. */
  exitWithParserError(message: string): never {
    this.lines.push(...showError(this.tool, message));
    return this.exit(1, message);
  }
}

function showError<O>(tool: ArgparseTool<O>, message: string): readonly OutputLine[] {
  // `parents` is empty, because the error is about the whole tool and not about a subcommand.
  const error = argparseError({ prog: tool.prog, parents: [], parser: tool.parser }, message);
  return tool.showError?.(error) ?? toLines(error.lines, 'stderr');
}

/** The help text of the whole tool, for tools that print it without --help. */
export function argparseToolHelp<O>({ prog, parser }: ArgparseTool<O>): readonly OutputLine[] {
  return toLines(argparseHelp({ prog, parents: [], parser }), 'stdout');
}

/**
 * Parses, checks and reads the arguments of a tool that uses argparse4j. The outcome 'usage' means that the tool only
 * prints `lines` and exits.
 */
export function parseArgparseTool<O>(argv: readonly string[], tool: ArgparseTool<O>): ParseOutcome<O> {
  const reading: Reading = { argv, grammar: tool.parser, given: [], strayAt: [] };
  return { ...outcomeOf(tool, parseArgparse(tool.prog, tool.parser, argv, reading)), reading };
}

function outcomeOf<O>(tool: ArgparseTool<O>, result: ArgparseResult): ParseOutcome<O> {
  switch (result.kind) {
    case 'help':
      return { kind: 'usage', lines: toLines(result.lines, 'stdout'), exitCode: tool.exitCodeAfterHelp };
    case 'version':
      return { kind: 'usage', lines: toLines([tool.versionLine ?? ''], 'stdout'), exitCode: 0 };
    case 'error':
      return {
        kind: 'usage',
        lines: tool.showError?.(result) ?? toLines(result.lines, 'stderr'),
        exitCode: 1,
        refusal: result.message,
      };
    case 'parsed':
      return readOptions(new ArgparseCommandLine(tool, result.command, result.values), tool.read);
  }
}
