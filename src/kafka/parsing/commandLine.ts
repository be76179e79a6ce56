import type { JavaException } from '../../base/jvm/exception';
import type { Result } from '../../base/result';
import { joptHelp } from './joptHelp';
import type { JoptOption } from './joptOption';
import { type JoptException, type OptionSet, parseJopt } from './joptSimple';
import { OptionsReader, readOptions } from './optionsReader';
import type { OutputLine, ParseOutcome } from './parseOutcome';
import type { Reading } from './reading';
import { combinationTexts, type ToolProfile, type ToolVersion, versionLines } from './toolVersion';

/** A message and the usage text, as Kafka's printUsageAndExit prints them (printUsageAndDie in 2.8). */
export function usageLines(message: string, options: readonly JoptOption[]): readonly OutputLine[] {
  return [...message.split('\n'), ...joptHelp(options)].map((text) => ({ stream: 'stderr', text }));
}

/** A parsed command line with the checks of Kafka's tools (CommandDefaultOptions and CommandLineUtils). */
export class CommandLine<N extends string> extends OptionsReader {
  constructor(
    private readonly reading: Reading,
    private readonly options: readonly JoptOption<N>[],
    private readonly optionSet: OptionSet,
    private readonly profile: ToolProfile,
    private exceptionsShowUsage: boolean,
  ) {
    super();
  }

  get argv(): readonly string[] {
    return this.reading.argv;
  }

  get version(): ToolVersion {
    return this.profile.toolVersion;
  }

  has(name: N): boolean {
    return this.optionSet.has(name);
  }

  countGiven(...names: readonly N[]): number {
    return names.filter((name) => this.has(name)).length;
  }

  firstGiven<Name extends N>(...names: readonly Name[]): Name | undefined {
    return names.find((name) => this.has(name));
  }

  givenNamesInOrder(): readonly string[] {
    return this.optionSet.givenNamesInOrder();
  }

  /** The only value of an option, or its default. Throws if there are two values, or if the value is invalid. */
  text(name: N): string | undefined {
    const value = this.valueOrFail(this.optionSet.valueOf(name));
    return value === undefined ? undefined : String(value);
  }

  texts(name: N): readonly string[] {
    return this.valueOrFail(this.optionSet.valuesOf(name)).map(String);
  }

  number(name: N): number | undefined {
    const value = this.valueOrFail(this.optionSet.valueOf(name));
    return value === undefined ? undefined : Number(value);
  }

  /** Like `number`, but it keeps all digits of a value above 2^53. */
  long(name: N): number | bigint | undefined {
    const value = this.valueOrFail(this.optionSet.valueOf(name));
    return typeof value === 'string' ? Number(value) : value;
  }

  override failWith(thrown: JavaException<string>): never {
    if (thrown.exception === 'java.lang.ClassNotFoundException') this.reading.lacksClass = true;
    if (this.exceptionsShowUsage && !this.hasEndedOptionChecks) this.exitWithUsage(thrown.message);
    return super.failWith(thrown);
  }

  /** Runs `read`. If it calls `fail` during the option checks, the tool prints its usage text, not the exception. */
  withUsageOnError<T>(read: () => T): T {
    const before = this.exceptionsShowUsage;
    this.exceptionsShowUsage = true;
    const value = read();
    this.exceptionsShowUsage = before;
    return value;
  }

  /** Prints the message and the usage text, and ends the tool with exit code 1 (printUsageAndExit). */
  exitWithUsage(message: string): never {
    this.lines.push(...usageLines(message, this.options));
    const wantsHelp = this.argv.length === 0 || this.optionSet.has('help');
    this.exit(1, wantsHelp ? undefined : message);
  }

  /** Like `exitWithUsage`, with the exception for a class that cannot be loaded. */
  exitWithoutClass({ message }: JavaException<string>): never {
    this.reading.lacksClass = true;
    this.exitWithUsage(message);
  }

  /**
   * Ends the tool with the usage text for `--help` or an empty command line, and with the version for `--version`
   * (maybePrintHelpOrVersion).
   */
  exitIfHelpOrVersion(this: CommandLine<N | 'help' | 'version'>, message: string): void {
    if (this.argv.length === 0 || this.has('help')) this.exitWithUsage(message);
    if (this.has('version')) {
      this.print(versionLines[this.version](this.profile));
      this.exit(0);
    }
  }

  /** Ends the tool if one of these options is missing (checkRequiredArgs). */
  require(...names: readonly N[]): void {
    for (const name of names) {
      if (!this.has(name)) this.exitWithUsage(`Missing required argument "[${name}]"`);
    }
  }

  /**
   * Ends the tool if `used` was given together with an option in `invalid` (checkInvalidArgs). The message names the
   * first such option, so `invalid` must have the same order as in the real tool.
   */
  forbidTogether(used: N, invalid: readonly N[]): void {
    const name = this.has(used) ? this.firstGiven(...invalid) : undefined;
    if (name === undefined) return;
    this.reading.conflict = [used, name];
    this.exitWithUsage(`Option "[${used}]" can't be used with option "[${name}]"`);
  }

  /**
   * Like `forbidTogether`, if all options in `used` were given (checkInvalidArgsSet). The message keeps their order.
   * @param trailing text that is added to the end of the message
   */
  forbidCombination(used: readonly N[], invalid: readonly N[], trailing = ''): void {
    const name = this.countGiven(...used) === used.length ? this.firstGiven(...invalid) : undefined;
    if (name === undefined) return;
    this.exitWithUsage(
      `Option combination "${combinationTexts[this.version](used)}" can't be used with option "[${name}]"${trailing}`,
    );
  }

  /** Ends the tool unless exactly one of these options was given (checkOneOfArgs of 4.3). */
  requireOneOf(...names: readonly N[]): void {
    if (this.countGiven(...names) === 1) return;
    this.exitWithUsage(
      `Exactly one of the following arguments is required: ${names.map((name) => `[${name}]`).join(', ')}`,
    );
  }

  private valueOrFail<V>(result: Result<V, JoptException>): V {
    return result.ok ? result.value : this.failWith(result.error);
  }
}

/** A tool that uses joptsimple: its options, and the function that reads their values. */
export interface Command<N extends string, O> {
  readonly options: readonly JoptOption<N>[];
  /** A line that is printed before parsing. */
  readonly banner?: OutputLine;
  /**
   * What the tool does if joptsimple throws an exception: it prints the usage text, or throws this other exception.
   * By default it does not catch joptsimple's exception.
   */
  readonly onParserException?: 'usage' | { readonly exception: string };
  /**
   * Whether the tool prints its usage text instead of an exception from its option checks. These checks end when `read`
   * calls `endOptionChecks`.
   */
  readonly exceptionsShowUsage?: boolean;
  /** Checks and reads the options, in the order of the real tool. */
  readonly read: (line: CommandLine<N>) => O;
}

/** Parses, checks and reads the arguments of a tool that uses joptsimple. */
export function parseCommandLine<N extends string, O>(
  argv: readonly string[],
  profile: ToolProfile,
  command: Command<N, O>,
): ParseOutcome<O> {
  const banner = command.banner === undefined ? [] : [command.banner];
  const reading: Reading = { argv, grammar: command.options, given: [], strayAt: [] };
  const parsed = parseJopt(command.options, argv, reading);
  if (!parsed.ok) {
    const { message } = parsed.error;
    if (command.onParserException === 'usage') {
      const lines = [...banner, ...usageLines(message, command.options)];
      return { kind: 'usage', lines, exitCode: 1, refusal: message, reading };
    }
    const exception = command.onParserException?.exception ?? parsed.error.exception;
    return { kind: 'error', lines: banner, exception, message, thrownIn: 'options', reading };
  }
  const line = new CommandLine(reading, command.options, parsed.value, profile, command.exceptionsShowUsage ?? false);
  line.lines.push(...banner);
  return { ...readOptions(line, command.read), reading };
}
