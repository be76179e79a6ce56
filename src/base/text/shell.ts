/** Quotes a text as one word for a POSIX shell. */
export function shellQuote(word: string): string {
  return `'${word.replaceAll("'", String.raw`'\''`)}'`;
}

/**
 * Joins words into a command line that a POSIX shell splits into the same words. Control characters are written in
 * bash's $'...', because they would break the line.
 */
export function shellText(words: readonly string[]): string {
  return words.map(shellWord).join(' ');
}

function shellWord(word: string): string {
  // zsh replaces a word that begins with = by the path of a program.
  if (/^(?!=.)[\w@%+=:,./-]+$/.test(word)) return word;
  // Inside single quotes, fish reads a backslash as an escape before another one or before the closing quote.
  if (!/[\u0000-\u001f\u007f]/u.test(word)) return `'${word.replaceAll(/'|\\(?=['\\]|$)/g, "'\\$&'")}'`;
  const escaped = [...word].map((character) => {
    const code = character.codePointAt(0)!;
    // An escape with three octal digits cannot end the quotes, even in a shell that does not know them.
    if (code < 0x20 || code === 0x7f || character === "'") return `\\${code.toString(8).padStart(3, '0')}`;
    return character === '\\' ? '\\\\' : character;
  });
  return `$'${escaped.join('')}'`;
}

/**
 * Quotes a text as one word for cmd and PowerShell. If they would expand it or end it early, it gets PowerShell's
 * single quotes, which cmd does not know.
 */
export function windowsQuote(word: string): string {
  return /["$%`]|\\$/.test(word) ? `'${word.replaceAll("'", "''")}'` : `"${word}"`;
}

/** Joins words into a command line for cmd and PowerShell. */
export function windowsText(words: readonly string[]): string {
  return words.map((word) => (/^[\p{L}\p{N}_+=:./\\-]+$/u.test(word) ? word : windowsQuote(word))).join(' ');
}

/** A value in the template of a command. It stays within one word, and a list gives a word for each entry. */
export type CommandValue = string | number | readonly (string | number)[];

/** A word of a template. The shell reads one that the template has itself, such as `&&`. */
export interface TemplateWord {
  readonly text: string;
  readonly hasValue: boolean;
}

export function templateWords(texts: readonly string[], values: readonly CommandValue[]): readonly TemplateWord[] {
  const valueMark = '\0';
  const remaining = [...values];
  const filled = (word: string): readonly string[] => {
    const value = remaining[0];
    if (word === valueMark && typeof value === 'object') return (remaining.shift() as typeof value).map(String);
    return [word.replaceAll(valueMark, () => String(remaining.shift()))];
  };
  const words = texts
    .join(valueMark)
    .split(' ')
    .filter((word) => word !== '');
  return words.flatMap((word) => filled(word).map((text) => ({ text, hasValue: word.includes(valueMark) })));
}

/**
 * The tag of a line for a POSIX shell, such as our own. The template's own text stays as it is, and each word with a
 * value is quoted. A command that a user reads has the tag `suggested`.
 */
export function shellLine(texts: TemplateStringsArray, ...values: readonly CommandValue[]): string {
  return templateWords(texts, values)
    .map(({ text, hasValue }) => (hasValue ? shellWord(text) : text))
    .join(' ');
}
