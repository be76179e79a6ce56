import type { Message } from '../../../../base/text/phrase';

const maxFileMegabytes = 16;
/** The largest lab file or hand-in. */
export const maxFileBytes = maxFileMegabytes * 2 ** 20;

/** The deepest nesting in the Markdown or the front matter of a lab. */
export const maxNesting = 100;

/** The message for a lab that is nested more deeply. */
export const nestingMessage: Message = [
  'quotes, lists or other marks are nested more than {0} levels deep',
  maxNesting,
];

/** The message for a lab file or hand-in that is too large. */
export function tooLargeMessage(path: string): Message {
  return ['{0} is larger than the limit of {1} MB', path, maxFileMegabytes];
}
