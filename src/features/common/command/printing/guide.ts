import { currentHost } from '../../../../host/host';
import type { CliContext } from '../context';

/** Whether the page's guide shows the lessons and questions, so that the command prints only its results. */
export function isBesideGuide({ streams }: CliContext): boolean {
  return streams.isTerminal(1) && currentHost().terminal.hasGuide === true;
}
