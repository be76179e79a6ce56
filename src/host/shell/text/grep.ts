import { type Arguments, parseGnuOptions, wholeNumber } from '../commands/options';
import { type Command, type Context, printError } from '../context';
import { CommandError, onFile, ShellLimit, usageExitCode } from '../errors';
import { bytesOf, textOf } from '../rawBytes';
import { hostPath } from '../shellPaths';
import { VisibleFiles } from '../visibleFiles';
import { LineReader, orInput, Printer, readNamed } from './lines';
import { afterNoWord, beforeNoWord, characterClass, literal, Pattern, translatePattern } from './patterns';

const longNames = {
  'after-context': 'A',
  'basic-regexp': 'G',
  'before-context': 'B',
  'byte-offset': 'b',
  color: 'color::',
  colour: 'color::',
  context: 'C',
  count: 'c',
  exclude: 'exclude:',
  'exclude-dir': 'exclude-dir:',
  'extended-regexp': 'E',
  file: 'f',
  'files-with-matches': 'l',
  'files-without-match': 'L',
  'fixed-strings': 'F',
  'ignore-case': 'i',
  include: 'include:',
  'invert-match': 'v',
  'line-buffered': 'a',
  'line-number': 'n',
  'line-regexp': 'x',
  'max-count': 'm',
  'no-filename': 'h',
  'no-group-separator': 'no-group-separator',
  'no-messages': 's',
  'only-matching': 'o',
  'perl-regexp': 'P',
  quiet: 'q',
  recursive: 'r',
  regexp: 'e',
  silent: 'q',
  text: 'a',
  'with-filename': 'H',
  'word-regexp': 'w',
};

const perlEscapes: Readonly<Record<string, string>> = { K: '(?<kept>)', A: '^', z: '$', Z: '$', e: '\u001b' };

/** Perl's expressions are nearly those of JavaScript. */
function translatePerl(source: string): string {
  const translateEscape = (all: string, character: string, isInClass: boolean) => {
    if (character === 'h') return isInClass ? ' \\t' : '[ \\t]';
    if (!/[a-z]/i.test(character)) return /\d/.test(character) ? all : literal(character);
    if (/[bBdDfknpPrsStwWx]/.test(character)) return all;
    if (perlEscapes[character]) return perlEscapes[character];
    throw new ShellLimit(`this shell does not have ${all} in patterns`, usageExitCode);
  };
  const token = /\\[pP]\{\w+\}|\\(.)|\[(\^?)(\]?(?:\[:\w+:\]|\\.|[^\]\\])*)\]|\{\d+,?\d*\}|([{}\]])/gs;
  return source.replace(token, (all, escaped, negation, content, bracket) => {
    if (escaped) return translateEscape(all, escaped, false);
    if (content === undefined) return bracket ? literal(bracket) : all;
    const items = content.replace(/\[:(\w+):\]|\\(.)|\]|(?<=\\[dsw])-/gs, (item: string, name = '', character = '') => {
      if (name) return characterClass(name);
      return character ? translateEscape(item, character, true) : literal(item);
    });
    return `[${negation}${items}]`;
  });
}

function patternOf(sources: readonly string[], { options }: Arguments): Pattern {
  const isPerl = options.has('P');
  const translate = (source: string) => {
    if (options.has('F')) return literal(source);
    if (isPerl) return translatePerl(source.replace(/^\(\?i\)/, ''));
    if (sources.length > 1 && /\\[1-9]/.test(source))
      throw new ShellLimit('this shell has back-references only in a single pattern', usageExitCode);
    return translatePattern(source, { program: 'grep', isExtended: options.has('E') });
  };
  const choice = sources.length > 0 ? sources.map(translate).join('|') : '(?!)';
  const edges = options.has('w') ? [afterNoWord, beforeNoWord] : ['', ''];
  const [start, end] = options.has('x') ? ['^', '$'] : edges;
  const ignoresCase = options.has('i') || (isPerl && sources[0]?.startsWith('(?i)'));
  const flags = `u${ignoresCase ? 'i' : ''}${isPerl ? 'd' : ''}`;
  return new Pattern(`${start}(?:${choice})${end}`, flags, !isPerl && choice.includes('|'));
}

/** The files below the operands, without those that an option leaves out. */
async function filesBelow(context: Context, names: readonly string[], { valuesOf }: Arguments): Promise<string[]> {
  const visible = new VisibleFiles(context);
  const wildcards = (glob: string) =>
    glob.replace(/[.+^$(){}|]/g, '\\$&').replace(/[*?]/g, (mark) => (mark === '*' ? '.*' : '.'));
  const isIn = (option: string, name: string) =>
    valuesOf(option).some((glob) => new RegExp(`(?:^|/)${wildcards(glob).replace('[!', '[^')}$`).test(name));
  const found: string[] = [];
  const walk = async (name: string): Promise<void> => {
    await context.task.takeBreak();
    const path = hostPath(context.state, name || '.');
    if (!visible.exists(path) || !visible.status(path).isDirectory()) {
      if (!isIn('exclude', name) && (valuesOf('include').length === 0 || isIn('include', name))) found.push(name);
      return;
    }
    const entries = isIn('exclude-dir', name) ? [] : onFile(name, () => visible.list(path)).toSorted();
    const { files, paths } = context.state.system;
    const isLink = (entry: string) => files.entryIfExists(paths.join(path, entry))?.isSymbolicLink();
    for (const entry of entries) if (!isLink(entry)) await walk(name.replace(/(?<=[^/])$/, '/') + entry);
  };
  for (const name of names.length > 0 ? names : ['']) await walk(name);
  return found;
}

/** Searches files one after the other. */
class Search {
  private readonly printer: Printer;
  private readonly options: Arguments['options'];
  private hasPrinted = false;

  constructor(
    private readonly context: Context,
    private readonly pattern: Pattern,
    { options }: Arguments,
    private readonly showsNames: boolean,
  ) {
    this.printer = new Printer(context);
    this.options = options;
  }

  /** Returns the number of selected lines. */
  async inFile(name: string): Promise<number> {
    const { options, printer } = this;
    const shownName = name === '-' ? '(standard input)' : name;
    const count = await this.select(new LineReader(this.context, name, printer), shownName);
    if (options.has('q')) return count;
    if (options.has('l') || options.has('L'))
      await printer.write(count > 0 === options.has('l') ? `${shownName}\n` : '');
    else if (options.has('c')) await printer.write(`${this.showsNames ? `${shownName}:` : ''}${count}\n`);
    await printer.flush();
    return count;
  }

  private async select(reader: LineReader, name: string): Promise<number> {
    const { options, pattern } = this;
    const has = (letters: string) => [...letters].some((letter) => options.has(letter));
    const [before, after] = ['B', 'A'].map((letter) => wholeNumber(options.get(letter) ?? options.get('C') ?? '0'));
    const maxCount = has('qlL') ? 1 : wholeNumber(options.get('m') ?? '-1');
    const [isSilent, hasGroups] = [has('qlLc'), has('ABC') && !options.has('no-group-separator')];
    const earlier: Line[] = [];
    let [count, number, offset, lastShown, shownUntil] = [0, 0, 0, -1, 0];
    while (count !== maxCount || number < shownUntil) {
      const text = await reader.next();
      if (text === undefined) break;
      const isSelected = count !== maxCount && pattern.test(text) !== options.has('v');
      earlier.push({ text, name, number: ++number, offset, isSelected });
      if (options.has('b')) offset += bytesOf(text).length + 1;
      if (isSelected) count++;
      if (isSelected && !isSilent) shownUntil = number + after!;
      if (number <= shownUntil) {
        if (hasGroups && this.hasPrinted && earlier[0]!.number > lastShown + 1) await this.printer.write('--\n');
        for (const line of earlier.splice(0)) await this.printer.write(this.shown(line));
        [lastShown, this.hasPrinted] = [number, true];
      } else if (earlier.length > before!) earlier.shift();
    }
    return count;
  }

  private shown({ text, name, number, offset, isSelected }: Line): string {
    const { options, pattern } = this;
    const prefix = (start: number) =>
      [
        this.showsNames && name,
        options.has('n') && number,
        options.has('b') && offset + bytesOf(text.slice(0, start)).length,
      ]
        .map((part) => (part === false ? '' : part + (isSelected ? ':' : '-')))
        .join('');
    if (!options.has('o')) return `${prefix(0)}${text}\n`;
    return Array.from(isSelected ? pattern.matches(text) : [], (match) => {
      const start = match.indices?.groups?.kept?.[0] ?? match.index;
      const part = text.slice(start, match.index + match[0].length);
      return part && `${prefix(start)}${part}\n`;
    }).join('');
  }
}

interface Line {
  readonly text: string;
  readonly name: string;
  readonly number: number;
  readonly offset: number;
  readonly isSelected: boolean;
}

/** It prints no colours, and takes a binary file as text. */
export const grep: Command = async (context, args) => {
  const given = parseGnuOptions(args, 'A:B:C:EFGHILPRabce:f:hilm:noqrsvwx', longNames, 'C');
  const { options, valuesOf } = given;
  const names = [...given.operands];
  const texts = options.has('e') || options.has('f') ? [...valuesOf('e')] : names.splice(0, 1);
  if (texts.length === 0 && !options.has('f')) throw new CommandError('usage: grep PATTERN [FILE]...', usageExitCode);
  for (const name of valuesOf('f')) {
    const text = textOf(await readNamed(context, name));
    if (text !== '') texts.push(text.replace(/\n$/, ''));
  }
  const pattern = patternOf(
    texts.flatMap((text) => text.split('\n')),
    given,
  );
  const files = options.has('r') || options.has('R') ? await filesBelow(context, names, given) : orInput(names);
  const hasSeveral = names.length > 1 || files[0] !== orInput(names)[0];
  const search = new Search(context, pattern, given, options.has('H') || (hasSeveral && !options.has('h')));
  let [isFound, hasFailed] = [false, false];
  for (const name of files) {
    try {
      isFound = (await search.inFile(name)) > 0 || isFound;
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      if (!options.has('s')) printError(context, `grep: ${error.message}\n`);
      hasFailed = true;
    }
    if (isFound && options.has('q')) return 0;
  }
  return hasFailed ? usageExitCode : Number(!isFound);
};
