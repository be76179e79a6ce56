/** A piece of a command line, as bash reads it. */
export interface ShellPiece {
  readonly kind:
    | 'blank'
    | 'comment'
    /** A backslash before a line end. The shell drops both, even inside a word. */
    | 'continuation'
    | 'separator'
    | 'redirection'
    /** Such as <<'EOF'. `value` is the delimiter. */
    | 'hereStart'
    /** The lines of a here-document, with the line end before them and with the delimiter. */
    | 'hereBody'
    /** The following kinds are parts of a word. */
    | 'quoted'
    | 'escaped'
    | 'character';
  /** The piece as it was typed. */
  readonly source: string;
  /** The piece without its quotes and backslashes. */
  readonly value: string;
  /** Whether the text ends before the piece does, for example inside quotes. */
  readonly isUnfinished: boolean;
}

const patterns = {
  blank: /[ \t]+/y,
  comment: /#[^\n]*/y,
  continuation: /\\\n/y,
  hereStart: /<<-?[ \t]*(?:'([^'\n]+)'|"([^"\n]+)"|\\?([\w.-]+))(?![^ \t\n|;&<>)])/y,
  redirection: /2>&1(?![^ \t\n|;&<>])|<<<|2?>>?|</y,
  separator: /&&|\|\||[|;\n]/y,
  quoted: /'([^']*)('?)|"((?:[^"\\]|\\.?)*)("?)|\$'((?:[^'\\]|\\.?)*)('?)/sy,
  escaped: /\\(.?)/suy,
  // Arithmetic is one piece, because its << starts no here-document.
  character: /\(\([^\n]*?\)\)|./suy,
} as const;
const patternKinds = Object.keys(patterns) as (keyof typeof patterns)[];

const isWordPart = ({ kind }: ShellPiece): boolean => kind === 'quoted' || kind === 'escaped' || kind === 'character';

/** Splits a command into pieces. Their sources together are the whole text. Nothing is expanded. */
export function scanShell(text: string): readonly ShellPiece[] {
  const pieces: ShellPiece[] = [];
  const hereStarts: ShellPiece[] = [];
  let isInWord = false;
  for (let at = 0; at < text.length; ) {
    const hereStart = text[at] === '\n' ? hereStarts.shift() : undefined;
    const piece: ShellPiece = hereStart ? hereBody(text.slice(at), hereStart) : pieceAt(text, at, isInWord);
    if (piece.kind === 'hereStart') hereStarts.push(piece);
    if (piece.kind !== 'continuation') isInWord = isWordPart(piece);
    pieces.push(piece);
    at += piece.source.length;
  }
  return [...pieces, ...hereStarts.map((start) => hereBody('', start))];
}

function pieceAt(text: string, at: number, isInWord: boolean): ShellPiece {
  for (const kind of patternKinds) {
    // Inside a word, # and 2 are normal characters.
    if (isInWord && kind !== 'character' && (text[at] === '#' || text[at] === '2')) continue;
    patterns[kind].lastIndex = at;
    const match = patterns[kind].exec(text);
    if (!match) continue;
    const [source] = match;
    const [content = source, closingQuote] = match.slice(1).filter((group) => group !== undefined);
    const value = kind === 'quoted' ? unescaped(source[0]!, content) : content;
    return { kind, source, value, isUnfinished: closingQuote === '' || source === '\\' };
  }
  throw new RangeError(`no character at ${at}`);
}

const controlEscapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', e: '\u001b', E: '\u001b' };

/** The meaning of the text inside '...', "..." or $'...'. In $'...', octal escapes are the bytes of UTF-8. */
function unescaped(firstCharacter: string, content: string): string {
  if (firstCharacter === "'") return content;
  if (firstCharacter === '"') return content.replace(/\\\n|\\(["\\$`])/g, '$1');
  return content.replace(/(?:\\[0-7]{1,3})+|\\([nrteE\\'"])/g, (escapes, letter: string | undefined) => {
    if (letter !== undefined) return controlEscapes[letter] ?? letter;
    const octals = escapes.split('\\').slice(1);
    return new TextDecoder().decode(Uint8Array.from(octals, (digits) => Number.parseInt(digits, 8)));
  });
}

/** @param rest the text from the line end before the here-document */
function hereBody(rest: string, start: ShellPiece): ShellPiece {
  const lines = rest.split('\n');
  const ignoresTabs = start.source.startsWith('<<-');
  const end = lines.findIndex((line) => (ignoresTabs ? line.replace(/^\t+/, '') : line) === start.value);
  const source = end < 0 ? rest : lines.slice(0, end + 1).join('\n');
  return { kind: 'hereBody', source, value: source, isUnfinished: end < 0 };
}

/** A whole word, or a piece between words. */
export interface ShellToken {
  readonly kind: 'word' | ShellPiece['kind'];
  /** A word without its quotes and backslashes. Other tokens have their source. */
  readonly text: string;
  readonly pieces: readonly ShellPiece[];
}

/** Joins the pieces of each word, and drops the continuations. */
export function shellTokens(text: string): readonly ShellToken[] {
  const tokens: { kind: ShellToken['kind']; text: string; pieces: ShellPiece[] }[] = [];
  for (const piece of scanShell(text)) {
    if (piece.kind === 'continuation') continue;
    const last = tokens.at(-1);
    if (!isWordPart(piece)) tokens.push({ kind: piece.kind, text: piece.source, pieces: [piece] });
    else if (last?.kind !== 'word') tokens.push({ kind: 'word', text: piece.value, pieces: [piece] });
    else {
      last.text += piece.value;
      last.pieces.push(piece);
    }
  }
  return tokens;
}

/** The words of each command in a pipe or a list, without the files of redirections. */
export function simpleCommandsOf(text: string): readonly (readonly string[])[] {
  const commands: string[][] = [[]];
  const tokens = shellTokens(text).filter((token) => token.kind !== 'blank' && token.text !== '2>&1');
  for (const [at, token] of tokens.entries()) {
    if (token.kind === 'separator') commands.push([]);
    if (token.kind === 'word' && tokens[at - 1]?.kind !== 'redirection') commands.at(-1)!.push(token.text);
  }
  return commands;
}

/** Whether a command ends in a backslash, or a here-document or a quote is not closed. */
export function needsMoreLines(command: string): boolean {
  return scanShell(command).some(({ isUnfinished }) => isUnfinished);
}

/** A partly typed command line, split into words as a shell does. */
export interface TypedWords {
  readonly words: readonly string[];
  /** The user is still typing the last word: no space follows it, or a quote is not closed. */
  readonly isOpen: boolean;
  /** The line has an unclosed quote or uses a shell feature, such as a pipe, a redirection, a variable or a glob. */
  readonly needsShell: boolean;
}

/** Whether the text has no character that needs quotes in a shell. This is also true for the empty text. */
export const isPlainWord = (text: string): boolean => !/[\s\\'"|&;<>()$`*?[\]{}~#!\p{C}]/u.test(text);

/** Splits a text into words at spaces and line ends, with quotes and backslashes as in POSIX shells. */
export function splitShellWords(line: string): TypedWords {
  const tokens = shellTokens(line);
  const words: string[] = [];
  let isOpen = false;
  for (const { kind, text } of tokens) {
    const isSpace = kind === 'blank' || (kind !== 'word' && text === '\n');
    if (!isSpace) words.push((isOpen ? words.pop() : '') + text);
    isOpen = !isSpace;
  }
  return { words, isOpen, needsShell: tokens.some(({ pieces }) => pieces.some(needsShell)) };
}

function needsShell({ kind, source, isUnfinished }: ShellPiece): boolean {
  if (kind === 'quoted') return isUnfinished || (!source.startsWith("'") && /[$`]/.test(source));
  if (kind === 'character') return /[&()$`*?[\]{}~#!]/.test(source);
  return kind !== 'blank' && kind !== 'escaped';
}
