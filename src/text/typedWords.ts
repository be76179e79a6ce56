/** A partly typed command line, split into words as a shell does. */
export interface TypedWords {
  readonly words: readonly string[];
  /** The user is still typing the last word: no space follows it, or a quote is not closed. */
  readonly isOpen: boolean;
  /** The line has an unclosed quote or uses a shell feature, such as a pipe, a redirection, a variable or a glob. */
  readonly needsShell: boolean;
}

const shellCharacters = /[|&;<>()$`*?[\]{}~#!\n]/;

/** Whether the text has no character that needs quotes in a shell. This is also true for the empty text. */
export const isPlainWord = (text: string): boolean => !/[\s\\'"|&;<>()$`*?[\]{}~#!\p{C}]/u.test(text);

/** Whether the line ends in an unescaped backslash, so that the command continues on the next line. */
export const endsInBackslash = (line: string): boolean => /(?:^|[^\\])(?:\\\\)*\\$/.test(line);

/** Splits a line into words at spaces, with quotes and backslashes as in POSIX shells. */
export function splitShellWords(line: string): TypedWords {
  const words: string[] = [];
  let word: string | undefined;
  let quote: '"' | "'" | undefined;
  let needsShell = false;
  for (let at = 0; at < line.length; at++) {
    const char = line[at]!;
    if (char === '\\' && line[at + 1] === '\n' && quote !== "'") {
      at++;
      continue;
    }
    if (quote === "'" ? char === "'" : char === quote) quote = undefined;
    else if (quote === "'") word += char;
    else if (char === '\\' && (quote === undefined || /["\\$`]/.test(line[at + 1] ?? '')))
      word = (word ?? '') + (line[++at] ?? '');
    else if (quote === undefined && (char === '"' || char === "'")) {
      quote = char;
      word ??= '';
    } else if (quote === undefined && /\s/.test(char) && char !== '\n') {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else {
      needsShell ||= quote === undefined ? shellCharacters.test(char) : char === '$' || char === '`';
      word = (word ?? '') + char;
    }
  }
  if (word !== undefined) words.push(word);
  return {
    words,
    isOpen: word !== undefined || quote !== undefined,
    needsShell: needsShell || quote !== undefined,
  };
}
