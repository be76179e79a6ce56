import { shellQuote } from '../../base/text/shell';
import { calculate } from './arithmetic';
import { expandBraces } from './braces';
import type { Context } from './context';
import { LineError, WrongSyntax } from './errors';
import { fieldsOf, type Piece, textOf } from './fields';
import { noteFields } from './leads';
import { expandParameter } from './parameters';
import { parse, scannerOf } from './parse';
import { readHereText } from './parser/words';
import { substituteCommand, substituteProcess } from './substitutions';
import type { ArrayElement, Word, WordPart } from './syntax';
import { expandTildes } from './tildes';

/** An element of `name=(...)` after its expansion. */
export interface Element {
  readonly subscript?: string | undefined;
  readonly append?: boolean;
  readonly value: string;
}

/** The expansion of more words, as in `{1..999999}`, can be interrupted. */
const manyWords = 1000;

/** Whether a word begins like `name=` or `name[subscript]=`. */
export function looksLikeAssignment(word: Word): boolean {
  const shape = word.map((part) => (part.type === 'Literal' ? part.value : '"')).join('');
  return /^[A-Za-z_]\w*(?:\[.*\])?\+?=/.test(shape);
}

/** The arguments that words stand for. @throws FatalError, as all functions of this file */
export async function expandWords(context: Context, words: readonly Word[], matchesOnDisks = true): Promise<string[]> {
  const fields: string[][] = [];
  for (const word of context.state.options.has('braceexpand') ? words.flatMap(expandBraces) : words) {
    if (fields.length > manyWords) await context.task.takeBreak();
    const parts = expandTildes(context.state, word, looksLikeAssignment(word) ? 'assignment' : 'word');
    const inputCount = context.watch?.step.inputs.length ?? 0;
    fields.push(fieldsOf(context, await expandParts(context, parts, false), matchesOnDisks));
    noteFields(context, fields.at(-1)!, inputCount);
  }
  return fields.flat();
}

/** Expands a word without splitting it and without matching file names. `kind` says where tildes count. */
export async function expandText(
  context: Context,
  word: Word,
  kind: Parameters<typeof expandTildes>[2] = 'word',
): Promise<string> {
  return textOf(await expandParts(context, expandTildes(context.state, word, kind), false));
}

/** Expands a word, and keeps what was quoted. */
export function piecesOf(context: Context, word: Word, isQuoted = false): Promise<Piece[]> {
  return expandParts(context, isQuoted ? word : expandTildes(context.state, word, 'word'), isQuoted);
}

export async function expandSubscript(context: Context, subscript: Word | undefined): Promise<string | undefined> {
  return subscript && textOf(await expandParts(context, subscript, true));
}

/** Expands a text as the lines of a here-document. */
export async function expandHereText(context: Context, text: string): Promise<string> {
  try {
    return textOf(await expandParts(context, readHereText(scannerOf(context, text)), true));
  } catch (error) {
    throw error instanceof WrongSyntax ? new LineError(error.message) : error;
  }
}

/** The value of the text in `$((...))`. */
export async function expandArithmetic(context: Context, expression: Word): Promise<bigint> {
  let text = '';
  let openBrackets = 0;
  for (const part of expression) {
    const expanded = textOf(await expandPart(context, part, true));
    if (part.type === 'Literal') openBrackets += expanded.split('[').length - expanded.split(']').length;
    // The key in `counts[$key]` may have any character.
    text += part.type !== 'Literal' && openBrackets > 0 ? expanded.replace(/[[\]\\'"$]/g, '\\$&') : expanded;
  }
  return calculate(context, text);
}

export async function expandElements(context: Context, elements: readonly ArrayElement[]): Promise<Element[]> {
  const expanded: Element[] = [];
  for (const { subscript, append, value } of elements) {
    if (subscript) {
      const key = await expandSubscript(context, subscript);
      expanded.push({ subscript: key, append, value: await expandText(context, value, 'value') });
    } else for (const field of await expandWords(context, [value])) expanded.push({ value: field });
  }
  return expanded;
}

async function expandParts(context: Context, parts: Word, isQuoted: boolean): Promise<Piece[]> {
  const pieces: Piece[][] = [];
  for (const part of parts) pieces.push(await expandPart(context, part, isQuoted));
  return pieces.flat();
}

async function expandPart(context: Context, part: WordPart, isQuoted: boolean): Promise<Piece[]> {
  const as = (kind: Piece['kind'], text: string): Piece[] => [{ kind: isQuoted ? 'quoted' : kind, text }];
  switch (part.type) {
    case 'Literal':
      return as('literal', part.value);
    case 'Quoted':
      return as('quoted', part.value);
    case 'DoubleQuoted':
      return part.parts.length === 0 ? as('quoted', '') : expandParts(context, part.parts, true);
    case 'Arithmetic':
      return as('expanded', String(await expandArithmetic(context, part.expression)));
    case 'CommandSubstitution':
      return as('expanded', await substituteCommand(context, () => part.body));
    case 'Backquoted':
      return as('expanded', await substituteCommand(context, () => parse(context, part.text)));
    case 'ProcessSubstitution':
      return as('quoted', await substituteProcess(context, part.direction, part.body));
    case 'Array':
      // A command such as `declare` gets the elements as one word, and reads them again.
      return as('quoted', `(${(await expandElements(context, part.elements)).map(sourceOf).join(' ')})`);
    case 'BadSubstitution':
      throw new LineError(`${part.source}: bad substitution`);
    case 'Parameter':
      return expandParameter(context, part, isQuoted, {
        pieces: (word, isInQuotes) => piecesOf(context, word, isInQuotes),
        number: (expression) => expandArithmetic(context, expression),
      });
  }
}

function sourceOf({ subscript, append, value }: Element): string {
  return (subscript === undefined ? '' : `[${shellQuote(subscript)}]${append ? '+' : ''}=`) + shellQuote(value);
}
