/** Java's `PatternSyntaxException`. It is thrown only within this folder. */
export class PatternSyntaxError extends Error {
  /**
   * Creates the exception's getMessage(): the error, the pattern, and a caret below the position if it is within the
   * pattern.
   */
  constructor(description: string, pattern: string, index: number) {
    const location = index >= 0 ? ` near index ${index}` : '';
    const caret = index >= 0 && index < pattern.length ? `\n${pattern.slice(0, index).replace(/[^\t]/g, ' ')}^` : '';
    super(`${description}${location}\n${pattern}${caret}`);
  }
}

/** The letters of inline flags such as `(?i)`. Only i, s, d and x have an effect here. */
export type PatternFlag = 'i' | 'm' | 's' | 'd' | 'u' | 'c' | 'x' | 'U';

/**
 * The limit for nested groups `(...)` and character classes `[...]`. JDK 17 overflows its stack at a depth that differs
 * between runs: 900 to 1600 groups, or 3000 to 4000 classes.
 */
const maxDepth = 1200;

/** Reads a Java pattern by code points. After the end of the pattern it returns empty strings. */
export class PatternReader {
  /** An index into `characters`. */
  position = 0;
  private depth = 0;
  flags: ReadonlySet<PatternFlag> = new Set();
  readonly characters: readonly string[];

  constructor(readonly pattern: string) {
    this.characters = Array.from(expandQuotedParts(pattern));
  }

  get isAtEnd(): boolean {
    return this.position >= this.characters.length;
  }

  /** Returns the character at an offset from the current position. It skips nothing, even with the flag (?x). */
  peekWithoutSkipping(offset = 0): string {
    return this.characters[this.position + offset] ?? '';
  }

  /** Returns the current character. With the flag (?x) it first skips white space and comments. */
  peek(): string {
    this.skipWhitespace();
    return this.peekWithoutSkipping();
  }

  read(): string {
    const character = this.peek();
    this.position++;
    return character;
  }

  advanceAndPeek(): string {
    this.position++;
    return this.peek();
  }

  /** A group or a class begins. Checks the limit for nesting. */
  enterLevel(): void {
    if (++this.depth > maxDepth) throw this.error('Stack overflow during pattern compilation');
  }

  leaveLevel(): void {
    this.depth--;
  }

  /** Creates an error at the last character read, as Java's parser does. */
  error(description: string): PatternSyntaxError {
    return new PatternSyntaxError(description, this.pattern, this.position - 1);
  }

  private skipWhitespace(): void {
    if (!this.flags.has('x')) return;
    while (/^[\t-\r ]$/.test(this.peekWithoutSkipping()) || this.peekWithoutSkipping() === '#') {
      if (this.peekWithoutSkipping() === '#')
        while (!this.isAtEnd && !/^[\n\r]$/.test(this.peekWithoutSkipping())) this.position++;
      else this.position++;
    }
  }
}

/**
 * Removes \Q and \E, and puts a backslash before each ASCII character between them, except letters and digits. Java
 * does this before parsing, so positions in later errors count these backslashes.
 */
function expandQuotedParts(pattern: string): string {
  // A digit directly after \Q becomes a hexadecimal escape: 2 is `\x32`. Otherwise `\1\Q2` would become `\12`.
  const escapeAll = (text: string) => text.replace(/(?![a-zA-Z0-9])[\0-\x7f]/g, '\\$&').replace(/^\d/, '\\x3$&');
  return pattern.replace(/\\Q(.*?)(?:\\E|$)|\\./gs, (otherEscape, quoted: string | undefined) =>
    quoted === undefined ? otherEscape : escapeAll(quoted),
  );
}
