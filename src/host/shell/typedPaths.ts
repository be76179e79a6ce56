import { type ShellPiece, scanShell } from '../../base/text/typedWords';

/** A word that begins like this is surely a path: C:, .\, ..\, ~\ or \\server. It may be the value of an option. */
const pathStart = /^(?:[\w.-]+=)?(?:[a-z]:\\|\.\.?\\|~\\|\\\\[\p{L}\p{N}])/iu;
/** These characters need no escape. So a backslash before one of them is most likely a part of a path. */
const nameCharacter = /^[\p{L}\p{N}._-]$/u;

/**
 * Keeps the backslashes of the paths that a user of Windows types. bash would remove them. Quotes, here-documents and
 * escapes such as `\;` keep their meaning.
 */
export function withTypedPaths(text: string): string {
  let result = '';
  let isInWord = false;
  let isInPath = false;
  let at = 0;
  for (const piece of scanShell(text)) {
    const isWordPart = piece.kind === 'character' || piece.kind === 'escaped' || piece.kind === 'quoted';
    if (!isInWord) isInPath = pathStart.test(text.slice(at));
    result += piece.kind === 'escaped' ? keptBackslash(piece, isInPath) : piece.source;
    isInWord = isWordPart && !(isInPath && piece.source === '\\ ');
    at += piece.source.length;
  }
  return result;
}

function keptBackslash({ source, value }: ShellPiece, isInPath: boolean): string {
  // With slashes, wildcards and ~ work in the path.
  if (isInPath) return source.replaceAll('\\', '/');
  return nameCharacter.test(value) ? `\\${source}` : source;
}
