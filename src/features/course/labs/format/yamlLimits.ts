import { type CST, Lexer, Parser } from 'yaml';
import type { Message } from '../../../../base/text/phrase';
import { maxNesting, nestingMessage } from './limits';

/** The parser compares each key of a map with all earlier ones, so its time grows with the square of their number. */
const maxKeys = 1000;

/**
 * The first place at which a YAML text is past a limit. Call it before the text is parsed.
 * `parseDocument` calls itself for each level. This first stage of it does not, so it can measure any depth.
 */
export function exceededYamlLimit(yaml: string): { readonly offset: number; readonly message: Message } | undefined {
  const parser = new Parser();
  for (const lexeme of new Lexer().lex(yaml)) {
    Array.from(parser.next(lexeme));
    const { stack, offset } = parser;
    if (stack.length > maxNesting) return { offset, message: nestingMessage };
    if (keyCount(stack.at(-1)) > maxKeys) return { offset, message: ['a map has more than {0} keys', maxKeys] };
  }
  return undefined;
}

function keyCount(token: CST.Token | undefined): number {
  const isMap = token?.type === 'block-map' || (token?.type === 'flow-collection' && token.start.source === '{');
  return isMap ? token.items.length : 0;
}
