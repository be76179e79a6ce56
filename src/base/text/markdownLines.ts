import { lexer, type Token, type Tokens } from 'marked';
import { displayWidth, padEnd, wrapWords } from './columns';
import type { Paint } from './paint';
import { withoutTabs } from './tabs';

const horizontalRuleColumns = 20;

/**
 * Formats Markdown for a terminal, with a blank line between blocks.
 * @param columns the maximum width of prose. Code blocks and tables are not wrapped.
 */
export function markdownLines(markdown: string, columns: number, paint: Paint): readonly string[] {
  const lines: string[] = [];
  for (const token of lexer(markdown)) {
    const rendered = blockLines(token, columns, paint);
    if (rendered.length === 0) continue;
    if (lines.length > 0) lines.push('');
    lines.push(...rendered);
  }
  return lines;
}

function blockLines(token: Token, columns: number, paint: Paint): readonly string[] {
  switch (token.type) {
    case 'heading':
      return wrapWords(inlineText(token.tokens ?? [], paint), columns).map((line) => paint.heading(line));
    case 'code':
      return (token as Tokens.Code).text.split('\n').map((line) => `    ${withoutTabs(line)}`);
    case 'list':
      return listLines(token as Tokens.List, columns, paint);
    case 'blockquote':
      return markdownLines((token as Tokens.Blockquote).text, columns - 2, paint).map((line) => `| ${line}`);
    case 'table':
      return tableLines(token as Tokens.Table, paint);
    case 'hr':
      return ['-'.repeat(Math.min(columns, horizontalRuleColumns))];
    case 'space':
    case 'def':
    case 'html':
      return [];
    default:
      return paragraphLines('tokens' in token && token.tokens ? token.tokens : [token], columns, paint);
  }
}

/** A placeholder for a space at which a line must not end. */
const noBreakMark = '\ue000';

/** Inline code stays in one line if it fits, because a learner cannot paste a command with a line break in it. */
function paragraphLines(tokens: readonly Token[], columns: number, paint: Paint): readonly string[] {
  // Code fits if it leaves 4 columns of the line free, so that adjacent punctuation fits too.
  const markedTokens = tokens.map((token) =>
    token.type === 'codespan' && token.raw.length + 4 <= columns
      ? { ...token, text: token.text.replaceAll(' ', noBreakMark) }
      : token,
  );
  return wrapWords(inlineText(markedTokens, paint), columns).map((line) => line.replaceAll(noBreakMark, ' '));
}

function listLines({ items, ordered, start }: Tokens.List, columns: number, paint: Paint): readonly string[] {
  return items.flatMap((item, index) => {
    const bullet = ordered ? `${Number(start || 1) + index}. ` : '- ';
    const inner = item.tokens.flatMap((token) => blockLines(token, columns - bullet.length, paint));
    return inner.map((line, at) => (at === 0 ? bullet : ' '.repeat(bullet.length)) + line);
  });
}

function tableLines({ header, rows }: Tokens.Table, paint: Paint): readonly string[] {
  const cells = [header, ...rows].map((row) => row.map(({ tokens }) => inlineText(tokens, paint)));
  const widths = header.map((_, column) => Math.max(...cells.map((row) => displayWidth(row[column] ?? ''))));
  return cells.map((row, index) => {
    const line = row.map((cell, column) => padEnd(cell, widths[column]!)).join('  ');
    return index === 0 ? paint.heading(line.trimEnd()) : line.trimEnd();
  });
}

/** The text of inline elements. Line ends become spaces. */
function inlineText(tokens: readonly Token[], paint: Paint): string {
  return tokens
    .map((token) => inline(token, paint))
    .join('')
    .replaceAll('\n', ' ');
}

function inline(token: Token, paint: Paint): string {
  switch (token.type) {
    case 'strong':
      return paint.heading(inlineText(token.tokens ?? [], paint));
    case 'codespan':
      // Code has the colour `good`. If colours are off, `paint.good('')` is empty, and backticks mark the code instead.
      return paint.good(paint.good('') === '' ? `\`${token.text}\`` : token.text);
    case 'link':
      return linkText(token as Tokens.Link, paint);
    case 'br':
      return ' ';
    case 'html':
      return '';
    default:
      return 'tokens' in token && token.tokens ? inlineText(token.tokens, paint) : plainText(token);
  }
}

function linkText({ tokens, href, text }: Tokens.Link, paint: Paint): string {
  const rendered = inlineText(tokens, paint);
  return text === href ? rendered : `${rendered} (${href})`;
}

/**
 * The text of a token without Markdown's escapes. Marked leaves HTML's character references, so they are replaced here.
 */
export function plainText(token: Token): string {
  const text = 'text' in token ? String(token.text) : token.raw;
  return text.replace(/&(lt|gt|amp|quot|#39);/g, (_, name: string) => references[name]!);
}

const references: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"', '#39': "'" };
