import { concatBytes, toText } from '../../../base/bytes';
import { Collector, type Source } from '../channels';
import { type Context, chunksOf, inputOf, print, printError } from '../context';
import { CommandError } from '../errors';
import { noteSource } from '../leads';
import { bytesOf, textOf } from '../rawBytes';
import { openToRead } from '../redirections';
import { noteCommandError } from '../watching';

/** The name - stands for standard input. @throws CommandError */
export function sourceNamed(context: Context, name: string): Source {
  if (name === '-') return inputOf(context);
  try {
    const { source } = openToRead(context, name);
    if (!source) throw new CommandError(`${name}: Bad file descriptor`);
    noteSource(context, source);
    return source;
  } catch (error) {
    // Each program words this error itself.
    if (error instanceof CommandError) noteCommandError(context, context.watch?.step.words[0] ?? '', error);
    throw error;
  }
}

/** The pieces of a file or of standard input, until the end or until the reader of the output has gone. */
export function chunksNamed(context: Context, name: string): AsyncIterable<Uint8Array> {
  return chunksOf(context, sourceNamed(context, name), { onlyForOutput: true });
}

/** All bytes of a file or of standard input. @throws CommandError */
export async function readNamed(context: Context, name: string): Promise<Uint8Array> {
  const collector = new Collector();
  for await (const chunk of chunksOf(context, sourceNamed(context, name))) collector.write(chunk);
  return collector.bytes();
}

/** The files that a program reads. Without any, it reads standard input. */
export const orInput = (names: readonly string[]): readonly string[] => (names.length > 0 ? names : ['-']);

/** Runs an action for each file, and goes on after a failure. Returns the exit code. */
export async function forEachFile(
  context: Context,
  program: string,
  names: readonly string[],
  action: (name: string) => Promise<void> | void,
): Promise<number> {
  let exitCode = 0;
  for (const name of names) {
    try {
      await action(name);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      noteCommandError(context, program, error);
      printError(context, `${program}: ${error.message}\n`);
      exitCode = 1;
    }
  }
  return exitCode;
}

const maxKeptLength = 1 << 13;

/** Collects small pieces of output. */
export class Printer {
  private text = '';

  constructor(private readonly context: Context) {}

  async write(text: string): Promise<void> {
    this.text += text;
    if (this.text.length < maxKeptLength) return;
    await this.flush();
    await this.context.task.takeBreak();
  }

  async flush(): Promise<void> {
    const { text } = this;
    this.text = '';
    await print(this.context, bytesOf(text));
  }
}

/** The number of bytes at the end that may be the beginning of a character. */
function unfinishedLength(bytes: Uint8Array): number {
  const end = toText(bytes.subarray(-3), 'latin1');
  return /(?:[\xc2-\xf4]|[\xe0-\xf4][\x80-\xbf]|[\xf0-\xf4][\x80-\xbf]{2})$/.exec(end)?.[0].length ?? 0;
}

/** Reads lines as they arrive. */
export class LineReader {
  /** Whether the last line had no separator. */
  lacksEnd = false;
  private readonly chunks: AsyncIterator<Uint8Array>;
  private text = '';
  private position = 0;
  private unfinished: Uint8Array = new Uint8Array();

  /** @param printer is flushed before each wait. @throws CommandError */
  constructor(
    context: Context,
    name: string,
    private readonly printer?: Pick<Printer, 'flush'>,
  ) {
    this.chunks = chunksNamed(context, name)[Symbol.asyncIterator]();
  }

  /** Returns undefined at the end. A pattern needs the flag g. */
  async next(separator: string | RegExp = '\n'): Promise<string | undefined> {
    let found = this.find(separator);
    while (!found && (await this.readMore())) found = this.find(separator);
    const [start, end] = found ?? [this.text.length, this.text.length];
    if (end === this.position) return undefined;
    const line = this.text.slice(this.position, start);
    this.position = end;
    this.lacksEnd = !found;
    return line;
  }

  async isAtEnd(): Promise<boolean> {
    while (this.position === this.text.length) if (!(await this.readMore())) return true;
    return false;
  }

  private find(separator: string | RegExp): readonly [start: number, end: number] | undefined {
    if (typeof separator === 'string') {
      const start = this.text.indexOf(separator, this.position);
      return start < 0 ? undefined : [start, start + separator.length];
    }
    separator.lastIndex = this.position;
    const match = separator.exec(this.text);
    return match?.[0] ? [match.index, separator.lastIndex] : undefined;
  }

  private async readMore(): Promise<boolean> {
    await this.printer?.flush();
    const { value, done } = await this.chunks.next();
    const bytes = done ? this.unfinished : concatBytes([this.unfinished, value]);
    const end = bytes.length - (done ? 0 : unfinishedLength(bytes));
    this.unfinished = bytes.subarray(end);
    this.text = this.text.slice(this.position) + textOf(bytes.subarray(0, end));
    this.position = 0;
    return bytes.length > 0;
  }
}

/** The letters of C's escapes, by the byte. */
export const escapeLetters = { 7: 'a', 8: 'b', 9: 't', 10: 'n', 11: 'v', 12: 'f', 13: 'r' } as const;
