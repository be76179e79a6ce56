import { fileReadError, type JavaException } from '../../base/jvm/exception';
import { parseProperties } from '../../base/jvm/properties';
import { err, ok, type Result } from '../../base/result';
import type { Properties } from './keyValues';
import type { BootstrapOptions, CreatedClient, OutputLine, ParseError, ParseOutcome } from './parseOutcome';

/** Reads a text file; undefined if there is none. Java reads properties as ISO-8859-1 (`latin1`). */
export type ReadFile = (path: string, encoding?: 'utf8' | 'latin1') => string | undefined;

type EarlyExit = Exclude<ParseOutcome<never>, { kind: 'ok' }>;

/** Ends a tool from within nested checks, as `Exit.exit` and exceptions do in Java. `readOptions` catches it. */
class ReadingEnded extends Error {
  constructor(readonly outcome: EarlyExit) {
    super(outcome.kind);
  }
}

/** Collects a tool's output while it reads its arguments. Also has methods that end the tool. */
export class OptionsReader {
  readonly lines: OutputLine[] = [];
  private phase: ParseError['thrownIn'] = 'options';
  private client: CreatedClient | undefined;

  print(text: string, stream: OutputLine['stream'] = 'stdout'): void {
    this.lines.push({ stream, text });
  }

  /**
   * Marks the point at which the real tool has checked its options and starts its work (the command). Later exceptions
   * count as errors of the command. This matters because tools print the two kinds of errors differently.
   */
  endOptionChecks(): void {
    this.phase = 'command';
  }

  /** Marks the point at which the real tool creates its admin client. A failure there hides all later mistakes. */
  markClientCreation(options: BootstrapOptions): void {
    if ((options.bootstrapServer ?? options.bootstrapController) === undefined) return;
    this.client = { options, linesBefore: [...this.lines], thrownIn: this.phase };
  }

  get hasEndedOptionChecks(): boolean {
    return this.phase === 'command';
  }

  /** Ends the tool with a Java exception of the class `exception`. */
  fail(exception: string, message: string | null): never {
    this.failWith({ exception, message });
  }

  /** Ends the tool with an exception that may have a cause. */
  failWith(thrown: JavaException): never {
    throw new ReadingEnded({ ...thrown, kind: 'error', lines: this.lines, thrownIn: this.phase, client: this.client });
  }

  /**
   * Runs `read` now, but returns its Java exception instead of throwing it. The real tool reads this value later, so
   * the command throws the exception when it needs the value.
   */
  deferError<T>(read: () => T): Result<T, JavaException> {
    try {
      return ok(read());
    } catch (ended) {
      if (ended instanceof ReadingEnded && ended.outcome.kind === 'error') return err(ended.outcome);
      throw ended;
    }
  }

  illegalArgument(message: string): never {
    this.fail('java.lang.IllegalArgumentException', message);
  }

  /**
   * Ends the tool, as `Exit.exit` does. The collected lines are still printed. The outcome has the kind 'usage' even if
   * the lines are not a usage text.
   */
  exit(exitCode: number, refusal?: string): never {
    throw new ReadingEnded({ kind: 'usage', lines: this.lines, exitCode, refusal, client: this.client });
  }

  /** Reads a properties file (Utils.loadProps). Without a path the result is empty. */
  loadProperties(path: string | undefined, readFile: ReadFile): Properties {
    if (path === undefined) return new Map();
    const parsed = parseProperties(readFile(path, 'latin1') ?? this.failWith(fileReadError(path)));
    return parsed.ok ? parsed.value : this.illegalArgument(parsed.error.message);
  }
}

/** Runs a tool's `read` function. Returns its options, or the exit code or exception with which it ended the tool. */
export function readOptions<T extends OptionsReader, O>(reader: T, read: (reader: T) => O): ParseOutcome<O> {
  try {
    const options = read(reader);
    return { kind: 'ok', lines: reader.lines, options };
  } catch (ended) {
    if (ended instanceof ReadingEnded) return ended.outcome;
    throw ended;
  }
}
