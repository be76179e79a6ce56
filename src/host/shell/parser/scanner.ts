import { WrongSyntax } from '../errors';
import type { Redirection, Statements } from '../syntax';

export interface Surroundings {
  readonly firstLine: number;
  aliasOf(name: string): string | undefined;
  warn(message: string, line: number): void;
}

/** The characters that end a word. */
export const wordEnds = ' \t\n;&|()<>';

const bareWord = /[^ \t\n;&|()<>]+/y;
const operator = /;;&?|;&|&&|\|\||<<|>>|./sy;

/** A position in a script. All patterns that it gets must have the flag `y`. */
export class Scanner {
  at = 0;
  /** The number of `$(` that are open. */
  private substitutionDepth = 0;
  private openHereDocuments: { readonly redirection: Redirection; readonly delimiter: string }[] = [];
  /** Each replaced alias, with the length of the text that follows its value. */
  private readonly aliases: { readonly name: string; readonly restLength: number; expandsNext: boolean }[] = [];
  private readonly counted = { at: 0, lineEnds: 0 };

  /** @param readStatements reads the commands inside a word, such as those of `$(...)` */
  constructor(
    private text: string,
    private readonly surroundings: Surroundings,
    private readonly readStatements: (scanner: Scanner) => Statements,
  ) {}

  /** The next character; '' at the end. */
  get next(): string {
    return this.text.charAt(this.at);
  }

  get line(): number {
    const { counted, text } = this;
    while (counted.at < this.at) if (text[counted.at++] === '\n') counted.lineEnds++;
    while (counted.at > this.at) if (text[--counted.at] === '\n') counted.lineEnds--;
    return this.surroundings.firstLine + counted.lineEnds;
  }

  sourceFrom(start: number): string {
    return this.text.slice(start, this.at);
  }

  peek(pattern: RegExp | string): string | undefined {
    if (typeof pattern === 'string') return this.text.startsWith(pattern, this.at) ? pattern : undefined;
    pattern.lastIndex = this.at;
    return pattern.exec(this.text)?.[0];
  }

  take(pattern: RegExp | string): string | undefined {
    const found = this.peek(pattern);
    this.at += found?.length ?? 0;
    return found;
  }

  /** Goes back if `read` returns undefined. */
  attempt<T>(read: () => T | undefined): T | undefined {
    const { at } = this;
    const result = read();
    if (result === undefined) this.at = at;
    return result;
  }

  /** Skips blanks, and a comment up to the end of its line. */
  skipBlanks(): void {
    this.take(/(?:[ \t]|\\\n)*(?:#[^\n]*)?/y);
  }

  skipEmptyLines(): void {
    while (this.takeLineEnd());
  }

  /** Also reads the here-documents that the line has begun. */
  takeLineEnd(): boolean {
    this.skipBlanks();
    const isTaken = this.take('\n') !== undefined;
    if (isTaken || this.next === '') {
      for (const { redirection, delimiter } of this.openHereDocuments.splice(0))
        this.readHereDocument(redirection, delimiter);
    }
    return isTaken;
  }

  /** The next word or operator as it was typed; '' at the end. */
  peekToken(): string {
    this.skipBlanks();
    return this.peek(bareWord)?.replace(/\\$/, '') || (this.peek(operator) ?? '');
  }

  takeToken(...tokens: readonly string[]): string | undefined {
    const token = this.peekToken();
    return tokens.includes(token) ? this.take(token) : undefined;
  }

  expect(token: string): void {
    if (!this.takeToken(token)) throw this.unexpected();
  }

  unexpected(): WrongSyntax {
    const token = this.peekToken().replace('\n', 'newline');
    const message = token ? `syntax error near unexpected token \`${token}'` : 'syntax error: unexpected end of file';
    return new WrongSyntax(message, this.line);
  }

  /** Takes the end of a quote or a bracket. Its error names the line of `start`, where the mistake usually is. */
  close(closer: string, start: number): void {
    if (this.take(closer)) return;
    if (this.next !== '') throw this.unexpected();
    this.at = start;
    throw new WrongSyntax(`unexpected EOF while looking for matching \`${closer}'`, this.line);
  }

  /** Reads the commands after `$(` or `<(`, and the closing parenthesis. */
  readSubstitution(): Statements {
    const { at, openHereDocuments } = this;
    this.openHereDocuments = [];
    this.substitutionDepth++;
    const body = this.readStatements(this);
    this.close(')', at);
    this.substitutionDepth--;
    this.openHereDocuments.unshift(...openHereDocuments);
    return body;
  }

  /** @param delimiter as it was typed */
  openHereDocument(redirection: Redirection, delimiter: string): void {
    this.openHereDocuments.push({ redirection, delimiter });
  }

  private readHereDocument(redirection: Redirection, typed: string): void {
    const delimiter = typed.replace(/\\(.)|'([^']*)'|"([^"]*)"/g, '$1$2$3');
    const isQuoted = delimiter !== typed;
    const startLine = Math.max(this.line - 1, 1);
    let text = '';
    for (;;) {
      if (this.next === '') {
        const problem = `here-document at line ${startLine} delimited by end-of-file (wanted \`${delimiter}')`;
        this.surroundings.warn(`warning: ${problem}`, this.line - Number(this.text.endsWith('\n')));
        break;
      }
      if (redirection.operator === '<<-') this.take(/\t+/y);
      if (this.substitutionDepth > 0 && this.peek(`${delimiter})`) && this.take(delimiter)) break;
      const line = this.take(isQuoted ? /[^\n]*/y : /(?:\\.|[^\n])*/sy);
      this.take('\n');
      if (line === delimiter) break;
      text += `${line}\n`;
    }
    redirection.hereDocument = { text, isQuoted };
  }

  /** Replaces the next word by its alias. An argument is replaced only after an alias that ends with a blank. */
  expandAliases(position: 'command' | 'argument'): void {
    this.skipBlanks();
    let isAllowed = position === 'command';
    while (this.aliases.length > 0 && this.text.length - this.at <= this.aliases.at(-1)!.restLength) {
      if (this.aliases.pop()!.expandsNext) isAllowed = true;
    }
    if (!isAllowed) return;
    const name = this.peekToken();
    const value = this.surroundings.aliasOf(name);
    if (value === undefined || this.aliases.some((alias) => alias.name === name)) return;
    const rest = this.text.slice(this.at + name.length);
    this.text = this.text.slice(0, this.at) + value + rest;
    this.aliases.push({ name, restLength: rest.length, expandsNext: /[ \t]$/.test(value) });
    this.expandAliases('command');
  }
}
