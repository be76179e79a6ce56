import type { Message } from '../../base/text/phrase';
import { needsMoreInput } from '../../host/shell/needsMoreInput';

/**
 * The problem of a command whose loop, quote or here-document does not end. Its further lines count as output, which
 * `lab run --update` would replace.
 */
export function unfinishedCommandProblem(command: string): Message | undefined {
  if (!needsMoreInput(command)) return undefined;
  const advice: Message = /(?<!<)<<(?!<)/.test(command)
    ? ['End the here-document with its word alone on a line, without spaces']
    : ['Close each quote and loop, and begin each further line with "> "'];
  return ['this command does not end: {0}. {1}', command.split('\n')[0]!, advice];
}
