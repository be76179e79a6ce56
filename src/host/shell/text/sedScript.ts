import { CommandError, ShellLimit } from '../errors';
import { bracketExpression, escapedCharacter, Pattern, sedEscape, translatePattern } from './patterns';

/** 'last' is $, and 'previous' is the empty pattern. `step` belongs to 1~2, and `more` to +2. */
export type Address =
  | { readonly line: number; readonly step?: number }
  | { readonly more: number }
  | Pattern
  | 'previous'
  | 'last';

/** What the command s does. */
export interface Substitution {
  readonly pattern: Pattern | 'previous';
  readonly replacement: (match: RegExpExecArray) => string;
  /** The number of the first match to replace. */
  readonly first: number;
  readonly isGlobal: boolean;
  readonly prints: boolean;
}

/** One command of a script. */
export interface Instruction {
  readonly start: Address | undefined;
  readonly end: Address | undefined;
  readonly isNegated: boolean;
  readonly letter: string;
  /** The text, label, file or exit code. */
  text: string;
  substitution?: Substitution;
  translation?: ReadonlyMap<string, string>;
  /** The index of the label for a jump, or of the end of a block. */
  target?: number;
}

const unescaped = (text: string): string =>
  text.replace(new RegExp(String.raw`(${sedEscape})|\\(.?)`, 'gs'), (_, sequence, other) =>
    sequence ? escapedCharacter(sequence) : other,
  );

function inCase(text: string, mode: string): string {
  if (/u/i.test(mode)) return text.toUpperCase();
  return /l/i.test(mode) ? text.toLowerCase() : text;
}

function replacementOf(source: string, groupCount: number): Substitution['replacement'] {
  const parts = source.match(new RegExp(String.raw`${sedEscape}|\\.|&|[^\\&]+`, 'gs')) ?? [];
  const missing = parts.find((part) => /^\\\d$/.test(part) && Number(part[1]) > groupCount);
  if (missing) throw new CommandError(`invalid reference ${missing} on \`s' command's RHS`);
  const plainParts = parts.map(unescaped);
  return (match) => {
    let [result, mode, nextMode] = ['', '', ''];
    for (const [index, part] of parts.entries()) {
      const plain = plainParts[index]!;
      if (/^\\[ULE]$/.test(part)) mode = plain;
      else if (/^\\[ul]$/.test(part)) nextMode = plain;
      else {
        const text = inCase(/^(?:&|\\\d)$/.test(part) ? (match[Number(plain) || 0] ?? '') : plain, mode);
        result += inCase(text.slice(0, 1), nextMode) + text.slice(1);
        if (text !== '') nextMode = '';
      }
    }
    return result;
  };
}

class ScriptReader {
  private position = 0;

  constructor(
    private readonly script: string,
    private readonly isExtended: boolean,
  ) {}

  /** Returns undefined at the end. */
  next(): Instruction | undefined {
    this.take(/(?:[\s;]|#[^\n]*)*/y);
    if (this.position === this.script.length) return undefined;
    const start = this.address();
    const hasEnd = start !== undefined && this.take(/ *, */y);
    const end = hasEnd ? this.address() : undefined;
    if (hasEnd && end === undefined) throw new CommandError("unexpected `,'");
    const [, negation, letter = ''] = this.take(/[ \t]*(!?)[ \t]*(.?)/y)!;
    const instruction = { start, end, isNegated: negation === '!', letter, text: '' };
    this.readArguments(instruction);
    if (letter !== '{' && !this.take(/[ \t]*(?=[;\n}#]|$)/y)) throw new CommandError('extra characters after command');
    return instruction;
  }

  private readArguments(instruction: Instruction): void {
    const { letter } = instruction;
    if (letter === 's') this.readSubstitution(instruction);
    else if (letter === 'y') {
      const delimiter = this.take(/[^\\\n]?/y)![0];
      const [from, to] = [0, 1].map(() => [...unescaped(this.until(delimiter, "`y' command"))]) as [string[], string[]];
      if (from.length !== to.length) throw new CommandError("strings for `y' command are different lengths");
      instruction.translation = new Map(from.map((character, index) => [character, to[index]!]));
    } else if (/[aic]/.test(letter)) {
      const text = this.take(/[ \t]*(?:\\\n|\\(?!\n))?((?:\\.|[^\\\n])*)/sy)![1]!;
      if (text === '') throw new CommandError("expected \\ after `a', `c' or `i'");
      instruction.text = unescaped(text);
    } else if (/[rw]/.test(letter)) instruction.text = this.fileName();
    else if (/[:btT]/.test(letter)) instruction.text = this.take(/[ \t]*([^\s;}]*)/y)![1]!;
    else if (/[qQ]/.test(letter)) instruction.text = this.take(/[ \t]*(\d*)/y)![1]!;
    else if (/[eRWv]/.test(letter)) throw new ShellLimit(`this shell does not have the command \`${letter}'`);
    else if (!/[{}=dDFgGhHlnNpPxz]/.test(letter))
      throw new CommandError(letter ? `unknown command: \`${letter}'` : 'missing command');
  }

  private readSubstitution(instruction: Instruction): void {
    const delimiter = this.take(/[^\\\n]?/y)![0];
    const source = this.until(delimiter, "`s' command", bracketExpression);
    const replacement = this.until(delimiter, "`s' command");
    const [flags] = this.take(/[gpiImM\d ]*/y)!;
    if (this.take(/w/y)) instruction.text = this.fileName();
    const unknown = this.take(/[^\s;}#]/y)?.[0];
    if (unknown)
      throw unknown === 'e'
        ? new ShellLimit('this shell does not have the flag e')
        : new CommandError("unknown option to `s'");
    const pattern = this.pattern(source, flags);
    const groupCount =
      pattern === 'previous' ? 9 : new RegExp(`${pattern.expression.source}|`, 'u').exec('')!.length - 1;
    instruction.substitution = {
      pattern,
      replacement: replacementOf(replacement, groupCount),
      first: Number(/\d+/.exec(flags)?.[0] ?? 1),
      isGlobal: flags.includes('g'),
      prints: flags.includes('p'),
    };
  }

  private address(): Address | undefined {
    const [, plus, line, step] = this.take(/(\+?)(\d+)(?:~(\d+))?/y) ?? [];
    if (line)
      return plus ? { more: Number(line) } : { line: Number(line), ...(Number(step) > 0 && { step: Number(step) }) };
    if (this.take(/\$/y)) return 'last';
    const delimiter = this.take(/\/|\\./y)?.[0].at(-1);
    if (delimiter === undefined) return undefined;
    return this.pattern(this.until(delimiter, 'address regex', bracketExpression), this.take(/[IM]*/y)![0]);
  }

  private pattern(source: string, flags: string): Pattern | 'previous' {
    if (source === '') return 'previous';
    const translated = translatePattern(source, { program: 'sed', isExtended: this.isExtended });
    return new Pattern(translated, `u${/i/i.test(flags) ? 'i' : ''}${/m/i.test(flags) ? 'm' : ''}`);
  }

  /** Reads up to a delimiter. It does not count after a backslash, or inside a match of `protectedPart`. */
  private until(delimiter: string, subject: string, protectedPart = '(?!)'): string {
    const token = new RegExp(String.raw`\\.|${protectedPart}|[^\n]`, 'sy');
    let text = '';
    for (let part = this.take(token)?.[0]; part !== delimiter; part = this.take(token)?.[0]) {
      if (part === undefined) throw new CommandError(`unterminated ${subject}`);
      text += part === `\\${delimiter}` && delimiter !== '&' ? delimiter : part;
    }
    return text;
  }

  private fileName(): string {
    const name = this.take(/[ \t]*([^\n]+)/y)?.[1];
    if (name === undefined) throw new CommandError('missing filename in r/R/w/W commands');
    return name;
  }

  private take(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.position;
    const match = pattern.exec(this.script) ?? undefined;
    this.position += match?.[0].length ?? 0;
    return match;
  }
}

/** The commands of a script of sed. @throws CommandError */
export function parseSedScript(script: string, isExtended: boolean): readonly Instruction[] {
  const reader = new ScriptReader(script, isExtended);
  const instructions: Instruction[] = [];
  const openBlocks: Instruction[] = [];
  for (let next = reader.next(); next; next = reader.next()) {
    if (next.letter === '{') openBlocks.push(next);
    if (next.letter === '}' && openBlocks.length === 0) throw new CommandError("unexpected `}'");
    if (next.letter === '}') openBlocks.pop()!.target = instructions.length;
    instructions.push(next);
  }
  if (openBlocks.length > 0) throw new CommandError("unmatched `{'");
  for (const jump of instructions.filter(({ letter }) => /[btT]/.test(letter))) {
    const isLabel = ({ letter, text }: Instruction) => letter === ':' && text === jump.text;
    jump.target = jump.text === '' ? instructions.length : instructions.findIndex(isLabel);
    if (jump.target < 0) throw new CommandError(`can't find label for jump to \`${jump.text}'`);
  }
  return instructions;
}
