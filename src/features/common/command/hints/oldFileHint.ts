import type { CommandStreams } from '../context';
import { terminalTranslator } from '../language';
import { printHintLine } from './hint';

/** Says on a terminal that a migration has removed something, and where the old file is. */
export function reportOldFile(streams: CommandStreams, path: string): void {
  const text = terminalTranslator(streams)([
    'converting this cluster hid values that may be passwords. A snapshot keeps the old file with them: {0}',
    path,
  ]);
  printHintLine(streams, text);
}
