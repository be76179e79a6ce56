import { Lexer, type Token } from 'marked';
import { TranslatedCommandError } from '../../../../base/text/translatedCommandError';
import { maxNesting, nestingMessage } from './limits';

/** Markdown is nested more deeply than `maxNesting` allows. */
export class NestedTooDeeply extends TranslatedCommandError {
  /** @param index where the nested block begins in the Markdown */
  constructor(readonly index: number) {
    super(nestingMessage);
  }
}

/**
 * Marked calls itself for each level of quotes, lists, emphasis and links. This lexer throws `NestedTooDeeply` beyond
 * the limit. It is no subclass, because the page loads marked only at its first use.
 */
export function depthLimitedLexer(markdown: string): Lexer {
  const lexer = new Lexer();
  const [blockTokens, inlineTokens] = [lexer.blockTokens.bind(lexer), lexer.inlineTokens.bind(lexer)];
  // The whole text is level 0.
  let depth = -1;
  let paragraph = '';
  const oneLevelDeeper = <T>(read: () => T, index: () => number): T => {
    if (++depth > maxNesting) throw new NestedTooDeeply(index());
    const result = read();
    depth--;
    return result;
  };
  const endOfLastBlock = () => lexer.tokens.reduce((length, { raw }) => length + raw.length, 0);
  const startOfParagraph = () => Math.max(0, markdown.indexOf(paragraph));
  lexer.blockTokens = <T extends Token[]>(text: string, tokens?: T, isParagraphClipped?: boolean): T =>
    oneLevelDeeper(() => blockTokens(text, tokens, isParagraphClipped) as T, endOfLastBlock);
  lexer.inlineTokens = (text, tokens) => {
    if (depth < 0) paragraph = text;
    return oneLevelDeeper(() => inlineTokens(text, tokens), startOfParagraph);
  };
  return lexer;
}
