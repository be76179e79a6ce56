/**
 * Characters that control a terminal: control characters (C0, DEL, C1), line and paragraph separators, and marks that
 * change the direction of text.
 */
const controlChars = /[\u0000-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/g;
/** `controlChars` without C0, which JSON.stringify already escapes. */
const jsonControlChars = /[\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/g;
const shortEscapes: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** Replaces characters that control a terminal with visible text such as \n, \x1b or \u202e. */
export function escapeControls(text: string): string {
  // Most texts have none, and a search is faster than a replacement.
  if (text.search(controlChars) < 0) return text;
  return text.replace(controlChars, (character) => shortEscapes[character] ?? escaped(character));
}

/** A colour code with the mark of `ColourCodes`. */
const markedCode = /(\u001b\[(?:1\d{3};){4}\d+m)/;

/** Like `escapeControls`, but it keeps kafka-lab's own colours. The result is as wide as it will be on the terminal. */
export function escapeForeignControls(text: string): string {
  if (text.search(controlChars) < 0) return text;
  return text
    .split(markedCode)
    .map((part, index) => (index % 2 === 1 ? part : escapeControls(part)))
    .join('');
}

/**
 * Escapes the characters that JSON.stringify does not escape but that control a terminal. The JSON keeps its meaning.
 */
export function escapeJsonControls(json: string): string {
  return json.replace(jsonControlChars, (character) => `\\u${hex(character, 4)}`);
}

const escaped = (character: string) => (character <= '\u00ff' ? `\\x${hex(character, 2)}` : `\\u${hex(character, 4)}`);
const hex = (character: string, digits: number) => character.charCodeAt(0).toString(16).padStart(digits, '0');

/**
 * Separates the colour codes of kafka-lab from those in a user's data, such as the value of a record. Until a line is
 * printed, kafka-lab's own codes contain a mark, which is a random number. Only marked codes reach the terminal.
 */
export class ColourCodes {
  /** The beginning of every marked code. */
  private readonly start: string;

  /** @param mark random digits */
  constructor(mark: string) {
    // Libraries recognize a colour code by a few numbers with at most four digits. No colour has a number above 999.
    const numbers = [0, 3, 6, 9].map((at) => `1${mark.slice(at, at + 3).padEnd(3, '0')}`);
    this.start = `\u001b[${numbers.join(';')};`;
  }

  /** Adds the mark to a code such as \x1b[31m. */
  withMark(code: string): string {
    return code.replace('\u001b[', this.start);
  }

  /** Formats a line for the terminal: marked codes are kept, and other control characters become visible text. */
  forTerminal(line: string): string {
    if (!line.includes(this.start)) return escapeControls(line);
    return line
      .split(this.start)
      .map((part, index) => {
        const code = index === 0 ? '' : part.slice(0, part.indexOf('m') + 1);
        return (code === '' ? '' : `\u001b[${code}`) + escapeControls(part.slice(code.length));
      })
      .join('');
  }
}
