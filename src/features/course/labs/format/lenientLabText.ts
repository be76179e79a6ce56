import { lenientText, withPlainSpaces } from '../../../../base/text/userText';

/**
 * A lab's text, whatever its encoding. The list of labs shows such a file, so that its start can name the problem. And
 * an unfinished lab must open from its stored copy.
 */
export function lenientLabText(bytes: Uint8Array): string {
  return withPlainSpaces(lenientText(bytes));
}
