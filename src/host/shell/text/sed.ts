import { unlessFailed } from '../../../base/unlessFailed';
import { Collector, type Sink } from '../channels';
import { parseGnuOptions } from '../commands/options';
import { type Command, type Context, printError } from '../context';
import { CommandError, usageExitCode } from '../errors';
import { bytesOf, textOf } from '../rawBytes';
import { openToWrite } from '../redirections';
import { escapeLetters, LineReader, orInput, Printer, readNamed } from './lines';
import { Pattern } from './patterns';
import { type Address, type Instruction, parseSedScript } from './sedScript';

const longNames = {
  expression: 'e',
  file: 'f',
  'in-place': 'i',
  'null-data': 'z',
  quiet: 'n',
  'regexp-extended': 'E',
  separate: 's',
  silent: 'n',
  unbuffered: 'u',
};

/** What follows a command: the next one, a jump to an index, or the end of the script for this line. */
type Flow = undefined | number | 'print' | 'delete' | 'restart';

const listedEscapes: Readonly<Record<number, string>> = { ...escapeLetters, 92: '\\' };

/** A line as the command l shows it. */
function listed(text: string): string {
  const parts = Array.from(bytesOf(text), (byte) => {
    if (byte >= 0x20 && byte < 0x7f && !listedEscapes[byte]) return String.fromCharCode(byte);
    return `\\${listedEscapes[byte] ?? byte.toString(8).padStart(3, '0')}`;
  });
  const rows = [''];
  for (const part of parts) rows.push(...(rows.at(-1)!.length + part.length > 69 ? [part] : [rows.pop() + part]));
  return `${rows.join('\\\n')}$`;
}

class Editor {
  /** It is set when the script has quit. */
  exitCode: number | undefined;
  hasMissingFile = false;
  private names: string[] = [];
  private name = '';
  private reader: LineReader | undefined;
  private printer!: Printer;
  private space = '';
  private held = '';
  private number = 0;
  private lacksEnd = false;
  private owesEnd = false;
  private hasReplaced = false;
  private appended = '';
  private lastPattern: Pattern | undefined;
  /** The ranges that have begun, with the number of their first line. */
  private readonly openRanges = new Map<Instruction, number>();
  private readonly files = new Map<string, Sink | undefined>();

  constructor(
    private readonly context: Context,
    private readonly script: readonly Instruction[],
    private readonly isQuiet: boolean,
    private readonly separator: string,
  ) {
    for (const { letter, text } of script) {
      if (/[ws]/.test(letter) && text !== '') this.files.set(text, openToWrite(context, text, { append: false }).sink);
    }
  }

  /** Takes the files as one text. */
  async edit(names: readonly string[], printer: Printer): Promise<void> {
    [this.names, this.printer, this.number, this.owesEnd] = [[...names], printer, 0, false];
    this.openRanges.clear();
    for (const each of this.script)
      if (isLine(each.start) && each.start.line === 0 && !each.start.step) this.openRanges.set(each, 0);
    let flow: Flow;
    while (this.exitCode === undefined && (flow === 'restart' || (await this.readLine()))) {
      this.hasReplaced = false;
      flow = await this.runScript();
      if (flow === 'print' && !this.isQuiet) await this.printSpace();
      await this.printAppended();
    }
    await printer.flush();
  }

  private async isAtEnd(): Promise<boolean> {
    while (!this.reader || (await this.reader.isAtEnd())) {
      const name = this.names.shift();
      if (name === undefined) return true;
      try {
        this.reader = new LineReader(this.context, name, this.printer);
        this.name = name;
      } catch (error) {
        if (!(error instanceof CommandError)) throw error;
        printError(this.context, `sed: can't read ${error.message}\n`);
        this.hasMissingFile = true;
      }
    }
    return false;
  }

  private async readLine(start = ''): Promise<boolean> {
    if (await this.isAtEnd()) return false;
    await this.printAppended();
    this.space = start + (await this.reader!.next(this.separator));
    this.lacksEnd = this.reader!.lacksEnd;
    this.number++;
    return true;
  }

  /** A last line without a line end gets one only if more output follows. */
  private print(text: string, lacksEnd = false): Promise<void> {
    const start = this.owesEnd ? this.separator : '';
    this.owesEnd = lacksEnd;
    return this.printer.write(start + text);
  }

  private printSpace(): Promise<void> {
    return this.print(this.space + (this.lacksEnd ? '' : this.separator), this.lacksEnd);
  }

  private async printAppended(): Promise<void> {
    if (this.appended !== '') await this.print(this.appended);
    this.appended = '';
  }

  private async runScript(): Promise<Flow> {
    for (let index = 0; index < this.script.length; index++) {
      const instruction = this.script[index]!;
      const isSelected = instruction.start === undefined || (await this.isInRange(instruction));
      if (isSelected === instruction.isNegated) {
        if (instruction.letter === '{') index = instruction.target!;
        continue;
      }
      const flow = await this.run(instruction);
      if (typeof flow === 'string') return flow;
      if (flow === undefined) continue;
      index = flow;
      await this.context.task.takeBreak();
    }
    return 'print';
  }

  private async isInRange(instruction: Instruction): Promise<boolean> {
    const { start, end } = instruction;
    const firstLine = this.openRanges.get(instruction);
    if (firstLine === undefined && !(await this.matches(start!))) return false;
    if (end === undefined) return true;
    let lastLine = isLine(end) ? end.line : undefined;
    if (typeof end === 'object' && 'more' in end) lastLine = (firstLine ?? this.number) + end.more;
    const mayEnd = firstLine !== undefined || end === 'last';
    if (lastLine === undefined ? mayEnd && (await this.matches(end)) : this.number >= lastLine)
      this.openRanges.delete(instruction);
    else this.openRanges.set(instruction, firstLine ?? this.number);
    return firstLine === undefined || this.number <= (lastLine ?? this.number);
  }

  private async matches(address: Address): Promise<boolean> {
    if (address === 'last') return this.isAtEnd();
    if (address === 'previous' || address instanceof Pattern) return this.use(address).test(this.space);
    if (!isLine(address)) throw new CommandError('invalid usage of +N or ~N as first address');
    const distance = this.number - address.line;
    return address.step ? distance >= 0 && distance % address.step === 0 : distance === 0;
  }

  private use(pattern: Pattern | 'previous'): Pattern {
    if (pattern !== 'previous') this.lastPattern = pattern;
    if (!this.lastPattern) throw new CommandError('no previous regular expression');
    return this.lastPattern;
  }

  private async run(instruction: Instruction): Promise<Flow> {
    const { letter, text, target } = instruction;
    const { space, held, separator, hasReplaced } = this;
    switch (letter) {
      case 's':
        return this.substitute(instruction);
      case 'b':
        return target;
      case 't':
      case 'T':
        this.hasReplaced = false;
        return hasReplaced === (letter === 't') ? target : undefined;
      case 'c':
        if (!this.openRanges.has(instruction)) await this.print(`${text}\n`);
        return 'delete';
      case 'd':
        return 'delete';
      case 'D':
        this.space = space.slice(space.indexOf(separator) + 1);
        return space.includes(separator) ? 'restart' : 'delete';
      case 'n':
        if (!this.isQuiet) await this.printSpace();
        return (await this.readLine()) ? undefined : 'delete';
      case 'N':
        return (await this.readLine(space + separator)) ? undefined : 'print';
      case 'q':
      case 'Q':
        this.exitCode = Number(text);
        return letter === 'q' ? 'print' : 'delete';
    }
    if (letter === 'p') await this.printSpace();
    else if (letter === 'P') await this.print(space.split(separator)[0] + separator);
    else if (letter === 'i') await this.print(`${text}\n`);
    else if (letter === '=') await this.print(`${this.number}\n`);
    else if (letter === 'F') await this.print(`${this.name}\n`);
    else if (letter === 'l') await this.print(`${listed(space)}\n`);
    else if (letter === 'a') this.appended += `${text}\n`;
    else if (letter === 'r') this.appended += await readNamed(this.context, text).then(textOf, () => '');
    else if (letter === 'w') await this.writeSpace(text);
    else if (letter === 'g') this.space = held;
    else if (letter === 'G') this.space += separator + held;
    else if (letter === 'h') this.held = space;
    else if (letter === 'H') this.held += separator + space;
    else if (letter === 'x') [this.space, this.held] = [held, space];
    else if (letter === 'z') this.space = '';
    else if (letter === 'y')
      this.space = Array.from(space, (each) => instruction.translation!.get(each) ?? each).join('');
    return undefined;
  }

  private async substitute({ substitution, text: file }: Instruction): Promise<undefined> {
    const { pattern, replacement, first, isGlobal, prints } = substitution!;
    let hasReplaced = false;
    this.space = this.use(pattern).replace(this.space, (match, number) => {
      if (number < first || (number > first && !isGlobal)) return undefined;
      hasReplaced = true;
      return replacement(match);
    });
    this.hasReplaced ||= hasReplaced;
    if (hasReplaced && prints) await this.printSpace();
    if (hasReplaced && file !== '') await this.writeSpace(file);
  }

  private async writeSpace(file: string): Promise<void> {
    await this.printer.flush();
    this.files.get(file)?.write(bytesOf(this.space + this.separator));
  }
}

const isLine = (address: Address | undefined): address is Extract<Address, { line: number }> =>
  typeof address === 'object' && 'line' in address;

/** The file changes only after the whole script has run. */
async function editInPlace(context: Context, editor: Editor, name: string, suffix: string): Promise<void> {
  const sink = new Collector();
  const hadMissingFile = editor.hasMissingFile;
  editor.hasMissingFile = false;
  await editor.edit([name], new Printer({ ...context, channels: new Map([[1, { sink }]]) }));
  if (editor.hasMissingFile) return;
  editor.hasMissingFile = hadMissingFile;
  const write = (file: string, bytes: Uint8Array) => openToWrite(context, file, { append: false }).sink?.write(bytes);
  const original = await readNamed(context, name);
  if (suffix !== '') write(suffix.includes('*') ? suffix.replaceAll('*', name) : name + suffix, original);
  try {
    write(name, sink.bytes());
  } catch (error) {
    // A full disk has room for the old content again, because the write has emptied the file.
    unlessFailed(() => write(name, original));
    throw error;
  }
}

/** GNU's sed, without the commands e, R and W. */
export const sed: Command = async (context, args) => {
  const { options, operands, list } = parseGnuOptions(args, 'Ee:f:i::nrsuz', longNames);
  const names = [...operands];
  const scripts: string[] = [];
  for (const [letter, value] of list) {
    if (letter === 'e' || letter === 'f')
      scripts.push(letter === 'e' ? value : textOf(await readNamed(context, value)));
  }
  if (scripts.length === 0) scripts.push(...names.splice(0, 1));
  if (scripts.length === 0) throw new CommandError('usage: sed SCRIPT [FILE]...');
  const script = parseSedScript(scripts.join('\n'), options.has('E') || options.has('r'));
  const suffix = options.get('i');
  if (suffix !== undefined && names.length === 0) throw new CommandError('no input files');
  const editor = new Editor(context, script, options.has('n'), options.has('z') ? '\0' : '\n');
  const isSeparate = suffix !== undefined || options.has('s');
  for (const group of isSeparate ? orInput(names).map((name) => [name]) : [orInput(names)]) {
    if (editor.exitCode !== undefined) break;
    if (suffix === undefined) await editor.edit(group, new Printer(context));
    else await editInPlace(context, editor, group[0]!, suffix);
  }
  return editor.exitCode || (editor.hasMissingFile ? usageExitCode : 0);
};
