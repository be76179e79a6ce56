import type { Message } from '../../../../base/text/phrase';

/** The largest file of each kind. A parser of YAML may need 500 times the size of its text. */
const sizeLimits = {
  lesson: { bytes: 300 * 2 ** 10, text: '300 kB' },
  handIn: { bytes: 16 * 2 ** 20, text: '16 MB' },
} as const;

/** A lesson is a lab, a drill, an exercise or an exam. */
type FileKind = keyof typeof sizeLimits;

export const maxFileBytes = (kind: FileKind): number => sizeLimits[kind].bytes;

/** In a hand-in. An empty object needs twenty times the memory of its text. */
export const maxBrackets = 300_000;

export const hasTooManyBrackets = (text: string): boolean =>
  text.split(/[[{]/, maxBrackets + 2).length > maxBrackets + 1;

/** The deepest nesting in the Markdown or the front matter of a lab. */
export const maxNesting = 100;

/** The message for a lab that is nested more deeply. */
export const nestingMessage: Message = [
  'quotes, lists or other marks are nested more than {0} levels deep',
  maxNesting,
];

export function tooLargeMessage(path: string, kind: FileKind): Message {
  return ['{0} is larger than the limit of {1}', path, sizeLimits[kind].text];
}
