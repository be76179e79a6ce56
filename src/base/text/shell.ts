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
  if (/^[\w@%+=:,./-]+$/.test(word)) return word;
  if (!/[\u0000-\u001f\u007f]/u.test(word)) return shellQuote(word);
  const escaped = [...word].map((character) => {
    const code = character.codePointAt(0)!;
    // A control character becomes an escape with three octal digits.
    if (code < 0x20 || code === 0x7f) return `\\${code.toString(8).padStart(3, '0')}`;
    return character === '\\' || character === "'" ? `\\${character}` : character;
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
