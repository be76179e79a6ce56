import type { Token, Tokens } from 'marked';
import { depthLimitedLexer } from './nesting';

/** A top-level block of Markdown. `start` is its index in the file's text. */
export interface MarkdownBlock {
  readonly token: Token;
  readonly start: number;
  /** Line in the file, from 1. */
  readonly line: number;
}

/** A fenced code block. `text` is its content. `start` and `end` are the content's indices in the file's text. */
export interface Fence {
  /** Words of the info string, which is the text after the opening backticks, such as "console 3.9-zk". */
  readonly words: readonly string[];
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/**
 * Splits Markdown into its top-level blocks.
 * @param from index in the text at which the Markdown begins
 * @throws NestedTooDeeply
 */
export function markdownBlocksOf(text: string, from: number): readonly MarkdownBlock[] {
  const blocks: MarkdownBlock[] = [];
  let start = from;
  let line = lineAt(text, from);
  // CommonMark allows tabs after a closing fence, but marked allows only spaces.
  const markdown = text.slice(from).replace(/^ {0,3}(?:`{3,}|~{3,})[ \t]+$/gm, (fence) => fence.replaceAll('\t', ' '));
  for (const token of depthLimitedLexer(markdown).lex(markdown)) {
    // Marked returns no token for a repeated link definition, so the lengths of the tokens may not add up.
    const found = token.type === 'code' ? from + markdown.indexOf(token.raw, start - from) : start;
    if (found > start) [start, line] = [found, lineAt(text, found)];
    blocks.push({ token, start, line });
    start += token.raw.length;
    line += token.raw.split('\n').length - 1;
  }
  return blocks;
}

/** The line of an index in the text, from 1. */
export function lineAt(text: string, index: number): number {
  return text.slice(0, index).split('\n').length;
}

/** Reads a block as a fenced block; undefined if it is another kind of block. */
export function fenceOf({ token, start }: MarkdownBlock): Fence | undefined {
  if (token.type !== 'code') return undefined;
  const opening = /^[ ]{0,3}(`{3,}|~{3,})[^\n]*\n/.exec(token.raw);
  if (!opening) return undefined;
  // A closing fence has the same character as the opening one, and is at least as long.
  const closing = new RegExp(`(^|\\n) {0,3}${opening[1]}+\\s*$`);
  const inner = token.raw.slice(opening[0].length).replace(closing, '$1');
  const begin = start + opening[0].length;
  return {
    words: ((token as Tokens.Code).lang ?? '').trim().split(/\s+/),
    text: inner,
    start: begin,
    end: begin + inner.length,
  };
}

/** The line numbers of code blocks of the language "console" inside lists or quotes. Labs do not support them there. */
export function nestedConsoleBlocks(blocks: readonly MarkdownBlock[]): readonly number[] {
  return blocks.flatMap(({ token, line }) =>
    token.type === 'list' || token.type === 'blockquote'
      ? token.raw.split('\n').flatMap((each, index) => (/^[\s>*+\d.-]*`{3,}console\b/.test(each) ? [line + index] : []))
      : [],
  );
}

/**
 * The lines at which a console block begins that is not at the top level, for whichever reason. They only get a hint,
 * because an author may show such a block as plain code on purpose.
 */
export function indentedConsoleBlocks(blocks: readonly MarkdownBlock[]): readonly number[] {
  const opening = /^[\s>*+\d.)-]*(?:`{3,}|~{3,}) *console\b/;
  return blocks
    .filter((block) => !fenceOf(block) && block.token.type !== 'html')
    .flatMap(({ token, line }) => token.raw.split('\n').flatMap((each, at) => (opening.test(each) ? [line + at] : [])));
}

/** Whether a fence with this language usually has commands, although only `console` blocks run. */
export const isShellLanguage = (language: string): boolean => /^(?:bash|sh|zsh|shell|shell-session)$/i.test(language);

/** The first lines of the blocks that seem to have commands, but do not run. */
export function skippedCommandBlocks(blocks: readonly MarkdownBlock[]): readonly number[] {
  const shellBlocks = blocks.filter((block) => isShellLanguage(fenceOf(block)?.words[0] ?? ''));
  return [...shellBlocks.map(({ line }) => line), ...indentedConsoleBlocks(blocks)].sort((one, other) => one - other);
}
