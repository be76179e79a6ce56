import type { Message } from '../../../../base/text/phrase';
import { needsMoreInput } from '../../../../host/shell/needsMoreInput';
import type { Difference } from '../running/runBlocks';

/**
 * The problem of a command whose loop, quote or here-document does not end. Its further lines count as output, which
 * `lab run --update` would replace.
 */
export function unfinishedCommandProblem({ command, lines }: Difference): Message | undefined {
  const removed = lines.filter((line) => line.startsWith('- '));
  // The lab shows the shell's message on purpose, and only its words have changed.
  if (removed.length > 0 && removed.every((line) => line.startsWith('- bash: '))) return undefined;
  const hasSyntaxError = lines.some((line) => /^\+ bash: .*(?:syntax error|unexpected EOF)/.test(line));
  if (!needsMoreInput(command) && !(hasSyntaxError && removed.length > 0)) return undefined;
  const advice: Message = /(?<!<)<<(?!<)/.test(command)
    ? ['End the here-document with its word alone on a line, without spaces']
    : ['Close each quote and loop, and begin each further line with "> "'];
  return ['this command does not end: {0}. {1}', command.split('\n')[0]!, advice];
}
