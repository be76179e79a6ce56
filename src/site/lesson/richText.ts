import type { Token, Tokens } from 'marked';
import { plainText } from '../../base/text/markdownLines';
import { escapeControls } from '../../base/text/visible';
import { depthLimitedLexer } from '../../features/course/labs/format/nesting';

type Tag = 'p' | 'h4' | 'pre' | 'blockquote' | 'ul' | 'ol' | 'li' | 'hr' | 'br' | TableTag | InlineTag;
type TableTag = 'table' | 'tbody' | 'tr' | 'th' | 'td';
type InlineTag = 'strong' | 'em' | 'del' | 'code';

/**
 * Markdown as a tree of a few harmless elements. A lab may come from a stranger, so the tree has no HTML, no link and
 * no image.
 */
export type RichText = readonly RichNode[];

export type RichNode = string | { readonly tag: Tag; readonly children: RichText; readonly start?: number };

/** @throws NestedTooDeeply */
export function richText(markdown: string): RichText {
  return nodesOf(depthLimitedLexer(markdown).lex(markdown));
}

/** A short text without blocks, such as a choice of a question. @throws NestedTooDeeply */
export function inlineRichText(markdown: string): RichText {
  return nodesOf(depthLimitedLexer(markdown).inlineTokens(markdown));
}

/** Makes control characters visible, except line breaks and tabs. */
export function visibleText(text: string): string {
  return text.replace(/[^\n\t]+/g, escapeControls);
}

function nodesOf(tokens: readonly Token[] = []): RichText {
  return tokens.flatMap(nodesOfToken);
}

function nodesOfToken(token: Token): RichText {
  switch (token.type) {
    case 'paragraph':
      return [{ tag: 'p', children: nodesOf(token.tokens) }];
    case 'heading':
      return [{ tag: 'h4', children: nodesOf(token.tokens) }];
    case 'blockquote':
    case 'strong':
    case 'em':
    case 'del':
      return [{ tag: token.type, children: nodesOf(token.tokens) }];
    case 'hr':
    case 'br':
      return [{ tag: token.type, children: [] }];
    case 'code':
      return [{ tag: 'pre', children: [visibleText(token.text)] }];
    case 'codespan':
      return [{ tag: 'code', children: [visibleText(token.text)] }];
    case 'list':
      return [listOf(token as Tokens.List)];
    case 'table':
      return [tableOf(token as Tokens.Table)];
    case 'link':
      return [...nodesOf(token.tokens), token.text === token.href ? '' : ` (${visibleText(token.href)})`];
    case 'space':
    case 'def':
    case 'html':
      return [];
    default:
      return 'tokens' in token && token.tokens ? nodesOf(token.tokens) : [visibleText(plainText(token))];
  }
}

function listOf({ ordered, start, items }: Tokens.List): RichNode {
  const children = items.map(({ tokens }): RichNode => ({ tag: 'li', children: nodesOf(tokens) }));
  return ordered ? { tag: 'ol', children, start: Number(start) } : { tag: 'ul', children };
}

function tableOf({ header, rows }: Tokens.Table): RichNode {
  const rowOf = (tag: 'th' | 'td', cells: readonly Tokens.TableCell[]): RichNode => ({
    tag: 'tr',
    children: cells.map(({ tokens }) => ({ tag, children: nodesOf(tokens) })),
  });
  const children = [rowOf('th', header), ...rows.map((row) => rowOf('td', row))];
  return { tag: 'table', children: [{ tag: 'tbody', children }] };
}
