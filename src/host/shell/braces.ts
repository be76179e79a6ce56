import { FatalError } from './errors';
import type { PartOf, WordPart } from './syntax';

type Range = Extract<PartOf<'BraceExpansion'>['items'][number], { type: 'Range' }>;

const maxWords = 1_000_000;

/** The words that `{a,b}` and `{1..3}` in a word stand for. @throws FatalError if they would fill the memory */
export function expandBraces(parts: readonly WordPart[]): WordPart[][] {
  let words: WordPart[][] = [[]];
  for (const part of parts) {
    const choices = part.type === 'BraceExpansion' ? choicesOf(part) : [[part]];
    requireRoom(words.length * choices.length);
    words = words.flatMap((start) => choices.map((choice) => [...start, ...choice]));
  }
  return words;
}

function requireRoom(wordCount: number): void {
  if (wordCount > maxWords) throw new FatalError(`brace expansion: more than ${maxWords} words`);
}

function choicesOf({ items }: PartOf<'BraceExpansion'>): WordPart[][] {
  return items.flatMap((item): WordPart[][] =>
    item.type === 'Word' ? expandBraces(item.word.parts) : rangeOf(item).map((value) => [{ type: 'Literal', value }]),
  );
}

function rangeOf({ start, end, step = 1, startStr = '', endStr = '' }: Range): string[] {
  const [first = 0, last = 0] = [start, end].map((each) => (typeof each === 'string' ? each.charCodeAt(0) : each));
  const distance = (Math.abs(step) || 1) * (first <= last ? 1 : -1);
  const length = Math.floor((last - first) / distance) + 1;
  requireRoom(length);
  const width = /^-?0\d/.test(startStr) || /^-?0\d/.test(endStr) ? Math.max(startStr.length, endStr.length) : 0;
  return Array.from({ length }, (_, index) => {
    const value = first + index * distance;
    if (typeof start === 'string') return String.fromCharCode(value);
    return value < 0 ? `-${String(-value).padStart(width - 1, '0')}` : String(value).padStart(width, '0');
  });
}
