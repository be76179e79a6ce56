import { type Channel, Collector, sourceOf } from '../../channels';
import type { Context } from '../../context';
import { CommandError } from '../../errors';
import { runText } from '../../parse';
import { openToWrite } from '../../redirections';
import { runToEnd, subshellOf } from '../../subshell';
import { LineReader, Printer } from '../lines';
import { type Memory, requireKnownName } from './memory';
import { fatal, inputValue, numberOf, unescaped } from './values';

/** Carries out a word such as name=value. Returns false for any other word. */
export function assignWord(memory: Memory, word: string): boolean {
  const [, name, value = ''] = /^([a-z_]\w*)=(.*)$/is.exec(word) ?? [];
  if (name === undefined) return false;
  requireKnownName(name);
  memory.set(name, inputValue(unescaped(value)));
  return true;
}

/** The files and commands that a program reads and writes. A command runs only when its input is complete. */
export class AwkStreams {
  readonly output: Printer;
  private readonly writers = new Map<string, { readonly printer: Printer; readonly commandInput?: Collector }>();
  private readonly readers = new Map<string, { readonly reader: LineReader; readonly exitCode: number }>();
  private mainReader: LineReader | undefined;
  private usedArguments = 0;
  private hasHadFile = false;

  constructor(
    private readonly context: Context,
    private readonly memory: Memory,
  ) {
    this.output = new Printer(context);
  }

  /** The next record of the files on the command line. It is counted. */
  async nextRecord(): Promise<string | undefined> {
    const { memory } = this;
    while (this.mainReader || this.openNextFile()) {
      const record = await this.readRecord(this.mainReader!);
      if (record !== undefined) {
        for (const name of ['NR', 'FNR']) memory.set(name, numberOf(memory.get(name)) + 1);
        return record;
      }
      this.skipFile();
    }
    return undefined;
  }

  skipFile(): void {
    this.mainReader = undefined;
  }

  /** The next record of a file (<) or a command (|). Returns null if the file cannot be opened. */
  async recordFrom(operator: string, name: string): Promise<string | undefined | null> {
    if (!this.readers.has(name)) {
      const sink = new Collector();
      const exitCode = operator === '|' ? await this.run(name, [1, { sink }]) : 0;
      const context = operator === '|' ? this.with(0, { source: sourceOf(sink.bytes()) }) : this.context;
      try {
        this.readers.set(name, { reader: new LineReader(context, operator === '|' ? '-' : name, this), exitCode });
      } catch (error) {
        if (error instanceof CommandError) return null;
        throw error;
      }
    }
    return this.readRecord(this.readers.get(name)!.reader);
  }

  printerFor(operator: string, name: string): Printer {
    if (operator !== '|' && (name === '/dev/stdout' || name === '-')) return this.output;
    if (!this.writers.has(name)) {
      const commandInput = operator === '|' ? new Collector() : undefined;
      const channel = commandInput
        ? { sink: commandInput }
        : openToWrite(this.context, name, { append: operator === '>>' });
      this.writers.set(name, { printer: new Printer(this.with(1, channel)), ...(commandInput && { commandInput }) });
    }
    return this.writers.get(name)!.printer;
  }

  async flush(): Promise<void> {
    for (const { printer } of this.writers.values()) await printer.flush();
    await this.output.flush();
  }

  /** Returns the exit code of a command, or -1 if nothing with this name is open. */
  async close(name: string): Promise<number> {
    const [writer, reader] = [this.writers.get(name), this.readers.get(name)];
    await writer?.printer.flush();
    this.writers.delete(name);
    this.readers.delete(name);
    if (writer?.commandInput) return this.run(name, [0, { source: sourceOf(writer.commandInput.bytes()) }]);
    return writer ? 0 : (reader?.exitCode ?? -1);
  }

  async closeAll(): Promise<void> {
    await this.flush();
    for (const name of [...this.writers.keys()]) await this.close(name);
  }

  /** Runs a line of the shell, and returns its exit code. */
  async run(line: string, redirection?: readonly [descriptor: number, Channel]): Promise<number> {
    await this.flush();
    const subshell = subshellOf(redirection ? this.with(...redirection) : this.context);
    const exitCode = await runToEnd(subshell, () => runText(subshell, line));
    this.context.task.throwIfSignalled();
    return exitCode;
  }

  private with(descriptor: number, channel: Channel): Context {
    return { ...this.context, channels: new Map(this.context.channels).set(descriptor, channel) };
  }

  private openNextFile(): boolean {
    const { memory } = this;
    let name = '';
    while (name === '' && ++this.usedArguments < numberOf(memory.get('ARGC'))) {
      const word = memory.text(memory.array('ARGV').get(String(this.usedArguments)));
      if (!assignWord(memory, word)) name = word;
    }
    if (name === '' && this.hasHadFile) return false;
    this.hasHadFile = true;
    memory.set('FILENAME', name || '-');
    memory.set('FNR', 0);
    try {
      this.mainReader = new LineReader(this.context, name || '-', this);
    } catch (error) {
      throw error instanceof CommandError ? fatal(`cannot open ${error.message}`) : error;
    }
    return true;
  }

  /** An empty RS stands for empty lines, and one of several characters for a pattern. */
  private async readRecord(reader: LineReader): Promise<string | undefined> {
    const separator = this.memory.setting('RS');
    if (separator !== '')
      return reader.next(separator.length === 1 ? separator : this.memory.pattern(separator).expression);
    const paragraph = (await reader.next(/\n\n+/g))?.replace(/^\n+|\n$/g, '');
    return paragraph === '' ? this.readRecord(reader) : paragraph;
  }
}
