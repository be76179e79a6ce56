import { type ShellPiece, scanShell } from '../../base/text/typedWords';

/** The word that ends each compound command. */
const closers: ReadonlyMap<string, string> = new Map([
  ['if', 'fi'],
  ['for', 'done'],
  ['while', 'done'],
  ['until', 'done'],
  ['case', 'esac'],
  ['{', '}'],
]);
/** After these words, the next word is the name of a command again. */
const beforeCommand = /^(?:if|then|elif|else|while|until|do|time|[!{])$/;

/** Whether a loop, a quote or a here-document is open at the end of a text. It needs no parser, so it never waits. */
export function needsMoreInput(text: string): boolean {
  const pieces = scanShell(text);
  if (pieces.some(({ isUnfinished }) => isUnfinished)) return true;
  const tokens = tokensOf(pieces);
  const last = tokens.findLast((token) => token !== '\n');
  return last === '|' || last === '&&' || last === '||' || hasOpenCommand(tokens);
}

/** Words as they were typed, and the operators between commands. */
function tokensOf(pieces: readonly ShellPiece[]): string[] {
  const tokens: string[] = [];
  let isInWord = false;
  for (const { kind, source } of pieces) {
    if (kind === 'continuation') continue;
    const isOperator = kind === 'separator' || (kind === 'character' && /^[()`&]$/.test(source));
    const isWordPart: boolean = !isOperator && (kind === 'character' || kind === 'quoted' || kind === 'escaped');
    if (isWordPart && isInWord) tokens.push(tokens.pop() + source);
    else if (isWordPart || isOperator) tokens.push(source);
    isInWord = isWordPart;
    // The piece for `$((a * (b + c)))` ends before the last bracket.
    if (/^\$?\(\(/.test(source)) {
      for (let open = source.split('(').length - source.split(')').length; open > 0; open--) tokens.push('(');
    }
  }
  return tokens;
}

function hasOpenCommand(tokens: readonly string[]): boolean {
  const expected: string[] = [];
  let isCommandStart = true;
  for (const [index, token] of tokens.entries()) {
    const mayBeReserved: boolean = isCommandStart || tokens[index - 2] === 'function';
    const isPunctuation = /^[()`]$/.test(token);
    if (token === expected.at(-1) && (mayBeReserved || isPunctuation)) expected.pop();
    else if (token === '(') expected.push(')');
    else if (token === '`') expected.push('`');
    else if (mayBeReserved && closers.has(token)) expected.push(closers.get(token)!);
    isCommandStart = isPunctuation || /^[\n;&|]/.test(token) || (mayBeReserved && beforeCommand.test(token));
  }
  const lacksFunctionBody = /[^=$]\(\)$/.test(tokens.join('').trimEnd());
  return expected.length > 0 || lacksFunctionBody;
}
