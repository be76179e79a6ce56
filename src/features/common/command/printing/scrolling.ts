import { currentHost } from '../../../../host/host';
import type { CliContext } from '../context';

/** Whether the first of so many lines has left the screen when the prompt returns. */
export function scrollsAway({ streams }: CliContext, lineCount: number): boolean {
  return streams.isTerminal(1) && lineCount >= (currentHost().terminal.rows || Number.POSITIVE_INFINITY);
}
